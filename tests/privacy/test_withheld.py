"""A name that the owner takes back is given away neither by a README nor by an old snapshot."""

from contextlib import nullcontext

import pytest

from kubefolio.facts.factset import FactSet
from kubefolio.facts.repository import DeclaredApplication, Readme
from kubefolio.privacy.decisions import Choice
from kubefolio.privacy.key_check import check_key
from kubefolio.support.errors import SettingsError
from tests.privacy import public, redactor
from tests.reports import add_texts
from tests.scenarios.objects import found


@pytest.mark.parametrize(
    ("decision", "names", "is_shown"),
    [
        ("publish", Choice(publish=("zorg", "quux")), True),
        ("hide", Choice(publish=("zorg", "quux")), False),
        ("publish", Choice(publish=("quux",)), False),
        ("publish", Choice(publish=("zorg",), hide=("quux",)), False),
    ],
)
def test_a_readme_is_only_public_with_its_application(decision, names, is_shown):
    readme = Readme("README.md", "It runs.")
    declared = DeclaredApplication(name="zorg", namespace="quux", engine="argocd", kind="Application", readme=readme)
    facts = FactSet(declared_applications=found(declared, source="gitops"))
    (shown,) = public(facts, readmes=decision, names=names).declared_applications.known
    assert (shown.readme is not None) is is_shown


@pytest.mark.parametrize(
    ("withheld", "choice", "stops"),
    [
        (None, {"publish": ("zorg", "ghcr.io/zorg/*")}, False),
        (None, {"publish": ("zorg*",)}, True),
        (None, {"others": "publish"}, True),
        ((), {}, True),
    ],
)
def test_without_the_key_a_snapshot_that_may_show_a_private_name_stops_the_build(withheld, choice, stops):
    names = redactor(names=Choice(alias=("name-bcdfghj",), **choice)).names
    warnings = []
    with pytest.raises(SettingsError, match="1 private name") if stops else nullcontext():
        check_key(names, [FactSet(edition="public", withheld=withheld)], {}, add_texts(warnings))
    assert len(warnings) == (not stops)
