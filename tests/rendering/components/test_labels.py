"""Where labels replace aliases, and where they don't."""

import pytest

from benchmarks.facts import read_objects
from kubefolio.facts.factset import FactSet
from kubefolio.facts.fleet import Cluster
from kubefolio.rendering.components.labels import Labels
from tests.model.manifests import deployment
from tests.privacy import public
from tests.rendering.pages.rendered import read_texts
from tests.rendering.single_cluster import render
from tests.scenarios import SITE
from tests.scenarios.objects import found, node, workload

NODES = found(node("node-zzzzzzz"), node("node-ccccccc"), node("node-ddddddd", "control-plane"))
SHOP = found(workload("Deployment", "name-fffffff", "name-ggggggg", "shop:1.0"))


def build_labels(edition="public"):
    return Labels(Cluster("", FactSet(nodes=NODES, deployments=SHOP, edition=edition)))


@pytest.mark.parametrize(
    ("html", "shown"),
    [
        ("<b>node&#45;zzzzzzz, node-ccccccc.</b>node-ddddddd", "<b>Worker 2, Worker 1.</b>Control plane"),
        ("&quot;node-bbbbbbb&quot;", "&quot;Private node&quot;"),
        ("https://git-bbbbbbb.example/infra.git", "a private repository"),
        ("(https://domain-bbbbbbb.example/docs).", "(an unpublished address)."),
        ("apps/name-bbbbbbb", "apps&#47;…"),
        ("8&#46;&#42;&#45;node-ccccccc", "Worker 1 &#40;8&#46;&#42;&#41;"),
        ("hidden-bbbbbbb", "&#40;private&#41;"),
        ("<img alt='a > node-ccccccc'>", "<img alt='a > Worker 1'>"),
        (
            '<a href="?node=node-ccccccc" title="On node-ccccccc" id="node-ccccccc">',
            '<a href="?node=node-ccccccc" title="On Worker 1" id="node-ccccccc">',
        ),
        (
            '<pre class="mermaid"><code>node-ccccccc --&gt; b[node-zzzzzzz]</code></pre>',
            '<pre class="mermaid"><code>Worker&#95;1 --&gt; b[Worker 2]</code></pre>',
        ),
    ],
)
def test_text_gets_labels(html, shown):
    assert build_labels().in_html(html) == shown


@pytest.mark.parametrize("html", ['<script>a<b&&"node-ccccccc"</script>', "docker-registry-5d8f7c9b4-xk2lp"])
def test_scripts_and_pods_hashes_stay(html):
    assert build_labels().in_html(html) == html


def test_the_private_site_keeps_a_name_that_looks_like_an_alias():
    assert build_labels("private").in_html("node-ccccccc") == "node-ccccccc"


def test_a_namespace_with_an_applications_name_is_still_called_a_namespace():
    facts = public(read_objects([deployment(f"{name}/{name}", f"{name}:1.0") for name in ("quillon", "tangram")]))
    labels = Labels(Cluster("", facts))
    files = {file.path: labels.in_html(file.content) for file in render(facts, SITE)}
    first, _ = sorted(each.name for each in facts.deployments.known)
    page = files[f"applications/{first}/index.md"]
    assert "Private application 1" in read_texts(page, "h1")[0]
    assert read_texts(page, ".kf-parts li")[0] == "Namespace Private namespace 1"
    assert "Private namespace 2" in files["applications/inventory.csv"]
