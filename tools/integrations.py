"""Write what follows from the registry of tools: the guide's page, and the rules of the chart's ClusterRole."""

from pathlib import Path

import yaml

from kubefolio.facts.kind_names import BUILT_IN_GROUP
from kubefolio.integrations import INTEGRATIONS
from kubefolio.sources.kubernetes.rbac import HEADER, build_rules

PAGE = Path(__file__).parents[1] / "guide/docs/reference/supported-tools.md"
RULES = Path(__file__).parents[1] / "deploy/chart/rules.yaml"
GROUPS = RULES.with_name("built-in-groups.txt")
HEAD = """\
---
title: Supported tools
description: Which tools kubefolio understands, and how far.
---

<!-- Written by `make generated`. To change a row, edit the tool's module in integrations/. -->

# Supported tools

kubefolio reads the resources of these tools if your cluster has them. `kubefolio doctor --rbac` lists them all.
Other software appears as an application. You can [list its custom resources](../how-to/list-your-custom-resources.md).

| Tool | What kubefolio understands |
|---|---|
"""


def render_page() -> str:
    """Return the page as Markdown."""
    integrations = sorted(INTEGRATIONS, key=lambda integration: integration.name.lower())
    return HEAD + "".join(f"| {integration.name} | {integration.understood} |\n" for integration in integrations)


if __name__ == "__main__":
    PAGE.write_text(render_page(), encoding="utf-8")
    rules = yaml.safe_dump(build_rules(), default_flow_style=None, sort_keys=False, width=200)
    RULES.write_text(HEADER + rules, encoding="utf-8")
    GROUPS.write_text(f"# The API groups that the value `kinds` can't name.\n{BUILT_IN_GROUP.pattern}\n", "utf-8")
