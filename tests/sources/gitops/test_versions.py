"""A version from Git is the application's own after every override, or there is none."""

from datetime import UTC, datetime

import pytest

from kubefolio.collect.reading.live import read_sources
from kubefolio.config.settings import SourcesSettings
from kubefolio.measures import CATALOGUE
from kubefolio.model.applications import list_with_apart
from kubefolio.sources.gitops.files.settings import GitopsSettings
from kubefolio.support.problems import ignore
from tests.sources.gitops.conftest import GitFolder, write
from tests.sources.gitops.manifests import (
    DEPLOYMENT,
    HELM_REPOSITORY,
    URL,
    application,
    in_folder,
    kustomization,
    of_chart,
    release,
)

WEB = DEPLOYMENT.replace("nginx:1.25", "acme/web:1.0.0")
CHART = {
    "chart/Chart.yaml": "apiVersion: v2\nname: web\nversion: 0.3.0",
    "chart/values.yaml": "image: {repository: acme/web, tag: 1.0.0}",
    "chart/prod.yaml": "image: {tag: 2.0.0}",
    "chart/tag.txt": "5.0.0",
    "chart/templates/web.yaml": WEB.replace("1.0.0", "{{ .Values.image.tag }}"),
}
GIT_REPOSITORY = f"""\
apiVersion: source.toolkit.fluxcd.io/v1
kind: GitRepository
metadata: {{name: flux-system, namespace: flux-system}}
spec: {{url: "{URL}", ref: REF}}
"""
CONFIG_MAP = f"""\
apiVersion: v1
kind: ConfigMap
metadata: {{name: more, namespace: web}}
data: {{tag: 4.0.0, invalid: "[", values.yaml: "image: {{tag: 3.0.0}} # {"long" * 2000}"}}
"""


@pytest.fixture(autouse=True)
def own_cache(tmp_path, monkeypatch):
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "cache"))


def read_web(url):
    return read_application(url, "web")


def read_application(url, name):
    sources = SourcesSettings(gitops=GitopsSettings(url=str(url)))
    facts = read_sources(sources, CATALOGUE, datetime.now(UTC), ignore, ignore)
    [found] = [listed for listed in list_with_apart(facts) if listed.name == name]
    return found


@pytest.mark.parametrize(
    ("values", "version"),
    [
        ("{}", ""),
        ("{image: {tag: 2.0.0}}", "2.0.0"),
        ("{web: {image: {tag: 2.0.0}}, global: {image: {tag: 1.0.0}}}", "2.0.0"),
        ("{image: {repository: acme/renamed, tag: 2.0.0}}", "2.0.0"),
        ("{image: {tag: '${TAG}'}}", ""),
        ("{image: {tag: REPLACE_ME}}", ""),
        ("{redis: {repository: library/redis, tag: 8.2.1}}", ""),
        ("{redis: {image: {tag: 8.2.1}}}", ""),
        ("{metrics: {image: 'acme/web-exporter:0.6.0'}}", ""),
        ("{initContainers: [{image: 'busybox:1.36'}], image: {tag: 2.0.0}}", "2.0.0"),
    ],
)
def test_only_the_main_image_in_the_values_of_a_remote_chart_gives_a_version(tmp_path, values, version):
    source = of_chart("web", "7.1.0", f", helm: {{valuesObject: {values}}}")
    web = read_web(write(tmp_path, {"web.yaml": application("web", source)}))
    assert web.version == version
    assert web.software is None
    assert [chart.version for chart in web.charts] == ["7.1.0"]


@pytest.mark.parametrize(
    ("helm", "version"),
    [
        ("valueFiles: [prod.yaml]", "2.0.0"),
        ("valueFiles: ['p*.yaml']", "2.0.0"),
        ("valueFiles: ['secrets://prod.yaml']", "2.0.0"),
        ("valueFiles: [prod.yaml, gone.yaml], ignoreMissingValueFiles: true", "2.0.0"),
        ("valueFiles: [prod.yaml, 'https://example.org/more.yaml']", ""),
        ("valueFiles: ['https://example.org/more.yaml', prod.yaml]", "2.0.0"),
        ("valueFiles: [prod.yaml], values: 'image: {tag: 3.0.0}'", "3.0.0"),
        ("values: 'image: {tag: 3.0.0}', valuesObject: {other: 1}", "1.0.0"),
        ("valuesObject: {image: {tag: 3.0.0}}, parameters: [{name: image.tag, value: 4.0.0}]", "4.0.0"),
        ("parameters: [{name: image.tag, value: $ARGOCD_APP_REVISION}]", ""),
        ("parameters: [{name: image.tag, value: 4.0.0}], fileParameters: [{name: image.tag, path: tag.txt}]", "5.0.0"),
    ],
)
def test_argo_cd_overrides_values_in_its_order(tmp_path, helm, version):
    web = read_web(write(tmp_path, CHART | {"web.yaml": application("web", in_folder("chart", f", helm: {{{helm}}}"))}))
    assert web.version == version
    assert [(chart.name, chart.version) for chart in web.charts] == [("web", "0.3.0")]


