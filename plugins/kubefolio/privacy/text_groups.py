"""Sort the texts of facts into groups, such as names, workloads, images and hosts, by the field that has them.

`collect(facts, group_of)` returns these groups. `Names` and `find_known` decide by them what's private.
"""

from collections.abc import Iterable

from kubefolio.facts.editions import Mark
from kubefolio.facts.factset import FactSet, fields_of
from kubefolio.privacy.known import collect
from kubefolio.privacy.naming.keys import name_image, name_repository

PLACES = ("namespaces", "argocd_applications", "flux_kustomizations", "flux_helm_releases", "declared_applications")
"""Kinds whose names need an approval."""
WORKLOADS = ("deployments", "stateful_sets", "daemon_sets", "cron_jobs")
"""Kinds whose names don't need one if they're made of approved names, such as `chat-api`."""
GROUPS = {
    Mark.PRIVATE_ADDRESS: "addresses",
    Mark.IMAGE: "images",
    Mark.HOST: "hosts",
    Mark.URL: "urls",
    Mark.NODE: "nodes",
    Mark.MESSAGE: "commits",
    Mark.NAME: "references",
    Mark.LABELS: "labels",
    Mark.PUBLIC: "defined",
}
"""The group of any other text, by the privacy mark of its field."""


def group_of(mark: Mark, place: str) -> str:
    """Return the group in which the texts of a field are collected, or an empty text if they aren't collected.

    `mark` is the field's privacy mark, and `place` is its path in the facts, such as `deployments.name`.
    """
    kind, _, field = place.partition(".")
    is_name_of_object = mark is Mark.NAME and field == "name"
    if not is_name_of_object:
        return GROUPS.get(mark, "")
    if kind in PLACES:  # a namespace or a GitOps application, whose name needs an approval
        return "names"
    if kind in WORKLOADS:  # it needs no approval if its name consists of approved ones, as `chat-api` may
        return "workloads"
    return "objects"  # the option `objects` in `public.yml` decides for all of these together


def in_repository(shown: Iterable[FactSet]) -> frozenset[str]:
    """Return the names, images and repositories in those parts of the facts `shown` that were read from Git.

    If the GitOps repository is public, these need no approval. An image has no tag here, and a repository is its host
    and path, because `public.yml` lists them in that way.
    """
    kinds_from_git = fields_of("gitops")

    def group_by_mark(mark: Mark, field_path: str) -> str:
        """Return the name of a field's privacy mark as its group, or an empty text to skip a field not from Git."""
        kind = field_path.partition(".")[0]
        return str(mark.name) if kind in kinds_from_git else ""

    texts_by_mark = collect(shown, group_by_mark)
    images = map(name_image, texts_by_mark["IMAGE"])
    repositories = map(name_repository, texts_by_mark["URL"])
    return frozenset((*texts_by_mark["NAME"], *images, *repositories))
