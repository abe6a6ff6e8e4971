"""Update the catalogues from the code, and list missing translations: `make messages`.

Babel finds the messages in templates and code; those of measures and rules come from their tables. A new message has no
translation and stays English on the site until it gets one; one that the code no longer has is dropped.
"""

from __future__ import annotations

import io
import re
from collections.abc import Iterator
from contextlib import redirect_stderr
from itertools import chain
from pathlib import Path

from babel.messages.catalog import Catalog
from babel.messages.extract import extract
from babel.messages.pofile import write_po

from kubefolio.facts.base import Missing
from kubefolio.facts.factset import FactSet, readings
from kubefolio.measures import CATALOGUE, title_of
from kubefolio.measures.gitops import OBJECT_RULE, RULE
from kubefolio.measures.standard.rules import RULES
from kubefolio.model.kinds import KIND_NAMES
from kubefolio.model.stack import LAYERS
from kubefolio.support.language import DOMAIN, LOCALE, Message, read_catalogue

PACKAGE = LOCALE.parent
HEAD = f"# Sentences of kubefolio. Brought up to date by `make messages`; see CONTRIBUTING.md.\n# {DOMAIN}\n"
KEYWORDS = {
    **dict.fromkeys(("tr", "mark", "_", "sentence", "Message", "Missing")),
    "trn": (1, 2),
    "_n": (1, 2),
    "counted": (1, 2),
}
CHANGING = tuple(
    f'"{name}'.encode()
    for name in ("Project-", "Report-", "POT-", "PO-", "Last-", "Language-Team", "MIME", "Generated")
)
"""Header lines of a catalogue that change without its messages."""
CONTEXTS = ((KEYWORDS, None), ({"MarkedState": None, "mark_state": None}, "state"))
"""States have a context, to translate them separately."""
Found = tuple[str, "str | tuple[str, ...]", "str | None"]
"""File, message or its plural forms, and context."""


def find_messages() -> Iterator[Found]:
    """Yield every message, first from files, then from tables."""
    for path in sorted(chain(*(PACKAGE.rglob(f"*.{kind}") for kind in ("py", "j2", "html")))):
        yield from _in_file(path)
    for text in tables():
        yield "tables", text.form if isinstance(text, Message) else text, None


def _in_file(path: Path) -> Iterator[Found]:
    method = "python" if path.suffix == ".py" else "jinja2.ext:babel_extract"
    source = path.read_bytes()
    where = str(path.relative_to(PACKAGE))
    options = {"trim_blocks": "true", "lstrip_blocks": "true", "silent": "false"} if method != "python" else {}
    for keywords, context in CONTEXTS:
        if not re.search(rf"\b(?:{'|'.join(keywords)})\s*\(".encode(), source):  # most files; Babel is slow
            continue
        with redirect_stderr(io.StringIO()):  # Babel warns of every f-string among the parts
            messages = list(extract(method, io.BytesIO(source), keywords, (), options))
        for _, message, _, _ in messages:
            found = tuple(message) if isinstance(message, tuple | list) else message
            if found:
                yield where, found, context


def tables() -> Iterator[str]:
    """Yield the messages in tables that are only complete at run time."""
    for measure in CATALOGUE.measures:
        yield measure.title
        yield measure.definition
        yield title_of(measure.id.partition(".")[0].replace("_", " "))
    for objective in CATALOGUE.objectives:
        yield objective.title
        yield objective.down
    for rule in RULES:
        yield from (rule.title, rule.checked, rule.fix)
    yield from (RULE, OBJECT_RULE, *LAYERS)
    for field, reading in readings(FactSet()):
        yield "" if field in KIND_NAMES else field.replace("_", " ")
        yield reading.value.missing if isinstance(reading.value, Missing) else ""


def make_catalogue(code: str, known: Catalog | None) -> Catalog:
    """Return a language's catalogue with the code's current messages and the known translations."""
    made = Catalog(locale=code, domain=DOMAIN, fuzzy=False, charset="utf-8", header_comment=HEAD)
    if known:
        # Babel changes its rules: 2.19 gives Spanish a third form.
        made.mime_headers = [("Plural-Forms", known.plural_forms)]
    for where, message, context in find_messages():
        if not message:
            continue
        before = known.get(message if isinstance(message, str) else message[0], context) if known else None
        string = before.string if before else None
        made.add(message, string, locations=[(where, None)], context=context)
    return made


def encode(catalogue: Catalog) -> bytes:
    """Return a catalogue as text, sorted and without line numbers, so that it only changes with its messages."""
    text = io.BytesIO()
    write_po(text, catalogue, width=120, sort_output=True, include_lineno=False, omit_header=False)
    return b"".join(line for line in text.getvalue().splitlines(keepends=True) if not line.startswith(CHANGING))


def list_translations() -> list[str]:
    """Return the languages that have a catalogue."""
    return sorted(path.parents[1].name for path in LOCALE.glob(f"*/LC_MESSAGES/{DOMAIN}.po"))


def path_of(code: str) -> Path:
    """Return the path of a language's catalogue."""
    return LOCALE / code / "LC_MESSAGES" / f"{DOMAIN}.po"


def main() -> None:
    """Rewrite every catalogue, and list the messages without a translation."""
    for code in list_translations():
        path = path_of(code)
        made = make_catalogue(code, read_catalogue(path))
        path.write_bytes(encode(made))
        forms = ((one.id, one.string if isinstance(one.string, tuple | list) else (one.string,)) for one in made)
        untranslated = [id_ if isinstance(id_, str) else id_[0] for id_, strings in forms if id_ and not all(strings)]
        print(f"{path}: {len(made)} messages, {len(untranslated)} without a translation", *untranslated, sep="\n  ")


if __name__ == "__main__":
    main()
