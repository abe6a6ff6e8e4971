"""Infer software and version from the URLs of remote bases and other manifests that aren't fetched."""

import re
from collections.abc import Sequence
from dataclasses import replace

from kubefolio.facts.base import Untrusted
from kubefolio.facts.grouping.idle import is_package_of_definitions
from kubefolio.facts.image import repository_path
from kubefolio.facts.kinship import has_operator_version, is_bundle, is_product, is_similar_name, name_with_maker
from kubefolio.facts.repository import OTHER_REPOSITORY, UNKNOWN_CLASS, UNREAD_BASE, DeclaredSource
from kubefolio.facts.software import ONLY_DEFINITIONS, find_known
from kubefolio.facts.values import Body, mapping, mappings
from kubefolio.sources.gitops.files.repository import Obj, RenderedFolder, UnrenderedChart, ValueImage
from kubefolio.sources.gitops.render.containers import SHORT_LIVED, has_lasting_workloads
from kubefolio.sources.gitops.render.operated import describes_program, is_lasting_program
from kubefolio.sources.gitops.render.subscriptions import find_subscribed

_RELEASE = re.compile(r"(?:/(?:controller-)?|[?&]ref=)(v?\d+\.\d+\.\d+)(?:/.*\.ya?ml$|&|$)")
_NAMED_RELEASE = re.compile(
    r"(?:/download/|[?&]ref=)(?P<name>[a-z][a-z-]{0,62})-(?P<version>v?\d+\.\d+\.\d+)(?=[/&]|$)"
)
_SUBCHART = re.compile(r"-(?:operator|stack)$")
_DEFINITIONS = re.compile(
    r"(?<![a-z])(?<!with-)(?<!without-)(?<!no-)(?<!and-)crds?(?:/|$|(?![a-z]|-rbac|-and-)[^/]*\.ya?ml$)"
)
"""Finds `crd` at the end of a folder's name, or in a file's. The project `crd-schema-publisher` is a program."""
_BESIDE_DEFINITIONS = re.compile(r"\b(?:examples?|conformance|webhook)(?:/|$)")
"""The folders with workloads in a project such as the Gateway API."""
_OUTLINES: dict[tuple[str, str], Body] = {
    ("", "PersistentVolumeClaim"): {"storageClassName": str(UNKNOWN_CLASS)},
    ("networking.k8s.io", "Ingress"): {"rules": [{}]},  # for a JSON patch that sets the host
}
"""The `spec` of a stand-in for a PVC or an Ingress in a remote base, which patches then fill in."""


def describe_remote_base(url: str, project: str, file: str) -> UnrenderedChart:
    """Describe an unfetched remote base by its URL. In a monorepo, a tag like `name-1.5.1` names the software."""
    named = _NAMED_RELEASE.search(url)
    if named and is_product(named["name"], ()) and f"/{named['name']}/" in url.replace("?", "/"):
        project = named["name"]
        url = url[: named.start("name")] + url[named.start("version") :]
    return describe_release(url, project, file)


def describe_release(url: str, project: str, file: str) -> UnrenderedChart:
    """Describe unfetched manifests by their URL, with the version if it's like `…/releases/download/v1.2.3/x.yaml`."""
    release = _RELEASE.search(url)
    is_program = "crd" not in url.lower() or project.endswith("-api")
    is_released = "/releases/download/" in url or is_product(project, ())
    software = find_known(project)
    is_other_version = software and "operator" in project and not has_operator_version(software)
    runs_tagged_version = is_program and is_released and not is_other_version
    images = (ValueImage(("image",), "", release[1]),) if release and runs_tagged_version else ()
    return UnrenderedChart(project, images, file=file, is_definitions=_leads_to_definitions(url, project))


def _leads_to_definitions(url: str, project: str) -> bool:
    """Return whether manifests are only CRDs, by their project, folder or file. A branch's name doesn't tell."""
    path = repository_path(url.partition("?")[0]).lower()
    if is_package_of_definitions(project):
        return not _BESIDE_DEFINITIONS.search(path)
    is_named_after_project = project and path.endswith(f"/{project.lower()}.yaml")
    return bool(_DEFINITIONS.search(path)) and not is_named_after_project


def lacks_only_definitions(build: RenderedFolder, foreign: Sequence[DeclaredSource] = ()) -> bool:
    """Return whether all that wasn't read of a build is CRDs, which also holds if everything was read.

    `foreign` are the build's sources that are folders of other repositories.
    """
    unread = [*build.unrendered, *map(describe_source, foreign)]
    is_explained = all(reason.startswith((OTHER_REPOSITORY, UNREAD_BASE)) for reason in build.unknown)
    is_each_described = len(build.unknown) <= sum(not each.release for each in unread)
    return is_explained and is_each_described and all(each.is_definitions for each in unread)


