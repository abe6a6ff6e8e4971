"""The reference lists from Git, from old snapshots, with gaps and in public. `tests/real/reference` asks kubectl."""

import re

import pytest
import yaml
from msgspec.structs import replace

from benchmarks.facts import NOW, read_objects
from kubefolio.collect.reading.live import GITOPS_FIELDS
from kubefolio.facts.base import Missing, Origin, Reading
from kubefolio.facts.factset import FactSet
from kubefolio.facts.snapshot import decode_snapshot, encode_snapshot, read_snapshot
from kubefolio.model.reference import LISTINGS
from kubefolio.privacy.decisions import Choice
from kubefolio.rendering.components.notice import PageOptions
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.reference.shown import open_lists
from kubefolio.rendering.reference.table import HtmlTable
from kubefolio.rendering.reference.wording import word_line
from kubefolio.sources.gitops import reader
from tests.compat.sites import FOLDER, SNAPSHOTS
from tests.editions import answered
from tests.model import reach
from tests.model.manifests import deployment, labels, service, thing
from tests.privacy import public

PRIVATE = PageOptions(edition="private")
OPEN = {"reference": "publish", "names": Choice(others="publish"), "domains": Choice(others="publish")}


def read_rows(facts, key, site=PRIVATE):
    """Return the text of each row, with a bar between its cells."""
    rows = open_lists(PageData(facts, site)).tables[key].rows
    texts = (
        " | ".join("; ".join(word_line(line, site) for line in cell) for cell in row.cells if cell) for row in rows
    )
    return [text.replace("\u00a0", " ") for text in texts]


def read_gaps(facts, key):
    return list(open_lists(PageData(facts, PRIVATE)).describe_gaps([key]))


def list_links(facts, site=PRIVATE):
    lists = open_lists(PageData(facts, site))
    table = HtmlTable(lists, "hosts", lists.tables["hosts"].rows, "", columns=["name"]).render()
    return re.findall('href="(.*?)"', table.unescape())


def read_git(folder, files):
    for name, objects in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(yaml.safe_dump_all(objects), "utf-8")
    found = reader.read(reader.GitopsSettings(url=str(folder)), None)
    declared = Reading(getattr(found, GITOPS_FIELDS["declared_applications"]), Origin("gitops", "", NOW))
    return FactSet(declared_applications=declared)


def wiki(name="wiki", memory="1536Mi"):
    workload = deployment(f"docs/{name}", labels=labels(name=name, instance=name))
    container = {
        "name": "main",
        "image": f"ghcr.io/example/{name}:1.2.3",
        "resources": {"requests": {"cpu": 0.5, "memory": memory}},
        "env": [{"name": "URL", "value": "http://swordfish.docs"}],
        "envFrom": [{"secretRef": {"name": "login"}}],
        "volumeMounts": [{"name": "pages", "mountPath": "/data", "readOnly": True}],
    }
    share = {"name": "pages", "nfs": {"server": "192.168.7.9", "path": "/tank/pages"}}
    workload["spec"]["template"]["spec"] = {"containers": [container], "volumes": [share]}
    return [workload, service(f"docs/{name}", ports=[{"port": 80, "targetPort": 3000}])]


def ingress(host, path="/", to="wiki"):
    backend = {"service": {"name": to, "port": {"number": 80}}}
    rule = {"host": host, "http": {"paths": [{"path": path, "backend": backend}]}}
    return thing("networking.k8s.io/v1", "Ingress", "docs/wiki", {"rules": [rule], "tls": [{"secretName": "tls"}]})


