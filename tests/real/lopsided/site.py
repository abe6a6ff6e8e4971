"""Read a lopsided cluster once, and build sites about it."""

import json
import time

from benchmarks.facts import CORE
from kubefolio.integrations import KINDS
from tests.real.lopsided.clusters import LopsidedCluster
from tests.real.lopsided.samples import list_targets
from tests.real.servers.prometheus import running_prometheus
from tests.real.stacks.samples import write_samples
from tests.real.stacks.site import run

LOOKS = {"ours": {}, "material": {"look": False, "prefix": "cluster/"}}
"""With a prefix, Material keeps its menu beside our pages."""


def build_sites(seed, folder):
    """Return the folder of each look's site. The seed also chooses the language, the edition and the sources."""
    now = int(time.time())
    cluster = LopsidedCluster(seed, now)
    (folder / "docs").mkdir(parents=True)
    (folder / "docs/index.md").write_text('# Lab\n\n{{ portfolio("map") }}\n')
    (folder / "docs/runbook.md").write_text(
        f'# Runbook\n\n{{{{ portfolio("application", name="{cluster.names[0]}") }}}}\n'
    )
    write_dump(cluster.objects, folder / "dump")
    decisions = {"software": "publish", "nodes": "publish", "audit": "hide", "names": {"publish": cluster.names[::2]}}
    (folder / "public.yml").write_text(json.dumps(decisions | {"reference": "publish"}))
    options = {"backups": {"backed_up": cluster.backed_up, "off_cluster": cluster.backed_up[1:]}}
    sources = {"kubernetes": {"dump": "dump"}}
    with running_prometheus(folder / "prometheus", write_samples(list_targets(cluster, seed), now)) as prometheus:
        if seed % 5 != 4:
            sources["prometheus"] = prometheus.url
        _configure(folder, seed, options | {"sources": sources})
        run(folder, "snapshot", "--private", str(folder / "private.json"))
    edition = [] if seed % 4 == 3 else ["--private"]
    for name, look in LOOKS.items():
        _configure(folder, seed, options | look | {"snapshot": "private.json"}, site_dir=name)
        run(folder, "build", "--no-strict", "-d", name, *edition)
    return {name: folder / name for name in LOOKS}


def write_dump(objects, folder):
    """Save objects as kubectl would, with an empty list for each of Kubernetes' own kinds that the cluster lacks."""
    folder.mkdir()
    present = {item["kind"] for item in objects}
    lists = {"all": objects} | {kind.resource: [] for kind in KINDS if kind.name not in present and _is_built_in(kind)}
    for name, items in lists.items():
        (folder / f"{name}.json").write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": items}))


def _is_built_in(kind):
    return not set(kind.groups).isdisjoint(CORE)


def _configure(folder, seed, options, **more):
    theme = {"name": "material", "font": False, "language": "en" if seed % 2 else "es"}
    config = {"site_name": "Lab", "theme": theme, "plugins": [{"kubefolio": options}, "macros", "kubefolio/gate"]}
    (folder / "mkdocs.yml").write_text(json.dumps(config | more))
