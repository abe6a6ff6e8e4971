"""Charts and kustomizations rendered by us, compared with Helm and `kubectl kustomize`."""

from __future__ import annotations

import re
import subprocess
from collections import Counter
from pathlib import Path
from typing import Any

import pytest
import yaml

from kubefolio.facts.base import Untrusted
from kubefolio.facts.values import Body, mapping, string
from kubefolio.sources.gitops.files import checkout, documents
from kubefolio.sources.gitops.files.documents import is_object
from kubefolio.sources.gitops.files.repository import BlobCache, Obj, Repo
from kubefolio.sources.gitops.files.settings import GitopsSettings
from kubefolio.sources.gitops.render.helm import Helm, ReleaseToRender
from kubefolio.sources.gitops.render.images import of_objects
from kubefolio.sources.gitops.render.kustomize import CLUSTER_SCOPED, Kustomize
from tests import comparisons
from tests.real.servers import helm
from tests.real.servers.programs import find_kubectl
from tests.sources.gitops.conftest import write

CONFIG = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: NAME}\n"
VALUES = "data: {{ toJson .Values }}\n"
WEB = "apiVersion: v2\nname: web\nversion: 1.0.0\n"
CHARTS = {
    "a template includes another by its path": {
        "templates/config.yaml": CONFIG.replace("NAME", "{{ .Release.Name }}") + "data: {a: b}\n",
        "templates/web.yaml": CONFIG.replace("NAME", "web")
        + 'data: {sum: {{ include (print $.Template.BasePath "/config.yaml") . | sha256sum }}}\n',
    },
    "files of the chart by pattern": {
        "files/a.txt": "one\n", "files/b.json": "{}", "files/deep/c.txt": "three\nfour", "other.txt": "x",
        "templates/all.yaml": CONFIG.replace("NAME", "all")
        + 'data:\n{{ (.Files.Glob "files/**").AsConfig | indent 2 }}\n',
        "templates/one.yaml": CONFIG.replace("NAME", "one") + 'data:\n'
        '{{ range $path, $text := .Files.Glob "files/*.{txt,json}" }}'
        '  {{ base $path }}: {{ $text | toString | quote }}\n{{ end }}'
        '{{ range .Files.Lines "files/deep/c.txt" }}  {{ . }}: line\n{{ end }}',
        "templates/secret.yaml": "apiVersion: v1\nkind: Secret\nmetadata: {name: s}\ndata:\n"
        '{{ (.Files.Glob "files/*").AsSecrets | indent 2 }}\n',
    },
    "a library beside the chart, and a chart within it": {
        "Chart.yaml": f"{WEB}dependencies: [{{name: sub, version: 1.0.0, alias: extra}}]\n",
        "values.yaml": "extra: {size: 3}\nother: {size: 4}\nglobal: {team: a}\n",
        "charts/sub/Chart.yaml": "apiVersion: v2\nname: sub\nversion: 1.0.0\n",
        "charts/sub/values.yaml": "size: 1\ncolour: blue\n",
        "charts/sub/templates/c.yaml": CONFIG.replace("NAME", "{{ .Chart.Name }}") + VALUES,
        "charts/other/Chart.yaml": "apiVersion: v2\nname: other\nversion: 1.0.0\n",
        "charts/other/templates/_name.tpl": '{{ define "name" }}lower{{ end }}{{ define "own" }}own{{ end }}',
        "charts/other/templates/c.yaml": CONFIG.replace("NAME", '{{ include "name" . }}') + VALUES,
        "templates/_name.tpl": '{{ define "name" }}upper{{ end }}',
        "templates/c.yaml": CONFIG.replace("NAME", 'web-{{ include "own" . }}') + VALUES,
    },
    "values as YAML": {
        "values.yaml": "texts: ['1', 'true', 'a: b', '', '- x', '@a', 'x #y', null, '1.5', ' s', 'a:', '*a', 'é']\n"
        'lines: "one\\ntwo\\n"\n'
        "deep: {b: [1, [2, {c: d}]], a: {}, e: []}\n",
        "templates/c.yaml": CONFIG.replace("NAME", "c") + "data:\n{{ toYaml .Values | indent 2 }}\n",
    },
}  # fmt: skip


def parse_all(text: str) -> list[Body]:
    found = [documents.parse(document.text) for document in documents.split(text)]
    return [documents.cut(body) for body in found if is_object(body)]


def render(root: Path, folder: str, values: Body, release: ReleaseToRender) -> list[Body]:
    """Return a chart as we render it."""
    with checkout.opened(settings := GitopsSettings(url=str(root)), None) as opened:
        repo = Repo(opened.tree, BlobCache(None, ""), settings)
        return [obj.body for obj in Helm(repo).render(folder, [values], release).objects]


