"""Find the folders that Flux Operator syncs, wherever its FluxInstance is configured.

That may be a HelmRelease of the chart flux-instance, a values file for it, or a cluster's patch.
"""

import posixpath
import re
from collections.abc import Iterator
from fnmatch import fnmatchcase
from functools import partial

from kubefolio.facts.values import Body, dotted, mapping, string
from kubefolio.sources.gitops.files.checkout import join
from kubefolio.sources.gitops.files.folders import is_retired_path
from kubefolio.sources.gitops.files.repository import Obj, RenderedFolder, Repo
from kubefolio.sources.gitops.follow.flux import BOOTSTRAPPED, instance_as_kustomization
from kubefolio.sources.gitops.follow.flux_variables import fill
from kubefolio.sources.gitops.render.kustomize import Kustomize

NO_SYNC_PATH = "the path that Flux Operator syncs has a variable that is set outside of the repository"
_VARIABLE = re.compile(r"\$\{[^{}]*\}|\{\{[^{}]*\}\}")


def list_synced(repo: Repo, kustomize: Kustomize | None = None) -> list[Obj]:
    """Return the root Kustomizations that Flux Operator creates. No file has them, so `file` is the synced folder."""
    pull_secrets: dict[str, str] = {}
    for file, sync in list(_list_syncs(repo)):
        path = string(sync.get("path"))
        matching = _find_folders(repo, sync, path)
        if kustomize and not matching and "${" in path:
            for filled in repo.build_within_budget(file, 1, partial(_fill_path, path, repo, kustomize)).paths:
                matching += _find_folders(repo, sync, filled)
            if not matching:
                repo.problem(file, 0, "undecidable", NO_SYNC_PATH)
        for folder in matching:
            pull_secrets[folder] = pull_secrets.get(folder) or string(sync.get("pullSecret"))
    kustomizations = []
    for folder, pull_secret in sorted(pull_secrets.items()):
        sync = {"path": folder, "pullSecret": pull_secret}
        instance = {"metadata": {"namespace": BOOTSTRAPPED}, "spec": {"sync": sync}}
        kustomizations.append(instance_as_kustomization(Obj(instance, folder, 0)))
    return kustomizations


def _fill_path(path: str, repo: Repo, kustomize: Kustomize) -> RenderedFolder:
    """Return a rendering whose `paths` are `clusters/${NAME}` or the like, filled in with each value found in Git."""
    paths = set()
    for obj in _list_current_objects(repo, kustomize):
        data = obj.body.get("data") if obj.kind == "ConfigMap" else dotted(obj.spec, "postBuild.substitute")
        variables = {name: string(value) for name, value in mapping(data).items() if name in path}
        if variables:
            paths.add(fill(path, variables, complete=False))
    return RenderedFolder(paths=paths)


def _list_current_objects(repo: Repo, kustomize: Kustomize) -> Iterator[Obj]:
    """Yield all objects outside of archive folders, including ConfigMaps that kustomize generates."""
    for file in [file for file in repo.parsed if not is_retired_path(file)]:
        yield from repo.objects(file)
        folder = posixpath.dirname(file)
        if file == repo.kustomization(folder) and repo.value(file).get("configMapGenerator"):
            yield from kustomize.build(folder).objects


def _list_syncs(repo: Repo) -> Iterator[tuple[str, Body]]:
    for file, parsed in repo.parsed.items():
        for document in parsed.documents:
            body = mapping(document.body)
            if body.get("kind") == "FluxInstance":
                sync = dotted(body, "spec.sync")
            else:
                sync = dotted(body, "spec.values.instance.sync") or dotted(body, "instance.sync")
            if sync and not is_retired_path(file):
                yield file, mapping(sync)


def _find_folders(repo: Repo, sync: Body, path: str) -> list[str]:
    """Return the folders that a FluxInstance's sync path means: every cluster's for `clusters/${NAME}`."""
    pattern = join("", _VARIABLE.sub("*", path))
    if not pattern or not pattern.strip("*/"):
        return []
    folders = [folder for folder in repo.tree.folders if not is_retired_path(f"{folder}/")]
    at_depth = [folder for folder in folders if folder.count("/") == pattern.count("/")]
    matching = [folder for folder in at_depth if fnmatchcase(folder, pattern)]
    if matching or sync.get("kind") not in ("OCIRepository", "Bucket"):
        return matching
    in_artifact = [folder for folder in folders if folder.endswith(f"/{pattern}")]
    return in_artifact if len(in_artifact) == 1 else []
