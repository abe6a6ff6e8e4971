"""A `public.yml` that was written by hand has no fingerprint, so its aliases have to show that the key is right."""

import pytest
from msgspec.structs import replace

from kubefolio.privacy.decisions import Choice
from kubefolio.privacy.key_check import check_key
from kubefolio.support.errors import SettingsError
from tests.privacy import public, redactor
from tests.privacy.test_names import namespaces
from tests.reports import add_texts

FACTS = namespaces("zorg")
GONE = redactor().names.alias_of("gone")
FOREIGN = "name-bcdfghj"


def check(shown, table=(), **choice):
    warnings = []
    check_key(redactor(*shown, names=Choice(**choice)).names, shown, dict(table), add_texts(warnings))
    return warnings


def test_the_table_proves_the_key_for_a_name_that_is_gone():
    assert check([FACTS], {GONE: "gone", FOREIGN: "unlisted"}, alias=(GONE,)) == []


@pytest.mark.parametrize(
    ("table", "aliases", "count"),
    [({}, (GONE,), "1 private name in"), ({GONE: "gone", FOREIGN: "wob"}, (GONE, FOREIGN), "2 private names in")],
)
def test_private_facts_need_every_recorded_alias_to_match(table, aliases, count):
    with pytest.raises(SettingsError, match=f"may have another alias key: {count}"):
        check([public(FACTS), FACTS], table, alias=aliases)


def test_an_older_snapshot_is_safe_only_without_a_pattern_that_publishes():
    older = replace(public(FACTS), withheld=None)
    assert len(check([older], alias=(FOREIGN,), publish=("web", "*/zorg/app"))) == 1
    with pytest.raises(SettingsError, match="may still show"):
        check([older], alias=(FOREIGN,), publish=("web", "z*"))
