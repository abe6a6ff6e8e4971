"""A rebuild names the Secrets that its start needs and none that an operator makes, from a cluster and from Git."""

import pytest
from msgspec.structs import replace

from benchmarks.facts import read_objects
from kubefolio.facts.merge import seen
from kubefolio.facts.snapshot import encode_snapshot
from kubefolio.model.dependencies.prerequisites import list_by_hand
from kubefolio.rendering.components.notice import PageOptions
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.pages.dependencies.view import build_pages
from kubefolio.rendering.pages.layout import render_page
from tests.comparisons import read_upstream_crds
from tests.model.dependencies.test_rebuild import order
from tests.model.dependencies.worlds import application, kustomization, manifest, read_repository, route
from tests.privacy import public
from tests.rendering.pages.rendered import read_texts
from tests.rendering.single_cluster import render
from tests.scenarios import without
from tests.yaml_text import dump_documents

ESO = "external-secrets.io/v1"
TOKEN = {"name": "strongbox-token", "namespace": "keys", "key": "token"}
OPERATOR = application("keys/external-secrets", {"image": "ghcr.io/external-secrets/external-secrets:v1.0.0"})


def store(place="strongbox", server="https://safe.example.org", token=TOKEN):
    kind = "SecretStore" if "/" in place else "ClusterSecretStore"
    return manifest(
        ESO, kind, place, spec={"provider": {"vault": {"server": server, "auth": {"tokenSecretRef": token}}}}
    )


def external(place, source="strongbox", kind="ClusterSecretStore"):
    return manifest(ESO, "ExternalSecret", place, spec={"secretStoreRef": {"kind": kind, "name": source}})


def using(place, *secrets, image="example/app:1.0", **variables):
    return application(
        place, {"image": image, "envFrom": [{"secretRef": {"name": name}} for name in secrets]}, **variables
    )


def vault(*secrets, **variables):
    return using("safe/vault", *secrets, image="hashicorp/vault:1.20.0", **variables)


def release(place, chart, **values):
    source = {"kind": "HelmRepository", "name": "charts"}
    spec = {"chart": {"spec": {"chart": chart, "sourceRef": source}}, "values": values}
    return [manifest("helm.toolkit.fluxcd.io/v2", "HelmRelease", place, spec=spec)]


WIKI = [*using("wiki/wiki", "wiki-login"), external("wiki/wiki-login")]


@pytest.fixture(params=["cluster", "git"])
def read(request, tmp_path):
    """Return a function that gives the facts of some applications, each a list of objects."""
    if request.param == "git":
        return lambda *applications: read_repository(tmp_path, *applications)
    return lambda *applications: read_objects([each for objects in applications for each in objects])


def by_hand(facts):
    return {f"{secret.namespace}/{secret.name}" for secret in list_by_hand(facts)}


def first_step(facts):
    world = PageData(facts, PageOptions(edition="private"))
    return read_texts(render_page(build_pages(world)[0], world).content, ".kf-rebuild li")[0]


def test_the_token_is_named_and_what_only_a_pod_uses_is_not(read):
    database = manifest("postgresql.cnpg.io/v1", "Cluster", "wiki/db")
    text = first_step(read([*OPERATOR, store()], WIKI, [*using("wiki/blog", "db-app", "who-knows"), database]))
    assert "ClusterSecretStore strongbox (safe.example.org, Secret keys/strongbox-token)" in text
    assert "has them: keys/strongbox-token (for a secret store) Any other" in text
    assert "db-app" not in text
    assert "who-knows" not in text


def fill(schema, path, selectors):
    """Return a value with every field of a schema. Note the paths that upstream describes as keys of Secrets."""
    if "items" in schema:
        return [fill(schema["items"], path, selectors)]
    fields = schema.get("properties")
    if not fields:
        return path
    described = fields.get("name", {}).get("description", "").lower()
    if "name of the secret" in described:
        selectors.add(f"{path}.name")
    return {name: fill(part, f"{path}.{name}", selectors) for name, part in fields.items()}


@pytest.mark.comparison
def test_every_provider_of_upstreams_definition_gives_its_secrets_and_nothing_else():
    (crd,) = (each for each in read_upstream_crds() if each["spec"]["names"]["kind"] == "ClusterSecretStore")
    for version in crd["spec"]["versions"]:
        schema = version["schema"]["openAPIV3Schema"]["properties"]["spec"]["properties"]["provider"]
        selectors = set()
        provider = fill(schema, "", selectors)
        facts = read_objects([manifest(ESO, "ClusterSecretStore", "all", spec={"provider": provider})])
        assert selectors
        assert {name for _, name in facts.cluster_secret_stores.known[0].logins} == selectors


