"""Find the names of Services, identity providers and databases in settings."""

import re
from collections.abc import Iterator, Mapping
from functools import lru_cache

from kubefolio.facts.dependencies import Mention, Rule
from kubefolio.facts.software import find_known

_HOST = r"[a-z0-9][a-z0-9.-]{0,252}"
_URL = re.compile(
    r"(?:\b(?P<web>https?|wss?)|(?P<bucket>s3a?|gc?s|b2|azure|azblob))?"
    r"://(?:(?(web)[^\s,\"'/]|[^\s,\"']){0,256}@)?(?P<host>[\w${}.-]{1,253})(?P<port>:\d+)?(?=[/?\s\"',;)]|$)",
)
_SERVICE = re.compile(rf"(?:(?<![\w.*)}}-])|(?<=:-)){_HOST}\.svc(?![\w-])")
_NAME = rf"{_HOST}(?:\.\$\{{\w{{1,63}}\}})?"
_PORT = r":(?:\d{3,5}|25|53|80)"
_ADDRESS = re.compile(rf"(?P<host>{_NAME})(?:{_PORT})?")
_BARE_NAME = re.compile(r"(?P<stem>[a-z]++)[a-z0-9-]*")
_HOST_AND_PORT = re.compile(rf"(?<![^\s,\"'\[])({_NAME}){_PORT}(?![^\s,;\"'\]])")
_CONNECTION_STRING = re.compile(rf"(?:^|[;\s\"'])(?i:server|host|data source)=({_HOST})(?=[;,\s])")
_ASSIGNMENT = re.compile(r"[\s\"'-]{0,80}+(?P<key>[\w.-]{1,100})[\"']?(?:\s*=|:\s)(?P<value>.*)")
_COMMENT = re.compile(r"(?:^|\s)(?:#|//|;\s).*")
_TEMPLATE = re.compile(r"\{\{[^{}]{0,200}\}\}")
_DNS_LOOKUP = re.compile(r"\bdns(?:\+|srv\+|srvnoa\+|:///)|(?<![\w-])_[a-z0-9-]{1,63}\._(?:tcp|udp)\.")
"""What Thanos, Loki and gRPC put before a host to look up all its addresses."""
_DATABASE_SECRETS = {
    re.compile(rf"({_HOST}?)-pguser-{_HOST}"): "{}-primary",
    re.compile(rf"({_HOST})-(?:app|superuser)"): "{}-rw",
    re.compile(rf"{_HOST}\.([a-z0-9-]{{1,63}})\.credentials\.postgresql\.acid\.zalan\.do"): "{}",
}
"""The Service of a database, by the name of its Secret: of Crunchy's operator, CloudNativePG and Zalando's."""
_ROUTED_HOST = re.compile(r"[\s\"']*([\w${}-]{1,63}\.[\w${}.-]{1,253})(?::443)?[\s\"',]*")
_CALLED_URL = re.compile(r"(?:--endpoint(?:-url)?[ =]|\b(?:s3|rest):|\bgit clone [^:;&|]{0,80}?)[\"']?(https?://\S+)")
"""A URL that's called under any key: an option of an S3 client, or a repository of restic or Git."""
_NO_ADDRESS = re.compile(
    r"\b(chown|su-?exec|gosu|pull) |--user |^\W{0,80}[A-Z][a-z]{1,30} [a-z]{1,30} |\b(?i:the|is|are|was|see|e\.g\.) "
)
"""Shows that `name:1000` is a user with a group, an image, or a part of a sentence."""
_MESSAGE = re.compile(r"""\becho (?:"[^":]{0,200}"|'[^':]{0,200}')""")
"""What a script prints; the commands beside it are no sentence."""
_IP_ADDRESS = re.compile(r"[\d.]+")
_WEB_PORTS = (None, ":80", ":443")

