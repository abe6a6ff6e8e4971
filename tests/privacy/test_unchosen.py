"""What nobody chose to publish stays private, and what the owner has made public stops nothing."""

import json
import os
import re
from datetime import UTC, datetime, timedelta

import pytest
import time_machine
import yaml
from msgspec.structs import replace

from benchmarks.facts import read_objects
from kubefolio.collect.recording.history import read_history
from kubefolio.facts.base import Untrusted
from kubefolio.facts.merge import seen
from kubefolio.facts.metrics import QueryResult, Series
from kubefolio.facts.repository import DeclaredDocument
from kubefolio.facts.snapshot import write_snapshot
from kubefolio.facts.software import list_discreet
from kubefolio.privacy.decisions import Choice, read_decisions
from kubefolio.privacy.review import list_groups, make_decisions
from tests.cli.test_what_git_sees import commit, git
from tests.engines.sites import SmallSite
from tests.model.manifests import deployment, labels
from tests.privacy import KEY, redactor
from tests.privacy.audited_cluster import build_cluster
from tests.privacy.releases import run_in_terminal
from tests.privacy.test_weak_points import argo_cd
from tests.scenarios.objects import found

slow = pytest.mark.slow


@pytest.fixture(autouse=True)
def _alias_key(monkeypatch):
    monkeypatch.setenv("KUBEFOLIO_ALIAS_KEY", KEY.decode())


def run(place, *images):
    workload = deployment(place, images[0], labels=labels(name=place.partition("/")[2]))
    containers = workload["spec"]["template"]["spec"]["containers"]
    containers += [{"name": f"more-{number}", "image": image} for number, image in enumerate(images[1:])]
    return workload


def route(place, host):
    namespace, _, name = place.partition("/")
    rule = {"host": host, "http": {"paths": [{"backend": {"service": {"name": name, "port": {"number": 80}}}}]}}
    metadata = {"name": name, "namespace": namespace}
    return {"apiVersion": "networking.k8s.io/v1", "kind": "Ingress", "metadata": metadata, "spec": {"rules": [rule]}}


JELLYFIN = run("media/jellyfin", "jellyfin/jellyfin:10.9.1")
BILLING = run("clients/marlowe-billing", "ghcr.io/samdoe/marlowe-billing:1.0.0")


def make_site(folder, objects, site_options=None, **options):
    site = SmallSite(folder)
    site.configure(sources={"kubernetes": {"dump": "cluster.json"}}, only=["applications", "data"], **options)
    config = yaml.safe_load(site.read("mkdocs.yml")) | (site_options or {})
    site.write("mkdocs.yml", yaml.safe_dump(config))
    set_cluster(site, objects)
    return site


def set_cluster(site, objects):
    site.write("cluster.json", json.dumps({"apiVersion": "v1", "kind": "List", "items": objects}))


def read_public(site):
    files = [*(site.folder / "site").rglob("*"), site.folder / "history.jsonl"]
    texts = (file.read_bytes() + file.name.encode() for file in files if file.is_file())
    return b"".join(texts).decode(errors="ignore").lower()


# --- typed names


@slow
@pytest.mark.parametrize("text", ["marlowe-billing", "Marlowe Billing", "`marlowe_billing`"])
def test_a_typed_private_name_stops_the_build_until_its_line_is_accepted(tmp_path, text):
    site = make_site(tmp_path, [JELLYFIN, BILLING])
    site.write("docs/work.md", f"# Work\n\nI run Jellyfin and {text}.\n")
    outcome = site.run("build")
    assert outcome.code == 1
    assert "docs/work.md:3: name: a name that you haven't published" in outcome.output
    assert "marlowe" not in outcome.output.lower()

    site.succeed("review", "--yes", "--accept-text")
    assert "marlowe" not in site.read("public.yml")
    site.succeed("build")
    assert "marlowe" not in site.read("site/applications/index.html").lower()
    site.write("docs/more.md", f"# More\n\nAlso {text}.\n")
    assert "docs/more.md:3" in site.run("build").output


@slow
def test_a_name_that_is_online_already_does_not_stop_a_pod_when_it_becomes_private(tmp_path):
    site = make_site(tmp_path, [JELLYFIN])
    site.write("docs/work.md", "# Work\n\nI plan marlowe-billing.\n")
    site.succeed("build", "--no-strict", "--into", "www")
    set_cluster(site, [JELLYFIN, BILLING])
    assert "online already" in site.succeed("build", "--no-strict", "--into", "www")


