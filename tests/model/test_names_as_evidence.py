"""What the names of repositories and jobs say about an application, and what they don't."""

import pytest
import yaml

from kubefolio.model.applications import applications
from tests.model.dependencies.worlds import application, kustomization, manifest, read_repository


def git_repository(name, path):
    spec = {"url": f"https://git.example.org/{path}"}
    return manifest("source.toolkit.fluxcd.io/v1", "GitRepository", f"flux-system/{name}", spec=spec)


@pytest.mark.parametrize(("account", "expected"), [("me", None), ("kubernetes-sigs", "descheduler")])
def test_the_name_of_the_owners_other_repository_tells_no_software(tmp_path, account, expected):
    step = kustomization("descheduler")
    step["spec"] = {"path": "./", "sourceRef": {"kind": "GitRepository", "name": "other"}, "targetNamespace": "tools"}
    sources = [git_repository("flux-system", "me/infra"), git_repository("other", f"{account}/descheduler")]
    (tmp_path / "other.yaml").write_text(yaml.safe_dump_all([step, *sources]))
    facts = read_repository(tmp_path, application("shop/shop"))
    software = {found.name: found.software and found.software.id for found in applications(facts)}
    assert software == {"shop": None, "descheduler": expected}


@pytest.mark.parametrize(
    ("job", "joins"),
    [("temporal-schema", False), ("temporal-db-setup", True), ("restic-backup", True), ("vacuum", True)],
)
def test_a_database_takes_no_job_of_another_product(tmp_path, job, joins):
    chart = {"spec": {"chart": "psmdb-db", "sourceRef": {"kind": "HelmRepository", "name": "charts"}}}
    release = manifest("helm.toolkit.fluxcd.io/v2", "HelmRelease", "shop/shop-database", spec={"chart": chart})
    pod = {"spec": {"containers": [{"name": "main", "image": "example/tool:1.0"}]}}
    facts = read_repository(tmp_path, [release, manifest("batch/v1", "Job", f"shop/{job}", spec={"template": pod})])
    (database,) = applications(facts)
    assert ("example/tool:1.0" in database.declared.application.images) is joins


def read_own_repository(folder, *manifests):
    """Return the applications by name, of a repository that belongs to the account `janedoe`."""
    (folder / "own.yaml").write_text(yaml.safe_dump(git_repository("flux-system", "janedoe/infra")))
    return {found.name: found for found in applications(read_repository(folder, *manifests))}


def deployment(name, *images, namespace="tools"):
    containers = [{"name": f"c{position}", "image": image} for position, image in enumerate(images)]
    return manifest(
        "apps/v1", "Deployment", f"{namespace}/{name}", spec={"template": {"spec": {"containers": containers}}}
    )


def release(name, chart, kind, source, **values):
    spec = {"chart": {"spec": {"chart": chart, "sourceRef": {"kind": kind, "name": "maker"}}}, "values": values}
    return [
        manifest("helm.toolkit.fluxcd.io/v2", "HelmRelease", f"tools/{name}", spec=spec),
        manifest("source.toolkit.fluxcd.io/v1", kind, "tools/maker", spec=source),
    ]


@pytest.mark.parametrize(
    ("chart", "url", "expected"),
    [
        ("tidewatch", "https://charts.harbourworks.com/stable", "tidewatch"),
        ("tidewatch", "oci://ghcr.io/harbourworks/charts", "tidewatch"),
        ("tidewatch", "https://janedoe.github.io/charts", None),
        ("tidewatch", "oci://registry.example.org/charts", None),
        ("tidewatch", "https://codeberg.org/api/packages/janedoe/helm", None),
        ("tidewatch", "https://go.tidewatch.io/helm", "tidewatch"),
        ("tidewatch", "https://museum.example.org/helm", None),
        ("tidewatch", "oci://registry.gitlab.com/janedoe/charts", None),
        ("tidewatch", "https://nexus.tidewatch.com/repository/helm", None),
        ("tidewatch", "https://charts.tidewatch.lan", None),
        ("ebbtide-agent", "https://charts.ebbtide.dev", "ebbtide-agent"),
        ("wiki", "https://charts.js.wiki", "Wiki.js"),
        ("any-service", "https://harbourworks.github.io/charts", None),
    ],
)
def test_somebody_elses_public_chart_names_software_that_the_catalogue_lacks(tmp_path, chart, url, expected):
    found = read_own_repository(tmp_path, release("tidewatch", chart, "HelmRepository", {"url": url}))["tidewatch"]
    assert (found.software and found.software.name) == expected