def test_git_alone_lists_its_manifests_and_counts_the_charts_that_were_not_rendered(tmp_path):
    source = {"repoURL": "https://charts.example.org", "chart": "grafana", "targetRevision": "9.0.0"}
    spec = {"source": source, "destination": {"namespace": "grafana", "server": "https://kubernetes.default.svc"}}
    chart = thing("argoproj.io/v1alpha1", "Application", "argocd/grafana", spec)
    facts = read_git(tmp_path, {"apps/wiki/all.yaml": wiki(), "argocd/grafana.yaml": [chart]})
    assert read_rows(facts, "images") == [
        "wiki; Deployment, 1 replica | main | ghcr.io/example/wiki:1.2.3 | 0.5 CPU; 1.5 GiB"
    ]
    assert read_rows(facts, "services") == ["wiki | wiki.docs.svc | 80/TCP; target port 3000 | ClusterIP"]
    assert read_rows(facts, "volumes") == ["pages | /data in wiki, read-only | 192.168.7.9:/tank/pages; NFS"]
    assert read_rows(facts, "secrets") == ["login; Secret | wiki, as variables"]
    assert read_gaps(facts, "images") == [
        "1 chart or remote base wasn't rendered, so its objects are missing here.",
        "To let Helm render the charts, run: kubefolio init --pull-charts",
    ]
    assert b"swordfish" not in encode_snapshot(facts)


def read_release(folder, values, *beside, chart="app-template"):
    """Return the facts of a remote chart that isn't rendered, and of the objects that are deployed with it."""
    remote = {"name": chart, "releaseName": "notes", "version": "4.1.1", "repo": "https://charts.example.org"}
    kustomization = {"namespace": "docs", "resources": ["all.yaml"], "helmCharts": [remote | {"valuesInline": values}]}
    return read_git(folder, {"notes/kustomization.yaml": [kustomization], "notes/all.yaml": beside})


def test_what_a_page_guesses_from_values_is_listed_as_guessed(tmp_path):
    container = {"image": {"repository": "ghcr.io/example/notes", "tag": "2.4.6"}}
    persistence = {"pages": {"accessMode": "ReadWriteOnce", "size": "7Gi"}, "old": {"existingClaim": "old"}}
    values = {"controllers": {"notes": {"containers": {"app": container}}}, "persistence": persistence}
    claim = thing("v1", "PersistentVolumeClaim", "docs/old", {"resources": {"requests": {"storage": "1Gi"}}})
    facts = read_release(tmp_path, values, claim)
    assert read_rows(facts, "images") == ["notes; workload not known | ghcr.io/example/notes:2.4.6; (guessed)"]
    assert read_rows(facts, "volumes") == ["notes; (guessed) | 7 GiB", "old | 1 GiB"]


def test_no_list_makes_up_a_name_that_is_left_to_a_chart(tmp_path):
    values = {"image": {"tag": "2.4.6"}, "persistence": {"enabled": True, "size": "7Gi"}}
    facts = read_release(tmp_path, values, chart="notes")
    assert read_rows(facts, "images")[0].endswith("Version 2.4.6; its chart names the image; (guessed)")
    assert read_rows(facts, "volumes") == ["Its chart names it; (guessed) | 7 GiB"]


def test_a_secret_in_git_without_a_known_user_has_a_private_row(tmp_path):
    external = thing("external-secrets.io/v1", "ExternalSecret", "docs/mail", {"target": {"name": "postbox"}})
    facts = read_release(tmp_path, {}, external, thing("v1", "ConfigMap", "docs/theme", {}))
    assert read_rows(facts, "secrets") == [
        "postbox; Secret | ExternalSecret mail | Not known",
        "theme; ConfigMap | Not known",
    ]
    published = public(facts, **OPEN)
    assert b"postbox" not in encode_snapshot(published)
    assert "pull-charts" not in " ".join(open_lists(PageData(published, PageOptions())).describe_gaps(["secrets"]))


