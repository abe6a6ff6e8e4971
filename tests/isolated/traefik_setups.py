"""Seeded random set-ups of Traefik: one or two instances, and one route for each application, valid or not."""

import random
from dataclasses import dataclass

from tests.model.manifests import thing
from tests.real.servers.traefik import build_traefik

NAMES = [f"app{letter}" for letter in "abcdefghij"]
PORTS = {"web": (80, 8000), "websecure": (443, 8443), "extra": (444, 9443)}
AUTH_ADDRESS = "10.244.250.9"
TRAEFIK = "traefik.io/v1alpha1"
GATEWAY = "gateway.networking.k8s.io/v1"
LAN = {"ipAllowList": {"sourceRange": ["192.168.0.0/16"]}}
FILE = {"http": {"middlewares": {"lan": LAN, "headers": {"headers": {"frameDeny": True}}}}}
MIDDLEWARES = {
    "lan": LAN,
    "all": {"ipAllowList": {"sourceRange": ["0.0.0.0/0"]}},
    "auth": {"forwardAuth": {"address": f"http://{AUTH_ADDRESS}/"}},
    "safe.headers": {"headers": {"frameDeny": True}},
    "https": {"redirectScheme": {"scheme": "https"}},
    "chained-auth": {"chain": {"middlewares": [{"name": "all"}, {"name": "auth"}]}},
    "chained-lan": {"chain": {"middlewares": [{"name": "lan"}]}},
    "foreign": {"chain": {"middlewares": [{"name": "auth", "namespace": "shared"}]}},
    "circle": {"chain": {"middlewares": [{"name": "circle"}]}},
    "plugin": {"plugin": {"bouncer": {"enabled": True}}},
}
CHOSEN = {"tier": "edge"}


@dataclass(frozen=True)
class Door:
    """A port of one of Traefik's Services."""

    namespace: str
    service: str
    entry_point: str
    address: str
    """Empty for a ClusterIP."""


def build_applications():
    """Yield what all set-ups have in common."""
    for name in (*NAMES, "shared"):
        yield thing("v1", "Namespace", f"/{name}")
        yield thing(TRAEFIK, "MiddlewareTCP", f"{name}/lan", LAN, labels=CHOSEN)
        for middleware, spec in MIDDLEWARES.items():
            yield thing(
                TRAEFIK, "Middleware", f"{name}/{middleware}", spec, labels={} if middleware == "all" else CHOSEN
            )
    for name in NAMES:
        labels = {"app": name}
        pod = {"metadata": {"labels": labels}, "spec": {"containers": [{"name": "app", "image": f"acme/{name}:1"}]}}
        ports = [{"name": "http", "port": 80}]
        alias = {"type": "ExternalName", "externalName": f"{name}.{name}.svc.cluster.local", "ports": ports}
        yield thing("apps/v1", "Deployment", f"{name}/{name}", {"selector": {"matchLabels": labels}, "template": pod})
        yield thing("v1", "Service", f"{name}/{name}", {"selector": labels, "ports": ports})
        yield thing("v1", "Service", f"{name}/alias", alias)


