"""The steps of a build. `content` has their order, and `rules` what stops it."""

from kubefolio.pipeline.callbacks import Progress, Warn, ignore
from kubefolio.pipeline.edition import (
    Edition,
    choose_cluster,
    list_published,
    list_site_problems,
    make_public,
    make_redactor,
)
from kubefolio.pipeline.generate import measure_each, render
from kubefolio.pipeline.read import collect, read_example, read_site
from kubefolio.pipeline.reading.fallback import fall_back, refuse_tracked

__all__ = [
    "Edition",
    "Progress",
    "Warn",
    "choose_cluster",
    "collect",
    "fall_back",
    "ignore",
    "list_published",
    "list_site_problems",
    "make_public",
    "make_redactor",
    "measure_each",
    "read_example",
    "read_site",
    "refuse_tracked",
    "render",
]
