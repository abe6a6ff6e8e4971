"""`init --deploy` names the edition, and the check of who reaches a private release."""

import subprocess
from pathlib import Path

import pytest
import yaml
from click.testing import CliRunner
from msgspec.structs import replace

from kubefolio.cli import main
from kubefolio.cli.deploy.access import check_access
from kubefolio.cli.deploy.edition import find_edition, read_effective_values
from kubefolio.cli.deploy.push import check_pushed
from kubefolio.cli.deploy.writers.routing import MIDDLEWARES
from kubefolio.cli.deploy.writers.values import DeployTarget, render_settings
from kubefolio.support.errors import SettingsError
from tests.deploy.rendered import CHART
from tests.model import reach
from tests.model.manifests import thing
from tests.model.reach.test_controllers import running
from tests.real.servers import helm

pytestmark = pytest.mark.usefixtures("site")

VALUES = Path("deploy/values.yaml")
SECOND = Path("deploy/private/values.yaml")
GATEWAY = {"gateway": {"enabled": True, "name": "main", "namespace": "edge"}}
INGRESS = {"enabled": True, "className": "nginx"}
AUTH = {"nginx.ingress.kubernetes.io/auth-type": "basic"}
TRAEFIK = {"enabled": True, "entryPoints": ["websecure"]}
LOGIN = thing("traefik.io/v1alpha1", "Middleware", "docs/login", {"basicAuth": {"secret": "users"}})
OPEN = "is open to the internet"


def init(*options, code=0):
    result = CliRunner().invoke(main, ["init", "--yes", *options], catch_exceptions=False)
    assert result.exit_code == code, result.output
    return result.output


def read(file):
    return next(yaml.safe_load_all(Path(file).read_text()))


def change(file, **values):
    file.write_text(yaml.safe_dump(read(file) | values))


def render(file):
    manifests = helm.template(CHART, read(file), name="docs", namespace="docs")
    return list(filter(None, yaml.load_all(manifests, yaml.CSafeLoader)))


@pytest.mark.slow
@pytest.mark.parametrize("way", ["argocd", "image"])
def test_the_second_release_shares_the_builder_but_no_route_or_volume(way):
    init("--deploy", way, "--address=cv.example.org")
    change(VALUES, **GATEWAY, history="mine", imagePullSecrets=[{"name": "ghcr"}], networkPolicy={"from": ["edge"]})
    public = VALUES.read_text()
    assert f"Added deploy/private/application.yaml, {SECOND}" in init("--deploy=argocd", "--private")
    assert VALUES.read_text() == public
    values = read(SECOND)
    assert (read(VALUES)["edition"], values["edition"]) == ("public", "private")
    assert values["image"] == {"repository": "ghcr.io/example/portfolio"}
    assert values["imagePullSecrets"] == [{"name": "ghcr"}]
    assert not {"gateway", "history", "host", "networkPolicy"} & values.keys()
    assert "Deployment" in {manifest["kind"] for manifest in render(SECOND)}
    spec = read("deploy/private/application.yaml")["spec"]
    assert spec["destination"]["namespace"] == spec["project"] == "portfolio-private"
    assert spec["source"]["helm"] == {"valueFiles": [f"/{SECOND}"]}

    change(SECOND, interval="1h")
    subprocess.run(["git", "remote", "set-url", "origin", "https://github.com/example/moved"], check=True)
    init("--deploy", way)
    assert (read(SECOND)["interval"], read(SECOND)["git"]["repository"]) == ("1h", "https://github.com/example/moved")


@pytest.mark.slow
def test_a_team_is_led_to_a_private_site_without_a_public_one(tmp_path, monkeypatch):
    assert "kubefolio guide run-the-private-site" in init("--team", "--name=Ops", str(tmp_path / "ops"))
    monkeypatch.chdir(tmp_path / "ops")
    for _ in range(2):
        assert "no route leads" not in init("--deploy=argocd", "--private")
    assert read(VALUES)["edition"] == "private"
    assert not SECOND.exists()
    assert not {"HTTPRoute", "Ingress", "IngressRoute"} & {manifest["kind"] for manifest in render(VALUES)}


