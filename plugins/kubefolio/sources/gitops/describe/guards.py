"""Find what requests pass before they reach an application: sign-in services, and a tunnel's operator."""

import re
from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from kubefolio.facts.dependencies import Mention
from kubefolio.facts.network import Route
from kubefolio.facts.values import Body, dotted, mapping, mappings, nested, string, strings
from kubefolio.integrations.shared.mentions import list_url_hosts
from kubefolio.integrations.shared.routes import name_external_auth
from kubefolio.integrations.traefik.middlewares import asks_for_oidc
from kubefolio.sources.gitops.describe.guesses import app_template
from kubefolio.sources.gitops.describe.network import ReleaseName
from kubefolio.sources.gitops.describe.other_routes import list_tunnel_mentions
from kubefolio.sources.gitops.files import documents
from kubefolio.sources.gitops.files.repository import Obj, RenderedFolder
from kubefolio.sources.gitops.render.known_charts import find_chart
from kubefolio.support.go_yaml import Plain

DEFINED = "defined:"
"""The prefix of a reference to something that another object defines, such as an Istio provider or a Composition."""
MIDDLEWARE = "middleware:"
"""The prefix of a reference to a Traefik middleware whose calls count as Traefik's, as on an entry point."""
_PROVIDER_KEY = re.compile(r"issuer|provider(url)?|keycloakurl", re.IGNORECASE)
_AUTH_URL = "nginx.ingress.kubernetes.io/auth-url"


def list_guards(build: RenderedFolder, routes: Sequence[Route], place: ReleaseName) -> Iterator[Mention]:
    """Yield references to the sign-in services that guard an application's routes, or that its policies name."""
    for obj in build.objects:
        yield from _list_in_object(obj, build, routes, place.of(obj).namespace)
    for chart in build.unrendered:
        values = chart.values
        yield from _list_istio_providers(mapping(values.get("meshConfig") or dotted(values, "istiod.meshConfig")))
        for name in find_chart(chart.name).list_middlewares(values):
            yield Mention("address", "", MIDDLEWARE + name)
        for section in filter(documents.is_object, nested(values)):
            yield from _list_in_object(Obj(section, chart.file, 0), build, routes, place.of_chart(chart).namespace)
        if any(route.sign_in for route in routes):
            for section in nested(values):
                yield from _read_guard(section.get(_AUTH_URL), place.namespace)


def _list_in_object(obj: Obj, build: RenderedFolder, routes: Sequence[Route], namespace: str) -> Iterator[Mention]:
    if obj.kind == "Ingress":
        yield from _read_guard(obj.annotations.get(_AUTH_URL), namespace)
    elif obj.kind == "HTTPRoute":
        for section in nested(obj.spec):
            yield from _list_backend_guards(section.get("externalAuth"), namespace)
    elif obj.kind == "Middleware":
        for url in (dotted(obj.spec, "forwardAuth.address"), *_list_oidc_providers(obj)):
            for mention in _read_guard(url, namespace):
                yield replace(mention, middleware=f"{namespace}-{obj.name}")
    elif obj.kind == "SecurityPolicy":
        issuers = _read_guard(dotted(obj.spec, "oidc.provider.issuer"), namespace)
        for mention in (*issuers, *_list_backend_guards(obj.spec.get("extAuth"), namespace)):
            yield replace(mention, middleware=f"{namespace}/{obj.name}")
            if _targets_any(obj.spec, routes, build):
                yield mention
    elif obj.kind == "TunnelBinding":
        yield from list_tunnel_mentions(obj, namespace)
    else:
        yield from _list_providers(obj, build, routes, namespace)


def _list_oidc_providers(middleware: Obj) -> Iterator[Plain]:
    """Yield the URL of the provider that a plugin of Traefik sends visitors to."""
    for plugin, settings in mapping(middleware.spec.get("plugin")).items():
        if asks_for_oidc(plugin, settings):
            for key, value in mapping(settings).items():
                if _PROVIDER_KEY.fullmatch(key):
                    yield next((url for name, url in mapping(value).items() if name.lower() == "url"), value)


def _list_providers(obj: Obj, build: RenderedFolder, routes: Sequence[Route], namespace: str) -> Iterator[Mention]:
    """Yield the external auth providers that an Istio or kgateway object defines, or that its policy refers to."""
    if obj.kind == "GatewayExtension":
        for mention in _list_backend_guards(obj.spec.get("extAuth"), namespace):
            yield replace(mention, middleware=f"{DEFINED}{namespace}/{obj.name}")
    elif obj.kind == "TrafficPolicy" and _targets_any(obj.spec, routes, build):
        if extension := mapping(dotted(obj.spec, "extAuth.extensionRef")):
            home = string(extension.get("namespace")) or namespace
            yield Mention("guard", namespace, f"{DEFINED}{home}/{string(extension.get('name'))}")
    elif obj.kind == "IstioOperator":
        yield from _list_istio_providers(mapping(obj.spec.get("meshConfig")))
    elif obj.kind == "AuthorizationPolicy" and obj.spec.get("action") == "CUSTOM" and _may_guard(obj.spec, routes):
        yield Mention("guard", namespace, DEFINED + string(dotted(obj.spec, "provider.name")))


def _list_istio_providers(mesh: Body) -> Iterator[Mention]:
    for provider in mappings(mesh.get("extensionProviders")):
        service = string(dotted(provider, "envoyExtAuthzHttp.service") or dotted(provider, "envoyExtAuthzGrpc.service"))
        for mention in _read_guard(f"http://{service.rpartition('/')[2]}", ""):
            yield replace(mention, middleware=DEFINED + string(provider.get("name")))


def _may_guard(policy: Body, routes: Sequence[Route]) -> bool:
    """Return whether an AuthorizationPolicy may apply to these routes: it names one of their hosts, or no host."""
    hosts = {host for section in nested(policy.get("rules")) for host in strings(section.get("hosts"))}
    return not hosts or any(hosts.intersection(route.hosts) for route in routes)


def _list_backend_guards(settings: Plain, namespace: str) -> Iterator[Mention]:
    for section in nested(settings):
        for backend in nested([section.get("backendRefs"), section.get("backendRef")]):
            host = f"{string(backend.get('name'))}.{string(backend.get('namespace')) or namespace}.svc"
            yield from _read_guard(f"http://{host}", namespace)


def _read_guard(url: Plain, namespace: str) -> Iterator[Mention]:
    if name_external_auth(string(url)):
        for host in list_url_hosts(string(url))[:1]:
            yield Mention("guard", namespace, host)


def _targets_any(policy: Body, routes: Sequence[Route], build: RenderedFolder) -> bool:
    """Return whether a policy's `targetRefs` name one of these routes."""
    for target in (*mappings(policy.get("targetRefs")), mapping(policy.get("targetRef"))):
        name = string(target.get("name"))
        for route in (route for route in routes if route.kind == target.get("kind")):
            if name == route.name or (name.startswith(f"{route.name}-") and _may_get_suffix(route, build)):
                return True
    return False


def _may_get_suffix(route: Route, build: RenderedFolder) -> bool:
    """Return whether a route's real name may have an unknown suffix, because a chart or an operator creates it."""
    is_written = any((obj.kind, obj.name) == (route.kind, route.name) for obj in build.objects)
    return not is_written and all(chart.name != app_template.CHART for chart in build.unrendered)
