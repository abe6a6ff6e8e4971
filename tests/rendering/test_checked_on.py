"""A page's "Checked on" is when its facts were read, also if those of one source are older than the others."""

import json
import re
from datetime import timedelta

import pytest
from click.testing import CliRunner
from msgspec.structs import replace

from kubefolio.cli import main
from kubefolio.facts.factset import readings
from kubefolio.facts.snapshot import read_snapshot, write_snapshot
from tests.scenarios.small_example import SMALL, write_small_example


@pytest.mark.slow
@pytest.mark.parametrize(
    ("away", "old", "new"),
    [("kubernetes", "applications", "reliability"), ("prometheus", "reliability", "applications")],
)
def test_only_the_pages_of_a_source_that_is_away_have_its_last_time(away, old, new, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "docs").mkdir()
    (tmp_path / "docs/index.md").write_text("# Home\n")
    (tmp_path / "mkdocs.yml").write_text(f"site_name: x\ntheme: material\nplugins: [kubefolio: {SMALL}]\n")
    write_small_example(tmp_path, with_metrics=True)
    facts = read_snapshot(tmp_path / "small.json")
    latest = facts.observed_at
    last_seen = latest - timedelta(days=2)
    aged = {
        name: replace(reading, origin=replace(reading.origin, observed_at=last_seen))
        for name, reading in readings(facts)
        if reading.origin.source == away
    }
    write_snapshot(replace(facts, **aged), tmp_path / "small.json")
    result = CliRunner().invoke(main, ["build", "--no-strict"])
    assert result.exit_code == 0, result.output
    for folder, time in ((old, last_seen), (new, latest)):
        text = "".join(page.read_text() for page in (tmp_path / "site" / folder).rglob("index.html"))
        assert set(re.findall(r'Checked on <time[^>]*datetime="([^T]+)', text)) == {str(time.date())}
    for name in ("facts.json", "evidence.json"):
        assert json.loads((tmp_path / "site" / name).read_text())["as_of"].startswith(str(last_seen.date()))
