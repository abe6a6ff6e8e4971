"""What uses what. Only the two ends and the rule are stored, never the setting that showed it."""

from collections import defaultdict
from collections.abc import Iterator, Mapping
from itertools import accumulate
from typing import Literal

import msgspec

from kubefolio.facts.base import Namespaced, Untrusted
from kubefolio.facts.editions import Name, Private, Public

Rule = Literal["address", "issuer", "guard", "credentials", "gateway", "endpoint"]
"""address: a setting names its Service; issuer: an OIDC setting names it; guard: it approves a route's requests;
credentials: a pod gets the Secret of a database; gateway: a route attaches to it; endpoint: a setting has its host."""
Store = Literal["", "database", "cache"]
ClassKind = Literal["IngressClass", "GatewayClass", "Gateway", "StorageClass", "Provisioner"]
STORAGE_DRIVERS = {
    "democratic-csi": "democratic-csi",
    "longhorn": "longhorn",
    "ceph": "rook-ceph",
    "csi.ceph": "ceph-csi",
    "ceph-rbd": "ceph-csi",
    "openebs": "openebs",
    "local-path": "local-path-provisioner",
    "nfs.csi": "csi-driver-nfs",
    "smb.csi": "csi-driver-smb",
    "nfs-subdir": "nfs-subdir-external-provisioner",
    "proxmox": "proxmox-csi",
    "synology": "synology-csi",
    "topolvm": "topolvm",
    "linstor": "piraeus",
    "ebs.csi": "aws-ebs-csi-driver",
    "efs.csi": "aws-efs-csi-driver",
    "kadalu": "kadalu",
    "hetzner": "hcloud-csi",
}
"""IDs in the catalogue, by a part of the provisioner's name."""
SIGN_IN_PROXIES = {"ak-outpost-": "authentik"}
"""IDs in the catalogue, by the beginning of the Services that they create for their proxies, in any namespace."""


def list_nearest[Candidate](file: str, candidates: Mapping[Candidate, str]) -> list[Candidate]:
    """Return the candidates whose files share the most folders with a file: each cluster may have a folder."""
    folders = _list_folders(file)
    by_nearness = defaultdict[int, list[Candidate]](list)
    for candidate, other in candidates.items():
        by_nearness[len(folders & _list_folders(other))].append(candidate)
    nearest = by_nearness[max(by_nearness, default=0)]
    files = {candidates[candidate] for candidate in nearest}
    return [candidate for candidate in nearest if files.isdisjoint(_list_originals(candidates[candidate], file))]


def _list_originals(copy: str, user: str) -> Iterator[str]:
    """Yield a file's path without each folder that the user's lacks: a second cluster may be within the first's."""
    steps = copy.split("/")
    own_steps = {step.removesuffix(".yaml").removesuffix(".yml") for step in user.split("/")}
    for position, folder in enumerate(steps[:-1]):
        if folder not in own_steps:
            yield "/".join(steps[:position] + steps[position + 1 :])


def _list_folders(file: str) -> set[str]:
    return set(accumulate(f"{folder}/" for folder in file.split("/")[:-1]))


class Connection(Namespaced, frozen=True, order=True, omit_defaults=True):
    """Something that's used: in a cluster a Service, in Git an application, or a store that belongs to none."""

    rule: Public[Rule]
    store: Public[Store] = ""
    """Set if an operator's object says what it is."""


class Mention(msgspec.Struct, frozen=True, order=True):
    """A name in a setting. A source turns it into a `Connection`, or forgets it, before it returns its facts."""

    rule: Public[Rule]
    namespace: Private[str]
    """Where a short name is looked up."""
    name: Private[str]
    middleware: Private[str] = ""
    """Set if it holds for what uses this: a host, `namespace-middleware`, `namespace/policy` or `defined:name`."""
    software: Public[str] = ""
    """Its ID in the catalogue, if an object only tells the product."""
    caller: Public[str] = ""
    """The ID of the software that uses the name, if that may not be the application that declares it."""
    loaded_from: Private[str] = ""
    """The name of the ConfigMap or Secret with it, if that's declared elsewhere and loaded whole."""


class Offer(msgspec.Struct, frozen=True):
    """A Service that Git declares, or that an operator will create."""

    namespace: Private[str]
    service: Private[str]
    store: Public[Store] = ""
    store_name: Private[str] = ""
    is_prefix: Public[bool] = False
    """Whether it's what a chart's Services begin with."""
    is_reflected: Public[bool] = False
    """Whether Reflector copies its Secrets to other namespaces."""
    kind: Private[str] = ""
    """Set if it's the name of a custom resource, to which an operator adds words to name its Services."""
    is_last_resort: Public[bool] = False
    """Whether it's a chart's own name, which some charts give their Service whatever the release is called."""


class DeclaredClass(msgspec.Struct, frozen=True):
    """A class, a Gateway or a provisioner that Git declares, or that a chart will create."""

    kind: Public[ClassKind]
    name: Private[str]
    """Of a Gateway as `namespace/name`. The default class is listed again, with an empty one."""
    controller: Private[str]
    """Of a Gateway, its class. Empty if it's the chart that creates it."""


class Edge(msgspec.Struct, frozen=True):
    """An entry of the `dependencies` option, with its names looked up."""

    user: Name[tuple[Untrusted, Untrusted]]
    """Namespace and name, like `used`."""
    used: Name[tuple[Untrusted, Untrusted]]
    is_removed: Public[bool]


class StatedDependencies(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """Your corrections to what uses what."""

    add: dict[str, tuple[str, ...]] = {}
    """What an application uses, where no setting shows it: `forgejo: [postgres]`. Names may be `NAMESPACE/NAME`."""
    remove: dict[str, tuple[str, ...]] = {}
    """What an application doesn't use, although a setting names it; in the same form."""
