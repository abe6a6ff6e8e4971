"""Merge kubefolio's locked requirements with the lines that the owner added to `requirements.txt`."""

from __future__ import annotations

import re
from collections.abc import Collection

from packaging.requirements import InvalidRequirement, Requirement
from packaging.specifiers import SpecifierSet

from kubefolio.support.frozen import frozen

OUR_COMMENT = "#| "
"""How a comment of kubefolio's begins. It's replaced with the versions, while the owner's comments stay."""
_LINE_END = re.compile(r"(?<!\\)\n")
_COMMENT = re.compile(r"#(?<!\S#).*")  # at the start or after a space; with the sign first, the search is quick
_HASH = re.compile(r"--hash[= ]\S+")
_PACKAGE = re.compile(r"[A-Za-z0-9][\w.-]*")
_VENDORED = re.compile(r"(\./)?vendor/kubefolio-\d")
_INSTALLING_OPTIONS = ("-r", "--requirement", "-e", "--editable")


@frozen
class RequirementLine:
    """A line of a requirements file, with its continuation lines."""

    text: str

    @property
    def requirement(self) -> str:
        """Return the line without hashes and comments."""
        text = self.text.replace("\\\n", " ")
        text = _COMMENT.sub("", text)
        text = _HASH.sub("", text)
        return " ".join(text.split())

    @property
    def package(self) -> str:
        """Return the normalized name of the package; empty for comments and options."""
        if self.is_vendored:
            return "kubefolio"
        name = _PACKAGE.match(self.requirement)
        return re.sub(r"[-_.]+", "-", name[0]).lower() if name else ""

    @property
    def is_vendored(self) -> bool:
        """Return whether the line installs the kubefolio in `vendor/`."""
        return bool(_VENDORED.match(self.requirement))

    @property
    def versions(self) -> SpecifierSet:
        """Return the versions that the line allows."""
        try:
            return Requirement(self.requirement).specifier
        except InvalidRequirement:
            return SpecifierSet()

    @property
    def lacks_hash(self) -> bool:
        """Return whether the line installs something without a hash."""
        if self.requirement.startswith("-"):
            return self.requirement.startswith(_INSTALLING_OPTIONS)
        return bool(self.requirement) and not _HASH.search(self.text)


def split_lines(text: str) -> list[RequirementLine]:
    """Return the lines of a requirements file that aren't empty."""
    lines = _LINE_END.split(text.replace("\r\n", "\n"))
    return [RequirementLine(line) for line in lines if line.strip()]


def find_own_lines(text: str, ours: Collection[str]) -> list[RequirementLine]:
    """Return the owner's lines: all but kubefolio itself, and the requirements and comments that it wrote."""
    lines = [line for line in split_lines(text) if not line.text.startswith(OUR_COMMENT)]
    return [line for line in lines if line.package != "kubefolio" and line.requirement not in ours]


def contradict(first: RequirementLine, second: RequirementLine) -> bool:
    """Return whether two lines ask for the same package, and no version fits both."""
    if first.package != second.package:
        return False
    both = first.versions & second.versions
    bounds = [specifier.version.removesuffix(".*") for specifier in both]
    candidates = ["0", *bounds, *(f"{bound}.0.1" for bound in bounds if bound.replace(".", "").isdigit())]
    return not any(both.contains(version, prereleases=True) for version in candidates)


def merge_requirements(locked: list[RequirementLine], own: list[RequirementLine]) -> str:
    """Return a requirements file with both; the versions that the owner asks for replace ours.

    pip refuses a file in which only some requirements have a hash, so if one lacks it, all are left out.
    """
    pinned = {line.package for line in own if re.match(r"[^;]*(==|@)", line.requirement)}
    kept = [line for line in locked if line.package not in pinned]
    kept = [line for line in kept if not any(contradict(line, other) for other in own)]
    if any(line.lacks_hash for line in (*kept, *own)):
        kept = [RequirementLine(line.requirement) for line in kept]
        own = [_remove_hashes(line) for line in own]
    return "".join(f"{line.text}\n" for line in (*kept, *own))


def _remove_hashes(line: RequirementLine) -> RequirementLine:
    """Return one of the owner's lines without its hashes, but with its comment."""
    if not _HASH.search(line.text):
        return line
    comment = _COMMENT.search(line.text)
    return RequirementLine(f"{line.requirement}  {comment[0]}" if comment else line.requirement)
