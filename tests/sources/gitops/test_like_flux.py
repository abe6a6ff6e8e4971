"""Variables and field specs in a Kustomization, judged by the real `flux build`."""

import subprocess

import pytest
import yaml

from kubefolio.sources.gitops import checkout
from kubefolio.sources.gitops.delivery import Delivery
from kubefolio.sources.gitops.flux_variables import fill
from kubefolio.sources.gitops.reader import read
from kubefolio.sources.gitops.repository import BlobCache, Repo
from kubefolio.sources.gitops.settings import GitopsSettings
from tests.real.servers.programs import find_program
from tests.sources.gitops.conftest import write
from tests.sources.gitops.manifests import kustomization

VARIABLES = {"HOST": "wiki.lab.Example.org", "NAME": "notes", "EMPTY": "", "COUNT": "3", "LIST": "[a, b]", "Q": '"'}
FUNCTIONS = r"""
:-x :=x =x :+x :?x :-${NAME} :=a-${NONE:-${NAME^^}}-b :2 :2:3 :40 ^ ^^ , ,, #*. ##*. %.* %%.* #wiki %.org #x
/./- //./- //./ /lab/${NAME} /#wiki/docs /%org/net /#wiki/ /%org/
"""
TEXTS = [f"a${{{name}{function}}}b" for name in ("HOST", "EMPTY", "NONE") for function in ("", *FUNCTIONS.split())]
TEXTS += [
    "${COUNT}",
    "${Q}${COUNT}${Q}",
    "${LIST}",
    "${NONE:=false}",
    "${NONE}",
    "${#HOST}",
    "*.${HOST}",
    "{a: ${COUNT}}",
]
TEXTS += ["$${NAME}", "$NAME", "a$$b", "$$${NAME}", "one\n${COUNT}\n"]
OBJECTS = """\
{apiVersion: v1, kind: Namespace, metadata: {name: old}}
---
apiVersion: example.org/v1
kind: Thing
metadata: {name: thing, namespace: old}
spec: {ref: {name: a, namespace: old}, list: [{name: b}, {name: c, namespace: old}], a/b: d}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec: {template: {spec: {containers: [{name: web, image: "web:1"}]}}}
"""
OF_TEXTS = [
    {"kind": "Thing", "path": "spec/targetNamespace", "create": True},
    {"group": "example.org", "path": "spec/list[]/namespace", "create": True},
    {"path": "spec/ref/namespace"},
    {"path": r"spec/a\/b"},
    {"path": "spec/absent"},
    {"version": "v2", "path": "spec/other", "create": True},
]
OF_PAIRS = [{"kind": "Thing", "path": "spec/pod/labels", "create": True}, {"kind": "Thing", "path": "spec/absent"}]


def transformer(kind, specs, **options):
    body = {"apiVersion": "builtin", "kind": kind, "metadata": {"name": "t", "namespace": "new"}, "fieldSpecs": specs}
    return {}, {"kustomization.yaml": {"resources": ["all.yaml"], "transformers": ["t.yaml"]}, "t.yaml": body | options}


def with_texts(name, **metadata):
    spec = {f"text{number}": text for number, text in enumerate(TEXTS)}
    return {"apiVersion": "example.org/v1", "kind": "Thing", "metadata": {"name": name, **metadata}, "spec": spec}


