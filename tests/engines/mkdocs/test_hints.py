"""What the log tells someone who has just added the plugin, and macros in files that aren't pages."""

import logging
from datetime import UTC, datetime

import pytest
import yaml
from mkdocs.commands.build import build
from mkdocs.config import load_config

from kubefolio.engines.mkdocs.internals import use_plugin_cache
from tests.engines.mkdocs.test_plugins import build_site, write_site
from tests.model.manifests import deployment
from tests.scenarios.small_example import SMALL

pytestmark = pytest.mark.usefixtures("own_cache")

HINTS = {
    "names": "To see the real ones",
    "prometheus": "set sources.prometheus",
    "history": "history.jsonl, for trends",
}
DUMP = {"kubernetes": {"dump": "dump.yaml"}}


def write_dump(folder, name):
    workload = deployment(f"{name}/{name}")
    workload["metadata"]["creationTimestamp"] = datetime(2026, 3, 1, tzinfo=UTC).isoformat()
    (folder / "dump.yaml").write_text(yaml.safe_dump(workload))


def list_hints(config_file, command, caplog):
    """Return the hints of two builds in one process, as in a preview."""
    caplog.clear()
    with caplog.at_level(logging.INFO, "mkdocs"), use_plugin_cache({}):
        for _ in range(2):
            config = load_config(str(config_file))
            config.plugins.on_startup(command=command, dirty=False)
            build(config)
    notes = [record.getMessage() for record in caplog.records if record.levelno == logging.INFO]
    return [hint for hint, words in HINTS.items() for note in notes if words in note]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("command", "name", "options", "expected"),
    [
        ("serve", "fernledger", {"sources": DUMP}, ["names", "prometheus", "history"]),
        ("serve", "grafana", {"sources": DUMP}, ["prometheus", "history"]),
        ("serve", "fernledger", {"sources": DUMP, "edition": "private"}, ["prometheus"]),
        ("serve", "fernledger", SMALL, []),
        ("build", "fernledger", {"sources": DUMP}, ["history"]),
    ],
)
def test_each_hint_is_logged_once_and_only_where_it_applies(command, name, options, expected, tmp_path, caplog):
    write_dump(tmp_path, name)
    config_file = write_site(tmp_path, {}, [{"kubefolio": options}, "kubefolio/gate"])
    assert list_hints(config_file, command, caplog) == expected


@pytest.mark.slow
@pytest.mark.parametrize("command", ["build", "serve"])
def test_a_history_that_exists_needs_no_explanation(command, tmp_path, caplog):
    config_file = write_site(tmp_path, {}, [{"kubefolio": {"sources": DUMP}}, "kubefolio/gate"])
    write_dump(tmp_path, "fernledger")
    build_site(config_file)
    assert "history" not in list_hints(config_file, command, caplog)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("page", "file", "base", "advice"),
    [
        ('--8<-- "parts/count.md"', "parts/count.md", ".", "Macros don't run in snippets"),
        ('--8<-- "count.md"', "parts/count.md", "parts", "Macros don't run in snippets"),
        ("--8<--\nparts/count.md\n--8<--", "parts/count.md", ".", "Macros don't run in snippets"),
        ('--8<-- "parts/count.md"', "docs/parts/count.md", "docs", "Macros don't run in snippets"),
        ("---\nrender_macros: false\n---\n{{ facts.nodes | length }}", "unused.md", ".", "'render_macros: true'"),
        ("{% include 'parts/count.md' %}", "docs/parts/count.md", ".", None),
    ],
)
def test_a_macro_that_did_not_run_is_told_why(page, file, base, advice, tmp_path, caplog):
    (tmp_path / file).parent.mkdir(parents=True, exist_ok=True)
    (tmp_path / file).write_text("Nodes: {{ facts.nodes | length }}\n")
    snippets = {"pymdownx.snippets": {"base_path": [str(tmp_path / base)]}}
    plugins = ["macros", {"kubefolio": SMALL}, "kubefolio/gate"]
    site = build_site(write_site(tmp_path, {"index.md": page}, plugins, markdown_extensions=[snippets]))
    warnings = [message for message in caplog.messages if "as you typed it" in message]
    assert [advice in warning for warning in warnings] == ([True] if advice else [])
    assert ("{{ facts" in (site / "index.html").read_text("utf-8")) == bool(advice)
