"""Find routes and tunnels in manifests and Helm values, and let the integrations parse them."""

import re
from collections.abc import Iterable, Sequence
from itertools import filterfalse
from typing import Any, NamedTuple, Self

from msgspec.structs import replace

from kubefolio import integrations
from kubefolio.facts.network import Backend, Route
from kubefolio.facts.routing import Middleware
from kubefolio.facts.values import Body, mapping, mappings, string, text
from kubefolio.integrations import Kind, cloudflare_tunnel
from kubefolio.integrations.shared.manifest import parse_manifest
from kubefolio.sources.gitops.describe import other_routes
from kubefolio.sources.gitops.describe.guesses.value_routes import (
    RouteManifest,
    list_chart_routes,
    list_operator_routes,
)
from kubefolio.sources.gitops.files.repository import Obj, UnrenderedChart

RELEASE = re.compile(r"\{\{-?\s*\.Release\.(Name|Namespace)\s*-?\}\}")
KINDS = frozenset(kind.name for kind in integrations.KINDS if kind.fact is Route) | other_routes.KINDS
"""The names of all kinds of routes."""
_BY_NAME = {kind.name: kind for kind in integrations.KINDS if kind.fact is Route}


class ReleaseName(NamedTuple):
    """Name and namespace of a release."""

    name: str
    namespace: str

    def fill(self, template: str) -> str:
        """Replace Helm's placeholders for the release's name and namespace."""
        if "Release" not in template:
            return template
        return RELEASE.sub(lambda match: self.name if match[1] == "Name" else self.namespace, template)

    def of(self, obj: Obj) -> Self:
        """Return a copy of this `ReleaseName` with the object's namespace, if the object sets one."""
        return self._replace(namespace=self.fill(obj.namespace) or self.namespace)

    def of_chart(self, chart: UnrenderedChart) -> Self:
        """Return the name and namespace of an unrendered chart's release, with this place's as defaults."""
        return self._replace(name=chart.release or self.name, namespace=chart.namespace or self.namespace)


def parse_declared(kind: Kind, metadata: Body, spec: Body, place: ReleaseName) -> Any:  # noqa: ANN401
    """Parse a manifest's metadata and spec into a fact such as a `Route`, with `{{ .Release.… }}` filled in."""
    manifest = {"metadata": {**metadata, "namespace": place.namespace}, "spec": spec}
    fact = parse_manifest(kind, manifest, lambda value: text(place.fill(value)))
    return replace(fact, mentions=()) if isinstance(fact, Middleware) else fact  # `guards` reads those


def parse_object(kind: Kind, obj: Obj, place: ReleaseName) -> Any:  # noqa: ANN401
    """Parse an object in Git into a fact such as a `Route`, as if it had been read from a cluster."""
    metadata = {"name": obj.name, "annotations": obj.annotations, "labels": obj.metadata.get("labels")}
    return parse_declared(kind, metadata, obj.spec, place.of(obj))


def routes(objects: Iterable[Obj], values: Iterable[Any], place: ReleaseName) -> tuple[Route, ...]:
    """Return the routes that an application declares."""
    declared: list[Route] = []
    for obj in filterfalse(_only_redirects_to_https, objects):
        kind = _find_route_kind(obj)
        if kind:
            declared.append(parse_object(kind, obj, place))
        elif route := other_routes.read_other_route(obj, place.of(obj).namespace):
            declared.append(route)
        else:
            own = place.of(obj)._replace(name=obj.name)
            declared += (_parse_route(manifest, own) for manifest in list_operator_routes(obj))
    for chart_values in values:
        declared += (_parse_route(manifest, place) for manifest in list_chart_routes(chart_values))
    return tuple(dict.fromkeys(declared))


def _parse_route(manifest: RouteManifest, place: ReleaseName) -> Route:
    name = place.fill(string(manifest.metadata.get("name")))
    metadata = manifest.metadata | {"name": name if name and "{{" not in name else place.name}
    route: Route = parse_declared(_BY_NAME[manifest.kind], metadata, manifest.spec, place)
    return route


def _only_redirects_to_https(obj: Obj) -> bool:
    """Return whether an object is an HTTPRoute with hostnames whose rules all just redirect to HTTPS."""
    rules = mappings(obj.spec.get("rules")) if obj.kind == "HTTPRoute" and obj.spec.get("hostnames") else []
    return bool(rules) and all(any(map(_is_https_redirect, mappings(rule.get("filters")))) for rule in rules)


def _is_https_redirect(route_filter: Body) -> bool:
    redirect = mapping(route_filter.get("requestRedirect"))
    return redirect.get("scheme") == "https" and not (redirect.get("hostname") or redirect.get("path"))


def _find_route_kind(obj: Obj) -> Kind | None:
    if obj.kind not in KINDS or (obj.group, obj.kind) in other_routes.ROUTES_IN_GIT:
        return None
    fits_any_group = "." not in obj.group  # the old `extensions`, or left to a chart's template
    for kind in integrations.KINDS:
        is_same_route_kind = kind.fact is Route and kind.name == obj.kind
        if is_same_route_kind and (fits_any_group or obj.group in kind.groups):
            return kind
    return None


def tunnel(
    images: Iterable[str], objects: Sequence[Obj], values: Iterable[Any], place: ReleaseName
) -> tuple[Backend, ...]:
    """Return the Services that an application's Cloudflare tunnel leads to."""
    if not any(cloudflare_tunnel.IMAGE in image for image in images):
        return ()
    manifests = [obj.body for obj in objects]
    return cloudflare_tunnel.find_targets(place.fill(str([*manifests, *values])))
