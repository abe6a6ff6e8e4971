"""The list of applications at any size, in the site's theme."""

from __future__ import annotations

import dataclasses
from pathlib import Path

import msgspec

from kubefolio.rendering.pages.applications.view import build_pages
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.pages.layout import render_page
from tests.scenarios import SITE, scenario
from tests.scenarios.objects import U, application, found, managed, owned_by, pod, workload


def write_inventory(site: Path, count: int) -> Path:
    """Put this many applications into the list of a built site, and return the page.

    Every tenth is degraded, every team of 200 has a namespace, every third image is redis. There are 100 nodes.
    """
    names = [f"app-{number:04}" for number in range(count)]
    live = [
        application(
            name,
            [managed("Deployment", name, name)],
            health=U("Degraded" if number % 10 == 0 else "Healthy"),
            destination_namespace=U(f"team-{number // 200:02}"),
            project=U(f"project-{number % 7}"),
        )
        for number, name in enumerate(names)
    ]
    images = ("redis:8", "me/api:1.2", "nginx:1.29")
    running = [workload("Deployment", name, name, images[number % 3]) for number, name in enumerate(names)]
    pods = [
        pod(f"{name}-0", name, node=U(f"node-{number % 100}"), owner=owned_by("Deployment", name))
        for number, name in enumerate(names)
    ]
    facts = msgspec.structs.replace(
        scenario("healthy"),
        argocd_applications=found(*live),
        deployments=found(*running),
        flux_helm_releases=found(),
        pods=found(*pods),
    )
    world = PageData(facts, dataclasses.replace(SITE, edition="private"))
    page = site / "applications" / "index.html"
    html, made = page.read_text("utf-8"), render_page(build_pages(world)[0], world).sections[0][2]
    start, end = html.index('<section class="kf-in kf-top">'), html.index("</main>")
    page.write_text(f"{html[:start]}{made}{html[end:]}", encoding="utf-8")
    return page
