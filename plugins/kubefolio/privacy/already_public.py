"""What the owner has made public by having a site at all: its address, their name and their accounts.

Generated pages still show aliases for these. They only don't stop a build when the owner's text has them.
"""

from collections.abc import Iterable, Iterator
from urllib.parse import unquote, urlsplit

from msgspec.structs import replace

from kubefolio.privacy.hosts import list_domains
from kubefolio.privacy.known import ABOVE_SITE, UNAPPROVED, KnownValue
from kubefolio.privacy.names import Names, key_of, list_key_runs, name_repository
from kubefolio.support.frozen import frozen

_BEFORE_ACCOUNT = frozenset({"in", "u", "user", "users", "profile", "people", "orgs", "company", "c", "r"})
"""As in `linkedin.com/in/ada`."""
_HOSTS_OF_ACCOUNTS = (".github.io", ".gitlab.io", ".codeberg.page", ".medium.com", ".substack.com", ".bsky.social")
"""Where the account is the first label of the host."""


@frozen
class AlreadyPublic:
    """The keys and the domains that every visitor learns."""

    keys: frozenset[str] = frozenset()
    domains: frozenset[str] = frozenset()
    """The site's host, and each domain above it."""
    repository: str = ""
    """The path of `repo_url`, such as `ada/portfolio`."""

    def excuse(self, known: Iterable[KnownValue], names: Names) -> tuple[KnownValue, ...]:
        """Return the values that the owner's text mustn't have. `hide`, `alias` and `private_values` win."""
        searched = []
        for value in known:
            if value.kind == "value" or names.is_kept_private(value.value):
                searched.append(value)
            elif value.kind != "name":
                searched.append(replace(value, origin=ABOVE_SITE) if value.value in self.domains else value)
            elif value.value not in self.keys:
                searched.append(value)
        return (*searched, *self._list_private_paths(names))

    def _list_private_paths(self, names: Names) -> Iterator[KnownValue]:
        """Yield a public account's images and repositories that no other word gives away, such as `ada/backup`."""
        for name, parts in names.own.items():
            if "/" in name and self.keys.issuperset(parts):
                host, _, rest = name.lower().partition("/")
                path = rest if "." in host else name.lower()
                is_public = names.is_public(name) or name in names.decisions.deployment or path == self.repository
                if "/" in path and not (is_public or names.verdicts.is_published_with_others(name)):
                    yield KnownValue("name", path, UNAPPROVED)


def find_already_public(
    site_urls: Iterable[str], links: Iterable[str], repo_url: str, titles: Iterable[str]
) -> AlreadyPublic:
    """Return what a site's addresses, the links to the owner's accounts, and the names in its heading make public."""
    addresses = [urlsplit(url) for url in site_urls]
    hosts = [address.hostname or "" for address in addresses]
    repository = name_repository(repo_url).partition("/")[2].strip("/").lower()
    texts = [*hosts, *(address.path for address in addresses), *map(_find_account, links), repository, *titles]
    keys = {run for text in texts for run in list_key_runs(text)}
    keys |= {key_of(title).replace("-", "") for title in titles}
    domains = {domain for host in hosts for domain in list_domains(host)}
    return AlreadyPublic(frozenset(keys), frozenset(domains), repository)


def _find_account(url: str) -> str:
    """Return the account in a link to a profile; empty if it has none."""
    address = urlsplit(url)
    host = address.hostname or ""
    if host.endswith(_HOSTS_OF_ACCOUNTS):
        return host.partition(".")[0]
    segments = unquote(address.path).split("/") if host else []
    return next((segment for segment in segments if segment and segment not in _BEFORE_ACCOUNT), "")
