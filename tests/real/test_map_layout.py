"""The map's boxes, as a browser measures them."""

from importlib.resources import files

import pytest

from benchmarks.facts import read_objects
from kubefolio.rendering.pages.base import World
from kubefolio.rendering.pages.map import draw_map
from tests.model.backup_objects import shop, volume
from tests.model.manifests import deployment, service
from tests.model.reach import TRAEFIK, TUNNEL, ingress_route
from tests.scenarios import SITE


@pytest.mark.parametrize("width", [390, 1440])
def test_icons_fit_into_volumes_and_entrances_are_equally_high(browser, width):
    agent = deployment("agent/agent")
    agent["spec"]["template"]["spec"]["hostNetwork"] = True
    facts = read_objects([TRAEFIK, TUNNEL, ingress_route(), service("shop/shop"), agent, *shop(), *volume()])
    html = draw_map(World(facts, SITE), "index.md")
    styles = "".join(files("kubefolio").joinpath(f"assets/css/{name}.css").read_text() for name in ("icons", "map"))
    with browser.page() as page:
        page.set_viewport_size({"width": width, "height": 900})
        page.set_content(
            f"<style>* {{ box-sizing: border-box }} :root {{ --kf-font-code: monospace }} {styles}</style>{html}"
        )
        first, second = (door.bounding_box()["height"] for door in page.locator(".door").all())
        icon = page.locator(".vol .kf-icon--letters").bounding_box()
        label = page.locator(".vol div").bounding_box()
    assert first == second
    assert icon["y"] + icon["height"] <= label["y"] + label["height"]
