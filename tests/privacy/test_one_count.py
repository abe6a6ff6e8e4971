"""Every command counts the same names as waiting for a decision, from the sources and from a snapshot."""

import json
import random
import re
from pathlib import Path

import pytest
from msgspec.structs import replace

from benchmarks.facts import read_objects
from kubefolio.cli.reviewing.undecided import check_names
from kubefolio.facts.snapshot import decode_snapshot, encode_snapshot
from kubefolio.privacy.decisions import Choice, Decisions
from kubefolio.privacy.redact import Redactor
from kubefolio.privacy.review import list_groups, make_decisions
from kubefolio.privacy.waiting import find_waiting
from tests.cli.writers.test_beside import git
from tests.comparisons import CASES
from tests.engines.sites import SmallSite
from tests.model.manifests import deployment, thing
from tests.model.reach.test_git import read
from tests.privacy import KEY, public, redactor
from tests.privacy.releases import read_releases, release
from tests.sources.gitops.test_sets_as_meant import build_set, read_set

OTHER_KEY = b"the key of a runner that lacks the right one"
ALIAS_OF = redactor().names.alias_of
RELEASES = (
    release("grafana", host="charts", web="grafana/grafana:11.2.0"),
    release("quince", "quince"),
    release("marlow"),
)
FACTS = read_releases(*RELEASES)
OWN = ("quince", "ghcr.io/ada/quince", "ghcr.io/ada/marlow")
NUMBER = re.compile(r"keeps (\d+) of your own names|Names +(\d+) to review|Still to decide: (\d+) of your own")


def find_live(facts, **decisions):
    return find_waiting(redactor(facts, **decisions).names, [facts])


def find_in_snapshot(saved, alias_key=KEY, /, **decisions):
    """Return what waits for a build from these public facts."""
    facts = decode_snapshot(encode_snapshot(saved))
    made = Redactor(Decisions(**decisions), alias_key, [facts])
    return find_waiting(made.names, [made.redact(facts)])


def list_numbers(output):
    return [int("".join(groups)) for groups in NUMBER.findall(" ".join(output.split()))]


@pytest.mark.parametrize("key", [KEY, OTHER_KEY])
def test_a_snapshot_counts_images_too_and_needs_no_key_for_that(key):
    assert find_live(FACTS).aliases == set(map(ALIAS_OF, OWN))
    assert find_in_snapshot(public(FACTS), key) == find_live(FACTS)


@pytest.mark.parametrize("answer", ["alias", "hide"])
@pytest.mark.parametrize("entry", ["zorbix-plex", ALIAS_OF("zorbix-plex"), "zorbix-*", "plex"])
def test_a_name_that_is_private_because_of_another_does_not_wait(answer, entry, tmp_path):
    facts = read_set(tmp_path, build_set("zorbix-{{app}}"))
    decisions = {"names": Choice(**{answer: (entry,)}), "key": redactor().names.key}
    assert find_in_snapshot(public(facts, **decisions), **decisions) == find_live(facts, **decisions)


@pytest.mark.parametrize("later", [Choice(publish=("quince",)), Choice(alias=("quince",)), Choice(hide=("quince",))])
def test_a_decision_after_the_snapshot_counts_with_the_key_and_is_not_guessed_without(later):
    saved = public(FACTS)
    assert find_in_snapshot(saved, names=later) == find_live(FACTS, names=later)
    assert find_in_snapshot(saved, OTHER_KEY, names=later).doubt


def test_a_name_that_is_published_with_a_hidden_applications_image_does_not_wait():
    image = "ghcr.io/ada/zither"
    facts = read_releases(release("attic", "attic", app=f"{image}:1.0.0"), [deployment("apps/zither", "nginx:1")])
    decisions = {"names": Choice(publish=(image,), hide=("attic",)), "key": redactor().names.key}
    assert find_in_snapshot(public(facts, **decisions), **decisions) == find_live(facts, **decisions)


def test_a_namespace_that_is_shown_with_a_published_image_does_not_wait():
    decisions = {"names": Choice(publish=("ghcr.io/ada/quince",)), "key": redactor().names.key}
    assert find_live(FACTS, **decisions).aliases == {ALIAS_OF("ghcr.io/ada/marlow")}
    assert find_in_snapshot(public(FACTS, **decisions), **decisions) == find_live(FACTS, **decisions)


def test_a_new_pattern_and_a_snapshot_without_its_aliases_give_no_number():
    saved = public(FACTS)
    assert find_in_snapshot(saved, names=Choice(publish=("ghcr.io/ada/*",))).doubt
    assert find_in_snapshot(replace(saved, withheld=None)).doubt


def test_a_strict_check_still_fails_if_the_number_is_not_known():
    saved = replace(public(FACTS), withheld=None)
    (finding,) = check_names(redactor(saved).names, strict=True, shown=[saved])
    assert finding.level == "error"
    assert "not known" in finding.text


