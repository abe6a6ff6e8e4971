"""What `review` asks, and what its answers become in `public.yml`."""

from itertools import product

import pytest
import yaml
from msgspec.structs import asdict, replace

from kubefolio.collect.edition import Edition
from kubefolio.facts.factset import FactSet
from kubefolio.facts.fleet import Cluster
from kubefolio.facts.repository import DeclaredApplication
from kubefolio.pipeline.rules import judge_names
from kubefolio.privacy.decisions import Choice, Decisions, read_decisions, write_decisions
from kubefolio.privacy.redact import Redactor
from kubefolio.privacy.review import list_groups, make_decisions
from kubefolio.privacy.text_groups import in_repository
from tests.model.manifests import deployment, thing
from tests.model.reach import HOME, PUBLIC, cluster, ingress
from tests.model.reach.test_git import read
from tests.privacy import KEY, public, redactor
from tests.scenarios.objects import found
from tests.sources.gitops.conftest import write

ALIAS_OF = redactor().names.alias_of
FACTS = cluster(
    *(thing("v1", "Namespace", f"/{name}") for name in ("zorg", "zorg-labs", "immich", "grafana")),
    thing("v1", "Node", "/two"),
    deployment("zorg/zorg", "hub.quux.dev/zorg/wibble:1"),
    ingress(address=PUBLIC, hosts={"www.zorg.dev": "shop"}),
    ingress("lan", HOME, place="shop/lan", hosts={"nas.zorg.dev": "shop", "a.b.wob.dev": "shop"}),
)


def review(answers=(), facts=FACTS, **before):
    """Return the decisions after these answers, and the suggestions for all other names."""
    names = redactor(facts, **before).names
    groups = list_groups(names, [facts])
    for group in groups:
        for name in group.answers.keys() & dict(answers):
            group.decide(answers[name], [name])
    return make_decisions(groups, names)


def test_a_host_is_offered_if_the_internet_reaches_it_and_its_domain_comes_first():
    groups = list_groups(redactor(FACTS).names, [FACTS])
    assert [(group.title, group.answers) for group in groups if group.kind == "domains"] == [
        ("*.zorg.dev", {"nas.zorg.dev": "alias", "www.zorg.dev": "ask"}),
        ("*.b.wob.dev", {"a.b.wob.dev": "alias"}),
        ("*.quux.dev", {"hub.quux.dev": "alias"}),
    ]
    own, software = groups[:2]
    assert {"immich", "grafana"} <= software.answers.keys()
    assert "zorg" in own.answers.keys() - software.answers.keys()


def test_the_host_of_a_service_is_not_suggested_with_its_domain():
    annotations = {"external-dns.alpha.kubernetes.io/hostname": "db.zorg.dev"}
    database = thing("v1", "Service", "shop/db", {"type": "LoadBalancer"}, annotations=annotations)
    facts = cluster(database, ingress(address=PUBLIC, hosts={"www.zorg.dev": "shop"}))
    (group,) = (group for group in list_groups(redactor(facts).names, [facts]) if group.kind == "domains")
    assert group.answers == {"db.zorg.dev": "alias", "www.zorg.dev": "ask"}
    assert "db.zorg.dev" not in repr(public(facts).services)


def test_a_registry_is_not_suggested_with_its_domain():
    facts = cluster(
        deployment("zorg/zorg", "hub.zorg.dev/wibble:1"), ingress(address=PUBLIC, hosts={"www.zorg.dev": "shop"})
    )
    decisions = review({"hub.zorg.dev/wibble": "publish", "www.zorg.dev": "publish"}, facts)
    assert "www.zorg.dev" in decisions.names.publish
    assert "hub.zorg.dev" not in repr(decisions)


@pytest.mark.parametrize(
    ("host", "titles"),
    [
        ("zorg.dev", ["*.zorg.dev"]),
        ("*.lab.zorg.dev", ["*.lab.zorg.dev"]),
        ("zorg.co.uk", ["*.zorg.co.uk"]),
        ("zorg.duckdns.org", ["*.zorg.duckdns.org"]),
        ("github.com", []),
        ("192.168.7.7", []),
        ("nas", []),
    ],
)
def test_nobody_is_asked_about_a_domain_that_is_not_their_own(host, titles):
    groups = list_groups(redactor(cluster(ingress(hosts={host: "shop"}))).names)
    assert [group.title for group in groups if group.kind == "domains"] == titles


