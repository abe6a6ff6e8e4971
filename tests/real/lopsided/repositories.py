"""Lopsided GitOps repositories: many ways in with long names, and an ApplicationSet that prefixes every name."""

import json
from random import Random

import yaml

from tests.model.manifests import deployment, service, thing
from tests.real.lopsided.clusters import GATEWAY_API
from tests.real.lopsided.site import LOOKS
from tests.real.stacks.site import run

_URL = "https://git.example.org/lab.git"
_NAMESPACES = ("media", "home-automation", "observability")
_NAMES = ("quiz", "ledger-importer", "notification-reconciliation-worker")
_GATEWAYS = ("edge", "envoy-internal", "internal-gateway-of-the-home-network")
_ZONES = ("internet", "network", "unknown")


def build_sites(folder, ways_in, applications):
    """Return the folder of each look's site, built from Git alone. Each zone has up to `ways_in` gateways."""
    gateways = name_gateways(ways_in)
    write_repository(folder / "repository", gateways, applications)
    (folder / "docs").mkdir()
    (folder / "docs/index.md").write_text("# Lab\n")
    options = {
        "sources": {"gitops": "repository"},
        "only": ["architecture", "applications"],
        "network": "The home network and everybody on the family's VPN",
        "exposure": {zone: [f"gateway/edge/{name}" for name in gateways[zone]] for zone in _ZONES[:2]},
    }
    theme = {"name": "material", "font": False, "language": "en" if ways_in % 2 else "es"}
    for name, look in LOOKS.items():
        config = {"site_name": "Lab", "theme": theme, "plugins": [{"kubefolio": options | look}]}
        (folder / "mkdocs.yml").write_text(json.dumps(config))
        run(folder, "build", "--no-strict", "--private", "-d", str(folder / name))
    return {name: folder / name for name in LOOKS}


def name_gateways(ways_in):
    """Return the names of each zone's gateways."""
    return {zone: [f"{_GATEWAYS[number % 3]}-{zone}{number}" for number in range(ways_in)] for zone in _ZONES}


def write_repository(folder, gateways, applications):
    """Save the manifests of the gateways, and of a number of applications."""
    random = Random(applications)  # noqa: S311  # no secret
    listener = {"name": "http", "protocol": "HTTP", "port": 80, "allowedRoutes": {"namespaces": {"from": "All"}}}
    spec = {"gatewayClassName": "envoy", "listeners": [listener]}
    every = [thing(GATEWAY_API, "Gateway", f"edge/{name}", spec) for names in gateways.values() for name in names]
    files = {"set.yaml": [_build_application_set()], "apps/edge/gateways/all.yaml": every}
    for number in range(applications):
        place = f"{random.choice(_NAMESPACES)}/{random.choice(_NAMES)}{number}"
        objects = [deployment(place), service(place, ports=[{"port": 80}])]
        if number % 4 < len(_ZONES):
            objects.append(_build_route(place, random.choices(gateways[_ZONES[number % 4]], k=3)))
        files[f"apps/{place}/all.yaml"] = objects
    for path, objects in files.items():
        (folder / path).parent.mkdir(parents=True, exist_ok=True)
        (folder / path).write_text(yaml.safe_dump_all(objects))


def _build_route(place, gateways):
    name = place.partition("/")[2]
    spec = {
        "parentRefs": [{"name": gateway, "namespace": "edge"} for gateway in sorted(set(gateways))],
        "hostnames": [f"{name}.lab.example.org"],
        "rules": [{"backendRefs": [{"name": name, "port": 80}]}],
    }
    return thing(GATEWAY_API, "HTTPRoute", place, spec)


def _build_application_set():
    template = {
        "metadata": {"name": "attic-{{path[1]}}-{{path.basename}}"},
        "spec": {
            "source": {"repoURL": _URL, "path": "{{path}}"},
            "destination": {"name": "in-cluster", "namespace": "{{path[1]}}"},
        },
    }
    generators = [{"git": {"repoURL": _URL, "directories": [{"path": "apps/*/*"}]}}]
    spec = {"generators": generators, "template": template}
    return thing("argoproj.io/v1alpha1", "ApplicationSet", "argocd/attic", spec)
