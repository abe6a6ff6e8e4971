"""A site without a person: the map as its home page, and the cluster's pages. `kubefolio try` shows one, too."""

import re
from collections.abc import Collection, Mapping
from typing import get_args

from kubefolio.rendering.components.links import PageName

_HOME = """\
---
title: Home
description: What runs on the cluster, and who can reach it.
prose: false
---

<section class="kf-in kf-top">
<h1 class="kf-hidden">{{ config.site_name | e }}</h1>
{{ portfolio("map") }}
</section>
"""
_MENU = ("architecture", "applications", "metrics", "dependencies", "reliability", "delivery", "checks")


def without_person(starter: Mapping[str, str], left_out: Collection[str] = ()) -> dict[str, str]:
    """Return a new site's files without profile, CV, projects and notes, and without some generated pages."""
    files = {path: text for path, text in starter.items() if not re.fullmatch(r"docs/.*\.md", path)}
    files["docs/index.md"] = _HOME
    files.pop("public.yml", None)  # a team may want its audit published, so its builds ask
    pages = [name for name in get_args(PageName) if name not in left_out]
    menu = "".join(f"      - {name}/index.md\n" for name in _MENU if name in pages)
    config = _replace_block(files["mkdocs.yml"], "- blog", "")
    config = _replace_block(config, "portfolio", f"      only: [{', '.join(pages)}]\n" if left_out else "")
    files["mkdocs.yml"] = _replace_block(config, "nav", f"nav:\n  - Cluster:\n      - index.md\n{menu}")
    return files


def _replace_block(config: str, key: str, replacement: str) -> str:
    """Replace a key of the starter's YAML, with the comment line above it and all that's indented below it."""
    block = rf"^(?: *#.*\n)?( *){re.escape(key)}:\n(?:\1 .*\n)*"
    return re.sub(block, replacement, config, count=1, flags=re.MULTILINE)
