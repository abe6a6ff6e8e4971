"""Find the clusters that a repository registers with Argo CD, from the metadata of their Secrets alone."""

import re
from collections.abc import Iterator
from typing import NamedTuple

from kubefolio.facts.delivery import IN_CLUSTER
from kubefolio.facts.values import Body, dotted, mapping, mappings, nested, string, strings
from kubefolio.sources.gitops.files.budget import spend_on_values
from kubefolio.sources.gitops.files.repository import Obj, RenderedFolder
from kubefolio.sources.gitops.render.template_functions import merged, sanitize

SECRET_TYPE = "argocd.argoproj.io/secret-type"  # noqa: S105 - a label
_NAME_KEYS = ("akuity.io/argo-cd-cluster-name", "cluster-name", "cluster_name", "clusterName")
_MORE_THAN_A_NAME = re.compile(r"(^|[-.])(clusters?|secret|argo|argocd|creds|credentials|config)($|[-.])")
"""Shows that a Secret's name, like `cluster-prod`, isn't the name of its cluster."""
_OWN_CLUSTER_NAME = re.compile(r"(^|-)(in-cluster|kubernetes\.default)\b")
_ACTION = re.compile(r"\{\{(.*?)(?:\}\}|\Z)", re.DOTALL)
_PARAMETER = re.compile(r"(?<![\w.])\.?(\w+)")


class RegisteredCluster(NamedTuple):
    """A cluster that's registered with Argo CD by a Secret, of which only the metadata is read."""

    name: str
    namespace: str
    """The namespace of the Argo CD that the cluster is registered with; empty if it isn't known."""
    labels: Body
    annotations: Body
    is_named: bool = True
    """False if `name` is only the Secret's name, which may hold the cluster's address and so is never shown."""

    @property
    def destination(self) -> Body:
        """Return the `spec.destination` of Applications that deploy to this cluster."""
        if self.is_named:
            return {"name": self.name, "server": ""}
        if _OWN_CLUSTER_NAME.search(self.name):
            return {"name": str(IN_CLUSTER), "server": ""}
        return {"name": "", "server": self.server}

    @property
    def server(self) -> str:
        """Return a placeholder for the cluster's API server URL, since the Secret's values aren't read."""
        return f"(server of {self.name})"

    @property
    def parameters(self) -> Body:
        """Return the parameters that an ApplicationSet's clusters generator gives for this cluster."""
        metadata = {"labels": self.labels, "annotations": self.annotations}
        return {"name": self.name, "nameNormalized": sanitize(self.name), "server": self.server, "metadata": metadata}

    @property
    def unknown(self) -> set[str]:
        """Return the clusters generator's parameters whose real values Git doesn't have, such as `server`."""
        names = () if self.is_named else ("name", "nameNormalized")
        return {"server", "project", *names, *(() if self.labels else ("metadata",))}


OWN_CLUSTER = RegisteredCluster("in-cluster", "", {}, {}, is_named=False)
"""The cluster that Argo CD runs in. A Secret outside of Git may give it another name, and labels."""


def list_clusters(build: RenderedFolder) -> Iterator[RegisteredCluster]:
    """Yield the clusters that rendered Secrets register with Argo CD, or `clusterCredentials` in Argo CD's chart."""
    for obj in build.objects:
        metadata = find_secret_metadata(obj)
        is_cluster = mapping(metadata.get("labels")).get(SECRET_TYPE) == "cluster"
        if is_cluster and "{{" not in str(metadata):  # External Secrets fills templates in from the values
            yield _read_cluster(string(metadata.get("name")) or obj.name, obj.namespace, metadata)
    for chart in build.unrendered:
        credentials = dotted(chart.values, "configs.clusterCredentials") if chart.name == "argo-cd" else None
        by_name = mapping(credentials) or {string(item.get("name")): item for item in mappings(credentials)}
        for name, entry in by_name.items():
            if mapping(entry):
                yield _read_cluster(name, chart.namespace, entry)._replace(name=name, is_named=True)


def find_secret_metadata(obj: Obj) -> Body:
    """Return the metadata of the Secret that an object is or creates."""
    if obj.kind == "SealedSecret":
        return mapping(dotted(obj.spec, "template.metadata"))
    if obj.kind == "ExternalSecret":
        target = mapping(obj.spec.get("target"))
        metadata = mapping(dotted(target, "template.metadata")) if target.get("template") else obj.metadata
        return metadata | {"name": target.get("name")}
    return obj.metadata if obj.kind == "Secret" else {}


def _read_cluster(secret: str, namespace: str, metadata: Body) -> RegisteredCluster:
    labels: Body = {key: string(value) for key, value in mapping(metadata.get("labels")).items()}
    labels[SECRET_TYPE] = "cluster"
    annotations: Body = {key: string(value) for key, value in mapping(metadata.get("annotations")).items()}
    stated = next(filter(None, map((annotations | labels).get, _NAME_KEYS)), "")
    is_named = bool(stated) or secret == "in-cluster" or not _MORE_THAN_A_NAME.search(secret)  # noqa: S105 - a name
    return RegisteredCluster(stated or secret, namespace, labels, annotations, is_named)


def selects_clusters(obj: Obj) -> bool:
    """Return whether an object is an ApplicationSet with a clusters generator."""
    return obj.kind == "ApplicationSet" and any("clusters" in part for part in _list_generators(obj.spec))


def _list_generators(parent: Body) -> Iterator[Body]:
    for section in nested(parent):
        yield from mappings(section.get("generators"))


def list_needed(spec: Body) -> set[str]:
    """Return the generator parameters that an ApplicationSet uses outside `destination.name` and `.server`."""
    spend_on_values(spec)
    rest = merged(spec, {"template": {"spec": {"destination": {"name": "", "server": ""}}}})
    needed = set(_PARAMETER.findall(" ".join(_ACTION.findall(str(rest)))))
    for generator in _list_generators(spec):
        selector = mapping(generator.get("selector"))
        keys = [string(item.get("key")) for item in mappings(selector.get("matchExpressions"))]
        needed.update(key.partition(".")[0] for key in (*keys, *mapping(selector.get("matchLabels"))))
        if mapping(dotted(generator, "clusters.selector")):
            needed.add("metadata")
        merge = mapping(generator.get("merge"))
        if any("list" in part or dotted(part, "git.files") for part in _list_generators(merge)):
            needed.update(strings(merge.get("mergeKeys")))  # they have the real values, which no stand-in equals
    return needed
