"""How bjw-s's app-template chart names its PVCs, workloads and routes, and where it mounts volumes."""

import re
from collections.abc import Iterator

from kubefolio.facts.values import Body, dotted, mapping, mappings, string

CHART = "app-template"
_MAJOR = re.compile(r"[v^~= ]*(\d{1,3})(\.|$)")
_UPPER_BOUND = re.compile(r"<(?P<inclusive>=?) ?v?(?P<major>\d{1,3})(?P<rest>[.\d]*)")
_WORD_OR_PLACEHOLDER = re.compile(r"\{[^{}]*\}|[A-Z]+")
_LAST_WITH_MAIN = 2
"""The last major version of app-template in which the controller `main` gets the release's name."""
_NEWER_MAJOR = 4
"""The major version of app-template that introduced today's naming of objects."""
_WITH_PRIMARY_ROUTE = re.compile(r"[v^~= ]*[0-2](\.|$)|[v~= ]*3\.[0-6](\.|$)|[v= ]*3\.7\.[0-2]$")
"""The app-template versions that pick one enabled route as primary even if no route has `primary: true`."""
_OLDER_KEYS = {"nameOverride", "primary"}
_NEWEST = re.compile(r"[*xX]$|>|latest$")
_NAMING_VERSIONS = ("3.7.2", "3.7.3", "4")
"""One app-template version for each scheme of naming routes, to try if the real version isn't known."""


def name_claim(values: Body, key: str, full_name: str, version: str) -> str:
    """Return the name of the PVC that app-template creates for an entry of `persistence`."""
    volumes = _list_enabled(values, "persistence")
    major = _read_major(version, values)
    if major < _NEWER_MAJOR:
        needs_key = key != full_name or major <= _LAST_WITH_MAIN
        return _name_in_older(key, volumes.get(key, {}), full_name, needs_key=needs_key)
    claims = {name: volume for name, volume in volumes.items() if _makes_claim(volume)}
    return _name(values, key, claims, full_name)


def name_controller(values: Body, key: str, full_name: str, version: str = "") -> str:
    """Return the name of the workload that app-template creates for an entry of `controllers`."""
    controllers = _list_enabled(values, "controllers")
    major = _read_major(version, values)
    if major < _NEWER_MAJOR:
        needs_key = key != "main" if major <= _LAST_WITH_MAIN else len(controllers) > 1 and key != full_name
        return _name_in_older(key, controllers.get(key, {}), full_name, needs_key=needs_key)
    return _name(values, key, controllers, full_name)


def name_routes(values: Body, full_name: str, version: str) -> Body:
    """Return app-template values with each route's rendered name under `forceRename`, so that policies can match it."""
    routes = _list_enabled(values, "route")
    namings = [_name_routes_in(each, values, full_name) for each in _list_possible_versions(version, values)]
    named = {}
    for key, route in routes.items():
        names = {naming[key] for naming in namings}
        named[key] = route | {"forceRename": names.pop() if len(names) == 1 else _name_unknown(key, full_name)}
    return values | {"route": mapping(values.get("route")) | named}


def _list_possible_versions(version: str, values: Body) -> tuple[str, ...]:
    if _MAJOR.match(version) or _UPPER_BOUND.search(version):
        return (version,)
    if _NEWEST.match(version) or _has_keys(values, {"forceRename", "prefix", "suffix"}):
        return _NAMING_VERSIONS[-1:]
    return _NAMING_VERSIONS[:-1] if _has_keys(values, _OLDER_KEYS) else _NAMING_VERSIONS


def _name_routes_in(version: str, values: Body, full_name: str) -> dict[str, str]:
    routes = _list_enabled(values, "route")
    if _read_major(version, values) < _NEWER_MAJOR:
        return _name_older_routes(routes, full_name, version)
    return {key: _name(values, key, routes, full_name) for key in routes}


def _name_unknown(key: str, full_name: str) -> str:
    """Return a stand-in like `shop (main)` for a route whose name isn't known, which no policy can target."""
    return f"{full_name} ({key})"


