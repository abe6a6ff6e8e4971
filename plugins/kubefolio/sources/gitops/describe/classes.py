"""Find the application behind each ingress class, Gateway and storage class."""

import re
from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence
from functools import cached_property

from kubefolio.facts.base import need
from kubefolio.facts.dependencies import STORAGE_DRIVERS, ClassKind, Connection, DeclaredClass
from kubefolio.facts.image import list_origins
from kubefolio.facts.network import Route
from kubefolio.facts.repository import DeclaredApplication
from kubefolio.facts.software import find_known
from kubefolio.facts.values import Body, dotted, mapping, mappings, nested, string
from kubefolio.integrations.shared.charts import DEFAULT_CLASS, Release, declare_class
from kubefolio.integrations.shared.proxies import SOFTWARE_BY_WORD
from kubefolio.sources.gitops.describe.network import ReleaseName
from kubefolio.sources.gitops.files.documents import is_object
from kubefolio.sources.gitops.files.repository import Obj, RenderedFolder
from kubefolio.sources.gitops.render.known_charts import as_release, find_chart

_DEFAULT_MARKS = ("ingressclass.kubernetes.io/is-default-class", "storageclass.kubernetes.io/is-default-class")
_NO_PROVISIONER = "kubernetes.io/no-provisioner"
"""The provisioner of a storage class without a driver. Such a class belongs to the application that declares it."""
_DRIVER_WORDS = re.compile(r"(^|-)(csi|provisioner)(-driver|-plugin)?(-|$)")
_USUAL_CLASSES = {"nfs-subdir-external-provisioner": "nfs-client"}
"""A storage driver's ID in the catalogue → the class that its chart creates unless the values name another."""
_DEFAULT_UNLESS = {"longhorn": "persistence.defaultClass"}
"""A storage driver's ID in the catalogue → the value that keeps its class from being the default."""


def list_with_embedded(build: RenderedFolder, place: ReleaseName) -> Iterator[tuple[Obj, str]]:
    """Yield (object, namespace) for each manifest, and each one embedded in the values of an unrendered chart."""
    for obj in build.objects:
        yield obj, place.of(obj).namespace
    for chart in build.unrendered:
        for section in filter(is_object, nested(chart.values)):
            extra = Obj(section, chart.file, 0)
            yield extra, extra.namespace or place.of_chart(chart).namespace


def list_classes(build: RenderedFolder, place: ReleaseName) -> Iterator[DeclaredClass]:
    """Yield the ingress, Gateway and storage classes and the Gateways that manifests or unrendered charts declare."""
    for obj, namespace in list_with_embedded(build, place):
        yield from _read_object(obj, namespace)
    for chart in build.unrendered:
        known = find_chart(chart.name)
        release = as_release(chart, place.of_chart(chart).namespace)
        list_proxy_classes = known.list_proxy_classes or _read_usual_ingress_class
        yield from list_proxy_classes(release)
        software = find_known(chart.name)
        yield from _read_storage_chart(chart.values, software.id if software else chart.name)
        yield from known.list_storage_classes(release)


def _read_object(obj: Obj, namespace: str) -> Iterator[DeclaredClass]:
    if obj.kind in ("IngressClass", "StorageClass"):
        is_default = any(string(obj.annotations.get(mark)) == "true" for mark in _DEFAULT_MARKS)
        controller = string(obj.spec.get("controller") or obj.body.get("provisioner"))
        kind: ClassKind = "IngressClass" if obj.kind == "IngressClass" else "StorageClass"
        yield from declare_class(kind, obj.name, controller, is_default=is_default)
    elif obj.kind == "GatewayClass":
        yield from declare_class("GatewayClass", obj.name, string(obj.spec.get("controllerName")))
    elif obj.kind == "Gateway":
        of_istio = "ingressgateway" if obj.group == "networking.istio.io" else ""
        yield from declare_class(
            "Gateway", f"{namespace}/{obj.name}", of_istio or string(obj.spec.get("gatewayClassName"))
        )
    elif obj.kind == "Deployment":
        for container in mappings(dotted(obj.spec, "template.spec.containers")):
            for variable in mappings(container.get("env")):
                if variable.get("name") == "PROVISIONER_NAME":
                    yield from declare_class("Provisioner", string(variable.get("value")))


def _read_usual_ingress_class(release: Release) -> Iterator[DeclaredClass]:
    for path in ("controller.ingressClassResource", "controller.ingressClass", "ingressClass"):
        yield from declare_class("IngressClass", release.read(f"{path}.name"))