@pytest.mark.parametrize(
    ("answers", "before", "published"),
    [
        ({"nas.zorg.dev": "publish", "www.zorg.dev": "publish"}, (), ()),
        ({}, ("zorg.dev",), ("zorg.dev",)),
        ({}, (), ()),
        ({}, ("www.zorg.dev",), ("www.zorg.dev",)),
        ({"www.zorg.dev": "publish"}, (), ()),
        ({"nas.zorg.dev": "alias"}, ("zorg.dev", "gone.dev"), ("gone.dev", "www.zorg.dev")),
    ],
)
def test_a_domain_is_open_only_if_it_was_and_no_host_is_refused(answers, before, published):
    assert review(answers, domains=Choice(before)).domains == Choice(published, others="alias")


@pytest.mark.parametrize("chosen", ["www.zorg.dev", "zorg.dev"])
def test_choosing_the_only_host_does_not_publish_a_later_one(chosen):
    decisions = review({chosen: "publish"}, cluster(ingress(address=PUBLIC, hosts={chosen: "shop"})))
    later = cluster(ingress(address=PUBLIC, hosts=dict.fromkeys([chosen, "passwords.zorg.dev"], "shop")))
    (route,) = public(later, **asdict(decisions)).ingresses.value
    assert [host for host in route.hosts if "zorg" in host] == [chosen]
    groups = list_groups(redactor(later, **asdict(decisions)).names, [later])
    assert [group.new for group in groups if group.kind == "domains"] == [{"passwords.zorg.dev"}]


NESTED = ("zorg.dev", "www.zorg.dev", "lab.zorg.dev", "nas.lab.zorg.dev")


@pytest.mark.slow
@pytest.mark.parametrize("before", [Choice(), Choice(("*.zorg.dev",)), Choice(others="publish")], ids=str)
def test_any_answers_on_nested_domains_show_exactly_the_chosen_hosts(before):
    facts = cluster(ingress(hosts=dict.fromkeys(NESTED, "shop")))
    for choices in product(("publish", "alias"), repeat=len(NESTED)):
        answers = dict(zip(NESTED, choices, strict=True))
        decisions = review(answers, facts, domains=before)
        (route,) = public(facts, **asdict(decisions)).ingresses.value
        assert {host: "publish" if host in route.hosts else "alias" for host in NESTED} == answers
        assert review({}, facts, **asdict(decisions)) == decisions


@pytest.mark.parametrize(
    ("answers", "before", "published"),
    [
        ({"zorg": "publish"}, ("gone",), ("gone", "zorg")),
        ({}, ("zorg*",), ("zorg*",)),
        ({"zorg-labs": "hide"}, ("zorg*", "gone*"), ("gone*", "zorg")),
        ({"zorg": "alias"}, ("zorg",), ()),
        ({"hub.quux.dev/zorg/wibble": "publish"}, (), ("*/zorg/wibble",)),
        (
            {"hub.quux.dev/zorg/wibble": "publish", "hub.quux.dev": "publish"},
            (),
            ("hub.quux.dev/zorg/wibble", "hub.quux.dev"),
        ),
    ],
)
def test_a_pattern_stays_until_it_would_publish_a_refused_name(answers, before, published):
    assert review(answers, names=Choice(before)).names.publish == published


def test_a_private_name_that_is_gone_stays_private():
    before = Choice(alias=(ALIAS_OF("gone"), ALIAS_OF("zorg")))
    after = review({"zorg": "hide"}, names=before).names
    assert (after.alias, after.hide) == ((ALIAS_OF("gone"),), (ALIAS_OF("zorg"),))


@pytest.mark.parametrize(
    ("answers", "nodes", "published"),
    [({}, "alias", ()), ({"one": "publish"}, "alias", ("one",)), ({"one": "publish", "two": "publish"}, "publish", ())],
)
def test_one_answer_for_all_of_a_kind_is_written_once(answers, nodes, published):
    decisions = review(answers, commits="publish")
    assert (decisions.nodes, decisions.names.publish, decisions.commits) == (nodes, published, "publish")


def test_one_piece_of_public_software_can_be_kept_private():
    decisions = review({"immich": "alias"})
    assert (decisions.software, decisions.names.alias) == ("publish", (ALIAS_OF("immich"),))
    assert review(**asdict(decisions)) == decisions


def test_the_file_of_decisions_is_for_people_to_read(tmp_path):
    decisions = Decisions(text=("josé@zorg.dev",))
    write_decisions(decisions, tmp_path)
    assert read_decisions(tmp_path) == decisions
    assert "josé" in (tmp_path / "public.yml").read_text("utf-8")
    assert (tmp_path / "public.yml").stat().st_mode & 0o777 == 0o644


