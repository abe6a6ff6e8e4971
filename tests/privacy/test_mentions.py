"""However an application is hidden, no other application's list, object or README names it."""

import re

import pytest
from msgspec.structs import replace

from benchmarks.facts import read_objects
from kubefolio.facts.repository import Readme
from kubefolio.facts.snapshot import decode_snapshot, encode_snapshot
from kubefolio.privacy.aliases import ALIAS
from kubefolio.privacy.decisions import Choice
from kubefolio.rendering.components.notice import PageOptions
from tests.model.manifests import thing
from tests.privacy import public, redactor
from tests.privacy.releases import DOMAIN, read_releases, release
from tests.rendering.pages.test_lists import read_git, read_rows

LISTS = ("hosts", "services", "images", "volumes", "schedules", "secrets", "certificates")
SONARR = "ghcr.io/linuxserver/sonarr:4.0.1"


def dashboard(*words):
    """Return a published application with an object of each listed kind for each word."""
    workload, *others = release("homepage", "start", host="start", main="ghcr.io/gethomepage/homepage:v1.2.0")
    pod = workload["spec"]["template"]["spec"]
    pod["volumes"] = [{"name": word, "persistentVolumeClaim": {"claimName": f"{word}-files"}} for word in words]
    pod["containers"][0] |= {
        "envFrom": [{kind: {"name": f"{word}-api-key"}} for word in words for kind in ("secretRef", "configMapRef")],
        "volumeMounts": [{"name": word, "mountPath": f"/{word}"} for word in words],
    }
    paths = others[1]["spec"]["rules"][0]["http"]["paths"]
    for word in words:
        paths.append(paths[0] | {"path": f"/{word}"})
        others += [
            thing("v1", "PersistentVolumeClaim", f"start/{word}-files"),
            thing("v1", "Service", f"start/to-{word}", others[0]["spec"]),
            thing("external-secrets.io/v1", "ExternalSecret", f"start/{word}-api-key", {}),
            thing("cert-manager.io/v1", "Certificate", f"start/{word}-client", {"secretName": f"{word}-api-key"}),
        ]
    return [workload, *others]


def decide(*hidden, others="publish"):
    names = Choice(("start",), hide=hidden, others=others)
    return {"names": names, "objects": "publish", "reference": "publish", "domains": Choice((DOMAIN,))}


def read_lists(facts):
    return [row for key in LISTS for row in read_rows(facts, key, PageOptions(publishes_gaps=True))]


@pytest.mark.parametrize(
    ("image", "word", "entry", "others"),
    [
        (SONARR, "sonarr", "harbourside", "publish"),
        (SONARR, "sonarr", "media-fetcher", "alias"),
        (SONARR, "sonarr", "media-f*", "publish"),
        (SONARR, "media-fetcher", "harbour*", "publish"),
        (SONARR, "media-fetcher", "harbourside", "alias"),
        ("ghcr.io/home-assistant/home-assistant:2026.1.0", "home-assistant", "harbourside/media-fetcher", "alias"),
        ("hashicorp/vault:1.17.0", "vault", "harbourside", "publish"),
        ("valkey/valkey:8.0.1", "valkey", "harbourside", "alias"),
        ("ghcr.io/ada/quillfeather:1.0.0", "quillfeather", "harbourside", "publish"),
        ("ghcr.io/ada/quillfeather:1.0.0", "quillfeather", "harbourside", "alias"),
    ],
)
def test_the_lists_are_as_if_nothing_named_the_hidden_application(image, word, entry, others):
    hidden = release("media-fetcher", "harbourside", main=image)
    decisions = decide(entry, others=others)
    shown = public(read_releases(hidden, dashboard("grafana", word)), **decisions)
    assert read_lists(shown) == read_lists(public(read_releases(hidden, dashboard("grafana")), **decisions))
    assert "grafana-api-key" in str(read_lists(shown))
    saved = encode_snapshot(shown)
    assert word.encode() not in saved
    assert read_lists(public(decode_snapshot(saved), **decisions)) == read_lists(shown)


def test_the_lists_do_not_name_a_hidden_backup_tool():
    facts = read_releases(release("nightly", "harbourside", main="restic/restic:0.17.0"), dashboard("restic"))
    assert "restic" not in str(read_lists(public(facts, **decide("harbourside"))))


