"""What a collection is told about the options under which the history was recorded."""

import pytest

from kubefolio.collect.recording.recall import recall_uptime
from kubefolio.config.load import parse_settings
from kubefolio.facts.factset import FactSet


@pytest.mark.usefixtures("own_cache")
def test_an_unchanged_exposure_option_has_the_text_that_stored_histories_know(tmp_path):
    settings = parse_settings({"exposure": {"internet": ["class/nginx"]}}, tmp_path)
    memory = recall_uptime(settings, lambda *_: None, FactSet())
    assert memory.traffic_options.endswith(" StatedExposure(internet=('class/nginx',), network=())")
