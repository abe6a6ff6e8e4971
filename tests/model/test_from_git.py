"""What Git alone tells about an application: software, version, hosts, volumes, and what it uses."""

import json

import pytest
import yaml

from benchmarks.facts import read_objects
from kubefolio.facts.factset import FactSet
from kubefolio.model.applications import applications, list_units
from kubefolio.model.data.declared_backups import list_declared_backups
from kubefolio.model.dependencies import find_dependencies
from kubefolio.model.software import our_software
from kubefolio.rendering.components.version import label_version
from kubefolio.rendering.pages.delivery.differences import list_other_differences
from kubefolio.rendering.pages.parts import describe_total_size
from kubefolio.sources.gitops.files.settings import GitopsSettings
from kubefolio.sources.gitops.reader import read
from tests.model.manifests import thing
from tests.model.programs import program, request, route, summarise
from tests.scenarios.objects import found
from tests.sources.gitops.conftest import write
from tests.sources.gitops.manifests import application, in_folder, kustomization, of_chart
from tests.yaml_text import dump_documents, dump_yaml


@pytest.fixture
def declare(tmp_path):
    """Return a function that reads Applications, each with a list of manifests or the text of a source."""

    def read_applications(**units):
        for name, content in units.items():
            if not isinstance(content, str):
                write(tmp_path, {f"{name}/all.yaml": dump_documents(content)})
            source = content if isinstance(content, str) else in_folder(name)
            write(tmp_path, {f"argo/{name}.yaml": application(name, source)})
        declared = found(*read(GitopsSettings(url=str(tmp_path)), None).declared, source="gitops")
        return list_units(FactSet(declared_applications=declared))

    return read_applications


def with_values(values):
    return of_chart("notes", more=f", helm: {{valuesObject: {{{values}}}}}")


@pytest.mark.parametrize(
    ("values", "hosts", "sizes"),
    [
        (f"a: {{storageSpec: {{volumeClaimTemplate: {{spec: {request(6)}}}}}}}", "", [6]),
        ("persistence: {pvc: {storageRequest: 5Gi}}", "", [5]),
        ("a: {persistence: {size: 1Gi}}, b: {persistence: {size: 1Gi}}", "", [1, 1]),
        ("server: {dataStorage: {size: 2Gi}, persistentVolume: {size: 3Gi}}", "", [2, 3]),
        ("statefulset: {volumeClaimTemplates: [{name: data, size: 4Gi}]}", "", [4]),
        ("persistence: {tmp: {type: emptyDir, size: 1Gi}}, cache: {size: 2Gi}", "", []),
        ("a: {enabled: false, persistence: {size: 1Gi}, ingress: {host: a.example.org}}", "", []),
        ("global: {domain: a.example.org}, server: {ingress: {enabled: true}}", "a", []),
        ("global: {domain: a.example.org}", "", []),
        ("filer: {data: {type: persistentVolumeClaim, size: 2Gi}, logs: {type: hostPath, size: 1Gi}}", "", [2]),
        ("persistentVolumeClaim: {jobs: {log: {size: 1Gi}}}, ingress: {enable: false, host: a.example.org}", "", [1]),
        ("ingress: {enabled: true, rulesOverride: [{host: a.example.org}]}", "a", []),
        ("volumeClaim: {dataStorage: 5Gi}", "", [5]),
        ("route: {main: {apiVersion: v1, hostnames: [a.example.org], parentRefs: [{name: web}]}}", "a", []),
        ("expose: {ingress: {hosts: {core: a.example.org}}}", "a", []),
        ("ingress: {hosts: [{name: a.example.org}]}", "a", []),
        ("ingress: {hosts: [{name: web}]}", "", []),
        ("ingress: {host: a.example.org, certManager: {domains: [b.example.org]}}", "a", []),
        (f"extraObjects: [{route('web/extra', a='notes')}]", "a", []),
    ],
)
def test_values_tell_hosts_and_volumes(declare, values, hosts, sizes):
    assert summarise(declare(notes=with_values(values))) == {"notes": ("", hosts, sizes)}


def test_a_total_says_when_a_chart_may_add_more(declare):
    both = declare(notes=with_values("persistence: {size: 2Gi}"), wiki=program("web/wiki", "wiki:1", size=2))
    assert [" ".join(describe_total_size(FactSet(), one).split()) for one in both] == ["At least 2 GiB", "2 GiB"]


def test_values_count_for_a_chart_in_another_repository(declare):
    source = "repoURL: 'https://other.example/a/b', path: charts/notes, helm: {valuesObject: {image: {tag: v2.0}}}"
    assert summarise(declare(notes=source, wiki=program("web/wiki", "wiki:1")))["notes"] == ("v2.0", "", [])


def test_operators_run_programs_with_volumes(declare):
    postgres = {"instances": 2, "imageName": "acme/postgresql:17.5", "storage": {"size": "5Gi"}}
    objects = [
        thing("postgresql.cnpg.io/v1", "Cluster", "data/shared", postgres),
        thing("k8s.keycloak.org/v2alpha1", "Keycloak", "sso/login", {"image": "keycloak/keycloak:26.1"}),
        thing("grafana.integreatly.org/v1beta1", "Grafana", "graphs/grafana", {"version": "12.1.0"}),
        route("sso/front", sso="login-service"),
    ]
    listed = declare(platform=objects)
    assert [one.software.id for one in listed] == ["grafana", "keycloak", "postgresql"]
    assert list(summarise(listed).values()) == [("12.1.0", "", []), ("26.1", "sso", []), ("17.5", "", [5, 5])]


def test_a_route_leads_to_the_release_that_its_service_is_named_after(declare):
    routes = [route("web/all", disks="store-frontend", nas="nas")]
    listed = declare(longhorn=of_chart("longhorn", more=", helm: {releaseName: store}"), routes=routes)
    assert summarise(listed) == {"longhorn": ("", "disks", []), "routes": ("", "nas", [])}


@pytest.mark.parametrize("chart", ["flux2", "flux-instance"])
def test_the_route_for_webhooks_leads_to_flux(declare, chart):
    listed = declare(flux=of_chart(chart), routes=[route("web/all", hook="webhook-receiver")])
    assert summarise(listed)["flux"] == ("", "hook", [])


def test_a_claim_belongs_to_all_that_mount_it(declare):
    mount = with_values("persistence: {existingClaim: films}")
    listed = declare(a=mount, b=mount, disks=[thing("v1", "PersistentVolumeClaim", "web/films", request(9))])
    assert [len(one.claims) for one in listed] == [1, 1, 0]


def test_a_claim_leaves_the_program_beside_it_if_only_another_mounts_it(declare):
    beside = [*program("web/wiki", "wiki:1"), thing("v1", "PersistentVolumeClaim", "web/films", request(9))]
    listed = declare(notes=with_values("persistence: {existingClaim: films}"), wiki=beside)
    assert [len(one.claims) for one in listed] == [1, 0]


