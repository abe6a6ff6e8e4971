"""`init --deploy` beside what the owner already has."""

import json
import subprocess
from pathlib import Path

import pytest
import yaml
from click.testing import CliRunner

from benchmarks.facts import read_objects
from kubefolio.cli import main
from kubefolio.cli.deploy.add import TargetCluster, add_deploy
from kubefolio.cli.deploy.argocd import check_application, read_application
from kubefolio.cli.deploy.writers.release import choose_image
from kubefolio.cli.deploy.writers.repository import find_repository, name_image
from tests.cli.writers.own_site import HOST, write_own_site
from tests.cli.writers.test_upgrade import append, init, list_warnings
from tests.model import reach
from tests.model.manifests import deployment, thing
from tests.real.servers import helm
from tests.real.servers.programs import find_program

ARGOCD = "argoproj.io/v1alpha1"
REMOTE = "https://github.com/me/notes"


def git(*arguments):
    command = ["git", "-c", "user.name=Ann", "-c", "user.email=ann@example.net", *arguments]
    return subprocess.run(command, check=True, capture_output=True, text=True).stdout.strip()


def load(path):
    return yaml.safe_load(Path(path).read_text())


def read_tree():
    return {file: file.read_bytes() for file in Path().rglob("*") if file.is_file() and ".git" not in file.parts}


def application(url, path, **status):
    spec = {"source": {"repoURL": url, "path": path}, "destination": {"name": "in-cluster", "namespace": "web"}}
    status = {"sync": {"status": "Synced"}, "health": {"status": "Healthy"}} | status
    return thing(ARGOCD, "Application", "argocd/notes", spec, status=status)


@pytest.fixture(autouse=True)
def own_files(tmp_path, monkeypatch):
    """Work in a site from before kubefolio, and return its files."""
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "cache"))
    monkeypatch.setenv("XDG_DATA_HOME", str(tmp_path / "data"))
    files = write_own_site(tmp_path / "notes")
    monkeypatch.chdir(tmp_path / "notes")
    git("init", "--quiet")
    git("remote", "add", "origin", REMOTE)
    return files


@pytest.mark.slow
@pytest.mark.parametrize("way", ["argocd", "image", "pages"])
def test_the_owners_files_stay_and_a_second_run_changes_nothing(own_files, way):
    init(way)
    assert [path for path, text in own_files.items() if Path(path).read_text() != text] == ["mkdocs.yml"]
    first = read_tree()
    assert "Everything is there" in init(way)
    assert read_tree() == first
    assert "vendor/" not in list_warnings()


def test_ci_builds_our_dockerfile_under_another_image_name():
    init()
    build = load(".github/workflows/kubefolio-image.yml")["jobs"]["image"]["steps"][-1]["with"]
    assert build["provenance"] is False
    assert Path(build["file"]).read_text().endswith('"kubefolio"]\n')
    assert load("deploy/values.yaml")["image"]["repository"] == "ghcr.io/me/notes/kubefolio"


def test_the_owners_manifests_get_no_file_of_ours_beside_them():
    Path("deploy").mkdir()
    Path("deploy/values.yaml").write_text("replicaCount: 1\n")
    init()
    assert [file.name for file in Path("deploy").iterdir()] == ["values.yaml"]
    assert "[/kubefolio-deploy/values.yaml]" in Path("kubefolio-deploy/application.yaml").read_text()


@pytest.mark.slow
def test_paths_begin_at_the_root_of_the_repository():
    Path(".git").rename("../.git")
    init()
    source = next(yaml.safe_load_all(Path("deploy/application.yaml").read_text()))["spec"]["source"]
    values = load(f"..{source['helm']['valueFiles'][0]}")
    assert "- /git/site/notes\n" in helm.template(Path("..", source["path"]), values, name="a", namespace="a")
    build = load("../.github/workflows/kubefolio-notes-image.yml")["jobs"]["image"]["steps"][-1]["with"]
    assert (build["context"], build["file"]) == ("notes", "notes/kubefolio.Dockerfile")