CONFIGURED = {
    "kustomization.yaml": {
        "resources": ["all.yaml"],
        "configurations": ["c.yaml"],
        "labels": [{"pairs": {"a": "b"}, "fields": OF_PAIRS}],
    },
    "c.yaml": {"namespace": OF_TEXTS, "namePrefix": [{"path": "spec/ref/name"}]},
}
DISABLED = with_texts("b", annotations={"kustomize.toolkit.fluxcd.io/substitute": "disabled"})
CASES = {
    "variables": ({"postBuild": {"substitute": VARIABLES}}, {"a.yaml": with_texts("a"), "b.yaml": DISABLED}),
    "no variables": ({"postBuild": {"substitute": {}}}, {"a.yaml": with_texts("a")}),
    "edits": ({"targetNamespace": "new", "nameSuffix": "-b", "images": [{"name": "web", "newTag": "2"}]}, {}),
    "configurations": ({"targetNamespace": "new", "namePrefix": "a-"}, CONFIGURED),
    "namespace": transformer("NamespaceTransformer", OF_TEXTS),
    "unset namespace": transformer("NamespaceTransformer", OF_TEXTS, unsetOnly=True),
    "name of a namespace": transformer("NamespaceTransformer", [{"kind": "Namespace", "path": "metadata/name"}]),
    "affixes": transformer("PrefixSuffixTransformer", [{"path": "metadata/name"}, *OF_TEXTS], prefix="a-", suffix="-b"),
    "prefix of a kind": transformer("PrefixTransformer", [{"kind": "Thing", "path": "metadata/name"}], prefix="a-"),
    "labels": transformer("LabelTransformer", OF_PAIRS, labels={"a": "b"}),
    "annotations": transformer("AnnotationsTransformer", OF_PAIRS, annotations={"a": "b"}),
}


def summarise(bodies):
    """Return objects without the labels that Flux adds."""
    summary = {}
    for body in bodies:
        metadata = body["metadata"]
        labels = {key: value for key, value in metadata.get("labels", {}).items() if "fluxcd" not in key}
        identity = (body["kind"], metadata.get("namespace"), metadata["name"])
        summary |= {(*identity, key): value for key, value in {"labels": labels, **body.get("spec", {})}.items()}
    return summary


@pytest.mark.real
@pytest.mark.parametrize("case", CASES)
def test_a_kustomization_gives_the_same_objects_as_in_flux(case, tmp_path):
    options, files = CASES[case]
    sync = yaml.safe_load(kustomization("apps", "./apps"))
    sync["spec"] |= options
    write(tmp_path, {"sync.yaml": yaml.safe_dump(sync), "apps/all.yaml": OBJECTS})
    write(tmp_path / "apps", {name: yaml.safe_dump(body) for name, body in files.items()})
    settings = GitopsSettings(url=str(tmp_path))
    with checkout.opened(settings, None) as opened:
        repo = Repo(opened.tree, BlobCache(None, ""), settings)
        flux = Delivery(repo, checkout.OwnRepository(opened.tree, (), ())).flux
        ours = [obj.body for obj in flux.build(repo.objects("sync.yaml")[0]).objects]
    command = [find_program("flux"), "build", "kustomization", "apps", "--dry-run"]
    command += ["--path=apps", "--kustomization-file=sync.yaml"]
    printed = subprocess.check_output(command, cwd=tmp_path, env={"HOME": str(tmp_path)})
    assert summarise(ours) == summarise(filter(None, yaml.safe_load_all(printed)))


@pytest.mark.parametrize("text", ["${SECRET}", "${SECRET:-a}", "${HOST//./-}", "${NAME/n/${SECRET}}", "${NAME"])
def test_what_depends_on_a_secret_stays_a_variable(text):
    assert fill(text, {"NAME": "notes", "HOST": "wiki.${SECRET}"}, complete=False) == text


@pytest.mark.parametrize("kind", ["ConfigMap", "Secret"])
def test_an_optional_secret_may_exist_although_git_lacks_it(tmp_path, kind):
    sources = f"  postBuild: {{substitute: {{A: b}}, substituteFrom: [{{kind: {kind}, name: more, optional: true}}]}}"
    files = {
        "sync.yaml": kustomization("web", "./web", sources),
        "web/a.yaml": OBJECTS.replace("web:1", "web:${TAG:=1}"),
    }
    (declared,) = read(GitopsSettings(url=str(write(tmp_path, files))), None).declared
    assert ("web:1" in declared.images) == (kind == "ConfigMap")