def test_a_stateful_set_keeps_the_claim_that_another_mounts(declare):
    workload = program("web/wiki", "wiki:1")[0] | {"kind": "StatefulSet"}
    workload["spec"]["volumeClaimTemplates"] = [{"metadata": {"name": "data"}, "spec": request(1)}]
    workload["spec"]["template"]["spec"]["volumes"] = [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]
    listed = declare(notes=with_values("persistence: {existingClaim: data-wiki-0}"), wiki=[workload])
    assert [[claim.name for claim in one.claims] for one in listed] == [["data-wiki-0"], ["data-wiki-0"]]


@pytest.mark.parametrize(
    ("values", "names"),
    [
        ("persistence: {existingClaim: films}", ["films"]),
        ("extraVolumes: [{persistentVolumeClaim: {claimName: films}}]", ["films"]),
        ("oidc: {claimName: groups}", []),
        ("cache: {enabled: false, persistence: {existingClaim: films}}", []),
        ("persistence: {data: {type: emptyDir, existingClaim: films}}", []),
        ("persistence: {data: {type: configMap, existingClaim: films}}", []),
        ("persistence: {enable: false, existingClaim: films}", []),
        ("persistence: {existingClaim: '${CLAIM}'}", []),
        ("persistence: {existingClaim: CHANGE_ME}", []),
        ("persistence: {existingClaim: '-'}", []),
        ("persistence: {size: 1Gi}, copier: {persistence: {existingClaim: data-notes-0}}", ["notes"]),
    ],
)
def test_a_mounted_claim_counts_though_git_does_not_declare_it(declare, values, names):
    (notes,) = declare(notes=with_values(values))
    assert [claim.name for claim in notes.claims] == names


@pytest.mark.parametrize(
    ("chart", "values", "count"),
    [
        ("grafana", "persistence: {existingClaim: old}", 0),
        ("grafana", "persistence: {enabled: true, existingClaim: old}", 1),
        ("redis", "architecture: standalone, replica: {persistence: {existingClaim: old}}", 0),
        ("kube-prometheus-stack", "alertmanager: {persistence: {claimName: old}}", 0),
        ("kube-prometheus-stack", "a: {volumes: [{persistentVolumeClaim: {claimName: old}}]}", 1),
    ],
)
def test_a_chart_does_not_mount_a_claim_in_values_that_it_ignores(declare, chart, values, count):
    (listed,) = declare(notes=of_chart(chart, more=f", helm: {{valuesObject: {{{values}}}}}"))
    assert len(listed.claims) == count


def test_the_prometheus_operator_prefers_an_empty_dir_to_a_claim(declare):
    storage = {"emptyDir": {}, "volumeClaimTemplate": {"spec": request(1)}}
    (listed,) = declare(metrics=[thing("monitoring.coreos.com/v1", "Prometheus", "web/main", {"storage": storage})])
    assert not listed.claims


def test_a_mounted_claim_may_be_one_whose_name_is_a_variable(declare):
    disks = [thing("v1", "PersistentVolumeClaim", "web/${CLAIM}", request(9))]
    listed = declare(a=with_values("persistence: {existingClaim: films}"), disks=disks)
    assert [len(one.claims) for one in listed] == [0, 1]


def test_a_variable_may_come_from_the_config_map_of_another_unit(declare):
    settings = thing("v1", "ConfigMap", "/shared") | {"data": {"db": "postgres", "unused": "http://wiki"}}
    notes, *_ = declare(
        notes=with_values("env: [{name: DB_HOST, valueFrom: {configMapKeyRef: {name: shared, key: db}}}]"),
        postgres=program("web/postgres", "postgres:17"),
        settings=[settings],
        wiki=program("web/wiki", "wiki:1"),
    )
    assert [connection.name for connection in notes.declared.application.connections] == ["postgres"]


@pytest.mark.parametrize(("variables", "used"), [(10, ["postgres"]), (50, [])])
def test_the_config_maps_of_other_units_are_read_up_to_a_limit(declare, variables, used):
    filler = {f"TEXT_{number}": "x " * 9000 for number in range(variables)}
    notes, *_ = declare(
        notes=with_values("envFrom: [{configMapRef: {name: shared}}]"),
        postgres=program("web/postgres", "postgres:17"),
        settings=[thing("v1", "ConfigMap", "/shared") | {"data": {"DB_HOST": "postgres", **filler}}],
    )
    assert [connection.name for connection in notes.declared.application.connections] == used


@pytest.mark.parametrize(
    ("name", "images", "software"),
    [
        ("mealie-postgresql", ["postgres:17.5", "prometheuscommunity/postgres-exporter:v1"], "postgresql"),
        ("authelia-sessions", ["valkey/valkey:8"], "valkey"),
        ("mealie-db", [], None),
        ("shop-prod-oauth2-proxy", ["quay.io/oauth2-proxy/oauth2-proxy:v7"], "oauth2-proxy"),
        ("immich-backup", ["acme/dumper:1"], None),
        ("calibre", ["linuxserver/calibre-web:0.6"], "calibre-web"),
    ],
)
def test_a_name_does_not_overrule_the_image(name, images, software):
    assert getattr(our_software().find(name, (), images), "id", None) == software


@pytest.mark.parametrize(("file", "version"), [("cert-manager.yaml", "v1.18.2"), ("cert-manager.crds.yaml", "")])
def test_the_manifest_of_a_release_tells_the_version(declare, tmp_path, file, version):
    url = f"https://github.com/cert-manager/cert-manager/releases/download/v1.18.2/{file}"
    write(tmp_path, {"certificates/kustomization.yaml": f"resources: ['{url}']"})
    assert [one.version for one in declare(certificates=in_folder("certificates"))] == [version]


def test_a_general_chart_beside_its_own_does_not_give_the_version(declare, tmp_path):
    charts = [{"name": name, "repository": "https://charts.example.org"} for name in ("traefik", "app-template")]
    values = "app-template: {controllers: {waf: {containers: {waf: {image: {repository: acme/waf, tag: v4.2}}}}}}"
    write(tmp_path, {"traefik/Chart.yaml": f"name: traefik\ndependencies: {charts}", "traefik/values.yaml": values})
    assert [one.version for one in declare(traefik=in_folder("traefik"))] == [""]


def test_an_ingress_uses_the_controller_of_its_class(declare):
    other = of_chart("ingress-nginx", more=", helm: {valuesObject: {controller: {ingressClassResource: {name: lan}}}}")
    ingress = with_values("ingress: {className: lan, host: a.example.org}")
    *_, notes = declare(edge=of_chart("ingress-nginx"), inner=other, notes=ingress)
    assert [connection.name for connection in notes.declared.application.connections] == ["inner"]


def test_a_schedule_selects_a_chart_by_its_usual_label(tmp_path):
    template = {"labelSelector": {"matchLabels": {"app.kubernetes.io/name": "notes"}}, "defaultVolumesToFsBackup": True}
    files = {"velero/a.yaml": dump_yaml(thing("velero.io/v1", "Schedule", "velero/daily", {"template": template}))}
    files["argo/velero.yaml"] = application("velero", in_folder("velero"))
    for name in ("notes", "wiki"):
        source = of_chart("app-template", more=", helm: {valuesObject: {persistence: {data: {size: 1Gi}}}}")
        files[f"argo/{name}.yaml"] = application(name, source)
    facts = FactSet(declared_applications=found(*read(GitopsSettings(url=str(write(tmp_path, files))), None).declared))
    assert [one.name for one in applications(facts) if list_declared_backups(facts, one)] == ["notes"]