def test_git_alone_lists_the_schedules_of_kopiur_and_k8up(tmp_path):
    kopiur = "kopiur.home-operations.com/v1alpha1"
    when = {"cron": "H 2 * * *", "timezone": "Europe/Oslo", "suspend": True}
    k8up = {"backup": {"schedule": "@daily-random"}, "prune": {"retention": {"keepLast": 5}}}
    objects = (
        thing(kopiur, "SnapshotPolicy", "docs/pages", {"retention": {"keepLatest": 3, "keepDaily": 7}}),
        thing(kopiur, "SnapshotSchedule", "docs/nightly", {"policyRef": {"name": "pages"}, "schedule": when}),
        thing("k8up.io/v1", "Schedule", "docs/restic", k8up),
    )
    facts = read_git(tmp_path, {"apps/wiki/all.yaml": [*wiki(), *objects]})
    assert read_rows(facts, "schedules") == [
        "nightly; kopiur backup | Paused; Daily at 02:00\N{EN DASH}02:59; H 2 * * *; Europe/Oslo | The last 3; 7 daily",
        "restic; K8up backup | Daily; @daily-random; in its controller's time zone | The last 5",
    ]
    assert read_gaps(facts, "schedules") == []


def test_a_variable_in_place_of_an_amount_costs_only_that_amount(tmp_path):
    facts = read_git(tmp_path, {"apps/wiki/all.yaml": wiki(memory="${MEMORY}")})
    assert read_rows(facts, "images")[0].endswith("wiki:1.2.3 | 0.5 CPU")


@pytest.mark.parametrize("release", ["0.1.0", "1.0.0", "1.1.0", "1.2.0", "1.3.0", "1.4.0", "1.5.0"])
def test_an_old_snapshot_lists_what_it_has_and_says_what_it_did_not_record(release):
    facts = read_snapshot(SNAPSHOTS[release])
    assert len(read_rows(facts, "services")) >= 4
    assert read_rows(facts, "secrets") == []
    assert "The snapshot didn't record the names of Secrets and ConfigMaps." in read_gaps(facts, "secrets")
    assert not any("time zone" in row for row in read_rows(facts, "schedules") if "CronJob" in row)


def test_an_unread_kind_is_named_and_takes_away_no_other_row():
    facts = read_objects(wiki())
    partial = replace(facts, cron_jobs=replace(facts.cron_jobs, value=Missing("denied", "forbidden")))
    assert read_rows(partial, "images") == read_rows(facts, "images") != []
    assert read_gaps(partial, "images") == ["Rows or cells may be missing, for lack of the right to list: CronJob."]
    assert read_gaps(partial, "services") == []


@pytest.mark.parametrize(
    ("host", "path", "links"),
    [
        ("wiki.example.org", "/", ["https://wiki.example.org"]),
        ("wiki.example.org", '/a"b c', ["https://wiki.example.org/a%22b%20c"]),
        ("wiki.example.org", "/*", ["https://wiki.example.org"]),
        ("wiki.example.org", "/docs/(.*)", ["https://wiki.example.org/docs/"]),
        ("wiki.example.org", "/*/edit/*", []),
        ("wiki.example.org", "/docs(/|$)(.*)", []),
        ("wiki.example.org", "@evil.example", []),
        ("wiki.example.org", r"/feed\.xml", []),
        ("*.example.org", "/", []),
        ("wiki.${DOMAIN}", "/", []),
        ("javascript:alert(1)", "/", []),
    ],
)
def test_only_a_whole_web_address_becomes_a_link(host, path, links):
    facts = read_objects([*wiki(), ingress(host, path)])
    assert len(read_rows(facts, "hosts")) == 1
    assert list_links(facts) == links


def test_a_link_has_the_port_of_its_listener():
    listener = {"name": "https", "protocol": "HTTPS", "port": 8443, "hostname": "wiki.example.org"}
    gateway = thing("gateway.networking.k8s.io/v1", "Gateway", "docs/edge", {"listeners": [listener]})
    spec = {"parentRefs": [{"name": "edge"}], "rules": [{"backendRefs": [{"name": "wiki", "port": 80}]}]}
    route = thing("gateway.networking.k8s.io/v1", "HTTPRoute", "docs/wiki", spec)
    assert list_links(read_objects([*wiki(), gateway, route])) == ["https://wiki.example.org:8443"]