@slow
@pytest.mark.parametrize(
    ("text", "stops"),
    [
        ("[Me](https://github.com/samdoe) at https://samdoe.dev/ and docs.samdoe.dev", False),
        ("https://github.com/samdoe/website", False),
        ("nas.samdoe.dev", True),
        ("unlisted.samdoe.dev", True),
        ("ghcr.io/samdoe/marlowe-billing", True),
        ("ghcr.io/samdoe/backup", True),
    ],
)
def test_the_sites_domain_and_the_owners_account_are_public_but_nothing_in_them(tmp_path, text, stops):
    objects = [BILLING, run("ops/backup", "ghcr.io/samdoe/backup:1.0.0"), route("media/jellyfin", "nas.samdoe.dev")]
    site_options = {"site_url": "https://docs.samdoe.dev/", "repo_url": "https://github.com/samdoe/website"}
    site = make_site(tmp_path, [JELLYFIN, *objects], site_options)
    site.write("docs/me.md", f"# Me\n\n{text}\n")
    outcome = site.run("build")
    assert outcome.code == stops, outcome.output


@slow
def test_accepting_one_host_in_the_sites_domain_publishes_no_other(tmp_path):
    site = make_site(
        tmp_path, [JELLYFIN, route("media/jellyfin", "nas.samdoe.dev")], {"site_url": "https://www.samdoe.dev/"}
    )
    site.write(
        "docs/me.md", "# Me\n\n| Blog | Domain |\n|-|-|\n| blog.samdoe.dev | samdoe.dev |\n\nSee nas.samdoe.dev.\n"
    )
    site.succeed("review", "--yes", "--accept-text")
    site.succeed("build")
    site.write("docs/vpn.md", "# VPN\n\nvpn.samdoe.dev\n")
    assert "docs/vpn.md:3: host" in site.refuse("build")


@slow
def test_one_answer_settles_a_name_in_many_lines(tmp_path):
    site = make_site(tmp_path, [JELLYFIN, BILLING])
    site.write("docs/work.md", "".join(f"Day {day} with marlowe-billing.\n\n" for day in range(9)))
    assert site.run("build").code == 1
    assert "only a word" not in run_in_terminal(site, "review", {"all these lines": "all"})
    site.succeed("build")


@slow
def test_yes_accepts_no_line_with_a_name_even_on_a_site_that_had_it_before(tmp_path):
    site = make_site(tmp_path, [JELLYFIN, BILLING], prefix="cluster/", look=False)
    site.write("docs/work.md", "# Work\n\nI run marlowe-billing.\n")
    site.run("review", "--yes")
    assert "docs/work.md:3: name" in site.run("build").output


@slow
@pytest.mark.parametrize(
    ("decisions", "values"), [("names: {hide: [samdoe]}", []), ("names: {alias: [samdoe]}", []), ("{}", ["samdoe"])]
)
def test_the_owners_choice_wins_over_a_link_to_their_account(tmp_path, decisions, values):
    portfolio = {"name": "Sam", "links": [{"name": "GitHub", "url": "https://github.com/samdoe"}]}
    site = make_site(tmp_path, [JELLYFIN, BILLING], portfolio=portfolio, private_values=values)
    site.write("docs/me.md", "# Me\n\nI'm samdoe.\n")
    site.write("public.yml", decisions)
    assert site.run("build").code == 1


@slow
def test_deploying_the_site_makes_nothing_private(tmp_path):
    own = [run("portfolio/portfolio", "ghcr.io/samdoe/portfolio:1"), route("portfolio/portfolio", "docs.samdoe.dev")]
    site = make_site(tmp_path, [JELLYFIN, *own], {"site_url": "https://docs.samdoe.dev/"})
    site.write("public.yml", "deployment: [portfolio, ghcr.io/samdoe/portfolio]")
    site.write("docs/me.md", "# Me\n\nSee blog.samdoe.dev, and github.com/samdoe.\n")
    site.succeed("build")


