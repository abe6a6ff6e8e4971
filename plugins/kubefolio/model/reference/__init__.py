"""The cluster's reference: seven lists, each defined in one module, and one for each kind that the owner names.

Pages, blocks, READMEs, the search and redaction only see the resulting tables, so a new column touches one module.

What the lists lack:

- The Jobs of a CronJob have no rows of their own, and neither has a ReplicaSet without a Deployment, or a container
  from `kubectl debug`.
- A Secret that no pod, route or gateway names only has a row if a SealedSecret, an ExternalSecret or a Certificate
  makes it, a secret store or a backup's store names it, or Git declares it. That row is never public.
- An empty retention means that the schedule sets none, so the tool's default or a policy elsewhere applies. A last
  success is only known while the cluster has the record of it.
- A route's conditions on headers, methods and queries, and the paths that it excludes, aren't shown. A link uses HTTPS
  unless the route is known to lack TLS, and the site shows failed checks.
"""

from collections.abc import Iterator, Mapping
from typing import Any

from msgspec.structs import replace

from kubefolio.facts.factset import FactSet, once
from kubefolio.facts.reference import Gap, Row, Table
from kubefolio.integrations import KINDS
from kubefolio.model.reference import certificates, hosts, images, schedules, secrets, services, volumes
from kubefolio.model.reference.definition import Listing
from kubefolio.model.reference.named_kinds import define_listings
from kubefolio.model.reference.scope import Scope, count_unrendered, lacks_details, list_scopes
from kubefolio.model.zones import has_only_git, is_answered

LISTINGS: Mapping[str, Listing[Any]] = {
    module.LISTING.key: module.LISTING
    for module in (hosts, services, images, volumes, schedules, secrets, certificates)
}
_KIND_NAMES = {kind.field: kind.name for kind in KINDS}


@once
def index_listings(facts: FactSet) -> Mapping[str, Listing[Any]]:
    """Return our lists and those of the named kinds, by key."""
    named = define_listings(facts, built_in=("applications", *LISTINGS))
    return {**LISTINGS, **{listing.key: listing for listing in named}}


@once
def list_tables(facts: FactSet) -> tuple[Table, ...]:
    """Return each list with its rows: as public facts have recorded it, or else from the objects."""
    if facts.reference:
        tables = [table for table in facts.reference if table.key in LISTINGS]
    else:
        scopes = list_scopes(facts)
        tables = [_build_table(listing, facts, scopes) for listing in index_listings(facts).values()]
    if is_answered(facts) is None:  # an older release took a private address for an answer
        return tuple(hosts.doubt_private_rows(table) if table.key == hosts.LISTING.key else table for table in tables)
    return tuple(tables)


def _build_table(listing: Listing[Any], facts: FactSet, scopes: list[Scope]) -> Table:
    rows = [row for scope in scopes for row in listing.build_rows(scope)]
    return Table(
        key=listing.key,
        columns=tuple(column.key for column in listing.columns),
        rows=tuple(_merge_environments(rows) if len(scopes) > 1 else rows),
        gaps=tuple(dict.fromkeys(_list_gaps(listing, facts))),
        lacks_details=lacks_details(facts),
        unrendered=count_unrendered(facts),
    )


def _merge_environments(rows: list[Row]) -> list[Row]:
    """Merge rows that differ only in environment and file."""
    merged: dict[Row, Row] = {}
    for row in rows:
        key = replace(row, environments=(), file="")
        first = merged.get(key, row)
        merged[key] = replace(first, environments=tuple(dict.fromkeys((*first.environments, *row.environments))))
    return list(merged.values())


def _list_gaps(listing: Listing[Any], facts: FactSet) -> Iterator[Gap]:
    if listing.named_kind:  # it has its own reading
        return
    for field in ("declared_applications",) if has_only_git(facts) else listing.fields:
        reading = getattr(facts, field)
        if reason := reading.gap():
            yield Gap(_KIND_NAMES.get(field, "Git"), reason.cause, reading.origin.partial)
    yield from listing.list_unread(facts)
