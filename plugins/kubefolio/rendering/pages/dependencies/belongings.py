"""What a rebuild needs before Git can do the rest. Only the private site names each thing."""

from collections.abc import Iterable, Iterator

from markupsafe import Markup

from kubefolio.core.language import mark, tr
from kubefolio.facts.merge import seen
from kubefolio.facts.repository import DeclaredApplication
from kubefolio.model.data.backups import list_stores
from kubefolio.model.data.declared_backups import list_declared_backups, name_backup_tool
from kubefolio.model.dependencies.edges import software_id
from kubefolio.model.dependencies.rebuild import (
    SecretKeeper,
    Stage,
    list_root_generators,
    list_roots,
    list_secret_keepers,
)
from kubefolio.model.dependencies.roles import CONTROLLERS
from kubefolio.model.reference.secrets import list_kept_by, list_unmade
from kubefolio.rendering.components.encode import encode
from kubefolio.rendering.pages.base import World
from kubefolio.rendering.pages.parts import format_chart, join_known

_MAX_NAMED = 60
_SECRET_KEYS: dict[SecretKeeper, str] = {
    "sealed-secrets": mark("The key of Sealed Secrets"),
    "sops": mark("The key of SOPS"),
    "external-secrets": mark("Access to the stores of External Secrets"),
}


def list_belongings(world: World, first: Stage) -> Iterator[str]:
    """Yield a line for each kind of thing. `first` is the first stage of the rebuild."""

    def name(what: str, things: Iterable[str]) -> str:
        names = list(dict.fromkeys(things)) if world.site.is_private else []
        if names[_MAX_NAMED:]:
            names[_MAX_NAMED:] = [tr("and {count} more", count=len(names) - _MAX_NAMED)]
        return encode(what) + ": " + Markup(", ").join(map(encode, names)) if names else what  # one text would be cut

    if world.site.is_private and (foundation := list(_name_foundation(world, first))):
        yield name(tr("To install first, unless the cluster comes with it"), foundation)
    if any(application.gitops or application.declared for application in world.application_pages):
        yield name(tr("Access to the Git repository"), _name_roots(world))
    if world.site.shows_audit:  # these are protections
        for keeper in list_secret_keepers(world.facts):
            kept = list(list_kept_by(keeper, world.facts)) if world.site.is_private else []
            if keeper == "sealed-secrets" and kept:
                yield name(tr("The key of Sealed Secrets. Without it, seal these again"), kept)
            else:
                yield name(tr(_SECRET_KEYS[keeper]), kept)
    if tools := _list_backup_tools(world):
        yield name(tr("Access to the backups of {tools}", tools=", ".join(tools)), _name_stores(world))
    unmade = list(list_unmade(world.facts)) if world.site.is_private else []
    if unmade:
        yield name(tr("Secrets to create by hand, unless Git, a chart or an operator has them"), unmade)
    else:
        yield tr("Any Secret that was created by hand")


def _name_foundation(world: World, first: Stage) -> Iterator[str]:
    """Yield the charts of the first stage, and the GitOps controller if it's none of the applications."""
    members = first.applications if first.is_foundation else []
    for application in members:
        if not application.charts:
            yield f"{application.short_name} {application.version}".strip()
        for chart in application.charts:
            name = tr("the chart {name}", name=format_chart(chart))
            yield tr("{path} from {repository}", path=name, repository=chart.repository) if chart.repository else name
    installed = set(map(software_id, members))
    in_use = {application.deployed_by for application in world.application_pages}
    yield from (name for software, name in CONTROLLERS.items() if name in in_use and software not in installed)


def _name_roots(world: World) -> Iterator[str]:
    """Yield each root with its repository, branch and path, and the ApplicationSets that no root syncs."""
    read = next((each.remote or each.url for each in seen(world.facts.repository)), "")
    for root in list_roots(world.facts):
        for source in root.sources:
            place = join_known(source.repository, source.revision, source.chart or source.path or "/")
            if isinstance(root, DeclaredApplication) and not source.repository:  # its path may be in an artifact
                place = join_known(read, root.file)
            yield f"{root.kind} {root.name} ({place})"
    for name, sources in list_root_generators(world.facts):
        places = (join_known(each.repository, each.revision) for each in sources if each.path)
        yield from (f"ApplicationSet {name} ({place})" for place in places)


def _name_stores(world: World) -> Iterator[str]:
    for owner, store in list_stores(world.facts):
        secrets = (f"Secret {owner.namespace}/{secret}" for secret in store.secrets)
        details = join_known(store.endpoint, *secrets)
        yield f"{store.address} ({details})" if store.address and details else store.address or details


def _list_backup_tools(world: World) -> list[str]:
    tools: set[str] = set()
    for application in world.application_pages:
        if not world.has_cluster:
            tools.update(map(name_backup_tool, list_declared_backups(world.facts, application)))
        for claim in application.claims:
            tools.update(copy.tool for copy in world.storage.backups.answer(claim).copies)
    return sorted(tools)
