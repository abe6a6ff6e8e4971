"""What only the reference lists need to know of objects. Public facts have none of it: see `facts.reference`."""

from typing import Literal

import msgspec

from kubefolio.facts.base import Untrusted
from kubefolio.facts.editions import Private, Public

ConfigKind = Literal["Secret", "ConfigMap"]
Purpose = Literal["variables", "files", "pull", "driver", "tls"]
"""pull: credentials for a registry; driver: credentials for a volume's storage."""
StartPurpose = Literal["decryption", "source", "variables", "server", "renderer", "repository"]
"""decryption: the key of SOPS; source: the login for one of Flux's sources; variables: what Flux substitutes;
server: what a secret server takes; renderer: what Argo CD's repo server mounts, such as a plugin's key; repository:
what registers a repository with Argo CD."""
Retention = tuple[tuple[str, Untrusted], ...]
"""Rules with their amounts, such as `("daily", "7")`. `age` has a duration of Go; in `within`, `2m` are months."""


class ConfigUse(msgspec.Struct, frozen=True, omit_defaults=True):
    """A Secret or a ConfigMap that an object names. Neither its keys nor its values are read."""

    kind: Public[ConfigKind]
    name: Private[Untrusted]
    purpose: Public[Purpose]
    path: Private[Untrusted] = Untrusted("")
    """Where its files are mounted."""
    namespace: Private[Untrusted] = Untrusted("")
    """Empty for the namespace of the object that names it."""
    hosts: Private[tuple[Untrusted, ...]] = ()
    """The hosts that a certificate is for, if its route or listener says."""


class StartSecret(msgspec.Struct, frozen=True):
    """A Secret without which Argo CD, Flux or a secret server doesn't start."""

    namespace: Private[Untrusted]
    name: Private[Untrusted]
    purpose: Public[StartPurpose]


class Location(msgspec.Struct, frozen=True):
    """Where a volume's files are, if that's a share or a folder on a node."""

    kind: Public[Literal["NFS", "SMB", "hostPath", "local"]]
    address: Private[Untrusted]
    """As in `nas:/tank`, `//nas/media` or `/var/log`."""


class Mount(msgspec.Struct, frozen=True, omit_defaults=True):
    """Where a container has a volume."""

    path: Private[Untrusted]
    sub_path: Private[Untrusted] = Untrusted("")
    is_read_only: Public[bool] = False


class PodVolume(msgspec.Struct, frozen=True, omit_defaults=True):
    """A claim, a share or a host path of a pod."""

    name: Private[Untrusted]
    source: Public[Literal["claim", "template", "ephemeral", "inline"]]
    """With `claim`, the name is the claim's. With `template` and `ephemeral`, each pod gets a claim named after it."""
    mounts: Private[tuple[Mount, ...]] = ()
    location: Private[Location | None] = None


class PodDetails(msgspec.Struct, frozen=True, omit_defaults=True):
    """The volumes, Secrets and ConfigMaps of a pod or a pod template."""

    volumes: Private[tuple[PodVolume, ...]] = ()
    uses: Private[tuple[ConfigUse, ...]] = ()


class CertificateDetails(msgspec.Struct, frozen=True):
    """What a Certificate is for, and the Secret that holds it."""

    secret: Private[Untrusted]
    hosts: Private[tuple[Untrusted, ...]]
    other_names: Private[tuple[Untrusted, ...]]
    """IP addresses, URIs, email addresses, and a common name that isn't among the hosts."""
