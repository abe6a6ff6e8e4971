"""The Dockerfiles and pipelines that `init --deploy` writes."""

import sys
import tempfile
from contextlib import chdir
from itertools import product
from pathlib import Path

from kubefolio.cli.deploy.writers.pipelines import render_pipelines
from kubefolio.cli.deploy.writers.repository import SiteRepository
from kubefolio.config.settings import Settings

_PLUGINS = {".": "[search]", "notes": "[social, git-revision-date-localized]"}
"""The folder of a site in its repository → its plugins."""
_SNAPSHOTS = {".": "snapshot.json", "notes": "snapshot.age"}


def render_all():
    """Return the files of every way, host and folder, by names such as `github-image-notes-Dockerfile`."""
    files = {}
    ways = ("argocd", "image", "pages", "image-collector", "pages-collector", "own-collector")
    for host, variant, folder in product(("github", "gitlab"), ways, _PLUGINS):
        way, _, collector = variant.partition("-")
        snapshot = "snapshot.age" if collector else _SNAPSHOTS[folder]
        repository = SiteRepository(f"https://{host}.com/me/site", folder, is_gitlab=host == "gitlab")
        with tempfile.TemporaryDirectory() as root:
            site = Path(root, folder)
            site.mkdir(exist_ok=True)
            (site / "mkdocs.yml").write_text(f"plugins: {_PLUGINS[folder]}")
            with chdir(site):
                written = render_pipelines(
                    way, repository, Settings(history="history.jsonl"), snapshot, collects=bool(collector)
                )
        for path, text in written.items():
            if text not in files.values():
                files[f"{host}-{variant}-{repository.slug}-{Path(path).name}"] = text
    return files


if __name__ == "__main__":  # for tools/lint-deploy
    for name, text in render_all().items():
        Path(sys.argv[1], name).write_text(text)
