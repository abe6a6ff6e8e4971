"""What remote charts do by convention or by their documentation, for when Helm hasn't rendered them."""

import re
from collections.abc import Iterator
from contextlib import suppress
from itertools import chain

from kubefolio.facts.values import Body, dotted, mapping, mappings, sequence, string
from kubefolio.sources.gitops.files import documents
from kubefolio.sources.gitops.files.budget import spend_characters
from kubefolio.sources.gitops.render.gotemplate import render
from kubefolio.sources.gitops.render.template_functions import GoTemplateError, map_strings, merged, to_yaml
from kubefolio.support.go_yaml import Plain, YamlError

APPLICATION_CHARTS = frozenset({"argocd-apps", "argocd-app-of-app"})
"""Charts that only create Argo CD Applications, from values whose format is known."""
_EXTRA_OBJECTS = re.compile(r"extra(Objects|Manifests|Deploy|Resources)")
_HELPERS = """
{{- define "CHART.name" }}{{ .Values.nameOverride | default .Chart.Name }}{{ end }}
{{- define "CHART.fullname" }}
  {{- $name := include "CHART.name" . }}
  {{- $joined := contains $name .Release.Name | ternary .Release.Name (print .Release.Name "-" $name) }}
  {{- .Values.fullnameOverride | default $joined | trunc 63 | trimSuffix "-" }}
{{- end }}
{{- define "CHART.namespace" }}{{ .Values.namespaceOverride | default .Release.Namespace }}{{ end }}
{{- define "CHART.serviceAccountName" }}{{ (.Values.serviceAccount).name | default (include "CHART.fullname" .) }}
{{- end }}
{{- define "CHART.selectorLabels" -}}
app.kubernetes.io/name: {{ include "CHART.name" . }}
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end }}
{{- define "CHART.labels" }}{{ include "CHART.selectorLabels" . }}{{ end }}
"""


def define_helpers(chart: str) -> str:
    """Return the named templates that `helm create` gives a chart, which a wrapper's own templates often include."""
    return _HELPERS.replace("CHART", chart) if re.fullmatch(r"[\w-]+", chart) else ""


def _render(template: str, data: Body, *, is_strict: bool = False) -> str:
    if "{{" not in template:
        return template
    copy = map_strings(data, str)  # which the template may change
    return render(template, copy, missing_is_error=is_strict).replace("<no value>", "")


def _render_objects(template: Plain, data: Body, *, is_strict: bool = False) -> list[Body]:
    """Return the Kubernetes objects that a template in Helm values renders to, as if the chart passed it to `tpl`."""
    printed = _render(template if isinstance(template, str) else to_yaml(template), data, is_strict=is_strict)
    bodies = (documents.parse(document.text) for document in documents.split(printed))
    return [documents.cut(body) for body in bodies if documents.is_object(body)]


def parse_extra_objects(values: Body) -> Body:
    """Return Helm values with the YAML texts under keys like `extraObjects` parsed into objects.

    Templates stay text.
    """
    parsed = dict(values)
    for key in filter(_EXTRA_OBJECTS.fullmatch, values):
        entries = [values[key]] if isinstance(values[key], str) else sequence(values[key])
        if any(isinstance(entry, str) for entry in entries):
            parsed[key] = list(chain.from_iterable(map(_parse_entry, entries)))
    return parsed


def _parse_entry(entry: Plain) -> list[Plain]:
    if not isinstance(entry, str) or "{{" in entry:
        return [entry]
    spend_characters(len(entry))
    try:
        return _render_objects(entry, {}) or [entry]
    except YamlError:
        return [entry]


def list_templated_items(values: Body) -> Iterator[Body]:
    """Yield the objects that `itemTemplates` in the values of argocd-apps render to, skipping templates that fail."""
    for entry in mappings(values.get("itemTemplates")):
        for item in mappings(entry.get("items")):
            with suppress(GoTemplateError, YamlError):
                yield from _render_objects(entry.get("template"), item)


def render_extra_objects(values: Body) -> Body:
    """Return Helm values with `extraObjects` rendered by `tpl`, as Argo CD's chart does.

    Failing ones stay as written.
    """
    objects: list[Plain] = []
    written = values.get("extraObjects")
    for item in sequence(written) or mapping(written).values():
        try:
            objects += _render_objects(item, {"Release": {"Namespace": ""}, "Values": values}, is_strict=True)
        except GoTemplateError, YamlError:
            objects.append(item)
    return values | {"extraObjects": objects}


def read_app_of_app(values: Body) -> Body:
    """Return the Applications in the values of the chart argocd-app-of-app, in the format of the chart argocd-apps."""
    defaults = mapping(dotted(values, "default.app"))
    applications: Body = {}
    for name, own in mapping(values.get("applications")).items():
        entry = merged(defaults, mapping(own))
        if entry.get("enabled") is True:
            with suppress(GoTemplateError, YamlError):
                applications[name] = _read_entry(entry, {"Values": values})
    return applications


def _read_entry(entry: Body, context: Body) -> Body:
    def read_fields(key: str) -> Body:
        return mapping(documents.parse(_render(string(dotted(entry, key)), context)))

    source = {key: dotted(entry, f"source.{key}") for key in ("repoURL", "targetRevision")}
    source["path"] = _render(string(dotted(entry, "source.path")), context)
    return {
        **{key: entry.get(key) for key in ("labels", "annotations", "project", "destination")},
        "source": source | read_fields("source.extraSourceFields"),
        "syncPolicy": {"automated": {}} if entry.get("enableAutoSync") else {},
        **read_fields("extraFields"),
    }
