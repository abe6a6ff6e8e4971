"""Each way to override a value or an image, judged by the real Helm and kustomize."""

import json
import shlex
import subprocess

import pytest

from kubefolio.sources.gitops.follow.argocd import set_values
from kubefolio.sources.gitops.render.helm import ReleaseToRender
from tests.real.servers import helm
from tests.real.servers.programs import find_program
from tests.sources.gitops.conftest import write
from tests.sources.gitops.manifests import application, in_folder
from tests.sources.gitops.test_tools import (
    CONFIG,
    VALUES,
    WEB,
    WORKLOAD,
    build_kustomization,
    by_name,
    kustomize_by_kubectl,
    parse_all,
    render,
    render_by_helm,
    summary,
)

RELEASE = ReleaseToRender("release", "apps")
MERGED = """\
full: {text: a, flag: true, number: 1, list: [1], map: {a: 1}, nothing: 1, mixed: {a: 1}, own: 1}
empty: {text: "", flag: false, number: 0, list: [], map: {}, mixed: text, new: ""}
"""
EXPRESSIONS = (
    "merge (deepCopy .Values.full) .Values.empty",
    "merge (deepCopy .Values.empty) .Values.full",
    "mergeOverwrite (deepCopy .Values.full) .Values.empty",
    "mustMergeOverwrite (deepCopy .Values.empty) .Values.full",
    'mergeOverwrite (dict "a" 1) (dict "a" nil "b" nil)',
    'merge (dict "a" 1 "c" nil) (dict "a" nil "b" nil "c" 2)',
    "merge dict .Values.empty .Values.full",
    "(.Values.missing).debug",
    "((.Values.missing).a).b",
    "(.Values.missing).a.b",
    "(.Values.full).map.a",
    'tpl "a{{ .Values.missing }}" . | len',
    'typeIs "map[string]interface {}" .Values.full',
    'kindIs "float64" .Values.full.number',
    'urlParse "https://me@example.org:8443/a?b=c#d"',
    'urlquery "a b/c"',
    'adler32sum "a"',
    "list (addf 1 0.5) (subf 2 0.5) (mulf 3 0.5) (divf 3 2)",
    '.Capabilities.APIVersions.Has "route.openshift.io/v1"',
    ".Chart.AppVersion",
    "0644",
    '.Files.Lines "missing" | len',
)


def print_values(name, before=""):
    return before + CONFIG.replace("NAME", name) + VALUES


TEMPLATED = """\
name: web
inner:
  starts: '{{ .Values.missing | default "a" }}.example.org'
  follows: a-{{ printf "%s-%s" .Values.name "b" }}
  colon: 'it''s: {{ "a" }}'
  number: 1{{ len "ab" }}
  list: ["{{ \\"a\\" }}", "{{ if true }}\\n{{ \\"b\\" }}\\n{{ end }}", "true", "", "-", "a #b", "tab\\t"]
  block: |
    {{- range list "a" "b" }}
    - {{ . | quote }}
    {{- end }}
"""
CHARTS = {
    "toYaml inside tpl": {
        "values.yaml": TEMPLATED,
        "templates/c.yaml": CONFIG.replace("NAME", "c")
        + "text: {{ toYaml .Values.inner | toJson }}\nfilled: {{ tpl (toYaml .Values.inner) . | nindent 2 }}\n",
    },
    "functions": {
        "values.yaml": MERGED,
        "templates/c.yaml": CONFIG.replace("NAME", "c")
        + "".join(f"e{number}: {{{{ {code} | toJson }}}}\n" for number, code in enumerate(EXPRESSIONS)),
    },
    "templates change the values for those that follow": {
        "values.yaml": "image: {tag: old}",
        "templates/a.yaml": print_values("a"),
        "templates/m.yaml": print_values("m", '{{ $_ := mergeOverwrite .Values (dict "image" (dict "tag" "new")) }}'),
        "templates/z.yaml": print_values("z"),
        "templates/deep/a.tpl": print_values("deep", '{{ $_ := merge .Values (dict "added" 1) }}'),
    },
    "imported values": {
        "Chart.yaml": WEB + "dependencies: [{name: db, version: 1.0.0, import-values: [data, {child: a, parent: b}]}]",
        "values.yaml": "b: {kept: parent}",
        "charts/db/Chart.yaml": WEB.replace("web", "db"),
        "charts/db/values.yaml": "exports: {data: {port: 1}}\na: {kept: child, added: child}",
        "templates/c.yaml": print_values("{{ .Subcharts.db.Chart.Name }}"),
    },
    "dependencies that print nothing": {
        "Chart.yaml": WEB
        + "dependencies: [{name: db, version: 1.0.0, condition: db.enabled}, {name: lib, version: 1.0.0}]",
        "charts/db-1.0.0/Chart.yaml": WEB.replace("web", "db"),
        "charts/db-1.0.0/values.yaml": "enabled: false",
        "charts/db-1.0.0/templates/c.yaml": CONFIG.replace("NAME", "db"),
        "charts/lib/Chart.yaml": WEB.replace("web", "lib") + "type: library",
        "charts/lib/templates/c.yaml": CONFIG.replace("NAME", "lib"),
        "templates/c.yaml": CONFIG.replace("NAME", "c"),
    },
    "a method as an argument, and a template that's defined twice": {
        "files/a.conf": "name={{ .Release.Name }}",
        "templates/_a.tpl": '{{ define "name" }}a{{ end }}',
        "templates/_b.tpl": '{{ define "name" }}b{{ end }}',
        "templates/c.yaml": CONFIG.replace("NAME", '{{ include "name" . }}')
        + 'data: {{ tpl (.Files.Glob "files/*").AsConfig . | nindent 2 }}',
    },
}