def test_published_lists_survive_a_snapshot_without_addresses_or_the_audit():
    saved = encode_snapshot(public(read_objects(wiki()), **OPEN))
    facts = public(decode_snapshot(saved), **OPEN)
    assert not re.search(rb"192\.168|tank", saved)
    assert read_rows(facts, "volumes", PageOptions()) == ["pages | /data in wiki, read-only | NFS"]
    assert "CPU" not in read_rows(facts, "images", PageOptions())[0]
    assert "0.5 CPU" in read_rows(facts, "images", PageOptions(publishes_gaps=True))[0]


def test_a_snapshot_loses_its_lists_when_the_owner_takes_the_key_back():
    published = public(read_objects(wiki()), **OPEN)
    assert b"login" in encode_snapshot(published)
    assert b"login" not in encode_snapshot(public(published, gaps="publish"))


def test_a_shared_secret_does_not_name_its_hidden_user():
    decisions = OPEN | {"names": Choice(hide=("diary",), others="publish")}
    facts = public(read_objects([*wiki(), *wiki("diary")]), **decisions)
    assert read_rows(facts, "secrets", PageOptions()) == ["login; Secret | wiki, as variables"]
    assert len(read_rows(facts, "volumes", PageOptions())) == 1


def test_a_shared_ingress_and_a_shared_certificate_do_not_name_a_hidden_host():
    shared = ingress("wiki.example.org")
    shared["spec"]["rules"] += ingress("therapy.example.org", to="diary")["spec"]["rules"]
    shared["spec"]["tls"] = [{"secretName": name, "hosts": [f"{name}.example.org"]} for name in ("wiki", "therapy")]
    shared["spec"]["tls"].append({"secretName": "both", "hosts": ["wiki.example.org", "therapy.example.org"]})
    certificates = [
        thing("cert-manager.io/v1", "Certificate", f"docs/{name}", {"secretName": name, "dnsNames": hosts})
        for name, hosts in (("both", ["wiki.example.org", "therapy.example.org"]), ("therapy", ["therapy.example.org"]))
    ]
    decisions = OPEN | {"names": Choice(hide=("diary",), others="publish")}
    facts = public(read_objects([*wiki(), *wiki("diary"), shared, *certificates]), **decisions)
    assert "therapy" not in str(facts.reference)
    assert read_rows(facts, "certificates", PageOptions()) == ["both | wiki.example.org | both"]
    assert "wiki; Secret | Ingress wiki, for TLS" in read_rows(facts, "secrets", PageOptions())
    assert "both; Secret | Ingress wiki, for TLS" in read_rows(facts, "secrets", PageOptions())


def test_a_row_without_an_application_is_not_published_beside_a_hidden_one():
    certificates = [thing("cert-manager.io/v1", "Certificate", name, {}) for name in ("docs/therapy", "edge/spare")]
    decisions = OPEN | {"names": Choice(hide=("diary",), others="publish")}
    facts = public(read_objects([*wiki(), *wiki("diary"), *certificates]), **decisions)
    assert "therapy" not in str(facts.reference)
    assert "spare" in str(facts.reference)


def test_a_mount_path_that_names_its_server_is_not_published():
    objects = wiki()
    pod = objects[0]["spec"]["template"]["spec"]
    pod["volumes"][0]["nfs"]["server"] = "attic.lan"
    pod["containers"][0]["volumeMounts"][0]["mountPath"] = "/mnt/Attic/files"
    assert "/mnt/Attic" in str(read_rows(read_objects(objects), "volumes"))
    assert "Attic" not in str(public(read_objects(objects), **OPEN).reference)


def test_neither_a_token_in_a_url_nor_a_mount_path_that_repeats_its_share_is_published():
    objects = [*wiki(), ingress("wiki.example.org", "/hook_3f2b8c1e-9a4d-4e6f-b7a1-0c5d2e8f9a13")]
    objects[0]["spec"]["template"]["spec"]["containers"][0]["volumeMounts"][0]["mountPath"] = "/mnt/tank/pages"
    facts = public(read_objects(objects), **OPEN)
    assert read_rows(facts, "hosts", PageOptions())[0].startswith("wiki.example.org/hook_… | ")
    assert read_rows(facts, "volumes", PageOptions()) == ["pages | NFS"]


