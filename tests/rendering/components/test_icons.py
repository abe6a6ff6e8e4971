"""Icons of products, and letters if there is none."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

import kubefolio
from kubefolio.rendering.components.icons import SLUGS, find_slug, icon_for, icon_rules

ICONS = Path(kubefolio.__file__).parent / "assets" / "icons"


def test_bundled_icons_match_the_table() -> None:
    assert {file.stem for file in ICONS.glob("*.svg")} == set(SLUGS)


@pytest.mark.parametrize("slug", SLUGS)
def test_icons_have_no_scripts_or_external_links(slug: str) -> None:
    tags = set(re.findall(r"<([a-z]+)", (ICONS / f"{slug}.svg").read_text("utf-8")))
    assert tags <= {"svg", "path", "title", "g"}


def test_every_icon_has_its_rule_in_the_stylesheet() -> None:
    assert [slug for slug in SLUGS if f".kf-icon--{slug} " not in icon_rules()] == []


@pytest.mark.parametrize(
    ("name", "slug"),
    [
        ("Argo CD", "argo"),
        ("argo-cd", "argo"),
        ("argocd-image-updater", "argo"),
        ("istio-base", "istio"),
        ("Istio ambient (ztunnel)", "istio"),
        ("kube-prometheus-stack", "prometheus"),
        ("paperless-ngx", "paperlessngx"),
        ("Loki", "grafana"),
        ("CloudNativePG", "postgresql"),
    ],
)
def test_product_names_match_in_any_spelling(name: str, slug: str) -> None:
    assert find_slug(name) == slug


@pytest.mark.parametrize("name", ["linuxserver", "fluxcapacitor", "", "🦊"])
def test_a_name_that_only_starts_like_a_product_does_not_match(name: str) -> None:
    assert find_slug(name) == ""


def test_letters_replace_missing_icons() -> None:
    assert ">MS<" in icon_for("my-shop")
    assert ">L<" in icon_for("longhorn")
    assert ">&#63;<" in icon_for("---")


def test_letters_of_a_hostile_name_are_escaped() -> None:
    assert "<b" not in icon_for("<b>{{ 1 }}")
    assert "{" not in icon_for("{{x}}")
