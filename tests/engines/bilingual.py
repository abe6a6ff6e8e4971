"""A site below a sub-path, in two languages, with a blog whose posts have other addresses in each."""

from __future__ import annotations

from pathlib import Path

import yaml

from tests.engines.sites import SmallSite
from tests.scenarios.small_example import SMALL, write_small_example

URL = "https://ana.example.org/homelab/"
POST = "---\ndate: 2026-09-0{}\n{}---\n# {}\n\nText.\n"
PAGES = {
    "index.md": "# Home\n\n[The network](network.md), [a note](blog/posts/tunnel.md), [3](measure:nodes.total)\n",
    "network.md": "# Network\n\nA tunnel.\n",
    "network.es.md": "# Configuración de la red\n\nEsta red está tras un túnel & tiene métricas. Sin autenticacion.\n",
    "solo.es.md": "# Solo en español\n",
    "blog/index.md": "# Notes\n",
    "blog/posts/tunnel.md": POST.format(1, "categories: [Networks]\n", "My tunnel: why & how"),
    "blog/posts/tunnel.es.md": POST.format(1, "categories: [Redes]\n", "Mi túnel: ¿por qué?"),
    "blog/posts/disks.md": POST.format(2, "slug: disks\n", "Three disks"),
    "blog/posts/disks.es.md": POST.format(3, "", "Tres discos"),
    "blog/posts/untranslated.md": POST.format(4, "", "Only `kubectl` - in English"),
    "blog/posts/draft.md": POST.format(5, "draft: true\n", "Not yet"),
}


def build_bilingual(folder: Path, engine: str, blog: dict[str, object], **options: object) -> Path:
    """Build it strictly, and return the folder of the result."""
    site = SmallSite(folder, engine)
    plugins = [
        "search",
        {"blog": blog},
        {"kubefolio": {"engine": engine, "portfolio": {"name": "Ana"}, **SMALL, **options}},
        {"kubefolio/languages": {"also": ["es"]}},
        "kubefolio/gate",
    ]
    config = {"site_name": "Ana", "site_url": URL, "theme": {"name": "material", "font": False}, "plugins": plugins}
    site.write("mkdocs.yml", yaml.safe_dump(config))
    site.write("mkdocs.es.yml", "INHERIT: mkdocs.yml\ntheme:\n  language: es\n")
    write_small_example(folder, with_metrics=True)
    for path, text in PAGES.items():
        site.write(f"docs/{path}", text)
    site.succeed("build")
    return folder / "site"
