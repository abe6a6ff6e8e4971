"""Edges that only Git shows."""

import pytest
import yaml

from kubefolio.model.applications import applications
from kubefolio.sources.gitops.files.settings import GitopsSettings
from kubefolio.sources.gitops.reader import read
from tests.model.dependencies.worlds import application, edges, manifest, read_folders, read_repository, route
from tests.model.manifests import thing
from tests.sources.gitops import test_storage
from tests.sources.gitops.conftest import write
from tests.sources.gitops.manifests import URL

GUARDED = route("shop/wiki", "wiki.example.com")
GUARDED["spec"]["rules"][0]["filters"] = [{"type": "ExternalAuth", "externalAuth": {"backendRef": {"name": "store"}}}]
USES = {("wiki", "store", "application")}


def object_store(**configuration):
    return manifest("barmancloud.cnpg.io/v1", "ObjectStore", "shop/wiki", spec={"configuration": configuration})


@pytest.mark.parametrize(
    ("settings", "expected"),
    [
        (manifest("v1", "ConfigMap", "shop/wiki", data={"a.yml": "a: b\n" * 2000 + "url: http://store"}), USES),
        (object_store(endpointURL="http://store:9000"), USES),
        (object_store(destinationPath="s3://store/wiki"), set()),
        (GUARDED, {("wiki", "store", "sign-in")}),
    ],
    ids=["long file", "endpoint", "bucket", "filter"],
)
def test_settings_beside_a_workload_name_what_it_uses(tmp_path, settings, expected):
    facts = read_repository(tmp_path, [*application("shop/wiki"), settings], application("shop/store"))
    assert edges(facts) == expected


def config(**settings):
    return manifest("v1", "ConfigMap", "shop/wiki", data={"a.yml": yaml.safe_dump(settings)})


UP = ["[STATUS] == 200"]
"""A file that has it twice gets an alias."""


def custom(kind, **spec):
    return manifest("example.org/v1", kind, "shop/wiki", spec=spec)


