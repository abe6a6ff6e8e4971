"""The map's boxes, as a browser measures them."""

from importlib.resources import files

import pytest

from benchmarks.facts import read_objects
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.pages.map import draw_map
from tests.model.backup_objects import shop, volume
from tests.model.manifests import deployment, service, thing
from tests.model.reach import TRAEFIK, TUNNEL, ingress_route
from tests.scenarios import SITE

STYLES = "".join(files("kubefolio").joinpath(f"assets/css/{name}.css").read_text() for name in ("icons", "map"))
IS_READABLE = """(texts) => texts.map((text) => {
    const isCut = text.scrollWidth > text.clientWidth || text.scrollHeight > text.clientHeight + 2;
    const isInside = text.getBoundingClientRect().bottom <= text.closest("div").getBoundingClientRect().bottom;
    return getComputedStyle(text).clipPath === "none" && !isCut && isInside;
})"""


@pytest.mark.parametrize("width", [390, 1440])
def test_icons_fit_into_volumes_and_entrances_are_equally_high(browser, width):
    agent = deployment("agent/agent")
    agent["spec"]["template"]["spec"]["hostNetwork"] = True
    facts = read_objects([TRAEFIK, TUNNEL, ingress_route(), service("shop/shop"), agent, *shop(), *volume()])
    html = draw_map(PageData(facts, SITE), "index.md")
    with browser.page() as page:
        page.set_viewport_size({"width": width, "height": 900})
        page.set_content(
            f"<style>* {{ box-sizing: border-box }} :root {{ --kf-font-code: monospace }} {STYLES}</style>{html}"
        )
        first, second = (door.bounding_box()["height"] for door in page.locator(".door").all())
        icon = page.locator(".vol .kf-icon--letters").bounding_box()
        label = page.locator(".vol div").bounding_box()
    assert first == second
    assert icon["y"] + icon["height"] <= label["y"] + label["height"]


@pytest.mark.parametrize(("width", "sizes"), [(390, (900, 40, 5, 1)), (1200, (10, 10, 10, 5, 5))])
def test_volumes_have_their_whole_names_and_sizes(browser, width, sizes):
    objects = []
    for number, size in enumerate(sizes):
        name = f"private-application-{number}"
        workload = deployment(f"{name}/{name}")
        workload["spec"]["template"]["spec"]["volumes"] = [{"name": "a", "persistentVolumeClaim": {"claimName": "a"}}]
        status = {"phase": "Bound", "capacity": {"storage": f"{size}Gi"}}
        objects += [workload, thing("v1", "PersistentVolumeClaim", f"{name}/a", {}, status=status)]
    html = draw_map(PageData(read_objects(objects), SITE), "index.md")
    with browser.page() as page:
        page.set_viewport_size({"width": width, "height": 900})
        page.set_content(f"<style>:root {{ font: 20px sans-serif }} {STYLES}</style>{html}")
        assert page.locator(".vol :is(b, small)").evaluate_all(IS_READABLE) == [True] * 2 * len(sizes)
