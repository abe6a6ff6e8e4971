"""What each of the owner's decisions changes in the texts of facts."""

import base64

import pytest
from msgspec.structs import replace

from kubefolio.facts.dependencies import Connection
from kubefolio.facts.editions import Mark
from kubefolio.facts.factset import FactSet
from kubefolio.facts.grouping.corrections import Correction
from kubefolio.privacy.aliases import is_hidden
from kubefolio.privacy.decisions import Choice
from tests.privacy import public, redactor
from tests.privacy.test_name_parts import blur
from tests.privacy.test_names import namespaces
from tests.scenarios.objects import found, node, workload

FACTS = replace(
    namespaces("zorg", "quux7", "wob"),
    nodes=found(*map(node, ("thorin.zorg.dev", "metal-7", "x", "wob", "loki", "r1.lan", "k3s1.lan"))),
    deployments=found(workload("Deployment", "zorg", "zorg", "hub.zorg.dev/grafana/grafana:1")),
)
DIGEST = f"sha256:{'0123456789abcdef' * 4}"


@pytest.mark.parametrize(
    ("mark", "decisions", "shown"),
    [
        (Mark.MESSAGE, {}, {"fix redis": ""}),
        (Mark.README, {"commits": "publish"}, {"fix redis": ""}),
        (Mark.README, {"readmes": "publish"}, {"zorg uses redis": "? uses redis"}),
        (Mark.MESSAGE, {"commits": "publish"}, {"Thorin, thorins, athorin, thorin": "?, thorins, athorin, ?"}),
        (Mark.MESSAGE, {"commits": "publish"}, {"move x to loki": "move x to ?", "see metal-7": "see ?"}),
        (Mark.MESSAGE, {"commits": "publish", "names": Choice(("wob",))}, {"restart wob": "restart wob"}),
        (Mark.MESSAGE, {"commits": "publish", "nodes": "publish"}, {"thorin and metal-7": "thorin and metal-7"}),
        (Mark.NODE, {"names": Choice(("metal-7",))}, {"metal-7": "metal-7", "loki": "?"}),
        (Mark.NODE, {"nodes": "publish", "names": Choice(alias=("loki",))}, {"metal-7": "metal-7", "loki": "?"}),
        (Mark.HOST, {"domains": Choice(("acme.dev",))}, {"": "", "*.acme.dev": "*.acme.dev", "*.b.dev": "*.?"}),
        (Mark.IMAGE, {}, {DIGEST: DIGEST, "redis:7-oddity": "redis:7-oddity"}),
        (Mark.IMAGE, {}, {"hub.zorg.dev/grafana/grafana:oddity": "?/grafana/grafana:?"}),
        (Mark.IMAGE, {}, {"redis:7-thorin": "redis:?", "redis:7.Thorin": "redis:?"}),
        (Mark.IMAGE, {}, {"redis:7-r1": "redis:7-r1", "rancher/k3s:v1.31.1-k3s1": "rancher/k3s:v1.31.1-k3s1"}),
        (Mark.IMAGE, {"names": Choice(others="publish")}, {"hub.zorg.dev/zorg:thorin": "?/zorg:?"}),
        (Mark.IMAGE, {"nodes": "publish"}, {"redis:7-thorin": "redis:7-thorin"}),
        (Mark.PUBLIC, {}, {"see https://ada@wibble.dev/a now": "see https://?/a now", "a.hub.zorg.dev": "?"}),
        (Mark.PUBLIC, {}, {base64.b64encode(b"the router is at 192.168.17.23").decode(): "?"}),
        (Mark.REASON, {}, {"it failed: zorg: timeout": "it failed"}),
    ],
)
def test_a_text_shows_what_is_decided_and_no_more(mark, decisions, shown):
    step = redactor(FACTS, **decisions).texts.by_mark[mark]
    assert {text: blur(step(text)) for text in shown} == shown


def test_a_lowercase_tag_with_a_node_keeps_its_alias_in_the_history():
    made = redactor(FACTS)
    assert made.texts.image("redis:7.2-thorin") == f"redis:{made.recall('7.2-thorin')}"


def test_a_listed_value_is_replaced_in_a_digest():
    assert "456789abc" not in redactor(FACTS, listed=("456789abc",)).texts.image(DIGEST)