@pytest.mark.slow
def test_the_owners_pipeline_on_gitlab_has_to_include_ours():
    git("remote", "set-url", "origin", "git@gitlab.com:me/notes.git")
    Path(".gitlab-ci.yml").write_text("stages: [lint, ship]\n")
    assert "until you add\n    include:\n      - .gitlab/kubefolio.yml" in init("image")
    assert load(".gitlab/kubefolio.yml")[".kubefolio"]["stage"] == "ship"
    append(Path(".gitlab-ci.yml"), "include: [.gitlab/kubefolio.yml]\n")
    assert "until you add" not in init("image")


@pytest.mark.slow
def test_an_upgrade_adds_the_suffix_that_gitlab_needs():
    git("remote", "set-url", "origin", "https://gitlab.com/me/notes")
    init()
    file = Path("deploy/application.yaml")
    file.write_text(file.read_text().replace("notes.git", "notes"))
    init()
    assert file.read_text().count("https://gitlab.com/me/notes.git") == 2


@pytest.mark.parametrize(
    ("remote", "url", "image"),
    [
        ("git@gitlab.com:Me/Site.git", "https://gitlab.com/Me/Site.git", "registry.gitlab.com/me/site"),
        ("git@github.com-work:Me/Site.git", "https://github.com/Me/Site", "ghcr.io/me/site"),
        ("ssh://git@ssh.github.com:443/me/site.git", "https://github.com/me/site", "ghcr.io/me/site"),
        ("https://me:word@github.com/me/gitlab/", "https://github.com/me/gitlab", "ghcr.io/me/gitlab"),
        ("https://git.example.com:3000/me/a", "https://git.example.com:3000/me/a", "git.example.com:3000/me/a"),
        ("work:me/site.git", "https://github.com/me/site", "ghcr.io/me/site"),
        ("git@git.example.com:me/a.git", "https://git.example.com/me/a.git", "git.example.com/me/a"),
    ],
)
def test_a_remote_gives_the_addresses_for_argo_cd_and_the_image(remote, url, image, monkeypatch):
    Path("ssh").write_text("Host work\n  HostName github.com\nHost git.example.com\n  HostName 192.0.2.1\n")
    monkeypatch.setenv("GIT_SSH_COMMAND", f"{find_program('ssh')} -F ssh")
    git("remote", "set-url", "origin", remote)
    assert find_repository().url == url
    assert name_image(url) == image


@pytest.mark.parametrize(
    ("remote", "requirement", "reason"),
    [
        ("git@gitlab.example.com:me/notes.git", "", "--image gitlab.example.com:5050/me/notes/kubefolio"),
        ("/srv/git/notes", "", "can't clone /srv/git/notes"),
        (REMOTE, "mkdocs_material[imaging]==9.5.3", "but kubefolio needs mkdocs-material<10,>=9.7"),
        (REMOTE, "mkdocs~=1.5.0", "but kubefolio needs mkdocs<2"),
        (REMOTE, "-e ./plugin", "isn't in the image"),
        (REMOTE, "-r gone.txt", "there's no file gone.txt"),
        (REMOTE, "git+https://word@git.example.com/me/theme", "has a password"),
    ],
)
def test_what_could_not_work_is_refused_before_anything_is_written(remote, requirement, reason):
    git("remote", "set-url", "origin", remote)
    append(Path("requirements.txt"), requirement)
    before = read_tree()
    result = CliRunner().invoke(main, ["init", "--deploy", "image"])
    assert result.exit_code == 2
    assert reason in result.output
    assert read_tree() == before


@pytest.mark.slow
def test_the_owner_names_the_image_on_their_own_gitlab():
    git("remote", "set-url", "origin", "git@gitlab.example.com:me/notes.git")
    CliRunner().invoke(main, ["init", "--deploy", "argocd", "--image", "images.example.com/me/notes"])
    assert load("deploy/values.yaml")["image"]["repository"] == "images.example.com/me/notes"


