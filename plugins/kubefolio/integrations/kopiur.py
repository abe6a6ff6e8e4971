"""kopiur: backups of volumes with Kopia."""

from collections.abc import Iterator, Sequence

from kubefolio.core.language import mark
from kubefolio.facts.backups import DeclaredBackup, DeclaredSchedule, Destination, Store
from kubefolio.facts.base import Missing
from kubefolio.facts.factset import FactSet
from kubefolio.facts.merge import seen
from kubefolio.integrations.shared.base import Integration
from kubefolio.integrations.shared.common import Kind, moment
from kubefolio.integrations.shared.decode import Text, Wire, convert
from kubefolio.integrations.shared.destinations import agree_on, locate_address, read_store
from kubefolio.integrations.shared.evidence import BackupCopy, BackupDoubt, Manifest, Reference
from kubefolio.integrations.shared.schedules import read_counts

GROUP = "kopiur.home-operations.com"
UNRESOLVED = Missing("kopiur doesn't say which volumes its selector found", "not-reported")


class ReferenceWire(Wire):
    kind: str = ""
    namespace: str = ""
    name: str = ""


class SourceWire(Wire):
    pvc: ReferenceWire | None = None
    pvc_selector: Wire | None = None


def _read_claims(
    namespace: str | None, sources: list[SourceWire] | None, resolved: list[str]
) -> tuple[tuple[Text, Text], ...]:
    claims = []
    for reference in resolved or [source.pvc.name for source in sources or () if source.pvc]:
        claim_namespace, _, name = reference.rpartition("/")
        claims.append((Text(claim_namespace or namespace or ""), Text(name)))
    return tuple(claims)


def _has_selector(sources: list[SourceWire] | None) -> bool:
    return any(source.pvc_selector for source in sources or ())


def _read_repositories(
    namespace: str | None, single: ReferenceWire | None, several: list[ReferenceWire] | None
) -> tuple[tuple[Text, Text], ...]:
    repositories = []
    for reference in filter(None, (single, *(several or ()))):
        home = "" if reference.kind == "ClusterRepository" else reference.namespace or namespace
        repositories.append((Text(home or ""), Text(reference.name)))
    return tuple(repositories)


class S3Wire(Wire):
    """A bucket of S3, or of another cloud."""

    endpoint: str = ""
    storage_account: str = ""
    bucket: str = ""
    container: str = ""
    prefix: str = ""


def _locate_backend(s3: S3Wire | None, nfs: str | None, sftp: str | None, *clouds: Wire | None) -> Destination:
    if any(clouds) or (s3 and not s3.endpoint):
        return "outside"
    return locate_address(s3.endpoint if s3 else nfs or sftp)


def _read_store(s3: S3Wire | None, nfs: str | None, sftp: str | None, *others: S3Wire | str | None) -> Store | None:
    """Read the values of `_SETTINGS`. A repository only has those of one backend."""
    for provider, cloud in zip(("s3", *_CLOUDS), (s3, *others), strict=False):
        if isinstance(cloud, S3Wire):
            endpoint = cloud.endpoint or cloud.storage_account or provider
            return read_store(cloud.bucket or cloud.container, endpoint, cloud.prefix)
    return read_store("".join(path for path in others if isinstance(path, str)), nfs or sftp)


_CLOUDS = dict.fromkeys(("azure", "gcs", "b2"), S3Wire)
BACKENDS = {"s3": S3Wire, "filesystem.volume.nfs.server": str, "sftp.host": str, **_CLOUDS}
_SETTINGS = BACKENDS | dict.fromkeys(
    ("filesystem.volume.nfs.path", "sftp.path", "webDav.url", "rclone.remotePath"), str
)
_STORE = convert(_read_store, *(f"spec.backend.{path}" for path in _SETTINGS), types=list(_SETTINGS.values()))
DESTINATION = convert(_locate_backend, *(f"spec.backend.{path}" for path in BACKENDS), types=list(BACKENDS.values()))


