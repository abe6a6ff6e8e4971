"""A site that CI built into an image stays up. It has two replicas, and needs neither Git nor the API server."""

import pytest

from tests.node.cluster import wait_for
from tests.node.images import build_and_load
from tests.node.owner import KUBEFOLIO, Site, read_measures
from tests.node.visitor import visiting


def release(site, shop, tag):
    """Build the site's image and deploy it, as its pipeline does."""
    image = f"{site.values['image']['repository']}:{tag}"
    address = f"--build-arg=SITE_URL=https://{site.values['host']}/"
    key_file = site.cluster.folder / "secret-of-the-pipeline"
    key_file.write_text(site.run("sh", "-c", 'cat "${XDG_DATA_HOME:-$HOME/.local/share}/kubefolio/alias-key"'))
    secret = f"--secret=id=alias-key,src={key_file}"
    build_and_load(shop, site.cluster, site.folder / "site.Dockerfile", image, address, secret)
    site.deploy(f"--set=image.tag={tag}", "--set=replicaCount=2")  # for a single node, init chooses one
    site.wait_for_rollout()


@pytest.fixture(scope="module")
def site(cluster, shop):
    site = Site(cluster, "showcase")
    site.create("image")
    site.run(KUBEFOLIO, "snapshot")
    release(site, shop, "site-1")
    with visiting(cluster, [site.url]) as visitor:
        visitor.wait_until_served()
    yield site
    site.remove()


def test_the_image_serves_the_snapshot_of_the_cluster(site):
    assert '<link rel="canonical" href="https://showcase.example.net/">' in site.fetch("/")
    assert read_measures(site.fetch("/facts.json"))["nodes.ready"] == 1


def test_a_new_image_is_rolled_out_and_no_request_is_lost(site, shop):
    site.write_home_page("The rack is in the hall.")
    with site.visiting() as visitor:
        release(site, shop, "site-2")
    assert "The rack is in the hall." in site.fetch("/")
    assert visitor.lost == []


def test_no_request_is_lost_while_each_pod_in_turn_is_deleted(site):
    first, second = site.list_pods()
    with site.visiting() as visitor:
        for pod in (first, second):
            site.kubectl("delete", "pod", pod["metadata"]["name"])
            site.wait_for_rollout()
    assert visitor.lost == []


def test_the_site_is_served_again_after_every_nginx_was_killed(site):
    def list_containers():
        return [status for pod in site.list_pods() for status in pod["status"]["containerStatuses"]]

    home_page = site.fetch("/")
    with site.visiting():
        for status in list_containers():
            site.cluster.kill_container(status)
        wait_for(
            lambda: all(status["restartCount"] and status["ready"] for status in list_containers()), "nginx is back"
        )
    assert site.fetch("/") == home_page


def test_no_request_is_lost_without_the_api_server(site):
    with site.visiting() as visitor, site.cluster.without_apiserver():
        visitor.wait_until_served()
    assert visitor.lost == []