_HOST_KEY = re.compile(r"(host|hostname|server|addr|address|endpoint|broker|url|uri|_ip)s?$")
_ISSUER_KEY = re.compile(
    r"issuer|discover_?y?_?ur[li]|authority|(auth|authorize|authorization|jwks|jwk.?set)[_-]?(ur[li]|endpoint)"
    r"|(oidc|openid|oauth2?|sso)[_-]?((provider|server|base|idp|discovery|application)[_-]?){0,2}(ur[li]|endpoint|host)$"
    r"|(oidc|openid|oauth2?).{0,30}(providers?_(?!\w{0,20}(icon|logo|avatar))\w{1,20}|token)_?url$"
    r"|identity.?provider.?url$|redeem.?url$"
)
_OWN_ADDRESS_KEY = re.compile(r"(next|better|nuxt)_?auth_?url")
"""Where a library for sign-in is told the address of the application that it's part of."""
_ENDPOINT_KEY = re.compile(
    r"(endpoint|(?<![a-z])addr|homeserver|s3.?server.?address)(.?ur[li])?$"
    r"|(api(.?base)?|s3|bucket|backend|instance|(openai|anthropic).?base|tracking|datasources?|remote.?write|sync).?ur[li]$"
    r"|^(pw|playwright|cypress|e2e)_base_?url$"
)
"""Keys of what a program calls. Under others, such as `url`, a route's host is mostly a link, or its own."""
_LINK_KEY = re.compile(r"(homepage|public|external|launch|avatar|icon|logo|image|link|docs?).?(base.?)?ur[li]$")
"""Keys of what a browser opens."""
_API_PATH = re.compile(r"(?:/[\w-]{1,30})?/(?:apis?|v\d)(?![\w.-])(?!\S{0,200}(?:auth|oidc|callback|redirect|docs))")
"""What follows the host in a URL that's called under any key. An identity provider only redirects to the others."""
_NAMED_URL_KEY = re.compile(r"([a-z0-9]{1,30}?)[_-]?((base[_-]?|server[_-]?)?ur[li]|host|server)$")
_ISSUER_PATH = re.compile(r"/\.well-known/openid-configuration|/application/o/|/protocol/openid-connect")
_SECRET_KEY = re.compile(r"secret(key)?(ref|name)?$")
_IGNORED_KEY = re.compile(
    r"no_?proxy|allowed|allow_?list|white_?list|trusted|origins?$|cors|redirect|callback|audience|dns_?names"
    r"|(labels|annotations|selector|affinity|image|imagename|description|href|password|networkpolicy|networkpolicies)$"
    r"|\.(md|markdown)$|^internal_host$"
    r"|scrape_?configs?$|servicemonitor$|^(http|icmp|ssh|tcp|tls)_?check(/|$)"
)
"""Keys whose names aren't needed: they say who may call, describe something, or list what's probed or scraped."""
_WATCHED = ({"job_name"}, {"url", "conditions"})
"""The keys of a scrape job of Prometheus, and of an endpoint of Gatus."""
_KOPIA_IDENTITY = re.compile(r"--override-hostname|^repository\.config:\s*\"hostname\"")
"""Where `key:line` has the name under which Kopia stores snapshots; it's often that of a backup tool."""
_REWRITE = re.compile(r"\s*(rewrite|answer)\s+[^\s=:]")
"""A line with the name that CoreDNS answers with, or that nginx redirects to."""


def find_mentions(settings: object, namespace: str, key: str = "") -> Iterator[Mention]:
    """Yield the names in Helm values, a pod's variables, or a file's text. Disabled blocks are left out."""
    if _is_ignored(key):
        return
    if isinstance(settings, str):
        for rule, name in _search_text(settings, key):
            yield Mention(rule, namespace, name)
    elif isinstance(settings, dict):
        yield from _search_mapping(settings, namespace, key)
    elif isinstance(settings, list):
        for item in settings:
            yield from find_mentions(item, namespace, key)


@lru_cache(maxsize=4096)
def _is_ignored(key: str) -> bool:
    return bool(_IGNORED_KEY.search(key))


@lru_cache(maxsize=4096)
def _takes_bare_name(key: str) -> bool:
    return bool(_SECRET_KEY.search(key) or _HOST_KEY.search(key))


def _search_text(text: str, key: str) -> list[tuple[Rule, str]]:
    if not (":" in text or "=" in text or ".svc" in text or _takes_bare_name(key)):  # most settings
        return []
    lines = (line for line in text.splitlines() if not _is_uncalled(line, key))
    return [found for line in lines for found in _search_line(line, key)]


def _is_uncalled(line: str, key: str) -> bool:
    """Return whether a line has a scrape target, the target of a rewrite, or Kopia's own name."""
    return "__address__" in line or bool(_REWRITE.match(line) or _KOPIA_IDENTITY.search(f"{key}:{line}"))


def _search_mapping(settings: Mapping[str, object], namespace: str, key: str) -> Iterator[Mention]:
    """Yield the Services and hosts that a YAML mapping under `key` calls.

    A key tells whether its value is a host, a URL or a Secret. A vague one takes its meaning from what's around it.
    """
    if settings.get("enabled") in (False, "false"):
        return
    if any(keys <= settings.keys() for keys in _WATCHED):  # a scrape job or a probe doesn't depend on its target
        return
    if settings.get("name") == "rewrite" and settings.keys() & {"parameters", "configBlock"}:
        return  # a plugin in CoreDNS's chart, which answers with the target and doesn't call it
    for child_key, value in settings.items():
        if child_key == "value":  # as in `env: [{name: DB_HOST, value: postgres}]`
            effective_key = str(settings.get("name", key))
        elif child_key == "name" and key and _SECRET_KEY.search(key):  # as in `secretKeyRef: {name: db-app}`
            effective_key = key
        elif child_key == "name" and settings.get("type") == "secret":  # a volume of the chart app-template
            effective_key = "secret"
        elif isinstance(value, str) and (child_key == "url" or (child_key == "server" and find_known(key))):
            effective_key = f"{key}_{child_key}"  # `keycloak: {url: ...}` says whose it is, like `KEYCLOAK_URL`
        elif child_key == "parameters" and settings.get("name") == "forward":  # upstream resolvers in CoreDNS's chart
            effective_key = "servers"
        else:
            effective_key = str(child_key)
        # Passwords are skipped, but a mapping in place of one names the Secret that has it.
        if isinstance(value, dict) and effective_key.lower().endswith("password"):
            effective_key = "secret"
        yield from find_mentions(value, namespace, effective_key.lower())


