"""Applications with requests, limits and volumes, and a week of everything that Prometheus says about their usage."""

from collections import defaultdict
from datetime import timedelta
from random import Random

from msgspec.structs import replace

from benchmarks.facts import NOW
from kubefolio.facts.base import Origin, Reading
from kubefolio.facts.metrics import Point, Series
from kubefolio.facts.past.history import History, State
from kubefolio.measures.promql import BY_ID
from kubefolio.rendering.pages.application.view import build_pages
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.pages.layout import render_page
from tests.model.manifests import deployment, thing

MIB = 2**20
GIB = 2**30


def container(name="app", request=0, limit=0, cores=0, **more):
    """Return a container that requests, and is limited to, so many MiB."""
    requests = ({"memory": f"{request}Mi"} if request else {}) | ({"cpu": str(cores)} if cores else {})
    resources = {"requests": requests, "limits": {"memory": f"{limit}Mi"} if limit else {}}
    return {"name": name, "image": "app:1", "resources": resources, **more}


def list_objects(name, containers, pods=1, gibs=0, namespace=""):
    """Return a Deployment with its pods on the node `ash`, and with a claim of so many GiB."""
    namespace = namespace or name
    spec = {
        "containers": [one for one in containers if "restartPolicy" not in one],
        "initContainers": [one for one in containers if "restartPolicy" in one],
        "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}] if gibs else [],
    }
    objects = [deployment(f"{namespace}/{name}", ready=pods, labels={"app.kubernetes.io/instance": name})]
    objects[0]["spec"]["replicas"] = pods
    objects[0]["spec"]["template"]["spec"] = spec
    owners = [{"kind": "ReplicaSet", "name": f"{name}-5d9c7b8f6", "controller": True}]
    for number in range(pods):
        place = f"{namespace}/{name}-5d9c7b8f6-{number}"
        status = {"phase": "Running"}
        objects.append(thing("v1", "Pod", place, spec | {"nodeName": "ash"}, ownerReferences=owners, status=status))
    if gibs:
        size = {"storage": f"{gibs}Gi"}
        claim = {"resources": {"requests": size}}
        status = {"phase": "Bound", "capacity": size}
        objects.append(thing("v1", "PersistentVolumeClaim", f"{namespace}/data", claim, status=status))
    return objects


def add_week(facts, mibs=None, killed=()):
    """Return the facts with seeded answers to the queries of usage. Every volume has 10 GiB, and is filling.

    Each pod of a Deployment uses up to its `mibs`, or else 250. Those that are `killed` ran out of memory yesterday.
    """
    answers = defaultdict(list)

    def add(query, value, daily=0, noise=0, **labels):
        step_s = BY_ID[query].step_s
        ages = [timedelta(seconds=age) for age in range(BY_ID[query].window_s, -1, -step_s or -1)]
        random = Random(f"{query} {labels}")  # noqa: S311
        values = [value * (1 - noise * random.random()) - daily * (age / timedelta(days=1)) for age in ages]
        points = tuple(Point(NOW - age, value) for age, value in zip(ages, values, strict=True))
        answers[query].append(Series(tuple(sorted(labels.items())), points))

    for node in facts.nodes.known:
        for resource in ("cpu", "memory", "disk", "fullest_disk"):
            add(f"node.{resource}", 0.8, noise=0.5, nodename=node.name)
        add("node.disk_size", 500 * GIB, nodename=node.name)
    pods = defaultdict(list)
    for pod in facts.pods.known:
        pods[pod.namespace, pod.owner.name.rpartition("-")[0]].append(pod)
    for (namespace, name), own in pods.items():
        highest = (mibs or {}).get(name, 250) * MIB
        workload = {"namespace": namespace, "workload": name, "workload_type": "deployment"}
        for resource, amount in (("cpu", highest / 9000 / MIB), ("memory", highest)):
            add(f"workload.{resource}", amount * len(own), noise=0.3, **workload)
            for pod in own:
                add(f"pod.{resource}", amount, noise=0.3, namespace=namespace, pod=pod.name)
        main = own[0].sizes[0].name
        add("container.peaks", highest, container=main, **workload)
        add("container.peaks", highest, container=main, reason="earlier", **workload)
        if name in killed:
            add("container.peaks", NOW.timestamp() - 86400, container=main, reason="OOMKilled", **workload)
    for number, claim in enumerate(facts.volume_claims.known):
        labels = {"namespace": claim.namespace, "persistentvolumeclaim": claim.name}
        used = 7.77 * GIB - 9 * number * MIB
        for query, value in {"used": used, "week": used, "size": 10 * GIB, "resized": 1}.items():
            add(f"volume.{query}", value, daily=(50 + number) * MIB, **labels)
    results = tuple(BY_ID[query].answered(tuple(series)) for query, series in answers.items())
    return replace(facts, queries=Reading(results, Origin("prometheus", "", NOW)))


def record(days_ago):
    """Return a history with the cluster's shares on each of these days, which are 0.9 less a thousandth a day."""
    names = ("cpu.usage", "memory.usage", "disk.usage")
    states = [State(NOW - timedelta(days=age), measures=dict.fromkeys(names, 0.9 - age / 1000)) for age in days_ago]
    return History(sorted(states, key=lambda state: state.at))


def show_application(facts, name, site):
    world = PageData(facts, site)
    (page,) = (page for page in build_pages(world) if page.view.name == name)
    return render_page(page, world).content
