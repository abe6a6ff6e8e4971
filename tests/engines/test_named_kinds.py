"""A named kind is a list on the private site. The public one has only the counts that the owner uses."""

import html
import json
import re
import shutil
from hashlib import sha256

import pytest
from msgspec.structs import replace

from kubefolio.facts.base import Missing, Partial
from kubefolio.facts.grouping.corrections import Correction
from kubefolio.facts.named_kinds import Counts, NamedObject
from kubefolio.facts.snapshot import write_snapshot
from kubefolio.facts.workloads import Owner, Tracking
from kubefolio.model.reference import list_tables
from tests.engines.sites import ENGINES, SmallSite
from tests.scenarios.named_kinds import MACHINES, READY, TOTAL, add_kinds, build_kind, build_machines

HOSTILE = "<b>x</b> *y* {{ 7*7 }} {% z %} a|b [l](http://e.example) `c`"
OF_IMMICH = Tracking(argocd_id="immich:kubevirt.io/VirtualMachine:immich/quillvm")
VMS = build_kind(
    NamedObject("attic", "larkvm", ready="False", reason="NoVolume", cells=("Stopped", "False", HOSTILE)),
    NamedObject("immich", "quillvm", tracking=OF_IMMICH, ready="True", cells=("Running", "True", "")),
    columns=("Status", "Ready", "Guest <OS>"),
)
PAGES = ["applications", "evidence", "measures", "data"]


@pytest.fixture(autouse=True)
def _alias_key(monkeypatch):
    monkeypatch.setenv("KUBEFOLIO_ALIAS_KEY", sha256(b"named kinds").hexdigest())


def open_site(folder, *kinds, engine="mkdocs", **options):
    site = SmallSite(folder, engine)
    usual = {"snapshot": "../facts.json", "max_age": "36500d", "only": PAGES}
    named = {"kinds": [kind.name for kind in kinds]} if kinds else {}
    site.configure(**usual | named | options)
    write_snapshot(add_kinds(*kinds), folder.parent / "facts.json")
    return site


def build(site, *flags):
    output = site.succeed("build", "--no-strict", "-d", str(site.folder.parent / "built"), *flags)
    built = site.folder.parent / "built"
    files = {path.relative_to(built).as_posix(): path for path in built.rglob("*") if path.is_file()}
    return {name: path.read_bytes().decode(errors="replace") for name, path in files.items()}, output


def read_text(page):
    return " ".join(html.unescape(re.sub(r"<[^>]*>", " ", page)).split())


def read_rows(page):
    rows = re.findall(r'<tr role="row".*?</tr>', page, re.DOTALL)
    return [[read_text(cell) for cell in re.findall(r"<t[hd] .*?</t[hd]>", row, re.DOTALL)] for row in rows]


def name_applications(facts, key=MACHINES):
    table = next(table for table in list_tables(facts) if table.key == key)
    return {row.name: [identity[1] for identity in row.applications] for row in table.rows}


@pytest.mark.slow
@pytest.mark.parametrize("engine", ENGINES)
def test_a_kind_has_a_page_a_block_rows_at_its_application_and_entries_in_the_search(engine, tmp_path):
    site = open_site(tmp_path / "site", VMS, engine=engine)
    site.write("mkdocs.yml", site.read("mkdocs.yml").replace("plugins:\n", "plugins:\n- search\n"))
    site.write("docs/vms.md", f'# VMs\n\n{{{{ portfolio("{MACHINES}", namespace="immich", columns="name, Status") }}}}')
    files, _ = build(site, "--private")
    page = files[f"applications/lists/{MACHINES}/index.html"]
    assert read_rows(page) == [
        ["Name", "Ready", "Status", "Guest <OS>", "Application"],
        ["larkvm", "False NoVolume", "Stopped", HOSTILE, "namespace attic"],
        ["quillvm", "True", "Running", "", "immich"],
    ]
    assert f'lists/{MACHINES}/index.html">VirtualMachine</a>' in files["applications/index.html"]
    assert read_rows(files["vms/index.html"]) == [["Name", "Status"], ["quillvm", "Running"]]
    assert ["quillvm", "True", "Running"] in read_rows(files["applications/immich/index.html"])
    assert READY in read_text(files["measures/index.html"])
    search = next(text for name, text in files.items() if name.endswith(("search_index.json", "search.json")))
    assert all(word in search for word in ("larkvm", "NoVolume", "Stopped"))
    assert not [name for name, text in files.items() if "<b>x" in text or "Guest <OS>" in text]


