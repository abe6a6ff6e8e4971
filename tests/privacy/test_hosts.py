"""Which hosts a published domain makes public."""

import pytest

from kubefolio.privacy.decisions import Choice, Decisions
from kubefolio.privacy.hosts import Publisher


@pytest.mark.parametrize(
    ("host", "is_public"),
    [("robin.test", True), ("Wiki.robin.test.", True), ("myrobin.test", False), ("robin.test.other.test", False)],
)
def test_a_domain_publishes_only_itself_and_the_hosts_below_it(host, is_public):
    assert Publisher(Decisions(domains=Choice(publish=("robin.test",)))).is_public(host) is is_public
