"""Decide which files Flux's source-controller leaves out of an artifact."""

import posixpath

from kubefolio.facts.values import Body, string, strings
from kubefolio.sources.gitops.files import globs
from kubefolio.sources.gitops.files.checkout import join
from kubefolio.sources.gitops.files.folders import is_within
from kubefolio.sources.gitops.files.repository import SOURCE_IGNORE, Repo

_BY_DEFAULT = frozenset(
    {".github", ".circleci", ".travis.yml", ".gitlab-ci.yml", ".drone.yml", "appveyor.yml", "cloudbuild.yaml"}
    | {"codeship-services.yml", "codeship-steps.yml", ".goreleaser.yml", ".sops.yaml", ".flux.yaml"}
)
"""Flux's default exclusions, as far as they can be manifests. They only apply if a source has no rule at all."""


class IgnoreRules:
    """The `.sourceignore` files of a source, and then its `spec.ignore`. The last rule that matches a path wins."""

    def __init__(self, repo: Repo, source_spec: Body, root: str) -> None:
        """Take the spec of a Flux source, and the repository's folder that its artifact is made from."""
        self._root = root
        # A variable without a value in Git may stand for any folder, so nothing is known to be left out.
        source_spec = {key: value for key, value in source_spec.items() if "${" not in str(value)}
        self._checked_out = [join(root, path) or "" for path in strings(source_spec.get("sparseCheckout"))]
        self._rules: list[tuple[str, list[str]]] = []
        """Each folder with the rules that are relative to it, the strongest last."""
        for folder in repo.folders_with_source_ignore:
            if is_within(folder, root):
                self._add(folder, repo.text(posixpath.join(folder, SOURCE_IGNORE)))
        self._add(root, string(source_spec.get("ignore")))

    def _add(self, folder: str, content: str) -> None:
        if rules := globs.ignore_rules(content):
            self._rules.append((folder, rules))

    def ignores(self, path: str) -> bool:
        """Return whether the artifact lacks a file of the repository."""
        if self._checked_out and not any(is_within(path, folder) for folder in self._checked_out):
            return True
        if not self._rules:
            return not _BY_DEFAULT.isdisjoint(path.removeprefix(self._root).split("/"))
        is_ignored = False
        for folder, rules in self._rules:
            if is_within(path, folder):
                is_ignored = globs.ignored(path.removeprefix(folder).lstrip("/"), rules, default=is_ignored)
        return is_ignored