def cron_job(place, image):
    pod = {"spec": {"containers": [{"name": "main", "image": image}]}}
    return [thing("batch/v1", "CronJob", place, {"schedule": "0 1 * * *", "jobTemplate": {"spec": {"template": pod}}})]


NAMED_AFTER_IT = {
    "application": cron_job("start/sonarr-backup", "restic/restic:0.17.0"),
    "image": cron_job("start/sonarr-backup", "ghcr.io/ada/sonarr-backup:1.0.0"),
    "workload": release("backups", "ops", main="restic/restic:0.17.0", sonarr="restic/restic:0.17.0"),
    "host": release("backups", "ops", host="sonarr-backup", main="restic/restic:0.17.0"),
}


@pytest.mark.parametrize("others", ["publish", "alias"])
@pytest.mark.parametrize("namesake", NAMED_AFTER_IT)
def test_what_is_named_after_a_hidden_application_does_not_share_its_name(namesake, others):
    hidden = release("media-fetcher", "harbourside", main=SONARR)
    facts = read_releases(hidden, dashboard("grafana", "sonarr"), NAMED_AFTER_IT[namesake])
    shown = public(facts, **decide("harbourside", others=others))
    assert b"sonarr" not in encode_snapshot(shown)
    assert read_lists(shown) == read_lists(public(facts, **decide("sonarr", others=others)))


def test_a_name_that_the_owner_publishes_keeps_the_name_of_hidden_software():
    facts = read_releases(release("media-fetcher", "harbourside", main=SONARR), NAMED_AFTER_IT["application"])
    decisions = decide() | {"names": Choice(("start", "sonarr-backup"), hide=("harbourside",))}
    assert "sonarr-backup" in str(read_lists(public(facts, **decisions)))


def test_hidden_software_leaves_the_terms_of_kubernetes_alone():
    node = thing("v1", "Node", "/one", labels={"node-role.kubernetes.io/control-plane": ""})
    facts = read_objects([node, *release("plane", "harbourside", main="makeplane/plane-backend:v0.23.1")])
    assert public(facts, **decide("harbourside")).nodes == public(facts, **decide()).nodes


@pytest.mark.parametrize("word", ["downloads", "photos", "tv"])
def test_a_common_word_takes_no_row_from_a_published_application(word):
    def read(*hidden):
        return read_lists(public(read_releases(*hidden, dashboard(word)), **decide("harbourside", "fetcher")))

    assert f"{word}-api-key" in str(read())
    assert read(release(word, "harbourside", main=SONARR)) == read()
    assert read(release("fetcher", word, host=word, main=SONARR)) == read()


def test_software_that_a_published_application_runs_too_keeps_its_rows():
    facts = read_releases(release("one", "harbourside", main=SONARR), release("two", main=SONARR), dashboard("sonarr"))
    decisions = decide("harbourside") | {"names": Choice(("start", "two"), hide=("harbourside",), others="publish")}
    assert "sonarr-api-key" in str(read_lists(public(facts, **decisions)))


@pytest.mark.parametrize(
    ("text", "shown"),
    [
        ("It shows Sonarr's queue.", None),
        ("It asks Media Fetcher.", "It asks ALIAS."),
        ("It counts downloads.", "It counts downloads."),
    ],
)
def test_a_readme_does_not_name_an_application_in_a_hidden_namespace(text, shown, tmp_path):
    hidden = release("media-fetcher", "harbourside", host="downloads", main=SONARR)
    facts = read_git(tmp_path, {"apps/media-fetcher/all.yaml": hidden, "apps/homepage/all.yaml": dashboard()})
    declared = tuple(replace(each, readme=Readme("README.md", text)) for each in facts.declared_applications.value)
    facts = replace(facts, declared_applications=replace(facts.declared_applications, value=declared))
    made = redactor(facts, readmes="publish", **decide("harbourside"))
    readmes = [each.readme.text for each in made.redact(facts).declared_applications.value if each.readme]
    assert [re.sub(ALIAS, "ALIAS", readme) for readme in readmes] == ([shown] if shown else [])
    assert bool(list(made.prose.list_notices())) == (shown != text)
