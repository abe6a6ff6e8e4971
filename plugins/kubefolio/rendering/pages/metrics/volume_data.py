"""The column "Data in volumes", in which each volume counts once."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable

from kubefolio.facts.merge import seen
from kubefolio.facts.storage import VolumeClaim
from kubefolio.model.applications import Application
from kubefolio.privacy.aliases import is_hidden
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.pages.metrics.amounts import UsedAmount, add_amounts


class VolumeData:
    """Divides the cluster's claims between the applications, and adds up their bytes."""

    def __init__(self, page_data: PageData) -> None:
        self._storage = page_data.storage
        self.all_claims = [claim for claim in seen(page_data.facts.volume_claims) if claim.holds_own_data]
        self._users = Counter(claim for application in page_data.application_pages for claim in application.claims)
        of_hidden = {claim for application in page_data.hidden for claim in application.claims}
        self._hidden = {claim for claim in self.all_claims if is_hidden(claim.name, claim.namespace)}
        self._hidden.update(of_hidden - self._users.keys())
        self.shared = [claim for claim in self.all_claims if self._users[claim] > 1]
        """The claims that several applications mount."""
        self.others = [claim for claim in self.all_claims if not self._users[claim] and claim not in self._hidden]
        """The claims of no application."""

    def list_own(self, applications: Iterable[Application]) -> list[VolumeClaim]:
        """Return the claims of some applications that only one application mounts."""
        return [claim for application in applications for claim in application.claims if self._users[claim] == 1]

    def measure(self, claims: Iterable[VolumeClaim]) -> UsedAmount | None:
        """Return the bytes in some volumes, without the hidden ones; None if none was measured."""
        used = (None if claim in self._hidden else self._storage.of(claim).own_bytes for claim in claims)
        return add_amounts([None if amount is None else UsedAmount(amount) for amount in used])
