"""Read the objects for which an operator runs a program."""

from dataclasses import replace

from kubefolio.facts._values import Body, dotted, mapping, mappings, string
from kubefolio.facts.grouping.operated import OPERATED, Operated
from kubefolio.facts.image import parse_image
from kubefolio.sources.gitops._files.repository import Build, Obj
from kubefolio.sources.gitops._render.known_charts import as_release, find_chart

_IMAGE_PATHS = ("imageName", "image", "baseImage", "dockerImage", "kubernetesConfig.image", "image.repository")
_IMAGE_PARTS = ("image.repository", "image.tag")
_PROGRAM_PATHS = ("image", "env", "template.spec.containers", "podTemplate.spec.containers", "workflowSpec")
_NOT_LASTING = ("Template", "Job", "Run")
"""How the kinds end whose pods run once, or only if something else asks for them."""


def find_operator(obj: Obj) -> Operated | None:
    """Return what an operator makes of an object; None if it runs nothing, like a Grafana that's hosted elsewhere."""
    return None if obj.spec.get("external") else OPERATED.get((obj.group, obj.kind))


def describes_program(obj: Obj) -> bool:
    """Return whether a custom resource has the settings of a program, also if its operator isn't known."""
    if obj.is_delivery or "." not in obj.group:
        return False
    return bool(find_operator(obj)) or any(dotted(obj.spec, path) for path in _PROGRAM_PATHS)


def read_own_pod(obj: Obj) -> Body:
    """Return the specification of the lasting pods of any custom resource, unless it only adjusts an operator's."""
    if "." not in obj.group or obj.kind.endswith(_NOT_LASTING) or obj.spec.keys() & {"image", "version"}:
        return {}
    pod = mapping(dotted(obj.spec, "podTemplate.spec") or dotted(obj.spec, "template.spec"))
    images = [container.get("image") for container in mappings(pod.get("containers"))]
    is_lasting = pod.get("restartPolicy") in (None, "Always")
    return pod if images and all(images) and is_lasting and not find_operator(obj) else {}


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


def name_written_image(obj: Obj) -> str:
    """Return the image with its tag that any custom resource names for a lasting program; empty if there's none."""
    image = string(obj.spec.get("image")) or ":".join(string(dotted(obj.spec, key)) for key in _IMAGE_PARTS)
    return image if parse_image(image).tag and not obj.kind.endswith(_NOT_LASTING) else ""


def expand_database_charts(build: Build) -> Build:
    """Return a build with manifests in place of each chart whose values tell them, like CloudNativePG's `cluster`."""
    objects = list(build.objects)
    others = []
    for chart in build.unrendered:
        bodies = list(find_chart(chart.name).list_objects(as_release(chart, chart.namespace)))
        objects += [Obj(body, "", 0) for body in bodies]
        if not bodies:
            others.append(chart)
    return replace(build, objects=objects, unrendered=others)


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