@pytest.mark.parametrize("options", ["", "--deploy=pages", "--deploy=image", "--deploy=argocd --address=a.example.org"])
def test_no_other_way_takes_the_private_site(options):
    assert "--private needs --deploy argocd" in init("--private", *options.split(), code=2)
    assert not Path("vendor").exists()


@pytest.mark.slow
def test_a_job_for_gitlab_pages_names_the_public_edition_and_is_not_replaced():
    subprocess.run(["git", "remote", "set-url", "origin", "https://gitlab.com/example/portfolio"], check=True)
    init("--deploy=pages")
    assert "delete the comment" in init("--deploy=argocd", "--private", code=2)
    change(Path(".gitlab-ci.yml"))
    assert ".gitlab/kubefolio.yml" in init("--deploy=argocd", "--private")
    assert read(".gitlab-ci.yml")["pages"]["script"][1].startswith("KUBEFOLIO_EDITION=public ")


def write_private_release():
    VALUES.parent.mkdir()
    target = DeployTarget("", reach.cluster(), is_private=True)
    for path, text in render_settings(target, "docs", "https://github.com/example/portfolio").items():
        Path(path).write_text(text)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("values", "objects", "level", "text"),
    [
        ({}, [reach.gateway()], "ok", "found no way"),
        ({}, [reach.TUNNEL], "warning", "can't tell"),
        (GATEWAY, [reach.gateway()], "error", f"{OPEN} through HTTPRoute docs/docs"),
        (GATEWAY, [reach.gateway(address=reach.HOME)], "ok", "found no way"),
        (GATEWAY, [reach.gateway(address=reach.HOME), reach.TUNNEL], "error", "may reach"),
        ({"ingress": INGRESS}, [reach.ingress()], "error", OPEN),
        ({"ingress": INGRESS}, [], "error", "may reach"),
        ({"ingress": INGRESS}, [reach.ingress(address=reach.HOME)], "ok", "found no way"),
        ({"ingress": INGRESS | {"annotations": AUTH}}, [reach.ingress()], "ok", "needs a sign-in"),
        ({"ingressRoute": TRAEFIK}, [reach.PUBLIC_TRAEFIK], "error", OPEN),
        (
            {"ingressRoute": TRAEFIK | {"middlewares": [{"name": "login"}]}},
            [reach.PUBLIC_TRAEFIK, LOGIN],
            "ok",
            "sign-in",
        ),
        ({}, [reach.ingress(place="docs/mine", hosts={"a.example.com": "docs"})], "error", "Ingress docs/mine"),
        (
            {},
            [reach.balancer("docs/lb", reach.PUBLIC, selector={"app.kubernetes.io/name": "kubefolio"})],
            "error",
            OPEN,
        ),
    ],
)
def test_the_internet_is_judged_alike_before_and_after_the_sync(values, objects, level, text):
    write_private_release()
    change(VALUES, host="docs.example.com", networkPolicy={"from": ["edge"]}, **values)
    answer = {} if reach.TUNNEL in objects else {"internet": []}  # it would also settle where the tunnel leads
    (planned,) = check_access(reach.cluster(*objects, **answer))
    assert (planned.level, text in planned.text) == (level, True), planned.text

    synced = render(VALUES)
    for manifest in synced:
        if manifest["kind"] == "Ingress" and objects:
            manifest["status"] = objects[0]["status"]
    change(VALUES, **{key: {} for key in values})
    assert list(check_access(reach.cluster(*objects, *synced, **answer))) == [planned]


def test_a_route_among_the_extra_objects_fails_before_it_is_synced():
    write_private_release()
    route = reach.ingress(place="docs/mine", hosts={"a.example.com": "docs"})
    change(VALUES, extraObjects=[route | {"metadata": {"name": "mine"}, "status": {}}])
    (finding,) = check_access(reach.cluster(reach.ingress()))
    assert f"{OPEN} through Ingress docs/mine" in finding.text


