"""Install the HelmCharts of the Helm controller that K3s and RKE2 include."""

from dataclasses import replace
from functools import partial

from kubefolio.facts.values import mapping, string
from kubefolio.sources.gitops.files.remote_charts import Archive
from kubefolio.sources.gitops.files.repository import Obj, RenderedFolder, chart
from kubefolio.sources.gitops.render.helm import Helm, ReleaseToRender
from kubefolio.sources.gitops.render.values import Values, parse_parameter

_GROUP = "helm.cattle.io"


def install_helm_charts(build: RenderedFolder, helm: Helm) -> RenderedFolder:
    """Return rendered objects with each k3s HelmChart replaced by what its chart installs."""
    releases = list(filter(_is_readable, build.objects))
    if not releases:
        return build
    configs = {(obj.namespace, obj.name): obj for obj in build.objects if obj.kind == "HelmChartConfig"}
    installed = RenderedFolder()
    installed.add(replace(build, objects=[obj for obj in build.objects if not _is_readable(obj)]))
    for obj in releases:
        install = partial(_install, obj, configs.get((obj.namespace, obj.name)), helm)
        installed.add(helm.repo.build_within_budget(*obj.place, install))
    return installed


def _install(obj: Obj, config: Obj | None, helm: Helm) -> RenderedFolder:
    name = string(obj.spec.get("chart"))
    repository = string(obj.spec.get("repo"))
    if name.startswith("oci://"):
        repository, _, name = name.rpartition("/")
    archive = Archive(chart(name, obj.spec.get("version"), repository))
    release = ReleaseToRender(obj.name, string(obj.spec.get("targetNamespace")) or obj.namespace)
    build = RenderedFolder(places=[release.namespace])
    build.add(helm.install_remote(archive, _read_values(obj, config, build), release, obj.place))
    return build


def _is_readable(obj: Obj) -> bool:
    """Return whether an object is a k3s HelmChart that names a chart in a repository, and not a `.tgz` file."""
    if (obj.group, obj.kind) != (_GROUP, "HelmChart") or obj.spec.get("chartContent"):
        return False
    name = string(obj.spec.get("chart"))
    return name.startswith("oci://") or bool(name and obj.spec.get("repo") and "/" not in name)


def _read_values(release: Obj, config: Obj | None, build: RenderedFolder) -> Values:
    """Merge a k3s HelmChart's values, then its HelmChartConfig's values, then the HelmChart's `set`."""
    values = Values()
    for obj in filter(None, (release, config)):
        values.add_yaml(string(obj.spec.get("valuesContent")), "valuesContent", build.unknown)
        values.add(mapping(obj.spec.get("values")))
        if obj.spec.get("valuesSecrets"):
            values.add_unread()
    for path, value in mapping(release.spec.get("set")).items():
        is_text = isinstance(value, str) and value.lower() not in ("true", "false", "null")
        values.set(path, parse_parameter(string(value), is_text=is_text))
    return values
