"""What the path of a file in a dump says about its content: empty lists and damaged files don't tell."""

import re
from collections import defaultdict
from collections.abc import Sequence
from pathlib import PurePosixPath

from kubefolio.integrations import Kind

BUNDLE_OBJECTS = "cluster-resources"
"""The folder in which a support bundle has `<kind>.json` and `<kind>/<namespace>.json`."""
BUNDLE_CUSTOM_OBJECTS = "custom-resources"
"""The same below it for custom kinds, but without empty lists."""
_SHORT_NAMES = {
    "CustomResourceDefinition": ("crd", "crds"),
    "DaemonSet": ("ds",),
    "HorizontalPodAutoscaler": ("hpa", "hpas"),
    "Ingress": ("ing",),
    "NetworkPolicy": ("netpol",),
    "PersistentVolume": ("pv", "pvs"),
    "PersistentVolumeClaim": ("pvc", "pvcs"),
    "PodDisruptionBudget": ("pdb", "pdbs"),
    "Service": ("svc",),
    "StatefulSet": ("sts",),
}
_OWN_KIND = re.compile(rb'kind"?: ?"?(\w{1,63})"?,?\s{0,40}"?(?:apiVersion|metadata|items)\b')
"""In a reference to another object, a name follows instead."""
_SEARCHED_BYTES = 50_000_000


class KindIndex:
    """Finds the kinds that we read."""

    def __init__(self, kinds: Sequence[Kind]) -> None:
        """Index the kinds by all names that kubectl takes."""
        self.kinds = kinds
        self._by_type = {(group, kind.name): kind for kind in kinds for group in kind.groups}
        self._by_word = defaultdict[str, list[Kind]](list)
        for kind in kinds:
            qualified = (f"{kind.resource}.{group}" for group in kind.groups)
            for word in {kind.name, kind.resource, *qualified, *_SHORT_NAMES.get(kind.name, ())}:
                self._by_word[_simplify(word)].append(kind)

    def of_type(self, api_version: str, name: str) -> Kind | None:
        """Return the kind that an object or a list says it has."""
        group = api_version.rpartition("/")[0]
        if group == "metrics.k8s.io":  # its `nodes` are of the kind NodeMetrics
            name = name.removesuffix("Metrics")
        return self._by_type.get((group, name))

    def of_word(self, word: str) -> Kind | None:
        """Return the one kind that a word such as `pvcs` means. Kubernetes' own wins, as in kubectl."""
        kinds = self._by_word.get(_simplify(word), [])
        kinds = [kind for kind in kinds if kind.groups == ("",)] or kinds
        return kinds[0] if len(kinds) == 1 else None

    def of_path(self, path: PurePosixPath) -> Kind | None:
        """Return the kind that a file is named after."""
        if BUNDLE_OBJECTS in path.parts:
            return self.of_word(path.parent.name if is_of_one_namespace(path) else path.stem)
        return None if self.of_word(path.parent.name) else self.of_word(path.stem)

    def of_damaged(self, path: PurePosixPath, text: bytearray) -> list[Kind]:
        """Return the kinds that a file which can't be parsed may have."""
        if named := self.of_path(path):
            return [named]
        names = list_kinds_in(text)
        if names is None:
            return list(self.kinds)
        of_folder = self.of_word(path.parent.name)
        return [kind for kind in self.kinds if kind.name in names or kind is of_folder]


def list_kinds_in(text: bytearray) -> set[str] | None:
    """Return the Kinds in a text that can't be parsed; None if it's too long to search."""
    if len(text) > _SEARCHED_BYTES:
        return None
    return {match[1].decode().removesuffix("List") for match in _OWN_KIND.finditer(text)}


def is_of_one_namespace(path: PurePosixPath) -> bool:
    """Return whether a file is in a support bundle, and named after a namespace."""
    return BUNDLE_OBJECTS in path.parts and path.parent.name not in (BUNDLE_OBJECTS, BUNDLE_CUSTOM_OBJECTS)


def _simplify(word: str) -> str:
    return re.sub(r"[-_]", "", word.lower())
