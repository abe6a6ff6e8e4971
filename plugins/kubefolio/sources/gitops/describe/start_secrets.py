"""Find the Secrets that Argo CD, Flux and secret servers need before a new cluster can get any other."""

from collections.abc import Iterator

from msgspec.structs import replace

from kubefolio.facts.details import StartSecret
from kubefolio.facts.kinship import GENERAL_CHARTS
from kubefolio.facts.values import dotted, mapping, string, text
from kubefolio.integrations.secret_servers import is_server_image, list_named_secrets
from kubefolio.sources.gitops.describe.network import Place
from kubefolio.sources.gitops.files.repository import Build, Obj
from kubefolio.sources.gitops.follow.delivery import Delivery
from kubefolio.sources.gitops.render.known_charts import as_release, find_chart


def list_flux_secrets(unit: Obj, delivery: Delivery) -> Iterator[StartSecret]:
    """Yield the key with which a Kustomization decrypts, and the login for its source or a HelmRelease's."""
    if unit.kind not in ("Kustomization", "HelmRelease"):
        return
    if key := text(dotted(unit.spec, "decryption.secretRef.name")):
        yield StartSecret(text(unit.namespace), key, "decryption")
    if login := text(unit.spec.get("pullSecret")):  # of a FluxInstance
        yield StartSecret(text(unit.namespace), login, "source")
    reference = unit.spec.get("sourceRef") or unit.spec.get("chartRef") or dotted(unit.spec, "chart.spec.sourceRef")
    source = delivery.find(mapping(reference), unit.namespace)
    if source and (login := text(dotted(source.spec, "secretRef.name"))):
        namespace = string(dotted(reference, "namespace")) or unit.namespace or source.namespace
        yield StartSecret(text(namespace), login, "source")


def list_chart_secrets(build: Build, place: Place) -> Iterator[StartSecret]:
    """Yield what the values of known charts name, and those of a general chart that runs a secret server."""
    for chart in (*build.unrendered, *build.rendered):
        release = place.of_chart(chart)
        secrets = list(find_chart(chart.name).list_secrets(as_release(chart, release.namespace)))
        if chart.name in GENERAL_CHARTS and any(is_server_image(image.name) for image in chart.images):
            secrets += list_named_secrets(chart.values, release.namespace)
        yield from (replace(secret, name=text(release.fill(secret.name))) for secret in secrets)