def test_a_token_goes_where_its_store_looks_for_it(read):
    anywhere = {"name": "shared"}
    stores = [store(token=anywhere), store("team/own")]
    assert by_hand(read([*OPERATOR, *stores], WIKI)) == {"wiki/shared", "team/strongbox-token"}


def test_a_service_account_and_a_ca_are_no_tokens_and_a_url_keeps_only_its_host(read):
    settings = {
        "server": "https://ann:hunter2@safe.example.org:8200/s3cr3t?token=s3cr3t",
        "caProvider": {"type": "Secret", "name": "ca", "namespace": "keys", "key": "ca.crt"},
        "auth": {"kubernetes": {"serviceAccountRef": {"name": "eso", "namespace": "keys"}}},
    }
    facts = read([*OPERATOR, manifest(ESO, "ClusterSecretStore", "strongbox", spec={"provider": {"vault": settings}})])
    assert by_hand(facts) == set()
    assert "strongbox (safe.example.org)" in first_step(facts)
    assert not any(word in str(encode_snapshot(facts)) for word in ("hunter2", "s3cr3t"))


@pytest.mark.parametrize(
    ("makers", "expected"),
    [
        ([manifest("bitnami.com/v1alpha1", "SealedSecret", "keys/strongbox-token")], set()),
        ([manifest("cert-manager.io/v1", "Certificate", "keys/eso", spec={"secretName": "strongbox-token"})], set()),
        ([external("keys/strongbox-token")], {"keys/strongbox-token"}),
        ([external("keys/strongbox-token", "first"), store("first", token=TOKEN | {"name": "seed"})], {"keys/seed"}),
    ],
)
def test_a_token_is_only_created_by_hand_if_nothing_can_make_it_in_time(read, makers, expected):
    assert by_hand(read([*OPERATOR, store(), *makers], WIKI)) == expected


def test_a_token_that_git_has_encrypted_is_not_created_by_hand(tmp_path):
    secret = manifest("v1", "Secret", "keys/strongbox-token", data={"token": "ENC[x]"}, sops={"mac": "ENC[x]"})
    assert by_hand(read_repository(tmp_path, [*OPERATOR, store(), secret])) == set()


def test_a_servers_key_is_named_although_its_store_renews_it_but_not_what_operators_make(read):
    database = manifest("postgresql.cnpg.io/v1", "Cluster", "safe/db")
    tls = {"tls": [{"hosts": ["safe.example.org"], "secretName": "safe-tls"}]}
    ingress = manifest("networking.k8s.io/v1", "Ingress", "safe/vault", spec=tls)
    server = [*vault("unseal", "db-app", "safe-tls"), external("safe/unseal"), database, ingress]
    facts = read([*OPERATOR, store(server="http://vault.safe:8200")], server)
    assert by_hand(facts) == {"keys/strongbox-token", "safe/unseal"}


CONNECT = {"image": {"repository": "docker.io/1password/connect-api", "tag": "1.8.1"}}
CONNECT["envFrom"] = [{"secretRef": {"name": "{{ .Release.Name }}-login"}}]


@pytest.mark.parametrize(
    ("chart", "values", "names"),
    [
        ("connect", {}, ["op-credentials"]),
        ("connect", {"connect": {"credentialsName": "op"}, "operator": {"create": True}}, ["op", "onepassword-token"]),
        ("connect", {"connect": {"credentials_base64": "e30="}}, []),
        ("vault", {"server": {"extraSecretEnvironmentVars": [{"secretName": "kms"}]}}, ["kms"]),
        ("openbao", {"server": {"ingress": {"tls": [{"secretName": "tls"}]}}}, []),
        ("app-template", {"controllers": {"main": {"containers": {"api": CONNECT}}}}, ["keeper-login"]),
        ("argo-cd", {"repoServer": {"volumes": [{"secret": {"secretName": "age"}}]}}, ["age"]),
        ("external-secrets", {"extraObjects": [store("keys/own")]}, ["strongbox-token"]),
        ("gitea", {"server": {"secretName": "tls"}}, []),
    ],
)
def test_a_charts_values_name_its_credentials(tmp_path, chart, values, names):
    facts = read_repository(tmp_path, release("keys/keeper", chart, **values))
    assert by_hand(facts) == {f"keys/{name}" for name in names}


