"""A seeded description of a lopsided home lab, with its past and what its owner keeps private."""

import random
from dataclasses import dataclass, replace
from datetime import UTC, datetime, timedelta

NOW = datetime(2026, 11, 20, 12, tzinfo=UTC)
TIMES = tuple(NOW - timedelta(days=days) for days in (120, 60, 2, 1, 0))
"""The stages of a lab. Git has commits at each of them."""
RECORDED = (2, 3, 4)
"""The stages at which the owner saves a snapshot."""
LAST = RECORDED[-1]
DOMAIN = "ada.example.org"
PROTECTIONS = (
    *("network policy", "Cilium policy", "quota", "disruption budget", "service account", "monitor"),
    *("Velero backup", "VolSync backup", "probes", "non-root user", "privileges", "host path", "limits"),
    *("Pod Security", "certificate", "sealed secret", "external secret", "orphaned policy", "sign-in"),
)
MACHINES = "virtualmachines.kubevirt.io"
INSTANCES = "virtualmachineinstances.kubevirt.io"
"""The kinds that a lab with machines names. Its owner shows the number of the first, and no other count."""


@dataclass(frozen=True)
class Machine:
    """A VirtualMachine, which Git declares, and the instances that its operator makes."""

    name: str
    size: str = "petite"
    """A cell of its row."""
    failure: str = ""
    """The reason why it isn't ready; empty if it is."""
    instances: tuple[str, ...] = ()


@dataclass(frozen=True)
class App:
    """An application. A tuple of five has a value for each stage."""

    name: str
    namespace: str
    images: tuple[str, ...]
    privacy: str = "publish"
    is_listed_by_namespace: bool = False
    """Whether `public.yml` has its namespace instead of its name."""
    workload: str = ""
    chart: str = ""
    chart_versions: tuple[str, ...] = ()
    sidecar: str = ""
    host: str = ""
    path: str = "/"
    port: int = 80
    claim: str = ""
    size_gib: int = 1
    nfs_server: str = ""
    storage_class: str = "nfs"
    uses: str = ""
    """A Service, as `name.namespace`."""
    replicas: int = 1
    memory_mib: int = 128
    node: int = 0
    is_crashing: bool = False
    wave: int = 0
    stages: range = range(5)
    protections: frozenset[str] = frozenset()
    subject: str = "Update the manifests"
    readme: str = "It runs."
    alert: str = ""
    secret: str = "login"
    mount_path: str = "/data"
    share: str = "192.168.7.9:/tank"
    """An NFS share that it mounts without a claim."""
    sub_path: str = ""
    cluster_ip: str = "10.96.0.20"
    time_zone: str = ""
    """That of its CronJob; empty if it has none."""
    certified_host: str = ""
    store: str = ""
    """The bucket of its backups by every tool, from which their names follow; empty if it has none of those."""
    robustness: str = "healthy"
    primary: int = 1
    is_budget_stale: bool = False
    machine: Machine | None = None

    @property
    def objects_name(self):
        """The name of its Deployment, Service and Ingress."""
        return self.workload or self.name


@dataclass(frozen=True)
class Lab:
    """A cluster, and what its owner writes and decides."""

    apps: dict[str, App]
    """By the part that each plays in the twins, since their names vary."""
    nodes: tuple[str, ...]
    deployer: str
    sources: tuple[str, ...]
    decisions: dict[str, str]
    language: str
    hidden_from: int = 0
    """The stage from which `public.yml` hides applications. Before, it publishes them."""
    todo: str = "Ask the neighbour."
    footnote: str = "She has the key."
    draft: str = "Moving house"
    example: str = "nodes.total"
    """The measure in a page's code example."""

    @property
    def kinds(self):
        """The option `kinds`."""
        return [MACHINES, INSTANCES] if any(app.machine for app in self.apps.values()) else []

    def change(self, part, **fields):
        """Return the lab with other values for one application."""
        return replace(self, apps=self.apps | {part: replace(self.apps[part], **fields)})

    def list_apps(self, stage):
        """Return the applications that exist at a stage."""
        return [app for app in self.apps.values() if stage in app.stages]


