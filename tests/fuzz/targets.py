"""What each parser must do with any bytes: give a result or its own error."""

from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass

import msgspec
import yaml

from kubefolio.claims.expectation import build_test, parse_terms
from kubefolio.core import bounded_yaml
from kubefolio.core.errors import SnapshotError
from kubefolio.facts.base import Missing
from kubefolio.facts.past.history import add_state, decode_lines, encode_lines, skip_misdated, unfold
from kubefolio.sources.gitops.files.documents import ParsedFile, parse_file
from kubefolio.sources.gitops.render.gotemplate import Library, render
from kubefolio.sources.gitops.render.template_functions import FUNCTIONS, GoTemplateError


@dataclass(frozen=True)
class Target:
    """A parser under test."""

    check: Callable[[bytes], None]
    seeds: list[str]
    """Inputs to start from."""
    words: str
    """Pieces of the language, with spaces between them."""


def check_yaml(data: bytes) -> None:
    """A repository's file survives the cache, and an owner's file loads or is a YAML error."""
    parsed = parse_file(data)
    assert msgspec.msgpack.decode(msgspec.msgpack.encode(parsed), type=ParsedFile) == parsed
    with suppress(yaml.YAMLError):
        bounded_yaml.load(data.decode(errors="replace"))


def check_template(data: bytes) -> None:
    """A template is parsed and then rendered, as in a chart, to text that can be saved."""
    template = data.decode(errors="replace")
    values = {"s": "web-1.2", "n": 3, "l": [1, "a", None], "m": {"a": {"b": True}}}
    library = Library()
    with suppress(GoTemplateError):
        library.parse(template)
        render(template, values, library=library).encode()


def check_expectation(data: bytes) -> None:
    """An expectation that's accepted can judge any value. The lines are expectation, tolerance and value."""
    expectation, tolerance, text, *_ = (data.decode(errors="replace") + "\n\n").split("\n")
    for unit, value in (("text", text), ("ratio", 0.999), ("bytes", 1e18), ("count", 0)):
        try:
            test = build_test(parse_terms(expectation), unit, tolerance)
        except ValueError:
            continue
        assert isinstance(test(value), bool | Missing)


def check_history(data: bytes) -> None:
    """A history that's accepted can be written, read again and continued."""
    try:
        lines = list(decode_lines(data, "history"))
    except SnapshotError:
        return
    assert list(decode_lines(encode_lines(lines), "history")) == lines
    if states := skip_misdated(list(unfold(lines))):
        assert add_state(lines, states[-1], states[0])


TARGETS = {
    "yaml": Target(
        check_yaml,
        [
            'a: &a {b: [1, yes, ~, "\\u00e9"]}\nc: {<<: *a, d: 2026-01-31}\ne: |\n  text\n',
            "kind: List\nitems:\n- {kind: ConfigMap, data: {token: x}, sops: {mac: x}}\n---\nkind: SealedSecret\n",
            "%YAML 1.1\n---\n? !!int 0x1\n: !<tag:%C3%A9> 1:30.5\n",
        ],
        r"--- ... &a *a <<: !!bool !!float !!binary !!set !!omap !!timestamp %TAG \U \ud800 %ED%A0%80 >- ENC[",
    ),
    "templates": Target(
        check_template,
        [
            '{{ define "t" }}{{ .s | quote }}{{ end }}{{- include "t" . | nindent 2 -}}{{/* note */}}',
            "{{ $x := list 0x1f }}{{ range $i, $v := until 9 }}{{ $x = append $x $v }}{{ end }}{{ toYaml $x }}",
            '{{ if eq .n 3 }}{{ printf "%5.2f\\u00e9" 1e3 }}{{ else with .m }}{{ tpl `{{ .a.b }}` . }}{{ end }}',
            '{{ regexReplaceAll `(?i)([a-z]+)-\\d{1,2}\\pL?` .s "${1}" }}{{ semverCompare "^1.2" "1.3.0" }}',
        ],
        r"{{ }} := .s .n .l .m $x break continue block template nil \ud800 " + " ".join(FUNCTIONS),
    ),
    "expectations": Target(
        check_expectation,
        [">= 99.9 %\n0.1 %", "in [1, 2 GiB]\n5%", ">= 1.34-rc1, < 1.36\n\nv1.34.6-beta.1+k3s1", "contains 'x'\n\nx"],
        ">= <= == != ~ .* alpha beta rc kB ٣ ²",
    ),
    "history": Target(
        check_history,
        [
            (
                '{"at":"2026-01-01T00:00:00Z","applications":{"web":"Healthy"},"measures":{"n":1.5},"schema":3}\n'
                '{"at":"2026-03-01T00:00:00+01:00","applications":{"web":null},"down":{"2026-01-02":3},"new":[1]}\n'
            ),
            '{"at":"2026-01-01T00:00:00Z","cluster":"a","applications":["web"],"versions":{"web":"1"}}\n',
        ],
        '"schema": "checks": "revisions": "unknown": null true {} [] 1e999 0001-01-01 9999-12-31 -23:59',
    ),
}