def outline_patched(patch: Obj, bases: Sequence[UnrenderedChart]) -> list[Obj]:
    """Return a stand-in for the PVC or Ingress that a patch names, which a remote base must have; none if unsure."""
    spec = _OUTLINES.get((patch.group, patch.kind))
    if spec is None or not bases or any(base.release for base in bases):  # a chart's values tell of its objects
        return []
    namespaces = {base.namespace or patch.namespace for base in bases}
    if len(namespaces) > 1 or any(base.has_affix for base in bases):  # a patch may use the name before or after
        return []
    metadata: Body = {"name": patch.name, "namespace": namespaces.pop()}
    if patch.kind == "Ingress":  # a patch may set the class in either place, and the field wins
        metadata["annotations"] = {"kubernetes.io/ingress.class": str(UNKNOWN_CLASS)}
    body = {"apiVersion": patch.body.get("apiVersion"), "kind": patch.kind, "metadata": metadata, "spec": spec}
    outline = Obj(body, patch.file, patch.line)
    outline.is_partial = True
    return [outline]


def drop_vague_outlines(objects: Sequence[Obj], *, has_replacements: bool) -> list[Obj]:
    """Drop stand-ins for remote objects: Ingresses without a host, and all if the kustomization has `replacements`."""

    def is_vague(obj: Obj) -> bool:
        has_host = any(rule.get("host") for rule in mappings(obj.spec.get("rules")))
        return has_replacements or (obj.kind == "Ingress" and not has_host)

    return [obj for obj in objects if not (obj.is_partial and is_vague(obj))]


def describe_source(source: DeclaredSource) -> UnrenderedChart:
    """Describe an Argo CD or Flux source in another repository as if it were a kustomize remote base."""
    path = repository_path(source.repository)
    maker, _, project = path.rpartition("/")
    name = name_with_maker(maker, project)
    return describe_release(f"{path}/{source.path}?ref={source.revision}", name, "")


def with_remote_sources(build: RenderedFolder, sources: Sequence[DeclaredSource]) -> RenderedFolder:
    """Return a build with its sources in other repositories as unrendered bases, if it has no workload or chart."""
    if OTHER_REPOSITORY not in build.unknown or build.unrendered or has_lasting_workloads(build):
        return build
    return replace(build, unrendered=list(map(describe_source, sources)))


def without_definitions(build: RenderedFolder) -> RenderedFolder:
    """Return a build without its remote sets of CRDs, if it has anything else that may run a program."""
    others = [base for base in build.unrendered if not base.is_definitions]
    has_program = others or has_lasting_workloads(build) or any(map(is_lasting_program, build.objects))
    return replace(build, unrendered=others) if has_program else build


def list_remote_software(name: str, build: RenderedFolder) -> tuple[Untrusted, ...]:
    """Return the catalogue IDs of what an application installs by remote bases, an umbrella chart or a Subscription.

    A base counts if it's a release, like cert-manager's `v1.16.0`, or if it's named like the application.
    """
    subscribed = find_subscribed(name, build.objects)
    if subscribed and subscribed.software and not build.unrendered:
        return (Untrusted(subscribed.software.id),)
    if has_lasting_workloads(build):
        return ()
    if build.charts:
        return _list_wrapped(build.unrendered)
    bases = without_definitions(build).unrendered
    is_named_as_such = ("crd" in name and find_known(name)) or any(base.images for base in bases)
    if _has_only_definitions(build) and not is_named_as_such:
        return (Untrusted(ONLY_DEFINITIONS),)
    are_all_known = all(find_known(base.name) for base in bases)  # else it may only be what the other one needs
    released = [base for base in bases if base.images and not base.release and are_all_known]
    telling = released + [base for base in bases if is_similar_name(base.name.removesuffix("-operator"), name)]
    known = (find_known(base.name) for base in telling)
    return tuple(sorted({Untrusted(software.id) for software in known if software}))


def _list_wrapped(charts: Sequence[UnrenderedChart]) -> tuple[Untrusted, ...]:
    """Return the software that an umbrella chart like `acme-logging` wraps, by values keys such as `loki-stack`."""
    if len(charts) != 1 or not is_bundle(charts[0].name):
        return ()
    sections = {key: mapping(section) for key, section in charts[0].values.items() if _SUBCHART.search(str(key))}
    known = (find_known(key) for key, section in sections.items() if section and section.get("enabled") is not False)
    return tuple(sorted({Untrusted(software.id) for software in known if software}))


def _has_only_definitions(build: RenderedFolder) -> bool:
    """Return whether everything unread in a build is remote CRDs, and no rendered object may run a program."""
    may_run = any(obj.is_delivery or describes_program(obj) or obj.kind in SHORT_LIVED for obj in build.objects)
    return bool(build.unrendered) and lacks_only_definitions(build) and not may_run
