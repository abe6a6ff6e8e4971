"""The objects of one application in the benchmark's cluster. Its number decides which parts it has."""

from __future__ import annotations

import json
from collections.abc import Iterator, Sequence
from random import Random
from typing import Literal

from benchmarks.manifests import (
    DAY_S,
    GATEWAY,
    NOW_S,
    Meta,
    Object,
    build_conditions,
    build_cron_job,
    build_deployment,
    build_object,
    build_service,
    build_stateful_set,
    build_volume,
    format_time,
    hash_text,
)

Layout = Literal["mixed", "shared", "separate"]
"""Which applications share a namespace. In `mixed`, half of them share one, and the others share their team's."""

SHARED_NAMESPACE = "production"
GATEWAY_CONTROLLER = "traefik.io/gateway-controller"
LOAD_BALANCER = {"loadBalancer": {"ingress": [{"ip": "10.0.9.1"}]}}
_SYLLABLES = [consonant + vowel for consonant in "bdfgklmnprstvz" for vowel in "aeiou"]
_STRIDE = 9_176_549
"""Has no factor in common with the number of syllables, so no word comes twice."""
_ROLES = ("api", "web", "service", "gateway", "importer", "portal", "backend")
_TEAM_SIZE = 20
_FEWEST_AUTOSCALED = 2
_DATA_MOUNT = {"name": "data", "mountPath": "/data"}


def name_of(number: int) -> str:
    """Return the name of an application."""
    return f"{_invent_word(number)}-{_ROLES[number % len(_ROLES)]}"


def namespace_of(number: int, layout: Layout) -> str:
    """Return the namespace of an application."""
    if layout == "separate":
        return name_of(number)
    return _team_of(number) if layout == "mixed" and number % 2 else SHARED_NAMESPACE


def _team_of(number: int) -> str:
    return f"team-{_invent_word(90_000 + number // _TEAM_SIZE)}"


def _invent_word(number: int) -> str:
    rest = (number + 1) * _STRIDE
    syllables = []
    for _ in range(4):
        rest, index = divmod(rest, len(_SYLLABLES))
        syllables.append(_SYLLABLES[index])
    return "".join(syllables)


