"""The one rule for what needs the owner now: a missed claim or target, a failing backup, or old data.

CI's last step and the pod's metrics both get their alerts here. `publish/alerts.py` sees that each is told once.
"""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace

from kubefolio.claims import ClaimResult
from kubefolio.claims.check import describe
from kubefolio.facts.base import Missing
from kubefolio.facts.factset import observation_times
from kubefolio.facts.fleet import Cluster
from kubefolio.facts.merge import seen
from kubefolio.facts.problems import is_failure
from kubefolio.facts.storage import VolumeClaim
from kubefolio.model.data.backups import Backups, find_backups
from kubefolio.model.verdict import NotKnown
from kubefolio.pipeline.build import Build
from kubefolio.publish.alerts import Alert, AlertState, Topic
from kubefolio.rendering.components.links import CHECKS
from kubefolio.rendering.components.notice import PageOptions, describe_old_facts
from kubefolio.support.terminal import plain

_TO_SEE_BACKUPS = "To see why, run 'kubefolio serve', and open the Checks page"


def find_alerts(build: Build, refreshed: Collection[str]) -> AlertState:
    """Return what's wrong on a site that an engine has built.

    `refreshed` names the clusters whose data should renew itself. A snapshot that's saved by hand is expected to age.
    """
    state = AlertState()
    if build.edition.facts.example:  # the demo has faults on purpose
        return state
    for verdict in build.prose.verdicts.values():
        _add_claim(state, verdict)
    for cluster in build.edition.clusters:
        _add_backups(state, cluster, build.site)
        if cluster.name in refreshed:
            _add_age(state, cluster, build.site)
    if build.site.is_private:
        state.alerts = [replace(alert, public_message="") for alert in state.alerts]
    return state


def is_missed(verdict: ClaimResult) -> bool:
    """Return whether a claim is missed and has no `severity: warn`. A target or a result can't have that option."""
    claim = verdict.claim
    return verdict.outcome == "fails" and (claim.severity == "fail" or claim.is_target or claim.is_result)


def _add_claim(state: AlertState, verdict: ClaimResult) -> None:
    claim = verdict.claim
    # A row's ID is its position, which changes if the owner adds a row above it.
    topic = Topic("claim", subject=f"{claim.place.file}: {claim.says}" if claim.is_result else claim.id)
    if is_missed(verdict):
        what = "the target" if claim.is_target or claim.is_result else "the claim"
        message = f"{claim.place}: {describe(verdict)}. Repair the cause, or change {what}"
        state.alerts.append(Alert(topic, message, message))  # every site has it in evidence.json
    elif verdict.outcome == "cannot-tell":
        state.undecided.add(topic)


def _add_backups(state: AlertState, cluster: Cluster, site: PageOptions) -> None:
    """Add the volumes whose backups fail or have stopped, and the schedules whose last run has failed."""
    backups = find_backups(cluster.facts)
    prefix = f"{cluster.name}: " if cluster.name else ""

    for volume in seen(cluster.facts.volume_claims):
        if not volume.holds_own_data:
            continue
        topic = Topic("backup", cluster.name, f"{volume.namespace}/{volume.name}")
        if backups.answer(volume).is_in_trouble or backups.archiving_fails_since(volume):
            message = f"{prefix}the backup of the volume {plain(topic.subject)} fails or is late. {_TO_SEE_BACKUPS}"
            nameless = f"{prefix}the backup of a volume fails or is late. {_TO_SEE_BACKUPS}"
            state.alerts.append(Alert(topic, message, nameless if _shows_trouble(site, backups, volume) else ""))
        elif isinstance(backups.judge_working(volume), NotKnown):
            state.undecided.add(topic)

    for run in backups.list_newest_runs():  # a schedule may have no volume to save
        if not run.is_complete:
            message = f"{prefix}the last run of the backup '{plain(run.by)}' failed. Look at its log in {run.tool}"
            state.alerts.append(Alert(Topic("backup", cluster.name, run.by), message))

    # A kind that's never read, such as a forbidden one, mustn't keep every alert from ending.
    has_failed_reading = any(map(is_failure, (*backups.unread.values(), *backups.unread_failures.values())))
    if has_failed_reading or isinstance(cluster.facts.volume_claims.value, Missing):
        state.undecided.add(Topic("backup", cluster.name))


def _shows_trouble(site: PageOptions, backups: Backups, volume: VolumeClaim) -> bool:
    """Return whether the Checks page counts a volume's backup as failing."""
    has_row = site.places.has(CHECKS) and (site.shows_audit or "backups" in site.protections)
    is_counted = backups.answer(volume).copies or backups.archiving_fails_since(volume)
    return has_row and bool(is_counted or site.shows_gaps)


def _add_age(state: AlertState, cluster: Cluster, site: PageOptions) -> None:
    topic = Topic("data", cluster.name)
    if age := describe_old_facts((cluster,), site):
        step = "To see why: kubefolio doctor" if cluster.is_live else "Check your collector: kubefolio doctor --deploy"
        message = f"{age}. {step}"
        state.alerts.append(Alert(topic, message, message))
    elif not observation_times(cluster.facts):
        state.undecided.add(topic)
