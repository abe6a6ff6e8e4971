"""The YAML reader: compatible with Kubernetes tools, with limits, and safe."""

from __future__ import annotations

import time

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from kubefolio.sources.gitops.files import documents
from kubefolio.sources.gitops.files.documents import parse_file
from kubefolio.support.go_yaml import YamlError


def test_the_last_definition_of_an_anchor_wins() -> None:
    assert documents.parse("a: &x 1\nb: &x 2\nc: *x\n")["c"] == 2


def test_own_keys_override_merge_keys() -> None:
    text = "base: &b {a: 1, b: 1}\nmore: &m {b: 2, c: 2}\nx: {<<: [*b, *m], a: 9}\n"
    assert documents.parse(text)["x"] == {"a": 9, "b": 1, "c": 2}


def test_unknown_tags_are_ignored() -> None:
    assert documents.parse("a: !!python/object/apply:os.system ['true']\nb: !ENV HOME\n") == {
        "a": ["true"],
        "b": "HOME",
    }


def test_an_equals_sign_is_text() -> None:
    assert documents.parse("a: =\n=: b\n") == {"a": "=", "=": "b"}


def test_a_version_with_a_trailing_zero_keeps_it() -> None:
    assert documents.parse("version: 1.10\nday: 2026-01-02\ntag: 0123\n") == {
        "version": "1.10",
        "day": "2026-01-02",
        "tag": "0123",
    }


def test_a_key_given_twice_keeps_its_last_value() -> None:
    assert documents.parse("a: 1\na: 2\n") == {"a": 2}


@pytest.mark.parametrize("text", ["[" * 300_000, "{a: " * 100_000, "- " * 100_000, "? " * 50_000])
def test_deep_nesting_is_refused_at_once(text: str) -> None:
    started = time.monotonic()
    with pytest.raises(YamlError):
        documents.parse(text)
    assert time.monotonic() - started < 2


def test_an_alias_bomb_is_refused() -> None:
    lines = ["a0: &a0 [x,x,x,x,x,x,x,x,x,x]"]
    lines += [f"a{n}: &a{n} [{','.join([f'*a{n - 1}'] * 10)}]" for n in range(1, 12)]
    with pytest.raises(YamlError, match="more than"):
        documents.parse("\n".join(lines))


def test_an_alias_within_its_own_anchor_is_refused() -> None:
    with pytest.raises(YamlError):
        documents.parse("a: &a [*a]\n")


def test_a_huge_scalar_is_read_in_bounded_time() -> None:
    started = time.monotonic()
    assert len(documents.parse("a: " + "x" * 4_000_000)["a"]) == 4_000_000
    assert time.monotonic() - started < 5


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
def test_every_unicode_encoding_is_read(encoding: str) -> None:
    assert parse_file("a: ü\r\nb: 2\r\n".encode(encoding)).documents[0].body == {"a": "ü", "b": 2}


def test_a_nul_character_is_dropped() -> None:
    assert parse_file(b"a: x\0y\nb: 2\n").documents[0].body == {"a": "x y", "b": 2}


def test_an_invalid_document_is_reported_and_the_others_are_read() -> None:
    parsed = parse_file(b"a: 1\n---\n# text\nb:\n\t- x\n---\nc: 3\n")
    assert [document.body for document in parsed.documents] == [{"a": 1}, {"c": 3}]
    assert [(flaw.line, flaw.kind) for flaw in parsed.flaws] == [(5, "broken")]


def test_a_document_marker_in_a_block_scalar_is_text() -> None:
    texts = [document.text for document in documents.split("a: |\n  x\n  ---\n  y\n---\nb: 1\n")]
    assert len(texts) == 2


def test_lines_are_those_of_the_first_content() -> None:
    assert [document.line for document in documents.split("# c\n\na: 1\n---\n\n# d\nb: 2\n")] == [3, 7]


@pytest.mark.parametrize(
    "text", [b"a: {{ .x }}\n", b"{{- if .x }}\na: 1\n{{- end }}\n", b"{% if x %}\na: [\n{% endif %}\n"]
)
def test_a_template_is_recognised_as_one(text: bytes) -> None:
    assert [flaw.kind for flaw in parse_file(text).flaws] == ["template"]


def test_secret_values_are_not_kept() -> None:
    text = b"""
apiVersion: v1
kind: Secret
metadata: {name: s}
stringData: {password: hunter2}
---
apiVersion: bitnami.com/v1alpha1
kind: SealedSecret
metadata: {name: t}
spec: {encryptedData: {password: AgBhunter2}}
---
kind: Values
adminPassword: hunter2
deep: {list: [{token: hunter2}], sealed: "ENC[AES256_GCM,data:hunter2]"}
sops: {mac: x}
"""
    parsed = parse_file(text)
    assert "hunter2" not in repr(parsed)
    assert [flaw.kind for flaw in parsed.flaws] == ["encrypted"]


WORDS = [*"{[]}: \n|>'\"\t#%a\0", "&a", "*a", "<<: ", "- ", "? ", "---\n", "!!x ", "{{", "}}", "kind: Secret\n"]
BROKEN = st.one_of(
    st.binary(max_size=400),
    st.text(max_size=400).map(str.encode),
    st.lists(st.sampled_from(WORDS), max_size=200).map(lambda words: "".join(words).encode()),
)


@settings(max_examples=400, deadline=2_000)
@given(BROKEN)
def test_the_reader_never_fails_on_any_bytes(data: bytes) -> None:
    parsed = parse_file(data)
    assert all(flaw.line >= 0 and flaw.message for flaw in parsed.flaws)


def test_only_the_metadata_of_a_sealed_secrets_template_is_kept() -> None:
    text = b"""
apiVersion: bitnami.com/v1alpha1
kind: SealedSecret
metadata: {name: db}
spec:
  template:
    data: {url: "postgres://app:hunter2@db"}
    metadata:
      labels: {team: blue}
      annotations: {kubectl.kubernetes.io/last-applied-configuration: hunter2}
"""
    (document,) = parse_file(text).documents
    assert "hunter2" not in repr(document)
    assert document.body["spec"]["template"]["metadata"]["labels"] == {"team": "blue"}
