"""Findings as JSON, JUnit for CI systems, and SARIF for code hosts."""

from __future__ import annotations

import json
import re
from collections.abc import Sequence
from hashlib import sha256
from importlib.metadata import version
from pathlib import Path
from urllib.parse import quote
from xml.etree import ElementTree as ET  # only writes XML

from kubefolio.cli.terminal.finding import ResultLine

_NOT_XML = re.compile("[^\t\n\r\u0020-\ud7ff\ue000-\ufffd\U00010000-\U0010ffff]")
_LEVELS = {"error": ("fail", "error"), "warning": ("fail", "warning"), "unverified": ("open", "none")}
"""Level of a finding → SARIF's kind and level; others are left out."""


def format_json(findings: Sequence[ResultLine], code: int) -> str:
    """Return the findings and the exit code as JSON; fields that don't apply are null."""
    keys = ("level", "area", "text", "file", "line", "next")
    told = [{key: getattr(finding, key) or None for key in keys} for finding in findings]
    return json.dumps({"schema": 1, "exit_code": code, "findings": told}, indent=2, ensure_ascii=False)


def format_junit(findings: Sequence[ResultLine], _code: int) -> str:
    """Return a JUnit test for each finding; unverified ones are skipped, not failed."""
    failures = sum(finding.level == "error" for finding in findings)
    skipped = sum(finding.level in ("unverified", "skipped") for finding in findings)
    counts = {"tests": str(len(findings)), "failures": str(failures), "errors": "0", "skipped": str(skipped)}
    root = ET.Element("testsuites", {"name": "kubefolio check", **counts})
    suite = ET.SubElement(root, "testsuite", {"name": "kubefolio check", **counts})
    for reported in findings:
        text = _NOT_XML.sub("\ufffd", reported.text)
        case = ET.SubElement(
            suite, "testcase", {"name": text.splitlines()[0], "classname": reported.file or reported.area}
        )
        if reported.file:
            case.attrib |= {"file": reported.file, "line": str(reported.line)}
        if reported.level == "error":
            ET.SubElement(case, "failure", {"message": text, "type": reported.area})
        elif reported.level in ("unverified", "skipped"):
            ET.SubElement(case, "skipped", {"message": text})
    ET.indent(root)
    return f'<?xml version="1.0" encoding="UTF-8"?>\n{ET.tostring(root, encoding="unicode")}'


def format_sarif(findings: Sequence[ResultLine], _code: int) -> str:
    """Return a SARIF result for each finding with a file, with paths from the root of the repository."""
    here = Path.cwd()
    root = next((ancestor for ancestor in (here, *here.parents) if (ancestor / ".git").exists()), here)
    folder = "".join(f"{part}/" for part in here.relative_to(root).parts)
    results = [
        {
            "ruleId": finding.area.lower(),
            "kind": _LEVELS[finding.level][0],
            "level": _LEVELS[finding.level][1],
            "message": {"text": finding.text},
            "locations": [
                {
                    "physicalLocation": {
                        "artifactLocation": {"uri": quote(folder + finding.file), "uriBaseId": "%SRCROOT%"},
                        "region": {"startLine": max(1, finding.line)},
                    }
                }
            ],
            "partialFingerprints": {
                "finding/v1": sha256((finding.file + finding.text.splitlines()[0]).encode()).hexdigest()[:16]
            },
        }
        for finding in findings
        if finding.file and finding.level in _LEVELS
    ]
    rules = [{"id": area} for area in dict.fromkeys(str(result["ruleId"]) for result in results)]
    run = {
        "tool": {"driver": {"name": "kubefolio", "version": version("kubefolio"), "rules": rules}},
        "columnKind": "unicodeCodePoints",
        "originalUriBaseIds": {"%SRCROOT%": {"description": {"text": "The root of the repository."}}},
        "results": results,
    }
    schema = "https://json.schemastore.org/sarif-2.1.0.json"
    return json.dumps({"$schema": schema, "version": "2.1.0", "runs": [run]}, indent=2, ensure_ascii=False)


FORMATS = {"json": format_json, "junit": format_junit, "sarif": format_sarif}
