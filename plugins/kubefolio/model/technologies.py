"""What the owner means by words such as "Talos" or "Cilium CNI (eBPF)", in a skill or a claim."""

import re
from collections.abc import Iterator

from kubefolio.facts.software import Software, plain, read_rows
from kubefolio.model.layers import LAYER_OF, PLATFORM_LAYERS
from kubefolio.model.platform import DISTRIBUTIONS, RUNTIMES, SYSTEMS
from kubefolio.model.software import SoftwareCatalogue
from kubefolio.model.stack import KUBERNETES
from kubefolio.support.frozen import frozen

_REMARK = re.compile(r"\([^()]*\)")
_SHORT_NAMES = {
    "k8s": KUBERNETES,
    "Talos": "Talos Linux",
    "Talos OS": "Talos Linux",
    "Flatcar Linux": "Flatcar",
    "Flatcar Container Linux": "Flatcar",
    "RHEL": "Red Hat Enterprise Linux",
    "EKS": "Amazon EKS",
    "GKE": "Google Kubernetes Engine",
    "AKS": "Azure Kubernetes Service",
}
_ON_NODES = {plain(name): name for name in (KUBERNETES, *SYSTEMS, *DISTRIBUTIONS, *RUNTIMES)} | {
    plain(short): name for short, name in _SHORT_NAMES.items()
}
"""The name of each technology that nodes report, by its plain spellings."""
_FEATURES = {"istioambient": "ztunnel"}
"""The software that only runs if a feature is on, by the feature's plain spelling."""
_HELPERS = ("operator", "ui", "client", "connect", "collector")
"""The last word in the ID of software that serves a product, and has versions of its own."""
_SYNONYMS = {
    "Pod network": ("CNI", "networking"),
    "Service mesh": ("mesh",),
    "Gateway": ("ingress", "ingress controller"),
    "Metrics": ("monitoring",),
    "Logs": ("logging",),
    "Traces": ("tracing",),
    "Backups": ("backup",),
    "Sign-in": ("SSO",),
    "cilium": ("eBPF",),
    "ztunnel": ("mode", "mesh", "service mesh"),
    "longhorn": ("distributed storage", "block storage"),
    "rook-ceph": ("distributed storage",),
    "ceph": ("distributed storage",),
}
"""More words for what software is, by its purpose in `PLATFORM_LAYERS` or by its ID."""


@frozen
class Technology:
    """Software that the cluster may run: a row of the catalogue, or what nodes report."""

    name: str
    software: Software | None = None
    """None for what nodes report, such as Kubernetes and the operating system."""

    @property
    def id(self) -> str:
        """Return its ID in the catalogue, or else its name in the same form."""
        return self.software.id if self.software else spell_as_id(self.name)

    @property
    def is_platform(self) -> bool:
        """Return whether it's part of a cluster's platform, which is installed under its own name or image.

        An application, or a web server such as nginx, may be inside any image that the owner has built.
        """
        if self.software is None or self.id in LAYER_OF:
            return True
        return self.software.group == "platform" and bool(self.software.images)


def drop_remarks(words: str) -> str:
    """Return words without what they have in brackets, which names no software."""
    return " ".join(_REMARK.sub(" ", words).split())


def spell_as_id(words: str) -> str:
    """Return words in lowercase with dashes, and without a remark in brackets: `cilium-cni` for `Cilium CNI (eBPF)`."""
    return "-".join(re.findall(r"[^\W_]+", drop_remarks(words).lower()))


def find_technology(words: str, catalogue: SoftwareCatalogue) -> Technology | None:
    """Return the technology that words name; None for a near match, such as "Cilium Service Mesh" or "Longhorn UI".

    Words that say what the software is for may follow its name, as in "Istio Service Mesh".
    """
    parts = spell_as_id(words).split("-")
    if not all(part.isascii() for part in parts):  # `plain` would drop such a word
        return None
    for length in range(len(parts), 0, -1):
        technology = _find_by_name("".join(parts[:length]), catalogue)
        purpose = "".join(parts[length:])
        if technology and (not purpose or purpose in map(plain, _list_purposes(technology))):
            return technology
    return None


def list_known_ids() -> list[str]:
    """Return the IDs of all built-in technologies, and their short names in the same form."""
    return [*map(spell_as_id, (*_ON_NODES.values(), *_SHORT_NAMES)), *(software.id for software in read_rows())]


def is_only_helper(technology: Technology, words: str) -> bool:
    """Return whether the technology that words name only serves what they say, as Hubble UI does for "Hubble"."""
    role = technology.id.rpartition("-")[2]
    return role in _HELPERS and role not in spell_as_id(words)


def _find_by_name(name: str, catalogue: SoftwareCatalogue) -> Technology | None:
    if name in _ON_NODES:
        return Technology(_ON_NODES[name])
    software = catalogue.by_name.get(_FEATURES.get(name, name)) if name else None
    return Technology(software.name or software.id, software) if software else None


def _list_purposes(technology: Technology) -> Iterator[str]:
    yield from _SYNONYMS.get(technology.id, ())
    for purposes in PLATFORM_LAYERS.values():
        for purpose, ids in purposes.items():
            if technology.id in ids.split():
                yield purpose
                yield from _SYNONYMS.get(purpose, ())
