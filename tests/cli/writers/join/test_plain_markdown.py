"""A project in plain Markdown: its title, what is said to be checked, and the claims that are suggested for it."""

import re
import subprocess

import pytest
import yaml

from kubefolio.collect.read import read_example
from kubefolio.facts.snapshot import write_snapshot
from tests.cli.writers.join.existing import copy_existing_site
from tests.engines.sites import SmallSite
from tests.forking import forked

PAGE = """# My *home* lab

- **High Availability**: 3-node quorum tolerates single node failure
- **Workload**: 30+ applications running 24/7

| Metric | Achievement |
|---|---|
| **Uptime** | 99.9% target with real monitoring |
| **Automation** | 100% GitOps |
"""


@pytest.mark.slow
def test_the_suggested_claims_fail_on_a_cluster_where_they_are_false(tmp_path):
    site = copy_existing_site(tmp_path, "mkdocs.yml")
    site.write("docs/projects/lab.md", PAGE.replace("30+", "300+"))
    # The example has three nodes, but one etcd member, an outage, and workloads that were applied by hand.
    write_snapshot(read_example(), site.folder / "private.json")
    output = site.succeed("check", "--suggest", "--from", "private.json")
    suggested = re.findall(r'projects/lab.md:\d+: "(.*)"\s+Claim it: measure: (\S+), expect: "(.*)"', output)
    claims = [
        {"id": measure, "says": says, "measure": measure, "expect": expect} for says, measure, expect in suggested
    ]
    site.write("claims.yml", yaml.safe_dump(claims))
    failed = re.findall(r'✗ claims.yml:\d+: "(.*)"', site.refuse("check", "--from", "private.json"))
    assert failed == ["3-node", "tolerates single node failure", "300+ applications", "99.9%", "100%"]


def test_only_what_was_checked_says_so(tmp_path):
    site = SmallSite(tmp_path)
    site.configure(only=["evidence", "data", "architecture"], hardware=[{"name": "NAS", "model": "<b>Big"}])
    site.write("claims.yml", "- {id: a, says: A, stated: no data}\n- {id: b, says: B, measure: nodes.total, expect: 3}")
    site.write("docs/projects/lab.md", f"{PAGE}\n[No intrusions](claim:a)\n")
    site.write("docs/projects/size.md", "# Size\n\n[Three nodes](claim:b)\n")
    site.write("docs/about.md", "---\ntitle: Me: Sam\n---\n")
    assert "docs/about.md:2: not valid YAML" in site.succeed("build")
    plain = site.read("site/projects/lab/index.html")
    assert '<h1 class="kf-title">My <em>home</em> lab</h1>' in plain
    assert "Checked on" not in plain
    checked = site.read("site/projects/size/index.html")
    assert "Checked on" in checked
    assert ">My home lab</a>" in checked
    hardware = site.read("site/architecture/index.html").partition("Stated by the owner")[2]
    assert "Big" in hardware
    assert "<b>Big" not in hardware


@pytest.mark.slow
@pytest.mark.parametrize("engine", ["mkdocs", pytest.param("zensical", marks=pytest.mark.nightly)])
@pytest.mark.parametrize(
    ("macro", "advice"),
    [
        ('{{ measure("nodes.totl") }}', "Did you mean"),
        ("{{ .Values.image }}", "{% raw %}"),
        ("{{ facts.applications[99].name }}", ": list object has no element 99"),
        ('{{ "5 %i" | bytes }}', "not '5 %i'"),
    ],
)
def test_a_mistake_in_a_macro_has_its_line(tmp_path, engine, macro, advice):
    site = SmallSite(tmp_path, engine)
    site.configure()
    site.write("mkdocs.yml", site.read("mkdocs.yml").replace("plugins:", "plugins:\n- macros: {on_error_fail: true}"))
    site.write("docs/index.md", "---\ntitle: Home\n---\n\n{{ 1 + 1 }}\n" + macro)
    # In its own process: the starter's hook, which other tests load, changes the macros plugin for good.
    command = [*forked("kubefolio"), "build"]
    done = subprocess.run(command, cwd=site.folder, capture_output=True, text=True, check=False)
    assert done.returncode != 0
    line, _, _last_line = (done.stdout + done.stderr).strip().splitlines()
    assert "docs/index.md:6: " in line
    assert advice in line