def test_a_public_repository_publishes_only_its_own_names():
    declared = DeclaredApplication(name="wob", namespace="apps", engine="argocd", kind="Application")
    names = in_repository([replace(FACTS, declared_applications=found(declared, source="gitops")), FactSet()])
    assert "wob" in names
    assert "zorg" not in names


@pytest.mark.parametrize(
    ("host", "before"),
    [
        ("www.zorg.dev", {"domains": Choice(("www.zorg.dev",), others="alias")}),
        ("zorg.dev", {"names": Choice(("zorg.dev",)), "domains": Choice(others="alias")}),
        ("lab.zorg.dev", {"names": Choice(("lab.zorg.dev",)), "domains": Choice(others="alias")}),
        ("shop-admin.zorg.dev", {"names": Choice(("shop-*",)), "domains": Choice(others="alias")}),
    ],
)
def test_a_review_without_answers_publishes_no_further_host(host, before):
    decisions = review({}, cluster(ingress(hosts={host: "shop"})), **before)
    assert (decisions.domains.publish, decisions.domains.others) == (before["domains"].publish, "alias")
    assert decisions.names.publish == before.get("names", Choice()).publish


@pytest.mark.slow
@pytest.mark.parametrize("away", NESTED)
def test_a_refused_host_that_is_away_during_a_review_stays_private(away):
    facts = cluster(ingress(hosts=dict.fromkeys(NESTED, "shop")))
    present = [host for host in NESTED if host != away]
    meanwhile = cluster(ingress(hosts=dict.fromkeys(present, "shop")))
    for choices in product(("publish", "alias"), repeat=len(present)):
        first = review({away: "alias", **dict(zip(present, choices, strict=True))}, facts)
        second = review(dict.fromkeys(present, "publish"), meanwhile, **asdict(first))
        (route,) = public(facts, **asdict(second)).ingresses.value
        assert set(route.hosts) & set(NESTED) == set(present)


@pytest.mark.parametrize("published_before", [(), ("wibble-1",)])
def test_a_refused_node_that_is_away_during_a_review_stays_private(published_before):
    here, away = (thing("v1", "Node", f"/{name}") for name in ("wibble-1", "wobble-2"))
    before = {"nodes": "alias", "names": Choice(published_before)}
    decisions = review({"one": "publish", "wibble-1": "publish"}, cluster(here), **before)
    shown = {node.name for node in public(cluster(here, away), **asdict(decisions)).nodes.value}
    assert shown & {"wibble-1", "wobble-2"} == {"wibble-1"}


@pytest.mark.parametrize("kind", ["software", "objects"])
def test_publishing_some_names_keeps_the_refusal_of_their_kind(kind):
    facts = cluster(thing("v1", "Namespace", "/kube-system"), thing("v1", "PersistentVolumeClaim", "shop/wibble"))
    decisions = review({"kube-system": "publish", "wibble": "publish"}, facts, **{kind: "alias"})
    assert getattr(decisions, kind) == "alias"
    assert {"software": "kube-system", "objects": "wibble"}[kind] in decisions.names.publish


def test_hiding_all_public_software_gives_a_file_that_can_be_read(tmp_path):
    (software,) = (group for group in list_groups(redactor(FACTS).names) if group.kind == "software")
    write_decisions(review(dict.fromkeys(software.answers, "hide")), tmp_path)
    decisions = read_decisions(tmp_path)
    assert decisions.software == "alias"
    assert ALIAS_OF("immich") in decisions.names.hide


def test_publishing_a_node_keeps_the_application_of_that_name_hidden():
    facts = cluster(deployment("zorg/zorg"), thing("v1", "Node", "/zorg"))
    names = redactor(facts, nodes="alias", names=Choice(hide=(ALIAS_OF("zorg"),))).names
    groups = list_groups(names, [facts])
    (nodes,) = (group for group in groups if group.kind == "nodes")
    nodes.decide("publish", ["zorg"])
    assert make_decisions(groups, names).names.hide == (ALIAS_OF("zorg"),)


def test_a_refusal_ends_a_pattern_although_its_kind_is_refused_anyway():
    facts = cluster(thing("v1", "Namespace", "/monitoring"), thing("v1", "Namespace", "/kube-system"))
    decisions = review({"monitoring": "alias"}, facts, software="alias", names=Choice(("mon*", "kube-system")))
    assert decisions.names.publish == ("kube-system",)


def test_a_review_without_answers_keeps_a_pattern_for_a_name_of_a_public_repository():
    facts = cluster(thing("v1", "PersistentVolumeClaim", "shop/wibble"))
    before = Decisions(objects="alias", names=Choice(("wib*",)))
    names = Redactor(before, KEY, [facts], approved=["wibble"]).names
    assert make_decisions(list_groups(names, [facts]), names).names.publish == ("wib*",)