def test_ci_also_installs_what_no_file_names():
    Path("requirements.txt").write_text("kubefolio\n-r docs/more.txt\n")
    Path("docs/more.txt").write_text("glightbox>1\n-r ../requirements.txt\n")
    CliRunner().invoke(main, ["init", "--deploy", "pages", "--engine", "zensical"])
    _comment, _wheel, *lines = Path("vendor/requirements.txt").read_text().splitlines()
    assert lines == ["mkdocs-minify-plugin", "zensical>=0.1.6,<0.2"]


def test_requirements_of_a_program_or_of_another_python_are_no_obstacle():
    Path("requirements.txt").write_text("-e .\n")
    Path("docs/requirements.txt").write_text("mkdocs==1.4 ; python_version < '3.8'\n")
    assert "Added" in init()


@pytest.mark.slow
@pytest.mark.parametrize(("file", "line"), [("requirements.txt", "glightbox\n"), ("kubefolio.Dockerfile", "ENV A=1\n")])
def test_a_change_to_the_image_is_noticed_and_gets_a_new_tag(file, line):
    init()
    tag = load("vendor/kubefolio/Chart.yaml")["appVersion"]
    append(Path(file), line)
    assert "before your last change" in list_warnings()
    init()
    assert load("vendor/kubefolio/Chart.yaml")["appVersion"] != tag
    assert "before your last change" not in list_warnings()


def test_files_that_git_ignores_are_named():
    append(Path(".gitignore"), "*.whl\n")
    assert "git add --force vendor/kubefolio-" in init()


@pytest.mark.slow
def test_the_pod_gets_what_plugins_and_tunnels_need():
    options = {"sources": {"kubernetes": {"tunnels": ["http://cloudflared.edge.svc:2000"]}}, "private_values": "../a"}
    plugins = ["material/social", "git-revision-date-localized", {"kubefolio": options}]
    Path("mkdocs.yml").write_text(yaml.safe_dump({"plugins": plugins}))
    findings = add_deploy("argocd", HOST, TargetCluster(), asks=False)
    manifests = helm.template(Path("vendor/kubefolio"), load("deploy/values.yaml"), name="a", namespace="a")
    assert "--depth=0" in manifests
    assert "mountPath: /git readOnly: false" in " ".join(manifests.split())
    assert 'kubernetes.io/metadata.name: "edge"' in manifests
    assert "libcairo2" in Path("kubefolio.Dockerfile").read_text()
    assert any(finding.text.startswith("../a isn't in Git") for finding in findings)


def write_track_record_site(options, page='{{ portfolio("track_record") }}'):
    Path("mkdocs.yml").write_text(yaml.safe_dump({"plugins": [{"kubefolio": options}]}))
    Path("docs/record.md").write_text(page)


@pytest.mark.slow
@pytest.mark.parametrize("gitops", [".", REMOTE, "../other"])
def test_the_pod_fetches_all_commits(gitops):
    git("init", "--quiet", "../other")
    git("-C", "../other", "remote", "add", "origin", f"{REMOTE}-other")
    write_track_record_site({"sources": {"gitops": gitops}})
    findings = add_deploy("argocd", HOST, TargetCluster(), asks=False)
    manifests = helm.template(Path("vendor/kubefolio"), load("deploy/values.yaml"), name="a", namespace="a")
    assert "--depth=0" in manifests
    assert not any("git.depth" in finding.text for finding in findings)


def test_a_pipeline_fetches_all_commits_for_the_track_record_of_one_of_several_clusters():
    write_track_record_site({"clusters": {"home": {"sources": {"gitops": "."}}, "edge": {"snapshot": "edge.json"}}})
    add_deploy("pages", HOST, TargetCluster(), asks=False)
    assert "fetch-depth: 0" in "".join(file.read_text() for file in Path(".github/workflows").iterdir())