@pytest.mark.parametrize(
    ("settings", "is_used"),
    [
        (config(url="https://store.example.com/loki/api/v1/push"), True),
        (config(url="https://store.example.com"), False),
        (config(url="https://store.example.com/api/auth/callback"), False),
        (config(url="https://store.example.com/apis-for-all"), False),
        (config(icon_url="https://store.example.com/api/icon"), False),
        (config(homepage_url="https://store.example.com"), False),
        (config(api_url="https://other.example.com/me@store.example.com"), False),
        (config(s3_endpoint="store.example.com"), True),
        (config(s3_endpoint="store.example.com:9000"), False),
        (manifest("v1", "ConfigMap", "shop/wiki", data={"repository.config": '"hostname": "store",'}), False),
        (manifest("v1", "ConfigMap", "shop/wiki", data={"other.config": '"hostname": "store",'}), True),
        (manifest("v1", "ConfigMap", "shop/wiki", data={"README.md": "Try http://store.shop.svc first."}), False),
        (config(host="store.example.com"), False),
        (manifest("v1", "ConfigMap", "shop/wiki", data={"Corefile": "  rewrite name a.test store.shop.svc"}), False),
        (manifest("v1", "ConfigMap", "shop/wiki", data={"Corefile": 'answer "a IN CNAME store.shop.svc"'}), False),
        (custom("Server", image="a:1", plugins=[{"name": "rewrite", "parameters": "name a store.shop.svc"}]), False),
        (custom("Server", image="a:1", plugins=[{"name": "grpc", "parameters": ". store.shop.svc"}]), True),
        (config(receivers={"httpcheck/all": {"targets": [{"endpoint": "https://store.example.com"}]}}), False),
        (config(jobs=[{"job_name": "a", "static_configs": [{"targets": ["store:9090"]}]}]), False),
        (config(scrape_configs=[{"job_name": "a"}], alerting={"static_configs": [{"targets": ["store:9093"]}]}), True),
        (config(serviceMonitor={"targets": [{"url": "http://store"}]}, a={"enabled": False}), False),
        (config(endpoints=[{"url": "http://store", "conditions": UP}, {"conditions": UP}]), False),
        (config(endpoints=[{"conditions": UP}, {"conditions": UP}], alerting={"url": "http://store"}), True),
        (manifest("v1", "ConfigMap", "shop/wiki", data={"a.alloy": '{"__address__" = "store.shop.svc:80"}'}), False),
        (custom("Server", image="a:1", datasource={"url": "https://store.example.com"}), True),
        (custom("Server", image="a:1", links=[{"url": "https://store.example.com"}]), False),
        (custom("ScaledObject", triggers=[{"metadata": {"serverAddress": "http://store:9090"}}]), True),
        (custom("VaultConnection", address="http://store:8200"), True),
        (custom("Forwarder", outputs=[{"url": "http://store.shop.svc:9000"}]), True),
        (custom("Forwarder", outputs=[{"url": "http://store:9000"}]), False),
        (custom("Probe", prober={"url": "store.shop.svc:9115"}), False),
        (custom("EgressPolicy", host="store.shop.svc"), False),
        (manifest("networking.istio.io/v1", "Sidecar", "shop/wiki", spec={"host": "store.shop.svc"}), False),
        (custom("StoreBucket", clusterRef={"name": "store"}), True),
        (custom("StoreBackup", clusterRef={"name": "store"}), False),
        (config(script="wait-for store:9000 && start"), True),
        (config(script='until wait-for store:9000; do echo "it is down"; done'), True),
        (config(script='echo "the old one was store:9000"'), False),
        (config(note="Before the move it ran as store:9000 here"), False),
        (config(NEXTAUTH_URL="https://store.example.com"), False),
        (config(AUTH_URL="https://store.example.com/api/auth"), False),
        (config(script="git clone --depth 1 https://store.example.com/a/b.git"), True),
        (config(script="git clone $URL && echo https://store.example.com"), False),
        (config(PW_BASE_URL="https://store.example.com"), True),
        (config(EDITOR_BASE_URL="https://store.example.com"), False),
        (config(script="run mirror/store:2024"), False),
        (config(script="chown -R store:999 /data"), False),
        (config(OIDC_PROVIDER_ICON_URL="https://store.example.com/a.png"), False),
        (custom("Server", image="a:1", issuer={"server": "https://store.example.com/acme"}), False),
        (custom("Mapping", service="store.shop.svc:80"), False),
        (custom("LoginClient", adminUrl="http://store.shop.svc"), False),
        (config(script="SERVER=${SERVER:-store.shop.svc}"), True),
        (config(script="aws s3 --endpoint-url https://store.example.com ls"), True),
        (config(RESTIC_REPOSITORY="s3:https://store.example.com/wiki"), True),
        (config(s3Url="https://store.example.com"), True),
        (config(MINIO_HOST="https://store.example.com"), True),
        (custom("SecretStore", vault={"server": "https://store.example.com"}), True),
        (config(internal_host="http://store"), False),  # what authentik guards
        (custom("Middleware", plugin={"wake": {"wakeUrl": "http://store:9090"}}), True),
        (custom("Middleware", redirectRegex={"replacement": "http://store:9090"}), False),
        (manifest("v1", "Service", "shop/a", spec={"type": "ExternalName", "externalName": "store.shop.svc"}), True),
    ],
)
def test_what_is_called_counts_and_a_link_does_not(tmp_path, settings, is_used):
    store = [*application("shop/store"), route("shop/store", "store.example.com")]
    facts = read_repository(tmp_path, [*application("shop/wiki"), settings], store)
    assert edges(facts) == (USES if is_used else set())


