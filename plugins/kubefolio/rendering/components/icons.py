"""Icons of products by name; initials if there's no icon."""

from __future__ import annotations

import re
from functools import lru_cache

from markupsafe import Markup

from kubefolio.model.software import our_software, read_rows
from kubefolio.privacy.aliases import if_public
from kubefolio.rendering.components.encode import encode, fill

FOLDER = "assets/icons/"
"""URL of the icons, from the root of the site; the files are in the package's `assets/icons/`."""
OTHERS = {
    **dict.fromkeys(("ansible", "codeberg", "containerd", "debian", "docker", "fedora", "git", "github", "gitlab"), ""),
    **dict.fromkeys(("helm", "k3s", "kubernetes", "linux", "mastodon", "bluesky", "python", "sqlite", "ubuntu"), ""),
    **dict.fromkeys(("stackoverflow", "terraform", "talos"), ""),
    "mail": "mail",
    "email": "mail",
    "kustomize": "kubernetes",
    "rke2": "rancher",
    "mkdocs": "materialformkdocs",
}
"""Names that aren't in the software catalogue → icon; empty if the icon has the same name."""

_USED = {icon or name for name, icon in OTHERS.items()} | {row.icon for row in read_rows()}
SLUGS = dict.fromkeys(sorted(_USED - {""}))
"""All icons that `find_slug` can return; a test checks that each is bundled."""


@lru_cache(maxsize=4096)
def icon_for(name: str) -> Markup:
    """Return the icon of a product or an application, however its name is spelt, or a box with its initials."""
    slug = find_slug(name)
    if slug:
        return fill('<span class="kf-icon kf-icon--{}" aria-hidden="true"></span>', slug)
    return fill(
        '<span class="kf-icon kf-icon--letters" aria-hidden="true" data-search-exclude>{}</span>',
        encode(_letters(name)),
    )


def find_slug(name: str) -> str:
    """Return the name of an icon for a product, by its full name or its first words; empty if there is none."""
    words = re.findall(r"[a-z0-9]+", name.lower())
    first = next(iter(words), "")
    if first in OTHERS:
        return OTHERS[first] or first
    software = our_software().of_beginning(name)
    return software.icon if software else name if name in SLUGS else ""


def _letters(name: str) -> str:
    """Return the initials of a name's first two words. Two letters of one word could spell another: "No notes"."""
    words: list[str] = re.findall(r"[^\W_]+", if_public(name) or "Private")
    return "".join(word[0] for word in words[:2]).upper() or "?"


def is_icon(path: str) -> bool:
    """Return whether a generated file is an icon. A site that doesn't show an icon needn't have it."""
    return FOLDER in path and path.endswith(".svg")


def icon_rules() -> str:
    return "\n".join(f'.kf-icon--{slug} {{ --kf-icon: url("icons/{slug}.svg"); }}' for slug in SLUGS)