@pytest.mark.slow
def test_a_shallow_clone_in_the_pod_gets_a_warning():
    write_track_record_site({"sources": {"gitops": "."}}, page="# No block")
    add_deploy("argocd", HOST, TargetCluster(), asks=False)
    assert "depth" not in load("deploy/values.yaml")["git"]
    values = Path("deploy/values.yaml")
    values.write_text(values.read_text().replace("\ngit:\n", "\ngit:\n  depth: 1\n"))
    assert any("git.depth" in finding.text for finding in add_deploy("argocd", HOST, TargetCluster(), asks=False))


def test_the_owners_own_build_gets_one_warning_beside_ours():
    assert init("image").count("Your own build in Dockerfile lacks the cluster's data") == 1


@pytest.mark.slow
@pytest.mark.parametrize(
    ("present", "name"),
    [
        (application(REMOTE, "k8s"), "notes-site"),
        (thing(ARGOCD, "AppProject", "argocd/notes"), "notes-site"),
        (deployment("notes/old", "nginx:1"), "notes-site"),
        (application(f"{REMOTE}.git", "vendor/kubefolio"), "notes"),
    ],
)
def test_the_release_takes_no_name_of_something_else(present, name):
    add_deploy("argocd", HOST, TargetCluster(read_objects([present])), asks=False)
    assert read_application().name == read_application().namespace == name


def test_an_image_from_a_containerfile_keeps_its_name_to_itself():
    Path("Dockerfile").rename("Containerfile")
    assert choose_image(find_repository()) == "ghcr.io/me/notes/kubefolio"


def test_the_route_of_the_old_site_is_named():
    ingress = thing("networking.k8s.io/v1", "Ingress", "web/old", {"rules": [{"host": HOST}]})
    findings = add_deploy("argocd", HOST, TargetCluster(read_objects([ingress])), asks=False)
    assert any(finding.text.startswith(f"Ingress web/old already serves {HOST}") for finding in findings)


def test_a_pod_gets_the_key_from_the_variable_if_that_has_it(monkeypatch):
    monkeypatch.setenv("KUBEFOLIO_ALIAS_KEY", "5f1c9e07b3a24d68" * 4)
    facts = read_objects([thing(ARGOCD, "Application", "argocd/other")])
    add_deploy("argocd", HOST, TargetCluster(facts), asks=False)
    (absent,) = check_application(read_application(), facts, ["kubectl"])
    create = "kubectl -n notes create secret generic kubefolio-aliases --from-file=key=/dev/stdin"
    assert f"printenv KUBEFOLIO_ALIAS_KEY | {create}" in absent.next.splitlines()


@pytest.mark.slow
def test_doctor_ticks_only_our_application_at_the_last_commit():
    def check(*objects):
        return next(check_application(read_application(), read_objects(objects), ["kubectl"]))

    def synced_to(commit):
        return application(REMOTE, "vendor/kubefolio", sync={"status": "Synced", "revision": git("rev-parse", commit)})

    git("commit", "--allow-empty", "--message=first")
    init()
    git("add", "deploy")
    git("commit", "--message=second")
    absent = check(thing(ARGOCD, "Application", "argocd/other"))
    assert [step.partition(" --from-file")[0] for step in absent.next.splitlines()] == [
        "kubectl create namespace notes",
        "kubectl -n notes create secret generic kubefolio-aliases",
        "kubectl apply -f deploy/application.yaml",
    ]
    assert "deploys something else" in check(application(REMOTE, "k8s")).text
    assert "at an older commit" in check(synced_to("HEAD~")).text
    assert "doesn't have" in check(synced_to("a" * 40)).text
    assert check(synced_to("HEAD")).level == "ok"


