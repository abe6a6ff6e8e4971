"""A kind's count is public if the scan would let its name pass, and only then."""

import pytest

from kubefolio.privacy.decisions import Choice
from kubefolio.privacy.known import KnownValue
from kubefolio.privacy.named_kinds import select_publishable
from tests.privacy.test_name_parts import decide
from tests.scenarios.named_kinds import build_machines


def is_published(name, known=(), **decisions):
    names = decide(own=["strimzi"], **decisions)
    return bool(select_publishable([build_machines(name=name)], [KnownValue(*each, "") for each in known], names))


@pytest.mark.parametrize(
    ("name", "known"),
    [
        ("kafkas.kafka.strimzi.io", [("git", "strimzi.io")]),
        ("certificaterequests.cert-manager.io", [("name", "cert-manager")]),
        ("virtualmachines.kubevirt.io", [("node", "kubevirt")]),
        ("podautoscalers.autoscaling.internal.knative.dev", []),
    ],
)
def test_what_the_scan_lets_pass_withholds_no_count(name, known):
    assert is_published(name, known)


@pytest.mark.parametrize(
    ("name", "known", "entry"),
    [
        ("tenants.platform.zzsmith.net", [("domain", "zzsmith.net")], "zzsmith.net"),
        ("tenants.platform.zzsmith.lan", [], "tenants.platform.zzsmith.lan"),
    ],
)
def test_a_private_domain_withholds_the_count_until_it_is_accepted(name, known, entry):
    assert not is_published(name, known)
    assert is_published(name, known, text=(entry,))


@pytest.mark.parametrize("kind", ["value", "name"])
def test_what_the_owner_declared_private_cannot_be_accepted(kind):
    decisions = {"text": ("zzsmith",), "names": Choice(hide=("zzsmith",))}
    assert not is_published("tenants.zzsmith.example", [(kind, "zzsmith")], **decisions)
