"""What `doctor --deploy` says that nginx will block is what Chromium blocks, and its setting allows it."""

from urllib.parse import urlsplit

import pytest
import yaml
from click.testing import CliRunner

from kubefolio.cli import main
from kubefolio.privacy.blocked import find_blocked
from tests.cli.writers.own_site import HOST, write_own_site
from tests.deploy.rendered import render

PAGE = """# Home

![Badge](https://badges.example.net/a.svg) [Only a link](https://links.example.net/) `url(https://code.example.net/a)`

<iframe src="https://videos.example.net/a"></iframe>
<p style="background: url('https://pictures.example.net/a.png')">Text</p>
"""
RECORD = """window.blocked = [];
addEventListener("securitypolicyviolation", event => blocked.push([event.effectiveDirective, event.blockedURI]))"""
LAST = """() => new Promise(done => requestIdleCallback(() => {
  addEventListener("securitypolicyviolation", event => event.blockedURI.includes("last.") && done(blocked.pop()));
  new Image().src = "https://last.example.net/";
}))"""
"""Violations are reported later, but in order: this waits for one more."""


def list_violations(browser, url):
    """Return directive and origin of all that the browser refuses. It reaches nothing beyond loopback."""
    with browser.page() as page:
        page.add_init_script(RECORD)
        page.goto(url)
        page.evaluate(LAST)
        blocked = page.evaluate("blocked")
    return {(directive.removesuffix("-elem"), f"https://{urlsplit(address).netloc}") for directive, address in blocked}


@pytest.mark.usefixtures("own_cache")
def test_the_setting_allows_what_the_browser_blocked(serve_site, browser, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    config = yaml.safe_load(write_own_site(tmp_path)["mkdocs.yml"]) | {"repo_url": "https://github.com/example/notes"}
    config["plugins"].append({"kubefolio": {"look": False, "prefix": "cluster/", "only": ["measures"]}})
    (tmp_path / "mkdocs.yml").write_text(yaml.safe_dump(config))
    (tmp_path / "docs/index.md").write_text(PAGE)
    result = CliRunner().invoke(main, ["build", "--into=www", "--no-strict"])
    assert result.exit_code == 0, result.output
    site = tmp_path / "www/current/site"

    def serve(policy):
        manifests = render("image", contentSecurityPolicy=policy)
        (files,) = (manifest["data"] for manifest in manifests if manifest["kind"] == "ConfigMap")
        (tmp_path / "chart.conf").write_text(files["nginx.conf"])
        return serve_site(tmp_path / "www", tmp_path / "chart.conf").url

    setting = find_blocked(site, HOST, {})
    named = {(directive, source) for directive, sources in setting.items() for source in sources}
    loaded_by_blocked_files = {
        ("font-src", "https://fonts.gstatic.com"),
        ("connect-src", "https://*.google-analytics.com"),
        ("connect-src", "https://*.analytics.google.com"),
    }
    assert named == list_violations(browser, serve({})) | loaded_by_blocked_files
    assert list_violations(browser, serve(setting)) == set()
    assert find_blocked(site, HOST, setting) == {}
