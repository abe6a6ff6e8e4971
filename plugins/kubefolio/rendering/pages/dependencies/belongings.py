"""What a rebuild needs before Git can do the rest. Only the private site names each thing."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from itertools import starmap
from typing import NamedTuple

from markupsafe import Markup

from kubefolio.facts.merge import seen
from kubefolio.facts.repository import DeclaredApplication
from kubefolio.model.data.backups import list_default_passwords
from kubefolio.model.dependencies.edges import software_id
from kubefolio.model.dependencies.prerequisites import list_by_hand, list_early_kinds
from kubefolio.model.dependencies.rebuild import (
    SecretKeeper,
    Stage,
    list_root_generators,
    list_roots,
    list_secret_keepers,
)
from kubefolio.model.dependencies.roles import CONTROLLERS
from kubefolio.model.dependencies.secret_supply import StoreAccess, list_supplies
from kubefolio.model.ownership import Key
from kubefolio.rendering.components.encode import encode
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.pages.dependencies.data import Belonging, list_backup_access
from kubefolio.rendering.pages.parts import format_chart, join_known, name_first
from kubefolio.support.language import mark, tr

_MAX_NAMED = 60
_MAX_ROOTS = 20
_SECRET_KEYS: dict[SecretKeeper, str] = {
    "sealed-secrets": mark("The key of Sealed Secrets"),
    "sops": mark("The key of SOPS"),
    "external-secrets": mark("Access to the stores of External Secrets"),
}
_PURPOSES = {
    "decryption": mark("for SOPS"),
    "source": mark("for a source of Flux"),
    "variables": mark("for Flux's variables"),
    "server": mark("for a secret server"),
    "renderer": mark("for Argo CD"),
    "store": mark("for a secret store"),
    "backup": mark("for backups"),
}


class Need(NamedTuple):
    """A kind of thing that a rebuild needs, with the things that may be named."""

    title: str
    things: list[Belonging]


def list_belongings(page_data: PageData, first: Stage) -> Iterator[str]:
    """Yield a line for each kind of thing. `first` is the first stage of the rebuild."""
    for title, things in list_needs(page_data, first):
        names = [f"{name} ({details})" if details else name for name, details, _ in things]
        # One text would be cut.
        yield encode(title) + ": " + Markup(", ").join(map(encode, names)) if names else title


def list_needs(page_data: PageData, first: Stage) -> Iterator[Need]:
    """Yield each kind of thing. `first` is the first stage of the rebuild."""

    def name(what: str, things: Iterable[str | Belonging]) -> Need:
        distinct = dict.fromkeys(things) if page_data.site.is_private else {}
        named = [Belonging(thing) if isinstance(thing, str) else thing for thing in distinct]
        if named[_MAX_NAMED:]:
            named[_MAX_NAMED:] = [Belonging(tr("and {count} more", count=len(named) - _MAX_NAMED))]
        return Need(what, named)

    if page_data.site.is_private:
        if endpoints := [version.endpoint for version in seen(page_data.facts.version) if version.endpoint]:
            yield name(tr("The API server's endpoint"), endpoints)
        if first.is_foundation and (kinds := list_early_kinds(page_data.facts, first.applications)):
            yield name(tr("CRDs that may have to be applied first, because the next step uses them"), kinds)
        if foundation := list(_name_foundation(page_data, first)):
            yield name(tr("To install first, unless the cluster comes with it"), foundation)
    if any(application.gitops or application.declared for application in page_data.application_pages):
        yield name(tr("Access to the Git repository"), _name_roots(page_data))
    if page_data.site.is_private:
        yield from starmap(name, _list_repository_secrets(page_data))
        yield from starmap(name, _list_keys(page_data))
    elif page_data.site.shows_audit:  # these are protections
        yield from (Need(tr(_SECRET_KEYS[keeper]), []) for keeper in list_secret_keepers(page_data.facts))
    yield from starmap(name, list_backup_access(page_data))
    yield from starmap(name, _list_default_passwords(page_data))
    if by_hand := list_by_hand(page_data.facts) if page_data.site.is_private else []:
        names = (Belonging(_qualify(secret.key), tr(_PURPOSES[secret.purpose])) for secret in by_hand)
        yield name(tr("Secrets to create by hand, unless Git, a chart or an operator has them"), names)
        yield Need(tr("Any other Secret that was created by hand"), [])
    else:
        yield Need(tr("Any Secret that was created by hand"), [])


def _list_keys(page_data: PageData) -> Iterator[tuple[str, Sequence[str | Belonging]]]:
    """Yield a title for each secret tool in use, with the objects that it's about."""
    keepers = set(list_secret_keepers(page_data.facts))
    sealed: list[str] = []
    homes: set[str] = set()
    keys: list[str] = []
    stores: list[Belonging] = []
    for supply in list_supplies(page_data.facts):
        sealed += map(_qualify, supply.list_sealed())
        homes.update(controller.namespace for controller in supply.find_running("sealed-secrets"))
        keys += [f"Secret {_qualify(each.key)}" for each in supply.start_secrets if each.purpose == "decryption"]
        stores += map(_describe_access, supply.list_access())
    if sealed and len(homes) == 1 and (home := homes.pop()):
        title = tr("The key of Sealed Secrets, in the namespace {name}. Without it, seal these again", name=home)
        yield title, sealed
    elif sealed:
        yield tr("The key of Sealed Secrets. Without it, seal these again"), sealed
    elif "sealed-secrets" in keepers:
        yield tr(_SECRET_KEYS["sealed-secrets"]), []
    if keys or "sops" in keepers:
        yield tr(_SECRET_KEYS["sops"]), keys
    if stores or "external-secrets" in keepers:
        yield tr(_SECRET_KEYS["external-secrets"]), stores


