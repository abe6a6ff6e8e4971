"""The entries of the option `kinds`.

Only a full name, such as `virtualmachines.kubevirt.io`, is read, gets facts and needs a permission. Any other entry,
such as `VirtualMachine`, only gets a warning, in which the reader of the cluster suggests the full name.
"""

import re
from collections.abc import Iterable

_ENTRY = re.compile(r"[A-Za-z0-9][A-Za-z0-9./-]{0,252}")
_LABEL = r"[a-z0-9](?:[a-z0-9-]*[a-z0-9])?"
_FULL_NAME = re.compile(rf"{_LABEL}(?:\.{_LABEL}){{2,}}")
"""The group of a CRD always has a dot."""
_VERSION = re.compile(r"v\d+(?:(?:alpha|beta)\d+)?")
BUILT_IN_GROUP = re.compile(
    r"core|apps|autoscaling|batch|extensions|policy"
    r"|(?:admissionregistration|apiextensions|apiregistration|authentication|authorization|rbac\.authorization"
    r"|certificates|coordination|discovery|events|networking|node|resource|scheduling|storage|storagemigration"
    r"|\w+\.apiserver|(?:\w+\.)?metrics)\.k8s\.io"
)
"""Kubernetes' own groups, and those of metrics. Others in `k8s.io` have CRDs, such as `autoscaling.k8s.io`."""
_BUILT_IN_KIND = re.compile(
    r"(?:secret|configmap|cm|pod|node|namespace|service|serviceaccount|endpoint|event|persistentvolume(?:claim)?"
    r"|deployment|statefulset|daemonset|replicaset|job|cronjob)s?|ingress(?:es)?"
)
"""What people write without a group. No entry without one is ever requested, so this only makes the error clearer."""


def check_entry(entry: str) -> str:
    """Return an entry of the option, or raise ValueError if it can't mean a custom resource."""
    if not _ENTRY.fullmatch(entry):
        raise ValueError("must be the name of a CRD, like virtualmachines.kubevirt.io. To see them: kubectl get crds")
    word, group = split_entry(entry)
    group = drop_version(group)
    if BUILT_IN_GROUP.fullmatch(group) or (not group and _BUILT_IN_KIND.fullmatch(word)):
        raise ValueError(f"{entry} is built into Kubernetes, and only custom resources can be named. Remove it")
    return entry


def split_entry(entry: str) -> tuple[str, str]:
    """Return the resource and the API group, in lowercase. Of a short entry, one may be empty."""
    if "/" not in entry:
        word, _, group = entry.lower().partition(".")
        return word, group
    parts = [part for part in entry.lower().split("/") if part and not _VERSION.fullmatch(part)]
    group = next((part for part in parts if "." in part or BUILT_IN_GROUP.fullmatch(part)), "")
    return next((part for part in parts if part != group), ""), group


def drop_version(group: str) -> str:
    """Return the group in `v1.kubevirt.io`, which kubectl accepts. A real group may begin like that, too."""
    first, _, rest = group.partition(".")
    return rest if _VERSION.fullmatch(first) else group


def is_full_name(entry: str) -> bool:
    """Return whether an entry has the form of a CRD's name, `plural.group`."""
    return bool(_FULL_NAME.fullmatch(entry))


def list_full_names(entries: Iterable[str]) -> tuple[str, ...]:
    """Return the entries that are read, sorted and once each. `split_entry` gives the resource and group of each."""
    return tuple(sorted(set(filter(is_full_name, entries))))