@pytest.mark.parametrize(
    ("settings", "routes", "expected"),
    [
        ({"BROKER": "mqtt://mqtt.${DOMAIN}:1883"}, [], USES),
        ({"MQTT_HOST": "mqtt.${DOMAIN}"}, [], USES),
        ({"MQTT_HOST": "mqtt.${OTHER}"}, [], set()),
        ({"HOST": "mqtt.${DOMAIN}"}, [route("shop/wiki", "mqtt.${DOMAIN}")], set()),
    ],
)
def test_the_host_of_a_load_balancer_leads_to_its_application(tmp_path, settings, routes, expected):
    workload, service = application("data/store")
    service["spec"]["type"] = "LoadBalancer"
    service["metadata"]["annotations"] = {"external-dns.alpha.kubernetes.io/hostname": "mqtt.${DOMAIN}"}
    facts = read_repository(tmp_path, [*application("shop/wiki", **settings), *routes], [workload, service])
    assert edges(facts) == expected


@pytest.mark.parametrize(
    ("settings", "image", "is_used"),
    [
        (config(broker="mqtt://192.0.2.7:1883"), "example/store:1", True),
        (config(MQTT_HOST="192.0.2.7"), "example/store:1", True),
        (config(api_url="http://192.0.2.7:9093"), "example/store:1", True),
        (custom("Server", image="a:1", plugins=[{"name": "forward", "parameters": ". 192.0.2.7"}]), "a/store:1", True),
        (config(url="http://192.0.2.7:8080"), "example/store:1", False),
        (config(MQTT_HOST="192.0.2.70"), "example/store:1", False),
        (config(MQTT_HOST="192.0.2.7"), "traefik:3.5", False),
    ],
)
def test_the_address_of_a_load_balancer_leads_to_its_application(tmp_path, settings, image, is_used):
    workload, service = application("data/store", {"image": image})
    service["spec"] |= {"type": "LoadBalancer", "loadBalancerIP": "192.0.2.7"}
    facts = read_repository(tmp_path, [*application("shop/wiki"), settings], [workload, service])
    assert edges(facts) == (USES if is_used else set())


def test_an_address_that_a_proxy_shares_leads_to_no_application(tmp_path):
    servers = [application("data/store"), application("net/proxy", {"image": "traefik:3.5"})]
    for _, service in servers:
        service["spec"] |= {"type": "LoadBalancer", "loadBalancerIP": "192.0.2.7"}
    assert not edges(read_repository(tmp_path, application("shop/wiki", HOST="192.0.2.7"), *servers))


@pytest.mark.parametrize(
    ("kind", "service", "is_used"),
    [
        ("SearchCluster", "main-http", True),
        ("SearchCluster", "search-main", True),
        ("SearchCluster", "old-search-main", False),
        ("SearchIndex", "main-http", False),
        ("VaultAuth", "main-http", False),
        ("VMAuth", "vmauth-main", True),
    ],
)
def test_a_service_leads_to_the_custom_resource_that_it_is_named_after(tmp_path, kind, service, is_used):
    store = [*application("data/store"), manifest("example.org/v1", kind, "data/main", spec={})]
    facts = read_repository(tmp_path, application("shop/wiki", URL=f"http://{service}.data"), store)
    assert edges(facts) == (USES if is_used else set())


@pytest.mark.parametrize(("servers", "expected"), [(["store"], USES), (["store", "other"], set())])
def test_a_composition_tells_the_server_of_its_kind(tmp_path, servers, expected):
    composite = {"apiVersion": "example.org/v1", "kind": "XLedger"}
    applications = [[*application("shop/wiki"), custom("Ledger")]]
    for name in servers:
        spec = {"compositeTypeRef": composite, "details": [{"name": "DB_HOST", "value": f"{name}.data.svc"}]}
        composition = manifest("apiextensions.crossplane.io/v1", "Composition", name, spec=spec)
        applications.append([*application(f"data/{name}"), composition])
    assert edges(read_repository(tmp_path, *applications)) == expected


