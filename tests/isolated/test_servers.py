"""The servers of this folder themselves."""

import pytest

from tests.isolated.manifests import web_application
from tests.model.manifests import thing
from tests.real.servers.argocd import build_application
from tests.real.servers.etcd import removing_new_objects
from tests.real.servers.network import playing_pods
from tests.real.servers.process import run_tool, wait_until
from tests.real.servers.traefik import build_gateway, build_traefik, running_traefik

WEB = web_application("web", "nginx:1.29")
ROUTES = """
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: web}
spec:
  parentRefs: [{name: traefik, namespace: traefik}]
  hostnames: [gateway.example.net]
  rules: [{backendRefs: [{name: web, port: 80}]}]
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: web}
spec:
  rules:
    - host: ingress.example.net
      http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}
---
apiVersion: traefik.io/v1alpha1
kind: IngressRoute
metadata: {name: web}
spec:
  routes: [{match: "Host(`crd.example.net`)", services: [{name: web, port: 80}]}]
"""


@pytest.mark.parametrize("family", ["-4", "-6"])
def test_every_route_ends_on_loopback(family):
    routes = run_tool(["ip", family, "route", "show", "table", "all"]).splitlines()
    assert [route for route in routes if " dev lo " not in route] == []


def test_new_objects_are_removed_despite_finalizers(cluster):
    middleware = thing("traefik.io/v1alpha1", "Middleware", "passing/kept", {})
    middleware["metadata"]["finalizers"] = ["example.com/never"]
    with removing_new_objects(cluster.server):
        cluster.apply([middleware], "passing")
        cluster.apply(WEB, "passing")
    assert cluster.server.get("/apis/traefik.io/v1alpha1/middlewares")["items"] == []
    assert cluster.pods("passing") == []
    assert len(cluster.server.get("/api/v1/nodes")["items"]) == 3


def test_traefik_serves_what_argo_cd_syncs_from_git(cluster, git, argocd, tmp_path):
    git.commit("homelab", {"web/web.yaml": WEB, "web/routes.yaml": ROUTES})
    cluster.apply([*build_traefik("traefik"), *build_gateway("traefik")])
    cluster.assign_address("traefik", "traefik", "192.168.7.200")
    cluster.apply([build_application("web", git.url("homelab"), "web")])
    with playing_pods([80]), running_traefik(cluster, "traefik", tmp_path) as traefik:
        argocd.wait_for("web", lambda status: status["health"]["status"] == "Healthy", "is healthy")
        hosts = [f"{name}.example.net" for name in ("gateway", "ingress", "crd")]
        wait_until(lambda: all(traefik.get(8000, host).status == 200 for host in hosts), "all routes work")
        (pod,) = cluster.pods("web")
        assert traefik.get(8443, "ingress.example.net", tls=True).data.decode() == pod["status"]["podIP"]
        assert traefik.get(8000, "other.example.net").status == 404