@pytest.mark.slow
def test_a_list_says_what_it_leaves_out_and_has_an_address_of_its_own(tmp_path):
    partial = Partial(Missing("only some namespaces were listed", "forbidden"), ("attic", "immich"))
    kinds = (
        build_machines("False", counts=Counts(5000, 5000, 4999)),
        build_machines("True", name="services.serving.knative.dev", kind="Service", origin={"partial": partial}),
        build_machines("True", name="clusters.one.example", kind="Cluster", columns=("Ready", "Namespace")),
        build_kind(name="clusters.two.example", kind="Cluster"),
        build_kind(name="topics.queues.example", kind="", counts=Missing("it may not be listed", "forbidden")),
    )
    site = open_site(tmp_path / "site", *kinds)
    site.write("docs/topics.md", '# Topics\n\n{{ portfolio("topics.queues.example") }}')
    files, _ = build(site, "--private")
    texts = {kind.name: read_text(files[f"applications/lists/{kind.name}/index.html"]) for kind in kinds}
    assert "Only 1 of the 5,000 objects" in texts[MACHINES]
    assert "only read in these namespaces: attic, immich" in texts["services.serving.knative.dev"]
    assert "Ready condition" in texts["clusters.one.example"]
    assert "nothing to list" in texts["clusters.two.example"]
    for text in (texts["topics.queues.example"], read_text(files["topics/index.html"])):
        assert "topics.queues.example wasn't read: it may not be listed." in text
        assert "nothing to list" not in text
    built_in = read_text(files["applications/lists/services/index.html"])
    assert "Cluster (one.example) Cluster (two.example) Service (serving.knative.dev) topics.queues.example" in built_in
    assert "quillvm" not in built_in


def test_the_application_follows_from_the_same_marks_as_for_other_objects():
    machines = build_kind(
        NamedObject("immich", "quillvm", tracking=OF_IMMICH),
        NamedObject("immich", "copy", tracking=Tracking(argocd_id="cilium:kubevirt.io/VirtualMachine:other/name")),
        NamedObject("immich", "labelled", tracking=Tracking(instance="immich")),
        NamedObject("immich", "owned", owner=Owner("Deployment", "immich-server")),
        NamedObject("attic", "released", tracking=Tracking(helm_release="attic/nothing-else")),
    )
    instances = build_kind(
        NamedObject("immich", "instance", owner=Owner("VirtualMachine", "quillvm")),
        name="virtualmachineinstances.kubevirt.io",
        kind="VirtualMachineInstance",
    )
    facts = add_kinds(machines, instances)
    of_immich = {name: ["immich"] for name in ("quillvm", "labelled", "owned")}
    assert name_applications(facts) == of_immich | {"copy": [], "released": []}
    assert name_applications(facts, instances.name) == {"instance": ["immich"]}
    renamed = replace(facts, corrections=(Correction(("immich", "immich"), name="photos"),))
    assert name_applications(renamed)["quillvm"] == ["photos"]


def test_an_inventory_only_counts_for_the_kind_of_its_own_group():
    pool = NamedObject("", "home")
    listed = build_kind(pool, name="ciliumloadbalancerippools.cilium.io", kind="CiliumLoadBalancerIPPool")
    namesake = replace(listed, name="ciliumloadbalancerippools.other.example")
    facts = add_kinds(listed, namesake)
    assert name_applications(facts, listed.name) == {"home": ["cilium"]}
    assert name_applications(facts, namesake.name) == {"home": []}


@pytest.mark.slow
def test_an_unused_kind_changes_no_public_byte(tmp_path):
    # Its objects are named like words of our pages, and like a node.
    rows = [NamedObject("immich", name, owner=Owner("Node", "measured"), cells=("10.1.2.3",)) for name in ("web", "of")]
    published = []
    for kinds in ((), (build_kind(*rows, columns=("Address",)), build_machines("True", name="immichs.immich.example"))):
        site = open_site(tmp_path / str(len(kinds)) / "site", *kinds)
        site.write("public.yml", "reference: publish\naudit: publish\ngaps: publish\nnames: {hide: [immich]}\n")
        site.write("docs/index.md", f"# Home\n\nThe web is measured.\n\n```\n[1](measure:{TOTAL})\n```\n")
        site.succeed("snapshot", "snapshot.json", "--from", str(site.folder.parent / "facts.json"))
        files, output = build(site)
        assert "kubevirt" not in output
        published.append(files | {name: site.read(name) for name in ("snapshot.json", "history.jsonl")})
    without, with_kinds = published
    assert [name for name in without | with_kinds if without.get(name) != with_kinds.get(name)] == []