@pytest.mark.parametrize("is_live", [True, False])
def test_flux_needs_its_key_and_its_login_although_git_has_both(tmp_path, is_live):
    root = kustomization("flux-system")
    root["spec"] |= {"path": "./apps", "decryption": {"provider": "sops", "secretRef": {"name": "sops-age"}}}
    kept = [{"id": f"flux-system_{name}__Secret"} for name in ("sops-age", "deploy-key")]
    spec = {"secretRef": {"name": "deploy-key"}}
    source = manifest("source.toolkit.fluxcd.io/v1", "GitRepository", "flux-system/flux-system", spec=spec)
    if is_live:
        facts = read_objects([root | {"status": {"inventory": {"entries": kept}}}, source, *application("wiki/wiki")])
    else:
        secrets = [manifest("v1", "Secret", f"flux-system/{name}") for name in ("sops-age", "deploy-key")]
        (tmp_path / "apps").mkdir()
        (tmp_path / "apps/all.yaml").write_text(dump_documents([root, source, *secrets, *application("wiki/wiki")]))
        facts = read_repository(tmp_path)
    assert by_hand(facts) == {"flux-system/sops-age", "flux-system/deploy-key"}
    assert "The key of SOPS: Secret flux-system/sops-age" in first_step(facts)


@pytest.mark.parametrize("is_live", [True, False])
def test_flux_needs_the_secrets_with_its_variables_unless_something_makes_them(tmp_path, is_live):
    root = kustomization("flux-system")
    root["spec"] |= {"path": "./cluster"}
    apps = kustomization("apps")
    sources = [
        {"kind": "Secret", "name": "domains"},
        {"kind": "Secret", "name": "sealed"},
        {"kind": "Secret", "name": "extras", "optional": True},
        {"kind": "ConfigMap", "name": "settings"},
    ]
    apps["spec"] |= {"path": "./apps", "postBuild": {"substituteFrom": sources}}
    sealed = manifest("bitnami.com/v1alpha1", "SealedSecret", "flux-system/sealed")
    if is_live:
        inventory = {"entries": [{"id": "flux-system_apps_kustomize.toolkit.fluxcd.io_Kustomization"}]}
        facts = read_objects([root | {"status": {"inventory": inventory}}, apps, sealed, *application("wiki/wiki")])
    else:
        for folder, objects in {"cluster": [root, apps, sealed], "apps": application("wiki/wiki")}.items():
            (tmp_path / folder).mkdir()
            (tmp_path / folder / "all.yaml").write_text(dump_documents(objects))
        facts = read_repository(tmp_path)
    assert by_hand(facts) == {"flux-system/domains"}
    assert "flux-system/domains (for Flux's variables)" in first_step(facts)
    assert b"domains" not in encode_snapshot(public(facts))


def test_argo_cds_secrets_for_repositories_are_named_and_those_for_clusters_are_not(tmp_path):
    def labelled(secret_type):
        return {"labels": {"argocd.argoproj.io/secret-type": secret_type}}

    template = {"template": {"metadata": labelled("repo-creds")}}
    sealed = manifest("bitnami.com/v1alpha1", "SealedSecret", "argocd/forge-login", spec=template)
    cluster = manifest("v1", "Secret", "argocd/cluster-10.0.0.1")
    cluster["metadata"] |= labelled("cluster")
    facts = read_repository(tmp_path, [*application("argocd/argocd"), sealed, cluster])
    assert "Argo CD's Secrets for repositories: argocd/forge-login The key" in first_step(facts)
    assert by_hand(facts) == set()


def test_flux_operator_needs_its_pull_secret_and_its_default_key(tmp_path):
    patch = "- {op: add, path: /spec/template/spec/containers/0/args/-, value: --sops-age-secret=sops-age}"
    instance = {"sync": {"path": "apps", "pullSecret": "deploy-key"}, "kustomize": {"patches": [{"patch": patch}]}}
    (tmp_path / "apps").mkdir()
    flux = release("flux-system/flux-instance", "flux-instance", instance=instance)
    (tmp_path / "apps/all.yaml").write_text(dump_documents(flux))
    assert by_hand(read_repository(tmp_path)) == {"flux-system/sops-age", "flux-system/deploy-key"}


def test_the_key_of_sealed_secrets_goes_to_its_controller_which_starts_before_its_users(read):
    controller = application("seals/sealed-secrets", {"image": "bitnami/sealed-secrets-controller:0.30.0"})
    facts = read(controller, [*using("ops/loki", "s3"), manifest("bitnami.com/v1alpha1", "SealedSecret", "ops/s3")])
    assert "Sealed Secrets, in the namespace seals. Without it, seal these again: ops/s3" in first_step(facts)
    assert order(facts) == [["sealed-secrets"], ["loki"]]