@pytest.mark.parametrize(
    ("image", "other", "expected"),
    [
        ("ghcr.io/harbourworks/tidewatch:1.2", "nginx:1", "tidewatch"),
        ("linuxserver/tidewatch:latest", "linuxserver/ebbwatch:latest", "tidewatch"),
        ("ghcr.io/harbourworks/tidewatch:1.2", "ghcr.io/harbourworks/ebbwatch:1.0", None),
        ("ghcr.io/harbourworks/tidewatch:main", "nginx:1", None),
        ("ghcr.io/doejaned/tidewatch:1.2", "nginx:1", None),
        ("jd1984/tidewatch:1.2", "nginx:1", None),
        ("jd1984/tidewatch:v2.5.2", "nginx:1", None),
        ("jd1984/tidewatch:v2.5.2", "janedoe/ebbwatch:1", "tidewatch"),
        ("jd1984/tidewatch:latest", "janedoe/ebbwatch:1", None),
        ("cache.example.org/ghcr/harbourworks/tidewatch:1.2", "nginx:1", "tidewatch"),
        ("cache.example.org/ghcr.io/janedoe/tidewatch:1.2", "nginx:1", None),
        ("cache.example.org/dockerhub/tidewatch/server:1.2", "nginx:1", "tidewatch"),
        ("registry.example.org/docker/tidewatch/server:1.2", "nginx:1", None),
        ("tidewatch/standalone:v2.5", "nginx:1", "tidewatch"),
        ("moonpullhq/moonpull:v2.5", "nginx:1", "moonpull"),
        ("ghcr.io/harbourworks/toolbox:1.2", "nginx:1", None),
        ("codeberg.org/jd1984/tidewatch:v2.5.2", "nginx:1", None),
        ("mirror.gcr.io/tidewatch/tidewatch-amd64:v2.5.2", "nginx:1", "tidewatch"),
    ],
)
def test_somebody_elses_public_image_names_software_that_the_catalogue_lacks(tmp_path, image, other, expected):
    found = read_own_repository(tmp_path, [deployment("tidewatch", image)], [deployment("ebbwatch", other)])[
        "tidewatch"
    ]
    assert (found.software and found.software.name) == expected


@pytest.mark.parametrize(("name", "program"), [("tides-mcp", "mcp-tides"), ("tides-database", "queue-postgres")])
def test_an_image_has_the_same_words_or_is_the_makers_database(tmp_path, name, program):
    found = read_own_repository(tmp_path, [deployment(name, f"ghcr.io/tides/{program}:1.2")])[name]
    assert found.software.name == program


def test_a_name_tells_no_software_that_a_neighbour_installs(tmp_path):
    server = deployment("photos", "ghcr.io/immich-app/immich-server:v2.7.5")
    found = read_own_repository(tmp_path, [deployment("immich", "postgres:16")], [server])
    assert (found["immich"].software.id, found["photos"].software.id) == ("postgresql", "immich")


@pytest.mark.parametrize(
    ("name", "images", "expected"),
    [
        ("gotify", ("gotify/server:2.6.3", "acme/gotify-bridge:9"), ("gotify", "2.6.3")),
        ("vpn", ("headscale/headscale:v0.29.3", "gurucomputing/headscale-ui:2026.03"), ("headscale", "v0.29.3")),
        ("auth", ("quay.io/oauth2-proxy/oauth2-proxy:v7.15.4",), ("oauth2-proxy", "v7.15.4")),
        ("kube-prom-stack", ("acme/reload:v0.15.0", "prom/alertmanager:v0.28.0"), ("kube-prometheus-stack", "")),
    ],
)
def test_the_version_is_that_of_the_program_and_not_of_an_addition(tmp_path, name, images, expected):
    found = read_own_repository(tmp_path, [deployment(name, *images)])[name]
    assert (found.software.id, found.version) == expected


