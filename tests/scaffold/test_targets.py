"""The targets that `init` proposes."""

from __future__ import annotations

import re

import pytest
import yaml

from kubefolio.facts.factset import FactSet
from kubefolio.facts.snapshot import write_snapshot
from kubefolio.measures import CATALOGUE, measure_all
from kubefolio.measures.audit import PublicMeasurements
from kubefolio.pipeline.read import read_example
from kubefolio.scaffold.starter import PROJECT, Answers, build_starter
from kubefolio.scaffold.targets import propose_results, propose_targets
from tests.engines.sites import SmallSite
from tests.model.manifests import deployment
from tests.model.reach import cluster
from tests.scaffold.test_starter import init

CONFIG = build_starter(Answers("Ann"))["mkdocs.yml"]


def read_targets(config):
    plugins = yaml.safe_load(config.replace("!ENV", ""))["plugins"]
    [options] = (plugin["kubefolio"] for plugin in plugins if isinstance(plugin, dict) and "kubefolio" in plugin)
    return {target["measure"]: target["target"] for target in options["portfolio"].get("targets", ())}


def make_site(folder, other):
    """Run `init` on a cluster with a healthy application and another one."""
    write_snapshot(cluster(other), folder / "cluster.json")
    init(folder / "mine", "--name", "Ann", "--from", str(folder / "cluster.json"))
    return SmallSite(folder / "mine")


def test_an_application_that_is_scaled_to_zero_is_no_miss(tmp_path):
    idle = deployment("idle/idle", ready=0)
    idle["spec"]["replicas"] = 0
    site = make_site(tmp_path, idle)
    site.succeed("build", "--private")
    home = site.read("site/index.html")
    assert "One target&#46; Met&#46;" in home
    assert "1 more is stopped" in home

    own = "computed: [{id: applications.active, title: Mine, definition: One., value: 'length(deployments[:1])'}]"
    (tmp_path / "mine/measures.yml").write_text(own)
    config = site.read("mkdocs.yml").replace("      engine:", "      measures: measures.yml\n      engine:")
    (tmp_path / "mine/mkdocs.yml").write_text(config)
    site.succeed("build", "--private")
    assert "more is stopped" not in site.read("site/index.html"), "the owner's measure may count anything"


def test_a_target_that_is_missed_today_is_only_a_comment(tmp_path):
    config = make_site(tmp_path, deployment("broken/broken", ready=0)).read("mkdocs.yml")
    assert read_targets(config) == {}
    assert "# - {measure: applications.healthy/applications.active, target: all}" in config


def test_a_share_gets_the_highest_target_that_it_meets_and_none_publishes_the_audit():
    measured = measure_all(read_example())
    targets = read_targets(propose_targets(CONFIG, read_example()))
    assert 0.995 <= measured["probes.availability.30d"].value < 0.999
    assert targets["probes.availability.30d"] == "99.5 %"
    public = PublicMeasurements(measured, CATALOGUE, ())
    assert all(name in public for measure in targets for name in measure.split("/"))


def test_without_a_cluster_the_usual_targets_stay():
    assert propose_targets(CONFIG, FactSet()) == CONFIG


@pytest.mark.slow
def test_the_first_project_has_a_result_that_is_missed_and_none_without_a_verdict(tmp_path):
    site = make_site(tmp_path, deployment("broken/broken", ready=0))
    site.succeed("build")
    project = site.read("site/projects/cluster/index.html")
    assert "Missed" in project
    assert not re.search("t tell|not measured|TODO", project)
    assert "Read from the cluster on" in site.read("site/index.html")


def test_the_proposed_results_are_no_part_of_the_audit_and_need_a_cluster():
    page = build_starter(Answers("Ann"))[PROJECT]
    names = re.findall(r"result:([\w.]+)", propose_results(page, read_example()))
    assert len(names) >= 3
    assert {*names} <= {*PublicMeasurements(measure_all(read_example()), CATALOGUE, ())}
    assert propose_results(page, FactSet()) == page
