"""Group what runs into applications, by the strongest evidence first: labels, names, folders, use, namespace.

Being synced together is evidence, too, but no definition: an Application called `workloads` holds many.

- Labels: two Deployments have the same `app.kubernetes.io/instance` label.
- Names: `notes-db` joins `notes`, but `radarr-4k` stays separate from `radarr` if it has its own host.
- Folders: the manifests of both workloads are in `apps/notes/`.
- Use: a database joins the only application that connects to it.
- Namespace: `redis` joins Immich if both run in the `immich` namespace.
"""

from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import chain

from kubefolio.facts.grouping.family import Family, list_mains, unite
from kubefolio.facts.grouping.members import Bond, Group, Member, MemberKey, is_telling
from kubefolio.facts.kinship import (
    WEB_SERVERS,
    is_collection,
    is_companion,
    is_component,
    is_product,
    is_same_name,
    is_similar_name,
    is_store,
    list_prefixes,
    list_runs,
    name_folder,
)
from kubefolio.facts.software import find_known

_FRONTS = ("server", "web", "app", "frontend")
"""`notes-server` makes `notes-sync` a part of `notes`."""
_BUNDLED = ("people", "data")
"""Groups of the catalogue that have rows for the parts of a product, like `immich-machine-learning`."""


def group_synced(members: Sequence[Member], unit: str, *, is_step: bool) -> list[Group]:
    """Return the applications among what a unit of this name applies.

    A step, like a Flux Kustomization called `apps`, doesn't give its name even to its only application.
    """
    families: list[Family] = []
    for namespace, neighbours in _index(members, lambda member: member.key.namespace).items():
        families += _name_after_place(_find_families(neighbours, namespace), namespace)
    if _is_one_unit(families, unit, is_step=is_step):
        families = unite(families, unit, "unit")
        loose = [family for family in families if not family.head.is_application]
        if len(loose) == 1 and (len(families) == 1 or _may_take_name(loose[0], unit, families)):
            families.remove(loose[0])
            families.append(replace(loose[0], name=unit, bonds=frozenset({"unit"})))
    return [family.as_group() for family in families]


def group_unmarked(members: Sequence[Member], namespace: str) -> list[Group]:
    """Return the applications of a namespace, among members that no controller, release or label accounts for."""
    strangers = [Family(member.title, (member,)) for member in members if _is_stranger(member, namespace)]
    families = _find_families([member for member in members if not _is_stranger(member, namespace)], namespace)
    applications = [family for family in families if family.head.is_application]
    if not applications and _is_one_namespace(families, namespace):
        families = [replace(family, name=namespace) for family in unite(families, namespace, "namespace")]
    elif len(applications) == 1 and (is_telling(namespace) or namespace == applications[0].name):
        helpers = [family for family in families if family in applications or not family.head.has_service]
        families = _unite_some(families, helpers, applications[0].name, "namespace")
    return [family.as_group() for family in (*families, *strangers)]


def _is_stranger(member: Member, namespace: str) -> bool:
    """Return whether one tool serves from the namespace of another, like Prometheus in `kafka`."""
    host = find_known(namespace)
    if host is None or host.group == "people" or not member.has_service or is_collection(namespace):
        return False
    is_helper = not is_telling(member.title) or is_companion(member.title) or is_similar_name(member.title, namespace)
    return not is_helper and find_known(member.title) not in (None, host)


def split_off(members: Iterable[MemberKey], names: Sequence[str]) -> list[Group]:
    """Return an application for each of the owner's names that's in the name of a member; the longest counts."""

    def match(member: MemberKey) -> str:
        return next((run for run in list_runs(member.name) if run in names), "")

    matches = _index(sorted(members), match)
    return [Group(name, keys[0].namespace, tuple(keys), ("stated",)) for name, keys in matches.items() if name]


def _index[T](items: Iterable[T], read_key: Callable[[T], str]) -> dict[str, list[T]]:
    index = defaultdict(list)
    for item in items:
        index[read_key(item)].append(item)
    return dict(sorted(index.items()))


def _find_families(members: Sequence[Member], namespace: str) -> list[Family]:
    families = [Family(member.title, (member,)) for member in sorted(members, key=lambda member: member.key)]
    families = _unite_by(families, lambda family: family.head.instance, "label")
    families = _unite_by(families, lambda family: family.head.part_of, "label")
    families = _unite_by_name(families)
    families = list(_unite_by_folder(families))
    families = _unite_by_use(families)
    return _unite_in_namespace(families, namespace)


