"""Read custom resources for which an operator runs pods, such as a CloudNativePG Cluster."""

from dataclasses import replace

from kubefolio.facts.grouping.idle import is_setting
from kubefolio.facts.grouping.operated import OPERATED, Operated
from kubefolio.facts.image import parse_image
from kubefolio.facts.values import Body, dotted, mapping, mappings, string
from kubefolio.sources.gitops.files.repository import Obj, RenderedFolder
from kubefolio.sources.gitops.render.known_charts import as_release, find_chart

_IMAGE_PATHS = ("imageName", "image", "baseImage", "dockerImage", "kubernetesConfig.image", "image.repository")
_IMAGE_PARTS = ("image.repository", "image.tag")
_PROGRAM_PATHS = (
    "image", "env", "deployment.image", "template.spec.containers", "podTemplate.spec.containers", "workflowSpec",
)  # fmt: skip
_NOT_LASTING = ("Template", "Job", "Run")
"""Endings of custom kinds whose pods run once or only on demand, as in WorkflowTemplate or PipelineRun."""
_OF_OTHERS = ("Parameters", "Config", "Configuration", "Class")
"""Endings of custom kinds that set the image or variables of pods which another object starts."""


def find_operator(obj: Obj) -> Operated | None:
    """Return the image and Services that a known operator makes for a custom resource; None if it runs nothing."""
    return None if obj.spec.get("external") else OPERATED.get((obj.group, obj.kind))


def describes_program(obj: Obj) -> bool:
    """Return whether a custom resource runs a program: its operator is known, or it has a field like `image`."""
    if obj.is_delivery or "." not in obj.group:
        return False
    return bool(find_operator(obj)) or any(dotted(obj.spec, path) for path in _PROGRAM_PATHS)


def is_lasting_program(obj: Obj) -> bool:
    """Return whether a custom resource describes a program that runs by itself, unlike a template or a single run."""
    is_for_others = obj.kind.endswith(_OF_OTHERS) or is_setting(obj.group, obj.kind)
    return describes_program(obj) and not (is_for_others or obj.kind.endswith(_NOT_LASTING))


def read_own_pod(obj: Obj) -> Body:
    """Return the pod spec in an unknown custom resource, if it's complete and long-running; else an empty mapping."""
    if "." not in obj.group or obj.kind.endswith(_NOT_LASTING) or obj.spec.keys() & {"image", "version"}:
        return {}
    pod = mapping(dotted(obj.spec, "podTemplate.spec") or dotted(obj.spec, "template.spec"))
    images = [container.get("image") for container in mappings(pod.get("containers"))]
    is_lasting = pod.get("restartPolicy") in (None, "Always")
    is_complete = images and all(images)
    return pod if is_complete and is_lasting and not find_operator(obj) else {}


def name_operated_image(obj: Obj) -> str:
    """Return the image that a known operator runs for a custom resource, with the tag if one is set; else ""."""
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
    """Return the tagged image in any custom resource's `spec.image`; empty without one, or for kinds like jobs."""
    image = string(obj.spec.get("image")) or ":".join(string(dotted(obj.spec, key)) for key in _IMAGE_PARTS)
    return image if parse_image(image).tag and not obj.kind.endswith(_NOT_LASTING) else ""


def expand_database_charts(build: RenderedFolder) -> RenderedFolder:
    """Return a build with charts like CloudNativePG's `cluster` replaced by the objects that their values imply."""
    objects = list(build.objects)
    others = []
    for chart in build.unrendered:
        bodies = list(find_chart(chart.name).list_objects(as_release(chart, chart.namespace)))
        objects += [Obj(body, "", 0) for body in bodies]
        if not bodies:
            others.append(chart)
    return replace(build, objects=objects, unrendered=others)


def read_ingress_settings(obj: Obj) -> Body:
    """Return a custom resource's spec; if its host is named apart from its route, both in the shape of Helm values."""
    spec = obj.spec
    if obj.kind == "Keycloak":  # the operator makes one unless it's switched off
        address = string(dotted(spec, "hostname.hostname"))
        host = address.rpartition("://")[2].partition("/")[0].partition(":")[0]
        return {"ingress": mapping(spec.get("ingress")) | {"host": host}}
    if obj.kind == "AWX" and string(spec.get("ingress_type")).lower() == "ingress":
        hosts = [entry.get("hostname") for entry in mappings(spec.get("ingress_hosts"))] or [spec.get("hostname")]
        return {"ingress": {"hosts": hosts, "className": spec.get("ingress_class_name")}}
    if obj.kind == "Kanidm":
        sections = [key for key in ("ingress", "gateway") if isinstance(spec.get(key), dict)]
        return {key: spec[key] | {"host": spec.get("domain")} for key in sections}
    return spec
