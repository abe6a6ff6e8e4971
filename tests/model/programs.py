"""Manifests that are valid both in Git and on an API server."""

from tests.model.manifests import thing

GIB = 2**30


def request(size):
    return {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": f"{size}Gi"}}}


def route(place, **services):
    """Return an Ingress that leads each host to a Service."""
    rules = []
    for host, service in services.items():
        path = {"path": "/", "pathType": "Prefix", "backend": {"service": {"name": service, "port": {"number": 80}}}}
        rules.append({"host": f"{host}.example.org", "http": {"paths": [path]}})
    return thing("networking.k8s.io/v1", "Ingress", place, {"rules": rules})


def program(place, image, *, host="", size=0, stateful=0, uses="", labels=(), **metadata):
    """Return a workload with its Service, and with a route and volumes if asked. `stateful` counts its pods."""
    name = place.partition("/")[2]
    selector = {"workload": name}
    pod = {"containers": [{"name": "main", "image": image, "env": [{"name": "DB_HOST", "value": uses or "-"}]}]}
    template = {"metadata": {"labels": selector | dict(labels)}, "spec": pod}
    spec = {"selector": {"matchLabels": selector}, "template": template}
    objects = [thing("v1", "Service", place, {"selector": selector, "ports": [{"port": 80}]})]
    if stateful:
        claim = {"metadata": {"name": "data"}, "spec": request(size)}
        spec |= {"replicas": stateful, "serviceName": name, "volumeClaimTemplates": [claim]}
    elif size:
        pod["volumes"] = [{"name": "data", "persistentVolumeClaim": {"claimName": f"{name}-data"}}]
        objects.append(thing("v1", "PersistentVolumeClaim", f"{place}-data", request(size)))
    if host:
        objects.append(route(place, **{host: name}))
    return [thing("apps/v1", "StatefulSet" if stateful else "Deployment", place, spec, **metadata), *objects]


def summarise(applications):
    """Return version, hosts and GiB of each volume, by application."""
    summary = {}
    for application in applications:
        hosts = {host.removesuffix(".example.org") for way in application.ways for host in way.hosts}
        sizes = sorted(claim.requested_bytes // GIB for claim in application.claims)
        assert application.name not in summary
        summary[application.name] = (application.version, " ".join(sorted(hosts)), sizes)
    return summary
