"""The options that each step needs. `Settings` has them all, but a step can't use more than it names here."""

# each is described in Settings

from __future__ import annotations

from typing import Literal, Protocol

from kubefolio.config.settings import SourcesSettings
from kubefolio.facts.backups import StatedBackups
from kubefolio.facts.dependencies import StatedDependencies
from kubefolio.facts.exposure import StatedExposure
from kubefolio.facts.grouping.corrections import StatedApplications
from kubefolio.privacy.aliases import AliasSettings
from kubefolio.privacy.decisions import Decisions


class PrivacyOptions(Protocol):
    """What may be public, and where the key of the aliases is."""

    @property
    def edition(self) -> Literal["public", "private"]: ...
    @property
    def public(self) -> Decisions | None: ...
    @property
    def presumed(self) -> Decisions | None: ...
    @property
    def address(self) -> str: ...
    @property
    def private_values(self) -> tuple[str, ...] | str: ...
    @property
    def aliases(self) -> AliasSettings: ...
    @property
    def decisions(self) -> Decisions: ...
    @property
    def exposure_key(self) -> str: ...
    @property
    def site_folder(self) -> str: ...
    @property
    def snapshots(self) -> tuple[str, ...]: ...


class Statements(Protocol):
    """What the owner says about a cluster, where no object shows it, and the key of the aliases in that."""

    @property
    def aliases(self) -> AliasSettings: ...
    @property
    def public(self) -> Decisions | None: ...
    @property
    def decisions(self) -> Decisions: ...
    @property
    def exposure(self) -> StatedExposure | None: ...
    @property
    def backups(self) -> StatedBackups: ...
    @property
    def dependencies(self) -> StatedDependencies: ...
    @property
    def applications(self) -> StatedApplications: ...
    @property
    def cluster_names(self) -> tuple[str, ...]: ...


class PublishingOptions(PrivacyOptions, Statements, Protocol):
    """What turns the facts of one cluster into public ones."""


class CollectingOptions(PrivacyOptions, Statements, Protocol):
    """The sources of one cluster, and its history, in which the key of the aliases identifies probes."""

    @property
    def sources(self) -> SourcesSettings: ...
    @property
    def history(self) -> str: ...
    @property
    def rebuilt_from(self) -> tuple[str, ...]: ...
    @property
    def kinds(self) -> tuple[str, ...]: ...