def test_only_its_own_chart_stands_in_for_a_version(declare):
    listed = declare(cache=of_chart("redis"), notes=of_chart("notes"), wiki=of_chart("app-template"))
    assert [label_version(one) for one in listed] == ["chart 1.0.0", "chart 1.0.0", ""]
    listed = declare(**{"istio-base": of_chart("base"), "shop-base": of_chart("base")})
    assert [label_version(one) for one in listed if "base" in one.name] == ["chart 1.0.0", ""]


def test_a_route_stays_with_its_declarer_if_another_has_the_same_service(declare):
    listed = declare(
        blue=program("web/shop", "acme/shop:1", host="blue"),
        green=program("web/shop", "acme/shop:2", host="green"),
        routes=[route("web/all", both="shop")],
    )
    hosts = [sorted(host for route in one.routes for host in route.hosts) for one in listed]
    assert hosts == [["blue.example.org", "both.example.org"], ["both.example.org", "green.example.org"], []]


DISK = {"type": "persistent-claim", "size": "2Gi"}


@pytest.mark.parametrize(
    ("kind", "spec", "summary"),
    [
        ("postgresql.cnpg.io/v1 Cluster", {"imageCatalogRef": {"major": 17}}, ("17", "", [])),
        ("k8s.keycloak.org/v2alpha1 Keycloak", {"hostname": {"hostname": "https://a.example.org/b"}}, ("", "a", [])),
        (
            "k8s.keycloak.org/v2alpha1 Keycloak",
            {"hostname": {"hostname": "a.example.org"}, "ingress": {"enabled": False}},
            ("", "", []),
        ),
        (
            "awx.ansible.com/v1beta1 AWX",
            {
                "ingress_type": "ingress",
                "hostname": "a.example.org",
                "postgres_storage_requirements": {"requests": {"storage": "8Gi"}},
            },
            ("", "a", [8]),
        ),
        (
            "kafka.strimzi.io/v1beta2 Kafka",
            {"kafka": {"version": "3.9.0", "replicas": 2, "storage": {"type": "jbod", "volumes": [DISK, DISK]}}},
            ("3.9.0", "", [2, 2, 2, 2]),
        ),
        (
            "minio.min.io/v2 Tenant",
            {"pools": [{"servers": 3, "volumesPerServer": 2, "volumeClaimTemplate": {"spec": request(1)}}]},
            ("", "", [1] * 6),
        ),
        (
            "monitoring.coreos.com/v1 Prometheus",
            {
                "image": "mirror:5000/prometheus",
                "version": "v3.5.0",
                "shards": 2,
                "storage": {"volumeClaimTemplate": {"spec": request(4)}},
            },
            ("v3.5.0", "", [4, 4]),
        ),
    ],
)
def test_an_operator_s_object_is_read_by_the_fields_of_its_definition(declare, kind, spec, summary):
    assert summarise(declare(ours=[thing(*kind.split(), "web/ours", spec)])) == {"ours": summary}


def test_a_shared_prefix_of_two_words_does_not_hide_the_software(declare):
    names = ["immich", "mailpit", "one", "two"]
    listed = declare(**{f"my-apps-{name}": program(f"{name}/main", "acme/build:1") for name in names})
    assert [one.software and one.software.id for one in listed] == ["immich", "mailpit", None, None]


def test_kafka_has_the_volumes_of_its_node_pools(declare):
    version = "kafka.strimzi.io/v1beta2"
    kafka = thing(version, "Kafka", "web/events", {"kafka": {"version": "4.0.0"}})
    pool = thing(version, "KafkaNodePool", "web/brokers", {"replicas": 3, "storage": DISK})
    pool["metadata"]["labels"] = {"strimzi.io/cluster": "events"}
    assert summarise(declare(events=[kafka, pool])) == {"events": ("4.0.0", "", [2, 2, 2])}


def test_the_container_that_its_workload_is_named_after_tells_the_version(declare):
    workload, service = program("web/team-shop-service", "acme/till:1.2")
    containers = [{"name": "sync", "image": "acme/copy:7"}, {"name": "service", "image": "acme/till:1.2"}]
    workload["spec"]["template"]["spec"]["containers"] = containers
    assert [one.version for one in declare(team=[workload, service])] == ["1.2"]


def test_a_database_is_no_part_of_another_that_it_is_named_after(declare):
    clusters = [thing("postgresql.cnpg.io/v1", "Cluster", f"data/{name}", {}) for name in ("maps-db", "maps-db-prod")]
    assert list(summarise(declare(databases=clusters))) == ["maps-db", "maps-db-prod"]


def test_values_for_a_library_chart_tell_version_and_host(declare):
    values = "{java: {image: 'acme.example/shop/api:1.4', ingressHost: a.example.org}, tool: {image: 'acme/tool:2'}}"
    assert summarise(declare(shop=of_chart("shop-api", more=f", helm: {{valuesObject: {values}}}")))["shop"] == (
        "1.4",
        "a",
        [],
    )


INGRESS_TEXT = "{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: a}, spec: {rules: [{host: a.lab}]}}"


@pytest.mark.parametrize(
    ("values", "hosts"),
    [
        (f"extraManifests: ['{INGRESS_TEXT}', '[', text]", ["a.lab"]),
        (f"extraObjects: '{INGRESS_TEXT}'", ["a.lab"]),
        (f"examples: ['{INGRESS_TEXT}']", []),
        ("host: a.lab, ingress: {className: nginx}", ["a.lab"]),
        ("host: a.lab, ingress: {className: nginx, enabled: false}", []),
        ("host: db.lab, ingress: {annotations: {}}", []),
        ("host: db.data.svc, ingress: {className: nginx}", []),
        ("host: db, ingress: {className: nginx}", []),
        ("host: '*.a.lab', ingress: {className: nginx}", ["*.a.lab"]),
        ("host: 0.0.0.0, ingress: {className: nginx, tls: [{hosts: [a.lab]}]}", []),
    ],
)
def test_a_host_may_be_in_a_manifest_as_text_or_beside_the_ingress(declare, values, hosts):
    (shop,) = declare(shop=of_chart("shop", more=f", helm: {{valuesObject: {{{values}}}}}"))
    assert [host for route in shop.routes for host in route.hosts] == hosts


@pytest.mark.parametrize(("chart", "software"), [("pihole", "pihole"), ("external-dns", "external-dns-pihole")])
def test_a_name_that_begins_with_its_chart_is_of_that_software(chart, software):
    assert our_software().find("pihole-dns", [chart], []).id == software


def read_files(folder, files):
    declared = read(GitopsSettings(url=str(write(folder, files))), None).declared
    return FactSet(declared_applications=found(*declared, source="gitops"))


def test_a_service_that_git_lacks_gives_nobody_the_routes_of_others(tmp_path):
    objects = {"wiki": [*program("web/wiki", "wiki:1"), route("web/wiki", wiki="outpost")]}
    objects["all"] = [route("web/stub", stub="outpost")]
    files = {f"{name}/all.yaml": dump_documents(content) for name, content in objects.items()}
    files |= {f"flux/{name}.yaml": kustomization(name, f"./{name}") for name in objects}
    assert summarise(applications(read_files(tmp_path, files))) == {"wiki": ("1", "wiki", [])}