def test_a_bucket_leads_to_the_driver_of_its_class(tmp_path):
    wiki = [*application("shop/wiki"), custom("ObjectBucketClaim", storageClassName="ceph-bucket")]
    facts = read_repository(tmp_path, wiki, [helm_release("data/store", "rook-ceph-cluster", toolbox={})])
    assert {(user, used) for user, used, _ in edges(facts)} == {("wiki", "store")}


def test_a_config_map_belongs_to_the_application_that_mounts_it(tmp_path):
    workload, service = application("shop/wiki")
    workload["spec"]["template"]["spec"]["volumes"] = [{"name": "a", "configMap": {"name": "blog-links"}}]
    links = manifest("v1", "ConfigMap", "shop/blog-links", data={"a.yml": "url: http://store"})
    routes = [route("shop/wiki", "wiki.example.com"), route("shop/blog", "blog.example.com")]
    together = [manifest("v1", "Namespace", "apps"), workload, service, *application("shop/blog"), links, *routes]
    assert edges(read_repository(tmp_path, together, application("shop/store"))) == USES


def test_sign_in_says_more_than_the_providers_database(tmp_path):
    wiki = application("shop/wiki", OIDC_ISSUER="http://login.data", DB_HOST="main-rw.data")
    login = application("data/login", DB_HOST="main-rw")
    assert edges(read_repository(tmp_path, wiki, [*login, postgres()])) == {("wiki", "login", "sign-in")}


def postgres(**spec):
    return manifest("postgresql.cnpg.io/v1", "Cluster", "data/main", spec={"instances": 1, **spec})


REFLECTOR = "reflector.v1.k8s.emberstack.com"
REFLECTED = postgres(inheritedMetadata={"annotations": {f"{REFLECTOR}/reflection-auto-enabled": "true"}})
DATABASE = manifest("postgresql.cnpg.io/v1", "Database", "data/wiki", spec={"cluster": {"name": "main"}})
CRUNCHY = manifest("postgres-operator.crunchydata.com/v1beta1", "PostgresCluster", "data/main", spec={})
ZALANDO = manifest("acid.zalan.do/v1", "postgresql", "data/main", spec={})
MARIADB = manifest("k8s.mariadb.com/v1alpha1", "MariaDB", "data/main", spec={})


def copy(mark):
    return thing("v1", "Secret", "shop/copy", annotations={mark: "data/main-app"})


def maria_database(**server):
    reference = {"name": "main", "namespace": "data", **server}
    return manifest("k8s.mariadb.com/v1alpha1", "Database", "shop/wiki", spec={"mariaDbRef": reference})


@pytest.mark.parametrize(
    ("namespace", "secret", "beside", "server", "is_used"),
    [
        ("shop", "main-app", [], REFLECTED, True),
        ("shop", "main-app", [], postgres(), False),
        ("shop", "copy", [copy(f"{REFLECTOR}/reflects")], postgres(), True),
        ("shop", "copy", [copy("replicator.v1.mittwald.de/replicate-from")], postgres(), True),
        ("shop", "other", [maria_database()], MARIADB, True),
        ("shop", "other", [maria_database(kind="ExternalMariaDB")], MARIADB, False),
        ("data", "other", [DATABASE], postgres(), True),
        ("data", "main-pguser-wiki-app", [], CRUNCHY, True),
        ("data", "wiki.main.credentials.postgresql.acid.zalan.do", [], ZALANDO, True),
    ],
)
def test_a_secret_or_an_object_leads_to_the_database(tmp_path, namespace, secret, beside, server, is_used):
    wiki = application(f"{namespace}/wiki", {"envFrom": [{"secretRef": {"name": secret}}]})
    facts = read_repository(tmp_path, [*wiki, *beside], [server])
    assert edges(facts) == ({("wiki", "main", "database")} if is_used else set())


def helm_release(place, chart, **values):
    spec = {"chart": {"spec": {"chart": chart, "sourceRef": {"kind": "HelmRepository", "name": "charts"}}}}
    return manifest("helm.toolkit.fluxcd.io/v2", "HelmRelease", place, spec={**spec, "values": values})


