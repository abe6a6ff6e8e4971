"""Sites that combine the most used plugins and features of Material. None of them uses the network."""

from __future__ import annotations

import os
import subprocess
from collections.abc import Iterable
from copy import deepcopy
from dataclasses import dataclass, field
from pathlib import Path

import yaml
from bs4 import BeautifulSoup

from kubefolio.support.files import package_path
from kubefolio.support.mermaid import LIBRARY, read_mermaid
from tests.engines.sites import Outcome, SmallSite
from tests.forking import forked
from tests.scenarios.small_example import SMALL, write_small_example


@dataclass(frozen=True)
class Feature:
    """What an owner adds to a site, and what then shows."""

    effects: list[tuple[str, str]]
    """A built file, and a CSS selector that matches in it. `{ours}` is the folder of the generated pages."""
    config: dict = field(default_factory=dict)
    files: dict[str, str | bytes] = field(default_factory=dict)
    script: tuple[str, str] | None = None
    """The file and the name of a script that the build asks the owner to accept."""


def _text(selector: str, text: str) -> str:
    return f"{selector}:-soup-contains('{text}')"


_RACK = "guides/rack/index.html"
_APPLICATION = "{ours}applications/immich/index.html"
_PAGES = {
    "docs/index.md": "# Home\n\nHello.\n",
    "docs/guides/index.md": "# Guides\n\nHow things are done.\n",
    "docs/guides/rack.md": "---\ntags: [Metalwork, Cooling]\n---\n# Rack\n\nIt stands in the cellar.\n",
}
_PICTURE = '<svg xmlns="http://www.w3.org/2000/svg" width="90" height="90"><circle cx="45" cy="45" r="40"/></svg>'
_DIAGRAM = "# Flow\n\n```mermaid\ngraph LR\n  Router --> Switch\n```\n"
_FENCE = {"name": "mermaid", "class": "mermaid"}
_MODULE = '''def spin(speed: int) -> None:
    """Spin the fans.

    Args:
        speed: Turns per minute.
    """
'''
_GENERATOR = """import mkdocs_gen_files

with mkdocs_gen_files.open("parts.md", "w") as page:
    page.write("# Parts")
"""
_BLOCKS = """{% extends "base.html" %}
{% block analytics %}<meta name="visit-counter">{% endblock %}
{% block content %}{{ super() }}<p id="remark">Leave a remark</p>{% endblock %}
"""
_LANGUAGES = [{"locale": "en", "name": "English", "default": True}, {"locale": "es", "name": "Español"}]

