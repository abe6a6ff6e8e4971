"""Write new claims into the owner's files: the entries of `claims.yml`, and the links in pages."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from pathlib import Path

import yaml

from kubefolio.authoring.written import read_written
from kubefolio.claims.find import Found
from kubefolio.claims.find_results import TypedRow
from kubefolio.claims.ledger import Claim, parse_ledger, spell_check
from kubefolio.cli.setup.writers.join import Edit, yaml_file
from kubefolio.support import bounded_yaml
from kubefolio.support.errors import LedgerError
from kubefolio.support.owner_file import child


def plan_claims(file: Path, claims: Sequence[Claim]) -> Edit:
    """Return the edit that adds claims to the end of a ledger, which needn't exist."""
    text = read_written(file) if file.exists() else ""
    text = text.removesuffix("\n") + "\n"
    root = bounded_yaml.compose(text)
    listed = child(root, "claims") if isinstance(root, yaml.MappingNode) else root
    if listed and listed.start_mark.index == len(text):  # the document has only its `---`
        listed = None
    changed = yaml_file.extend(text, listed, [_to_entry(claim) for claim in claims])
    written = {claim.id for claim in parse_ledger(changed, file.name).claims}
    if any(claim.id not in written for claim in claims):
        raise LedgerError(f"{file}: can't be extended, so nothing was changed. Write its claims as a plain list")
    return Edit.keeping_form(file, changed)


def _to_entry(claim: Claim) -> dict[str, str]:
    entry = {"id": claim.id, "says": claim.says, **spell_check(claim.measure, claim.expect)}
    if claim.severity == "warn":
        entry["severity"] = claim.severity
    return entry


def plan_links(page: Path, text: str, numbers: Iterable[Found], rows: Iterable[TypedRow] = ()) -> Edit:
    """Return the edit that links numbers to claims and rows to results. `text` is the page where they were found."""
    if read_written(page) != text:
        raise LedgerError(f"{page}: has changed meanwhile, so nothing was saved. Type: kubefolio check --suggest")
    changes = {number.link: f"[{text[slice(*number.link)]}](claim:{number.claim})" for number in numbers if number.link}
    for row in rows:
        changes[row.value.span] = row.link
        if row.new_target:
            changes[row.target.span] = row.new_target
        if row.new_title:
            old = row.title_cell.text
            changes[row.title_cell.span] = old.replace(row.title, row.new_title) if row.title in old else row.new_title
    for (start, end), words in sorted(changes.items(), reverse=True):  # from the end, so that the other positions stay
        text = f"{text[:start]}{words}{text[end:]}"
    return Edit.keeping_form(page, text)
