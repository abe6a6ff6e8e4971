"""Servers that hold secrets, or fetch them for External Secrets: how to recognise them, and what their charts take."""

from collections.abc import Iterator

from kubefolio.facts.details import StartSecret
from kubefolio.facts.image import is_image_of
from kubefolio.facts.values import Body, dotted, nested, strings, text
from kubefolio.integrations.shared.base import Integration
from kubefolio.integrations.shared.charts import KnownChart, Release

SERVER_SOFTWARE = frozenset({"bitwarden-eso-provider", "infisical", "onepassword-connect", "openbao", "vault"})
"""Their IDs in the catalogue."""
_IMAGES = (
    "1password/connect-api",
    "1password/connect-sync",
    "1password/onepassword-operator",
    "hashicorp/vault",
    "hashicorp/vault-enterprise",
    "infisical/infisical",
    "openbao/openbao",
)
_REFERENCES = ("secretKeyRef.name", "secretRef.name", "secretName")


def is_server_image(image: str) -> bool:
    """Return whether an image is that of a secret server."""
    return is_image_of(image, *_IMAGES)


def list_named_secrets(values: Body, namespace: str) -> Iterator[StartSecret]:
    """Yield the Secrets that a server's Helm values put into its pods. An Ingress' certificate isn't among them."""
    for section in nested({key: part for key, part in values.items() if key != "ingress"}):
        names = [dotted(section, path) for path in _REFERENCES]
        if section.get("type") == "secret":  # a volume
            names.append(section.get("name"))
        for name in strings(names):
            yield StartSecret(text(namespace), text(name), "server")


def _list_vault_secrets(release: Release) -> Iterator[StartSecret]:
    server = dotted(release.values, "server")
    is_external = release.read("global.externalVaultAddr") or release.read("injector.externalVaultAddr")
    if isinstance(server, dict) and release.read("server.enabled") != "false" and not is_external:
        yield from list_named_secrets(server, release.namespace)


def _list_connect_secrets(release: Release) -> Iterator[StartSecret]:
    """Yield the credentials of 1Password Connect and its operator, unless the chart makes them from its values."""
    names = []
    has_credentials = release.read("connect.credentials") or release.read("connect.credentials_base64")
    if release.read("connect.create") != "false" and not has_credentials:
        names.append(release.read("connect.credentialsName") or "op-credentials")
    if release.read("operator.create") == "true":
        if release.read("operator.authMethod") == "service-account":
            section, usual_name = "operator.serviceAccountToken", "onepassword-service-account-token"
        else:
            section, usual_name = "operator.token", "onepassword-token"
        if not release.read(f"{section}.value"):
            names.append(release.read(f"{section}.name") or usual_name)
    for name in names:
        yield StartSecret(text(release.namespace), text(name), "server")


def _list_infisical_secrets(release: Release) -> Iterator[StartSecret]:
    name = release.read("infisical.kubeSecretRef") or "infisical-secrets"
    yield StartSecret(text(release.namespace), text(name), "server")


INTEGRATION = Integration(
    name="Secret servers",
    understood="The Secrets that Vault, OpenBao, Infisical and 1Password Connect need to start.",
    charts=(
        KnownChart(name="connect", services={"connect": "onepassword-connect"}, list_secrets=_list_connect_secrets),
        KnownChart(name="infisical-standalone", list_secrets=_list_infisical_secrets),
        KnownChart(name="openbao", list_secrets=_list_vault_secrets),
        KnownChart(name="vault", list_secrets=_list_vault_secrets),
    ),
)
