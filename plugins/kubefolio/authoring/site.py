"""The site that the owner's pages are part of: before its facts are read, and with them."""

from __future__ import annotations

from collections.abc import Mapping

from kubefolio.authoring.application_names import ApplicationNames
from kubefolio.collect.edition import Edition
from kubefolio.collect.wanted import Wanted
from kubefolio.config.project import Project
from kubefolio.config.settings import Settings
from kubefolio.facts.fleet import Cluster
from kubefolio.measures import Catalogue
from kubefolio.measures.base import Measurement
from kubefolio.rendering.components.notice import PageOptions
from kubefolio.rendering.portfolio.profile import (
    Profile,
)
from kubefolio.support.frozen import frozen


@frozen
class Setup:
    """What the owner's files say, before any source is read."""

    project: Project
    profile: Profile
    wanted: Wanted
    """Its catalogue has the owner's targets and named kinds."""
    site: PageOptions
    """How pages are rendered: in which language and edition, and where."""


@frozen
class MeasuredSite:
    """A site with its facts. Profile and catalogue use the names of its edition."""

    project: Project
    profile: Profile
    catalogue: Catalogue
    site: PageOptions
    """How pages are rendered: in which language and edition, and where."""
    edition: Edition
    """The facts of all clusters, as the public or the private site may show them."""
    subject: Cluster
    """The cluster that the portfolio is about."""
    measurements: Mapping[str, Measurement]
    """The value of each measure, by the name that pages use."""
    measurements_by_cluster: Mapping[str, Mapping[str, Measurement]]

    @property
    def settings(self) -> Settings:
        """Return the site's settings."""
        return self.project.settings

    def open_names(self) -> ApplicationNames:
        """Return a lookup for the names of applications, which keeps track of those that it couldn't judge."""
        return ApplicationNames(self.edition, self.site.places.folder, self.subject.name)
