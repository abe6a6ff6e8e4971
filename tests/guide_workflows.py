"""The guide's examples of the GitHub action, read from its pages."""

import re
from typing import NamedTuple

import yaml

from tests.installing import ROOT

OWN_ACTION = yaml.safe_load((ROOT / "deploy/chart/Chart.yaml").read_bytes())["home"].removeprefix("https://github.com/")


class Example(NamedTuple):
    """An example as a whole workflow, and what it gives the action."""

    workflow: str
    command: str = "check"
    arguments: str = ""


def list_examples(command):
    """Return the examples that run this command of the action; there's at least one."""
    pages = (page.read_text("utf-8") for page in sorted((ROOT / "guide/docs").rglob("*.md")))
    blocks = (block for page in pages for block in re.findall(r"(?ms)^```yaml\n(.*?)^```", page))
    examples = [_read_example(block) for block in blocks if f"uses: {OWN_ACTION}" in block]
    chosen = [example for example in examples if example.command == command]
    assert chosen, f"the guide has no example of {command}"
    return chosen


def _read_example(text):
    content = yaml.safe_load(text)
    if isinstance(content, list):
        job = {"runs-on": "ubuntu-latest", "steps": content}
        return _read_example(yaml.safe_dump({"on": "pull_request", "jobs": {"example": job}}))
    (job,) = content["jobs"].values()
    (inputs,) = (step["with"] for step in job["steps"] if "kubefolio" in step.get("uses", ""))
    return Example(text, **inputs)
