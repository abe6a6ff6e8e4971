"""`doctor` names the kinds that applications deploy and the site doesn't read, and its line can be pasted."""

import json
import re
from pathlib import Path

import pytest
import yaml

from kubefolio.integrations.shared.common import plural
from tests.cli.test_doctor import doctor, folder  # noqa: F401  # a fixture
from tests.model.manifests import deployment, thing

HELM = {"meta.helm.sh/release-name": "shop"}
TOPICS = "topics.queues.example.org"
MICE = "mice.zoo.example.org"
NAMES = {"kind": "Mouse", "plural": "mice"}
SPEC = {"group": "zoo.example.org", "scope": "Namespaced", "names": NAMES}
DEFINITION = thing("apiextensions.k8s.io/v1", "CustomResourceDefinition", f"/{MICE}", SPEC)


def write_site(options, indent=6):
    lines = "".join(f"{' ' * indent}{line}\n" for line in yaml.safe_dump(options, default_flow_style=None).splitlines())
    Path("mkdocs.yml").write_text(f"site_name: x\nplugins:\n  - kubefolio:\n{lines}")


def write_dump(*objects, **options):
    workloads = [deployment("shop/shop"), deployment("kube-system/coredns")]
    Path("dump.json").write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": [*workloads, *objects]}))
    write_site({"sources": {"kubernetes": {"dump": "dump.json"}}, **options})


def paste(said):
    """Put the line into mkdocs.yml as it's on the screen, and return it without its indentation."""
    (line,) = re.findall(r"(?m)^ +kinds: \[.*\n", said)
    Path("mkdocs.yml").write_text(re.sub(r"(?m)^ +kinds: .*\n", "", Path("mkdocs.yml").read_text()) + line)
    return line.strip()


def topic(name, **metadata):
    return thing("queues.example.org/v1", "Topic", f"shop/{name}", **metadata)


def test_a_dump_gives_the_kinds_that_were_applied():
    owner = [{"apiVersion": "queues.example.org/v1", "kind": "Topic", "name": "a", "controller": True}]
    write_dump(
        topic("a", annotations=HELM),
        topic("b", annotations=HELM),
        thing("queues.example.org/v1", "Mesh", "shop/a", annotations=HELM),
        thing("queues.example.org/v1", "Shard", "shop/a", annotations=HELM, ownerReferences=owner),
        thing("queues.example.org/v1", "Lock", "shop/a"),
        thing("rbac.authorization.k8s.io/v1", "Role", "shop/a", annotations=HELM),
        thing("cert-manager.io/v1", "Certificate", "shop/a", annotations=HELM),
    )
    code, said = doctor()
    assert re.search(r"- Kinds +not listed yet: 2 Topic, 1 Mesh\.\n +No CRD was found for these", said)
    assert code == 0
    assert paste(said) == f"kinds: [{TOPICS}, meshes.queues.example.org]"
    said = doctor()[1]
    assert re.search(rf"✓ Kinds +{TOPICS}, 2 objects\n", said)
    assert "not listed yet" not in said


def test_the_line_keeps_the_named_kinds_and_each_has_one_finding():
    mouse = thing("zoo.example.org/v1", "Mouse", "shop/a", annotations=HELM)
    write_dump(DEFINITION, mouse, kinds=["Topic", "owls.zoo.example.org"])
    said = doctor()[1]
    assert "No CRD" not in said
    assert said.count("Topic isn't the full name") == said.count("owls (zoo.example.org)") == 1
    assert paste(said) == f"kinds: [owls.zoo.example.org, {MICE}]"
    assert f"{MICE}, 1 object\n" in doctor()[1]


def test_a_kind_has_its_finding_beside_the_warning_about_a_longer_name():
    write_dump(topic("a"), kinds=[TOPICS, f"cluster{TOPICS}"])
    said = doctor()[1]
    assert "the dump has no clustertopics" in said
    assert f" {TOPICS}, 1 object\n" in said


@pytest.mark.parametrize("indent", [6, 8])
def test_git_gives_what_is_deployed_with_the_plural_of_its_crd(indent):
    source = {"repoURL": "https://github.com/example/lab", "path": "shop"}
    spec = {"source": source, "destination": {"server": "https://kubernetes.default.svc", "namespace": "shop"}}
    mouse = thing("zoo.example.org/v1", "Mouse", "shop/{{ .Release.Name }}")
    files = {
        "apps/shop.yaml": [thing("argoproj.io/v1alpha1", "Application", "argocd/shop", spec)],
        "shop/Chart.yaml": [{"apiVersion": "v2", "name": "shop", "version": "1.0.0"}],
        "shop/templates/all.yaml": [deployment("shop/shop"), mouse],
        "crds/mice.yaml": [DEFINITION],
        "unused/topic.yaml": [topic("a")],
    }
    for path, documents in files.items():
        Path("lab", path).parent.mkdir(parents=True, exist_ok=True)
        Path("lab", path).write_text(yaml.safe_dump_all(documents))
    write_site({"sources": {"gitops": "lab"}}, indent)
    said = doctor()[1]
    assert "not listed yet: 1 Mouse.\n" in said
    assert paste(said) == f"kinds: [{MICE}]"
    assert re.search(rf"✓ Kinds +{MICE}, (at least )?1 object\n", doctor()[1])


def test_one_of_several_clusters_gets_its_own_line():
    write_dump(topic("a", annotations=HELM))
    write_site({"clusters": {"edge": {"sources": {"kubernetes": {"dump": "dump.json"}}}}})
    said = doctor()[1]
    assert "below clusters.edge in mkdocs.yml:" in said
    paste(said)
    assert re.search(rf"✓ edge: Kinds +{TOPICS}, 1 object\n", doctor()[1])


def test_plurals_without_a_crd_follow_english():
    kinds = ["XMesh", "Elasticsearch", "Prometheus", "CephNFS", "Valkey", "NodeSettings", "Redis"]
    wanted = ["xmeshes", "elasticsearches", "prometheuses", "cephnfses", "valkeys", "nodesettings", "redis"]
    assert list(map(plural, kinds)) == wanted