@pytest.mark.parametrize(
    ("name", "images", "expected"),
    [
        ("edge", ("envoyproxy/envoy:v1.39.0",), ("Envoy", "v1.39.0")),
        ("squid", ("haproxy:3.1.6",), ("HAProxy", "3.1.6")),
        ("films", ("ghcr.io/hotio/radarr:5.1",), ("Radarr", "5.1")),
        ("shop", ("acme/shop:2.0", "envoyproxy/envoy:v1.39.0"), (None, "2.0")),
        ("whisper", ("acme/whisper-server:main",), (None, "main")),
        ("rest-server", ("janedoe/rest-server:1.2",), (None, "1.2")),
        ("archive", ("restic/rest-server:0.14.0",), ("restic REST server", "0.14.0")),
        ("otel-demo", ("janedoe/otel-demo:1.2",), (None, "1.2")),
        ("dendrite", ("janedoe/dendrite:1.2",), (None, "1.2")),
        ("matrix-stack", ("janedoe/chat:1.2",), (None, "1.2")),
        ("builds", ("docker:29-dind",), (None, "")),
        ("blog", ("nginxinc/nginx-unprivileged:1.29", "nginx/nginx-prometheus-exporter:1.5"), ("NGINX", "1.29")),
        ("blog", ("nginx:1.29", "rclone/rclone:1.68"), ("NGINX", "1.29")),
        ("tides", ("ghcr.io/harbourworks/tides-api:1.2", "ghcr.io/harbourworks/tides-app:1.2"), ("tides", "1.2")),
        ("blog", ("nginx:1.29", "php:8.4-fpm"), (None, "")),
        ("blog", ("nginx:1.29", "acme/engine:3"), (None, "3")),
    ],
)
def test_a_common_sidecar_is_the_software_if_nothing_else_runs(tmp_path, name, images, expected):
    found = read_own_repository(tmp_path, [deployment(name, *images)])[name]
    assert (found.software and found.software.name, found.version) == expected


@pytest.mark.parametrize(
    ("kind", "image", "expected"),
    [
        ("TideServer", "harbourworks/tidewatch:2.1", "2.1"),
        ("TideServer", {"repository": "harbourworks/tidewatch", "tag": "2.1"}, "2.1"),
        ("TideServer", "harbourworks/agent:2.1", ""),
        ("TideJob", "harbourworks/tidewatch:2.1", ""),
    ],
)
def test_a_custom_resource_gives_the_version_if_its_image_is_the_applications(tmp_path, kind, image, expected):
    resource = manifest("tides.example.org/v1", kind, "tools/tidewatch", spec={"image": image})
    found = read_own_repository(tmp_path, [resource, deployment("tidewatch-cache", "redis")])
    assert found["tidewatch"].version == expected


def test_a_site_on_a_web_server_is_still_for_people(tmp_path):
    assert read_own_repository(tmp_path, [deployment("blog", "caddy:2")])["blog"].software.group == "people"


@pytest.mark.parametrize(
    ("project", "ref", "values", "expected"),
    [
        ("longhorn", {"tag": "v1.12.1"}, {}, "v1.12.1"),
        ("longhorn", {"tag": "v1.12.1"}, {"image": {"tag": "v1.12.2"}}, "v1.12.2"),
        ("longhorn", {"branch": "master"}, {}, ""),
        ("charts", {"tag": "v3.0.0"}, {}, ""),
    ],
)
def test_a_chart_in_its_softwares_git_repository_has_the_version_of_the_tag(tmp_path, project, ref, values, expected):
    source = {"url": f"https://github.com/longhorn/{project}", "ref": ref}
    found = read_own_repository(tmp_path, release("longhorn", "./chart", "GitRepository", source, **values))
    assert found["longhorn"].version == expected