@pytest.mark.parametrize(
    ("label", "value", "host"),
    [
        ("instance", "attic.quill.dev:9100", "attic.quill.dev"),
        ("instance", "https://Shop.Quill.dev/health", "shop.quill.dev"),
        ("url", "https://shop.quill.dev", "shop.quill.dev"),
        ("instance", "quillnas:9100", "quillnas"),
        ("instance", "quillnas.media:9100", "quillnas.media"),
        ("instance", "jellyfin.media:8096", None),
        ("instance", "https://www.google.com", None),
        ("instance", "localhost:9090", None),
        ("instance", "grafana.monitoring.svc:3000", None),
        ("instance", "router:9100", None),
        ("instance", "10.1.2.3:9100", None),
        ("version", "1.2.beta", None),
    ],
)
def test_a_host_in_a_metrics_label_is_private_unless_it_is_well_known(label, value, host):
    result = QueryResult(
        id="up",
        promql="up",
        step_s=0,
        window_s=0,
        warnings=(),
        series=(Series(labels=((label, Untrusted(value)),), points=()),),
    )
    facts = replace(read_objects([JELLYFIN]), queries=found(result))
    hosts = [known.value for known in redactor(facts).known_values if known.kind == "host"]
    assert hosts == ([host] if host else [])


# --- discreet software

DISCREET = [
    run("media/qbittorrent", "linuxserver/qbittorrent:5.0.4"),
    run("media/vlmcsd", "mikolatero/vlmcsd:1"),
    run("vpn/downloads", "qmcgaw/gluetun:v3.40.0", "ghcr.io/hotio/sabnzbd:4.4.1"),
]
DISCREET_WORDS = re.compile("qbittorrent|vlmcsd|kms.server|sabnzbd|usenet")


@slow
@pytest.mark.parametrize("decisions", ["{}", "{software: publish, names: {publish: ['*'], others: publish}}"])
def test_discreet_software_is_hidden_whatever_is_said_of_all_names(tmp_path, decisions):
    site = make_site(tmp_path, [JELLYFIN, *DISCREET, run("media/transmission", "linuxserver/transmission:4.0.6")])
    site.write("public.yml", decisions)
    site.write("docs/index.md", "# Home\n\nMy downloads are slow, and so is the transmission of mail.\n")
    assert "needs your consent (programs: 4)" in site.succeed("build")
    site.succeed("review", "--yes")
    site.succeed("snapshot", "snapshot.json")
    site.succeed("build", "--from", "snapshot.json")
    assert "jellyfin" in read_public(site)
    assert not DISCREET_WORDS.findall(read_public(site) + site.read("public.yml") + site.read("snapshot.json").lower())
    assert not read_decisions(tmp_path).names.hide


def test_hiding_a_discreet_program_leaves_its_applications_everyday_name_to_the_owners_text():
    known = redactor(read_objects([JELLYFIN, *DISCREET]), names=Choice(hide=("sabnzbd",))).known_values
    assert "downloads" not in {each.value for each in known}


@pytest.mark.parametrize("answer", ["publish", "hide", "alias"])
def test_a_review_asks_about_a_discreet_program_once(answer):
    facts = read_objects([JELLYFIN, DISCREET[0]])
    decisions = {}
    for new in ({"qbittorrent"}, set(), set()):
        names = redactor(facts, **decisions).names
        groups = list_groups(names, [facts])
        (discreet,) = (group for group in groups if "qbittorrent" in group.answers)
        assert discreet.new == new
        discreet.decide(answer, new)
        saved = make_decisions(groups, names)
        decisions = {"names": saved.names, "software": saved.software}
        assert redactor(facts, **decisions).names.hides("qbittorrent") == (answer != "publish")


def test_no_file_that_every_site_gets_names_a_discreet_program():
    assert [row.id for row in list_discreet() if row.icon] == []


def test_a_kind_that_is_named_after_a_hidden_program_gets_an_alias():
    kinds = ("SonarrIndexer", "QBittorrent", "MediaServer")
    documents = [
        DeclaredDocument(Untrusted("a.yaml"), 1, Untrusted(kind), Untrusted("tv"), Untrusted("a")) for kind in kinds
    ]
    facts = read_objects([JELLYFIN, DISCREET[0], run("media/sonarr", "linuxserver/sonarr:4.0.1")])
    facts = replace(facts, documents=found(*documents))
    shown = {document.kind.partition("-")[0] for document in seen(redactor(facts).redact(facts).documents)}
    assert shown == {"hidden", "MediaServer"}


def test_an_application_that_is_only_named_after_a_discreet_program_is_hidden():
    facts = read_objects([JELLYFIN, run("edge/sonarr-external", "nginx:1.29")])
    assert redactor(facts).names.hides("sonarr-external")