@pytest.mark.parametrize("name", CHARTS)
def test_values_are_merged_as_by_helm(tmp_path, name):
    write(tmp_path, {"Chart.yaml": WEB} | CHARTS[name])
    assert by_name(render(tmp_path, "", {}, RELEASE)) == by_name(render_by_helm(tmp_path, {}, RELEASE))


def test_parameters_are_parsed_as_by_helm(tmp_path):
    given = {"a[1].b": "x", "a[0]": "7", r"c.d\.e": "TRUE", "f": "{x,2}", "g": "007", "h": "off", "i": "1.10", "j": ""}
    write(tmp_path, {"Chart.yaml": WEB, "templates/c.yaml": print_values("c")})
    [printed] = parse_all(helm.run("template", tmp_path, *(f"--set={name}={value}" for name, value in given.items())))
    assert set_values([{"name": name, "value": value} for name, value in given.items()]) == printed["data"]


def kustomize(folder, *arguments):
    command = [find_program("kustomize"), *arguments]
    result = subprocess.run(command, cwd=folder, capture_output=True, text=True, check=False)
    assert result.returncode == 0, result.stderr
    return parse_all(result.stdout)


def builtin(kind, fields):
    return f"apiVersion: builtin\nkind: {kind}Transformer\nmetadata: {{name: t, namespace: other}}\n{fields}"


SET_IMAGE = """'[{"op": "replace", "path": "/spec/template/spec/containers/0/image", "value": "a:patched"}]'"""
TRANSFORMED = "resources: [base]\nimages: [{name: a, newTag: early}]\ntransformers: [t.yaml]"
BASE = {
    "base/web.yaml": WORKLOAD,
    "base/db.yaml": "apiVersion: acme.io/v1\nkind: Database\nmetadata: {name: db}\nspec: {imageName: 'a:1'}",
    "base/fields.yaml": "images: [{kind: Database, path: spec/imageName}]",
    "base/kustomization.yaml": """\
resources: [web.yaml, db.yaml]
namePrefix: my-
configurations: [fields.yaml]
configMapGenerator: [{name: settings, literals: [A=1, 'B="2"'], options: {disableNameSuffixHash: true}}]
""",
}
OVERLAYS = {
    "an image transformer": (TRANSFORMED, builtin("ImageTag", "imageTag: {name: a, newTag: late}")),
    "a patch transformer": (TRANSFORMED, builtin("Patch", f"target: {{kind: Deployment}}\npatch: {SET_IMAGE}")),
    "a namespace transformer": (TRANSFORMED, builtin("Namespace", "unsetOnly: true")),
    "a prefix transformer": (TRANSFORMED, builtin("Prefix", "prefix: x-\nfieldSpecs: [{path: metadata/name}]")),
    "one image rule after another": ("resources: [base]\nimages: [{name: a, newName: b}, {name: b, newTag: two}]", ""),
    "a patch by the original name": (
        f"resources: [base]\npatches: [{{target: {{name: web}}, patch: {SET_IMAGE}}}]",
        "",
    ),
    "a patch that may change the name": (
        "resources: [base]\npatches: [{target: {kind: Database}, path: t.yaml, options: {allowNameChange: true}}]",
        "{apiVersion: acme.io/v1, kind: Database, metadata: {name: other}, spec: {size: 1}}",
    ),
    "a merged ConfigMap": (
        "resources: [base]\nconfigMapGenerator: [{name: settings, behavior: merge, envs: [t.yaml]}]",
        "# note\nA=3\nC=4\n",
    ),
    "a literal replacement": (
        "resources: [base]\nreplacements: [{path: t.yaml}]",
        "sourceValue: 'a:9'\ntargets: [{select: {name: db}, fieldPaths: [spec.imageName]}]",
    ),
}


@pytest.mark.parametrize("name", OVERLAYS)
def test_an_overlay_is_built_as_by_kustomize(tmp_path, name):
    overlay, other_file = OVERLAYS[name]
    write(tmp_path, BASE | {"kustomization.yaml": overlay, "t.yaml": other_file})
    assert by_name(build_kustomization(tmp_path, "")) == by_name(kustomize(tmp_path, "build"))


