"""Hardware that Kubernetes can't see, as the owner lists it."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Annotated, NamedTuple

import msgspec

from kubefolio.support.language import current_language, format_number


class Device(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """A machine, or a part of one. Each text can also be one per language."""

    name: str | dict[str, str]
    """Like `NAS`, `Router` or `Nodes`."""
    model: str | dict[str, str] = ""
    """Like `Intel Core i5-12400, 1 TB NVMe`."""
    quantity: Annotated[int, msgspec.Meta(gt=0)] = 1
    purpose: str | dict[str, str] = ""
    """Like `Backups and media`."""


class DeviceRow(NamedTuple):
    """A device in the reader's language."""

    name: str
    model: str
    quantity: str
    purpose: str


Hardware = Mapping[str, Sequence[Device]]
"""Cluster → its devices; those of the whole site are under the empty name."""


def list_devices(hardware: Hardware, cluster: str) -> list[DeviceRow]:
    """Return the devices of a cluster, else those of the whole site."""
    devices = hardware.get(cluster) or hardware.get("", ())
    return [
        DeviceRow(_choose(device.name), _choose(device.model), format_number(device.quantity), _choose(device.purpose))
        for device in devices
    ]


def _choose(texts: str | Mapping[str, str]) -> str:
    if isinstance(texts, str):
        return texts
    return texts.get(current_language().code) or next(iter(texts.values()), "")
