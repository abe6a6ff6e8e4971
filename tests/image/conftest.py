"""One workshop for all images."""

import pytest

from tests.image.building import workshop


@pytest.fixture(scope="package")
def shop(tmp_path_factory):
    with workshop(tmp_path_factory.mktemp("images")) as made:
        yield made
