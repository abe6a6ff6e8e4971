"""Find the Secrets that Argo CD, Flux and secret servers need before a new cluster can get any other."""

from collections.abc import Iterator

from msgspec.structs import replace

from kubefolio.facts.details import StartSecret
from kubefolio.facts.kinship import GENERAL_CHARTS
from kubefolio.facts.values import dotted, mapping, mappings, string, text
from kubefolio.integrations.secret_servers import is_server_image, list_named_secrets
from kubefolio.sources.gitops.describe.network import ReleaseName
from kubefolio.sources.gitops.files.repository import Obj, RenderedFolder
from kubefolio.sources.gitops.follow.clusters import SECRET_TYPE, find_secret_metadata
from kubefolio.sources.gitops.follow.delivery import DeliveryTree
from kubefolio.sources.gitops.render.known_charts import as_release, find_chart


def list_flux_secrets(unit: Obj, delivery: DeliveryTree) -> Iterator[StartSecret]:
    """Yield the key with which a Kustomization decrypts, its variables, and the login for its source or chart."""
    if unit.kind not in ("Kustomization", "HelmRelease"):
        return
    if key := text(dotted(unit.spec, "decryption.secretRef.name")):
        yield StartSecret(text(unit.namespace), key, "decryption")
    for variables in mappings(dotted(unit.spec, "postBuild.substituteFrom")):
        if variables.get("kind") == "Secret" and variables.get("optional") is not True:
            yield StartSecret(text(unit.namespace), text(variables.get("name")), "variables")
    if login := text(unit.spec.get("pullSecret")):  # of a FluxInstance
        yield StartSecret(text(unit.namespace), login, "source")
    reference = unit.spec.get("sourceRef") or unit.spec.get("chartRef") or dotted(unit.spec, "chart.spec.sourceRef")
    source = delivery.find(mapping(reference), unit.namespace)
    if source and (login := text(dotted(source.spec, "secretRef.name"))):
        namespace = string(dotted(reference, "namespace")) or unit.namespace or source.namespace
        yield StartSecret(text(namespace), login, "source")


def list_repository_secrets(build: RenderedFolder, place: ReleaseName) -> Iterator[StartSecret]:
    """Yield the Secrets that register a repository with Argo CD. Whether they have credentials isn't read."""
    for obj in build.objects:
        metadata = find_secret_metadata(obj)
        if mapping(metadata.get("labels")).get(SECRET_TYPE) in ("repository", "repo-creds"):
            name = string(metadata.get("name")) or obj.name
            yield StartSecret(text(place.of(obj).namespace), text(name), "repository")


def list_chart_secrets(build: RenderedFolder, place: ReleaseName) -> Iterator[StartSecret]:
    """Yield what the values of known charts name, and those of a general chart that runs a secret server."""
    for chart in (*build.unrendered, *build.rendered):
        release = place.of_chart(chart)
        secrets = list(find_chart(chart.name).list_secrets(as_release(chart, release.namespace)))
        if chart.name in GENERAL_CHARTS and any(is_server_image(image.name) for image in chart.images):
            secrets += list_named_secrets(chart.values, release.namespace)
        yield from (replace(secret, name=text(release.fill(secret.name))) for secret in secrets)