def test_a_chart_stays_in_its_destination_beside_manifests_for_another_namespace(tmp_path):
    both = f"sources: [{{{of_chart('tailscale-operator')}}}, {{{in_folder('vpn')}}}]"
    files = {"argo/vpn.yaml": application("vpn", "").replace("source: {}", both)}
    files["vpn/a.yaml"] = dump_yaml(route("disks/s3", s3="store-s3"))
    files["argo/store.yaml"] = application("store", of_chart("store"), namespace="disks")
    listed = applications(read_files(tmp_path, files))
    assert [(one.namespace, one.name, len(one.routes)) for one in listed] == [("disks", "store", 1), ("web", "vpn", 0)]


def test_an_application_that_runs_only_a_cache_is_that_cache(declare):
    (listed,) = declare(tenant=program("web/redis", "redis:7.4"))
    assert (listed.software.id, listed.version) == ("redis", "7.4")


def test_each_cluster_uses_the_controller_in_its_own_folder(tmp_path):
    files = {}
    for cluster, name, version in (("attic-cluster", "notes", "37.0.0"), ("cellar-cluster", "wiki", "38.0.0")):
        files[f"{cluster}/root.yaml"] = application("root", in_folder(f"{cluster}/apps"))
        files[f"{cluster}/apps/traefik.yaml"] = application("traefik", of_chart("traefik", version))
        files[f"{cluster}/apps/{name}.yaml"] = application(name, with_values("ingress: {host: a.example.org}"))
    edges = find_dependencies(read_files(tmp_path, files)).edges
    assert [(edge.user.name, edge.used.declared.application.file) for edge in edges] == [
        ("notes", "attic-cluster/apps/traefik.yaml"),
        ("wiki", "cellar-cluster/apps/traefik.yaml"),
    ]


@pytest.mark.parametrize(("is_backed_up", "tools"), [("true", ["CloudNativePG"]), ("false", [])])
def test_cloudnative_pg_s_chart_is_the_database_that_it_makes(tmp_path, is_backed_up, tools):
    cluster = "{instances: 2, storage: {size: 4Gi}, walStorage: {size: 1Gi}}"
    values = f"{{version: {{postgresql: '17'}}, cluster: {cluster}, backups: {{enabled: {is_backed_up}}}}}"
    sources = {"main": of_chart("cluster", more=f", helm: {{valuesObject: {values}}}")}
    sources["notes"] = with_values("existingSecret: main-cluster-app")
    facts = read_files(tmp_path, {f"argo/{name}.yaml": application(name, source) for name, source in sources.items()})
    (edge,) = find_dependencies(facts).edges
    assert (edge.user.name, edge.kind, edge.used.software.id) == ("notes", "database", "postgresql")
    assert summarise([edge.used]) == {"main": ("17", "", [4, 4])}
    assert [backup.tool for backup in list_declared_backups(facts, edge.used)] == tools


@pytest.mark.parametrize(("is_default", "covered"), [("true", ["notes"]), ("false", [])])
def test_longhorn_backs_up_a_claim_without_a_class_if_its_own_is_the_default(tmp_path, is_default, covered):
    job = thing("longhorn.io/v1beta2", "RecurringJob", "web/daily", {"task": "backup", "groups": ["default"]})
    values = f", helm: {{valuesObject: {{persistence: {{defaultClass: {is_default}}}}}}}"
    sources = {"jobs": in_folder("jobs"), "longhorn": of_chart("longhorn", more=values)}
    sources["notes"] = with_values("persistence: {size: 1Gi}")
    files = {f"argo/{name}.yaml": application(name, source) for name, source in sources.items()}
    facts = read_files(tmp_path, files | {"jobs/a.yaml": dump_yaml(job)})
    assert [one.name for one in applications(facts) if list_declared_backups(facts, one)] == covered


def test_each_application_gets_only_its_own_hosts_of_a_shared_route(declare):
    shared = route("web/all", notes="notes", jots="notes", wiki="wiki")
    listed = declare(notes=program("web/notes", "notes:1"), routes=[shared], wiki=program("web/wiki", "wiki:1"))
    hosts = [sorted(host for route in one.routes for host in route.hosts) for one in listed]
    assert hosts == [["jots.example.org", "notes.example.org"], [], ["wiki.example.org"]]


def name_with_version(listed):
    return [(one.software and one.software.id, label_version(one)) for one in listed]


@pytest.mark.parametrize(
    ("address", "expected"),
    [
        ("metallb/metallb/config/native?ref=v0.15.2", ("metallb", "v0.15.2")),
        ("kubernetes/ingress-nginx/raw/controller-v1.10.0/deploy.yaml", ("ingress-nginx", "v1.10.0")),
        ("acme/argocd/apps/edge?ref=main", (None, "")),
    ],
)
def test_a_remote_base_tells_software_and_version(declare, tmp_path, address, expected):
    write(tmp_path, {"edge/kustomization.yaml": f"resources: ['https://github.com/{address}']"})
    assert name_with_version(declare(edge=in_folder("edge"))) == [expected]


def test_the_repository_of_known_software_at_a_release_tells_both(declare):
    source = "repoURL: 'https://github.com/longhorn/longhorn.git', path: chart, targetRevision: v1.9.1"
    assert name_with_version(declare(disks=source, notes=program("web/notes", "acme/notes:1")))[0] == (
        "longhorn",
        "v1.9.1",
    )


def test_a_job_gives_the_version_if_only_helpers_run_all_the_time(declare):
    pod = {"spec": {"containers": [{"name": "main", "image": "renovate/renovate:44.1"}]}}
    job = thing("batch/v1", "CronJob", "web/renovate", {"jobTemplate": {"spec": {"template": pod}}})
    listed = declare(renovate=[job, *program("web/renovate-trigger", "acme/hooks:1.2")])
    assert name_with_version(listed) == [("renovate", "44.1")]


def test_a_cache_does_not_give_the_version(declare):
    cache = thing("dragonflydb.io/v1alpha1", "Dragonfly", "web/cache", {"image": "dragonflydb/dragonfly:v1.40"})
    proxy = thing("example.org/v1", "LiteLLMProxy", "web/main", {})
    assert name_with_version(declare(litellm=[cache, proxy])) == [("litellm", "")]


@pytest.mark.parametrize(
    ("name", "charts", "version"),
    [
        ("authelia", {"valkey": "2.0.0", "authelia": "1.0.0"}, "chart 1.0.0"),
        ("cnpg", {"cloudnative-pg": "1.0.0", "plugin-barman-cloud": "2.0.0"}, "chart 1.0.0"),
        ("tools", {"gatus": "1.0.0", "headlamp": "2.0.0"}, ""),
        ("gatus", {"gatus": "*"}, ""),
    ],
)
def test_only_its_own_chart_gives_the_version(declare, tmp_path, name, charts, version):
    needed = [
        {"name": chart, "version": at, "repository": "https://charts.example.org"} for chart, at in charts.items()
    ]
    write(tmp_path, {f"{name}/Chart.yaml": f"name: {name}\ndependencies: {needed}"})
    assert [label_version(one) for one in declare(**{name: in_folder(name)})] == [version]


