"""Configuration, authentication and TLS for a cluster: the only module that imports the `kubernetes` client."""

import logging
import os
import shlex
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path
from subprocess import TimeoutExpired
from typing import Annotated, Any
from urllib.parse import quote

import msgspec
import urllib3
from urllib3 import HTTPHeaderDict

from kubefolio.sources.http import ServerConnection
from kubefolio.sources.kubernetes import exec_plugin
from kubefolio.sources.kubernetes.kubeconfig import (
    MALFORMED,
    Context,
    KubeconfigError,
    list_context_names,
    read_kubeconfig,
)
from kubefolio.sources.kubernetes.proxy import set_proxy
from kubefolio.sources.options import Count, RequestSettings, Seconds, Text
from kubefolio.support.errors import KubernetesError

TOKEN_FILE = Path("/var/run/secrets/kubernetes.io/serviceaccount/token")
UNUSABLE = "the kubeconfig can't be used"
"""The reason for readers, whatever is wrong with it."""
NAMESPACE_PATTERN = r"^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
_TunnelUrl = Annotated[
    str,
    msgspec.Meta(
        pattern=r"^http://[a-z0-9-]+\.[a-z0-9-]+\.svc(\.cluster\.local)?:[0-9]{1,5}/?$",
        examples=["http://cloudflared.tunnel.svc:2000"],
    ),
]


class KubernetesSettings(RequestSettings, frozen=True, forbid_unknown_fields=True, kw_only=True):
    """How to connect. The defaults are kubectl's: the kubeconfig, else the pod's service account."""

    context: Text | None = None
    """Context of the kubeconfig. None: its current context."""
    kubeconfig: Text | None = None
    """Path of the kubeconfig. None: `$KUBECONFIG`, then `~/.kube/config`."""
    dump: Text | None = None
    """File or folder with the output of `kubectl get -o yaml` or `-o json`, to read in place of a cluster."""
    max_work: Count = 100_000_000
    """Limit for reading a dump. A million takes about a second on a slow machine."""
    fallback_namespaces: tuple[Annotated[str, msgspec.Meta(pattern=NAMESPACE_PATTERN, examples=["team-a"])], ...] = ()
    """Where to list the kinds that you may not list in the whole cluster. Empty: the namespaces that can be found."""
    team: Annotated[str, msgspec.Meta(pattern=r"^[\w.-]+(/[\w.-]+)?$", examples=["example.org/team"])] | None = None
    """Annotation or label with an object's team, such as `acme.io/squad`; comes before the usual ones."""
    signed_by: (
        Annotated[str, msgspec.Meta(pattern=r"^[a-z0-9-]+/[a-z0-9.-]+$", examples=["kubefolio/signer"])] | None
    ) = None
    """Namespace and name of the ServiceAccount whose token signs `facts.json`."""
    tunnels: tuple[_TunnelUrl, ...] = ()
    """Where to ask cloudflared for its rules: the URL of a Service with its metrics port."""
    read_timeout_s: Seconds = 15.0
    """Longest pause while an answer arrives."""
    page_size: Count = 500
    max_objects: Count = 200_000
    """Limit for objects of one kind; a longer list is missing as a whole."""
    exec_timeout_s: Seconds = 60.0
    """Time limit for the kubeconfig's exec plugin; a login in a browser may need more."""


def connect(settings: KubernetesSettings) -> ServerConnection:
    """Return a connection, without sending anything yet; a kubeconfig that can't be used raises KubernetesError."""
    if settings.dump:
        raise KubernetesError("this needs a cluster, but the source is a dump. Remove 'dump'", UNUSABLE)
    from kubernetes import client, config  # noqa: PLC0415  # 0.3 s and 20 MB: only when a cluster is read

    configuration = client.Configuration()
    configuration.connection_pool_maxsize = settings.max_parallel
    try:
        if is_in_cluster(settings):
            config.load_incluster_config(client_configuration=configuration)
            context = Context(cluster={}, user={})
        else:
            context = read_kubeconfig(settings.kubeconfig).select(settings.context)
            _load_context(config, configuration, context, settings)
        impersonation = _impersonation(context.user)
        set_proxy(configuration, context.cluster.get("proxy-url", ""))
        api = client.ApiClient(configuration)
    except KubeconfigError as error:
        raise KubernetesError(str(error), UNUSABLE, error.kind) from error
    except config.ConfigException as error:
        raise KubernetesError(f"{str(error).rstrip('.')}. To see it: kubectl config view", UNUSABLE) from error
    except MALFORMED as error:
        form = f"the kubeconfig is damaged ({type(error).__name__})"
        raise KubernetesError(f"{form}. To see it: kubectl config view", UNUSABLE) from error
    if not configuration.host.startswith(("https://", "http://")):
        raise KubernetesError("the server in the kubeconfig must begin with https://", UNUSABLE)
    if not configuration.verify_ssl:  # the kubeconfig says so
        urllib3.disable_warnings(urllib3.exceptions.InsecureRequestWarning)
    headers = {"Accept": "application/json", "User-Agent": "kubefolio", **_authorization(configuration)}
    if not context.cluster.get("disable-compression"):
        headers["Accept-Encoding"] = "gzip"
    return ServerConnection(
        base=configuration.host,
        pool=api.rest_client.pool_manager,
        headers=HTTPHeaderDict(headers) | impersonation,
        limits=settings.limits(settings.read_timeout_s),
    )


