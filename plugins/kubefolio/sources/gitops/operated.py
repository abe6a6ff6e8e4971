"""Read the objects for which an operator runs a program."""

from kubefolio.facts.grouping.operated import OPERATED, Operated
from kubefolio.sources.gitops.repository import Obj, dotted, mappings, string

_IMAGE_PATHS = ("imageName", "image", "dockerImage", "kubernetesConfig.image")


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
    return f"{image}:{version}" if version and ":" not in image else image