@pytest.mark.parametrize(("nodes", "fails"), [("ask", True), ("alias", False)])
def test_a_strict_check_asks_about_nodes_but_not_about_public_software(nodes, fails):
    facts = read_objects([deployment("media/jellyfin", "jellyfin/jellyfin:10"), thing("v1", "Node", "/loft-02")])
    findings = list(check_names(redactor(facts, nodes=nodes).names, strict=True, shown=[facts]))
    assert any(finding.level == "error" for finding in findings) == fails
    assert not re.search(r"\d", "".join(finding.text for finding in findings))


@pytest.mark.comparison
@pytest.mark.parametrize("case", ["stack.json", "vehagn+homelab", "sholdee+home-ops", "kyleseneker+homelab"])
def test_a_snapshot_of_real_data_never_gives_another_number(case):
    if case == "stack.json":
        facts = read_objects(json.loads((CASES / case).read_bytes())["items"])
    else:
        facts = read(CASES / "gitops" / case)
    names = redactor(facts).names
    assert find_in_snapshot(public(facts), OTHER_KEY) == find_live(facts)
    for seed in range(3):
        published, aliased, hidden = random.Random(seed).sample(sorted(names.list_undecided()), 3)  # noqa: S311
        choice = Choice(publish=(published,), alias=(ALIAS_OF(aliased),), hide=(ALIAS_OF(hidden),))
        decisions = {"names": choice, "key": names.key}
        waiting = find_in_snapshot(public(facts, **decisions), **decisions)
        assert waiting.doubt or len(waiting.aliases) == len(find_live(facts, **decisions).aliases)


@pytest.mark.slow
@pytest.mark.usefixtures("own_cache")
@pytest.mark.parametrize("source", ["../dump.json", "private.json", "snapshot.json", "snapshot.age"])
def test_all_commands_print_the_same_number(source, tmp_path, monkeypatch):
    monkeypatch.setenv("XDG_DATA_HOME", str(tmp_path / "data"))
    monkeypatch.setenv("KUBEFOLIO_ALIAS_KEY", random.Random(1).randbytes(32).hex())  # noqa: S311
    objects = [item for of_release in RELEASES for item in of_release]
    objects.append(thing("v1", "Namespace", "/quince"))
    (tmp_path / "dump.json").write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": objects}))
    site = SmallSite(tmp_path / "web")
    site.configure(sources={"kubernetes": {"dump": "../dump.json"}}, max_age="36500d")
    monkeypatch.chdir(site.folder)
    if not Path(source).exists():
        site.succeed("snapshot", source, *(["--private"] if source == "private.json" else []))
    for command in ("build", "check", "review", "doctor", "snapshot"):
        assert list_numbers(site.run(command, "--from", source).output) == [len(OWN)], command


@pytest.mark.slow
@pytest.mark.usefixtures("own_cache")
def test_a_review_does_not_call_commit_messages_hidden_names(tmp_path, monkeypatch):
    monkeypatch.setenv("XDG_DATA_HOME", str(tmp_path / "data"))
    read_set(tmp_path, build_set("{{app}}"))
    monkeypatch.chdir(tmp_path / "infra")
    git("init")
    git("add", "--all")
    git("commit", "--allow-empty", "--message=Add the applications")
    site = SmallSite(tmp_path / "web")
    site.configure(sources={"gitops": "../infra"})
    said = site.succeed("review", "--yes")
    assert ", 0 hidden" in said
    assert "Commit messages stay private" in said
    assert list_numbers(said) == list_numbers(site.succeed("build")) != []


HASHED = "ghcr.io/ada/quince/linux-c4084307c537335c2ddb6f4b9b527422"


@pytest.mark.parametrize("others", ["ask", "alias"])
@pytest.mark.parametrize(
    ("image", "entry"), [("ghcr.io/ada/quince", "ghcr.io/ada/*"), (HASHED, HASHED), (HASHED, "ghcr.io/ada/*")]
)
def test_a_name_that_a_published_image_shows_is_public_for_every_command(image, entry, others):
    facts = read_releases([deployment("quince/quince", f"{image}:1")], [deployment("marlow/marlow", "nginx:1")])
    decisions = {"names": Choice(publish=(entry,), others=others)}
    saved = public(facts, **decisions)
    for edition in (saved, public(saved, **decisions)):
        assert "quince" in [workload.name for workload in edition.deployments.value]
    assert find_live(facts, **decisions).aliases == ({ALIAS_OF("marlow")} if others == "ask" else set())
    assert find_in_snapshot(saved, **decisions) == find_live(facts, **decisions)

    names = redactor(facts, **decisions).names
    groups = list_groups(names, [facts])
    assert groups[0].answers["quince"] == "publish"
    assert "quince" not in groups[0].new
    assert make_decisions(groups, names).names.publish == (entry,)