@pytest.mark.parametrize("server", ["http://vault.safe.svc:8200", "vault.safe:8200", "https://safe.example.org"])
def test_a_store_starts_after_what_its_server_needs_and_before_what_needs_it(read, server):
    postgres = [*using("data/postgres", "backup"), external("data/backup")]
    loki = [*using("ops/loki", "s3"), external("ops/s3")]
    safe = [*vault(DB_HOST="postgres.data"), route("safe/vault", "safe.example.org")]
    facts = read([*OPERATOR, store(server=server)], safe, postgres, loki)
    assert order(facts) == [["external-secrets"], ["postgres"], ["vault"], ["loki"]]


def test_a_chart_that_was_not_rendered_is_a_stores_server(tmp_path):
    operator = [*OPERATOR, store(server="http://onepassword-connect:8080")]
    loki = [*release("ops/loki", "loki"), external("ops/s3")]
    facts = read_repository(tmp_path, operator, release("keys/onepassword", "connect"), loki)
    assert order(facts) == [["external-secrets", "onepassword"], ["loki"]]


def test_only_the_first_steps_foreign_kinds_need_their_crds_first(read):
    pool = manifest("cilium.io/v2", "CiliumLoadBalancerIPPool", "cilium/pool")
    network = [*application("cilium/cilium"), pool, route("cilium/cilium", "hubble.example.org")]
    assert "uses them: HTTPRoute (gateway.networking.k8s.io) To install" in first_step(read(network, WIKI))


def test_a_store_that_may_not_be_listed_says_so_unless_git_has_it(tmp_path):
    live = without(read_objects([*OPERATOR, store(), *WIKI]), "cluster_secret_stores")
    assert "ClusterSecretStore strongbox (its login is not known)" in first_step(live)
    git = read_repository(tmp_path, [*OPERATOR, store()], WIKI)
    both = replace(live, repository=git.repository, declared_applications=git.declared_applications)
    assert "Secret keys/strongbox-token" in first_step(both)


def test_no_public_fact_or_page_has_these_names(read):
    facts = read([*OPERATOR, store(), store("team/own-box")], vault("unseal-key"))
    assert by_hand(facts) == {"keys/strongbox-token", "team/strongbox-token", "safe/unseal-key"}
    redacted = public(facts)
    assert not any(each.name or each.logins for each in seen(redacted.secret_stores, redacted.cluster_secret_stores))
    texts = [str(encode_snapshot(redacted)), *(str(file.content) for file in render(redacted, PageOptions()))]
    for name in ("strongbox", "own-box", "unseal-key", "safe.example.org"):
        assert not any(name in text for text in texts)


CERT_MANAGER = application("certs/cert-manager", {"image": "quay.io/jetstack/cert-manager-controller:v1.18.0"})


def certificate(place):
    return manifest("cert-manager.io/v1", "Certificate", place, spec={"secretName": place.partition("/")[2]})


def read_circles(facts):
    world = PageData(facts, PageOptions(edition="private"))
    return read_texts(render_page(build_pages(world)[0], world).content, ".kf-rebuild .kf-private li")


def test_a_store_with_a_certificate_follows_cert_manager_and_their_cycle_is_shown(tmp_path):
    operator = [*OPERATOR, store(), certificate("keys/sdk-tls")]
    facts = read_repository(tmp_path, operator, [*CERT_MANAGER, external("certs/dns-token")])
    assert order(facts) == [["cert-manager"], ["external-secrets"]]
    assert read_circles(facts) == ["cert-manager , external-secrets"]


def test_pods_that_take_a_certificate_follow_cert_manager(read):
    facts = read(CERT_MANAGER, [*using("ops/loki", "loki-tls"), certificate("ops/loki-tls")])
    assert order(facts) == [["cert-manager"], ["loki"]]
    assert read_circles(facts) == []


def test_the_first_step_says_that_an_unrendered_chart_may_need_more(tmp_path):
    facts = read_repository(tmp_path, release("csi/proxmox", "proxmox-csi-plugin", existingConfigSecret="login"))
    assert first_step(facts).endswith("1 chart or remote base wasn't rendered, and may need more Secrets.")


def test_applications_from_one_branch_are_one_entry_without_their_charts():
    def by_hand(name):
        chart = {"repoURL": "https://charts.example.org", "chart": name, "targetRevision": "1.0.0"}
        values = {"repoURL": "https://git.example.org/lab", "targetRevision": "main", "ref": "values"}
        spec = {"sources": [chart, values], "destination": {"name": "in-cluster", "namespace": name}}
        return manifest("argoproj.io/v1alpha1", "Application", f"argocd/{name}", spec=spec)

    text = first_step(read_objects([by_hand("loki"), by_hand("shop")]))
    assert "Access to the Git repository: https://git.example.org/lab, main (for loki, shop) Any" in text
