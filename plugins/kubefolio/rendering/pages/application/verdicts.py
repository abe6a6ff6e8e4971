"""The rows of "How we know" for an application's health, its version, and whether it's as in Git."""

from __future__ import annotations

from collections.abc import Iterator

from kubefolio.facts.base import Missing
from kubefolio.facts.image import parse_image
from kubefolio.model.applications import Application
from kubefolio.model.guesses import has_guessed_version
from kubefolio.model.status.drift import Comparison
from kubefolio.model.status.health import Health
from kubefolio.model.verdict import Shown
from kubefolio.rendering.pages.application.grounds import Grounds, explain
from kubefolio.rendering.pages.base import PageData
from kubefolio.support.language import tr, tr_known


def explain_running(page_data: PageData, application: Application) -> Iterator[Grounds]:
    """Yield what the verdicts on a running application rest on."""
    if not page_data.has_cluster:
        if has_guessed_version(application):
            yield Grounds(
                tr("Version"),
                tr("Probably {version}", version=application.version),
                tr("A guess from the values of a chart that wasn't rendered."),
            )
        return
    health = application.health_verdict
    note = _describe_look(health.value) if isinstance(health, Shown) else ""
    if _is_controller_waiting(application):
        note += " " + tr("{controller} still reports it as Progressing.", controller=application.deployed_by)
    yield explain(tr("Health"), health, lambda _: page_data.conditions[application].word, note.strip())

    version = application.version_verdict
    note = ""
    if isinstance(version, Shown):
        note = _add_unread(_describe_origin(version.value.image), version.value.unread)
    yield explain(tr("Version"), version, lambda value: value.number, note)

    if application.gitops or application.manifests:
        git = application.git_verdict
        note = ""
        if isinstance(git, Shown):
            note = _add_unread(_describe_comparison(git.value, application.deployed_by), git.value.unread)
        yield explain(tr("Compared with Git"), git, _word_comparison, note)


def _is_controller_waiting(application: Application) -> bool:
    """Return whether all that runs is healthy, while Argo CD or Flux waits for more, such as an Ingress's address."""
    if not application.gitops or application.is_part:  # it may wait for another part
        return False
    return application.health == "Healthy" and application.gitops.health == "Progressing"


def _describe_look(health: Health) -> str:
    note = ""
    pods = [part for part in health.parts if part.subject.kind == "Pod"]
    if desired := sum(part.desired for part in health.parts):
        desired += len(pods)
        ready = sum(min(part.ready, part.desired) for part in health.parts)
        ready += sum(pod.state == "healthy" for pod in pods)
        note = tr("{count} of {whole} pods ready.", count=ready, whole=desired)
    if health.route_gap:
        note += " " + tr("Its routes weren't checked.")
    for gap in dict.fromkeys((health.route_gap, health.unread)):
        note = _add_unread(note, gap)
    return note


def _add_unread(note: str, unread: Missing | None) -> str:
    if unread:
        note += " " + tr("Not read: {reason}.", reason=tr_known(unread.missing))
    return note.strip()


def _describe_origin(image: str) -> str:
    if image:
        return tr("The tag of the image {name}.", name=parse_image(image).repository)
    return tr("From a label, a chart or its controller, not from a pod.")


def _word_comparison(comparison: Comparison) -> str:
    return tr("The same") if comparison.is_same else tr("Differs")


def _describe_comparison(comparison: Comparison, controller: str) -> str:
    if comparison.ignores_fields:
        return tr("According to {controller}, which is told to ignore some fields.", controller=controller)
    if comparison.by_controller:
        return tr("According to {controller}.", controller=controller)
    return tr("By the versions of its images and charts only.")