def test_a_rule_of_kustomize_may_name_an_image_with_its_tag(declare, tmp_path):
    rule = "{name: 'draw:replaceme', newName: excalidraw/excalidraw, newTag: '1.2'}"
    write(tmp_path, {"draw/kustomization.yaml": f"resources: [all.yaml]\nimages: [{rule}]"})
    assert name_with_version(declare(draw=program("web/draw", "draw:replaceme"))) == [("excalidraw", "1.2")]


KEPT = {"persistence": {"size": "2Gi"}}
SWITCHED_ON = {"persistence": {"enabled": True, "size": "2Gi"}}
RAFT = {"enabled": True, "raft": {"enabled": True}}


@pytest.mark.parametrize(
    ("chart", "values", "sizes"),
    [
        ("garage", {"deployment": {"replicaCount": 3}, **KEPT}, [2, 2, 2]),
        ("garage", {"deployment": {"replicaCount": 3, "kind": "Deployment"}, **KEPT}, [2]),
        ("psmdb-db", {"replsets": {"rs0": {"size": 3, "volumeSpec": {"pvc": request(2)}}}}, [2, 2, 2]),
        ("vault", {"server": {"ha": RAFT, "dataStorage": {"size": "2Gi"}}}, [2, 2, 2]),
        ("nats", {"config": {"cluster": {"enabled": True}, "jetstream": {"fileStore": {"pvc": request(2)}}}}, [2] * 3),
        ("vaultwarden", {"replicas": 2, **KEPT}, [2]),
        ("kafka-ui", {"replicas": 2, **KEPT}, [2]),
        ("openldap", {"replicaCount": 2, **KEPT}, [2]),
        ("openldap-stack-ha", {"replicaCount": 2, **KEPT}, [2, 2]),
        ("opensearch", {"dashboards": {"replicaCount": 2, **KEPT}}, [2]),
        ("mongodb", {"replicaCount": 2, "architecture": "replicaset", "backup": KEPT}, [2]),
        ("etcd", {"replicaCount": 3, "disasterRecovery": {"pvc": {"size": "2Gi"}}}, [2]),
        ("victoria-metrics-cluster", {"vmselect": {"replicaCount": 2, **KEPT}}, [2]),
        ("victoria-metrics-cluster", {"vmselect": {"replicaCount": 2, "mode": "statefulSet", **KEPT}}, [2, 2]),
        ("victoria-metrics-agent", {"replicaCount": 2, "statefulSet": {"enabled": True}, **KEPT}, [2, 2]),
        ("victoria-logs-single", {"server": {"replicaCount": 2, "mode": "deployment", **KEPT}}, [2]),
        ("mysql", {"architecture": "replication", "secondary": {"replicaCount": 2, **KEPT}}, [2, 2]),
        ("victoria-metrics-k8s-stack", {"vmagent": KEPT, "grafana": SWITCHED_ON}, [2]),
        ("valkey", {"replica": {"replicaCount": 2, **KEPT}}, [2, 2]),
        ("mongodb", {"replicaCount": 2, **KEPT}, [2]),
        ("mongodb", {"replicaCount": 2, "architecture": "replicaset", **KEPT}, [2, 2]),
        ("wiki", {"replicaCount": 3, "redis": {"master": KEPT, "replica": {"replicaCount": 2, **KEPT}}}, [2, 2, 2]),
        ("wiki", {"replicas": 2, "persistence": {"type": "sts", "size": "2Gi"}}, [2, 2]),
        ("loki-stack", {"grafana": {"replicas": 2, **SWITCHED_ON}}, [2]),
        ("loki", {"singleBinary": {"replicas": 2, **KEPT}, "write": {"replicas": 0, **KEPT}}, [2, 2]),
        ("tenant", {"tenant": {"pools": [{"servers": 2, "volumesPerServer": 2, "size": "2Gi"}]}}, [2] * 4),
        ("kube-prometheus-stack", {"grafana": SWITCHED_ON, "alertmanager": KEPT}, [2]),
        ("harbor", {"persistence": {"enabled": True, "registry": {"existingClaim": "${CLAIM}"}}}, []),
    ],
)
def test_a_chart_has_a_claim_for_each_pod_of_a_stateful_set(declare, chart, values, sizes):
    release = of_chart(chart, more=f", helm: {{valuesObject: {json.dumps(values)}}}")
    assert summarise(declare(ours=release))["ours"][2] == sizes


def test_a_chart_s_claim_with_a_name_is_shared_with_what_mounts_it(declare):
    release = of_chart("base", more=", helm: {valuesObject: {persistence: {pvc: {name: pictures, size: 2Gi}}}}")
    workload, service = program("web/viewer", "acme/viewer:1")
    workload["spec"]["template"]["spec"]["volumes"] = [{"persistentVolumeClaim": {"claimName": "pictures"}}]
    ours, viewer = declare(ours=release, viewer=[workload, service])
    assert ours.claims == viewer.claims
    assert [claim.name for claim in viewer.claims] == ["pictures"]


def test_two_clusters_that_git_calls_alike_each_use_their_own_services(tmp_path):
    files = {}
    for cluster in ("north", "south"):
        files[f"{cluster}/root.yaml"] = application(cluster, in_folder(f"{cluster}/apps"))
        sources = {"s3": of_chart("minio", more=", helm: {releaseName: minio}"), "notes": with_values("host: minio")}
        for name, source in sources.items():
            files[f"{cluster}/apps/{name}.yaml"] = application(f"{name}-{cluster}", source)
    edges = find_dependencies(read_files(tmp_path, files)).edges
    assert [(edge.user.name, edge.used.name) for edge in edges] == [
        ("notes-north", "s3-north"),
        ("notes-south", "s3-south"),
    ]


def test_a_remote_base_uses_what_its_patches_name_and_drives_its_class(tmp_path):
    settings = "{kind: ConfigMap, apiVersion: v1, metadata: {name: settings}, data: {url: 'http://notes:80'}}"
    base = "https://github.com/SynologyOpenSource/synology-csi/deploy?ref=v1.2.0"
    default = "{name: nas, annotations: {storageclass.kubernetes.io/is-default-class: 'true'}}"
    files = {
        "disks/kustomization.yaml": f"{{resources: ['{base}', class.yaml], patches: [{{path: patch.yaml}}]}}",
        "disks/patch.yaml": settings,
        "disks/class.yaml": f"apiVersion: storage.k8s.io/v1\nkind: StorageClass\nmetadata: {default}\n"
        "provisioner: csi.san.synology.com",
        "argo/disks.yaml": application("disks", in_folder("disks")),
        "argo/notes.yaml": application("notes", with_values("persistence: {size: 1Gi}")),
    }
    edges = find_dependencies(read_files(tmp_path, files)).edges
    assert [(edge.user.name, edge.used.name, edge.kind) for edge in edges] == [
        ("disks", "notes", "application"),
        ("notes", "disks", "storage"),
    ]