@pytest.mark.parametrize("mode", ["override", "merge", "replace"])
def test_the_values_of_a_chart_are_merged_as_by_kustomize(tmp_path, mode):
    files = {
        "kustomization.yaml": f"helmCharts: [{{name: web, releaseName: web, valuesMerge: {mode}, valuesFile: file.yaml,"
        " valuesInline: {a: inline, b: inline}, additionalValuesFiles: [last.yaml]}]",
        "file.yaml": "{a: file, b: file, c: file}",
        "last.yaml": "b: last",
        "charts/web/Chart.yaml": WEB,
        "charts/web/templates/c.yaml": print_values("c"),
    }
    write(tmp_path, files)
    expected = kustomize(tmp_path, "build", "--enable-helm", f"--helm-command={find_program('helm')}")
    assert build_kustomization(tmp_path, "") == expected


@pytest.mark.parametrize("image", ["a=other:3", "a:3", "a=*:3", "mirror/a:3"])
def test_argo_cd_edits_images_as_kustomize_does(world, tmp_path, image):
    files = {
        "app.yaml": application("web", in_folder("web", f", kustomize: {{images: ['{image}']}}")),
        "web/web.yaml": WORKLOAD,
        "web/kustomization.yaml": "resources: [web.yaml]\nimages: [{name: a, newName: mirror/a, newTag: two}]",
    }
    [declared] = world(files).declared
    kustomize(tmp_path / "infra/web", "edit", "set", "image", image)
    _, images = summary(kustomize(tmp_path / "infra/web", "build"))
    assert set(declared.images) == images


def test_the_arguments_of_a_plugin_are_parsed_as_by_helm(tmp_path, world, monkeypatch):
    line = r"-f a.yaml,b.yaml --set a=1,b.c=x,l={p,2},e=,u=x=y --set-string=s=1,t='a b' --set 'k\.1=x\,y,m[0]=z'"
    digest = "c{{ toJson .Values | sha256sum }}"
    plugin = json.dumps({"env": [{"name": "HELM_ARGS", "value": line}]})
    facts = world(
        {
            "web.yaml": application("web", in_folder("web", f", plugin: {plugin}")),
            "web/Chart.yaml": WEB,
            "web/a.yaml": "{a: 0, f: 1}",
            "web/b.yaml": "g: 2",
            "web/templates/c.yaml": CONFIG.replace("ConfigMap", "PersistentVolumeClaim").replace("NAME", digest),
        }
    )
    monkeypatch.chdir(tmp_path / "infra/web")
    [printed] = parse_all(helm.run("template", ".", *shlex.split(line)))
    assert [claim.name for claim in facts.declared[0].claims] == [printed["metadata"]["name"]]


REFERRING = """\
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: a}
spec:
  serviceName: a
  volumeClaimTemplates: [{metadata: {name: a}, spec: {storageClassName: a}}]
  template:
    spec:
      serviceAccountName: a
      imagePullSecrets: [{name: a}, {name: elsewhere}]
      initContainers: [{name: a, env: [{name: A, valueFrom: {secretKeyRef: {name: a, key: a}}}]}]
      containers: [{name: b, envFrom: [{secretRef: {name: a}}]}]
      volumes:
        - {name: a, persistentVolumeClaim: {claimName: a}}
        - {name: b, secret: {secretName: a}}
        - {name: c, projected: {sources: [{secret: {name: a}}]}}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: a}
spec:
  defaultBackend: {service: {name: a}}
  rules: [{http: {paths: [{backend: {service: {name: a}}}]}}]
  tls: [{secretName: a}]
"""
REFERRED = (
    ("gateway.networking.k8s.io/v1", "HTTPRoute", "spec: {rules: [{backendRefs: [{name: a}]}]}"),
    ("autoscaling/v2", "HorizontalPodAutoscaler", "spec: {scaleTargetRef: {kind: StatefulSet, name: a}}"),
    ("storage.k8s.io/v1", "StorageClass", ""),
    ("v1", "PersistentVolumeClaim", "spec: {volumeName: a, storageClassName: a}"),
    ("v1", "PersistentVolume", "spec: {storageClassName: a}"),
    ("v1", "ServiceAccount", "imagePullSecrets: [{name: a}]"),
    ("v1", "Service", ""),
    ("v1", "Secret", ""),
)


def test_references_and_replicas_follow_a_prefix_as_in_kustomize(tmp_path):
    others = (f"apiVersion: {api}\nkind: {kind}\nmetadata: {{name: a}}\n{rest}\n" for api, kind, rest in REFERRED)
    files = {
        "base/all.yaml": "---\n".join((REFERRING, *others)),
        "base/kustomization.yaml": "resources: [all.yaml]\nnameSuffix: -v2",
        "kustomization.yaml": "resources: [base]\nnamePrefix: prod-\nnamespace: food\nreplicas: [{name: a, count: 0}]",
    }
    root = write(tmp_path / "infra", files)
    ours = {body["kind"]: body for body in build_kustomization(root, "")}
    for theirs in kustomize_by_kubectl(root):
        assert {key: ours[theirs["kind"]].get(key) for key in theirs} == theirs
