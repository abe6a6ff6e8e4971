"""`kubefolio check`: exit codes, output formats, and sites built by other generators."""

from __future__ import annotations

import json
import subprocess
from pathlib import Path
from xml.etree import ElementTree as ET

import msgspec
import pytest
import sarif_om
from click.testing import CliRunner, Result

from kubefolio.cli import main
from kubefolio.collect.read import read_example
from kubefolio.facts.base import Reading, Untrusted
from kubefolio.facts.cluster import ServerVersion
from kubefolio.facts.snapshot import write_snapshot
from tests.scenarios.small_example import SMALL, write_small_example

HOLDS = "- {id: nodes, says: three nodes, measure: nodes.total, expect: 3}\n"
FAILS = "- {id: quorum, says: tolerates one loss, measure: etcd.failures_tolerated, expect: '>= 1'}\n"
WARNS = "- {id: big, says: a big cluster, measure: nodes.total, expect: '>= 100', severity: warn}\n"
UNMEASURED = "- {id: used, says: little CPU, measure: cpu.used, expect: '<= 5'}\n"
STATED = "- {id: safe, says: nobody broke in, stated: nothing shows it}\n"
PAGE = "<html><head></head><body><p>{}</p></body></html>\n"


@pytest.fixture(autouse=True)
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Work in a folder of its own, with the small example."""
    monkeypatch.chdir(tmp_path)
    (tmp_path / "mkdocs.yml").write_text(f"site_name: x\nplugins: [kubefolio: {SMALL}]\n")
    write_small_example(tmp_path)
    return tmp_path


def check(claims: str, *arguments: str) -> Result:
    Path("claims.yml").write_text(claims, encoding="utf-8")
    return CliRunner().invoke(main, ["check", *arguments])


@pytest.mark.parametrize(
    ("claims", "code"),
    [
        ("", 0),
        (HOLDS + STATED + WARNS + UNMEASURED, 0),
        (HOLDS + FAILS, 1),
        ("- {id: a, says: b, measure: node.total, expect: 3}", 2),
        ("- {id: a", 2),
    ],
)
def test_exit_code_depends_on_the_findings(claims: str, code: int) -> None:
    assert check(claims).exit_code == code


def test_a_source_that_does_not_answer_leaves_claims_unverified(folder: Path) -> None:
    (folder / "mkdocs.yml").write_text("site_name: x\nplugins: [kubefolio]\n")
    claims = "- {id: api, says: always up, measure: api.availability, window: 30d, expect: '>= 99.9 %'}\n"
    result = check(claims, "--prometheus", "http://127.0.0.1:9")
    assert result.exit_code == 3
    assert '? claims.yml:1: "always up"\n    Not verified: ' in result.stdout


def test_claims_that_are_unverified_for_one_reason_are_counted(folder: Path) -> None:
    (folder / "mkdocs.yml").write_text("site_name: x\nplugins: [kubefolio]\n")
    claim = "says: always up, measure: api.availability, window: 30d, expect: '>= 99.9 %'"
    claims = "".join(f"- {{id: {name}, {claim}}}\n" for name in "abc")
    source = ("--prometheus", "http://127.0.0.1:9")
    assert '"always up" (and 2 more)\n    Not verified: ' in check(claims, *source).stdout
    assert check(claims, *source, "-o", "json").stdout.count("Not verified") == 3


def test_claims_get_no_tick_if_none_passed() -> None:
    assert "  - Claims  0 passed, 1 without a verdict" in check(UNMEASURED).stdout.splitlines()


def test_text_output_has_passed_count_and_next_steps() -> None:
    lines = check(FAILS + UNMEASURED + WARNS + HOLDS + STATED).stdout.splitlines()
    assert lines == [
        "",
        "  ✓ Claims  1 passed, 2 without a verdict",
        '  ✗ claims.yml:1: "tolerates one loss"',
        "    Control-plane failures tolerated: expected at least 1, found 0.",
        '  ! claims.yml:3: "a big cluster"',
        "    Nodes: expected at least 100, found 3.",
        "  - Site    not built yet",
        "",
        "  Next: kubefolio build",
    ]


@pytest.mark.slow
def test_quiet_prints_problems_only() -> None:
    assert check(HOLDS, "-q").stdout == ""
    assert "tolerates one loss" in check(HOLDS + FAILS, "-q").stdout


def test_each_ledger_mistake_has_its_own_line() -> None:
    result = check("- {id: a, sayz: b}\n- {id: b, says: c, measure: d}\n")
    assert result.exit_code == 2
    assert len([line for line in result.stderr.splitlines() if line.startswith("  ✗ claims.yml:")]) == 5


def test_claims_in_pages_are_reported_with_file_and_line() -> None:
    Path("docs").mkdir()
    Path("docs/about.md").write_text(f"---\ntitle: a\nclaims:\n{FAILS}---\n", encoding="utf-8")
    assert "docs/about.md:4: " in check(HOLDS).stdout


def test_unknown_names_in_pages_are_reported_with_file_and_line() -> None:
    Path("docs").mkdir()
    page = "# Hi\n\n[three](claim:nods) [my word](claim:mine) `[as code](claim:no)` [3](measure:nodes.total)\n"
    Path("docs/index.md").write_text(f"{page}\n{{{{ measure('nodes.totl') }}}}\n", encoding="utf-8")
    result = check(HOLDS)
    assert result.exit_code == 1
    assert [line for line in result.stdout.splitlines() if "unknown" in line] == [
        "  ✗ docs/index.md:3: unknown claim 'nods'. Did you mean 'nodes'?",
        "  ✗ docs/index.md:5: unknown measure 'nodes.totl'. Did you mean 'nodes.total'?",
    ]


@pytest.mark.slow
def test_translated_claim_counts_once_unless_its_target_differs(folder: Path) -> None:
    (folder / "docs").mkdir()
    plugins = f"[kubefolio: {SMALL}, kubefolio/languages: {{also: [es]}}]"
    Path("mkdocs.yml").write_text(f"site_name: x\ntheme: {{name: material}}\nplugins: {plugins}\n", encoding="utf-8")
    Path("mkdocs.es.yml").write_text("INHERIT: mkdocs.yml\ntheme: {language: es}\n", encoding="utf-8")
    Path("docs/a.md").write_text(f"---\nclaims:\n  {HOLDS}---\n", encoding="utf-8")
    same, other = HOLDS.replace("three nodes", "tres nodos"), HOLDS.replace("expect: 3", "expect: 4")
    Path("docs/a.es.md").write_text(f"---\nclaims:\n  {same}---\n", encoding="utf-8")
    assert check("[]\n").exit_code == 0
    Path("docs/a.es.md").write_text(f"---\nclaims:\n  {other}---\n", encoding="utf-8")
    found = check("[]\n")
    assert found.exit_code == 1
    assert "docs/a.es.md:3" in found.output


def test_suggest_lists_numbers_without_a_claim() -> None:
    Path("docs").mkdir()
    Path("docs/a.md").write_text("We have 3 nodes.\n", encoding="utf-8")
    assert "- Claims  none yet. 1 sentence could have one: kubefolio check --suggest" in check("").stdout
    result = check("", "--suggest")
    assert result.exit_code == 0
    assert '- docs/a.md:1: "3 nodes"\n    Claim it: measure: nodes.total, expect: "== 3"' in result.stdout
    assert "Link it: [3 nodes](claim:nodes)" in check(HOLDS.replace("expect: 3", "expect: == 3"), "--suggest").stdout


# --- for programs


def test_json_has_every_finding_with_file_and_line() -> None:
    told = json.loads(check(FAILS + HOLDS, "-o", "json").stdout)
    assert (told["schema"], told["exit_code"]) == (1, 1)
    assert told["findings"][1] == {
        "level": "error",
        "area": "Claims",
        "text": '"tolerates one loss"\nControl-plane failures tolerated: expected at least 1, found 0.',
        "file": "claims.yml",
        "line": 1,
        "next": None,
    }


def test_junit_counts_errors_as_failures() -> None:
    suite = ET.fromstring(check(FAILS + HOLDS + WARNS, "-o", "junit").stdout).find("testsuite")  # noqa: S314  # our own
    assert suite is not None
    assert (suite.get("tests"), suite.get("failures"), suite.get("skipped")) == ("4", "1", "1")
    assert [[child.tag for child in case] for case in suite] == [[], ["failure"], [], ["skipped"]]


SARIF_CLASSES = {
    "runs": sarif_om.Run,
    "tool": sarif_om.Tool,
    "driver": sarif_om.ToolComponent,
    "rules": sarif_om.ReportingDescriptor,
    "results": sarif_om.Result,
    "message": sarif_om.Message,
    "locations": sarif_om.Location,
    "physicalLocation": sarif_om.PhysicalLocation,
    "artifactLocation": sarif_om.ArtifactLocation,
    "region": sarif_om.Region,
}
"""Property → its class in Microsoft's object model, which is generated from the standard's schema."""


def load_sarif(value, model):
    """Return JSON as objects of that model; an unknown property or a missing one raises an error."""
    if model is None:
        return value
    if isinstance(value, list):
        return [load_sarif(item, model) for item in value]
    names = {field.metadata["schema_property_name"]: field.name for field in model.__attrs_attrs__}
    return model(**{names[key]: load_sarif(item, SARIF_CLASSES.get(key)) for key, item in value.items()})


@pytest.mark.slow
def test_sarif_is_valid_and_names_files_from_the_root_of_the_repository(folder: Path) -> None:
    site = folder / "my sites/one"
    (site / "docs").mkdir(parents=True)
    (site / "mkdocs.yml").write_text("site_name: one\nplugins: [kubefolio]\n", encoding="utf-8")
    (site / "claims.yml").write_text(HOLDS + FAILS + WARNS, encoding="utf-8")
    for is_repository, there in ((False, ""), (True, "my%20sites/one/")):
        if is_repository:
            subprocess.run(["git", "init", "--quiet", folder], check=True)
        sarif = json.loads(CliRunner().invoke(main, ["check", "-C", str(site), "-o", "sarif"]).stdout)
        assert load_sarif(sarif, sarif_om.SarifLog).version == "2.1.0"
        found = [
            (one["level"], one["locations"][0]["physicalLocation"]["artifactLocation"]["uri"])
            for one in sarif["runs"][0]["results"]
        ]
        assert found == [("error", f"{there}claims.yml"), ("warning", f"{there}claims.yml")]


@pytest.mark.slow
def test_cluster_text_cannot_inject_escape_codes_or_xml(folder: Path) -> None:
    facts = read_example()
    version = ServerVersion(Untrusted("\x1b[2J\x00v1.34.6<&"))
    hostile = Reading((version,), facts.version.origin)
    write_snapshot(msgspec.structs.replace(facts, version=hostile), folder / "facts.json")
    claims = "- {id: v, says: a version, measure: cluster.version, expect: ~ 1.33}\n"
    for form in ((), ("-o", "junit"), ("-o", "sarif")):
        result = check(claims, "--from", "facts.json", *form)
        assert result.exit_code == 1
        assert "\x1b" not in result.stdout
        assert "\x00" not in result.stdout


# --- a built site


@pytest.fixture(name="site")
def _site(folder: Path) -> Path:
    """Return a small site that another generator built."""
    (folder / "out").mkdir()
    (folder / "out/index.html").write_text(PAGE.format("hello"))
    return folder / "out"


@pytest.mark.slow
def test_a_clean_site_of_another_generator_passes(site: Path) -> None:
    Path("mkdocs.yml").unlink()
    result = check(HOLDS, "out")
    assert (result.exit_code, "✓ Site    1 page, nothing private found" in result.stdout) == (0, True)
    assert site.exists()
    assert check(HOLDS, "nowhere").exit_code == 2


def test_private_data_is_reported_without_its_value(site: Path) -> None:
    Path("mkdocs.yml").unlink()
    (site / "runbook.html").write_text(PAGE.format("ssh 10.9.8.7"))
    result = check("", "out")
    assert result.exit_code == 1
    assert "✗ out/runbook.html:1: a private IP address (private-address)" in result.stdout
    assert "10.9.8.7" not in result.output


@pytest.mark.slow
def test_exceptions_in_mkdocs_yml_are_applied(site: Path) -> None:
    (site / "about.html").write_text(PAGE.format("me@arken.dev"))
    exempt = "{file: about.html, kind: email, value: me@arken.dev, reason: how to reach me}"
    Path("mkdocs.yml").write_text(f"site_name: x\nplugins:\n  - kubefolio/gate:\n      exempt:\n        - {exempt}\n")
    assert check("", "out").exit_code == 0


@pytest.mark.slow
def test_missing_generated_pages_are_reported(site: Path) -> None:
    Path("mkdocs.yml").write_text("site_name: x\nplugins: [kubefolio]\n")
    (site / "reliability").mkdir()
    (site / "reliability/index.html").write_text(PAGE.format("three"))
    result = check("", "out")
    assert result.exit_code == 1
    assert "✗ out/applications/ai-chat/index.html: should be in the site (missing-page)" in result.stdout
    assert "kubefolio build" in result.stdout


@pytest.mark.slow
def test_a_site_from_before_the_owners_last_choice_is_not_called_clean() -> None:
    Path("docs").mkdir(exist_ok=True)
    Path("docs/index.md").write_text("# Home\n")
    assert CliRunner().invoke(main, ["build"]).exit_code == 0
    assert "nothing private found" in check("").stdout

    Path("public.yml").write_text("names: {hide: [zorblat]}\n")
    output = check("").stdout
    assert "built before public.yml last changed" in output
    assert "nothing private found" not in output


def test_the_private_edition_is_not_scanned(site: Path) -> None:
    Path("mkdocs.yml").write_text("site_name: x\nplugins: [{kubefolio: {edition: private}}]\n")
    (site / "runbook.html").write_text(PAGE.format("ssh 10.9.8.7"))
    result = check("", "out")
    assert (result.exit_code, "out isn't scanned" in result.stdout) == (0, True)
