"""Variables and field specs in a Kustomization, judged by the real `flux build`."""

import subprocess

import pytest
import yaml

from kubefolio.facts.values import nested
from kubefolio.sources.gitops.files import checkout
from kubefolio.sources.gitops.files.repository import BlobCache, Obj, Repo
from kubefolio.sources.gitops.files.settings import GitopsSettings
from kubefolio.sources.gitops.follow.delivery import DeliveryTree
from kubefolio.sources.gitops.follow.flux_variables import fill
from kubefolio.sources.gitops.reader import read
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
spec: {selector: {matchLabels: {app: web}}, template: {spec: {containers: [{name: web, image: "web:1"}]}}}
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
        flux = DeliveryTree(repo, checkout.OwnRepository(opened.tree, (), ())).flux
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


REFERRERS = """\
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: NAME}
spec:
  chart: {spec: {chart: web, sourceRef: {kind: HelmRepository, name: charts}}}
  valuesFrom: [{kind: ConfigMap, name: settings}]
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: NAME-more}
spec:
  path: ./more
  sourceRef: {kind: GitRepository, name: flux-system}
  postBuild: {substituteFrom: [{kind: ConfigMap, name: settings}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: NAME-worker}
spec:
  selector: {matchLabels: {app: worker}}
  template:
    spec:
      containers: [{name: worker, image: "worker:1", envFrom: [{configMapRef: {name: settings}}]}]
      volumes: [{name: files, configMap: {name: settings}}]
"""
NAME_REFERENCES = """\
nameReference:
- kind: ConfigMap
  fieldSpecs:
  - {kind: HelmRelease, path: spec/valuesFrom/name}
  - {kind: Kustomization, path: spec/postBuild/substituteFrom/name}
"""
NAMESAKES = ("notes", "wiki")


def write_namesakes(folder, *, has_prefixes):
    """Write two folders that each generate a ConfigMap `settings` in one namespace."""
    files = {
        "more/a.yaml": OBJECTS.replace("web:1", "web:${TAG}"),
        "apps/kustomization.yaml": "resources: [notes, wiki]",
    }
    for name in NAMESAKES:
        literals = [f"TAG={name}", f"URL=http://{name}-api.other.svc", f"values.yaml=image: web:{name}"]
        spec = {"namespace": "shared", "resources": ["all.yaml"], "configurations": ["c.yaml"]}
        spec["configMapGenerator"] = [{"name": "settings", "literals": literals}]
        spec["namePrefix"] = f"{name}-" if has_prefixes else ""
        files[f"apps/{name}/kustomization.yaml"] = yaml.safe_dump(spec)
        files[f"apps/{name}/all.yaml"] = REFERRERS.replace("NAME", name)
        files[f"apps/{name}/c.yaml"] = NAME_REFERENCES
    paths = {"apps": "apps"} if has_prefixes else {name: f"apps/{name}" for name in NAMESAKES}
    write(folder, files | {f"sync/{name}.yaml": kustomization(name, f"./{path}") for name, path in paths.items()})
    return paths


def name_holders(obj):
    """Return the names of the ConfigMaps that an object refers to."""
    names = [section["name"] for section in nested(obj.spec) if "settings" in section.get("name", "")]
    return [(obj.name, name) for name in names]


@pytest.mark.real
@pytest.mark.parametrize("has_prefixes", [False, True])
def test_references_lead_to_the_same_generated_data_as_in_flux(tmp_path, has_prefixes):
    paths = write_namesakes(tmp_path, has_prefixes=has_prefixes)
    built = []
    for name, path in paths.items():
        command = [find_program("flux"), "build", "kustomization", name, "--dry-run"]
        command += [f"--path={path}", f"--kustomization-file=sync/{name}.yaml"]
        printed = subprocess.check_output(command, cwd=tmp_path, env={"HOME": str(tmp_path)})
        built += [Obj(body, "", 0) for body in filter(None, yaml.safe_load_all(printed))]
    data = {obj.name: obj.body.get("data") for obj in built}
    theirs = {(user, data[name]["TAG"]) for obj in built for user, name in name_holders(obj)}
    settings = GitopsSettings(url=str(tmp_path))
    ours = set()
    with checkout.opened(settings, None) as opened:
        repo = Repo(opened.tree, BlobCache(None, ""), settings)
        delivery = DeliveryTree(repo, checkout.OwnRepository(opened.tree, (), ()))
        for node in delivery.walk(repo.objects(f"sync/{name}.yaml")[0] for name in paths):
            for obj in node.build.objects:
                visible = delivery.list_visible(obj if obj.is_delivery else node.obj)
                ours |= {
                    (user, visible["ConfigMap", "shared", name].body["data"]["TAG"]) for user, name in name_holders(obj)
                }
    assert ours == theirs
    assert len(theirs) == 6


@pytest.mark.parametrize("has_prefixes", [False, True])
def test_namesakes_of_generated_config_maps_are_kept_apart(tmp_path, has_prefixes):
    write_namesakes(tmp_path, has_prefixes=has_prefixes)
    images = {each.name: each.images for each in read(GitopsSettings(url=str(tmp_path), path="sync"), None).declared}
    for name in NAMESAKES:
        release = f"{name}-{name}" if has_prefixes else name
        assert f"web:{name}" in images[release]
        assert f"web:{name}" in images[f"{release}-more"]


def test_a_generated_secret_is_not_taken_for_a_namesake(tmp_path):
    sources = "  postBuild: {substituteFrom: [{kind: Secret, name: more}]}"
    encrypted = "{apiVersion: v1, kind: Secret, metadata: {name: more}, stringData: {A: b}, sops: {mac: c}}"
    files = {
        "sync.yaml": kustomization("apps", "./apps"),
        "apps/kustomization.yaml": "{namespace: flux-system, resources: [web.yaml], secretGenerator: [{name: more}]}",
        "apps/web.yaml": kustomization("web", "./web", sources),
        "other/secret.yaml": encrypted,
        "web/a.yaml": OBJECTS.replace("web:1", "web:${TAG:=1}"),
    }
    declared = read(GitopsSettings(url=str(write(tmp_path, files))), None).declared
    assert not any("web:1" in application.images for application in declared)


@pytest.mark.parametrize("behavior", ["merge", "replace"])
@pytest.mark.parametrize("without_hash", ["base", "overlay", "neither"])
def test_a_base_or_its_overlay_can_switch_the_hash_off(tmp_path, behavior, without_hash):
    sources = "  postBuild: {substituteFrom: [{kind: ConfigMap, name: settings}]}"
    files = {
        "sync/settings.yaml": kustomization("settings", "./overlay"),
        "sync/web.yaml": kustomization("web", "./web", sources),
        "web/a.yaml": OBJECTS.replace("web:1", "web:${TAG}"),
    }
    for folder, resources, more in (("base", [], {}), ("overlay", ["../base"], {"behavior": behavior})):
        spec = {"namespace": "flux-system", "resources": resources}
        spec["generatorOptions"] = {"disableNameSuffixHash": folder == without_hash}
        spec["configMapGenerator"] = [{"name": "settings", "literals": [f"TAG={folder}"], **more}]
        files[f"{folder}/kustomization.yaml"] = yaml.safe_dump(spec)
    declared = read(GitopsSettings(url=str(write(tmp_path, files)), path="sync"), None).declared
    assert any("web:overlay" in application.images for application in declared) == (without_hash != "neither")