def test_the_owners_comments_stay_with_their_entries(tmp_path):
    file = tmp_path / "public.yml"
    file.write_text(
        "# Ask Bo first\nnames:\n  publish:\n    # for the family\n    - photos  # since May\n"
        "    - zebra  # Zebra is fine\n    - wiki  # ask again in June\n"
        "nodes: publish  # only birds\ntext: ['a #b']  # not mine\n# the end\n"
    )
    decisions = Decisions(names=Choice(("chat", "photos")), nodes="publish", text=("a #b",))
    write_decisions(decisions, tmp_path)
    text = file.read_text()
    assert read_decisions(tmp_path) == decisions
    assert "# Ask Bo first\nnames:" in text
    assert "    # for the family\n    - photos  # since May\n" in text
    assert "nodes: publish  # only birds\n" in text
    assert "text:  # not mine\n" in text
    assert text.endswith("# ask again in June\n# the end\n")
    assert "zebra" not in text.lower(), "the name is private now"
    write_decisions(decisions, tmp_path)
    assert file.read_text() == text


@pytest.mark.parametrize(("entry", "name"), [("Mon*", "monitoring"), ("Two", "two"), ("NAS.zorg.dev", "nas.zorg.dev")])
def test_a_refusal_ends_an_entry_with_capital_letters(entry, name):
    route = ingress(hosts={"nas.zorg.dev": "shop"})
    facts = cluster(thing("v1", "Namespace", "/monitoring"), thing("v1", "Node", "/two"), route)
    decisions = review({name: "alias"}, facts, software="alias", names=Choice((entry,)))
    assert entry not in decisions.names.publish


def read_from_git(tmp_path, *manifests):
    """Return the facts of a repository with a folder for each of these objects, and without any Namespace."""
    files = {f"{manifest['metadata']['name']}/app.yaml": yaml.safe_dump(manifest) for manifest in manifests}
    return read(write(tmp_path / "infra", files))


def test_a_namespace_that_is_only_known_from_git_needs_a_review(tmp_path):
    facts = read_from_git(tmp_path, deployment("zorg/plex", "plex:1"))
    assert redactor(facts).names.list_undecided() == ("zorg",)
    assert "zorg" not in repr(public(facts, objects="publish"))
    assert "zorg" in repr(public(facts, **asdict(review({"zorg": "publish"}, facts))))


def test_the_owner_can_refer_to_such_a_namespace_by_its_real_name(tmp_path):
    facts = read_from_git(tmp_path, deployment("zorg/plex"))
    assert redactor(facts).names.refer_exactly("zorg") == ALIAS_OF("zorg")


def test_such_a_namespace_needs_a_review_if_it_adds_a_name_to_that_of_an_application(tmp_path):
    facts = read_from_git(tmp_path, deployment("zorg-db/zorg"), deployment("zorg-quux/plex"))
    assert redactor(facts, names=Choice(("zorg",))).names.list_undecided() == ("zorg-quux",)


@pytest.mark.parametrize("answer", ["alias", "hide"])
def test_a_pattern_keeps_such_a_namespace_private_although_another_publishes_it(answer, tmp_path):
    facts = read_from_git(tmp_path, deployment("team-zorg/plex"), deployment("team-client-acme/jellyfin"))
    shown = repr(public(facts, names=Choice(("team-*", "jellyfin"), **{answer: ("team-client-*",)})))
    assert "team-zorg" in shown
    assert "acme" not in shown


@pytest.mark.parametrize("objects", ["alias", "publish"])
@pytest.mark.parametrize(("hidden", "namespace"), [("jellyfin", "jellyfin"), ("zorg", "zorg-media")])
def test_such_a_namespace_brings_no_hidden_application_back(hidden, namespace, objects, tmp_path):
    facts = read_from_git(tmp_path, deployment("media/zorg", "jellyfin/jellyfin:10"), deployment(f"{namespace}/plex"))
    names = redactor(facts, names=Choice(hide=(hidden,)), objects=objects).names
    assert names.hides("zorg")
    assert names.hides(namespace)


def test_such_a_namespace_can_be_hidden_if_it_is_named_after_a_private_application(tmp_path):
    facts = read_from_git(tmp_path, deployment("media/zorg"), deployment("zorg-db/plex"))
    names = redactor(facts, names=Choice(hide=("zorg-db",))).names
    assert names.hides("zorg-db")
    assert not names.hides("zorg")