def test_a_claim_that_both_a_manifest_and_values_describe_counts_once(tmp_path):
    values = {"persistence": {"claimName": "pictures", "size": "2Gi"}}
    release = {"name": "base", "repo": "https://charts.example", "releaseName": "ours", "valuesInline": values}
    claim = thing("v1", "PersistentVolumeClaim", "web/pictures", request(3))
    kustomization = {"namespace": "web", "resources": ["claim.yaml"], "helmCharts": [release | {"namespace": "web"}]}
    source = {"repoURL": "https://git.example/ours.git", "path": "ours"}
    unit = thing("argoproj.io/v1alpha1", "Application", "argocd/ours", {"source": source})
    (tmp_path / "ours").mkdir()
    for name, body in {"unit": unit, "ours/claim": claim, "ours/kustomization": kustomization}.items():
        (tmp_path / f"{name}.yaml").write_text(json.dumps(body))
    (declared,) = read(GitopsSettings(url=str(tmp_path)), None).declared
    assert [claim.requested_bytes for claim in declared.claims] == [3 * 2**30]


@pytest.mark.parametrize(
    ("chart", "image", "version"),
    [
        ("k8s-http-routes", "", ""),
        ("shop-secrets", "", ""),
        ("k8s-http-routes", "acme/till:2.4", "2.4"),
        ("app", "", ""),
        ("universal-chart", "", ""),
        ("storefront", "", "chart 1.0.0"),
        ("doorway", "acme/shop:160e609", "tag 160e609"),
        ("storefront", "acme/storefront:160e609", "chart 1.0.0"),
    ],
)
def test_a_lone_chart_gives_the_version_only_if_it_installs_the_program(tmp_path, chart, image, version):
    unit = yaml.safe_load(application("shop", of_chart(chart)))
    unit["spec"]["sources"] = [unit["spec"].pop("source"), yaml.safe_load(f"{{{in_folder('shop')}}}")]
    manifests = program("web/shop", image) if image else [thing("v1", "ConfigMap", "web/shop")]
    facts = read_files(tmp_path, {"argo/shop.yaml": dump_yaml(unit), "shop/a.yaml": dump_documents(manifests)})
    assert [label_version(one) for one in applications(facts)] == [version]


def test_a_chart_is_read_with_the_arguments_that_a_plugin_gives_to_helm(declare, tmp_path):
    needed = [{"name": "gatus", "version": "1.2.0", "repository": "https://charts.example.org"}]
    files = {
        "status/Chart.yaml": f"name: status\ndependencies: {needed}",
        "status/kustomization.yaml": "resources: [rendered.yaml]",
        "status/north.yaml": "gatus: {ingress: {enabled: true, hosts: [status.example.org]}}",
    }
    write(tmp_path, files)
    variable = "{name: helm_args, value: '-f north.yaml --set gatus.persistence.size=2Gi'}"
    (status,) = listed = declare(status=in_folder("status", f", plugin: {{env: [{variable}]}}"))
    assert name_with_version(listed) == [("gatus", "chart 1.2.0")]
    assert [route.hosts for route in status.routes] == [("status.example.org",)]
    assert [claim.requested_bytes for claim in status.claims] == [2 * 2**30]


@pytest.mark.parametrize("cluster", ["core", "north-sea"])
def test_the_name_of_a_cluster_does_not_hide_the_software(tmp_path, cluster):
    names = ["gatus", "headlamp", "kube-prometheus-stack", "loki"]
    files = {"all/a.yaml": dump_yaml(thing("v1", "ConfigMap", "web/settings"))}
    for prefix in (cluster, "load-trial"):
        for name in names:
            unit = application(f"{prefix}-{name}", in_folder("all"))
            files[f"argo/{prefix}-{name}.yaml"] = unit.replace(
                'server: "https://kubernetes.default.svc"', f"name: {cluster}"
            )
    known = {one.name: one.software.id for one in list_units(read_files(tmp_path, files)) if one.software}
    assert known == {f"{cluster}-{name}": name for name in names}


def test_an_argo_cd_that_declares_itself_is_listed(tmp_path):
    base = "https://raw.githubusercontent.com/argoproj/argo-cd/v3.5.1/manifests/install.yaml"
    files = {
        "argocd/kustomization.yaml": f"resources: [self.yaml, '{base}']",
        "argocd/self.yaml": application("argocd", in_folder("argocd")),
    }
    assert name_with_version(applications(read_files(tmp_path, files))) == [("argo-cd", "v3.5.1")]


@pytest.mark.parametrize(("section", "version"), [("runner", "2.0.1"), ("cleanup", "chart 1.0.0")])
def test_the_image_of_its_software_may_have_a_section_of_its_own(declare, section, version):
    values = f"statefulset: {{{section}: {{repository: gitea/runner, tag: 2.0.1}}}}"
    source = of_chart("actions", more=f", helm: {{valuesObject: {{{values}}}}}")
    assert name_with_version(declare(**{"gitea-actions": source})) == [("gitea-runner", version)]


def test_gitopssets_are_reported_as_unread_and_what_is_deferred_is_not_deployed(tmp_path):
    files = {
        "argo/sets.yaml": application("sets", in_folder("sets")),
        "sets/a.yaml": dump_yaml(thing("templates.weave.works/v1alpha1", "GitOpsSet", "web/stacks")),
        "deferred/wiki.yaml": application("wiki", of_chart("wiki")),
    }
    result = read(GitopsSettings(url=str(write(tmp_path, files))), None)
    assert [one.name for one in result.declared if one.is_application] == ["sets"]
    assert [unread.tool for unread in result.repository.unread] == ["GitOpsSets"]


@pytest.mark.parametrize(("kind", "is_told"), [("Other", True), ("GitOpsSet", False)])
def test_nothing_is_called_not_deployed_if_an_unread_tool_may_deploy_it(tmp_path, kind, is_told):
    files = {
        "argo/sets.yaml": application("sets", in_folder("sets")),
        "sets/a.yaml": dump_yaml(thing("templates.weave.works/v1alpha1", kind, "web/stacks")),
        "archive/wiki.yaml": application("wiki", of_chart("wiki")),
    }
    result = read(GitopsSettings(url=str(write(tmp_path, files))), None)
    facts = FactSet(
        repository=found(result.repository, source="gitops"),
        retired_applications=found(*result.retired, source="gitops"),
    )
    titles = [listed.title for listed in list_other_differences(facts, has_git=False)]
    assert titles == (["In Git, but not deployed"] if is_told else [])


@pytest.mark.parametrize(
    ("has_root", "aside", "names"),
    [(True, "notes", ["wiki"]), (True, "velero", ["velero", "wiki"]), (False, "notes", ["notes", "wiki"])],
)
def test_a_backup_folder_that_the_root_passes_by_is_not_deployed(tmp_path, has_root, aside, names):
    files = {
        "addons/wiki.yaml": application("wiki", of_chart("wiki")),
        "backup/one.yaml": application(aside, of_chart(aside)),
    }
    if has_root:
        files["root.yaml"] = application("root", in_folder("addons"))
    assert [one.name for one in applications(read_files(tmp_path, files))] == names