def _read_storage_chart(values: Body, software: str) -> Iterator[DeclaredClass]:
    if software not in STORAGE_DRIVERS.values() and not _DRIVER_WORDS.search(software):
        return
    usual_name = _USUAL_CLASSES.get(software, "")
    is_default = software in _DEFAULT_UNLESS and dotted(values, _DEFAULT_UNLESS[software]) is not False
    yield from declare_class("StorageClass", "" if "storageClass" in values else usual_name, is_default=is_default)
    for section in nested(values):
        for entry in (mapping(section.get("storageClass")), *mappings(section.get("storageClasses"))):
            options = mapping(entry.get("storageClass")) | entry
            if options and False not in (options.get("create"), options.get("enabled")):
                is_default = any(options.get(key) is True for key in ("defaultClass", "isDefault", "isDefaultClass"))
                yield from declare_class(
                    "StorageClass", string(options.get("name")) or usual_name, is_default=is_default
                )


def _list_software(application: DeclaredApplication) -> set[str]:
    """Return the catalogue IDs of the software that an application installs, by its charts, main images and name."""
    names: list[str] = [chart.name.rpartition("/")[2] for chart in application.charts]
    names += [origin for image in need(application.main_images) for origin in list_origins(image)]
    if names or application.images or not application.is_rendered:
        names.append(application.name)
    known = (find_known(name) for name in names if "crd" not in name)
    return {software.id for software in known if software}.union(application.remote_software)


def _list_driver_names(application: DeclaredApplication) -> set[str]:
    """Return the names by which a storage provisioner may refer to an application: `nfs` for `csi-driver-nfs`."""
    charts = {chart.name.rpartition("/")[2] for chart in application.charts}
    drivers = filter(_DRIVER_WORDS.search, (*charts, application.name))
    return charts | {_DRIVER_WORDS.sub("", name) for name in drivers}


