"""The hosts that only the labels of metrics have, such as a NAS that Prometheus scrapes."""

import re
from collections.abc import Iterable, Iterator

from kubefolio.facts.base import Missing
from kubefolio.facts.factset import FactSet
from kubefolio.facts.merge import seen
from kubefolio.privacy.aliases import ALIAS
from kubefolio.privacy.hosts import LISTS, Publisher, list_domains, plain
from kubefolio.privacy.known import MIN_LENGTH, NODE_LABELS, Found, KnownValue
from kubefolio.privacy.names import WORD
from kubefolio.privacy.unapproved import list_our_words

ADDRESS = re.compile(r"(?P<head>(?:[a-z][a-z0-9+]*:)?//)?(?P<host>[\w.-]+|\[[\w:]+\])(?P<port>:\d*)?(?P<path>/.*)?")
"""A URL, a share, or a host with or without its port."""
HOST_LABELS = frozenset({"instance", "host", "hostname", "target", "server", *NODE_LABELS})
_OBJECT_GROUPS = ("names", "workloads", "objects", "references", "nodes", "hosts")
_PROBED = frozenset(LISTS["probed"])


def list_metric_hosts(shown: Iterable[FactSet], found: Found, publisher: Publisher) -> Iterator[KnownValue]:
    """Yield the private hosts in labels. An object's name has a decision of its own, and an IP address a pattern."""
    for host in sorted(set(_list_hosts(shown))):
        first_label, _, domain = host.partition(".")
        is_object = _is_object(host, found)
        is_in_namespace = _is_object(domain, found) and _is_object(first_label, found)  # as in `grafana.monitoring`
        is_service = host.endswith(".svc") or is_in_namespace
        is_public = publisher.is_public(host) or not _PROBED.isdisjoint(list_domains(host))
        if _is_telling(host) and not (is_object or is_service or is_public):
            yield KnownValue("host", host, "queries.labels")


def _is_object(name: str, found: Found) -> bool:
    return any(name in found[group] for group in _OBJECT_GROUPS)


def _list_hosts(shown: Iterable[FactSet]) -> Iterator[str]:
    answers = (result.series for facts in shown for result in seen(facts.queries))
    every = (series for answer in answers if not isinstance(answer, Missing) for series in answer)
    labels = {label for series in every for label in series.labels}
    for key, value in labels:
        address = ADDRESS.fullmatch(value) if key in HOST_LABELS or "//" in value else None
        if address and not ALIAS.search(value):
            yield plain(address["host"])


def _is_telling(host: str) -> bool:
    """Return whether a host is a name, and if it has no domain, one with an unusual word."""
    if "." in host:
        return host.rpartition(".")[2].isalpha()
    words = [word for word in WORD.findall(host) if word[0].isalpha()]
    return len(host) >= MIN_LENGTH and not host.startswith("[") and not list_our_words().issuperset(words)