def test_a_template_that_fails_doubles_no_volume(tmp_path):
    claim = thing("v1", "PersistentVolumeClaim", "web/files") | {"spec": request(2)}
    files = {
        "shop/Chart.yaml": "{name: shop, dependencies: [{name: mysql, version: 1.0.0, repository: 'https://c.test'}]}",
        "shop/values.yaml": "{persistence: {size: 2Gi}, mysql: {primary: {persistence: {size: 5Gi}}}}",
        "shop/templates/claim.yaml": dump_yaml(claim),
        "shop/templates/job.yaml": '{{ include "mysql.fullname" . }}',
    }
    (shop,) = applications(read_files(tmp_path, files))
    assert sorted(claim.requested_bytes / 2**30 for claim in shop.claims) == [2, 5]


def test_what_runs_nothing_is_not_the_software_that_a_neighbour_installs(declare):
    listed = declare(grafana=[route("web/grafana", grafana="grafana")], graphs=of_chart("grafana"))
    assert {one.name: one.software and one.software.id for one in listed} == {"grafana": None, "graphs": "grafana"}


@pytest.mark.parametrize(("host", "hosts"), [("n1.example.com", []), ("s3.home.test", ["s3.home.test"])])
def test_a_local_chart_of_routes_tells_no_software_and_no_placeholder(tmp_path, host, hosts):
    ingress = thing("networking.k8s.io/v1", "Ingress", "web/s3") | {"spec": {"rules": [{"host": host}]}}
    files = {"ceph/Chart.yaml": "{name: ceph, version: 0.1.0}", "ceph/templates/in.yaml": dump_yaml(ingress)}
    (ceph,) = list_units(read_files(tmp_path, files))
    assert ceph.software is None
    assert [host for one in ceph.routes for host in one.hosts] == hosts


def test_a_size_at_the_top_of_the_values_is_a_volume(declare):
    (notes,) = declare(notes=with_values("dataStorage: 15Gi, storageClassName: gp3"))
    assert [(claim.requested_bytes, claim.storage_class) for claim in notes.claims] == [(15 * 2**30, "gp3")]


@pytest.mark.parametrize(("secret", "version"), [("auth: {user: x}", "2.0.1"), ("image: {tag: x}", "chart 1.0.0")])
def test_secret_values_by_url_hide_a_tag_only_if_they_may_set_it(tmp_path, secret, version):
    url = "secrets://https://raw.githubusercontent.com/me/home/main/secrets/notes.yaml"
    source = {"repoURL": "https://c.test", "chart": "grafana", "targetRevision": "1.0.0"}
    source["helm"] = {"valueFiles": ["$own/values/notes.yaml", url]}
    sources = [source, {"repoURL": "https://github.com/me/home", "ref": "own"}]
    notes = thing("argoproj.io/v1alpha1", "Application", "argocd/grafana") | {"spec": {"sources": sources}}
    files = {
        "argo/notes.yaml": dump_yaml(notes),
        "values/notes.yaml": "image: {repository: grafana/grafana, tag: 2.0.1}",
        "secrets/notes.yaml": secret,
    }
    assert name_with_version(applications(read_files(tmp_path, files))) == [("grafana", version)]


def test_a_custom_resource_beside_its_operator_keeps_its_software(declare):
    cache = thing("dragonflydb.io/v1alpha1", "Dragonfly", "web/cache")
    listed = declare(dragonfly=[cache], operators=of_chart("dragonfly-operator"))
    assert listed[0].software.id == "dragonfly"


def test_a_template_that_fails_loses_no_volume_of_the_same_size(tmp_path):
    claim = thing("v1", "PersistentVolumeClaim", "web/media") | {"spec": request(2)}
    files = {
        "shop/Chart.yaml": "name: shop",
        "shop/values.yaml": "persistence: {data: {size: 2Gi}, media: {size: 2Gi}}",
        "shop/templates/media.yaml": dump_yaml(claim),
        "shop/templates/data.yaml": '{{ include "library.claim" . }}',
    }
    (shop,) = applications(read_files(tmp_path, files))
    assert sorted(claim.name for claim in shop.claims) == ["media", "shop-data"]


@pytest.mark.parametrize(("number", "version"), [("0.1.0", "tag 0123abc"), ("2.3.0", "chart 2.3.0")])
def test_the_version_that_helm_gives_a_new_chart_is_none(tmp_path, number, version):
    files = {
        "shop/Chart.yaml": f"{{name: shop, version: {number}}}",
        "shop/templates/all.yaml": dump_documents(program("web/shop", "shop:0123abc")),
        "wiki.yaml": application("wiki", of_chart("wiki", "0.1.0")),
    }
    assert list(map(label_version, applications(read_files(tmp_path, files)))) == [version, "chart 0.1.0"]


def test_the_older_annotation_names_the_class_of_a_claim(declare):
    older = {"volume.beta.kubernetes.io/storage-class": "nfs"}
    claim = thing("v1", "PersistentVolumeClaim", "web/files", request(1), annotations=older)
    (notes,) = declare(notes=[*program("web/notes", "notes:1"), claim])
    assert [one.storage_class for one in (*notes.claims, *read_objects([claim]).volume_claims.known)] == ["nfs", "nfs"]


def list_classes(folder, others):
    """Return the classes of a claim that has a default, if variables come from the Secret `vars`."""
    claim = thing("v1", "PersistentVolumeClaim", "web/files", {"storageClassName": "${CLASS:=fast}"})
    files = {
        "ks.yaml": kustomization("notes", "./notes", "  postBuild: {substituteFrom: [{kind: Secret, name: vars}]}"),
        "notes/all.yaml": dump_documents([*program("web/notes", "notes:1"), claim]),
    }
    (notes,) = applications(read_files(folder, files | others))
    return [one.storage_class for one in notes.claims]


@pytest.mark.parametrize(
    ("secret", "classes"),
    [
        ({"stringData": {"DOMAIN": "ENC[x]"}, "sops": {"mac": "ENC[x]"}}, ["fast"]),
        ({"data": {"CLASS": "ENC[x]"}, "sops": {"mac": "ENC[x]"}}, ["${CLASS}"]),
        ({"stringData": {"DOMAIN": "change me"}}, ["${CLASS:=fast}"]),
    ],
)
def test_a_default_holds_if_the_encrypted_secret_lacks_the_variable(tmp_path, secret, classes):
    files = {"vars.yaml": dump_yaml(thing("v1", "Secret", "flux-system/vars") | secret)}
    assert list_classes(tmp_path, files) == classes


def test_names_that_tell_nothing_give_way(tmp_path):
    unnamed = {"app.kubernetes.io/instance": "release-name", "app.kubernetes.io/name": "wiki"}
    shared = [thing("monitoring.coreos.com/v1", "Alertmanager", "web/main")]
    shared += program("web/release-name-wiki", "wiki:1", labels=unnamed)
    shop = [*program("shop/app", "acme/app:2"), *program("shop/rabbitmq", "rabbitmq:3")]
    files = {"ks.yaml": kustomization("apps", "./apps"), "apps/all.yaml": dump_documents(shared)}
    listed = applications(read_files(tmp_path, files | {"apps/shop/all.yaml": dump_documents(shop)}))
    assert {one.name: one.version for one in listed} == {"alertmanager": "", "shop": "2", "wiki": "1"}


