"""A file that would use up time or memory is named with its limit, and the rest of the repository is read."""

import json
import os

import pytest

from kubefolio.sources.gitops.files import globs
from kubefolio.sources.gitops.files.budget import LimitError, limited_to
from kubefolio.sources.gitops.files.patterns import MAX_MATCHING_S
from kubefolio.sources.gitops.files.settings import GitopsSettings
from kubefolio.sources.gitops.reader import read
from kubefolio.sources.gitops.render.gotemplate import TemplateLimitError, render
from tests.reports import add_texts
from tests.sources.gitops.conftest import write
from tests.sources.gitops.manifests import application, in_folder

HEAD = "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: web}\n"
WORKLOAD = HEAD + "spec: {selector: {matchLabels: {}}, template: {spec: {containers: [{image: 'nginx:1.27'}]}}}\n"
GOOD = {
    "apps/good.yaml": application("good", in_folder("good")),
    "apps/big.yaml": application("big", in_folder("big")),
    "good/web.yaml": WORKLOAD,
}
LONG = '{{ $s := repeat 100000 "x" }}'
TREE = "{{ $l := until 999 }}{{ range until 40 }}{{ $l = list $l $l }}{{ end }}"
DOUBLING = '{{ $s := "x" }}{{ range until 40 }}{{ $s = print $s $s }}{{ end }}'


def slow(*values):
    return pytest.param(*values, marks=pytest.mark.nightly)


@pytest.mark.parametrize(
    "template",
    [
        DOUBLING,
        LONG + '{{ replace "x" $s $s }}',
        LONG + "{{ join $s (until 9999) }}",
        LONG + '{{ regexReplaceAll "x" $s $s }}',
        LONG + '{{ regexReplaceAllLiteral "x" $s $s }}',
        LONG + "{{ trimAll $s $s }}",
        LONG + "{{ range until 99 }}{{ $_ := title $s }}{{ end }}",
        TREE + "{{ $l }}",
        TREE + "{{ toYaml $l }}",
        TREE + "{{ dict $l 1 }}",
        '{{ indent 200 (repeat 999999 "\\n") | len }}',
        '{{ $d := dict }}{{ $_ := set $d "self" $d }}{{ toJson $d }}',
        slow("{{1}}" * 700_000),
        slow("{{" * 1_000_000),
        slow(TREE + "{{ deepCopy $l }}"),
        slow("{{ range until 9999 }}{{ range until 9999 }}{{ end }}{{ end }}"),
        slow("{{ range until 9999 }}{{ $_ := uniq (until 9999) }}{{ end }}"),
        slow('{{ regexMatch "^(a|aa)+$" (print (repeat 500 "a") "b") }}'),
        slow('{{ range until 9999 }}{{ tpl "{{ range until 9999 }}{{ end }}" 1 }}{{ end }}'),
    ],
    ids=lambda template: template[-40:],
)
def test_a_template_stops_at_a_limit(template):
    with pytest.raises(TemplateLimitError, match=r"(than|within) \d+ "):
        render(template, {})


def test_patterns_share_their_time():
    pattern = globs.source_pattern("{a,aa}" * 60 + "[bc]")
    with limited_to(1000) as budget:
        budget.matching_s = MAX_MATCHING_S - 0.05
        with pytest.raises(LimitError, match="matching patterns"):
            pattern.match("a" * 100)


def aliases(levels, leaf):
    lines = [f"a0: &a0 {leaf}\n"]
    lines += [f"a{level + 1}: &a{level + 1} [{f'*a{level}, ' * 10}]\n" for level in range(levels)]
    return HEAD + "".join(lines)


def doubling_patch():
    operations = [{"op": "copy", "from": "/spec", "path": f"/spec/copy{number}"} for number in range(60)]
    patch = {"target": {"kind": "Deployment"}, "patch": json.dumps(operations)}
    return {
        "big/kustomization.yaml": json.dumps({"resources": ["web.yaml"], "patches": [patch]}),
        "big/web.yaml": HEAD + f"spec: {{text: {'x' * 100_000}}}",
    }


def doubling_components():
    files = {f"c{level}/kustomization.yaml": f"components: [../c{level + 1}, ../c{level + 1}]" for level in range(28)}
    return files | {"big/kustomization.yaml": "components: [../c0]"}


