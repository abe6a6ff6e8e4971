"""The ClusterRole that the reader needs, generated from the kinds that it reads."""

from collections import defaultdict
from collections.abc import Iterable

import yaml

from kubefolio.facts.kind_names import list_full_names, split_entry
from kubefolio.integrations import KINDS

NAME = "kubefolio"
HEADER = "# From 'kubefolio doctor --rbac'. Lists what the site shows, never Secrets, and changes nothing.\n"


def build_rules(kinds: Iterable[str] = ()) -> list[dict[str, list[str]]]:
    """Return the rules of the ClusterRole, which only allow `list`. Those for the option `kinds` come last."""
    resources: dict[tuple[str, ...], set[str]] = defaultdict(set)
    for kind in KINDS:
        resources[kind.groups].add(kind.resource)
    rules = [
        {"apiGroups": list(groups), "resources": sorted(names), "verbs": ["list"]}
        for groups, names in sorted(resources.items())
    ]
    for resource, group in map(split_entry, list_full_names(kinds)):
        rules.append({"apiGroups": [group], "resources": [resource], "verbs": ["list"]})
    return rules


def render_rbac(namespace: str, kinds: Iterable[str] = ()) -> str:
    account = {"kind": "ServiceAccount", "name": NAME, "namespace": namespace}
    role = {"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": NAME}
    rbac = {"apiVersion": "rbac.authorization.k8s.io/v1"}
    documents = [
        {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": namespace}},
        {"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": NAME, "namespace": namespace}},
        rbac | {"kind": "ClusterRole", "metadata": {"name": NAME}, "rules": build_rules(kinds)},
        rbac | {"kind": "ClusterRoleBinding", "metadata": {"name": NAME}, "roleRef": role, "subjects": [account]},
    ]
    return HEADER + yaml.safe_dump_all(documents, sort_keys=False, explicit_start=True)
