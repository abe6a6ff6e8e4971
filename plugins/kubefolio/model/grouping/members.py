"""Describe a cluster's workloads as `Member`s: the input of the rules that group workloads into applications."""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from functools import cached_property

from kubefolio.facts.base import Missing
from kubefolio.facts.delivery import GitopsApplication
from kubefolio.facts.factset import FactSet
from kubefolio.facts.gaps import pick
from kubefolio.facts.grouping.members import WORKLOADS, Member, MemberKey, describe_workload
from kubefolio.facts.grouping.operated import OPERATED
from kubefolio.facts.kinship import is_store
from kubefolio.facts.merge import ROUTE_FIELDS, seen
from kubefolio.facts.workloads import Workload
from kubefolio.integrations import KINDS
from kubefolio.model.draft import Draft
from kubefolio.model.ownership import Key

_OPERATED_BY_KIND = {kind: operated for (_, kind), operated in OPERATED.items()}
_KNOWN_KINDS = frozenset({*WORKLOADS, *_OPERATED_BY_KIND, *(kind.name for kind in KINDS)})


class Members:
    """Knows the Services, hosts and connections of everything that has pods."""

    def __init__(
        self, facts: FactSet, workloads: Mapping[Key, Workload], selected: Mapping[tuple[str, str], Sequence[Key]]
    ) -> None:
        self._facts = facts
        self._workloads = workloads
        self._selected = selected
        self._by_owner: dict[Key, Key] = {}
        """For each custom resource of an unknown kind, one workload that it owns, which stands for it in grouping."""
        for key, workload in sorted(workloads.items()):
            if workload.owner and workload.kind in WORKLOADS and workload.owner.kind not in _KNOWN_KINDS:
                self._by_owner.setdefault((workload.owner.kind, workload.namespace, workload.owner.name), key)

    @cached_property
    def _hosts(self) -> Mapping[Key, set[str]]:
        """The hostnames that routes send to each workload that has a Service."""
        by_service = defaultdict[tuple[str, str], set[str]](set)
        for route in seen(*pick(self._facts, ROUTE_FIELDS)):
            for service, hosts in route.list_served():
                by_service[service].update(hosts)
        by_key: dict[Key, set[str]] = {}
        for service, keys in self._selected.items():
            for key in keys:
                by_key.setdefault(key, set()).update(by_service[service])
        return by_key

    def has_service(self, key: Key) -> bool:
        """Return whether a Service selects the pods of a workload."""
        return key in self._hosts

    def list_applied(self, unit: GitopsApplication) -> Iterator[Key]:
        """Yield the keys of the workloads and other pod owners that an Argo CD or Flux object applies, but not Flux."""
        for child in unit.objects:
            key = (child.kind, child.namespace, child.name)
            is_flux = key in self._workloads and self._workloads[key].tracking.part_of == "flux"
            is_operated = (child.group, child.kind) in OPERATED or key in self._by_owner
            if (child.kind in WORKLOADS and not is_flux) or is_operated:
                yield key

    def describe(self, key: Key) -> Member:
        """Return what the grouping rules need to know of a workload or other pod owner: labels, images, hosts, uses."""
        member_key = MemberKey(*key)
        if key in self._by_owner:
            return replace(self.describe(self._by_owner[key]), key=member_key)
        if workload := self._workloads.get(key):
            images = tuple(container.image for container in workload.containers)
            member = describe_workload(member_key, dict(workload.labels), workload.tracking.part_of, images)
            member = replace(member, uses=frozenset(self._list_used(workload)))
        elif operated := _OPERATED_BY_KIND.get(member_key.kind):
            member = Member(member_key, member_key.name, images=(operated.image,), is_store=bool(operated.store))
        else:
            member = describe_workload(member_key, {}, "", ())
        return replace(member, has_service=self.has_service(key), hosts=frozenset(self._hosts.get(key, ())))

    def _list_used(self, workload: Workload) -> Iterator[MemberKey]:
        if isinstance(workload.connections, Missing):
            return
        for connection in workload.connections:
            yield from (MemberKey(*key) for key in self._selected.get((connection.namespace, connection.name), ()))


def describe_application(draft: Draft, namespace: str) -> Member:
    """Return an application as a `Member`, the input of the grouping rules, so that other workloads can join it."""
    sources = draft.gitops.sources if draft.gitops and not draft.is_part else ()
    return Member(
        MemberKey("", namespace, draft.name),
        draft.name,
        instance=draft.name,
        is_application=True,
        is_store=len(sources) == 1 and is_store(sources[0].chart),
    )