def _search_line(line: str, key: str) -> Iterator[tuple[Rule, str]]:
    value = _TEMPLATE.sub("_", _COMMENT.sub("", line))
    value = _DNS_LOOKUP.sub("", value)
    servers = _CONNECTION_STRING.findall(value) if "=" in value else ()
    if assignment := _ASSIGNMENT.fullmatch(value):
        key = assignment["key"].lower()
        value = assignment["value"]
        if _is_ignored(key):
            return
    if key == "default-backend-service":  # ingress-nginx takes NAMESPACE/NAME, or a variable for its own namespace
        namespace, _, service = value.partition("/")
        yield "address", service if "$" in namespace else f"{service}.{namespace}.svc"
    elif _SECRET_KEY.search(key):
        yield from (("credentials", service) for service in _list_databases(value))
    elif _names_issuer(key, value):
        yield from (("issuer", host) for host in list_url_hosts(value) or _list_addresses(value, key))
    else:
        yield from (("address", host) for host in (*servers, *_list_addresses(value, key)))
        yield from (("endpoint", host) for host in _list_endpoints(value, key))


def _names_issuer(key: str, value: str) -> bool:
    if _ISSUER_KEY.search(key):
        is_own = _OWN_ADDRESS_KEY.search(key) or (key == "auth_url" and value.rstrip("/\"' ").endswith("/api/auth"))
        return not is_own
    return bool(_ISSUER_PATH.search(value))


def _list_databases(secret: str) -> Iterator[str]:
    for pattern, service in _DATABASE_SECRETS.items():
        if match := pattern.fullmatch(secret):
            yield service.format(match[1])
            return


def _list_endpoints(value: str, key: str) -> Iterator[str]:
    """Yield the hosts that a route may answer. With another scheme or port, another program may listen there."""
    if called := _CALLED_URL.search(value):
        value = called[1]
        key = "endpoint"
    if "://" not in value:
        if _takes_bare_name(key) and _names_endpoint(key) and (bare := _ROUTED_HOST.fullmatch(value)):
            yield bare[1]
    elif _takes_bare_name(key) and not _LINK_KEY.search(key):
        for url in _URL.finditer(value):
            is_called = _names_endpoint(key) or _API_PATH.match(value, url.end())
            if is_called and url["web"] and (url["port"] in _WEB_PORTS or _IP_ADDRESS.fullmatch(url["host"])):
                yield url["host"]


@lru_cache(maxsize=4096)
def _names_endpoint(key: str) -> bool:
    """Return whether a key says that its URL is called, or whose it is, like `KEYCLOAK_URL`."""
    named = _NAMED_URL_KEY.search(key)
    return bool(_ENDPOINT_KEY.search(key) or (named and find_known(named[1])))


def list_url_hosts(text: str) -> list[str]:
    """Return the host of each URL in a text."""
    return [url["host"] for url in _URL.finditer(text)]


def _list_addresses(value: str, key: str) -> Iterator[str]:
    if ".svc" in value:
        yield from _SERVICE.findall(value)
    for url in _URL.finditer(value):
        is_website = url["web"] == "https" and not url["port"] and "." in url["host"]  # like `ollama.ai`
        is_bucket = url["bucket"] and not url["port"]
        may_be_link = url["web"] and _IP_ADDRESS.fullmatch(url["host"])
        if not (is_website or is_bucket or may_be_link):
            yield url["host"]
    if _HOST_KEY.search(key):
        yield from _list_servers(value)
    if not _NO_ADDRESS.search(_MESSAGE.sub("", value)):
        yield from _HOST_AND_PORT.findall(value)


def _list_servers(value: str) -> list[str]:
    """Return the hosts in a list. Bare names only count if they're alike, as in `es01,es02`.

    A list of unrelated names, such as `shop,blog`, says how to treat those hosts, and not that they're called.
    """
    items = [item.strip(" \"'") for item in value.removeprefix(". ").split(",")]
    stems = {bare["stem"] for item in items if (bare := _BARE_NAME.fullmatch(item))}
    if len(stems) > 1:
        items = [item for item in items if not _BARE_NAME.fullmatch(item)]
    return [address["host"] for item in items if (address := _ADDRESS.fullmatch(item))]


def list_services_meant(mention: Mention) -> list[tuple[str, str]]:
    """Return namespace and name of each Service that a name may mean, in the order of a pod's DNS search path."""
    if mention.rule == "endpoint":
        return []
    if mention.rule == "credentials":
        return [(mention.namespace, mention.name)]
    match mention.name.split("."):
        case [service, namespace, "svc", *_] | [_, service, namespace, "svc", *_]:
            return [(namespace, service)]
        case [service]:
            return [(mention.namespace, service)]
        case [pod, service] if pod.rpartition("-")[2].isdigit():
            return [(mention.namespace, service), (service, pod)]
        case [service, namespace]:
            return [(namespace, service)]
    return []