def render_by_helm(chart: Path, values: Body, release: ReleaseToRender) -> list[Body]:
    """Return a chart as Helm renders it."""
    return parse_all(helm.template(chart, values, name=release.name, namespace=release.namespace))


def by_name(bodies: list[Body]) -> dict[tuple[str, str], Any]:
    return {(body["kind"], body["metadata"]["name"]): body for body in bodies}


@pytest.mark.parametrize("name", CHARTS)
def test_a_chart_is_rendered_as_helm_does(name: str, tmp_path: Path) -> None:
    chart = {"Chart.yaml": WEB} | CHARTS[name]
    write(tmp_path / "infra" / "charts" / "web", chart)
    release = ReleaseToRender("release", "apps")
    expected = by_name(render_by_helm(tmp_path / "infra" / "charts" / "web", {}, release))
    assert by_name(render(tmp_path / "infra", "charts/web", {}, release)) == expected


WORKLOAD = """\
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
        - {name: a, image: "a:1"}
        - {name: b, image: "b:1", env: [{name: X, value: x}]}
        - {name: c, image: "r/c:1"}
      volumes: [{name: v, emptyDir: {}}]
"""
PATCH = """\
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  template:
    spec:
      initContainers: [{name: i, image: i}]
      containers:
        - {name: new, image: n}
        - {name: b, image: "b:2", env: [{name: Y, value: y}]}
        - {name: a, $patch: delete}
      volumes: [{name: w, emptyDir: {}}]
"""
REPLACEMENTS = """\
- source: {kind: ConfigMap, name: from, fieldPath: data.tag}
  targets:
    - select: {kind: Deployment}
      fieldPaths: ["spec.template.spec.containers.[name=c].image"]
      options: {delimiter: ":", index: 1}
    - select: {kind: Application}
      fieldPaths: ["spec.sources.*.targetRevision", "metadata.annotations.a\\\\.b/c"]
      options: {create: true}
- source: {kind: ConfigMap, fieldPath: data.host, options: {delimiter: ".", index: 1}}
  targets: [{select: {name: web}, fieldPaths: ["spec.template.spec.containers.1.env.[name=X].value"]}]
- source: {kind: Namespace}
  targets: [{select: {kind: Application}, fieldPaths: [spec.source.path], options: {delimiter: /, index: -1}}]
"""
KUSTOMIZATIONS = {
    "an annotation of an object that has none": {
        "kustomization.yaml": "resources: [web.yaml]\npatches:\n- target: {kind: Deployment}\n"
        "  patch: '- {op: add, path: /metadata/annotations/a~1b, value: c}'\n"
    },
    "new containers come first": {
        "kustomization.yaml": "resources: [web.yaml]\npatches:\n- path: patch.yaml\n- target: {kind: Deployment}\n"
        "  patch: '- {op: replace, path: /spec/template/spec/containers/0/image, value: first}'\n",
        "patch.yaml": PATCH,
    },
    "replacements": {
        "kustomization.yaml": "resources: [web.yaml, more.yaml]\nnamespace: other\nreplacements: [{path: r.yaml}]\n",
        "more.yaml": f"{CONFIG.replace('NAME', 'from')}data: {{host: a.example.org, tag: 1.2.3}}\n"
        "---\napiVersion: v1\nkind: Namespace\nmetadata: {name: _}\n"
        "---\napiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {name: app}\n"
        "spec: {source: {path: x}, sources: [{repoURL: a}, {repoURL: b}]}\n",
        "r.yaml": REPLACEMENTS,
    },
}


def build_kustomization(root: Path, folder: str) -> list[Body]:
    """Return a kustomization as we build it."""
    with checkout.opened(settings := GitopsSettings(url=str(root)), None) as opened:
        repo = Repo(opened.tree, BlobCache(None, ""), settings)
        return [obj.body for obj in Kustomize(repo, Helm(repo)).build(folder).objects]


def kustomize_by_kubectl(folder: Path) -> list[Body]:
    """Return a kustomization as kubectl builds it."""
    done = subprocess.run([find_kubectl(), "kustomize", folder], check=False, capture_output=True, text=True)
    assert done.returncode == 0, done.stderr
    return parse_all(done.stdout)