@pytest.mark.parametrize(("kind", "expected"), [("secret", {("dump", "main", "database")}), ("configMap", set())])
def test_a_mounted_secret_leads_to_the_database(tmp_path, kind, expected):
    dump = helm_release("data/dump", "app-template", persistence={"login": {"type": kind, "name": "main-app"}})
    assert edges(read_repository(tmp_path, [dump], [postgres()])) == expected


@pytest.mark.parametrize(("name", "is_used"), [("wiki-settings", False), ("redis-settings", True)])
def test_a_database_takes_no_secret_of_the_application_whose_folder_it_is_in(tmp_path, name, is_used):
    template = {"data": {"url": "http://store"}}
    secret = manifest(
        "external-secrets.io/v1", "ExternalSecret", f"shop/{name}", spec={"target": {"template": template}}
    )
    beside = [manifest("v1", "Namespace", "wiki"), helm_release("shop/redis", "redis"), secret]
    assert bool(edges(read_repository(tmp_path, beside, application("shop/store")))) is is_used


LABELLED = config(url="http://store")
LABELLED["metadata"]["labels"]["grafana_datasource"] = "1"


@pytest.mark.parametrize("source", [custom("GrafanaDatasource", datasource={"url": "http://store"}), LABELLED])
@pytest.mark.parametrize(("grafanas", "users"), [(["graphs"], ["graphs"]), (["graphs", "boards"], []), ([], [])])
def test_a_data_source_counts_for_the_only_grafana(tmp_path, source, grafanas, users):
    wiki = [*application("shop/wiki"), source]
    others = [application(f"{name}/{name}", {"image": "grafana/grafana:12.0.0"}) for name in grafanas]
    facts = read_repository(tmp_path, wiki, application("shop/store"), *others)
    assert edges(facts) == {(user, "store", "application") for user in users}


def external_secret(**target):
    template = {"data": {"URL": "http://store", "TOKEN": "{{ .token }}"}}
    return manifest(
        "external-secrets.io/v1", "ExternalSecret", "shop/wiki", spec={"target": target | {"template": template}}
    )


def secret_variable(key):
    return {"env": [{"name": key, "valueFrom": {"secretKeyRef": {"name": "wiki", "key": key}}}]}


@pytest.mark.parametrize(
    ("settings", "values", "is_used"),
    [
        (config(url="http://store"), {"extraMounts": [{"configMap": "wiki"}]}, True),
        (config(url="http://store"), {"volumes": [{"configMap": {"name": "wiki"}}]}, True),
        (config(url="http://store"), {"existingConfigYaml": "wiki"}, True),
        (config(url="http://store"), {"persistence": {"a": {"type": "configMap", "name": "wiki"}}}, True),
        (config(url="http://store"), {"extra": {"configMap": "wiki", "enabled": False}}, False),
        (config(url="http://store"), {"extra": {"volumes": [{"configMap": "wiki"}], "enabled": False}}, False),
        (config(url="http://store"), {"configMap": {"name": "wiki", "items": [{"key": "a.yml"}]}}, True),
        (config(url="http://store"), {"configMap": {"name": "wiki", "items": [{"key": "b.yml"}]}}, False),
        (config(url="http://store"), {}, False),
        (external_secret(), {"envFrom": [{"secretRef": {"name": "wiki"}}]}, True),
        (external_secret(name="other"), {"envFrom": [{"secretRef": {"name": "wiki"}}]}, False),
        (external_secret(), secret_variable("URL"), True),
        (external_secret(), secret_variable("TOKEN"), False),
    ],
)
def test_settings_count_for_the_pods_that_take_them_and_not_for_their_holder(tmp_path, settings, values, is_used):
    holder = [manifest("postgresql.cnpg.io/v1", "Cluster", "shop/wiki-db", spec={"instances": 1}), settings]
    facts = read_repository(tmp_path, holder, [helm_release("shop/wiki", "wiki", **values)], application("shop/store"))
    assert edges(facts) == (USES if is_used else set())


