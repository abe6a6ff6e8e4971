"""A real cluster signs `facts.json`, and a real browser verifies it."""

from __future__ import annotations

import json
import os
import re
import subprocess
import time
from base64 import urlsafe_b64encode
from pathlib import Path

import pytest
import yaml

from kubefolio.privacy.decisions import Choice, Decisions
from kubefolio.privacy.hosts import Publisher
from kubefolio.sources.kubernetes.client import KubernetesSettings
from kubefolio.sources.kubernetes.signing import sign
from kubefolio.support.errors import SourceError
from tests.deploy.rendered import DEPLOY, NAME, render
from tests.forking import forked
from tests.real.conftest import ServeSite, StartPrometheus
from tests.real.servers.chromium import Browser
from tests.real.servers.faults import Answer, reply
from tests.real.servers.faulty import FaultyProxy
from tests.real.servers.kubeclient import ApiServer

ACCOUNT = f"{NAME}/{NAME}"


def samples(now: int) -> str:
    """Return 500 minutes of samples with one failed probe: about 99.8%."""
    lines = [f'probe_success{{instance="shop"}} {int(ago != 99)} {now - 60 * ago}' for ago in range(500, 0, -1)]
    return "\n".join(["# TYPE probe_success gauge", *lines, "# EOF", ""])


def test_a_browser_detects_numbers_changed_after_signing(
    apiserver: ApiServer,
    start_prometheus: StartPrometheus,
    serve_site: ServeSite,
    browser: Browser,
    tmp_path: Path,
) -> None:
    prometheus = start_prometheus(samples(int(time.time())))
    namespace = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": NAME}}
    apiserver.kubectl("apply", "--filename=-", stdin=yaml.safe_dump(namespace))
    rights = [one for one in render("live", sign=True) if "Role" in one["kind"] or one["kind"] == "ServiceAccount"]
    apiserver.kubectl("apply", "--filename=-", stdin=yaml.safe_dump_all(rights))

    kubernetes = {"kubeconfig": str(apiserver.kubeconfig_for(ACCOUNT)), "signed_by": ACCOUNT}
    options = {"sources": {"kubernetes": kubernetes, "prometheus": {"url": prometheus.url, "probes": ["shop"]}}}
    site = {
        "site_name": "Signed",
        "site_url": "http://localhost/",
        "theme": {"name": "material", "font": False},
        "plugins": [{"kubefolio": options}, "kubefolio/gate"],
    }
    (tmp_path / "docs").mkdir()
    (tmp_path / "docs/index.md").write_text("# Home\n")
    (tmp_path / "mkdocs.yml").write_text(yaml.safe_dump(site))
    command = [*forked("kubefolio"), "build", "--into", str(tmp_path / "srv")]
    environment = os.environ | {"KUBEFOLIO_ALIAS_KEY": "k" * 32}
    done = subprocess.run(command, cwd=tmp_path, env=environment, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr[-2000:]

    published = (tmp_path / "srv/current/site").resolve()
    token = json.loads((published / "facts.signature.json").read_text())["statement"]
    with pytest.raises(Exception, match="401"):
        apiserver.raw("GET", "/api", token=token)  # it's a signature, not a key
    nginx = serve_site(tmp_path / "srv", DEPLOY / "chart/nginx.conf")
    with browser.page() as page:
        blocked: list[str] = []
        page.on("console", lambda one: blocked.append(one.text) if one.type == "error" else None)
        page.goto(f"{nginx.url}/evidence/")
        said = page.locator(".kf-signed strong:not(:empty)")
        assert said.inner_text() == "Your browser has just checked it: facts.json is as the cluster signed it."
        facts = published / "facts.json"
        flattering, changes = re.subn(r"99\.(79|80)%", "99.99%", facts.read_text())
        assert changes
        facts.write_text(flattering)
        (published / "facts.json.gz").unlink()
        page.reload()
        assert said.inner_text() == "facts.json isn't what the cluster signed. Don't trust its numbers."
        assert blocked == []


@pytest.mark.parametrize(("host", "others"), [("cluster.home.example", "ask"), ("api.tail0000.ts.net", "publish")])
def test_a_signature_that_would_publish_a_private_address_is_refused(proxy: FaultyProxy, host, others) -> None:
    parts = ({"alg": "RS256", "kid": "one"}, {"iss": f"https://{host}:6443"})
    token = ".".join(urlsafe_b64encode(json.dumps(part).encode()).decode().rstrip("=") for part in parts)
    proxy.faults.set("/default/token$", reply(Answer(201, json.dumps({"status": {"token": f"{token}.c2ln"}}).encode())))
    settings = KubernetesSettings(kubeconfig=str(proxy.kubeconfig), signed_by="default/default")
    with pytest.raises(SourceError, match=re.escape(f"private host {host}. Add it to domains.publish")):
        sign(settings, b"{}", Publisher(Decisions(domains=Choice(others=others))))
    proxy.faults.set("/openid/v1/jwks$", reply(Answer(200, b'{"keys": [{"kid": "one"}]}')))
    signed = sign(settings, b"{}", Publisher(Decisions(domains=Choice(publish=(host,), others=others))))
    assert json.loads(signed)["statement"] == f"{token}.c2ln"
    with pytest.raises(SourceError, match="default/nobody can't create a token"):
        sign(KubernetesSettings(kubeconfig=str(proxy.kubeconfig), signed_by="default/nobody"), b"{}", Publisher())