def list_backups(facts: FactSet) -> Iterator[BackupCopy | BackupDoubt]:
    """Yield the last successful snapshot of each policy, for each of its claims."""
    repositories = seen(facts.kopiur_repositories, facts.kopiur_cluster_repositories)
    destinations = {(repository.namespace, repository.name): repository.destination for repository in repositories}
    stores = {(repository.namespace, repository.name): repository.store for repository in repositories}
    for policy in seen(facts.kopiur_policies):
        if policy.completed_at is None:
            continue
        if policy.has_selector and not policy.claims:
            yield BackupDoubt(UNRESOLVED, policy.namespace)
        for claim in policy.claims:
            yield BackupCopy(
                by="kopiur",
                last=policy.completed_at,
                tool="kopiur",
                claim=claim,
                evidence=(Reference.to("SnapshotPolicy", policy),),
                destination=agree_on(destinations.get(key, "unknown") for key in policy.repositories),
                store=stores.get(policy.repositories[0]) if len(policy.repositories) == 1 else None,
            )


def list_backup_schedules(facts: FactSet) -> Iterator[Reference]:
    """Yield the policies, whether or not they ever ran."""
    for policy in seen(facts.kopiur_policies):
        yield Reference.to("SnapshotPolicy", policy)


def declare_backups(manifest: Manifest) -> Iterator[DeclaredBackup]:
    """Yield a SnapshotPolicy, unless it's suspended."""
    if manifest.is_a(GROUP, "SnapshotPolicy") and manifest.get("suspend") is not True:
        names = [source.text("pvc.name") for source in manifest.parts("sources")]
        claims = tuple(names) if all(names) else ()
        yield DeclaredBackup("kopiur", manifest.kind, manifest.name, claims=claims)


def _declare_schedules(manifests: Sequence[Manifest]) -> Iterator[DeclaredSchedule]:
    """Yield each SnapshotSchedule, with the retention of the policy that it names."""
    policies = {(each.namespace, each.name): each for each in manifests if each.is_a(GROUP, "SnapshotPolicy")}
    for manifest in manifests:
        if manifest.is_a(GROUP, "SnapshotSchedule"):
            policy = policies.get((manifest.namespace, manifest.text("policyRef.name")))
            yield DeclaredSchedule(
                tool="kopiur",
                source=(manifest.kind, manifest.namespace, manifest.name),
                cron=manifest.text("schedule.cron"),
                retention=read_counts(policy, "retention", "keepLatest", "keepAnnual") if policy else (),
                time_zone=manifest.text("schedule.timezone") or None,
                is_paused=True in (manifest.get("schedule.suspend"), policy and policy.get("suspend")),
            )


INTEGRATION = Integration(
    name="kopiur",
    understood="The last snapshot of each policy and where its repository is, but not failures or restores.",
    kinds=(
        Kind(
            "kopiur_policies",
            f"{GROUP}/v1alpha1 SnapshotPolicy",
            claims=convert(_read_claims, "metadata.namespace", "spec.sources", "status.resolved.sources[].pvc"),
            has_selector=convert(_has_selector, "spec.sources"),
            repositories=convert(_read_repositories, "metadata.namespace", "spec.repository", "spec.repositories"),
            completed_at=moment("status.lastSuccessfulSnapshot"),
        ),
        Kind("kopiur_repositories", f"{GROUP}/v1alpha1 Repository", destination=DESTINATION, store=_STORE),
        Kind(
            "kopiur_cluster_repositories", f"{GROUP}/v1alpha1 ClusterRepository", destination=DESTINATION, store=_STORE
        ),
    ),
    backup_fields={"kopiur_policies": mark("kopiur's snapshot policies")},
    destination_fields=("kopiur_repositories", "kopiur_cluster_repositories"),
    unread_schedules="SnapshotSchedule",
    declare_schedules=_declare_schedules,
    list_backups=list_backups,
    list_backup_schedules=list_backup_schedules,
    declare_backups=declare_backups,
)
