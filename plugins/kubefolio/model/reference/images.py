"""The list of images, with a row for each container."""

from collections.abc import Iterator
from typing import NamedTuple

from msgspec.structs import asdict, replace

from kubefolio.facts.base import Missing
from kubefolio.facts.cluster import Resources
from kubefolio.facts.reference import Amount, ApplicationId, ImageName, Line, Term
from kubefolio.facts.rendered import UNKNOWN_REPLICAS
from kubefolio.facts.workloads import Container
from kubefolio.model.guesses import has_guessed_version
from kubefolio.model.reference.definition import Column, Listing, remark, say, show
from kubefolio.model.reference.runners import RUNNER_FIELDS, Runner
from kubefolio.model.reference.scope import Scope, Subject
from kubefolio.support.language import mark

_WITHOUT_REPLICAS = ("Job", "CronJob", "Pod")


class _Entry(NamedTuple):
    subject: Subject
    image: Line
    runner: Runner | None = None
    """None for an image that only values or an operator's object name, like `container`."""
    container: Container | None = None
    has_replicas: bool = False
    is_guess: bool = False


def _list_entries(scope: Scope) -> Iterator[_Entry]:
    listed: set[tuple[ApplicationId, str]] = set()
    for runner in scope.runners:
        subject = scope.describe(runner.key)
        kind = runner.key[0]
        has_replicas = kind not in _WITHOUT_REPLICAS and not (scope.git and kind == "DaemonSet")
        for container in (*runner.containers, *runner.init_containers):
            listed.update((owner, container.image) for owner in subject.applications)
            yield _Entry(subject, show(ImageName(container.image)), runner, container, has_replicas)
    for subject, application in scope.list_declared():
        for image in application.images:
            if (subject.applications[0], image) not in listed:
                yield _Entry(subject, show(ImageName(image)), is_guess=application.may_have_more)
        if has_guessed_version(application) and not any(application.version in image for image in application.images):
            version = say(mark("Version {0}; its chart names the image"), application.version)
            yield _Entry(subject._replace(audience="private"), version, is_guess=True)


def _read_workload(entry: _Entry) -> Iterator[Line]:
    if entry.runner is None:
        yield show(entry.subject.name)
        yield remark(mark("workload not known"))
        return
    kind, _, name = entry.runner.key
    replicas = entry.runner.replicas
    yield show(name)
    if entry.has_replicas and replicas != UNKNOWN_REPLICAS:
        yield remark(mark("{0}, {1} replica") if replicas == 1 else mark("{0}, {1} replicas"), Term(kind), replicas)
    else:
        yield remark("", Term(kind))


def _read_container(entry: _Entry) -> Iterator[Line]:
    if entry.runner and entry.container:
        yield show(entry.container.name)
        if entry.container in entry.runner.init_containers:
            yield remark(mark("sidecar") if entry.container.is_sidecar else mark("init container"))
        host_ports = entry.container.host_ports
        for port in () if isinstance(host_ports, Missing) else host_ports:
            yield remark(mark("host port {0}"), str(port), audience="private")
        if entry.runner.template and entry.runner.template.host_network:
            yield remark(mark("host network"), audience="private")


def _read_image(entry: _Entry) -> Iterator[Line]:
    yield entry.image
    if entry.is_guess:
        yield remark(mark("(guessed)"))


def _read_requests(entry: _Entry) -> Iterator[Line]:
    if entry.runner and entry.container:
        template = entry.runner.template
        yield from _describe_resources(_default_requests(entry.container), template.pod_requests if template else None)


def _default_requests(container: Container) -> Resources:
    """Return a container's requests as its pods get them: Kubernetes copies a limit that has no request."""
    unset = (name for name, amount in asdict(container.requests).items() if isinstance(amount, Missing))
    return replace(container.requests, **{name: getattr(container.limits, name) for name in unset})


def _read_limits(entry: _Entry) -> Iterator[Line]:
    if entry.runner and entry.container:
        template = entry.runner.template
        yield from _describe_resources(entry.container.limits, template.pod_limits if template else None)


def _describe_resources(own: Resources, of_pod: Resources | None) -> Iterator[Line]:
    yield from map(show, _list_amounts(own))
    if not isinstance(own.ephemeral_storage_bytes, Missing):
        yield remark(mark("{0} of disk"), Amount(own.ephemeral_storage_bytes, "bytes"))
    for name, quantity in own.others:
        yield remark("{0}: {1}", name, Term(quantity))
    for amount in _list_amounts(of_pod) if of_pod else ():
        yield remark(mark("{0} for the whole pod"), amount)


def _list_amounts(resources: Resources) -> Iterator[Amount]:
    if not isinstance(resources.cpu_cores, Missing):
        yield Amount(resources.cpu_cores, "cores")
    if not isinstance(resources.memory_bytes, Missing):
        yield Amount(resources.memory_bytes, "bytes")


LISTING = Listing[_Entry](
    key="images",
    title=mark("Images"),
    description=mark("Each container of each workload, with its image, requests and limits."),
    newer_details=mark("The snapshot didn't record the containers of static pods."),
    fields=RUNNER_FIELDS,
    list_entries=_list_entries,
    columns=(
        Column("name", mark("Workload"), _read_workload),
        Column("container", mark("Container"), _read_container),
        Column("image", mark("Image"), _read_image),
        Column("requests", mark("Resource requests"), _read_requests, "audit"),
        Column("limits", mark("Limits"), _read_limits, "audit"),
    ),
)