def authorization(provider, host):
    rules = [{"to": [{"operation": {"hosts": [host]}}]}]
    return custom("AuthorizationPolicy", action="CUSTOM", provider={"name": provider}, rules=rules)


@pytest.mark.parametrize(
    ("settings", "image", "is_used"),
    [
        (custom("PocketIDOIDCClient"), "ghcr.io/pocket-id/pocket-id:v1", True),
        (custom("PocketIDOIDCClient"), "mirror.example/authentik:1", False),
        (config(entries=[{"model": "authentik_providers_proxy.proxyprovider"}]), "mirror.example/authentik:1", True),
        (authorization("sso", "wiki.example.com"), "example/login:1", True),
        (authorization("sso", "other.example.com"), "example/login:1", False),
        (authorization("other", "wiki.example.com"), "example/login:1", False),
    ],
)
def test_an_object_beside_an_application_tells_its_sign_in(tmp_path, settings, image, is_used):
    providers = [{"name": "sso", "envoyExtAuthzHttp": {"service": "login.sso.svc.cluster.local"}}]
    mesh = manifest("install.istio.io/v1alpha1", "IstioOperator", "net/mesh")
    mesh["spec"] = {"meshConfig": {"extensionProviders": providers}}
    wiki = [*application("shop/wiki"), route("shop/wiki", "wiki.example.com"), settings]
    facts = read_repository(tmp_path, wiki, application("sso/login", {"image": image}), [mesh])
    assert edges(facts) == ({("wiki", "login", "sign-in")} if is_used else set())


def test_a_class_counts_in_a_folder_of_its_own_that_is_applied_by_hand(tmp_path):
    ingress = {"ingressClassName": "public", "defaultBackend": {"service": {"name": "wiki"}}}
    folders = {
        "wiki": [*application("shop/wiki"), manifest("networking.k8s.io/v1", "Ingress", "shop/wiki", spec=ingress)],
        "traefik": application("net/traefik", {"image": "traefik:3.5"}),
        "classes": [manifest("networking.k8s.io/v1", "IngressClass", "public", spec={"controller": "traefik.io/a"})],
    }
    for name, objects in folders.items():
        write(tmp_path / name, {"kustomization.yaml": "resources: [a.yaml]", "a.yaml": yaml.safe_dump_all(objects)})
    facts = read(GitopsSettings(url=str(tmp_path)), None)
    assert [(user.name, used.name) for user in facts.declared for used in user.connections] == [("wiki", "traefik")]


def test_a_name_is_looked_up_in_its_own_remote_cluster(tmp_path):
    def release(name, chart, server):
        helm = {"releaseName": chart, "valuesObject": {"endpoint": "minio:9000"}}
        source = {"repoURL": "https://charts.example", "chart": chart, "helm": helm}
        destination = {"server": f"https://{server}.planted.example", "namespace": "data"}
        return thing(
            "argoproj.io/v1alpha1", "Application", f"argocd/{name}", {"source": source, "destination": destination}
        )

    releases = [release("east", "minio", "a"), release("west", "minio", "b"), release("loki", "loki", "b")]
    facts = test_storage.read_repository(tmp_path, releases)
    assert {(user, used) for user, used, _ in edges(facts)} == {("loki", "west")}
    assert "planted" not in repr(facts)


def test_a_workload_without_a_namespace_runs_in_the_destination_and_not_beside_its_route(tmp_path):
    source = {"repoURL": URL, "path": "wiki"}
    root = thing("argoproj.io/v1alpha1", "Application", "argocd/wiki", {"source": source})
    root["spec"]["destination"] = {"name": "in-cluster", "namespace": "shop"}
    objects = [*application("wiki"), route("edge/wiki", "wiki.example.com")]
    write(tmp_path, {"root.yaml": yaml.safe_dump(root), "wiki/all.yaml": yaml.safe_dump_all(objects)})
    facts = read(GitopsSettings(url=str(tmp_path)), None)
    assert [wiki.runs_in or wiki.namespace for wiki in facts.declared] == ["shop"]


