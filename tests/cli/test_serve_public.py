"""`kubefolio serve`, with and without `--public`."""

import re
import subprocess
import time
from contextlib import contextmanager
from functools import partial

import pytest
import urllib3

from tests.engines.sites import SmallSite
from tests.forking import forked

pytestmark = pytest.mark.real


def read_page(url):
    return urllib3.request("GET", url, timeout=60, retries=8).data.decode()


@contextmanager
def serving_checks(site, *options):
    """Yield a function that returns the Checks page."""
    command = [*forked("kubefolio"), "serve", "--port=0", "-C", site.folder, *options]
    with subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, text=True) as server:
        try:
            address = next(filter(None, (re.search(r"Open (http://\S+)", line) for line in server.stdout)))[1]
            yield partial(read_page, f"{address}/checks/")
        finally:
            server.terminate()


@pytest.fixture
def site(tmp_path):
    site = SmallSite(tmp_path)
    site.configure(only=["checks"])
    site.write("public.yml", "audit: hide\n")
    return site


def test_the_private_site_has_the_audit_and_names_the_public_preview(site):
    with serving_checks(site) as read:
        page = read()
    assert "for every application" in page
    assert "<code>kubefolio serve --public</code>" in page


def test_the_public_preview_follows_the_owners_decisions(site):
    with serving_checks(site, "--public") as read:
        assert "keeps these checks private" in read()
        assert "noindex" not in read()
        deadline = time.monotonic() + 60
        while "Volumes are backed up" not in read():
            assert time.monotonic() < deadline
            site.write("public.yml", "audit: hide\nprotections: [backups]\n")  # the watcher may start after the page
            time.sleep(2)