@pytest.mark.slow
def test_the_middlewares_of_the_old_route_are_named_until_the_new_one_has_them():
    cluster = TargetCluster(read_objects([reach.ingress_route("crowdsec")]))
    assert "middlewares: shop-crowdsec." in str(add_deploy("argocd", reach.HOST, cluster, asks=False))
    values = load("deploy/values.yaml")
    values["ingressRoute"]["middlewares"] = [{"name": "crowdsec", "namespace": "shop"}]
    Path("deploy/values.yaml").write_text(yaml.safe_dump(values))
    assert "shop-crowdsec" not in str(add_deploy("argocd", reach.HOST, cluster, asks=False))
    manifests = yaml.safe_load_all(helm.template(Path("vendor/kubefolio"), values, name="a", namespace="a"))
    [route] = (manifest for manifest in manifests if manifest and manifest["kind"] == "IngressRoute")
    assert route["spec"]["routes"][0]["middlewares"] == values["ingressRoute"]["middlewares"]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "is_kept"), [("shop-crowdsec@kubernetescrd", True), ("shop-crowdsec", False), ("crowdsec", False)]
)
def test_a_middleware_without_a_namespace_is_one_of_the_site(name, is_kept):
    cluster = TargetCluster(read_objects([reach.ingress_route("crowdsec")]))
    add_deploy("argocd", reach.HOST, cluster, asks=False)
    values = load("deploy/values.yaml")
    values["ingressRoute"]["middlewares"] = [{"name": name}]
    Path("deploy/values.yaml").write_text(yaml.safe_dump(values))
    assert ("lacks the old one" not in str(add_deploy("argocd", reach.HOST, cluster, asks=False))) == is_kept


@pytest.mark.slow
def test_an_ssh_url_that_the_chart_refuses_is_named():
    init()
    values = load("deploy/values.yaml")
    values["git"]["repository"] = "ssh://git@git.example.net/notes.git"
    Path("deploy/values.yaml").write_text(yaml.safe_dump(values))
    assert "only clones over HTTPS" in str(add_deploy("argocd", reach.HOST, TargetCluster(), asks=False))


@pytest.mark.slow
def test_the_url_follows_the_remote_until_the_owner_sets_their_own():
    init()
    moved, inside = "https://github.com/me/moved", "http://forgejo.forgejo.svc:3000/me/notes.git"
    git("remote", "set-url", "origin", moved)
    assert f"to your Git remote, {moved}" in init()
    files = [Path("deploy/application.yaml"), Path("deploy/values.yaml")]
    for file in files:
        file.write_text(file.read_text().replace(moved, inside))
    assert "Kept your repository" in init()
    git("remote", "set-url", "origin", REMOTE)
    init()
    assert [file.read_text().count(inside) for file in files] == [2, 1]


@pytest.mark.slow
@pytest.mark.parametrize("first", ["review", "deploy"])
def test_what_the_deployment_creates_needs_no_second_review(first):
    def run(*arguments):
        return CliRunner().invoke(main, arguments).output

    def save(*objects):
        Path("../dump.json").write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": objects}))

    git("remote", "set-url", "origin", "https://github.com/ottilie/heron")
    objects = [deployment("argocd/argocd-server", "quay.io/argoproj/argocd:v3.0.0")]
    objects.append(thing(ARGOCD, "AppProject", "argocd/default", {}))
    save(*objects)
    run("init", "--from", "../dump.json")
    steps = [lambda: run("review", "--yes"), init]
    for step in steps if first == "review" else reversed(steps):
        step()
    name = read_application().name
    rendered = helm.template(Path("vendor/kubefolio"), load("deploy/values.yaml"), name=name, namespace=name)
    objects += filter(None, yaml.safe_load_all(rendered + "\n---\n" + Path("deploy/application.yaml").read_text()))
    save(*objects, thing("v1", "Namespace", f"/{name}"))
    assert "No new names" in run("review")
    assert "may be public" not in run("build", "--no-strict")
    assert Path(f"site/cluster/applications/{name}/index.html").exists()
    assert not [page for page in Path("site").rglob("*.html") if "ottilie" in page.read_text("utf-8")]
