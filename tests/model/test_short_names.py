"""Pages leave out the words of a name that only repeat the application's place."""

import json
from random import Random

import pytest
from msgspec.structs import replace

from benchmarks.facts import read_objects
from kubefolio.facts.kinship import ALIASED
from kubefolio.facts.repository import Repository
from kubefolio.model.applications import applications
from kubefolio.privacy.decisions import Choice
from kubefolio.rendering.pages.base import PageData
from tests.engines.sites import SmallSite
from tests.model.manifests import deployment, thing
from tests.model.test_gathering_git import declared, in_git
from tests.privacy import public
from tests.real.lopsided.site import write_dump
from tests.scenarios.objects import found


def deploy(place, path, image="runner", project="default"):
    """Return an Application at `namespace/name`, and its Deployment."""
    namespace, name = place.split("/")
    spec = {
        "project": project,
        "destination": {"name": "in-cluster", "namespace": namespace},
        "source": {"repoURL": "https://git.example.org/lab.git", "path": path},
    }
    status = {"resources": [{"group": "apps", "kind": "Deployment", "namespace": namespace, "name": name}]}
    application = thing("argoproj.io/v1alpha1", "Application", f"argocd/{name}", spec, status=status)
    return [application, deployment(place, f"example/{image}:1.0")]


def shorten(*deployed):
    facts = read_objects([item for objects in deployed for item in objects])
    return [application.short_name for application in applications(facts)]


def abbreviate(*deployed):
    facts = read_objects([item for objects in deployed for item in objects])
    return [application.shortest or application.name for application in applications(facts)]


@pytest.mark.parametrize(
    ("place", "path", "image", "expected"),
    [
        ("media/attic-media-jellyfin", "apps/attic/media/jellyfin", "jellyfin", "jellyfin"),
        ("media/media-jellyfin", "", "jellyfin", "jellyfin"),
        ("arr/arr-vpn-downloads", "apps/arr/downloads", "runner", "vpn-downloads"),
        ("books/ledger-attic", "ledger/overlays/attic", "runner", "ledger"),
        ("books/tenant-ledger-prod", "ledger/prod", "runner", "ledger"),
        ("books/attic.ledger", "clusters/attic/10-ledger/app", "runner", "ledger"),
        ("kube-system/metrics-server-in-cluster", "", "metrics-server", "metrics-server"),
        ("cert-manager/cert-manager-cert-manager", "cert-manager/cert-manager", "runner", "cert-manager"),
        ("rook-ceph/attic-rook-ceph-operator", "attic/rook-ceph/operator", "runner", "rook-ceph-operator"),
        ("database/loft-database-clusters", "loft/database/clusters", "runner", "database-clusters"),
        ("home/home-assistant", "home/assistant", "runner", "home-assistant"),
        ("network/external-dns", "network/external/dns", "runner", "external-dns"),
        ("media/media-browser", "media/media-browser", "runner", "media-browser"),
        ("shop/shop-api", "shop/api", "api", "shop-api"),
        ("keycloak/keycloak-themes", "keycloak/themes", "runner", "keycloak-themes"),
        ("books/ledger-config", "ledger/config", "runner", "ledger-config"),
        ("books/old-ledger", "apps/ledger", "ledger", "old-ledger"),
        ("uptime/uptime-kuma-uptime-tenant", "apps/uptime-kuma", "runner", "uptime-kuma"),
        ("media/plex-tidy", "apps/media/plex/tools/tidy", "runner", "plex-tidy"),
        ("database/immich-database", "database/immich", "postgres", "immich-database"),
        ("blog/blog-nginx", "blog", "nginx", "blog-nginx"),
        ("staging/ledger-staging", "ledger/staging", "runner", "ledger-staging"),
        ("network/network-policies", "network/policies", "runner", "network-policies"),
    ],
)
def test_the_rest_of_a_name_still_identifies_the_application(place, path, image, expected):
    assert abbreviate(deploy(place, path, image, project="tenant")) == [expected]


@pytest.mark.parametrize(
    ("place", "path", "image", "expected"),
    [
        ("media/attic-media-jellyfin", "apps/attic/media/jellyfin", "jellyfin", "jellyfin"),
        ("kube-system/metrics-server-in-cluster", "", "metrics-server", "metrics-server"),
        ("logs/logs-loki-distributor", "logs/loki-distributor", "loki", "loki-distributor"),
        ("ballot/ballot-portal", "apps/ballot-portal", "portal", "ballot-portal"),
        ("ballot/ballot-public", "ballot/public", "public", "ballot-public"),
        ("ballot/ballot-redis", "ballot/redis", "redis", "ballot-redis"),
        ("books/ledger-attic", "ledger/overlays/attic", "runner", "ledger-attic"),
    ],
)
def test_pages_only_shorten_the_name_of_known_software(place, path, image, expected):
    assert shorten(deploy(place, path, image)) == [expected]


