"""What an integration knows about its tool's Helm charts. It's only used for charts that weren't rendered."""

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass, field

from kubefolio.facts.dependencies import ClassKind, DeclaredClass, Offer
from kubefolio.facts.details import StartSecret
from kubefolio.facts.values import Body, dotted, string
from kubefolio.support.frozen import frozen

DEFAULT_CLASS = ""
"""The name of the class that objects get if they name none."""


@frozen
class Release:
    """A chart's values, and where it's installed."""

    values: Body
    namespace: str
    full_name: str
    """What the names of its objects begin with."""

    def read(self, path: str) -> str:
        """Return the scalar at a path of the values as text, such as `true`; empty if there's none."""
        return string(dotted(self.values, path))


def _nothing(_subject: object) -> tuple[()]:
    return ()


@dataclass(frozen=True, kw_only=True)
class KnownChart:
    """How a chart differs from the conventions that most charts follow. Paths are those of its values."""

    name: str
    list_objects: Callable[[Release], Iterable[Body]] = _nothing
    """The manifests that stand for the whole release, if its values tell them."""
    list_backup_stores: Callable[[Release], Iterable[Body]] = _nothing
    """The objects that say where backups go, as it or its controller makes them from its values."""
    list_backup_schedules: Callable[[Release], Iterable[Body]] = _nothing
    """The schedules that it makes from its values."""

    list_proxy_classes: Callable[[Release], Iterable[DeclaredClass]] | None = None
    """The ingress classes and Gateways that it creates; None if its values have them at the usual paths."""
    list_storage_classes: Callable[[Release], Iterable[DeclaredClass]] = _nothing
    list_class_parameters: Callable[[Release], Iterable[tuple[str, Body]]] = _nothing
    """Name and parameters of the storage classes that choose backups."""

    services: Mapping[str, str] = field(default_factory=dict)
    """A section of the values → what its Services begin with, if that isn't the release's name."""
    resource_name_at: str = ""
    """The path of the name of a custom resource that an operator names Services after."""
    list_offers: Callable[[Release], Iterable[Offer]] = _nothing
    """Further Services, such as one in another namespace."""

    list_secrets: Callable[[Release], Iterable[StartSecret]] = _nothing
    """The Secrets that it takes, and that a new cluster needs before any other."""

    skips_policies: Callable[[Release], bool] = lambda _release: False
    """Whether it installs a network plugin that's told not to enforce network policies."""

    has_ingress_by_default: bool = False
    list_shared_hosts: Callable[[Body], Collection[str]] = _nothing
    """The hosts of the Ingress that `global.ingress` configures."""
    list_middlewares: Callable[[Body], Iterable[str]] = _nothing
    """The middlewares that a proxy puts in front of all routes."""

    volume_keys: str = ""
    """A pattern for the paths at which it reads volumes. It ignores the keys of similar charts, which people try."""
    other_volume_keys_in: str = ""
    """A pattern for the versions that `volume_keys` doesn't hold for."""
    is_persistence_off: bool = False
    """Whether a size or an existing claim alone leaves `persistence` switched off."""
    list_parts_without_claim: Callable[[Body], Collection[str]] = _nothing
    """The keys below `persistentVolumeClaim` that make no claim."""
    is_standalone: bool = False
    """Whether it runs one pod unless its architecture is `replicaset`."""
    drops_empty_parts: bool = False
    """Whether a part with no replicas has no StatefulSet, and so no claim."""
    default_replicas: int = 1
    """The pods of a section `replica` that has neither a count nor a switch, as in Bitnami's charts."""
    adds_primary: bool = False
    """Whether `replica.enabled` gives a primary, and as many replicas as `replica.replicas` says, or two."""


@dataclass(frozen=True, kw_only=True)
class ChartClass:
    """Lists the one IngressClass that a chart creates."""

    usual_name: str
    name_at: str = ""
    default_at: tuple[str, ...] = ()
    """Paths of switches, each of which makes it the default class."""

    def __call__(self, release: Release) -> Iterator[DeclaredClass]:
        name = release.read(self.name_at) if self.name_at else ""
        is_default = "true" in map(release.read, self.default_at)
        return declare_class("IngressClass", name or self.usual_name, is_default=is_default)


def declare_class(
    kind: ClassKind, name: str, controller: str = "", *, is_default: bool = False
) -> Iterator[DeclaredClass]:
    """Yield a class if it has a name, and again without its name if it's the default."""
    if name:
        yield DeclaredClass(kind, name, controller)
    if is_default:
        yield DeclaredClass(kind, DEFAULT_CLASS, controller)