def _unite_by(families: Sequence[Family], read_name: Callable[[Family], str], bond: Bond) -> list[Family]:
    united: list[Family] = []
    for name, sharing in _index(families, read_name).items():
        united += unite(sharing, name, bond) if name else sharing
    return united


def _unite_some(families: Sequence[Family], chosen: Sequence[Family], name: str, bond: Bond) -> list[Family]:
    taken = set(chosen)
    return [*(family for family in families if family not in taken), *unite(chosen, name, bond)]


def _unite_by_name(families: Sequence[Family]) -> list[Family]:
    """Unite `notes-db` with `notes`, and `notes-server` with `notes-sync`."""
    by_name = {family.name: family for family in families}
    prefixes = Counter(chain.from_iterable(map(list_prefixes, by_name)))
    for family in families:
        stem, _, last = family.name.rpartition("-")
        if last in _FRONTS and prefixes[stem] > 1 and is_telling(stem):
            by_name.setdefault(stem, family)

    def find_namesake(family: Family) -> str:
        if family.head.is_application:
            return family.name
        for name in list_runs(family.name):
            namesake = by_name.get(name)
            if namesake is None or name == family.name or not _is_named_after(family, namesake, name):
                continue
            return find_namesake(namesake) if namesake.name == name else name
        return family.name

    return _unite_by(families, find_namesake, "name")


def _is_named_after(family: Family, namesake: Family, name: str) -> bool:
    """Return whether a family is a part of the one whose name it contains, unlike `radarr-4k` with its own host."""
    if not (family.name.startswith(f"{name}-") or is_telling(name)):
        return False
    if family is not namesake and family.head.is_store and family.head.images == namesake.head.images:
        return False  # two databases of one kind
    if family is namesake or family.is_auxiliary or is_component(family.name.removeprefix(f"{name}-")):
        return True
    is_other_release = family.head.instance and namesake.head.instance and family.head.instance == family.name
    own_software = find_known(family.name)
    is_other_tool = own_software and own_software is not namesake.software and own_software.group not in _BUNDLED
    return not (is_other_release or is_other_tool or _has_own_host(family, namesake))


def _has_own_host(family: Family, other: Family) -> bool:
    """Return whether a family has a host that isn't the other's front door. A release's hosts aren't known here."""
    return bool(family.hosts - other.hosts) and (other.head.is_application or bool(other.hosts))


def _unite_by_folder(families: Sequence[Family]) -> Iterator[Family]:
    """Unite what's in the folder of one application; in other folders, what shares a file with one."""
    for folder, sharing in _index(families, lambda family: family.head.folder).items():
        name = name_folder(folder)
        if _is_place_of_one(name, sharing):
            yield from unite(sharing, name, "folder")
            continue
        for file, in_file in _index(sharing, lambda family: family.head.file).items():
            mains = list_mains(in_file)
            yield from unite(in_file, mains[0].name, "folder") if file and len(mains) == 1 else in_file


def _is_place_of_one(name: str, families: Sequence[Family]) -> bool:
    """Return whether a folder, a namespace or a unit of this name is that of a single application."""
    if is_collection(name):
        return False
    mains = list_mains(families)
    if is_store(name):  # its databases are there for others, not for pgAdmin
        return not mains and len([family for family in families if family.is_store]) <= 1
    return len(mains) <= 1 or is_product(name, [family.name for family in families])


def _unite_by_use(families: Sequence[Family]) -> list[Family]:
    """Unite an auxiliary family with its only user, unless the owner gave it a folder of its own."""
    users = defaultdict[MemberKey, set[Family]](set)
    for family in list_mains(families):
        for key in chain.from_iterable(member.uses for member in family.members):
            users[key].add(family)

    def find_user(family: Family) -> str:
        known = users[family.head.key]
        has_folder = not is_collection(name_folder(family.head.folder))
        if family.is_auxiliary and len(known) == 1 and not has_folder:
            return next(iter(known)).name
        return family.name

    return _unite_by(families, find_user, "use")