def is_in_cluster(settings: KubernetesSettings) -> bool:
    """Return whether to use the pod's service account."""
    asked = settings.context or settings.kubeconfig or os.environ.get("KUBECONFIG")
    is_pod = "KUBERNETES_SERVICE_HOST" in os.environ and TOKEN_FILE.exists()
    return is_pod and not asked and not list_context_names()


def _load_context(config: Any, configuration: Any, context: Context, settings: KubernetesSettings) -> None:  # noqa: ANN401
    """Let the client load the certificates and credentials of a context into its configuration."""
    user = dict(context.user)
    if user.pop("exec", None) is not None and "token" not in user:
        user |= _log_in(context, settings)
    document = {
        "contexts": [{"name": "chosen", "context": {"cluster": "chosen", "user": "chosen"}}],
        "clusters": [{"name": "chosen", "cluster": context.cluster}],
        "users": [{"name": "chosen", "user": user}],
    }
    with _quiet_root():
        config.load_kube_config_from_dict(document, "chosen", configuration, persist_config=False)


def _log_in(context: Context, settings: KubernetesSettings) -> dict[str, str]:
    """Return the credentials of a context's exec plugin, or raise KubernetesError."""
    plugin = context.user["exec"]
    reason = ""
    try:
        if credentials := exec_plugin.log_in(plugin, context.cluster, settings.exec_timeout_s):
            return credentials
    except TimeoutExpired:
        reason = f" within {settings.exec_timeout_s:g} s (sources.kubernetes.exec_timeout_s)"
    except OSError:
        hint = " ".join((plugin.get("installHint") or "").split())
        reason = f", because it can't be started. {hint}".rstrip(". ")
    step = f"To see why: {format_kubectl(settings)} get nodes"
    raise KubernetesError(f"the kubeconfig's exec plugin gave no credentials{reason}. {step}", UNUSABLE)


def format_kubectl(settings: KubernetesSettings) -> str:
    """Return the beginning of a kubectl command for this cluster."""
    words = ["kubectl", "--context", settings.context] if settings.context else ["kubectl"]
    if settings.kubeconfig and os.pathsep not in settings.kubeconfig:  # kubectl takes several only from $KUBECONFIG
        words += ["--kubeconfig", str(Path(settings.kubeconfig).expanduser())]
    return shlex.join(words)


def _impersonation(user: Mapping[str, Any]) -> HTTPHeaderDict:
    """Return the headers for `as`, `as-uid`, `as-groups` and `as-user-extra`, which the client ignores."""
    extra = (user.get("as-user-extra") or {}).items()
    wanted = [
        ("User", user.get("as")),
        ("Uid", user.get("as-uid")),
        *(("Group", group) for group in user.get("as-groups") or ()),
        *((f"Extra-{quote(key, safe='')}", value) for key, values in extra for value in values),
    ]
    headers = HTTPHeaderDict()
    for name, value in wanted:
        if value:
            headers.add(f"Impersonate-{name}", value.encode().decode("latin-1"))  # UTF-8, as kubectl sends it
    if headers and "Impersonate-User" not in headers:
        raise KubernetesError("the kubeconfig impersonates groups, but no user. Add 'as'", UNUSABLE)
    return headers


@contextmanager
def _quiet_root() -> Iterator[None]:
    """Keep the client from adding a root log handler, which would print its errors."""
    root = logging.getLogger()
    handler = logging.NullHandler()
    root.addHandler(handler)
    try:
        yield
    finally:
        root.removeHandler(handler)


def _authorization(configuration: Any) -> dict[str, str]:  # noqa: ANN401
    """Return the header with the token; like kubectl, only over TLS."""
    settings = configuration.auth_settings().get("BearerToken")
    value: str = (settings and settings["value"]) or ""
    if not (value.isascii() and value.isprintable()):
        raise KubernetesError("the token in the kubeconfig isn't valid. Log in again", UNUSABLE)
    return {"Authorization": value} if value and configuration.host.startswith("https://") else {}