FEATURES = {
    "search": Feature([(_RACK, "form input")], {"plugins": ["search"]}),
    "meta": Feature(
        [(_RACK, "meta[content='From the folder']")],
        {"plugins": ["meta"]},
        {"docs/guides/.meta.yml": "description: From the folder\n"},
    ),
    "tags": Feature(
        [(_RACK, _text("a[href$='tag:metalwork']", "Metalwork")), ("tags/index.html", _text("article li a", "Rack"))],
        {"plugins": ["tags"]},
        {"docs/tags.md": "# Tags\n\n<!-- material/tags -->\n"},
    ),
    "git-revision-date-localized": Feature(
        [(_RACK, _text("article span", "March 4, 2026"))],
        {"plugins": [{"git-revision-date-localized": {"enable_creation_date": True}}]},
    ),
    "edit link": Feature(
        [(_RACK, "a[href$='/edit/main/docs/guides/rack.md']")],
        {
            "repo_url": "https://git.example.org/notes",
            "edit_uri": "edit/main/docs/",
            "theme": {"features": ["content.action.edit"]},
        },
    ),
    "blocks": Feature(
        [(page, part) for page in (_RACK, _APPLICATION) for part in ("meta[name=visit-counter]", "#remark")],
        {"theme": {"custom_dir": "overrides"}},
        {"overrides/main.html": _BLOCKS},
    ),
    "document$": Feature(
        [(_RACK, "script[src*=own]")],
        {"extra_javascript": ["own.js"]},
        {"docs/own.js": "const { body } = document\ndocument$.subscribe(() => body.classList.add('subscribed'))\n"},
    ),
    "include-markdown": Feature(
        [("safety/index.html", _text("strong", "Unplug it"))],
        {"plugins": ["include-markdown"]},
        {"docs/safety.md": '# Safety\n\n{% include-markdown "../warning.md" %}\n', "warning.md": "**Unplug it**\n"},
    ),
    "macros": Feature(
        [("power/index.html", _text("p", "230 V"))],
        {"plugins": ["macros"]},
        {
            "docs/power.md": "# Power\n\n{{ volts() }} V\n",
            "main.py": "def define_env(env):\n    env.macro(lambda: 230, 'volts')\n",
        },
    ),
    "glightbox": Feature(
        [("photo/index.html", "a.glightbox img")],
        {"plugins": ["glightbox"]},
        {"docs/photo.md": "# Photo\n\n![A fan](fan.svg)\n", "docs/fan.svg": _PICTURE},
    ),
    "panzoom": Feature(
        [("flow/index.html", ".panzoom-box .mermaid")],
        {"plugins": ["panzoom"], "markdown_extensions": [{"pymdownx.superfences": {"custom_fences": [_FENCE]}}]},
        {"docs/flow.md": _DIAGRAM},
        script=("flow/index.html", "an attribute that runs a script"),
    ),
    "redirects": Feature(
        [("shelf/index.html", "link[href$='guides/rack/']"), ("apps/index.html", "link[href$='applications/']")],
        {
            "plugins": [
                {
                    "redirects": {
                        "redirect_maps": {"shelf.md": "guides/rack.md", "apps.md": "{ours}applications/index.md"}
                    }
                }
            ]
        },
    ),
    "awesome-pages": Feature(
        [(_RACK, _text("nav", "Workshop"))], {"plugins": ["awesome-pages"]}, {"docs/guides/.pages": "title: Workshop\n"}
    ),
    "minify": Feature(
        [(_APPLICATION, "link[href*='own.min']")],
        {
            "plugins": [{"minify": {"minify_html": True, "minify_css": True, "css_files": ["own.css"]}}],
            "extra_css": ["own.css"],
        },
        {"docs/own.css": "body {\n  order: 7;\n}\n"},
    ),
    "autorefs": Feature(
        [("links/index.html", "a[href$='guides/rack/#rack']")],
        {"plugins": ["autorefs"]},
        {"docs/links.md": "# Links\n\nSee [the rack][rack].\n"},
    ),
    "mkdocstrings": Feature(
        [("api/index.html", _text(".doc-function:not(:has([class^=kf-]))", "Turns per minute"))],
        {"plugins": [{"mkdocstrings": {"handlers": {"python": {"paths": ["src"]}}}}]},
        {"docs/api.md": "# API\n\nFor {{ facts.nodes | length }} nodes.\n\n::: fans\n", "src/fans.py": _MODULE},
    ),
    "gen-files": Feature(
        [("parts/index.html", _text("h1", "Parts"))],
        {"plugins": [{"gen-files": {"scripts": ["generate.py"]}}]},
        {"generate.py": _GENERATOR},
    ),
    "literate-nav": Feature(
        [(_RACK, _text("nav a", "The cabinet"))],
        {"plugins": ["literate-nav"]},
        {"docs/guides/SUMMARY.md": "- [](index.md)\n- [The cabinet](rack.md)\n"},
    ),
    "section-index": Feature([("index.html", "nav a[href='guides/']")], {"plugins": ["section-index"]}),
    "mike": Feature(
        [(_RACK, _text("#__config", "mike"))],
        {"plugins": ["mike"], "extra": {"version": {"provider": "mike"}}},
        {"docs/versions.json": '[{"version": "1.0", "title": "1.0", "aliases": []}]'},
    ),
    "print-site": Feature(
        [("print_page/index.html", _text("p", "in the cellar")), ("print_page/index.html", ".kf-apps")],
        {"plugins": ["print-site"]},
    ),
    "mermaid2": Feature(
        [("flow/index.html", "div.mermaid")],
        {"plugins": [{"mermaid2": {"javascript": f"own/{LIBRARY}"}}]},
        {"docs/flow.md": _DIAGRAM, f"docs/own/{LIBRARY}": read_mermaid()[LIBRARY]},
        script=("flow/index.html", "sha256-*"),
    ),
    "monorepo": Feature(
        [("garden/index.html", _text("h1", "Sensors"))],
        {
            "plugins": ["monorepo"],
            "nav": ["index.md", "guides/rack.md", "blog/index.md", {"Garden": "!include garden/mkdocs.yml"}],
        },
        {
            "garden/mkdocs.yml": "site_name: garden\nnav: [index.md]\n",
            "garden/docs/index.md": "# Sensors\n",
            "docs/blog/index.md": "# Blog\n",
        },
    ),
    "blog": Feature(
        [("blog/index.html", _text("article a", "Fans")), ("blog/2026/03/02/fans/index.html", "time")],
        {"plugins": ["blog"]},
        {"docs/blog/index.md": "# Blog\n", "docs/blog/posts/fans.md": "---\ndate: 2026-03-02\n---\n# Fans\n\nQuiet.\n"},
    ),
    "rss": Feature(
        [(_RACK, "link[href$='feed_rss_created.xml']")],
        {"plugins": [{"rss": {"use_material_social_cards": False}}], "site_description": "About a cellar"},
    ),
    "social": Feature(
        [(_RACK, "meta:nth-child(1 of [property='og:image'])[content$='social/guides/rack.png']")],
        {"plugins": [{"social": {"cards_include": ["guides/rack.md", "*immich*"]}}]},
        {  # with a font in its cache, it downloads none
            f".cache/plugin/social/fonts/Roboto/{style}.ttf": package_path(
                "theme/assets/fonts/geist-latin.woff2"
            ).read_bytes()
            for style in ("Regular", "Bold")
        },
    ),
    "offline": Feature(
        [("index.html", "a[href$='applications/index.html']")],
        {"plugins": ["offline"], "extra": {"polyfills": ["iframe-worker.js"]}},
        {"docs/iframe-worker.js": "// Without a file of this name, pages load one from a CDN.\n"},
    ),
    "i18n": Feature(
        [
            (f"es/{_RACK}", _text("h1", "Armario")),
            (_APPLICATION, "a[hreflang=es][href$='es/{ours}applications/immich/']"),
            (f"es/{_APPLICATION}", "a[hreflang=en][href$='../{ours}applications/immich/']"),
        ],
        {"plugins": [{"i18n": {"languages": _LANGUAGES}}]},
        {"docs/guides/rack.es.md": "# Armario\n"},
    ),
}
SITES = {
    "handbook": (
        *("search", "meta", "tags", "git-revision-date-localized", "edit link", "blocks", "document$"),
        *("awesome-pages", "include-markdown", "macros", "glightbox", "panzoom", "redirects", "minify"),
    ),
    "reference": (
        *("search", "autorefs", "mkdocstrings", "gen-files", "literate-nav", "section-index"),
        *("macros", "mike", "mermaid2", "print-site"),
    ),
    "journal": ("search", "blog", "tags", "social", "rss", "monorepo"),
    "bilingual": ("search", "i18n"),
}
"""The features of each site, in the order of its plugins."""