def _unite_in_namespace(families: list[Family], namespace: str) -> list[Family]:
    """Unite an application with the helpers in its own namespace: not with what has a host or users of its own."""
    mains = list_mains(families)
    if not mains and namespace not in ("", "default") and any(map(_is_bare_part, families)):
        return unite(families, namespace, "namespace")
    if not (mains and is_telling(namespace) and _is_place_of_one(namespace, families)):
        return families
    owner = min(mains, key=lambda family: (not is_similar_name(family.name, namespace), len(family.name)))
    parts = [family for family in families if family is owner or not _stands_apart(family, owner)]
    return _unite_some(families, parts, namespace.removesuffix("-system"), "namespace")


def _is_bare_part(family: Family) -> bool:
    return is_component(family.name) and not family.is_store


def _stands_apart(family: Family, other: Family) -> bool:
    if family.is_auxiliary:
        return False
    return _has_own_host(family, other) or family.head.is_application or family.product not in ("", other.product)


def _name_after_place(families: Sequence[Family], namespace: str) -> Iterator[Family]:
    """Give each family its final name. Its folder comes last, since a cluster can't know that."""
    for family in families:
        names = [family.name, name_folder(family.head.folder)]
        stem, _, last = family.name.rpartition("-")
        if last in (*_FRONTS, "agent") and find_known(stem) and find_known(family.name) in (None, find_known(stem)):
            names.insert(0, stem)
        if family.head.instance in list_prefixes(family.name):
            names.insert(0, family.head.instance)
        host = find_known(namespace)
        is_guest = family.name in WEB_SERVERS and host is not None and host.group == "platform"
        if len(families) == 1 and not is_guest:
            names.insert(0 if namespace in list_prefixes(family.name) else -1, namespace)
        if family.software:
            names.append(family.software.id)
        if family.head.is_application or is_store(family.name):
            names = []
        elif family.is_store:
            names = [f"{family.name}-db"] if family.product else []  # it's named after its user
        yield replace(family, name=next(filter(is_telling, names), family.name))


def _is_one_unit(families: Sequence[Family], unit: str, *, is_step: bool) -> bool:
    """Return whether all that an Argo CD Application or a Flux Kustomization called `unit` applies is one application.

    A family is a group of related workloads; a main one isn't just a database, a job or a worker. `is_step` is set for
    units that often apply unrelated things, such as a Kustomization or an app of apps.
    """
    mains = list_mains(families)
    if is_collection(unit):  # a name like `apps` or `infra-controllers` ties nothing together
        candidates = mains or [family for family in families if family.is_store]
        return not is_step and len(candidates) <= 1
    if len(families) == 1 or (len(mains) <= 1 and not is_step):
        return True
    namespaces = {family.head.key.namespace for family in mains or families} - {""}
    if len(namespaces) > 1:  # only the name of known software, or of a main family, ties namespaces together
        return is_product(unit, ()) or any(is_same_name(family.name, unit) for family in mains)
    if is_step and mains and any(map(_is_shared_database, families)):
        return False
    if _is_place_of_one(unit, families):  # as with only one main family, or a unit named after a product
        return True
    if is_store(unit):  # the databases in a unit like `postgres` are there for others
        return False
    has_whole_application = any(family.head.is_application for family in mains)  # such as a HelmRelease
    return not has_whole_application and not _are_several(mains)


def _is_shared_database(family: Family) -> bool:
    """Return whether it's a database or a cache in a namespace of databases, which serves other applications."""
    return family.is_store and is_store(family.head.key.namespace)


def _are_several(mains: Sequence[Family]) -> bool:
    """Return whether families are different products, or have different hosts."""
    products = {family.product for family in mains if family.product}
    hosts = {family.hosts for family in mains if family.hosts}
    return len(products) > 1 or len(hosts) > 1


def _may_take_name(family: Family, unit: str, families: Sequence[Family]) -> bool:
    """Return whether a unit stands for this family, although it also applies other applications."""
    is_taken = any(other.name == unit for other in families if other is not family)
    return is_same_name(family.name, unit) and not is_taken


def _is_one_namespace(families: Sequence[Family], namespace: str) -> bool:
    """Return whether more than a namespace ties families together: they look like the parts of one system."""
    mains = list_mains(families)
    if namespace == "default" or _are_several(mains):
        return False
    if len([family for family in mains if family.head.has_service]) <= 1:
        return True
    if is_collection(namespace):
        return False
    first_words = {list_prefixes(family.name)[-1] for family in mains}
    return len(first_words) < len(mains) or any(map(_is_infrastructure, families))


def _is_infrastructure(family: Family) -> bool:
    is_for_data = family.software is not None and family.software.group == "data"
    return is_for_data or any(map(is_component, family.name.split("-")))