def test_a_secret_keeps_its_case_and_is_in_no_table():
    made = redactor()
    first, second, address = map(made.texts.text, ("password=qX7vR2mK9", "password=Qx7Vr2Mk9", "192.168.17.23"))
    assert first != second
    assert made.aliases.table() == {address: "192.168.17.23"}


def test_the_owner_refers_to_an_application_by_its_real_name():
    names = redactor(replace(FACTS, cron_jobs=found(workload("CronJob", "zorg", "wibble")))).names
    assert [blur(names.refer(name)) for name in ("quux7", "wibble", "unheard-of")] == ["?", "?", "unheard-of"]


@pytest.mark.parametrize(("chosen", "shown"), [("wibble", "wibble"), ("quux7", "?")])
def test_a_new_name_is_public_unless_it_is_another_private_one(chosen, shown):
    facts = replace(FACTS, corrections=(Correction(("zorg", "zorg"), name=chosen),))
    assert blur(redactor(facts).texts.name(chosen)) == shown


def test_the_history_has_software_by_its_name_and_no_hidden_application():
    made = redactor(FACTS, names=Choice(("gone",), hide=("zorg",)))
    recorded = {"Home Assistant": "Home Assistant", "quux7 (redis)": "? (redis)", "gone": "gone", "zorg": ""}
    assert {name: blur(made.recall(name)) for name in recorded} == recorded


USED = [
    Connection("apps", "redis", "address"),
    Connection("apps", "oauth", "guard"),
    Connection("a", "zorg", "address"),
]


@pytest.mark.parametrize(
    ("user", "gaps", "kept"),
    [("web", "hide", ["redis"]), ("web", "publish", ["redis", "oauth"]), ("zorg", "publish", [])],
)
def test_no_connection_shows_a_hidden_application_or_where_sign_in_is(user, gaps, kept):
    facts = replace(FactSet(), deployments=found(workload("Deployment", "apps", user, connections=tuple(USED))))
    [shown] = public(facts, gaps=gaps, names=Choice(hide=("zorg",), others="publish")).deployments.known
    assert [connection.name for connection in shown.connections] == kept


def test_one_hidden_name_among_others_hides():
    alias = redactor(FACTS, names=Choice(hide=("zorg",))).names.show("zorg")
    assert [is_hidden("apps", alias), is_hidden("apps", "hidden-gems")] == [True, False]


@pytest.mark.parametrize(("has_key", "count"), [(True, 2), (False, 1)])
def test_a_public_snapshot_records_a_name_taken_back_only_with_the_right_key(has_key, count):
    saved = public(namespaces("zorg", "quux7"), names=Choice(("quux7",)))
    names = redactor().names
    again = public(saved, names=Choice(alias=(names.alias_of("quux7"),)), key=names.key if has_key else "other")
    assert len(again.withheld) == count


@pytest.mark.parametrize(
    "sentence",
    [
        "Open `{}` now",
        "**[Docs]({})** - more",
        "See {}.",
        "(at {}), or **{}**, _{}_ and ~~{}~~!",
        "|{}|{}/a|{}|",
        "[{}/docs]({}/docs)",
        "`{}:80`/`{}`",
        "\u201c{}\u201d",
    ],
)
@pytest.mark.parametrize("host", ["wibble.dev", "www.${DOMAIN}", "www.$(DOMAIN)", "[2001:db8::7]", "www.acme.dev"])
def test_only_the_host_of_a_url_in_a_readme_is_replaced(sentence, host):
    redact = redactor(FACTS, readmes="publish", domains=Choice(("acme.dev",))).texts.by_mark[Mark.README]
    url = f"https://{host}"
    assert (redact(url) == url) == (host == "www.acme.dev")
    assert redact(sentence.replace("{}", url)) == sentence.replace("{}", redact(url))


def test_a_url_in_a_text_is_not_taken_for_a_repository():
    texts = redactor(FACTS, readmes="publish").texts
    assert texts.sentences("https://wibble.dev/docs").startswith("https://domain-")
    assert texts.text("https://wobble.dev/docs").startswith("https://domain-")
    assert texts.url("https://wubble.dev/infra.git").startswith("https://git-")