class Application:
    """A web server from a Helm chart. Some also have a volume, a worker, Redis, a CronJob or a public host."""

    def __init__(self, number: int, layout: Layout, nodes: Sequence[str]) -> None:
        """Take the names of the nodes on which its pods may run."""
        self._number = number
        self._layout = layout
        self._nodes = nodes
        self._dice = Random(number)  # noqa: S311  # the same cluster every time
        self._name = name_of(number)
        self._version = ".".join(str(self._dice.randint(1, highest)) for highest in (4, 40, 9))
        self._image = f"registry.example.org/{_team_of(number)}/{self._name}:{self._version}"
        self._server = self._name_component("server")._replace(name=self._name)

    def build(self) -> list[Object]:
        """Return its objects, and the Argo CD Application that delivers them."""
        objects = [*self._build_server(), *self._build_helpers(), *self._build_policies(), *self._build_routes()]
        if self._number % 5 in (0, 1, 2):
            objects += self._build_ingress()
        namespaced = [item for item in objects if "namespace" in item["metadata"]]
        resources = [self._track(item) for item in namespaced if "ownerReferences" not in item["metadata"]]
        return [*objects, self._build_delivery(resources)]

    def _is_one_in(self, period: int, offset: int = 0) -> bool:
        return self._number % period == offset

    def _name_component(self, component: str) -> Meta:
        labels = {
            "app.kubernetes.io/name": self._name,
            "app.kubernetes.io/instance": self._name,
            "app.kubernetes.io/component": component,
            "app.kubernetes.io/version": self._version,
            "app.kubernetes.io/managed-by": "Helm",
            "helm.sh/chart": f"{self._name}-{self._version}",
            "team": _team_of(self._number),
        }
        return Meta(f"{self._name}-{component}", namespace_of(self._number, self._layout), labels)

    def _build_server(self) -> Iterator[Object]:
        meta = self._server
        spec = self._build_server_spec()
        replicas = self._dice.choice((1, 2, 2, 2, 3, 3, 6))
        if self._is_one_in(7):
            replicas = 1
            claim = meta.derive("data")
            spec["volumes"].append({"name": "data", "persistentVolumeClaim": {"claimName": claim.name}})
            spec["containers"][0]["volumeMounts"].append(_DATA_MOUNT)
            yield from build_volume(claim)
        elif self._is_one_in(3):
            spread = {"maxSkew": 1, "topologyKey": "topology.kubernetes.io/zone", "labelSelector": meta.selector}
            spread["whenUnsatisfiable"] = "DoNotSchedule" if self._is_one_in(9) else "ScheduleAnyway"
            spec["topologySpreadConstraints"] = [spread]
        yield from build_deployment(meta, spec, replicas, self._nodes)
        yield from self._build_scaling(replicas)
        yield build_service(meta, 80, serial=2 * self._number + 1)
        yield build_object("v1", "ServiceAccount", meta)
        monitor = {"selector": meta.selector, "endpoints": [{"port": "metrics"}]}
        yield build_object("monitoring.coreos.com/v1", "ServiceMonitor", meta, monitor)
        yield self._build_credentials()

    def _build_scaling(self, replicas: int) -> Iterator[Object]:
        if replicas > 1:
            budget = {"maxUnavailable": 1, "selector": self._server.selector}
            status = {"expectedPods": replicas, "currentHealthy": replicas, "disruptionsAllowed": 1}
            yield build_object("policy/v1", "PodDisruptionBudget", self._server, budget, status)
        if replicas > _FEWEST_AUTOSCALED:
            target = {"apiVersion": "apps/v1", "kind": "Deployment", "name": self._name}
            scaling = {"minReplicas": _FEWEST_AUTOSCALED, "maxReplicas": 10, "scaleTargetRef": target}
            status = {"currentReplicas": replicas, "desiredReplicas": replicas}
            yield build_object("autoscaling/v2", "HorizontalPodAutoscaler", self._server, scaling, status)

    def _build_credentials(self) -> Object:
        meta = self._server.derive("credentials")
        spec = {
            "secretStoreRef": {"kind": "ClusterSecretStore", "name": "vault"},
            "target": {"name": meta.name},
            "dataFrom": [{"extract": {"key": f"{meta.namespace}/{self._name}"}}],
        }
        return build_object("external-secrets.io/v1", "ExternalSecret", meta, spec, build_conditions("Ready"))

    def _build_helpers(self) -> Iterator[Object]:
        if self._is_one_in(3, offset=1):
            replicas = self._dice.randint(1, 3)
            yield from build_deployment(self._name_component("worker"), self._build_pod_spec(), replicas, self._nodes)
        if self._is_one_in(3, offset=2):
            hour = "*" if self._is_one_in(4) else "3"
            schedule = f"{self._number % 60} {hour} * * *"
            yield from build_cron_job(self._name_component("cleanup"), self._build_pod_spec(), schedule, self._nodes)
        if self._is_one_in(5):
            meta = self._name_component("redis")
            redis = self._build_container("redis", "docker.io/library/redis:7.4.1") | {"volumeMounts": [_DATA_MOUNT]}
            yield from build_stateful_set(meta, {"containers": [redis]}, self._nodes)
            yield build_service(meta, 6379, serial=2 * self._number + 2)

    def _build_server_spec(self) -> Object:
        spec = self._build_pod_spec()
        (main,) = spec["containers"]
        probe = {"httpGet": {"path": "/healthz", "port": 8080}, "periodSeconds": 10}
        main |= {"ports": [{"name": "http", "containerPort": 8080}], "livenessProbe": probe, "readinessProbe": probe}
        if not self._is_one_in(3):
            spec["containers"].append(self._build_container("logs", "cr.fluentbit.io/fluent/fluent-bit:3.2.4"))
        if self._is_one_in(4):
            spec["initContainers"] = [self._build_container("migrate", self._image) | {"env": main["env"]}]
        return spec

    def _build_pod_spec(self) -> Object:
        volumes: list[Object] = [
            {"name": "config", "configMap": {"name": f"{self._name}-config"}},
            {"name": "keys", "secret": {"secretName": f"{self._name}-keys"}},
            {"name": "tmp", "emptyDir": {}},
        ]
        main = self._build_container("app", self._image) | {
            "env": list(self._list_variables()),
            "envFrom": [{"configMapRef": {"name": f"{self._name}-env"}}],
            "volumeMounts": [{"name": one["name"], "mountPath": f"/etc/{self._name}/{one['name']}"} for one in volumes],
        }
        return {
            "serviceAccountName": self._name,
            "imagePullSecrets": [{"name": "registry"}],
            "volumes": volumes,
            "containers": [main],
        }

    def _list_variables(self) -> Iterator[Object]:
        """Yield settings, the addresses of up to three earlier applications, and keys of a Secret."""
        values = ("true", "30s", "info", "-Xmx512m -XX:+UseG1GC", f"/var/lib/{self._name}")
        for index in range(self._dice.randint(8, 30)):
            yield {"name": f"{_invent_word(index).upper()}_SETTING", "value": self._dice.choice(values)}
        dependencies = min(self._number, self._dice.randint(0, 3))
        for other in self._dice.sample(range(self._number), dependencies):
            url = f"http://{name_of(other)}.{namespace_of(other, self._layout)}.svc.cluster.local"
            yield {"name": f"{_invent_word(other).upper()}_URL", "value": url}
        for key in ("db_password", "api_key", "client_secret"):
            reference = {"name": f"{self._name}-credentials", "key": key}
            yield {"name": key.upper(), "valueFrom": {"secretKeyRef": reference}}
        if self._is_one_in(5):
            yield {"name": "REDIS_HOST", "value": f"{self._name}-redis"}

    def _build_container(self, name: str, image: str) -> Object:
        """Return a container. One in five has no limit, and one in three no security context."""
        mib = self._dice.choice((64, 128, 256, 512))
        resources = {"requests": {"cpu": self._dice.choice(("10m", "50m", "100m", "250m")), "memory": f"{mib}Mi"}}
        if self._dice.randrange(5):
            resources["limits"] = {"memory": f"{2 * mib}Mi"}
        container: Object = {"name": name, "image": image, "resources": resources}
        if self._dice.randrange(3):
            container["securityContext"] = {
                "runAsNonRoot": True,
                "allowPrivilegeEscalation": False,
                "capabilities": {"drop": ["ALL"]},
                "readOnlyRootFilesystem": self._dice.choice((True, False)),
            }
        return container

    def _build_policies(self) -> Iterator[Object]:
        peers = [
            {"namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "traefik"}}},
            {"podSelector": {"matchLabels": {"team": _team_of(self._number)}}},
        ]
        for direction, side in (("ingress", "from"), ("egress", "to")):
            rule = {side: peers, "ports": [{"port": 8080, "protocol": "TCP"}]}
            spec = {"podSelector": self._server.selector, "policyTypes": [direction.title()], direction: [rule]}
            yield build_object("networking.k8s.io/v1", "NetworkPolicy", self._server.derive(direction), spec)

    def _build_routes(self) -> Iterator[Object]:
        yield self._build_route(self._server, f"{self._name}.int.example.org", "/")
        if self._is_one_in(3):
            yield self._build_route(self._server.derive("shared"), "api.example.org", f"/{self._name}")

    def _build_route(self, meta: Meta, host: str, path: str) -> Object:
        gateway = {"name": "internal", "namespace": "traefik"}
        match = {"path": {"type": "PathPrefix", "value": path}}
        rule = {"matches": [match], "backendRefs": [{"name": self._name, "port": 80}]}
        spec = {"parentRefs": [gateway], "hostnames": [host], "rules": [rule]}
        parent = build_conditions("Accepted", "ResolvedRefs")
        parent |= {"parentRef": gateway, "controllerName": GATEWAY_CONTROLLER}
        return build_object(f"{GATEWAY}/v1", "HTTPRoute", meta, spec, {"parents": [parent]})

    def _build_ingress(self) -> Iterator[Object]:
        host = f"{self._name}.example.org"
        tls = self._server.derive("tls")
        backend = {"service": {"name": self._name, "port": {"number": 80}}}
        paths = [{"path": path, "pathType": "Prefix", "backend": backend} for path in ("/", "/api")]
        ingress = {
            "ingressClassName": "traefik",
            "tls": [{"hosts": [host], "secretName": tls.name}],
            "rules": [{"host": host, "http": {"paths": paths}}],
        }
        yield build_object("networking.k8s.io/v1", "Ingress", self._server, ingress, LOAD_BALANCER)
        issuer = {"kind": "ClusterIssuer", "name": "letsencrypt"}
        certificate = {"secretName": tls.name, "dnsNames": [host], "issuerRef": issuer}
        status = build_conditions("Ready") | {"notAfter": format_time(NOW_S + 60 * DAY_S)}
        yield build_object("cert-manager.io/v1", "Certificate", tls, certificate, status)

    def _track(self, item: Object) -> Object:
        """Annotate an object as Argo CD does, and return its entry in the Application's status."""
        group, _, version = item["apiVersion"].rpartition("/")
        kind = item["kind"]
        namespace = item["metadata"]["namespace"]
        name = item["metadata"]["name"]
        item["metadata"]["annotations"] = {
            "argocd.argoproj.io/tracking-id": f"{self._name}:{group}/{kind}:{namespace}/{name}",
            "kubectl.kubernetes.io/last-applied-configuration": json.dumps({"spec": item.get("spec")}),
        }
        return {"group": group, "version": version, "kind": kind, "namespace": namespace, "name": name}

    def _build_delivery(self, resources: list[Object]) -> Object:
        source = {"repoURL": "https://git.example.org/me/infra", "path": f"apps/{self._name}", "targetRevision": "main"}
        history = []
        for index, days in enumerate(range(30, 0, -3)):
            revision = hash_text(f"{self._name} {index}")[:40]
            deployed_at = format_time(NOW_S - days * DAY_S - self._number * 60)
            history.append({"id": index, "revision": revision, "deployedAt": deployed_at, "source": source})
        spec = {
            "project": _team_of(self._number),
            "source": source,
            "destination": {"server": "https://kubernetes.default.svc", "namespace": self._server.namespace},
            "syncPolicy": {"automated": {"selfHeal": True, "prune": True}},
        }
        status = {
            "sync": {"status": "OutOfSync" if self._is_one_in(25) else "Synced", "revision": history[-1]["revision"]},
            "health": {"status": "Degraded" if self._is_one_in(50) else "Healthy"},
            "resources": resources,
            "history": history,
            "reconciledAt": format_time(NOW_S),
        }
        delivery = build_object("argoproj.io/v1alpha1", "Application", Meta(self._name, "argocd"), spec, status)
        delivery["metadata"]["annotations"] = {"argocd.argoproj.io/sync-wave": str(self._number // _TEAM_SIZE % 10)}
        return delivery