def leftover(kind, name, namespace="", api="v1", **rest):
    return {"apiVersion": api, "kind": kind, "metadata": {"name": name, "namespace": namespace}, **rest}


def volume_of(namespace):
    status = {"kubernetesStatus": {"namespace": namespace, "pvcName": "config"}}
    return leftover("Volume", "pvc-1", "longhorn-system", "longhorn.io/v1beta2", spec={}, status=status)


@pytest.mark.parametrize("names", [Choice(), Choice(others="publish")])
@pytest.mark.parametrize(
    ("word", "left"),
    [
        ("qbittorrent", leftover("Namespace", "qbittorrent")),
        ("qbittorrent", volume_of("qbittorrent")),
        ("sabnzbd", leftover("PersistentVolumeClaim", "config-sabnzbd-0", "media", spec={})),
        ("sonarr", leftover("Service", "old-sonarr", "media", spec={})),
        ("crossseed", leftover("Namespace", "crossseed")),
    ],
)
def test_a_discreet_program_is_hidden_in_any_name_that_outlasts_it(word, left, names):
    facts = read_objects([JELLYFIN, left])
    assert word in repr(facts)
    hiding = redactor(facts, names=names, objects="publish")
    assert word not in repr(hiding.redact(facts))
    assert not hiding.names.hides("media", "jellyfin")
    assert len(hiding.names.list_undecided_programs()) == 1
    assert word in repr(redactor(facts, names=Choice(publish=(word,)), objects="publish").redact(facts))


@pytest.mark.parametrize("name", ["transmission", "flood-alerts", "vault-kms-server", "qui", "sonarrow", "bookshelf"])
def test_an_everyday_word_in_a_name_is_no_discreet_program(name):
    facts = read_objects([leftover("Namespace", name), run(f"{name}/grafana", "grafana/grafana:12.0.0")])
    assert not redactor(facts).names.hides_any


def test_publishing_a_namesake_does_not_publish_the_program():
    facts = read_objects([run("media/tv", "linuxserver/sonarr:4.0.1"), run("web/sonarr-docs", "nginx:1.29")])
    assert redactor(facts, names=Choice(publish=("sonarr-docs",))).names.hides("tv")


def test_a_backup_tool_with_the_name_of_a_discreet_program_stays_listed():
    facts = read_objects([run("backup/stash", "appscode/stash:v0.37.0")])
    assert not redactor(facts).names.hides_any


@slow
def test_the_past_of_hidden_software_leaves_the_history_and_comes_back(tmp_path):
    site = make_site(tmp_path, [])
    now = datetime.now(UTC)

    def record(days_ago, version, decisions):
        site.write("public.yml", decisions)
        with time_machine.travel(now - timedelta(days=days_ago), tick=False):
            set_cluster(site, [JELLYFIN, *([run("media/sonarr", f"linuxserver/sonarr:{version}")] if version else [])])
            moment = (now - timedelta(days=days_ago)).timestamp()
            os.utime(tmp_path / "cluster.json", (moment, moment))
            site.succeed("snapshot", "snapshot.json")
        return [(change.kind, change.name, change.after) for change in read_history(tmp_path / "history.jsonl").changes]

    published = "names: {publish: [sonarr]}"
    record(40, "4.0.1", published)
    past = record(39, "4.0.2", published)
    assert past == [("upgraded", "Sonarr", "4.0.2")]
    for days_ago in (38, 20):
        assert record(days_ago, "4.0.2", "{}") == []
        assert "sonarr" not in site.read("history.jsonl").lower()
    site.succeed("build", "--private")
    assert "4.0.1" in site.read("site-private/feed.xml")
    assert record(2, "4.0.2", published) == past
    assert record(1, "4.0.2", published) == past
    assert record(0, None, "{}") == []  # it's gone, and still nobody's business
    assert "sonarr" not in site.read("history.jsonl").lower()


# --- the programs and the stem of a hidden application

HIDDEN = run("work/quillfeather-billing-worker", "ghcr.io/acme/worker:1", "redis:7", "postgres:17", "rclone/rclone:1")


