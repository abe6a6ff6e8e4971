"""What our code must do with any bytes. A parser gives a result or its own error."""

import re
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass
from html import escape

import msgspec
import yaml

from kubefolio.claims.expectation import build_test, parse_terms
from kubefolio.facts.base import Missing
from kubefolio.facts.past.history import add_state, skip_misdated, unfold
from kubefolio.facts.past.history_file import decode_lines, encode_lines
from kubefolio.sources.gitops.files.documents import ParsedFile, parse_file
from kubefolio.sources.gitops.render.gotemplate import Library, render
from kubefolio.sources.gitops.render.template_functions import FUNCTIONS, GoTemplateError
from kubefolio.support import bounded_yaml
from kubefolio.support.errors import SnapshotError
from tests.rendering.components import text_rules


@dataclass(frozen=True)
class Target:
    """A piece of code under test."""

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


def check_masks(data: bytes) -> None:
    """Masked text is no markup, and works like a string. The argument of its methods comes after a NUL."""
    text, _, other = data.decode(errors="replace").partition("\0")
    text_rules.check_masked_page(text)
    text_rules.check_masked_methods(text, other)


def check_labels(data: bytes) -> None:
    """Any HTML can be labelled, and so can the same characters as a text and as the values of attributes."""
    text = data.decode(errors="replace")
    labelled = text_rules.LABELS.in_html(text)
    assert re.findall("[<>]", labelled) == re.findall("[<>]", text)
    value = text.replace("&", "&amp;").replace("'", "&#39;")
    text_rules.check_labelled(f"<a id='{value}' title='{value}'>{escape(text)}</a>")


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
    "masks": Target(
        check_masks,
        ["ghcr.io/a/b_c:1.2@sha256:ab\0/", "Talos (v1.13.4)\0 ", "**a** [b](http://c.io) <i>\n\n    d\0*"],
        "http:// www. mailto: a@b.io :smile: 1/2 (tm) &amp; {{ == ~~ ^^ __ \ufdd0 \U000e003c",
    ),
    "labels": Target(
        check_labels,
        ['<a title="On node-ccccccc">name-fffffff-db</a>', '<pre class="mermaid">node-ccccccc --&gt; b[node-zzzzzzz]'],
        "<script> </script> <!-- --> alt=' &#45; .example " + " ".join(text_rules.ALIASES),
    ),
}