def test_an_older_data_source_counts_for_grafana(tmp_path):
    source = custom("GrafanaDataSource", datasources=[{"url": "http://store"}])
    facts = read_repository(tmp_path, [helm_release("shop/grafana", "grafana")], [*application("shop/store"), source])
    assert edges(facts) == {("grafana", "store", "application")}


@pytest.mark.parametrize(("variable", "is_used"), [("GITEA__DATABASE__HOST", False), ("DATABASE_HOST", True)])
def test_taking_a_whole_secret_does_not_make_its_owners_database_ones_own(tmp_path, variable, is_used):
    spec = {"target": {"template": {"data": {variable: "main-rw.data.svc"}}}}
    secret = manifest("external-secrets.io/v1", "ExternalSecret", "shop/gitea", spec=spec)
    bot = application("shop/bot", {"envFrom": [{"secretRef": {"name": "gitea"}}]})
    facts = read_repository(tmp_path, [helm_release("shop/gitea", "gitea"), secret], bot, [postgres()])
    assert {user for user, _, _ in edges(facts)} == ({"gitea", "bot"} if is_used else {"gitea"})


@pytest.mark.parametrize(("enabled", "is_used"), [("true", True), ("false", False)])
def test_settings_that_are_turned_off_do_not_count_for_the_pod_that_takes_them(tmp_path, enabled, is_used):
    settings = manifest("v1", "ConfigMap", "shop/search", data={"enabled": enabled, "url": "http://store"})
    wiki = application("shop/wiki", {"envFrom": [{"configMapRef": {"name": "search"}}]})
    facts = read_repository(tmp_path, [*wiki, settings], application("shop/store"))
    assert edges(facts) == (USES if is_used else set())


@pytest.mark.parametrize(("declarer", "used"), [("wiki-worker", "wiki-cache"), ("wiki", "wiki")])
def test_a_worker_is_not_the_cache_that_it_declares(tmp_path, declarer, used):
    cache = manifest("dragonflydb.io/v1alpha1", "Dragonfly", "shop/wiki-cache", spec={})
    web = application("shop/front", CACHE_HOST="wiki-cache")
    facts = read_repository(tmp_path, [helm_release(f"shop/{declarer}", "app-template"), cache], web)
    assert edges(facts) == {("front", used, "cache")}


@pytest.mark.parametrize(("word", "is_used"), [("eventsource", True), ("es", True), ("old", False)])
def test_only_the_kind_may_precede_a_custom_resources_name(tmp_path, word, is_used):
    store = [*application("shop/store"), manifest("example.org/v1", "EventSource", "shop/hooks", spec={})]
    facts = read_repository(tmp_path, application("shop/wiki", URL=f"http://{word}-hooks"), store)
    assert edges(facts) == (USES if is_used else set())


@pytest.mark.parametrize(
    ("group", "kind", "is_used"),
    [
        ("access.strimzi.io", "KafkaAccess", True),
        ("example.org", "KafkaAccess", False),
        ("strimzi.io", "Backup", False),
    ],
)
def test_a_custom_resource_names_a_server_of_the_same_maker(tmp_path, group, kind, is_used):
    access = manifest(f"{group}/v1", kind, "shop/wiki", spec={"kafka": {"name": "store", "namespace": "data"}})
    kafka = manifest("kafka.strimzi.io/v1beta2", "Kafka", "data/store", spec={})
    facts = read_repository(tmp_path, [*application("shop/wiki"), access], [kafka])
    assert edges(facts) == (USES if is_used else set())