def tag(repository, *versions):
    """Return an image for each stage. The versions are those of the last stages."""
    return tuple(f"{repository}:{version}" for version in (*[versions[0]] * (5 - len(versions)), *versions))


_APPS = {
    "network": App("cilium", "kube-system", tag("quay.io/cilium/cilium", "v1.17.2", "v1.18.0", "v1.18.0", "v1.18.3")),
    "entrance": App("ingress-nginx", "ingress-nginx", tag("registry.k8s.io/ingress-nginx/controller", "v1.13.0")),
    "database": App("postgres", "databases", tag("postgres", "17.4", "17.5"), claim="postgres", nfs_server="nas-a.lan"),
    "public": App(
        "snaps",
        "snaps",
        tag("ghcr.io/immich-app/immich-server", "v2.7.5", "v2.8.0", "v2.9.0"),
        chart="app-template",
        chart_versions=("4.1.0",) * 5,
        host=f"snaps.{DOMAIN}",
        claim="library",
        nfs_server="nas-b.lan",
        uses="postgres.databases",
    ),
    "neighbour": App("jellyfin", "media", tag("jellyfin/jellyfin", "10.10.7"), host=f"films.{DOMAIN}", claim="films"),
    "retired": App("reader", "reader", tag("freshrss/freshrss", "1.27.0", "1.28.1", "1.28.1"), stages=range(4)),
    "aliased": App("kestrel", "kestrel", tag("grafana/grafana", "12.1.0", "12.2.0"), "alias", claim="data"),
    "second aliased": App("plover", "plover", tag("gitea/gitea", "1.24.0"), "alias", uses="postgres.databases"),
    "hidden": App(
        "loot",
        "loot",
        tag("lscr.io/linuxserver/qbittorrent", "4.6.7", "5.0.4", "5.1.2", "5.1.4"),
        "hide",
        host="swag.lan.example.net",
        claim="data",
        nfs_server="nas-a.lan",
        uses="postgres.databases",
        alert="DiskAlmostFull",
    ),
    "hidden neighbour": App(
        "marmot",
        "media",
        tag("ghcr.io/home-operations/sonarr", "4.0.14", "4.0.15"),
        "hide",
        host=f"marmot.{DOMAIN}",
        claim="marmot",
        uses="jellyfin.media",
    ),
}
_DECISIONS = (
    {"audit": "hide", "commits": "publish", "objects": "publish", "readmes": "publish"},
    {"audit": "publish", "gaps": "publish", "commits": "publish", "objects": "publish", "traffic": "publish"},
    {"audit": "publish"},
)
_SOURCES = (("kubernetes", "gitops"), ("kubernetes", "gitops"), ("gitops",), ("kubernetes",))


def invent_lab(seed):
    """Return a lab. Consecutive seeds take turns in how it's deployed, what's read and what the owner publishes."""
    chance = random.Random(seed)  # noqa: S311
    apps = {}
    for part, app in _APPS.items():
        apps[part] = replace(
            app,
            replicas=chance.choice((1, 1, 1, 2, 5)),
            memory_mib=chance.choice((16, 128, 700, 3000)),
            size_gib=chance.choice((1, 8, 50, 4000)),
            node=chance.choice((0, 1, 1, 1, 2)),
            wave=chance.randrange(-1, 3),
            is_crashing=chance.random() < 0.2,
            protections=frozenset(chance.sample(PROTECTIONS, chance.randrange(6))),
        )
    return Lab(
        apps,
        nodes=("bramble", "medlar", "quince"),
        deployer=("argocd", "flux")[seed % 2],
        sources=_SOURCES[seed % 4],
        decisions=_DECISIONS[seed % 3],
        language="es" if seed % 5 == 4 else "en",
    )