def helm(namespace, release="cloudflared"):
    return {"meta.helm.sh/release-name": release, "meta.helm.sh/release-namespace": namespace}


def install(name, image="runner", namespace="tools"):
    """Return the Deployment of a Helm release."""
    return [deployment(f"{namespace}/{name}", f"example/{image}:1.0", annotations=helm(namespace, name))]


@pytest.mark.parametrize(
    ("objects", "expected"),
    [
        (install("ledger-release"), ["ledger"]),
        (install("ledger-helm-release"), ["ledger"]),
        (install("press-release", "press-release"), ["press-release"]),
        (install("todo-app"), ["todo-app"]),
        (install("ledger-release") + install("ledger"), ["ledger", "ledger-release"]),
        (install("ledger-release") + install("ledger-helmrelease"), ["ledger-helmrelease", "ledger-release"]),
        (deploy("media/jellyfin-app", "", "jellyfin"), ["jellyfin"]),
        (deploy("media/media-jellyfin-release", "", "jellyfin"), ["jellyfin"]),
        (deploy("books/ledger-release", "", "ledger"), ["ledger"]),
        (deploy("media/media-gitea", "media/gitea") + install("gitea-release"), ["gitea-release", "gitea"]),
    ],
)
def test_pages_leave_out_a_word_for_the_deployers_object(objects, expected):
    assert shorten(objects) == expected


def test_a_word_that_begins_most_names_is_the_cluster():
    names = ["ledger", "pantry", "quiz"]
    assert abbreviate(*(deploy(f"tools/talos-{name}", f"apps/{name}") for name in names)) == names


@pytest.mark.parametrize(("word", "others"), [("backend", []), ("payments", ["blog", "wiki"])])
def test_a_word_that_may_name_a_tier_or_a_team_stays_but_the_owner_can_leave_it_out(word, others):
    names = ["ledger", "pantry", "quiz"]
    objects = [item for name in names for item in deploy(f"tools/{word}-{name}", f"apps/{name}")]
    objects += [item for name in others for item in deploy(f"tools/{name}", f"apps/{name}")]
    abbreviations = {each.short_name: each.abbreviations for each in applications(read_objects(objects))}
    assert abbreviations == {f"{word}-{name}": (name,) for name in names} | dict.fromkeys(others, ())
    assert (f"{word}-quiz", "quiz") in [each.names for each in applications(read_objects(objects))]


def test_copies_of_one_product_keep_its_name():
    copies = [deploy(f"{region}/ledger-{region}", f"ledger/{region}", "ledger") for region in ("ap", "eu", "us")]
    assert shorten(*copies) == ["ledger-ap", "ledger-eu", "ledger-us"]


def test_two_applications_keep_the_words_that_tell_them_apart():
    both = [deploy(f"{team}/attic-{team}-quiz", f"attic/{team}/quiz") for team in ("blue", "red")]
    assert abbreviate(*both) == ["blue-quiz", "red-quiz"]


def test_no_application_takes_the_name_of_another():
    assert shorten(deploy("blue/gitea", "blue/gitea"), deploy("red/red-gitea", "red/gitea")) == ["gitea", "red-gitea"]


def test_namesakes_are_told_apart_by_their_namespaces():
    tunnels = [deployment(f"{namespace}/cloudflared", annotations=helm(namespace)) for namespace in ("edge", "media")]
    assert shorten(tunnels) == ["cloudflared (edge)", "cloudflared (media)"]


def test_copies_in_git_are_told_apart_by_their_environments_or_else_numbered():
    copies = [declared("wiki", environments=(number,)) for number in (0, 1)]
    copies += [declared("blog", file=file) for file in ("a.yaml", "b.yaml")]
    repository = Repository("infra", "", "", None, 1, 1, shown_environments=("staging", "prod"))
    facts = replace(in_git(*copies), repository=found(repository, source="gitops"))
    labels = [application.short_name for application in applications(facts)]
    assert labels == ["blog (1)", "blog (2)", "wiki (staging)", "wiki (prod)"]


def draw_application(random, namespaces):
    namespace = random.choice(namespaces)
    software = random.choice(["gitea", "grafana", "jellyfin", "quiz"])
    name = "-".join([*random.choice([[], ["attic"], ["attic", "tools"], ["tools"]]), software])
    objects = deploy(f"{namespace}/{name}", f"attic/tools/{software}", software)
    objects[0]["metadata"]["namespace"] = namespace  # so that two Applications can share a name
    return (namespace, name), objects