def test_the_manual_has_the_columns_of_each_list():
    manual = (FOLDER.parents[2] / "guide/docs/reference/blocks-and-macros.md").read_text("utf-8")
    for key, listing in LISTINGS.items():
        columns = ", ".join(f"`{column.key}`" for column in listing.columns)
        assert re.search(rf"^\| `{key}` \|.*\| {columns} \|$", manual, re.MULTILINE), key


def behind_listeners(kind="HTTPRoute", path=None, **ports):
    """Return the wiki with one route for several hosts, each of which has its own listener."""
    listeners = [
        {"name": name, "protocol": protocol, "port": port, "hostname": f"{name}.example.org"}
        | {"tls": {"certificateRefs": [{"name": "wildcard"}]}}
        for name, (protocol, port) in ports.items()
    ]
    rule = {"backendRefs": [{"name": "wiki", "port": 80}], "matches": [{"path": path}]}
    spec = {"parentRefs": [{"name": "edge"}], "hostnames": [each["hostname"] for each in listeners], "rules": [rule]}
    gateway = thing("gateway.networking.k8s.io/v1", "Gateway", "docs/edge", {"listeners": listeners})
    gateway["status"] = {"addresses": [{"value": "192.168.7.2"}]}
    return [*wiki(), gateway, thing("gateway.networking.k8s.io/v1", kind, "docs/wiki", spec)]


def list_links_without_the_key(facts):
    return list_links(public(facts, names=OPEN["names"], domains=OPEN["domains"]), PageOptions())


@pytest.mark.parametrize("asked", [{}, {"hostnames": []}, {"hostnames": ["*.example.org"]}])
def test_each_host_of_a_route_has_the_scheme_and_port_of_its_own_listener(asked):
    objects = behind_listeners(a=("HTTPS", 443), b=("HTTP", 8080), c=("HTTPS", 8443))
    objects[-1]["spec"] |= asked
    facts = read_objects(objects)
    assert list_links(facts) == ["https://a.example.org", "http://b.example.org:8080", "https://c.example.org:8443"]
    assert list_links_without_the_key(facts) == ["https://a.example.org"]


def test_an_address_that_is_no_link_keeps_its_ports():
    pattern = behind_listeners(path={"type": "RegularExpression", "value": "/v[12]"}, a=("HTTPS", 8443))
    assert read_rows(read_objects(pattern), "hosts")[0].startswith("a.example.org:8443/v[12]; path pattern")
    (row,) = read_rows(read_objects(behind_listeners("TLSRoute", a=("TLS", 8883))), "hosts")
    assert re.fullmatch(r"a\.example\.org:8883 \| .* \| wiki:80", row)


def test_a_shared_host_is_no_link_while_its_paths_are_private():
    objects = behind_listeners(a=("HTTPS", 443))
    rule = {"backendRefs": [{"name": "diary", "port": 80}], "matches": [{"path": {"value": "/diary"}}]}
    objects[-1]["spec"]["rules"].append(rule)
    facts = read_objects([*objects, *wiki("diary")])
    assert list_links(facts) == ["https://a.example.org", "https://a.example.org/diary"]
    assert list_links_without_the_key(facts) == []


def test_a_tunnel_to_a_service_has_the_path_port_and_protocol_of_its_rule(tmp_path):
    rules = [
        {"hostname": "a.example.org", "path": "/api", "service": "http://wiki.docs.svc:3000"},
        {"hostname": "b.example.org", "service": "ssh://wiki.docs.svc:22"},
        {"hostname": "c.example.org", "service": "http://wiki.docs.svc"},
        {"service": "http_status:404"},
    ]
    tunnel = deployment("edge/cloudflared")
    tunnel["spec"]["template"]["spec"] = {"containers": [{"name": "main", "image": "cloudflare/cloudflared:2026.1.0"}]}
    config = thing("v1", "ConfigMap", "edge/cloudflared", {})
    config["data"] = {"config.yaml": yaml.safe_dump({"tunnel": "home", "ingress": rules})}
    facts = read_git(tmp_path, {"apps/wiki/all.yaml": wiki(), "apps/cloudflared/all.yaml": [tunnel, config]})
    assert [row.split(" | ")[-1] for row in read_rows(facts, "hosts")] == ["wiki:3000", "wiki:22", "wiki:80"]
    assert list_links(facts) == ["https://a.example.org/api", "https://c.example.org"]
    assert list_links_without_the_key(facts) == ["https://c.example.org"]


