"""The owner's word on what an application is."""

import re
from typing import Annotated

import msgspec

from kubefolio.facts.editions import AliasedImage, Name, Private
from kubefolio.support.conversion import checked_by

_NAME = re.compile(r"[a-z0-9]([a-z0-9.-]{0,61}[a-z0-9])?")


def _check_name(name: str) -> str:
    if not _NAME.fullmatch(name):
        raise ValueError("must be a name of lowercase letters, digits and dashes, like home-assistant")
    return name


class Split(msgspec.Struct, frozen=True):
    """An entry of `applications.split`."""

    application: Private[str]
    parts: Private[tuple[str, ...]]


class StatedApplications(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """Your corrections to the list of applications. They apply in this order; a name may be `NAMESPACE/NAME`."""

    split: dict[str, tuple[str, ...]] = {}
    """Workloads that leave an application, by words of their names: `monitoring: [grafana]`."""
    merge: dict[str, tuple[str, ...]] = {}
    """Applications that become a part of another: `immich: [immich-redis]`."""
    rename: dict[str, Annotated[str, checked_by(_check_name)]] = {}
    """New names: `prod-wiki: wiki`."""
    version: dict[str, str] = {}
    """The image whose tag is an application's version: `shop: acme/shop-api`."""

    @property
    def splits(self) -> tuple[Split, ...]:
        """Return the entries of `split`."""
        return tuple(Split(name, parts) for name, parts in self.split.items())


class Correction(msgspec.Struct, frozen=True, omit_defaults=True):
    """The other entries about one application, with their names looked up."""

    application: Name[tuple[str, str]]
    """Namespace and name before any correction, like `merged`."""
    merged: Name[tuple[tuple[str, str], ...]] = ()
    name: Name[str] = ""
    image: AliasedImage[str] = ""


def list_split_parts(splits: tuple[Split, ...], namespace: str, name: str) -> list[str]:
    """Return the names of what the owner takes out of an application."""
    parts: list[str] = []
    for split in splits:
        if split.application in (name, f"{namespace}/{name}"):
            parts += split.parts
    return parts