@pytest.mark.slow
@pytest.mark.parametrize("file", ["snapshot.json", "snapshot.age"])
def test_a_claim_works_from_a_public_snapshot_that_has_only_its_counts(file, tmp_path):
    topics = build_machines("True", "False", "False", name="topics.queues.example")
    unused = build_machines("True", name="unuseds.quiet.example")
    site = open_site(tmp_path / "site", VMS, topics, unused, snapshot=file)
    site.write("claims.yml", f"- {{id: vms, says: All run, measure: {READY}/{TOTAL}, expect: all, severity: warn}}")
    block = f'{{{{ portfolio("{MACHINES}") }}}}'
    site.write("docs/index.md", f"# Home\n\nI have [9](measure:kinds.{topics.name}.total) topics.\n\n{block}\n")
    site.write("docs/secret.md", f"---\nprivate: true\n---\n# Secret\n\n[1](measure:kinds.{unused.name}.total)\n")
    site.succeed("snapshot", file, "--from", str(tmp_path / "facts.json"))
    (tmp_path / "facts.json").unlink()
    shutil.rmtree(site.folder / ".kubefolio", ignore_errors=True)
    files, output = build(site)
    assert "I have 3 topics. This list isn't public." in read_text(files["index.html"])
    assert "Move its block to a private page" in output
    assert "unuseds" not in output
    (claim,) = json.loads(files["evidence.json"])["claims"]
    assert claim["verdict"] == "fails"
    assert "1 of 2" in read_text(files["evidence/index.html"])
    recorded = json.loads(site.read("history.jsonl").splitlines()[-1])["measures"]
    counts = {name: value for name, value in recorded.items() if name.startswith("kinds.")}
    assert counts == {READY: 1, TOTAL: 2, f"kinds.{topics.name}.total": 3}
    if file.endswith("json"):
        files["snapshot"] = site.read(file)
        kept = {kind["name"]: kind["counts"]["value"] for kind in json.loads(files["snapshot"])["named_kinds"]}
        assert kept[topics.name] == [{"objects": 3, "with_condition": 0, "ready": 0}]
    for name, text in files.items():
        assert not re.search("larkvm|quillvm|NoVolume|Stopped|unuseds|VirtualMachine", text), name
    for name in ("measures/index.html", "data/index.html", "facts.json"):
        assert "kubevirt" not in files[name]


@pytest.mark.slow
def test_a_kind_in_a_private_domain_is_only_saved_once_the_review_accepts_that(tmp_path):
    databases = build_machines("True", name="xdatabases.platform.zzsmith.lan")
    site = open_site(tmp_path / "site", databases)
    site.write("docs/index.md", f"# Home\n\nI run [9](measure:kinds.{databases.name}.total) databases.\n")
    output = site.succeed("snapshot", "snapshot.json", "--from", str(tmp_path / "facts.json"))
    assert "has a private name in it" in " ".join(output.split())
    assert "zzsmith" not in output + site.read("snapshot.json") + site.read("history.jsonl")
    site.succeed("review", "--accept-text")
    site.succeed("snapshot", "snapshot.json", "--from", str(tmp_path / "facts.json"))
    files, _ = build(site, "--from", "snapshot.json")
    assert "I run 1 databases" in read_text(files["index.html"])


@pytest.mark.slow
def test_a_page_that_shows_a_count_which_the_snapshot_lacks_gets_advice(tmp_path):
    site = open_site(tmp_path / "site", VMS, snapshot="snapshot.json")
    site.write("mkdocs.yml", site.read("mkdocs.yml").replace("plugins:\n", "plugins:\n- macros\n"))
    site.write("docs/index.md", "# Home\n")
    site.succeed("snapshot", "snapshot.json", "--from", str(tmp_path / "facts.json"))
    site.write("docs/index.md", f'# Home\n\nI run {{{{ measure("kinds." ~ "{MACHINES}.total") }}}} machines.\n')
    files, output = build(site)
    assert "I run not measured machines" in read_text(files["index.html"])
    assert f"docs/index.md: the snapshot lacks {TOTAL}" in " ".join(output.split())


@pytest.mark.slow
def test_a_block_for_a_kind_that_is_not_named_says_where_to_add_it(tmp_path):
    site = open_site(tmp_path / "site", VMS)
    site.write("docs/index.md", '# Home\n\n{{ portfolio("topics.queues.example") }}\n')
    assert "Add it to 'kinds' in mkdocs.yml" in site.run("build", "--private").output
    site.write("docs/index.md", f'# Home\n\n{{{{ portfolio("{MACHINES}", columns=["name", "statu"]) }}}}\n')
    assert "Did you mean 'status'?" in site.run("build", "--private").output


@pytest.mark.slow
@pytest.mark.parametrize("name", ["virtualmachines", "VirtualMachine"])
def test_a_block_for_a_kind_without_its_group_suggests_the_full_name(name, tmp_path):
    site = open_site(tmp_path / "site", VMS)
    site.write("docs/index.md", f'# Home\n\n{{{{ portfolio("{name}") }}}}\n')
    assert f"Did you mean {MACHINES}?" in site.run("build", "--private").output


@pytest.mark.slow
def test_each_of_several_clusters_lists_its_own_kinds(tmp_path):
    site = SmallSite(tmp_path / "site")
    clusters = {"home": {"snapshot": "../home.json", "kinds": []}, "shed": {"snapshot": "../shed.json"}}
    site.configure(clusters=clusters, kinds=[MACHINES], max_age="36500d", only=PAGES, badges=[TOTAL])
    write_snapshot(add_kinds(), tmp_path / "home.json")
    write_snapshot(add_kinds(VMS), tmp_path / "shed.json")
    site.write("docs/index.md", f'# Home\n\n[9](measure:{TOTAL})\n\n{{{{ portfolio("{MACHINES}") }}}}\n')
    files, _ = build(site, "--private")
    assert [name.split("/")[1] for name in files if name.endswith(f"{MACHINES}/index.html")] == ["shed"]
    assert 'href="clusters/shed/applications/immich/index.html"' in files["index.html"]
    files, _ = build(site)
    assert "2 in shed" in read_text(files["index.html"])
    assert f"badges/{TOTAL}.svg" in files