def label_in_public(by_place, choice):
    facts = read_objects([item for objects in by_place.values() for item in objects])
    edition = public(facts, software="publish", names=Choice(others="publish", **choice))
    listed = [application for application in applications(edition) if not application.is_hidden]
    assert len({application.short_name for application in listed}) == len(listed)
    return {(each.namespace, each.name): each.short_name for each in listed if not ALIASED.search(each.name)}


@pytest.mark.parametrize("seed", range(12))
def test_labels_are_unique_and_no_private_application_changes_a_public_one(seed):
    random = Random(seed)  # noqa: S311  # only test data
    shown = dict(draw_application(random, ["tools", "media", "web"]) for _ in range(random.randint(2, 6)))
    private = dict(draw_application(random, ["cellar", "vault"]) for _ in range(random.randint(1, 4)))
    for name in ("attic-zebra", "attic-tools-okapi", "tools-quagga")[: random.randint(0, 3)]:
        private["tools", name] = deploy(f"tools/{name}", f"attic/tools/{name}")
    choice = {"hide": ("cellar", "vault"), "alias": ("zebra", "okapi", "quagga")}
    assert label_in_public(shown | private, choice) == label_in_public(shown, choice)


def test_names_are_shortened_without_gitops_and_after_a_removal():
    names = ["gitea", "grafana", "jellyfin"]
    world = PageData(read_objects([deployment(f"tools/orion-tools-{name}", f"{name}/{name}:1.0") for name in names]))
    assert [application.short_name for application in world.applications] == names
    assert world.shorten("orion-tools-sonarr") == "sonarr"
    assert world.shorten("orion-tools-old") == "orion-tools-old"


def make_site(folder, names, *more, **options):
    site = SmallSite(folder)
    objects = [*deploy("media/attic-media-quizzard", "attic/media/quizzard"), *deploy("web/blog", "blog"), *more]
    write_dump(objects, folder / "dump")
    site.configure(sources={"kubernetes": {"dump": "dump"}}, only=["applications", "architecture"], **options)
    site.write("public.yml", json.dumps({"software": "publish", "names": {"others": "publish", **names}}))
    return site


@pytest.mark.slow
def test_links_and_notes_accept_a_short_name_that_pages_do_not_use(tmp_path):
    site = make_site(tmp_path, {})
    site.write("docs/index.md", "# Home\n\n[One](app:quizzard), [two](app:media/attic-media-quizzard)\n")
    site.write("docs/apps/quizzard.md", "Restart it on Sundays.\n")
    site.succeed("build")
    assert site.read("site/index.html").count('href="applications/attic-media-quizzard/"') == 2
    assert "<b>attic-media-quizzard</b>" in site.read("site/architecture/index.html").replace("&#45;", "-")
    assert "Restart it on Sundays." in site.read("site/applications/attic-media-quizzard/index.html")
    assert '"attic-media-quizzard"' in site.read("site/applications/inventory.csv")


@pytest.mark.parametrize("choice", ["hide", "alias"])
@pytest.mark.parametrize("name", ["quizzard", "attic-media-quizzard"])
@pytest.mark.slow
def test_a_link_by_the_short_name_neither_breaks_nor_reveals_a_private_application(tmp_path, choice, name):
    site = make_site(tmp_path, {choice: [name]})
    site.write("docs/index.md", "# Home\n\n[My game](app:quizzard)\n")
    site.succeed("build")
    for page in ("", "applications/", "architecture/"):
        assert "quizzard" not in site.read(f"site/{page}index.html")


@pytest.mark.slow
def test_a_release_keeps_its_address_and_the_answers_about_it(tmp_path):
    releases = [*install("ledger-release"), *install("zebra-release"), *install("okapi-release")]
    names = {"others": "alias", "publish": ["ledger-release"], "hide": ["zebra-release"]}
    site = make_site(tmp_path, names, *releases)
    site.write("docs/index.md", "# Home\n\n[One](app:ledger), [two](app:ledger-release), [three](app:zebra)\n")
    site.succeed("build")
    assert site.read("site/index.html").count('href="applications/ledger-release/"') == 2
    assert ">ledger</a>" in site.read("site/applications/index.html")
    pages = "".join(page.read_text("utf-8") for page in tmp_path.glob("site/**/*.html"))
    assert ("zebra" in pages, "okapi" in pages) == (False, False)


@pytest.mark.slow
def test_a_hidden_application_changes_no_short_name(tmp_path):
    both = [*deploy("media/media-gitea", "media/gitea"), *deploy("cellar/tools-gitea", "tools/gitea")]
    site = make_site(tmp_path, {"hide": ["cellar"]}, *both)
    site.succeed("build")
    assert "<b>gitea</b>" in site.read("site/architecture/index.html")