def test_a_balancer_among_the_extra_objects_gets_an_address_like_the_others():
    write_private_release()
    balancer = reach.balancer("docs/lb", reach.HOME, selector={"app.kubernetes.io/name": "kubefolio"})
    change(VALUES, extraObjects=[balancer | {"status": {}}])
    for existing, level in (([], "error"), ([balancer], "ok")):
        (finding,) = check_access(reach.cluster(reach.balancer("edge/lb", reach.PUBLIC), *existing, internet=[]))
        assert finding.level == level


def test_a_tunnel_straight_to_the_service_fails():
    write_private_release()
    (finding,) = check_access(reach.cluster(rules=[{"hostname": "a.example.com", "service": "http://docs.docs.svc"}]))
    assert f"{OPEN} through Service docs/docs" in finding.text


def to_site(class_name="traefik", middleware="", **spec):
    annotations = {MIDDLEWARES: f"{middleware}@kubernetescrd"} if middleware else None
    manifest = reach.ingress(class_name, annotations=annotations, place="docs/mine", hosts={"a.example.com": "docs"})
    manifest["spec"]["rules"][0]["http"]["paths"][0]["backend"]["service"]["port"] = {"number": 80}
    return manifest | {"spec": manifest["spec"] | spec}


def http_route(place="docs/mine", **options):
    manifest = reach.route(place=place, **options)
    manifest["spec"]["rules"] = [{"backendRefs": [{"namespace": "docs", "name": "docs", "port": 80}]}]
    return manifest


TO_DOCS = {"service": {"name": "docs", "port": {"number": 80}}}
NO_GRANT = {"type": "ResolvedRefs", "status": "False", "reason": "RefNotPermitted"}
BROKEN = {
    "missing middleware": [*running(), to_site(middleware="docs-gone")],
    "other naming": [*running(), LOGIN, to_site(middleware="docs_login")],
    "unknown class": [*running(), to_site("traefik-old")],
    "class of no controller": [to_site("nothing") | {"status": {}}],
    "missing Secret": [*running(), to_site(tls=[{"secretName": "gone", "hosts": ["a.example.com"]}])],
    "stopped controller": [*running(replicas=0), to_site()],
    "default backend": [*running(), to_site(rules=reach.ingress()["spec"]["rules"], defaultBackend=TO_DOCS)],
    "refused": [reach.gateway(), http_route(condition={"type": "Accepted", "status": "False"})],
    "missing Gateway": [http_route()],
    "missing listener": [reach.gateway(), http_route(sectionName="gone")],
    "other namespace": [reach.gateway(reach.listener(scope="Same")), http_route()],
    "missing grant": [reach.gateway(), http_route("shop/mine", condition=NO_GRANT)],
}


@pytest.mark.parametrize("fault", BROKEN)
def test_a_route_that_seems_broken_still_fails(fault):
    write_private_release()
    (finding,) = check_access(reach.cluster(*BROKEN[fault]))
    assert (finding.level, "/mine" in finding.text) == ("error", True), finding.text


def test_a_broken_route_in_the_values_fails_before_it_is_synced():
    write_private_release()
    route = TRAEFIK | {"middlewares": [{"name": "login"}]}
    change(VALUES, host="docs.example.com", networkPolicy={"from": ["edge"]}, ingressRoute=route)
    (finding,) = check_access(reach.cluster(*running()))
    assert (finding.level, "IngressRoute docs/docs: Traefik can't find a middleware" in finding.text) == ("error", True)


def test_a_route_that_only_one_entry_point_refuses_fails():
    write_private_release()
    for arguments, level in (
        ([], "ok"),
        (["--entrypoints.websecure.http.middlewares=edge-gone@kubernetescrd"], "error"),
    ):
        (finding,) = check_access(
            reach.cluster(*running(*arguments, address=reach.HOME), to_site() | {"status": {}}, internet=[])
        )
        assert finding.level == level, finding.text


def test_a_tunnel_that_is_scaled_to_zero_counts():
    write_private_release()
    facts = reach.cluster(rules=[{"hostname": "a.example.com", "service": "http://docs.docs.svc"}])
    stopped = tuple(replace(deployment, desired=0) for deployment in facts.deployments.value)
    (finding,) = check_access(replace(facts, deployments=replace(facts.deployments, value=stopped)))
    assert OPEN in finding.text