@pytest.mark.parametrize(("target", "is_used"), [("wiki", True), ("other", False)])
def test_a_traffic_policy_leads_to_the_service_of_its_extension(tmp_path, target, is_used):
    targets = [{"kind": "HTTPRoute", "name": target}]
    policy = custom("TrafficPolicy", targetRefs=targets, extAuth={"extensionRef": {"name": "sso", "namespace": "id"}})
    spec = {"extAuth": {"httpService": {"backendRef": {"name": "store"}}}}
    store = [*application("id/store"), manifest("gateway.kgateway.dev/v1", "GatewayExtension", "id/sso", spec=spec)]
    facts = read_repository(tmp_path, [*application("shop/wiki"), route("shop/wiki", "a.example.com"), policy], store)
    assert edges(facts) == ({("wiki", "store", "sign-in")} if is_used else set())


def middleware(**spec):
    return manifest("traefik.io/v1alpha1", "Middleware", "shop/check", spec=spec)


@pytest.mark.parametrize("spec", [{"plugin": {"a": {"host": "store"}}}, {"forwardAuth": {"address": "http://store"}}])
@pytest.mark.parametrize(
    "values",
    [
        {"ports": {"web": {"http": {"middlewares": ["shop-check@kubernetescrd"]}}}},
        {"additionalArguments": ["--entryPoints.web.http.middlewares=a@file,shop-check@kubernetescrd"]},
        {"additionalArguments": ["--entryPoints.web.http.middlewares=shop_check@kubernetescrd"]},
    ],
)
def test_traefik_uses_what_the_middlewares_of_its_entry_points_call(tmp_path, values, spec):
    proxy = helm_release("edge/traefik", "traefik", **values)
    facts = read_repository(tmp_path, [proxy], [*application("shop/store"), middleware(**spec)])
    assert edges(facts) == {("traefik", "store", "application")}


def test_of_two_middlewares_with_one_name_the_nearest_counts(tmp_path):
    rules = [{"match": "Host(`a.example.com`)", "services": [{"name": "wiki"}], "middlewares": [{"name": "check"}]}]
    guarded = manifest("traefik.io/v1alpha1", "IngressRoute", "shop/wiki", spec={"routes": rules})
    folders = {"one/wiki": [*application("shop/wiki"), guarded]}
    for folder, name in (("one/store", "store"), ("two/login", "login")):
        folders[folder] = [*application(f"shop/{name}"), middleware(forwardAuth={"address": f"http://{name}"})]
    assert {used for _, used, kind in edges(read_folders(tmp_path, folders)) if kind == "sign-in"} == {"one-store"}


@pytest.mark.parametrize(
    ("plugin", "sign_in", "is_used"),
    [
        ({"traefikoidc": {"providerURL": "https://id.example.com/realms/a"}}, "OIDC", True),
        ({"traefik-oidc-auth": {"Provider": {"Url": "https://id.example.com"}}}, "OIDC", True),
        ({"traefikoidc": {"providerURL": "urn:k8s:secret:store:url"}}, "OIDC", False),
        ({"traefikoidc": {"postLogoutRedirectURI": "https://id.example.com"}}, "OIDC", False),
        ({"traefikoidc": "${SETTINGS}"}, "", False),
        ({"theme": {"providerURL": "https://id.example.com"}}, "", False),
    ],
)
def test_a_plugin_for_oidc_is_a_sign_in_at_the_provider_that_its_url_names(tmp_path, plugin, sign_in, is_used):
    rules = [{"match": "Host(`a.example.com`)", "services": [{"name": "wiki"}], "middlewares": [{"name": "check"}]}]
    guarded = manifest("traefik.io/v1alpha1", "IngressRoute", "shop/wiki", spec={"routes": rules})
    store = [*application("shop/store"), route("shop/store", "id.example.com"), middleware(plugin=plugin)]
    facts = read_repository(tmp_path, [*application("shop/wiki"), guarded], store)
    assert edges(facts) - {("wiki", "traefik", "gateway")} == ({("wiki", "store", "sign-in")} if is_used else set())
    assert [way.sign_in for each in applications(facts) if each.name == "wiki" for way in each.ways] == [sign_in]