@pytest.mark.slow
def test_a_name_that_the_owner_gives_stays_whole(tmp_path):
    site = make_site(tmp_path, {}, applications={"rename": {"media/quizzard": "media-quizzard"}})
    site.succeed("build")
    assert ">media-quizzard</a>" in site.read("site/applications/index.html").replace("&#45;", "-")


@pytest.mark.parametrize(("place", "entry"), [("cellar/quizzard", "cellar"), ("tools/blue-quizzard", "tools/quizzard")])
@pytest.mark.slow
def test_a_shared_short_name_publishes_neither_a_hidden_application_nor_its_note(tmp_path, place, entry):
    site = make_site(tmp_path, {"hide": [entry]}, *deploy(place, "blue/quizzard"))
    site.write("docs/apps/quizzard.md", "Restart it on Sundays.\n")
    site.succeed("build")
    assert {page.parent.name for page in tmp_path.glob("site/applications/*/index.html")} == {
        "attic-media-quizzard",
        "blog",
    }
    assert "Sundays" not in site.read("site/applications/attic-media-quizzard/index.html")


@pytest.mark.slow
def test_a_link_by_a_name_that_two_could_have_is_told_both(tmp_path):
    site = make_site(tmp_path, {}, *deploy("office/attic-office-quizzard", "attic/office/quizzard"))
    site.write("docs/index.md", "# Home\n\n[My game](app:quizzard)\n")
    assert "Write media/attic-media-quizzard or office/attic-office-quizzard" in site.run("build").output


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "entry", "is_linked"),
    [("quizzard", "cellar", False), ("blue-quizzard", "cellar", True), ("blue-quizzard", "quizzard", False)],
)
def test_words_about_a_hidden_application_go_to_no_other(tmp_path, name, entry, is_linked):
    portfolio = {"everyday": {"quizzard": "Sunday riddles", "blog": "My diary"}}
    site = make_site(tmp_path, {"hide": [entry]}, *deploy(f"cellar/{name}", "blue/quizzard"), portfolio=portfolio)
    site.write("docs/index.md", '# Home\n\n[My game](app:quizzard)\n\n{{ portfolio("runs") }}\n')
    site.succeed("build")
    home = site.read("site/index.html")
    assert ("My diary" in home, "riddles" in home, "My game</a>" in home) == (True, False, is_linked)


@pytest.mark.slow
@pytest.mark.parametrize(
    "names",
    [{"alias": ["attic-media-quizzard"], "hide": ["cellar"]}, {"alias": ["attic-media-quizzard", "blue-quizzard"]}],
)
def test_a_name_that_two_unpublished_applications_share_means_neither(tmp_path, names):
    portfolio = {"everyday": {"quizzard": "Sunday riddles"}}
    site = make_site(tmp_path, names, *deploy("cellar/blue-quizzard", "blue/quizzard"), portfolio=portfolio)
    site.write("docs/index.md", '# Home\n\n[My game](app:quizzard)\n\n{{ portfolio("runs") }}\n')
    site.write("docs/apps/quizzard.md", "Sunday riddles\n")
    site.succeed("build")
    assert "My game</a>" not in site.read("site/index.html")
    assert not any("riddles" in page.read_text("utf-8") for page in tmp_path.glob("site/**/*.html"))


@pytest.mark.slow
def test_a_hidden_namesake_breaks_no_link_with_a_namespace_and_brings_back_no_default_list(tmp_path):
    portfolio = {"everyday": {"quizzard": "Sunday riddles"}}
    site = make_site(tmp_path, {"hide": ["cellar"]}, *deploy("cellar/quizzard", "blue/quizzard"), portfolio=portfolio)
    links = "[Public](app:media/quizzard), [other](app:cellar/quizzard)"
    site.write("docs/index.md", f'# Home\n\n{links}\n\n{{{{ portfolio("runs") }}}}\n')
    site.succeed("build")
    home = site.read("site/index.html")
    assert "Public</a>, other<" in home
    assert "<span>blog</span>" not in home


@pytest.mark.slow
def test_a_hidden_namesake_breaks_no_link_to_an_alias_with_a_namespace(tmp_path):
    names = {"alias": ["attic-media-quizzard"], "hide": ["cellar"]}
    site = make_site(tmp_path, names, *deploy("cellar/blue-quizzard", "blue/quizzard"))
    site.write("docs/index.md", "# Home\n\n[My game](app:media/quizzard)\n")
    site.succeed("build")
    assert "My game</a>" in site.read("site/index.html")