def test_a_patch_replaces_the_lists_of_a_custom_resource_as_kubectl_does(tmp_path: Path) -> None:
    head = "apiVersion: monitoring.coreos.com/v1\nkind: Prometheus\nmetadata: {name: main}\n"
    files = {
        "kustomization.yaml": "resources: [main.yaml]\npatches: [{path: patch.yaml}]",
        "main.yaml": head + "spec: {containers: [{name: a, image: 'a:1'}, {name: b, image: 'b:1'}]}",
        "patch.yaml": head + "spec: {containers: [{name: b, image: 'b:2'}]}",
    }
    root = write(tmp_path / "infra", files)
    built = build_kustomization(root, "")
    assert built == kustomize_by_kubectl(root)
    assert built[0]["spec"]["containers"] == [{"name": "b", "image": "b:2"}]


@pytest.mark.parametrize("name", KUSTOMIZATIONS)
def test_a_kustomization_is_built_as_kubectl_does(name: str, tmp_path: Path) -> None:
    root = write(tmp_path / "infra", {"web.yaml": WORKLOAD} | KUSTOMIZATIONS[name])
    assert by_name(build_kustomization(root, "")) == by_name(kustomize_by_kubectl(root))


CASES = comparisons.CASES / "gitops"
REPOSITORIES = sorted(path.name for path in CASES.glob("*"))
GENERATED_HASH = re.compile(r"-[2456789bcdfghkmt]{10}$")


def summary(bodies: list[Body]) -> tuple[Counter[tuple[str, ...]], set[Untrusted]]:
    """Return the objects, and the images of their containers.

    Two differences are meant. What a kustomization generates has no hash in its name here, as everything refers to it
    without. Kustomize gives a namespace to cluster-wide objects that it doesn't know, which the API server ignores.
    """
    objects = [Obj(body, "", 0) for body in bodies]
    found = Counter(
        (obj.group, obj.kind, "" if obj.kind in CLUSTER_SCOPED else obj.namespace,
         GENERATED_HASH.sub("", obj.name) if obj.kind in ("ConfigMap", "Secret") else obj.name)
        for obj in objects
    )  # fmt: skip
    return found, of_objects(objects)


@pytest.mark.nightly
@pytest.mark.comparison
@pytest.mark.parametrize("name", REPOSITORIES)
def test_every_chart_of_a_real_repository_is_rendered_as_helm_does(name: str) -> None:
    root, release, different = CASES / name, ReleaseToRender("release", "apps"), []
    for file in root.rglob("Chart.yaml"):
        try:
            expected = summary(render_by_helm(file.parent, {}, release))
        except helm.HelmError:
            continue  # it can't be rendered without values, or isn't complete
        if summary(render(root, str(file.parent.relative_to(root)), {}, release)) != expected:
            different.append(str(file))
    assert different == []


@pytest.mark.nightly
@pytest.mark.comparison
def test_every_application_of_a_large_platform_is_rendered_as_helm_does_with_its_values() -> None:
    root = CASES / "alphagov+govuk-helm-charts"
    values = yaml.safe_load((root / "charts/app-config/values-production.yaml").read_text())
    applications = [
        Obj(body, "", 0) for body in render_by_helm(root / "charts/app-config", values, ReleaseToRender("a", "apps"))
    ]
    different, same = [], 0
    for obj in applications:
        source = mapping(obj.spec.get("source"))
        if obj.kind != "Application" or not source.get("path"):
            continue
        given = yaml.safe_load(string(mapping(source.get("helm")).get("values")) or "{}")
        for image in (mapping(given.get("appImage")), *mapping(given.get("images")).values()):
            image["tag"] = "v1"  # it's in a file that the copy of the repository lacks
        release = ReleaseToRender(obj.name, string(mapping(obj.spec["destination"]).get("namespace")))
        expected = summary(render_by_helm(root / source["path"], given, release))
        if summary(render(root, source["path"], given, release)) != expected:
            different.append(obj.name)
        same += 1
    assert (different, same > 60) == ([], True)


@pytest.mark.nightly
@pytest.mark.comparison
@pytest.mark.parametrize("name", REPOSITORIES)
def test_every_kustomization_of_a_real_repository_is_built_as_kubectl_does(name: str) -> None:
    root, different = CASES / name, []
    for file in root.rglob("kustomization.yaml"):
        command = [find_kubectl(), "kustomize", "--load-restrictor=LoadRestrictionsNone", file.parent]
        done = subprocess.run(command, check=False, capture_output=True, text=True)
        is_complete = done.returncode == 0 and "kind: Component" not in file.read_text()
        folder = str(file.parent.relative_to(root))
        if is_complete and summary(build_kustomization(root, folder)) != summary(parse_all(done.stdout)):
            different.append(folder)
    assert different == []