@pytest.mark.parametrize(
    ("sentence", "gone"),
    [
        ("Move the quillfeather-billing job", "quillfeather"),
        ("Tune Quillfeather", "quillfeather"),
        ("Upgrade Redis and jellyfin", "redis"),
        ("Let rclone retry", "rclone"),
        ("Remove vlmcsd", "vlmcsd"),
        ("Remove transmission", "transmission"),
        ("Use git stash", None),
        ("Drop Prowlarr, which hasn't run for a year", "prowlarr"),
        ("Upgrade PostgreSQL, and add a worker", None),
    ],
)
def test_a_sentence_loses_what_only_a_hidden_application_runs_or_is_called(sentence, gone):
    facts = read_objects([JELLYFIN, run("db/postgres", "postgres:17"), HIDDEN])
    choice = Choice(hide=("quillfeather-billing-worker",), others="publish")
    shown = redactor(facts, names=choice, commits="publish").texts.sentences(sentence)
    assert gone not in shown.lower() if gone else shown == sentence


@slow
def test_in_the_owners_text_such_a_program_or_stem_only_warns(tmp_path):
    site = make_site(tmp_path, [JELLYFIN, HIDDEN])
    site.write("public.yml", "names: {hide: [quillfeather-billing-worker]}")
    site.write("docs/cv.md", "# CV\n\nI know Redis.\n\nI wrote Quillfeather.\n")
    assert "docs/cv.md:3: names what only a hidden application runs or is called (mentions: 2)" in site.succeed("build")


# --- clones


@slow
@pytest.mark.parametrize(
    ("option", "remedy"), [("--depth=1", "git fetch --unshallow"), ("--filter=blob:none", "without --filter")]
)
def test_a_clone_without_all_commits_builds_no_public_site_that_has_private_pages(tmp_path, option, remedy):
    site = SmallSite(tmp_path / "origin")
    site.configure()
    commit(site.folder)
    git(site.folder, "config", "uploadpack.allowFilter", "true")
    git(tmp_path, "clone", option, site.folder.as_uri(), "ci")
    clone = SmallSite(tmp_path / "ci")
    clone.succeed("build")  # it has no private pages

    clone.write("docs/runbook.md", "---\nprivate: true\n---\n# Runbook\n")
    assert remedy in clone.refuse("build", "--no-strict")
    clone.succeed("build", "--private")
    if option == "--depth=1":
        git(clone.folder, "fetch", "--unshallow")
        clone.succeed("build")


# --- measures of the audit


@slow
def test_a_measure_of_the_audit_is_only_public_if_a_page_shows_it(tmp_path):
    site = SmallSite(tmp_path / "website")
    site.configure(snapshot="../private.json", only=None, max_age="36500d")
    site.write("mkdocs.yml", site.read("mkdocs.yml").replace("plugins:\n", "plugins:\n- macros\n"))
    write_snapshot(read_objects(build_cluster(argo_cd, {})), tmp_path / "private.json")
    site.write(
        "docs/index.md",
        """---
later: "[Half](measure:scorecard.share)"
wip: false
---
# Home

{% if false %}{{ measure("storage.backed_up") }}{% endif %}
{% if page.meta.wip %}[One](measure:storage.off_cluster){% endif %}
{% if page.meta.audit is defined or extra.banner %}{{ measure("storage.backed_up") }}{% endif %}
{% if facts.nodes %}{{ measure("failure.critical_nodes") }}{% endif %}
""",
    )
    site.succeed("build")
    public = {measure["id"] for measure in json.loads(site.read("site/facts.json"))["measures"]}
    named = {"scorecard.share", "storage.backed_up", "storage.off_cluster", "failure.critical_nodes"}
    assert public & named == {"failure.critical_nodes"}


@slow
def test_a_condition_that_only_the_owners_python_knows_publishes_no_measure(tmp_path):
    site = SmallSite(tmp_path / "website")
    site.configure(snapshot="../private.json", only=None, max_age="36500d")
    site.write("mkdocs.yml", site.read("mkdocs.yml").replace("plugins:\n", "plugins:\n- macros\n"))
    site.write("main.py", "def define_env(env):\n    env.variables['is_early'] = True\n")
    write_snapshot(read_objects(build_cluster(argo_cd, {})), tmp_path / "private.json")
    site.write(
        "docs/index.md", '# Home\n\n{% if is_early %}Soon.{% else %}{{ measure("storage.backed_up") }}{% endif %}\n'
    )
    site.write("docs/later.md", '# Later\n\n{% if not page.title %}{{ measure("storage.backed_up") }}{% endif %}\n')
    site.succeed("build")
    assert "storage.backed_up" not in site.read("site/facts.json")
