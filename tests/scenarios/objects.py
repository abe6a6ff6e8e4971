"""Build facts with defaults for the fields that a test doesn't need."""

# fields and types of any kind of fact

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from kubefolio.facts.base import Missing, Origin, Reading, SourceName, Untrusted
from kubefolio.facts.cluster import CustomResourceDefinition, Node, Resources
from kubefolio.facts.delivery import ApplicationSource, GitopsApplication, ManagedObject
from kubefolio.facts.network import MonitorChoice, Scraper
from kubefolio.facts.selector import Selector
from kubefolio.facts.storage import VolumeClaim
from kubefolio.facts.workloads import Container, Owner, Pod, Tracking, Workload, WorkloadKind
from tests.scenarios.moments import LONG_AGO, NOW

U = Untrusted
NOT_STATED = Missing("not set on the object", "not-reported")


def found[F](*facts: F, source: SourceName = "kubernetes", locator: str = "/api") -> Reading[F]:
    """Return a reading that found these facts."""
    return Reading(facts, Origin(source, locator, NOW))


def missing(reason: str, cause: Any = "failed", source: SourceName = "kubernetes") -> Reading[Any]:
    """Return a failed reading."""
    return Reading(Missing(reason, cause), Origin(source, "/api", NOW))


def resources(cpu: float | None = None, memory: int | None = None) -> Resources:
    """Return resource amounts; unset ones are missing."""
    return Resources(
        NOT_STATED if cpu is None else cpu, NOT_STATED if memory is None else memory, NOT_STATED, NOT_STATED
    )


def node(name: str, *roles: str, **fields: Any) -> Node:
    """Return a node of 12 threads and 32 GiB on Talos."""
    plain: dict[str, Any] = {
        "name": U(name),
        "roles": tuple(U(role) for role in roles),
        "ready": True,
        "schedulable": True,
        "taints": (),
        "conditions": (),
        "capacity": resources(12.0, 32 * 1024**3),
        "allocatable": resources(11.95, 31 * 1024**3),
        "os_image": U("Talos (v1.13.4)"),
        "kernel_version": U("6.18.34-talos"),
        "kubelet_version": U("v1.34.6"),
        "container_runtime": U("containerd://2.1.6"),
        "architecture": U("amd64"),
        "zone": U(""),
        "instance_type": U(""),
    }
    return Node(**plain | fields)


def pod(name: str, namespace: str = "web", **fields: Any) -> Pod:
    """Return a pod that runs and is ready."""
    plain: dict[str, Any] = {
        "namespace": U(namespace),
        "name": U(name),
        "node": U("node-1"),
        "phase": U("Running"),
        "ready": True,
        "restarts": 0,
        "reason": U(""),
        "owner": None,
        "component": U(""),
        "images": (),
        "cpu_request_cores": 0.25,
        "memory_request_bytes": 256 * 1024**2,
        "started_at": LONG_AGO,
    }
    return Pod(**plain | fields)


def container(image: str) -> Container:
    """Return a container of this image that requests a quarter of a core."""
    return Container(
        name=U("main"),
        image=U(image),
        requests=resources(0.25, 256 * 1024**2),
        limits=resources(),
        liveness_probe=True,
        readiness_probe=True,
        run_as_non_root=True,
        read_only_root=True,
        privileged=False,
    )


def workload(kind: WorkloadKind, namespace: str, name: str, *images: str, **fields: Any) -> Workload:
    """Return a workload with one ready pod."""
    plain: dict[str, Any] = {
        "kind": kind,
        "namespace": U(namespace),
        "name": U(name),
        "desired": 1,
        "ready": 1,
        "containers": tuple(container(image) for image in images),
        "service_account": U(""),
        "labels": ((U("app"), U(name)),),
        "host_network": False,
        "host_access": (),
        "root_access": (),
        "owner": None,
        "tracking": Tracking(),
        "schedule": U(""),
        "created_at": LONG_AGO,
        "connections": (),
    }
    return Workload(**plain | fields)


def owned_by(kind: str, name: str) -> Owner:
    """Return the controller of an object."""
    return Owner(U(kind), U(name))


def owned_job(name: str, cron_job: str) -> Workload:
    """Return a Job that a CronJob made."""
    return workload("Job", "web", name, owner=owned_by("CronJob", cron_job))


def managed(kind: str, namespace: str, name: str, group: str = "") -> ManagedObject:
    """Return an object in an application's status."""
    return ManagedObject(U(group), U(kind), U(namespace), U(name))


def application(name: str, objects: Iterable[ManagedObject] = (), **fields: Any) -> GitopsApplication:
    """Return an Argo CD Application that is healthy and in sync."""
    source = ApplicationSource(U("https://git.example/me/infra.git"), U(f"apps/{name}"), U(""), U("main"))
    plain: dict[str, Any] = {
        "engine": U("argocd"),
        "kind": U("Application"),
        "namespace": U("argocd"),
        "name": U(name),
        "project": U("default"),
        "destination_namespace": U(name),
        "destination_cluster": U("in-cluster"),
        "sources": (source,),
        "sync": U("Synced"),
        "health": U("Healthy"),
        "revision": U("0123456789abcdef0123456789abcdef01234567"),
        "sync_wave": 0,
        "automated": True,
        "self_heal": True,
        "images": (),
        "owner": U(""),
        "objects": tuple(objects),
        "history": (),
        "deployed_at": NOW,
    }
    return GitopsApplication(**plain | fields)


def claim(namespace: str, name: str, requested: int | None = 10 * 1024**3) -> VolumeClaim:
    """Return a bound claim of 10 GiB."""
    return VolumeClaim(
        namespace=U(namespace),
        name=U(name),
        phase=U("Bound"),
        storage_class=U("longhorn"),
        volume=U(f"pvc-{name}"),
        requested_bytes=NOT_STATED if requested is None else requested,
        capacity_bytes=NOT_STATED if requested is None else requested,
    )


def crd(plural: str, group: str) -> CustomResourceDefinition:
    """Return a custom resource definition."""
    return CustomResourceDefinition(U(f"{plural}.{group}"))


def scraper(*kinds: str) -> Scraper:
    """Return a Prometheus that selects all monitors of these kinds, and has jobs of its own."""
    choices = tuple(MonitorChoice(U(kind), Selector(), Selector()) for kind in kinds)
    return Scraper(U("web"), U("web"), has_own_jobs=True, choices=choices)
