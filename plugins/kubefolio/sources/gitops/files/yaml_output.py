"""Write YAML as Helm and Flux do. Quotes matter, since `tpl` and Flux's variables work on the text."""

import json
import re

from kubefolio.support.go_yaml import Plain, resolve

_UNPRINTABLE = re.compile("[^\n\x20-\x7e\xa0-\u2027\u202a-\ud7ff\ue000-\ufefe\uff00-\ufffd]")
_NOT_PLAIN = re.compile(r"""^(?:[ #,\[\]{}&*!|>'"%@`]|[-?:](?: |$)|---|\.\.\.)|:(?: |$)| #| $|\n""")
_NOT_A_BLOCK = re.compile(r" $|\A\s", re.MULTILINE)


def is_unquoted(text: str) -> bool:
    """Return whether Helm and Flux write a string to YAML without quotes."""
    return resolve(text) is text and not _NOT_PLAIN.search(text) and not _UNPRINTABLE.search(text)


def write_scalar(value: Plain) -> list[str]:
    """Return the YAML lines for a scalar, or an empty list or mapping. Lines after the first are indented."""
    if not isinstance(value, str) or resolve(value) is not value or _UNPRINTABLE.search(value):
        return [json.dumps(value, ensure_ascii=False)]
    if is_unquoted(value):
        return [value]
    if "\n" not in value:
        return ["'{}'".format(value.replace("'", "''"))]
    if _NOT_A_BLOCK.search(value):
        return [json.dumps(value, ensure_ascii=False)]
    final_newlines = len(value) - len(value.rstrip("\n"))
    header = {0: "|-", 1: "|"}.get(final_newlines, "|+")
    return [header, *(f"  {line}" for line in value.removesuffix("\n").split("\n"))]