def test_overridden_values_leave_no_image_and_no_host_behind(tmp_path):
    helm = """, helm: {
      valuesObject: {image: {repository: acme/web, tag: 1.0.0}, ingress: {enabled: true, host: off.example.com}},
      parameters: [{name: image.tag, value: 2.0.0}, {name: ingress.enabled, value: "false"}]}"""
    web = read_web(write(tmp_path, {"web.yaml": application("web", of_chart("web", more=helm))}))
    assert web.images == ("acme/web:2.0.0",)
    assert web.routes == ()


@pytest.mark.parametrize(("method", "version"), [("argocd", ""), ("git", "1.0.0")])
def test_tags_that_image_updater_keeps_in_the_cluster_are_not_known(tmp_path, method, version):
    prefix = "argocd-image-updater.argoproj.io"
    metadata = f", annotations: {{{prefix}/image-list: acme/web, {prefix}/write-back-method: {method}}}"
    files = CHART | {"web.yaml": application("web", in_folder("chart"), metadata=metadata)}
    assert read_web(write(tmp_path, files)).version == version


INLINE = "  values: {image: {tag: 2.0.0}}\n"
PATCH = "{target: {kind: Deployment}, patch: '[{op: add, path: /spec/template/spec/containers/0/image, value: x}]'}"


@pytest.mark.parametrize("is_local", [True, False])
@pytest.mark.parametrize(
    ("spec", "version"),
    [
        ("  valuesFrom: [{kind: ConfigMap, name: more}]", "3.0.0"),
        ("  valuesFrom: [{kind: ConfigMap, name: more}, {kind: ConfigMap, name: more, valuesKey: invalid}]", ""),
        ("  valuesFrom: [{kind: ConfigMap, name: more}, {kind: Secret, name: unread}]", ""),
        (INLINE + "  valuesFrom: [{kind: ConfigMap, name: more}, {kind: Secret, name: unread}]", "2.0.0"),
        (INLINE + "  valuesFrom: [{kind: ConfigMap, name: more, valuesKey: tag, targetPath: image.tag}]", "4.0.0"),
        (INLINE + "  valuesFrom: [{kind: Secret, name: unread, targetPath: image.tag}]", ""),
        (INLINE + "  postRenderers: [{kustomize: {images: [{name: acme/web, newTag: 6.0.0}]}}]", "6.0.0"),
        (INLINE + f"  postRenderers: [{{kustomize: {{patches: [{PATCH}]}}}}]", ""),
    ],
)
def test_flux_overrides_values_in_its_order(tmp_path, spec, version, is_local):
    files = {
        "flux/web.yaml": release("web", more=spec),
        "flux/charts.yaml": HELM_REPOSITORY,
        "flux/more.yaml": CONFIG_MAP,
    }
    if is_local:
        local = files["flux/web.yaml"].replace("HelmRepository", "GitRepository").replace("chart: web", "chart: chart")
        files |= CHART | {"flux/web.yaml": local}
    assert read_web(write(tmp_path, files)).version == version


@pytest.mark.parametrize(
    ("spec", "version"),
    [
        ("resources: [web.yaml]\ntransformers: [plugin.yaml]", ""),
        ("resources: [job.yaml]\nhelmCharts: [{name: web, repo: 'https://example.org', version: 7.1.0}]", ""),
        (
            "resources: [web.yaml]\nhelmCharts: [{name: redis, repo: 'https://example.org', valuesFile: v.yaml}]",
            "1.0.0",
        ),
    ],
)
def test_what_runs_beside_an_application_does_not_give_its_version(tmp_path, spec, version):
    files = {
        "web.yaml": application("web", in_folder("web")),
        "web/kustomization.yaml": spec,
        "web/web.yaml": WEB,
        "web/job.yaml": WEB.replace("Deployment", "Job"),
        "web/v.yaml": "image: {tag: 8.2.1}",
        "web/plugin.yaml": "apiVersion: acme.io/v1\nkind: Retag\nmetadata: {name: retag}",
    }
    assert read_web(write(tmp_path, files)).version == version


@pytest.fixture
def released(tmp_path):
    """Return a repository with 1.0.0 at a tag, 1.5.0 on a branch, and 2.0.0 on main."""
    repository = GitFolder(tmp_path / "infra")
    repository.commit({"web/web.yaml": WEB}, "Release")
    repository.git("tag", "--message=First", "v1.0.0")
    repository.git("switch", "--create", "stable")
    repository.commit({"web/web.yaml": WEB.replace("1.0.0", "1.5.0")}, "Fix")
    repository.git("switch", "main")
    write(repository.root, {"web/web.yaml": WEB.replace("1.0.0", "2.0.0")})
    return repository