@pytest.mark.parametrize(("image", "version"), [("acme/shipper:2", ""), ("acme/trail-api:2", "2")])
def test_an_image_beside_a_known_product_gives_the_version_only_by_its_name(declare, image, version):
    (trail,) = declare(trail=[*program("web/one", image), *program("web/two", "fluent/fluent-bit:4")])
    assert trail.version == version


def test_a_patch_adds_to_the_variables_of_an_encrypted_secret(tmp_path):
    secret = thing("v1", "Secret", "flux-system/vars") | {"sops": {"mac": "ENC[x]"}}
    files = {
        "ks-vars.yaml": kustomization("vars", "./vars"),
        "vars/kustomization.yaml": "{resources: [vars.yaml], patches: [{path: more.yaml}]}",
        "vars/vars.yaml": dump_yaml(secret | {"stringData": {"CLASS": "ENC[x]"}}),
        "vars/more.yaml": dump_yaml(secret | {"stringData": {"DOMAIN": "ENC[x]"}}),
    }
    assert list_classes(tmp_path, files) == ["${CLASS}"]


@pytest.mark.parametrize(
    ("target", "storage_class"),
    [
        ({"template": {"data": {"DOMAIN": "{{ .domain }}"}}}, "fast"),
        ({"template": {"data": {"CLASS": "{{ .class }}"}}}, "${CLASS}"),
        ({"template": {"data": {"DOMAIN": "{{ .domain }}"}, "mergePolicy": "Merge"}}, "${CLASS:=fast}"),
        ({"template": {"data": {"DOMAIN": "{{ .domain }}"}}, "creationPolicy": "Merge"}, "${CLASS:=fast}"),
        ({"template": {"data": {"DOMAIN": "{{ .domain }}"}}, "name": "other"}, "${CLASS:=fast}"),
        ({"template": {"data": {"DOMAIN": "{{ .domain }}"}}, "creationPolicy": "None"}, "${CLASS:=fast}"),
        ({}, "${CLASS:=fast}"),
    ],
)
def test_a_default_holds_if_an_external_secrets_template_lacks_the_variable(tmp_path, target, storage_class):
    maker = thing("external-secrets.io/v1", "ExternalSecret", "flux-system/vars", {"target": target})
    files = {"a-ks.yaml": kustomization("a-vars", "./vars"), "vars/vars.yaml": dump_yaml(maker)}
    assert list_classes(tmp_path, files) == [storage_class]


@pytest.mark.parametrize("pull_charts", [False, True])
def test_a_chart_in_its_makers_git_repository_has_the_version_of_the_tag(tmp_path, pull_charts):
    name = "local-path-provisioner"
    source = {"url": f"https://github.com/rancher/{name}", "ref": {"tag": "v0.0.31"}}
    chart = {"chart": f"deploy/chart/{name}", "sourceRef": {"kind": "GitRepository", "name": name}}
    objects = [
        thing("source.toolkit.fluxcd.io/v1", "GitRepository", f"storage/{name}", source),
        thing("helm.toolkit.fluxcd.io/v2", "HelmRelease", f"storage/{name}", {"chart": {"spec": chart}}),
    ]
    write(tmp_path, {"storage/all.yaml": dump_documents(objects)})
    (release,) = read(GitopsSettings(url=str(tmp_path), pull_charts=pull_charts), None).declared
    assert release.main_tag == "v0.0.31"


@pytest.mark.parametrize(("loaders", "users"), [(2, 2), (6, 0)])
def test_a_config_map_that_many_load_does_not_tell_who_uses_an_address(declare, loaders, users):
    declared = declare(
        **{f"notes{number}": with_values("envFrom: [{configMapRef: {name: shared}}]") for number in range(loaders)},
        wiki=program("web/wiki", "wiki:1"),
        settings=[thing("v1", "ConfigMap", "/shared") | {"data": {"WIKI_URL": "http://wiki"}}],
    )
    assert sum(bool(each.declared.application.connections) for each in declared) == users


@pytest.mark.parametrize(
    ("hook", "images"),
    [
        *((hook, set()) for hook in ("test", "test-success", "test-failure", " Test ", "test, test-success")),
        ("post-install, test", {"busybox"}),
    ],
)
def test_a_test_hook_is_no_part_of_an_application(tmp_path, hook, images):
    pod = thing("v1", "Pod", "web/test", {"containers": [{"image": "busybox"}]}, annotations={"helm.sh/hook": hook})
    files = {
        "shop/Chart.yaml": "{name: shop, version: 1.0.0}",
        "shop/templates/all.yaml": dump_documents([thing("v1", "Service", "web/shop"), pod]),
        "shop.yaml": application("shop", in_folder("shop")),
    }
    (shop,) = read_files(tmp_path, files).declared_applications.known
    assert set(shop.images) == images


@pytest.mark.parametrize(
    ("beside", "namespace"),
    [
        ([thing("v1", "ConfigMap", f"default/{name}") for name in "abc"], "kube-system"),
        (program("own/a", "a:1"), "own"),
    ],
)
def test_an_application_is_where_its_pods_run_also_if_an_unrendered_chart_has_them(tmp_path, beside, namespace):
    chart = {"name": "cilium", "repo": "https://charts.example.org", "version": "1.19.0", "namespace": "kube-system"}
    files = {
        "cilium/kustomization.yaml": dump_yaml({"resources": ["beside.yaml"], "helmCharts": [chart]}),
        "cilium/beside.yaml": dump_documents(beside),
        "cilium.yaml": application("cilium", in_folder("cilium")),
    }
    (cilium,) = read_files(tmp_path, files).declared_applications.known
    assert cilium.runs_in == namespace


def test_a_chart_without_a_namespace_keeps_its_application_in_the_destination(tmp_path):
    charts = [
        {"name": name, "repo": "https://charts.example.org", "version": "1.0.0"} for name in ("photos", "exporter")
    ]
    charts[1]["namespace"] = "monitoring"
    files = {"photos/kustomization.yaml": dump_yaml({"helmCharts": charts, "resources": ["beside.yaml"]})}
    files["photos/beside.yaml"] = dump_yaml(thing("v1", "ConfigMap", "default/beside"))
    files["photos.yaml"] = application("photos", in_folder("photos"))
    (photos,) = read_files(tmp_path, files).declared_applications.known
    assert (bool(photos.namespace), photos.runs_in) == (True, "")


def test_an_encrypted_variable_of_a_config_map_keeps_its_name(tmp_path):
    variables = thing("v1", "ConfigMap", "flux-system/vars") | {"data": {"DOMAIN": "ENC[x]"}, "sops": {"mac": "ENC[x]"}}
    web = thing("networking.k8s.io/v1", "Ingress", "web/plex", {"rules": [{"host": "plex.${DOMAIN}"}]})
    files = {
        "ks.yaml": kustomization("plex", "./plex", "  postBuild: {substituteFrom: [{kind: ConfigMap, name: vars}]}"),
        "vars.yaml": dump_yaml(variables),
        "plex/all.yaml": dump_documents([*program("web/plex", "plex:1"), web]),
    }
    (plex,) = read_files(tmp_path, files).declared_applications.known
    assert [way_in.hosts for way_in in plex.routes] == [("plex.${DOMAIN}",)]
