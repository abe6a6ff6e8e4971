"""Read the objects for which an operator runs a program."""

from kubefolio.facts.grouping.operated import OPERATED, Operated
from kubefolio.sources.gitops.repository import Body, Obj, dotted, mapping, mappings, string

_IMAGE_PATHS = ("imageName", "image", "dockerImage", "kubernetesConfig.image", "image.repository")


def find_operator(obj: Obj) -> Operated | None:
    """Return what an operator makes of an object; None if it runs nothing, like a Grafana that's hosted elsewhere."""
    return None if obj.spec.get("external") else OPERATED.get((obj.group, obj.kind))


def name_operated_image(obj: Obj) -> str:
    """Return the image that an operator runs for an object, without a tag if that's left to it; empty for others."""
    operated = find_operator(obj)
    if operated is None:
        return ""
    written = [string(dotted(obj.spec, path)) for path in _IMAGE_PATHS]
    containers = mappings(dotted(obj.spec, "deployment.spec.template.spec.containers"))
    written += [string(container.get("image")) for container in containers if container.get("name") == obj.kind.lower()]
    image = next(filter(None, written), operated.image)
    version = string(dotted(obj.spec, operated.version))
    if "/" in version:  # Grafana's may be a whole image
        return version
    return f"{image}:{version}" if version and ":" not in image.rpartition("/")[2] else image


def read_ingress_settings(obj: Obj) -> Body:
    """Return the settings of an operator's object, with its Ingress written as a chart's values would have it."""
    spec = obj.spec
    if obj.kind == "Keycloak":  # the operator makes one unless it's switched off
        address = string(dotted(spec, "hostname.hostname"))
        host = address.rpartition("://")[2].partition("/")[0].partition(":")[0]
        return {"ingress": mapping(spec.get("ingress")) | {"host": host}}
    if obj.kind == "AWX" and string(spec.get("ingress_type")).lower() == "ingress":
        hosts = [entry.get("hostname") for entry in mappings(spec.get("ingress_hosts"))] or [spec.get("hostname")]
        return {"ingress": {"hosts": hosts, "className": spec.get("ingress_class_name")}}
    return spec
