"""Helm releases with ordinary names, and a new site for them."""

import os
import pty
import re
import select
import subprocess

import yaml

from benchmarks.facts import read_objects
from kubefolio.cli.setup.writers.starter import Answers, build_starter, write_starter
from kubefolio.facts.snapshot import write_snapshot
from tests.engines.sites import SmallSite
from tests.forking import forked
from tests.model.manifests import deployment, labels, service, thing

DOMAIN = "hollowpine.net"


def release(name, namespace="apps", host="", **images):
    """Return a release with a Deployment for each image, and an Ingress to the first one."""
    marks = {
        "labels": labels(managed_by="Helm", instance=name),
        "annotations": {"meta.helm.sh/release-name": name, "meta.helm.sh/release-namespace": namespace},
    }
    workloads = {f"{name}-{part}": image for part, image in images.items()} or {name: f"ghcr.io/ada/{name}:1.0.0"}
    first = next(iter(workloads))
    objects = [deployment(f"{namespace}/{workload}", image, **marks) for workload, image in workloads.items()]
    objects.append(service(f"{namespace}/{first}", ports=[{"port": 80}]))
    if host:
        path = {"path": "/", "backend": {"service": {"name": first, "port": {"number": 80}}}}
        spec = {"rules": [{"host": f"{host}.{DOMAIN}", "http": {"paths": [path]}}]}
        status = {"loadBalancer": {"ingress": [{"ip": "1.1.1.1"}]}}
        objects.append(thing("networking.k8s.io/v1", "Ingress", f"{namespace}/{first}", spec, status=status, **marks))
    return objects


def read_releases(*releases):
    objects = [item for of_release in releases for item in of_release]
    namespaces = sorted({item["metadata"]["namespace"] for item in objects} - {""})
    return read_objects([*objects, *(thing("v1", "Namespace", f"/{name}") for name in namespaces)])


def install(site, *releases):
    write_snapshot(read_releases(*releases), site.folder.parent / "private.json")


def start_site(folder, *releases, **names):
    """Return the site that `init` writes, with a published domain and these choices for names."""
    site = SmallSite(folder / "website")
    write_starter(build_starter(Answers("Ada", "https://ada.example.org/", snapshot="../private.json")), site.folder)
    decisions = {"software": "publish", "audit": "hide", "domains": {"publish": [DOMAIN]}, "names": names}
    site.write("public.yml", yaml.safe_dump(decisions))
    install(site, *releases)
    return site


def run_in_terminal(site, command, answers=None, **variables):
    """Return the output of a command. A question gets the answer whose key it has, or else its default."""
    ours, theirs = pty.openpty()
    environment = os.environ | {"TERM": "dumb", "COLUMNS": "500"} | variables
    arguments = [*forked("kubefolio"), command, "-C", str(site.folder)]
    shown = ""
    answered = 0
    with subprocess.Popen(arguments, stdin=theirs, stdout=theirs, stderr=theirs, env=environment) as child:
        os.close(theirs)
        while select.select([ours], [], [], 120)[0]:
            try:
                shown += os.read(ours, 65536).decode(errors="replace")
            except OSError:  # the process ended
                break
            if re.search(r"\? \[\w+\]  $", shown[answered:]):
                answer = next((text for key, text in (answers or {}).items() if key in shown[answered:]), "")
                answered = len(shown)
                os.write(ours, f"{answer}\n".encode())
        child.kill()
    os.close(ours)
    return " ".join(re.sub(r"\x1b\[[0-9;]*[A-Za-z]", "", shown).split())