def test_such_a_namespace_keeps_its_alias_if_a_word_of_it_is_a_hidden_namespace(tmp_path):
    facts = read_from_git(tmp_path, deployment("web/plex"), deployment("zorg-web/redis"))
    shown = public(facts, names=Choice(alias=("zorg-web",), hide=("web",)), objects="publish")
    assert "zorg" not in repr(shown)


@pytest.mark.parametrize("answer", ["alias", "hide"])
@pytest.mark.parametrize("namespace", ["acme", "acme-corp", "acme2"])
@pytest.mark.parametrize("form", ["{}", "data-{}-0"])
@pytest.mark.parametrize(("word", "objects"), [("divorce", "publish"), ("jellyfin", "alias")])
@pytest.mark.parametrize("is_git", [False, True])
def test_a_private_object_stays_so_if_its_name_has_an_undecided_one_in_it(
    *, answer, namespace, form, word, objects, is_git, tmp_path
):
    entry = f"{namespace}-{word}"
    claim = thing("v1", "PersistentVolumeClaim", f"{namespace}/{form.format(entry)}")
    manifests = (deployment(f"{namespace}/plex"), claim)
    if is_git:
        facts = read(write(tmp_path / "infra", {"plex/app.yaml": yaml.safe_dump_all(manifests)}))
    else:
        facts = cluster(thing("v1", "Namespace", f"/{namespace}"), *manifests)
    assert word in repr(public(facts, objects=objects))
    assert word not in repr(public(facts, names=Choice(**{answer: (entry,)}), objects=objects))


def mounting(place, claim):
    volume = {"name": "data", "persistentVolumeClaim": {"claimName": claim}}
    return thing("v1", "Pod", place, {"containers": [{"image": "nginx:1"}], "volumes": [volume]})


@pytest.mark.parametrize("answer", ["alias", "hide"])
@pytest.mark.parametrize("part", ["acme", "acme-corp", "talos-01", "smith"])
@pytest.mark.parametrize(("word", "objects"), [("divorce", "publish"), ("jellyfin", "alias")])
@pytest.mark.parametrize(
    "write_manifest",
    [
        pytest.param(lambda entry: thing("v1", "PersistentVolumeClaim", f"acme/{entry}"), id="object"),
        pytest.param(lambda entry: mounting("acme/plex", entry), id="reference"),
        pytest.param(lambda entry: deployment(f"acme/{entry}-worker"), id="workload"),
    ],
)
def test_an_entry_gets_one_alias_whatever_its_private_part_is_and_wherever_it_stands(
    *, answer, part, word, objects, write_manifest
):
    entry = f"{part}-{word}"
    namespaces = (thing("v1", "Namespace", f"/{name}") for name in ("acme", "acme-corp"))
    facts = cluster(*namespaces, thing("v1", "Node", "/talos-01"), write_manifest(entry))
    assert word in repr(public(facts, names=Choice(("*",)), objects="publish", nodes="publish"))
    assert word not in repr(public(facts, ("smith",), names=Choice(**{answer: (entry,)}), objects=objects))


@pytest.mark.parametrize("separator", ["-", "_", ".", " ", ""])
def test_such_an_entry_under_hide_has_the_same_alias_in_a_message(separator):
    claim = thing("v1", "PersistentVolumeClaim", "acme-corp/acme-corp-payroll-data")
    facts = cluster(thing("v1", "Namespace", "/acme-corp"), claim)
    made = redactor(facts, names=Choice(hide=("acme-corp-payroll",)))
    message = "remove acme-corp-payroll".replace("-", separator)
    assert made.texts.prose(message) == f"remove {made.names.hide('acme-corp-payroll')}"


@pytest.mark.parametrize("is_snapshot", [False, True])
def test_a_build_only_counts_the_names_that_a_review_asks_about(is_snapshot):
    facts = cluster(deployment("default/zorg", "plexinc/pms-docker:1"))  # beside the undecided "shop"
    chosen = Choice(hide=("zorg",))
    source = public(facts, names=chosen) if is_snapshot else facts
    (problem,) = judge_names(Edition((Cluster("", source),), names=redactor(source, names=chosen).names))
    assert "keeps 1 of your own names private" in problem.text


def test_two_spellings_of_a_repository_are_one_name_to_review():
    facts = cluster(deployment("apps/web", "ghcr.io/Ada/garden:1"), deployment("apps/api", "ghcr.io/ada/garden:1"))
    own, *_ = list_groups(redactor(facts).names, [facts])
    assert [name for name in own.answers if "garden" in name] == ["ghcr.io/ada/garden"]