class Classes:
    """Knows which applications declare one cluster's ingress classes, Gateways and storage classes, and serve them."""

    def __init__(self) -> None:
        self._declared = defaultdict[tuple[ClassKind, str], list[tuple[Connection | None, str]]](list)
        """For each class or Gateway, the application that declares it (None if unlisted) and its controller's name."""
        self._runners = defaultdict[str, set[Connection]](set)
        self._drivers = defaultdict[str, set[Connection]](set)
        self._with_own_class: set[tuple[ClassKind, Connection | None]] = set()

    def add(self, application: DeclaredApplication, target: Connection | None) -> None:
        """Index an application's classes and software under `target`, which is None if the site doesn't list it."""
        runs_nothing = application.is_rendered and not application.images
        for declared in application.classes:
            is_own = runs_nothing and declared.controller == _NO_PROVISIONER
            self._declared[declared.kind, declared.name].append((target, "" if is_own else declared.controller))
            self._with_own_class.add((declared.kind, target))
        if target:
            for software in _list_software(application):
                self._runners[software].add(target)
            for name in _list_driver_names(application):
                self._drivers[name].add(target)

    def list_entrances(self, route: Route) -> Iterator[Collection[Connection]]:
        """Yield, for each Gateway or ingress controller in front of a route, the applications that may provide it."""
        if route.kind == "Ingress":
            yield self.list_ingress_controllers("".join(route.parents))
        elif route.kind == "VirtualServer":  # another controller's class has the same usual name
            yield self._find_controllers("IngressClass", route.class_name) - self._drivers["ingress-nginx"]
        elif route.class_name:
            yield self.list_ingress_controllers(route.class_name)
        elif route.kind.startswith("IngressRoute"):
            yield self._runners["traefik"]
        for gateway in (parent for parent in route.parents if "/" in parent):  # not an entry point of Traefik
            declarations = self._declared["Gateway", gateway]
            yield {declarer for declarer, _ in declarations if declarer}
            for class_name in {class_name for _, class_name in declarations} or {gateway}:
                yield self._find_controllers("GatewayClass", class_name)
            if "$" in gateway and not declarations:
                yield self._common_controller

    def list_unserved(self, route: Route, user: Connection) -> Iterator[str]:
        """Yield the class, like `cilium`, of each Gateway that `user` declares for a route, if Git has no controller.

        Only classes named after known software count.
        """
        for gateway in route.parents:
            for declarer, name in self._declared.get(("Gateway", gateway), ()):
                is_known = self._find_controllers("GatewayClass", name) or self._find_runners("GatewayClass", name)
                if declarer == user and not is_known and name in SOFTWARE_BY_WORD:
                    yield name

    @cached_property
    def _common_controller(self) -> set[Connection]:
        """The controller that all Gateways share, for routes whose Gateway is a variable; empty if they differ."""
        gateways = [declared for (kind, _), declared in self._declared.items() if kind == "Gateway"]
        names = {class_name for declarations in gateways for _, class_name in declarations}
        controllers = {frozenset(self._find_controllers("GatewayClass", name)) for name in names}
        return set(controllers.pop()) if len(controllers) == 1 else set()

    def list_ingress_controllers(self, class_name: str) -> Collection[Connection]:
        """Return the applications that may serve an ingress class."""
        return self._find_controllers("IngressClass", class_name)

    def list_drivers(self, class_name: str) -> Collection[Connection]:
        """Return the applications that may provide a storage class."""
        return self._find_controllers("StorageClass", class_name) if class_name else ()

    def is_proxy(self, application: Connection) -> bool:
        """Return whether an application runs a controller of Ingresses or Gateways."""
        return any(
            application in self._runners[software] for products in SOFTWARE_BY_WORD.values() for software in products
        )

    def list_proxies(self, namespace: str, service: str) -> Collection[Connection]:
        """Return the applications that control the Gateway behind a Service: Gateway `web` for `cilium-gateway-web`."""
        name = service.removeprefix("cilium-gateway-").removesuffix("-istio")
        declarations = self._declared.get(("Gateway", f"{namespace}/{name}"), ())
        return set().union(*(self._find_controllers("GatewayClass", class_name) for _, class_name in declarations))

    def list_runners(self, software: str) -> Collection[Connection]:
        """Return the applications that install the software with this catalogue ID, else those with its operator."""
        return self._find_first([software, f"{software}-operator"])

    def list_tailscale_operators(self) -> Collection[Connection]:
        """Return the applications that install Tailscale's operator, and not only a router."""
        named = {runner for runner in self._runners["tailscale"] if "operator" in runner.name}
        return self._drivers["tailscale-operator"] or named

    def index_storage(self) -> Mapping[Connection, list[str]]:
        """Return the storage classes that each storage driver's application provides; "" is the default class."""
        by_driver = defaultdict[Connection, list[str]](list)
        for name in sorted(name for kind, name in self._declared if kind == "StorageClass"):
            if len(drivers := self._find_controllers("StorageClass", name)) == 1:
                by_driver[drivers.pop()].append(name)
        return by_driver

    def _find_controllers(self, kind: ClassKind, name: str) -> set[Connection]:
        declarations = self._declared[kind, name]
        if not declarations:  # its name may tell, unless that controller is known to have other classes
            runners = self._find_runners(kind, name)
            return {runner for runner in runners if (kind, runner) not in self._with_own_class}
        controllers: set[Connection] = set()
        for declarer, controller in declarations:
            runners = self._find_runners(kind, controller)
            is_unknown_proxy = kind != "StorageClass" and not runners
            is_own = not controller or declarer in runners or is_unknown_proxy
            found = {declarer} if declarer and is_own else runners
            if not found and name == DEFAULT_CLASS:
                return set()  # another default may win
            controllers |= found
        return controllers

    def _find_runners(self, kind: ClassKind, controller: str) -> set[Connection]:
        if kind == "StorageClass":
            return self._find_drivers(controller)
        words = re.findall("[a-z]+", controller)
        return self._find_first([software for word in words for software in SOFTWARE_BY_WORD.get(word, ())])

    def _find_drivers(self, provisioner: str) -> set[Connection]:
        if named := {runner for runner, _ in self._declared["Provisioner", provisioner] if runner}:
            return named
        products = [software for word, software in STORAGE_DRIVERS.items() if word in provisioner]
        name, is_domain, _ = provisioner.removeprefix("csi.").partition(".")
        if not products and is_domain and "/" not in provisioner:
            return self._drivers[name]
        runners = self._find_first(products)
        part = name if provisioner.endswith(".csi.ceph.com") else ""  # each of its drivers is a release of its own
        own = {runner for runner in runners if part and part in runner.name}
        return own or {runner for runner in runners if runner.name.endswith("-cluster")} or runners

    def _find_first(self, products: Sequence[str]) -> set[Connection]:
        return next(filter(None, (self._runners[software] for software in products)), set[Connection]())
