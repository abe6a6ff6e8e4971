"""The registry of pages agrees with the options and with what the pages build."""

from typing import get_args

from kubefolio.rendering.components.links import PageName
from kubefolio.rendering.pages import SPECS
from kubefolio.rendering.pages.base import PageData
from tests.scenarios import SITE, scenario

WITH_PAGES = [spec for spec in SPECS if spec.build_pages]


def test_the_option_only_can_name_every_page():
    assert {spec.address.partition("/")[0] for spec in WITH_PAGES} == set(get_args(PageName))


def test_pages_are_built_below_their_registered_address():
    world = PageData(scenario("healthy"), SITE)
    for spec in WITH_PAGES:
        for page in spec.build_pages(world):
            assert page.address.startswith(spec.address)
