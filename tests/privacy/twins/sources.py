"""The sources of a lab: its Git repository, a stand-in for its API server, and samples for Prometheus."""

import json
import os
import shutil
import subprocess
from collections import defaultdict
from datetime import timedelta

from kubefolio.integrations import KINDS
from tests.privacy.twins.lab import LAST, NOW, TIMES
from tests.privacy.twins.manifests import list_files, name_pods
from tests.real.servers.definitions import plural
from tests.real.servers.faults import Answer, Faults
from tests.real.servers.httpserver import serving

_SERVED = (
    *("apps/v1", "batch/v1", "networking.k8s.io/v1", "storage.k8s.io/v1", "policy/v1", "autoscaling/v2"),
    *("apiextensions.k8s.io/v1", "metrics.k8s.io/v1beta1", "argoproj.io/v1alpha1", "kustomize.toolkit.fluxcd.io/v1"),
    *("cilium.io/v2", "velero.io/v1", "volsync.backube/v1alpha1", "monitoring.coreos.com/v1"),
    *("cert-manager.io/v1", "bitnami.com/v1alpha1", "external-secrets.io/v1", "longhorn.io/v1beta2", "k8up.io/v1"),
    *("postgresql.cnpg.io/v1", "barmancloud.cnpg.io/v1", "kopiur.home-operations.com/v1alpha1"),
)
_KUBEVIRT = "kubevirt.io/v1"


def git(folder, *arguments, at=NOW):
    """Run Git without the settings of this computer, and return its output."""
    environment = os.environ | {"GIT_CONFIG_GLOBAL": os.devnull, "GIT_CONFIG_NOSYSTEM": "1"}
    for role in ("AUTHOR", "COMMITTER"):
        person = {"NAME": "Ada", "EMAIL": "ada@example.org", "DATE": at.isoformat()}
        environment |= {f"GIT_{role}_{key}": value for key, value in person.items()}
    command = ["git", "-C", str(folder), "-c", f"core.excludesFile={os.devnull}", *arguments]
    return subprocess.run(command, env=environment, capture_output=True, text=True, check=True).stdout


def commit_stage(lab, stage, folder):
    """Commit the files of a stage: one commit for the listed applications, and a later one for the hidden ones."""
    for hours, is_hidden in ((5, False), (4, True)):
        apps = [app for app in lab.apps.values() if (app.privacy == "hide") == is_hidden]
        for app in apps:
            shutil.rmtree(folder / "apps" / app.name, ignore_errors=True)
            (folder / "clusters" / "home" / f"{app.name}.yaml").unlink(missing_ok=True)
            for path, text in list_files(lab, app, stage).items() if stage in app.stages else ():
                (folder / path).parent.mkdir(parents=True, exist_ok=True)
                (folder / path).write_text(text)
        git(folder, "add", "-A")
        subject = apps[0].subject if apps else "Tidy up"
        git(folder, "commit", "--allow-empty", "-m", subject, at=TIMES[stage] - timedelta(hours=hours))
    return git(folder, "rev-parse", "HEAD").strip()


def serve_objects(objects):
    """Return a context with the URL of a server that lists objects as the API server does."""
    return serving(answer_with_objects(objects), Faults())


def answer_with_objects(objects):
    """Return a function that answers a request to the API server. Objects are sorted by their names."""
    by_kind = defaultdict(list)
    for one in sorted(objects, key=lambda one: (one["metadata"].get("namespace", ""), one["metadata"]["name"])):
        by_kind[one["apiVersion"], one["kind"]].append(one)
    served = (*_SERVED, _KUBEVIRT) if by_kind[_KUBEVIRT, "VirtualMachine"] else _SERVED
    bodies = {
        "/version": {"gitVersion": "v1.34.6", "major": "1", "minor": "34"},
        "/apis": {"groups": [{"versions": [{"groupVersion": version}]} for version in served]},
        **_serve_machines(by_kind),
    }
    for kind in KINDS:
        for version in {"v1", *_SERVED}.intersection(kind.versions):
            bodies[kind.path(version)] = {"metadata": {}, "items": by_kind[version, kind.name]}

    def ask(request):
        body = bodies.get(request.path.partition("?")[0])
        return Answer(200 if body else 404, json.dumps(body or {}).encode())

    return ask


def _serve_machines(by_kind):
    """Return KubeVirt's discovery and its lists, as Tables, by their paths."""
    columns = [{"name": "Name", "type": "string", "format": "name"}, {"name": "Size", "type": "string"}]
    resources = [{"name": plural(kind), "kind": kind} for kind in ("VirtualMachine", "VirtualMachineInstance")]
    bodies = {
        "/apis/kubevirt.io": {"versions": [{"groupVersion": _KUBEVIRT}]},
        f"/apis/{_KUBEVIRT}": {"resources": resources},
    }
    for resource in resources:
        objects = by_kind[_KUBEVIRT, resource["kind"]]
        rows = [{"cells": [one["metadata"]["name"], one["spec"]["size"]], "object": one} for one in objects]
        bodies[f"/apis/{_KUBEVIRT}/{resource['name']}"] = {"columnDefinitions": columns, "rows": rows}
    return bodies


def _list_series(lab, app):
    """Yield the name, the labels and the value of each series about an application, and how fast it grows."""
    owner, pods = name_pods(app, LAST)
    for number, name in enumerate(pods):
        pod = {"namespace": app.namespace, "pod": name}
        container = pod | {"container": app.objects_name, "node": lab.nodes[(app.node + number) % len(lab.nodes)]}
        yield "kube_pod_owner", pod | {"owner_kind": "ReplicaSet", "owner_name": owner}, 1, 0
        yield "container_memory_working_set_bytes", container, app.memory_mib * 2**20, 1000
        yield "container_cpu_usage_seconds_total", container, 0, app.memory_mib / 30
        yield "kube_pod_container_status_restarts_total", container, 0, int(app.is_crashing)
    if app.claim:
        claim = {"namespace": app.namespace, "persistentvolumeclaim": app.claim}
        yield "kubelet_volume_stats_capacity_bytes", claim, app.size_gib * 2**30, 0
        yield "kubelet_volume_stats_used_bytes", claim, app.size_gib * 2**29, app.size_gib * 2**19
    if app.host:
        probe = {"job": "blackbox", "instance": f"https://{app.host}{app.path}"}
        yield "probe_success", probe, int(not app.is_crashing), 0
    if app.alert:
        yield "ALERTS", {"alertname": app.alert, "alertstate": "firing", "namespace": app.namespace}, 1, 0


def write_samples(lab):
    """Return the samples of the last three days, in the OpenMetrics format."""
    start = int((NOW - timedelta(days=3)).timestamp())
    lines = []
    every = [series for app in lab.list_apps(LAST) for series in _list_series(lab, app)]
    for name, labels, first, growth in sorted(every, key=lambda series: series[0]):
        selector = ",".join(f'{key}="{value}"' for key, value in labels.items())
        lines += (f"{name}{{{selector}}} {first + growth * step} {start + 300 * step}\n" for step in range(865))
    return "".join((*lines, "# EOF\n"))