@pytest.mark.slow
@pytest.mark.parametrize("scheme", ["", "file://"])
@pytest.mark.parametrize(
    ("revision", "version"), [("main", "2.0.0"), ("v1.0.0", "1.0.0"), ("1.*", "1.0.0"), ("stable", "1.5.0"), ("v9", "")]
)
def test_an_application_is_read_at_the_revision_that_it_pins(released, scheme, revision, version):
    released.commit({"web.yaml": application("web", in_folder("web").replace("HEAD", revision))}, "Pin")
    assert read_web(f"{scheme}{released.root}").version == version


@pytest.mark.slow
@pytest.mark.parametrize("ref", ["{branch: main, tag: v1.0.0}", "{tag: v9, semver: ^1}", "{branch: main, commit: ID}"])
def test_flux_prefers_the_most_exact_field_of_a_ref(released, ref):
    source = GIT_REPOSITORY.replace("REF", ref.replace("ID", released.git("rev-parse", "HEAD")))
    released.commit({"flux/source.yaml": source, "flux/web.yaml": kustomization("web", "web")}, "Pin")
    assert read_web(released.root).version == "1.0.0"


def test_releases_below_a_revision_that_was_not_read_have_no_versions(tmp_path):
    files = {
        "flux/source.yaml": GIT_REPOSITORY.replace("REF", "{tag: v1.0.0}"),
        "flux/apps.yaml": kustomization("apps", "apps"),
        "apps/web.yaml": release("web", more=INLINE),
    }
    web = read_web(write(tmp_path, files))
    assert web.version == ""
    assert [chart.version for chart in web.charts] == [""]
    assert "it's pinned to a revision that wasn't read: v1.0.0" in web.declared.application.unknown


@pytest.mark.parametrize(("names", "version"), [("chart/values.yaml, chart/prod.yaml", "2.0.0"), ("other.yaml", "")])
def test_the_values_files_of_flux_replace_the_defaults_of_a_chart(tmp_path, names, version):
    local = release("web", more=f"      valuesFiles: [{names}]").replace("HelmRepository", "GitRepository")
    files = CHART | {"flux/web.yaml": local.replace("chart: web", "chart: chart"), "other.yaml": "image: {}"}
    assert read_web(write(tmp_path, files)).version == version


@pytest.mark.parametrize(("variable", "version"), [("AVP_SECRET", "1.0.0"), ("HELM_ARGS", "")])
def test_a_plugin_that_is_only_told_where_secrets_are_keeps_the_tags(tmp_path, variable, version):
    plugin = f", plugin: {{env: [{{name: {variable}, value: x}}]}}"
    files = CHART | {"web.yaml": application("web", in_folder("chart", plugin))}
    assert read_web(write(tmp_path, files)).version == version


@pytest.mark.parametrize(("path", "software"), [("deploy/helm", "jitsi"), ("charts/jitsi", "jitsi"), ("sink", None)])
def test_a_chart_in_somebody_elses_git_repository_tells_the_software(tmp_path, path, software):
    source = f"repoURL: 'https://example.org/maker/jitsi', path: {path}, helm: {{releaseName: calls}}"
    files = {"apps/web.yaml": application("web", in_folder("web")), "web/web.yaml": WEB}
    files["apps/calls.yaml"] = application("our-jitsi", source)
    found = read_application(write(tmp_path, files), "our-jitsi")
    assert (found.software and found.software.id) == software


@pytest.mark.parametrize(("base", "version"), [("releases/download/v0.6.3/all.yaml", "v0.6.3"), ("k8s?ref=v0.6.3", "")])
def test_of_unknown_software_only_a_releases_manifest_gives_a_version(tmp_path, base, version):
    files = {"web.yaml": application("web", in_folder("web"))}
    files["web/kustomization.yaml"] = f"resources: ['https://github.com/maker/web/{base}']"
    assert read_web(write(tmp_path, files)).version == version


@pytest.mark.parametrize("image", ["ghcr.io/maker/web:v1.9.0", "{repository: ghcr.io/maker/web, tag: v1.9.0}"])
def test_the_image_in_a_custom_resource_that_gives_the_version_is_listed(tmp_path, image):
    proxy = f"{{apiVersion: maker.io/v1, kind: WebProxy, metadata: {{name: web}}, spec: {{image: {image}}}}}"
    web = read_web(write(tmp_path, {"web.yaml": application("web", in_folder("web")), "web/proxy.yaml": proxy}))
    assert (web.version, web.images) == ("v1.9.0", ("ghcr.io/maker/web:v1.9.0",))
