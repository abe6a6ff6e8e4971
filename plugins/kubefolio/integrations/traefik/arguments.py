"""Read Traefik's static configuration from the arguments of its container."""

import re
from collections.abc import Iterable, Mapping

from kubefolio.facts.image import is_image_of, parse_image
from kubefolio.facts.proxies import EntryPoint, Provider, Traefik
from kubefolio.integrations.shared.addresses import is_placeholder, split_list
from kubefolio.integrations.shared.arguments import Program, list_flags, read_variables
from kubefolio.integrations.shared.decode import Text
from kubefolio.integrations.traefik.middlewares import split_middlewares

_Options = Mapping[str, str]
_ADDRESS = re.compile(r".*:(?P<port>[0-9]{1,5})(/(?P<protocol>tcp|udp))?", re.IGNORECASE)
_VERSION = re.compile(r"v?([0-9]{1,3})\.([0-9]{1,3})")
_DEFAULT_FILE = re.compile(rb'"(/etc/traefik/?|(/etc/traefik)?/traefik\.(toml|ya?ml))"')
"""Where a mount may put a file that replaces all arguments."""
_FILTERS = (".middlewares", ".namespaces", ".labelselector", ".ingressclass")
_OLDEST = (2, 5)
"""Earlier versions have other defaults."""
_UNREAD = Traefik()


def read_traefik(container: Program) -> Traefik | None:
    """Return the configuration of a container; None if it isn't a Traefik with a provider."""
    has_provider = b"--providers.kubernetes" in bytes(container.args)
    if not has_provider and not is_image_of(container.image, "traefik"):
        return None
    flags = list(list_flags(container))
    options = {name.lower(): value for name, value in flags}
    if _is_elsewhere(container, options):
        return _UNREAD
    sections = _group(flags, "providers")
    providers = [_read_provider(name, own) for name, own in sections.items() if own.get("") != "false"]
    if not providers:
        return _UNREAD if options else None  # with other options, they must be in a file
    only_providers = Traefik(providers=tuple(providers))
    if only_providers.is_standalone:
        return only_providers
    entry_points = [_read_entry_point(name, own, container) for name, own in _group(flags, "entrypoints").items()]
    version = _read_version(container.image)
    if None in entry_points or (version and version < _OLDEST):
        return _UNREAD
    plugins = (*_group(flags, "experimental.plugins"), *_group(flags, "experimental.localplugins"))
    own_syntax = f"v{version[0]}" if version else ""
    return Traefik(
        entry_points=tuple(filter(None, entry_points)),
        providers=tuple(providers),
        plugins=None if _group(flags, "hub") else tuple(Text(name.lower()) for name in plugins),
        version=version,
        rule_syntax=Text(options.get("core.defaultrulesyntax", own_syntax)),
    )


def _is_elsewhere(container: Program, options: _Options) -> bool:
    """Return whether the configuration can't be seen. Traefik takes a file, else its arguments, else its variables."""
    if "configfile" in options or _DEFAULT_FILE.search(bytes(container.volume_mounts)):
        return True
    if not options:
        return bool(container.env_from or container.volume_mounts) or any(
            name.startswith("TRAEFIK_") for name in read_variables(container)
        )
    return any(is_placeholder(value) for name, value in options.items() if name.endswith(_FILTERS))


def _read_version(image: str) -> tuple[int, ...]:
    match = _VERSION.match(parse_image(image).tag)
    return tuple(map(int, match.groups())) if match and is_image_of(image, "traefik") else ()


def _group(flags: Iterable[tuple[str, str]], prefix: str) -> dict[str, dict[str, str]]:
    """Return the options of `--prefix.NAME.option` by name. Case doesn't count, and lists add up."""
    spellings: dict[str, str] = {}
    groups: dict[str, dict[str, str]] = {}
    for flag, value in flags:
        if not flag.lower().startswith(f"{prefix}."):
            continue
        name, _, option = flag[len(prefix) + 1 :].partition(".")
        options = groups.setdefault(spellings.setdefault(name.lower(), name), {})
        key = option.lower()
        adds_up = key in options and key in ("namespaces", "http.middlewares")
        options[key] = f"{options[key]},{value}" if adds_up else value
    return groups


def _is_on(options: _Options, name: str) -> bool:
    """Return whether a switch is true, or a section is turned on by an option in it."""
    if name in options:
        return options[name].lower() in ("true", "t", "1")
    return any(key.startswith(f"{name}.") for key in options)


def _read_provider(name: str, options: _Options) -> Provider:
    ignores_classes = _is_on(options, "disableingressclasslookup") or _is_on(options, "disableclusterscoperesources")
    return Provider(
        name=Text(name.lower()),
        class_name=Text(options.get("ingressclass", "")),
        namespaces=split_list(options.get("namespaces")),
        selector=Text(options.get("labelselector", "")),
        reads_classes=not ignores_classes,
        crosses_namespaces=_is_on(options, "allowcrossnamespace"),
        allows_external_names=_is_on(options, "allowexternalnameservices"),
        allows_empty_services=_is_on(options, "allowemptyservices"),
        has_safe_names=_is_on(options, "safenaming"),
    )


def _read_entry_point(name: str, options: _Options, container: Program) -> EntryPoint | None:
    address = _ADDRESS.fullmatch(options.get("address", ""))
    if address is None:
        return None
    number = int(address["port"])
    protocol = (address["protocol"] or "tcp").upper()
    ports = [
        port for port in container.ports or () if (port.container_port, port.protocol or "TCP") == (number, protocol)
    ]
    can_be_outranked = "http.redirections.entrypoint.priority" in options
    return EntryPoint(
        name=Text(name),
        port=number,
        port_name=Text(next((port.name for port in ports if port.name), name)),
        is_udp=protocol == "UDP",
        has_host_port=any(port.host_port for port in ports),
        is_default=_is_on(options, "asdefault"),
        has_tls=_is_on(options, "http.tls"),
        redirects="http.redirections.entrypoint.to" in options and not can_be_outranked,
        trusts_headers=_is_on(options, "forwardedheaders.insecure") or "forwardedheaders.trustedips" in options,
        middlewares=split_middlewares(options.get("http.middlewares")),
    )
