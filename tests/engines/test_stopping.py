"""What a build that stops says: a ✗ for each cause and for nothing else, and a last line with the next step."""

import pytest

from kubefolio.cli.setup.writers.starter import Answers, build_starter, write_starter
from tests.engines.sites import SmallSite
from tests.scenarios.small_example import SMALL, write_small_example


@pytest.fixture(params=["mkdocs", "zensical"])
def site(request, tmp_path):
    site = SmallSite(tmp_path, request.param)
    site.configure()
    return site


def list_marked(output):
    return [line for line in output.splitlines() if "✗" in line]


@pytest.mark.slow
def test_a_broken_link_is_the_only_cause_and_no_strict_goes_on(site):
    site.write("claims.yml", "- {id: big, says: many nodes, measure: nodes.total, expect: '> 99', severity: warn}\n")
    site.write("docs/index.md", "# Home\n\n[The attic](attic.md)\n")
    output = site.refuse("build")
    (cause,) = list_marked(output)
    assert "attic.md" in cause
    assert output.splitlines()[-1].startswith("  The build stopped")
    assert output.splitlines()[-1].endswith("--no-strict.")
    assert "! claims.yml:1" in site.succeed("build", "--no-strict")


@pytest.mark.slow
@pytest.mark.parametrize("mistake", ["[a node](claim:nodse)", "ssh 192.168.7.20"])
def test_no_strict_is_not_offered_where_it_would_not_help(site, mistake):
    site.write("docs/index.md", f"# Home\n\n{mistake}\n")
    output = site.refuse("build")
    assert output.splitlines()[-1].startswith("  The build stopped")
    assert "--no-strict" not in output


@pytest.mark.slow
@pytest.mark.parametrize("engine", ["mkdocs", "zensical"])
def test_helms_braces_in_prose_get_advice_that_works(engine, tmp_path):
    site = SmallSite(tmp_path, engine)
    write_starter(build_starter(Answers("Ann")), tmp_path)
    write_small_example(tmp_path)
    block = "```yaml\nimage: {{ .Values.image }}\n```\n"
    prose = "It reads {{ .Values.tag }}.\n"
    site.write("docs/chart.md", f"# Chart\n\n{block}\n{prose}")
    build = ("build", "--engine", engine, "--from", SMALL["snapshot"], "--private")
    (cause,) = list_marked(site.run(*build).output)
    assert cause.startswith("  ✗ docs/chart.md:7: unexpected '.'")
    assert cause.endswith("put it between {% raw %} and {% endraw %}")
    site.write("docs/chart.md", f"# Chart\n\n{block}\n{{% raw %}}\n{prose}{{% endraw %}}\n")
    site.succeed(*build)
    assert ".Values.image" in site.read("site-private/chart/index.html")
