"""A public preview that other computers can open serves no file with a finding."""

from urllib.error import HTTPError
from urllib.request import urlopen

import pytest
import yaml

from tests.engines.sites import SmallSite
from tests.real.servers.preview import serve
from tests.real.test_serve_saves import save

LEAK = "10.9.8.7"
ADDRESSES = ("nas/", "search/search_index.json", "notes.txt", "no-such-page", "livereload/x")


def read_all(preview):
    """Return every answer that may have the page's text or title, also the error pages."""
    answers = []
    for address in ADDRESSES:
        try:
            with urlopen(preview.url + address, timeout=60) as answer:
                answers.append(answer.read())
        except HTTPError as error:
            with error:
                answers.append(error.read())
    return b"".join(answers).decode()


@pytest.mark.parametrize("flags", [(), ("--dirty",)])
def test_a_page_is_withheld_while_it_has_a_finding(tmp_path, flags):
    site = SmallSite(tmp_path)
    site.configure()
    config = yaml.safe_load(site.read("mkdocs.yml"))
    site.write("mkdocs.yml", yaml.safe_dump(config | {"site_url": "", "plugins": ["search", config["plugins"][0]]}))
    site.write("docs/nas.md", f"# NAS\n\nIt's at {LEAK}.\n")
    site.write("docs/notes.txt", LEAK)

    with serve(tmp_path, "mkdocs", "serve", *flags, host="192.168.7.1") as preview:

        def wait_for(text):
            def is_shown():
                assert LEAK not in read_all(preview)
                return text in preview.read("nas/")

            preview.wait_until(is_shown)

        wait_for("Not shown")
        assert "Home" in preview.read("")
        for mistake in (f"# NAS\n\nIt's at {LEAK}.\n", f"# NAS at {LEAK}\n\nThe title is in every menu.\n"):
            save(preview, "nas.md", "# NAS\n\nIt's in the attic.\n")
            wait_for("attic")
            save(preview, "nas.md", mistake)
            wait_for("Not shown")
