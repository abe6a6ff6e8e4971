"""The order and the ranges of versions. Helm is the judge."""

import json
from itertools import product
from random import Random

import pytest

from kubefolio.support.version_ranges import parse_range
from kubefolio.support.versions import find_direction, parse_semver, shorten_version
from tests.real.servers import helm

SIGNS = ("", "=", "!=", ">", "<", ">=", "=>", "<=", "=<", "~", "~>", "^")
PRERELEASES = ("-0", "-alpha", "-rc.2", "-rc.10", "-rc.2.a", "-gke.1+b")
VERSIONS = [".".join(numbers) + end for numbers in product("012", repeat=3) for end in ("", "-rc.2", "-rc.10")]
VERSIONS += ["v1", "1.2", "1.10.0+k3s1", *(f"1.1.1{end}" for end in PRERELEASES)]


def draw_bound(random):
    numbers = random.choices("012", k=random.randint(1, 3))
    if len(numbers) < 3 and random.random() < 0.4:
        numbers.append(random.choice("xX*"))
    end = random.choice(PRERELEASES) if random.random() < 0.3 else ""
    return random.choice(("", "v")) + ".".join(numbers) + end


def draw_alternative(random):
    if random.random() < 0.1:
        return f"{draw_bound(random)} - {draw_bound(random)}"
    signs = random.choices(SIGNS, k=random.randint(1, 2))
    comparisons = [sign + random.choice(("", " ")) + draw_bound(random) for sign in signs]
    return random.choice((" ", ",", " , ")).join(comparisons)


def ask_helm(chart, expression, rows, columns):
    """Return the table of an expression's values for each `$row` and `$column`."""
    (chart / "templates").mkdir()
    (chart / "Chart.yaml").write_text("{apiVersion: v2, name: judge, version: 1.0.0}")
    (chart / "templates/table.yaml").write_text(
        "{{ range $row := .Values.rows }}\n#row {{ range $column := $.Values.columns }}"
        "{{ " + expression + " }} {{ end }}{{ end }}"
    )
    printed = helm.template(chart, {"rows": rows, "columns": columns}, name="judge", namespace="default")
    return [list(map(json.loads, line.split()[1:])) for line in printed.splitlines() if line.startswith("#row")]


@pytest.mark.real
def test_generated_ranges_hold_the_same_versions_as_in_helm(tmp_path):
    random = Random(1)  # noqa: S311
    ranges = [" || ".join(draw_alternative(random) for _ in range(random.randint(1, 2))) for _ in range(1000)]
    ranges += [sign + bound for sign in SIGNS for bound in ("*", "x.x", "*-0", "0.0.0")]
    table = ask_helm(tmp_path, "semverCompare $row $column", ranges, VERSIONS)
    versions = list(map(parse_semver, VERSIONS))
    different = []
    for text, answers in zip(ranges, table, strict=True):
        allowed = parse_range(text)
        if [version in allowed for version in versions] != answers:
            different.append(text)
    assert different == []


@pytest.mark.real
def test_versions_have_the_same_order_as_in_helm(tmp_path):
    versions = list(map(parse_semver, VERSIONS))
    ours = [[(row > column) - (row < column) for column in versions] for row in versions]
    assert ours == ask_helm(tmp_path, "(semver $row).Compare (semver $column)", VERSIONS, VERSIONS)


@pytest.mark.real
@pytest.mark.parametrize("text", ["", "main", "1.2.3.4", ">=1,", "1 ||", ">=1<2", "==1", "release-1.x"])
def test_what_helm_refuses_is_no_range(text, tmp_path):
    assert parse_range(text) is None
    with pytest.raises(helm.HelmError, match="constraint"):
        ask_helm(tmp_path, "semverCompare $row $column", [text], ["1.0.0"])


@pytest.mark.parametrize(
    "tags",
    [
        "12.0.0-rc.1 12.0.0",
        "12.0.0-rc9 12.0.0-rc10",
        "1.0-dev 1.0-alpha",
        "2026.1.0b3 2026.1.0",
        "1.9-alpine3.22 v1.10-bookworm",
        "3.0.0-beta.2-alpine 3.0.0-alpine",
        "v1.34.6+k3s1 v1.34.6+k3s2",
        "4.0.1.929-ls99 4.0.1.929-ls100",
        "RELEASE.2025-09-07T16-13-09Z RELEASE.2025-10-15T01-29-55Z",
        "1.41.3.9314-a0bfb8370 1.41.4.9463-630c9f557",
    ],
)
def test_a_later_tag_is_an_upgrade(tags):
    earlier, later = tags.split()
    assert find_direction(earlier, later) == "upgraded"
    assert find_direction(later, earlier) == "downgraded"


@pytest.mark.parametrize(
    "tags",
    [
        "1.2 latest",
        "sha-9a1b2c3 sha-1a2b3c4",
        "1.2-g9a1b2c3 1.2-g1a2b3c4",
        "1.2-alpine3.22 1.2",
        "16.4 16",
        "16 16.4",
        "1234567 0456789",
        "pr-91 2.0",
    ],
)
def test_tags_without_an_order_only_change(tags):
    assert find_direction(*tags.split()) == "changed"


@pytest.mark.parametrize(
    ("version", "release"),
    [("v1.30.4", "1.30"), ("0.9.1", "0.9"), ("10.0.1", "10.0"), ("v0.0.31", ""), ("0.0.0-a", "")],
)
def test_a_version_is_only_shortened_to_a_release_that_exists(version, release):
    assert shorten_version(version) == release