@pytest.mark.parametrize(
    "earlier", [{"service": "http_status:404"}, {"hostname": "*.example.com", "service": "http_status:404"}]
)
@pytest.mark.parametrize(
    ("host", "target", "level"),
    [
        ("a", "docs.docs", "error"),
        ("a", "traefik.traefik", "error"),
        ("b", "traefik.traefik", "ok"),
        ("a", "shop.shop", "ok"),
    ],
)
def test_a_rule_of_a_tunnel_counts_although_an_earlier_one_takes_its_host(earlier, host, target, level):
    write_private_release()
    rules = [earlier, {"hostname": f"{host}.example.com", "service": f"http://{target}.svc"}]
    route = [*running(address=reach.HOME), to_site() | {"status": {}}] if "traefik" in target else []
    (finding,) = check_access(reach.cluster(*route, rules=rules, internet=[]))
    assert (finding.level, "tunnel/cloudflared" in finding.text) == (level, level == "error"), finding.text


@pytest.mark.parametrize(("is_running", "is_planned"), [(True, False), (False, True), (True, True)])
def test_a_balancer_without_an_address_fails(is_running, is_planned):
    write_private_release()
    pending = reach.balancer("docs/lb", selector={"app.kubernetes.io/name": "kubefolio"})
    change(VALUES, extraObjects=[pending] if is_planned else [])
    (finding,) = check_access(reach.cluster(*[pending] if is_running else [], internet=[]))
    assert finding.level == "error"
    assert "can't tell whether the internet reaches the private site through Service docs/lb" in finding.text


def test_a_broken_route_to_another_service_does_not_count():
    write_private_release()
    (finding,) = check_access(reach.cluster(reach.route(), *running(), reach.ingress_route("gone")))
    assert finding.level == "ok"


def test_a_policy_that_reopens_the_pod_is_named():
    write_private_release()
    policy = thing("networking.k8s.io/v1", "NetworkPolicy", "docs/all", {"podSelector": {}, "ingress": [{}]})
    _, finding = check_access(reach.cluster(policy))
    assert finding.text.startswith("NetworkPolicy docs/all also admits")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("options", "edition"),
    [
        ({"valueFiles": ["../../deploy/more.yaml"]}, "private"),
        ({"valueFiles": ["$values/deploy/more.yaml", "/deploy/values.yaml"]}, "public"),
        ({"values": "edition: private"}, "private"),
        ({"values": "edition: private", "valuesObject": {"edition": "public"}}, "public"),
        ({"valuesObject": {"edition": "public"}, "parameters": [{"name": "edition", "value": "private"}]}, "private"),
    ],
)
def test_the_application_overrides_the_values(options, edition):
    write_private_release()
    change(VALUES, edition="public")
    Path("deploy/more.yaml").write_text("edition: private")
    change(Path("deploy/application.yaml"), spec={"source": {"path": "vendor/kubefolio", "helm": options}})
    Path("vendor/kubefolio").mkdir(parents=True)
    assert find_edition(read_effective_values()) == edition


def test_a_site_with_a_private_page_is_led_to_a_private_repository():
    assert "gh repo create portfolio --public" in check_pushed("", "").next
    Path("docs/restore.md").write_text("---\nprivate: true\n---\n")
    assert "gh repo create portfolio --private" in check_pushed("", "").next


def test_a_misspelt_edition_is_refused():
    with pytest.raises(SettingsError, match="write public or private"):
        find_edition({"edition": "privat"})


@pytest.mark.slow
def test_asking_for_the_public_site_says_that_only_the_private_one_runs():
    init("--deploy=argocd", "--private")
    assert "runs only the private site" in init("--deploy=argocd")
    VALUES.unlink()
    init("--deploy=argocd", "--address=cv.example.org")
    init("--deploy=argocd", "--private")
    assert (read(VALUES)["edition"], read(SECOND)["edition"]) == ("public", "private")