class Setup:
    """The objects of one seed."""

    def __init__(self, seed, file):
        """Take the path where the file provider finds `FILE`."""
        self.random = random.Random(seed)  # noqa: S311
        self.file = file
        self.instances = [f"{name}{seed}" for name in ("one", "two")[: self.random.choice([1, 2])]]
        self.objects = []
        self.doors = []
        self.arguments = {}
        for namespace in self.instances:
            self._add_instance(namespace)
        self.hosts = {name: f"{name}.example.{self.random.choice(['com', 'com', 'org'])}" for name in NAMES}
        builders = [self._build_ingress, self._build_ingress_route, self._build_http_route] * 4 + [
            self._build_tcp_route
        ]
        self.routes = {name: self.random.choice(builders)(name) for name in NAMES}
        self.objects += self.routes.values()
        for name, route in self.routes.items():
            if "example" not in str(route["spec"] | {"tls": None}):  # it takes any host, also a public one
                self.hosts[name] = f"{name}.example.com"

    def _chance(self, share):
        return self.random.random() < share

    def _usually(self, usual, *others, share=0.85):
        return usual if self._chance(share) else self.random.choice(others)

    def _choose_arguments(self, namespace):
        watched = ",".join([namespace, "shared", *self.random.sample(NAMES, 7)])
        shares = {
            "providers.kubernetescrd": 1,
            f"providers.kubernetesingress.ingressendpoint.publishedservice={namespace}/traefik": 1,
            f"providers.kubernetesgateway.labelselector=instance={namespace}": 0.95,
            f"providers.kubernetescrd.ingressClass={namespace}": 0.25,
            f"providers.kubernetesingress.ingressClass={namespace}": 0.5,
            "providers.kubernetescrd.allowCrossNamespace=true": 0.5,
            "providers.kubernetescrd.allowExternalNameServices=true": 0.5,
            "providers.kubernetesingress.allowExternalNameServices=true": 0.5,
            "providers.kubernetescrd.labelSelector=tier in (edge)": 0.15,
            "providers.kubernetesingress.labelSelector=tier=edge": 0.15,
            f"providers.kubernetescrd.namespaces={watched}": 0.1,
            f"providers.kubernetesingress.namespaces={watched}": 0.1,
            f"providers.kubernetesgateway.namespaces={watched}": 0.1,
            f"providers.file.filename={self.file}": 0.5,
            "core.defaultRuleSyntax=v2": 0.15,
            "entryPoints.websecure.http.tls=true": 0.8,
            "entryPoints.websecure.asDefault=true": 0.3,
            "entryPoints.web.http.redirections.entryPoint.to=websecure": 0.2,
            "entryPoints.extra.http.middlewares=shared-lan@kubernetescrd": 0.3,
            "entryPoints.websecure.http.middlewares=shared-chained-auth@kubernetescrd": 0.15,
            "log.level=DEBUG": 1,
            "log.format=json": 1,
        }
        return [f"--{argument}" for argument, share in shares.items() if self._chance(share)]

    def _add_instance(self, namespace):
        self.arguments[namespace] = self._choose_arguments(namespace)
        *objects, service = build_traefik(namespace, arguments=self.arguments[namespace], ports=PORTS)
        self.objects += objects
        self._add_service(f"{namespace}/traefik", service["spec"]["selector"], ["web", "websecure"])
        if self._chance(0.8):
            entry_point = self._usually("extra", "websecure")
            self._add_service(f"{namespace}/side", service["spec"]["selector"], [entry_point])
        allowed = {"namespaces": {"from": "All"}}
        listeners = [
            {"name": name, "protocol": "HTTP", "port": PORTS[name][1], "allowedRoutes": allowed}
            for name in ("web", "extra")
        ]
        gateway_class = {"controllerName": "traefik.io/gateway-controller"}
        self.objects += [
            thing(
                "networking.k8s.io/v1", "IngressClass", f"/{namespace}", {"controller": "traefik.io/ingress-controller"}
            ),
            thing(GATEWAY, "GatewayClass", f"/{namespace}", gateway_class, labels={"instance": namespace}),
            thing(GATEWAY, "Gateway", f"{namespace}/main", {"gatewayClassName": namespace, "listeners": listeners}),
        ]

    def _add_service(self, place, selector, entry_points):
        network = self._usually(self.random.choice(["203.0.113", "192.168.7"]), "", share=0.9)
        address = f"{network}.{200 + len(self.doors)}" if network else ""
        ports = []
        for name in entry_points:
            port, on_pod = PORTS[name]
            ports.append(
                {"name": self._usually(name, f"port{port}"), "port": port, "targetPort": self._usually(name, on_pod)}
            )
            self.doors.append(Door(*place.split("/"), name, address))
        spec = {"type": "LoadBalancer" if address else "ClusterIP", "selector": selector, "ports": ports}
        self.objects.append(thing("v1", "Service", place, spec))

    def _choose_entry_points(self):
        return self._usually(self.random.sample(list(PORTS), self.random.randrange(3)), ["absent"], share=0.95)

    def _choose_middlewares(self):
        names = [*MIDDLEWARES, "absent", "auth", "chained-auth"]
        return self.random.sample(names, self.random.choice([0, 0, 0, 1, 1, 2]))

    def _choose_class(self, usual):
        return self._usually(usual, *self.instances, "", "traefik", "absent", share=0.7)

    def _build_ingress(self, name):
        port = self._usually({"number": 80}, {"name": "http"}, {"number": 81})
        backend = {"service": {"name": self._usually(name, "alias", share=0.9), "port": port}}
        rule = {"http": {"paths": [{"path": f"/{name}", "pathType": "Prefix", "backend": backend}]}}
        rule["host"] = self._usually(self.hosts[name], "", self.hosts[name].replace(name, "*"))
        middlewares = []
        for middleware in self._choose_middlewares():
            plain = f"{self._usually(name, 'shared')}-{middleware}".replace(".", "-")
            middlewares.append(self._usually(f"{plain}@kubernetescrd", plain, "lan@file", "headers@file"))
        options = {
            "entrypoints": ",".join(self._choose_entry_points()),
            "middlewares": ",".join(middlewares),
            "tls": self._usually("", "true"),
        }
        annotations = {f"traefik.ingress.kubernetes.io/router.{key}": value for key, value in options.items() if value}
        spec = {"rules": [rule], "tls": self._usually([], [{"hosts": [self.hosts[name]]}])}
        class_name = self._choose_class(self.random.choice(self.instances))
        if class_name and self._chance(0.85):
            spec["ingressClassName"] = class_name
        elif class_name:
            annotations["kubernetes.io/ingress.class"] = class_name
        labels = self._usually(CHOSEN, {})
        return thing("networking.k8s.io/v1", "Ingress", f"{name}/{name}", spec, annotations=annotations, labels=labels)

    def _choose_match(self, name):
        host = self.hosts[name]
        return self._usually(
            f"Host(`{host}`)",
            f"Host(`{host}`, `www.{host}`)",
            f'(Host("{host}") || Host("www.{host}")) && !Path(`/admin`)',
            f"Host(`{host}`) && ClientIP(`192.168.0.0/16`)",
            f"Host(`{host}`) && ClientIP(`192.168.0.0/16`) || Host(`{host}`) && Method(`GET`)",
            f"Host(`{host}`) && PathRegexp(`^/`)",
            f"Hosts(`{host}`)",
            f"PathPrefix(`/{name}`)",
            "HostRegexp(`^(www-)?{}$`)".format(host.replace(".", r"\.")),
            f"HostRegexp(`{{name:{name}}}{host.removeprefix(name)}`)",
            share=0.5,
        )

    def _build_ingress_route(self, name):
        middlewares = []
        for middleware in self._choose_middlewares():
            others = [
                {"name": middleware, "namespace": "shared"},
                {"name": f"{name}-auth@kubernetescrd"},
                {"name": "lan@file"},
            ]
            middlewares.append(self._usually({"name": middleware}, *others, share=0.7))
        service = {"name": self._usually(name, "alias", share=0.9), "namespace": name, "port": 80}
        if service["name"] == name:
            service["port"] = self._usually(80, "http", 81)
        services = [service, *self._usually([], [{"name": "absent", "port": 80}], share=0.95)]
        rule = {"match": self._choose_match(name), "services": services, "middlewares": middlewares}
        return self._build_own_kind("IngressRoute", name, rule, has_tls=self._chance(0.3))

    def _build_tcp_route(self, name):
        middlewares = [{"name": middleware} for middleware in self.random.choice([[], ["lan"], ["auth"]])]
        rule = {
            "match": f"HostSNI(`{self.hosts[name]}`)",
            "services": [{"name": name, "namespace": name, "port": 80}],
            "middlewares": middlewares,
        }
        return self._build_own_kind("IngressRouteTCP", name, rule, has_tls=True)

    def _build_own_kind(self, kind, name, rule, *, has_tls):
        spec = {"entryPoints": self._choose_entry_points(), "routes": [rule]}
        if has_tls:
            spec["tls"] = {}
        if class_name := self._choose_class(""):
            spec["ingressClassName"] = class_name
        return thing(TRAEFIK, kind, f"{self._usually(name, 'shared')}/{name}", spec, labels=self._usually(CHOSEN, {}))

    def _build_http_route(self, name):
        parent = {"namespace": self.random.choice(self.instances), "name": "main"}
        if section := self._usually("", "web", "web", "extra", "extra", "absent", share=0.5):
            parent["sectionName"] = section
        extensions = [
            {"group": "traefik.io", "kind": "Middleware", "name": middleware}
            for middleware in self._choose_middlewares()
        ]
        rule = {
            "matches": [{"path": {"value": f"/{name}"}}],
            "filters": [{"type": "ExtensionRef", "extensionRef": extension} for extension in extensions],
            "backendRefs": [
                {
                    "name": self._usually(name, "alias", share=0.95),
                    "namespace": name,
                    "port": self._usually(80, 81, share=0.9),
                }
            ],
        }
        spec = {"parentRefs": [parent], "hostnames": self._usually([self.hosts[name]], []), "rules": [rule]}
        return thing(GATEWAY, "HTTPRoute", f"{self._usually(name, 'shared', share=0.95)}/{name}", spec)
