"""A page for each application."""

from __future__ import annotations

from kubefolio.rendering.components.links import APPLICATIONS
from kubefolio.rendering.pages.application.view import build_pages
from kubefolio.rendering.pages.base import PageSpec

SPEC = PageSpec(APPLICATIONS, build_pages, list_addresses=lambda page_data: page_data.application_pages.values())