def write_site(folder: Path, features: Iterable[str], *, look: bool, **options) -> SmallSite:
    """Write and commit a site with these features, followed by our plugins with these options."""
    config = {
        "site_name": "Notes",
        "site_url": "https://notes.example.org/",
        "theme": {"name": "material", "font": False},
    }
    files = dict(_PAGES)
    exempt = []
    for name in features:
        _merge(config, deepcopy(FEATURES[name].config))
        files |= FEATURES[name].files
        if script := FEATURES[name].script:
            file, value = script
            exempt.append({"file": file, "kind": "script", "value": value, "reason": f"It's from {name}"})
    ours = SMALL | {
        "look": look,
        "prefix": find_prefix(look=look),
        "only": ["applications", "evidence", "measures", "data"],
    }
    _merge(config, {"plugins": [{"kubefolio": ours | options}, {"kubefolio/gate": {"exempt": exempt}}]})
    config["plugins"].sort(key=lambda plugin: plugin == "print-site")  # it warns unless it's the last
    files["mkdocs.yml"] = yaml.safe_dump(config).replace("{ours}", find_prefix(look=look))
    for path, content in files.items():
        (folder / path).parent.mkdir(parents=True, exist_ok=True)
        (folder / path).write_bytes(content.encode() if isinstance(content, str) else content)
    write_small_example(folder, with_metrics=True)
    commit_all(folder)
    return SmallSite(folder)


def find_prefix(*, look: bool) -> str:
    """Return the folder of the generated pages."""
    return "" if look else "cluster/"


def _merge(config: dict, added: dict) -> None:
    for name, value in added.items():
        if isinstance(value, dict):
            _merge(config.setdefault(name, {}), value)
        elif isinstance(value, list):
            config.setdefault(name, []).extend(value)
        else:
            config[name] = value


def commit_all(folder: Path) -> None:
    """Commit the files of a folder, with a fixed date."""
    dates = dict.fromkeys(("GIT_AUTHOR_DATE", "GIT_COMMITTER_DATE"), "2026-03-04T12:00:00Z")
    git = ["git", "-c", "user.name=Ada", "-c", "user.email=ada@example.org", "-c", "commit.gpgsign=false"]
    for arguments in (["init"], ["add", "."], ["commit", "-m", "Start"]):
        subprocess.run([*git, *arguments], cwd=folder, env=os.environ | dates, check=True, capture_output=True)


def build(site: SmallSite, *arguments: str) -> Outcome:
    """Build a site in a process of its own, since several plugins patch MkDocs."""
    command = [*forked("kubefolio"), "build", *arguments]
    process = subprocess.run(command, cwd=site.folder, capture_output=True, text=True, check=False)
    return Outcome(process.returncode, process.stdout + process.stderr)


def find_missing(built: Path, feature: str, *, look: bool) -> list[str]:
    """Return the effects of a feature that a built site lacks."""
    missing = []
    for effect in FEATURES[feature].effects:
        path, selector = (part.replace("{ours}", find_prefix(look=look)) for part in effect)
        file = built / path
        if not (file.is_file() and BeautifulSoup(file.read_text("utf-8"), "html.parser").select_one(selector)):
            missing.append(f"{path}: {selector}")
    return missing
