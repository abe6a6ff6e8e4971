"""Fixed limits are in the guide with their values; configurable ones are applied."""

from __future__ import annotations

import re
from importlib import import_module
from pathlib import Path

import msgspec
import pytest

from kubefolio.sources.kubernetes.client import KubernetesSettings
from kubefolio.sources.prometheus import PrometheusSettings, connect

GUIDE = (Path(__file__).parents[1] / "guide/docs/reference/options.md").read_text("utf-8")
LIMITS = {
    "`history.jsonl`, in bytes": "pipeline.recording.history.MAX_HISTORY_BYTES",
    "`snapshot.age`, unpacked, in bytes": "privacy.encryption.MAX_UNPACKED",
    "`claims.yml`, in bytes": "pipeline.own_pages.written.MAX_BYTES",
    "A dump, in bytes": "sources.kubernetes.dump_limits.MAX_FILE_BYTES",
    "YAML in a dump, in bytes": "sources.kubernetes.dump_limits.MAX_YAML_BYTES",
    "Values in a dump's JSON": "sources.kubernetes.dump_limits.MAX_JSON_VALUES",
    "Values in a dump's YAML": "sources.kubernetes.dump_limits.MAX_YAML_VALUES",
    "Files in a dump": "sources.kubernetes.dump_limits.MAX_FILES",
    "Objects and lists in a dump": "sources.kubernetes.dump_limits.MAX_OBJECTS",
    "An object in a dump, in bytes": "sources.kubernetes.dump_text.MAX_OBJECT_BYTES",
    "Facts from a dump, in bytes": "sources.kubernetes.dump_limits.MAX_FACT_BYTES",
    "Files and folders in a repository": "sources.gitops.files.checkout.MAX_ENTRIES",
    "A YAML or JSON file in a repository, in bytes": "sources.gitops.files.repository.MAX_FILE_BYTES",
    "Commits in the history": "sources.gitops.files.git.MAX_COMMITS",
    "Nesting levels in YAML": "core.bounded_yaml.MAX_DEPTH",
    "Values in a YAML file, with aliases expanded": "core.bounded_yaml.MAX_VALUES",
    "Characters in a YAML file, with aliases expanded": "core.bounded_yaml.MAX_CHARACTERS",
    "Characters that aliases add to a repository, beyond 8 times a file": "sources.gitops.files.repository.MAX_GROWTH",
    "Documents in a YAML file": "sources.gitops.files.documents.MAX_DOCUMENTS",
    "Items of a `List`": "sources.gitops.files.documents.MAX_LIST_ITEMS",
    "Work of a Go template": "sources.gitops.files.budget.MAX_TEMPLATE_WORK",
    "Work of an application or ApplicationSet": "sources.gitops.files.budget.MAX_APPLICATION_WORK",
    "Minimum work per application; others may use what it leaves": "sources.gitops.files.budget.ASSURED_WORK",
    "Matching the patterns of an application, in CPU seconds": "sources.gitops.files.patterns.MAX_MATCHING_S",
    "A regular expression in a template, in characters": "sources.gitops.render.template_functions.MAX_PATTERN",
    "A regular expression with counts such as `{8}` written out, in characters": (
        "sources.gitops.files.patterns.MAX_COPIES"
    ),
    "A glob, in characters; a longer one matches nothing": "sources.gitops.files.globs.MAX_PATTERN",
    "Items of a list in a template": "sources.gitops.render.template_functions.MAX_ITEMS",
    "Result of `repeat`, in characters": "sources.gitops.render.template_functions.MAX_TEXT",
    "Width in `printf`": "sources.gitops.render.template_functions.MAX_WIDTH",
    "Operations in a JSON patch": "sources.gitops.render.patches.MAX_OPERATIONS",
    "Charts rendered from a repository": "sources.gitops.render.helm.MAX_RENDERED",
    "Parameters of an application without `goTemplate`": "sources.gitops.follow.applicationset.MAX_FLAT",
    "Output of a Go template, in characters": "sources.gitops.render.gotemplate.MAX_OUTPUT",
    "An action in a Go template, in characters": "sources.gitops.render.gotemplate.MAX_ACTION",
    "Nested template calls": "sources.gitops.render.gotemplate.MAX_CALLS",
    "Nested kustomizations": "sources.gitops.render.kustomize.MAX_DEPTH",
    "Objects from a kustomization or chart": "sources.gitops.files.repository.MAX_OBJECTS",
    "Nested charts": "sources.gitops.render.helm.MAX_DEPTH",
    "Applications from an ApplicationSet": "sources.gitops.follow.applicationset.MAX_CHILDREN",
    "Nested generators": "sources.gitops.follow.applicationset.MAX_NESTING",
    "Applications in a repository": "sources.gitops.follow.delivery.MAX_NODES",
    "Text from the cluster on a page, in characters": "rendering.components.encode.MAX_CHARACTERS",
    "A compressed file in the site, unpacked, in bytes": "privacy.decoding.MAX_UNPACKED",
}


def test_every_limit_is_in_the_guide_with_its_value() -> None:
    table = GUIDE.partition("## Limits without an option")[2]
    written = dict(re.findall(r"^\| ([^|]+?) \| (\d+) \|$", table, re.MULTILINE))
    assert written == {what: str(value_of(name)) for what, name in LIMITS.items()}


def value_of(name: str) -> int:
    module, _, constant = name.rpartition(".")
    value: int = getattr(import_module(f"kubefolio.{module}"), constant)
    return value


def test_request_limits_can_be_configured() -> None:
    settings = PrometheusSettings(url="http://127.0.0.1:9", timeout_s=7, max_bytes=9)
    limits = connect(settings).limits
    assert (limits.total_s, limits.max_bytes) == (7, 9)


@pytest.mark.parametrize("option", ["read_timeout_s", "timeout_s", "max_bytes"])
def test_a_limit_of_zero_is_refused(option: str) -> None:
    with pytest.raises(msgspec.ValidationError, match=option):
        msgspec.convert({option: 0}, KubernetesSettings)