DEEP = HEAD + f"a: &a {'[' * 150}{']' * 150}\nb: {'[' * 150}*a{']' * 150}"
CHART = {"big/Chart.yaml": "name: big", "big/templates/web.yaml": DOUBLING}


@pytest.mark.parametrize(
    ("files", "named", "limit"),
    [
        ({"big/web.yaml": aliases(5, "x" * 50_000)}, "big/web.yaml", "8000000 characters"),
        ({"big/web.yaml": "---\n".join([aliases(3, "x" * 5_000)] * 3)}, "big/web.yaml", "8000000 characters"),
        ({f"big/{name}.yaml": aliases(3, name * 5_000) for name in "ab"}, "big/b.yaml", "to the repository"),
        ({"big/web.yaml": DEEP}, "big/web.yaml", "200 levels"),
        (CHART, "big/templates/web.yaml", "3000000 units of work"),
        (doubling_patch(), "apps/big.yaml", "5000000 units of work"),
        slow(doubling_components(), "apps/big.yaml", "5000000 units of work"),
    ],
)
def test_the_file_and_the_limit_are_named_and_the_rest_is_read(files, named, limit, world):
    facts = world(GOOD | files)
    messages = {problem.file: problem.message for problem in facts.problems if problem.kind_of_problem == "limit"}
    assert limit in messages[named]
    assert {declared.name: declared.images for declared in facts.declared}["good"] == ("nginx:1.27",)


def test_a_template_has_no_more_work_than_is_left():
    with limited_to(10_000), pytest.raises(TemplateLimitError):
        render("{{ range until 9999 }}{{ . }}{{ end }}", {})


def test_slow_charts_share_one_limit(tmp_path):
    files = {}
    for name in "abcde":
        files[f"apps/{name}.yaml"] = application(name, in_folder(name))
        files[f"{name}/Chart.yaml"] = f"name: {name}"
        files[f"{name}/templates/web.yaml"] = LONG * 15 + WORKLOAD
    write(tmp_path, GOOD | files)
    warnings = []
    facts = read(GitopsSettings(url=str(tmp_path), max_work=100_000), None, add_texts(warnings))
    rendered = {declared.name for declared in facts.declared if declared.images}
    assert {"good"} <= rendered < {"good", *"abcde"}
    assert ["max_work" in warning for warning in warnings] == [True]
    assert not [
        problem for problem in read(GitopsSettings(url=str(tmp_path)), None).problems if "limit" in problem.message
    ]


def test_the_files_after_a_huge_one_in_git_are_read(repository, tmp_path):
    repository.commit(GOOD | {"big/web.yaml": "#" * 9_000_000}, "Add a huge file")
    facts = read(GitopsSettings(url=repository.root.as_uri()), tmp_path / "cache")
    assert [problem.file for problem in facts.problems if "4000000 bytes" in problem.message] == ["big/web.yaml"]
    assert "good/web.yaml" in {document.file for document in facts.documents}


@pytest.mark.parametrize(
    "rules",
    [
        "/*\n!/apps",
        "*\n!*/\n!*.yaml",
        "apps/*",
        "**/old/",
        "apps/**/x.yaml",
        "a**.yaml",
        "*/",
        "[!a]*.md",
        "\\!note",
        "[",
    ],
)
def test_ignore_rules_agree_with_git(rules, repository):
    paths = ["!note", "a.yaml", "apps/old/x.yaml", "apps/x.yaml", "docs/b.yaml", "old", "readme.md"]
    write(repository.root, dict.fromkeys(paths, "") | {".git/info/exclude": rules})
    kept = repository.git("ls-files", "--others", "--exclude-from=.git/info/exclude").split()
    assert [path for path in paths if not globs.ignored(path, globs.ignore_rules(rules))] == kept


def test_what_a_killed_fetch_left_in_the_cache_is_cleared(repository, tmp_path):
    settings = GitopsSettings(url=repository.root.as_uri(), max_bytes=1_000_000)
    repository.commit(GOOD, "Begin")
    read(settings, tmp_path / "cache")
    (store,) = tmp_path.glob("cache/gitops/*.git")
    write(store, {"refs/kubefolio/head.lock": "", "objects/pack/tmp_pack_1": "x" * 2_000_000})
    os.utime(store / "objects/pack/tmp_pack_1", (0, 0))
    repository.commit({"big/web.yaml": WORKLOAD}, "Go on")
    assert "big/web.yaml" in {document.file for document in read(settings, tmp_path / "cache").documents}