def _name_older_routes(routes: dict[str, Body], full_name: str, version: str) -> dict[str, str]:
    """Map each route's key to its rendered name in app-template before 4.0; to a stand-in if the name is random."""
    marked = {key for key, route in routes.items() if route.get("primary")}
    by_chance = set[str]()
    if _WITH_PRIMARY_ROUTE.match(version):
        enabled = {key for key, route in routes.items() if route.get("enabled")}
        primary = set(sorted(marked & enabled)[-1:]) or enabled
        by_chance = primary if len(primary) > 1 else set()
    else:
        primary = marked if len(routes) > 1 else set(routes)
    names = {}
    for key, route in routes.items():
        names[key] = _name_in_older(key, route, full_name, needs_key=key not in primary and key != full_name)
        if key in by_chance and not route.get("nameOverride"):
            names[key] = _name_unknown(key, full_name)
    return names


def list_raw_resources(values: Body, full_name: str) -> Iterator[Body]:
    """Yield the manifests under `rawResources`, with their names. Before `manifest`, their fields were in `spec`."""
    resources = _list_enabled(values, "rawResources")
    for key, resource in resources.items():
        body = mapping(resource.get("manifest")) or resource | mapping(resource.get("spec"))
        yield body | {"metadata": mapping(body.get("metadata")) | {"name": _name(values, key, resources, full_name)}}


def list_existing_mounts(values: Body, controller: str) -> Iterator[tuple[str, Body]]:
    """Yield each `existingClaim` that an app-template controller mounts, with its `mountPath` and `subPath`."""
    for key, volume in _list_enabled(values, "persistence").items():
        claim = string(volume.get("existingClaim"))
        if not claim or not _is_claim(volume):
            continue
        by_container = mapping(mapping(volume.get("advancedMounts")).get(controller))
        mounts = [
            mount for listed in (volume.get("globalMounts"), *by_container.values()) for mount in mappings(listed)
        ]
        has_default_mount = not volume.get("globalMounts") and not volume.get("advancedMounts")
        for mount in [{}] if has_default_mount else mounts:
            part = mount.get("subPath") or mount.get("subPathExpr")
            yield claim, {"mountPath": mount.get("path") or f"/{key}", "subPath": part}


def _read_major(version: str, values: Body) -> int:
    """Return app-template's major version; for a range, the highest allowed; without one, a guess from the values."""
    if bound := _UPPER_BOUND.search(version.rpartition("||")[2]):
        is_allowed = bound["inclusive"] or bound["rest"].strip(".0")
        return int(bound["major"]) if is_allowed else int(bound["major"]) - 1
    if match := _MAJOR.match(version):
        return int(match[1])
    return _NEWER_MAJOR - 1 if _has_keys(values, _OLDER_KEYS) else _NEWER_MAJOR


def _has_keys(values: Body, keys: set[str]) -> bool:
    sections = (_list_enabled(values, section) for section in ("controllers", "persistence", "route"))
    return any(entry.keys() & keys for section in sections for entry in section.values())


def _list_enabled(values: Body, section: str) -> dict[str, Body]:
    entries = mapping(values.get(section)).items()
    return {key: entry for key, entry in entries if isinstance(entry, dict) and entry.get("enabled") is not False}


def _is_claim(volume: Body) -> bool:
    return volume.get("type") in (None, "persistentVolumeClaim")


def _makes_claim(volume: Body) -> bool:
    return _is_claim(volume) and not volume.get("existingClaim")


def _name(values: Body, key: str, siblings: dict[str, Body], full_name: str) -> str:
    settings = siblings.get(key, {})
    if forced := string(settings.get("forceRename")):
        return _lower(forced)
    prefix = string(settings.get("prefix"))
    name = full_name if prefix in ("", full_name) else f"{prefix}-{full_name}"
    needs_key = len(siblings) > 1 or dotted(values, "global.alwaysAppendIdentifierToResourceName") is True
    if needs_key and name != key:
        name = _append(name, key)
    return _lower(_append(name, string(settings.get("suffix"))))


def _lower(name: str) -> str:
    """Return a name in lower case, except for its templates and variables."""
    return _WORD_OR_PLACEHOLDER.sub(lambda match: match[0] if "{" in match[0] else match[0].lower(), name)


def _append(name: str, ending: str) -> str:
    return f"{name}-{ending}" if ending and not name.endswith(f"-{ending}") else name


def _name_in_older(key: str, settings: Body, full_name: str, *, needs_key: bool) -> str:
    if override := string(settings.get("nameOverride")):
        return full_name if override in ("-", full_name) else f"{full_name}-{override}"
    return f"{full_name}-{key}" if needs_key else full_name