def _list_repository_secrets(page_data: PageData) -> Iterator[tuple[str, list[str]]]:
    """Yield a title with the Secrets that register repositories with Argo CD, if Git has any."""
    names: list[str] = []
    for supply in list_supplies(page_data.facts):
        names += (_qualify(secret.key) for secret in supply.repository_secrets)
    if names:
        yield tr("Argo CD's Secrets for repositories"), names


def _list_default_passwords(page_data: PageData) -> Iterator[tuple[str, list[str]]]:
    """Yield a title for each backup tool that has a default password, with the Secrets that hold it."""
    by_tool = defaultdict[str, list[str]](list)
    for supply in list_supplies(page_data.facts):
        for tool, secret in list_default_passwords(supply.scope.facts):
            by_tool[tool].append(f"Secret {secret.namespace}/{secret.name}")
    for tool, secrets in by_tool.items():
        yield tr("The password with which {tool} encrypts volumes, if you changed its default", tool=tool), secrets


def _describe_access(store: StoreAccess) -> Belonging:
    logins = (f"Secret {_qualify(login.key)}" for login in store.logins)
    details = join_known(*store.hosts, *logins) if store.is_read else tr("its login is not known")
    return Belonging(f"{store.key[0]} {_qualify(store.key)}", details)


def _qualify(key: Key) -> str:
    _, namespace, name = key
    return f"{namespace}/{name}" if namespace else name


def _name_foundation(page_data: PageData, first: Stage) -> Iterator[str]:
    """Yield the charts of the first stage, and the GitOps controller if it's none of the applications."""
    members = first.applications if first.is_foundation else []
    for application in members:
        if not application.charts:
            yield f"{application.short_name} {application.version}".strip()
        for chart in application.charts:
            name = tr("the chart {name}", name=format_chart(chart))
            yield tr("{path} from {repository}", path=name, repository=chart.repository) if chart.repository else name
    installed = set(map(software_id, members))
    in_use = {application.deployed_by for application in page_data.application_pages}
    yield from (name for software, name in CONTROLLERS.items() if name in in_use and software not in installed)


def _name_roots(page_data: PageData) -> Iterator[Belonging]:
    """Yield each root with its repository, branch and path, and the ApplicationSets that no root syncs.

    Roots that deploy no other application are named together if they share a branch. Their charts aren't in Git.
    """
    read = next((each.remote or each.url for each in seen(page_data.facts.repository)), "")
    by_branch = defaultdict[str, dict[str, Belonging]](dict)
    for root in list_roots(page_data.facts):
        is_parent = isinstance(root, DeclaredApplication) or root.has_applications
        for source in root.sources:
            branch = join_known(source.repository, source.revision)
            place = join_known(branch, source.chart or source.path or "/")
            if isinstance(root, DeclaredApplication) and not source.repository:  # its path may be in an artifact
                place = join_known(read, root.file)
            if is_parent:
                yield Belonging(f"{root.kind} {root.name}", place)
            elif not source.chart:
                by_branch[branch].setdefault(root.name, Belonging(f"{root.kind} {root.name}", place))
    for branch, roots in by_branch.items():
        if len(roots) == 1:
            yield from roots.values()
        else:
            yield Belonging(branch, tr("for {names}", names=name_first(list(roots), _MAX_ROOTS)))
    for name, sources in list_root_generators(page_data.facts):
        places = (join_known(each.repository, each.revision) for each in sources if each.path)
        yield from (Belonging(f"ApplicationSet {name}", place) for place in places)