def test_a_gateway_uses_a_certificate_once_however_many_listeners_name_it():
    objects = behind_listeners(a=("HTTPS", 443), b=("HTTPS", 443))
    objects[-1]["spec"]["hostnames"].pop()
    lists = open_lists(PageData(read_objects(objects), PRIVATE))
    assert HtmlTable(lists, "secrets", lists.tables["secrets"].rows, "").render().unescape().count("for TLS") == 1


def test_devices_and_the_secret_of_an_inline_share_are_listed():
    objects = wiki()
    pod = objects[0]["spec"]["template"]["spec"]
    pod["containers"][0]["resources"]["limits"] = {"nvidia.com/gpu": 1, "hugepages-2Mi": "64Mi"}
    attributes = {"source": "//nas/scans", "secretName": "samba"}
    pod["volumes"].append({"name": "scans", "csi": {"driver": "smb.csi.k8s.io", "volumeAttributes": attributes}})
    facts = read_objects(objects)
    assert read_rows(facts, "images")[0].endswith(" | hugepages-2Mi: 64Mi; nvidia.com/gpu: 1")
    assert "samba; Secret | wiki, to mount a volume" in read_rows(facts, "secrets")


def test_a_backup_schedule_belongs_to_the_workload_that_mounts_its_claim():
    objects = wiki()
    objects[0]["spec"]["template"]["spec"]["volumes"] = [{"name": "a", "persistentVolumeClaim": {"claimName": "old"}}]
    spec = {"sourcePVC": "old", "trigger": {"schedule": "0 4 * * *"}}
    source = thing("volsync.backube/v1alpha1", "ReplicationSource", "docs/nightly", spec)
    lists = open_lists(PageData(read_objects([*objects, *wiki("diary"), source]), PRIVATE))
    (row,) = lists.tables["schedules"].rows
    assert [application.name for application in lists.find_applications(row.applications)] == ["wiki"]


def test_git_claims_neither_a_generated_name_nor_the_replicas_of_an_autoscaler(tmp_path):
    scaler = thing("autoscaling/v2", "HorizontalPodAutoscaler", "docs/wiki", {"scaleTargetRef": {"name": "wiki"}})
    kustomization = {"namespace": "docs", "resources": ["all.yaml"], "secretGenerator": [{"name": "login"}]}
    facts = read_git(
        tmp_path, {"apps/wiki/all.yaml": [*wiki(), scaler], "apps/wiki/kustomization.yaml": [kustomization]}
    )
    assert read_rows(facts, "secrets") == ["login; Secret, with a hash after its name | wiki, as variables"]
    assert read_rows(facts, "images")[0].startswith("wiki; Deployment | ")


@pytest.mark.parametrize(
    ("address", "through"),
    [
        (reach.HOME, ["Gateway external", "The internet", "Gateway internal", "Private network", "HTTPRoute shop"]),
        (reach.PUBLIC, ["Gateway external", "Gateway internal", "HTTPRoute shop"]),
    ],
)
def test_gateways_of_one_host_have_their_own_zones_if_those_differ(address, through):
    route = reach.route(name="external")
    route["spec"]["parentRefs"].append({"namespace": "edge", "name": "internal"})
    facts = reach.cluster(route, reach.gateway(name="external"), reach.gateway(address=address, name="internal"))
    (row,) = read_rows(answered(facts), "hosts")
    assert "; ".join(through) in row


def test_the_list_of_volumes_uses_the_terms_of_kubernetes():
    listing = LISTINGS["volumes"]
    assert listing.description.startswith("Each PersistentVolumeClaim, network share and host path")
    assert "Storage class or location" in [column.title for column in listing.columns]
