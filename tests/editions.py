"""The steps from settings to an edition, for tests that need no pages."""

from dataclasses import replace
from pathlib import Path

from msgspec import structs

from kubefolio.authoring.wanted import list_wanted
from kubefolio.collect.assembly import make_edition
from kubefolio.collect.for_site import prepare_for_site
from kubefolio.collect.for_snapshot import prepare_for_snapshot
from kubefolio.collect.policy import DEFAULT, SNAPSHOT
from kubefolio.collect.read import ClusterReading, read_clusters
from kubefolio.config.project import describe_project
from kubefolio.facts.exposure import StatedExposure
from kubefolio.facts.fleet import Cluster
from kubefolio.measures import CATALOGUE
from kubefolio.model.zones import state_exposure
from kubefolio.support.problems import ignore

CONFIG = Path("mkdocs.yml")


def read_site(
    settings,
    now,
    *,
    catalogue=CATALOGUE,
    report=ignore,
    records=False,
    policy=DEFAULT,
    config_file=CONFIG,
    with_track_record=False,
):
    project = describe_project(config_file, settings)
    wanted = replace(list_wanted(project), catalogue=catalogue)
    if with_track_record:
        wanted = replace(wanted, has_track_record=True)
    readings = read_clusters(project, wanted, replace(policy, is_inspection=not with_track_record), report, now=now)
    edition = make_edition(readings, project, policy, report)
    return prepare_for_site(edition, project, wanted, replace(policy, is_inspection=not records), report)


def make_public(settings, facts):
    edition = make_edition([ClusterReading(Cluster("", facts))], describe_project(CONFIG, settings), SNAPSHOT)
    return prepare_for_snapshot(edition, facts, (), ignore)


def answered(facts):
    """Return the facts once their owner has confirmed that the internet reaches only what's listed or shown."""
    stated = facts.exposure or StatedExposure()
    return state_exposure(facts, structs.replace(stated, internet=stated.internet or ()))
