"""Accepting the proposals of `check --suggest` in a terminal."""

from __future__ import annotations

import os
import pty
import subprocess

import pytest
import yaml

from kubefolio.claims import NO_CLAIMS
from kubefolio.claims.find import find_numbers
from kubefolio.claims.ledger import Claim
from kubefolio.cli.claim_edits import plan_claims, plan_links
from kubefolio.support.errors import LedgerError
from kubefolio.support.problems import Place
from tests.engines.sites import SmallSite
from tests.forking import forked

PAGE = """\ufeff# Home

**30+ apps** on 3 nodes. It has 7 namespaces.

<div><b>3</b> nodes</div>

99.99% uptime. See [my 100+ pods](index.md).
"""
LINKED = """\ufeff# Home

**[30+ apps](claim:applications)** on [3 nodes](claim:nodes). It has 7 namespaces.

<div><b>[3](claim:nodes)</b> nodes</div>

[99.99% uptime](claim:uptime). See [my 100+ pods](index.md).
"""
OLD = "{id: old, says: a, stated: b}"


def answer(site, keys):
    ours, theirs = pty.openpty()
    os.write(ours, keys.encode())
    command = [*forked("kubefolio"), "check", "--suggest"]
    subprocess.run(command, cwd=site.folder, stdin=theirs, stdout=theirs, check=False, timeout=120)
    os.close(ours)
    os.close(theirs)


@pytest.mark.slow
def test_accepted_proposals_are_written_and_the_site_builds(tmp_path):
    site = SmallSite(tmp_path)
    site.configure(snapshot=None)
    site.write("docs/index.md", PAGE.replace("\n", "\r\n"))
    answer(site, "y\ny\n\nyes\ny\ny\n")
    assert (tmp_path / "docs/index.md").read_bytes().decode() == LINKED.replace("\n", "\r\n")
    claims = {claim.pop("id"): claim for claim in yaml.safe_load(site.read("claims.yml"))}
    assert list(claims) == ["applications", "nodes", "uptime", "pods"]
    assert claims["applications"] == {"says": "30+ apps", "measure": "applications.total", "expect": ">= 30"}
    assert claims["uptime"]["severity"] == "warn"
    assert "claim 'uptime' failed" in site.succeed("build", "--strict")


@pytest.mark.parametrize(
    "before",
    ["", "# mine", "---\n", "[]", "claims:\n", f"[{OLD}]", f"- {OLD}\n# end", f"claims:\n    - {OLD}\n...\n"],
)
def test_a_ledger_is_extended_in_any_form(tmp_path, before):
    file = tmp_path / "claims.yml"
    file.write_text(before)
    after = plan_claims(file, [Claim("new", "Nodes: 3", Place("a.md", 1), "nodes.total", ">= 3")]).after
    rest = iter(after)
    assert all(character in rest for character in before)
    document = yaml.safe_load(after)
    claims = document["claims"] if "claims" in before else document
    assert claims[-1] == {"id": "new", "says": "Nodes: 3", "measure": "nodes.total", "expect": ">= 3"}


def test_a_page_that_was_edited_meanwhile_stays(tmp_path):
    (tmp_path / "a.md").write_text("Now 4 nodes")
    with pytest.raises(LedgerError, match="has changed meanwhile"):
        plan_links(tmp_path / "a.md", "3 nodes", find_numbers("3 nodes", "a.md", NO_CLAIMS))
