"""What a GitOps repository declares: applications, ApplicationSets, problems and history."""

from collections.abc import Iterable
from datetime import datetime
from typing import Literal

import msgspec

from kubefolio.facts.backups import DeclaredBackup, VolumeTraits
from kubefolio.facts.base import NOT_RECORDED, Missing, Untrusted
from kubefolio.facts.dependencies import Connection, DeclaredClass, Mention, Offer
from kubefolio.facts.editions import AliasedImage, AliasedUrl, Message, Name, Private, Public, ReadmeText, Reason
from kubefolio.facts.exposure import Way
from kubefolio.facts.grouping.members import Bond
from kubefolio.facts.links import Links
from kubefolio.facts.network import Backend, DeclaredNetwork, Route
from kubefolio.facts.rendered import Rendered
from kubefolio.facts.storage import VolumeClaim
from kubefolio.facts.track_record import TrackRecord

OTHER_REPOSITORY = "its source is another repository"
UNREAD_BASE = "a remote base isn't read"
"""These two begin entries of `DeclaredApplication.unknown`."""
UNKNOWN_CLASS = Untrusted("?")
"""Of a claim or an Ingress that Git doesn't show in full. Without a class, it would get the default one."""

Engine = Literal["argocd", "flux", "none"]
_CONTROLLERS = {"argocd": "argo-cd", "flux": "flux"}
"""The engine of a declared application → the software that applies it."""

Role = Literal["app", "app-of-apps", "kustomization", "manifests"]
"""app: deploys workloads; app-of-apps: its content declares further Applications or ApplicationSets;
kustomization: a Flux Kustomization, the step that applies a folder; manifests: an application without an object of
its own, which is a part of such a step or applied by hand."""

ProblemKind = Literal[
    "broken", "template", "encrypted", "limit", "refused", "not-read", "not-found", "undecidable", "unsupported"
]
"""broken: not YAML or not a Kubernetes document; template: can be read only after another tool rendered it;
encrypted: values are encrypted and were not kept; limit: larger or deeper than we read; refused: leads out of the
repository; not-read: content of another repository; not-found: named but not there; undecidable: Git cannot answer;
unsupported: a feature we do not evaluate."""


UnreadKind = Literal[
    "tool", "values", "repository", "generator", "clusters", "unrendered", "unreached", "environment",
    "limit", "invalid", "route",
]  # fmt: skip
"""tool: files of a tool that isn't read; values: Helm values without a chart; repository: manifests of another one;
generator: needs more than Git; unrendered: a missing path or a failed template; unreached: no root leads there;
environment: clusters other than production, which aren't shown; clusters: a generator of Argo CD's clusters;
limit: more than we read; invalid: the API server would refuse it; route: it leads to no application that was found."""


FLUX_ITSELF = "Flux"
MISSING_PATH = "its path isn't in the repository"


class Unread(msgspec.Struct, frozen=True):
    """A part of the repository that may deploy more applications than were found."""

    kind: Public[UnreadKind]
    places: Name[tuple[Untrusted, ...]]
    """Files, folders or environments."""
    tool: Public[str] = ""
    """Its name, or the limit. Of another repository, `FLUX_ITSELF` if it has nothing else."""
    releases: Public[int] = 0
    """How many releases only that tool's files name. It rises when an application moves there."""


class UndeployedFolder(msgspec.Struct, frozen=True):
    """A folder with a chart, a workload or a way in, for which nothing was found that deploys it."""

    path: Name[Untrusted]
    """A file, if the rest of its folder is deployed."""
    contents: Name[tuple[Untrusted, ...]] = ()
    """The applications' folders that it has or includes, if they're called differently."""
    is_set_aside: Public[bool] = False
    """Whether it's named like an archive, an example or a test, or is a file that a deployed kustomization skips."""
    is_excluded: Public[bool] = False
    """Whether an ApplicationSet's generator or Flux excludes it. It may be switched off, or applied by hand."""


class IgnoredApplication(msgspec.Struct, frozen=True, order=True):
    """What would be an application, if Argo CD or Flux weren't told to ignore its manifests."""

    namespace: Name[Untrusted]
    name: Name[Untrusted]
    other_names: Private[tuple[Untrusted, ...]] = ()
    """Those by which the owner may have hidden it: its former names, and its software's."""
    is_renamed: Public[bool] = False
    """Whether `name` is the owner's, from `applications.rename`."""


class Readme(msgspec.Struct, frozen=True):
    """The Markdown file beside an application's manifests."""

    file: Name[Untrusted]
    text: ReadmeText[Untrusted]
    is_cut: Public[bool] = False


class Repository(msgspec.Struct, frozen=True, omit_defaults=True):
    url: AliasedUrl[Untrusted]
    """Without credentials; for a local folder, only its name."""
    ref: Name[Untrusted]
    """Empty for the current files."""
    commit: Public[Untrusted]
    """Empty without Git."""
    committed_at: Public[datetime | None]
    files: Public[int]
    documents: Public[int]
    environments: Name[tuple[Untrusted, ...]] = ()
    """In the order of promotion; empty if there's only one."""
    environment: Name[Untrusted] = Untrusted("")
    """The one that's shown; empty for all of them."""
    remote: AliasedUrl[Untrusted] = Untrusted("")
    """Where a local folder is hosted, if Git or its manifests tell."""
    unread: Public[tuple[Unread, ...]] = ()
    shown_environments: Name[tuple[Untrusted, ...]] = ()
    """If several are shown together; `DeclaredApplication.environments` has their positions."""
    track_record: Public[TrackRecord | None] = None
    """None unless the site shows it."""
    pulls_charts: Public[bool] = False
    """Whether it was read with the `pull_charts` option."""
    controllers: Public[tuple[str, ...]] = ()
    """The IDs of the software that deploys it, such as `argo-cd`. Public facts lack those that the owner hides."""
    undeployed: Private[tuple[UndeployedFolder, ...]] = ()
    ignored: Public[tuple[IgnoredApplication, ...]] = ()
    """Earlier releases listed these, so the owner's files and the history may name them."""


class Chart(msgspec.Struct, frozen=True, order=True):
    name: Name[Untrusted]
    version: Name[Untrusted]
    """Version, tag, digest or range; may be empty."""
    repository: AliasedUrl[Untrusted]
    """Empty for a chart in this repository."""


class DeclaredSource(msgspec.Struct, frozen=True, order=True):
    repository: AliasedUrl[Untrusted]
    """Empty if Flux names no URL."""
    path: Name[Untrusted]
    """Empty for a chart."""
    chart: Name[Untrusted]
    revision: Name[Untrusted]
    """Branch, tag, commit or chart version."""
    ref: Name[Untrusted]
    """Argo CD's `ref`, by which other sources use its files."""


class DeclaredApplication(msgspec.Struct, frozen=True, kw_only=True):
    """An Argo CD Application, a Flux HelmRelease or Kustomization, or plain manifests, as declared in Git."""

    name: Name[Untrusted]
    namespace: Name[Untrusted]
    """Destination; empty if each manifest has its own."""
    runs_in: Name[Untrusted] = Untrusted("")
    """Namespace of most manifests, if none is in the destination."""
    engine: Public[Engine]
    kind: Public[Literal["Application", "HelmRelease", "Kustomization", "Manifests"]]
    role: Public[Role] = "app"
    own_namespace: Name[Untrusted] = Untrusted("")
    """May be empty."""
    sources: Public[tuple[DeclaredSource, ...]] = ()
    charts: Public[tuple[Chart, ...]] = ()
    images: AliasedImage[tuple[Untrusted, ...]] = ()
    """From manifests and Helm values; remote charts can have more."""
    routes: Public[tuple[Route, ...]] = ()
    """From manifests and Helm values; remote charts can have more."""
    claims: Public[tuple[VolumeClaim, ...]] = ()
    tunnel: Public[tuple[Backend, ...]] = ()
    """Services behind its Cloudflare tunnel."""
    sync_wave: Public[int | None] = None
    hook: Name[Untrusted] = Untrusted("")
    depends_on: Name[tuple[Untrusted, ...]] = ()
    """As `namespace/name`."""
    parent: Name[Untrusted] = Untrusted("")
    """As `Kind/name`; `bootstrap` if nothing in the repository declares it."""
    team: Private[Untrusted] = Untrusted("")
    unknown: Reason[tuple[Untrusted, ...]] = ()
    """What Git doesn't say about it, one sentence each; names come after a colon."""
    paths: Name[tuple[Untrusted, ...]] = ()
    """Its files and folders; commits to them are its history."""
    file: Name[Untrusted] = Untrusted("")
    """The manifest, or the parameter file of a git files generator."""
    line: Public[int] = 0
    automated: Public[bool | Missing] = NOT_RECORDED
    suspended: Public[bool | Missing] = NOT_RECORDED
    project: Name[Untrusted | Missing] = NOT_RECORDED
    destination: Name[Untrusted | Missing] = NOT_RECORDED
    """`in-cluster`, the name of another cluster, or `remote`; empty for Flux."""
    network: Private[DeclaredNetwork | None] = None
    ways: Public[tuple[Way, ...]] = ()
    """Apart from those of its own routes; set by `model.zones` if there's no cluster."""
    listed: Public[bool | Missing] = NOT_RECORDED
    """Whether it's an application, and not only a step that applies others."""
    folder: Name[Untrusted] = Untrusted("")
    """Where its files are; empty for the root."""
    readme: Public[Readme | None] = None
    backups: Public[tuple[DeclaredBackup, ...] | Missing] = NOT_RECORDED
    nfs_mounts: Public[int | Missing] = NOT_RECORDED
    local_charts: Public[tuple[Chart, ...]] = ()
    """Charts in this repository; `charts` has the remote ones."""
    main_images: AliasedImage[tuple[Untrusted, ...] | Missing] = NOT_RECORDED
    """The images that may be the application itself: not those of its databases, sidecars and jobs."""
    main_tag: Name[Untrusted] = Untrusted("")
    """Set if values give the main image a tag, and leave its name to the chart."""
    main_tag_of: Name[Untrusted] = Untrusted("")
    """The chart or project to which `main_tag` belongs; the application's own name for an unknown project."""
    remote_software: Name[tuple[Untrusted, ...]] = ()
    """The known software from whose repositories it takes manifests."""
    has_only_jobs: Public[bool] = False
    """True if all its manifests were read, and none but those of jobs can start a program."""
    runs_nothing: Public[bool] = False
    """True if none of its manifests can start a pod, and all that wasn't read is CRDs."""
    object_names: Name[tuple[Untrusted, ...]] = ()
    """Of its objects and releases that its parent applies; they tell which ones in the cluster are its own."""
    connections: Public[tuple[Connection, ...] | Missing] = NOT_RECORDED
    mentions: Private[tuple[Mention, ...]] = ()
    """Empty once its source has looked them up, like `offers`."""
    offers: Private[tuple[Offer, ...]] = ()
    bonds: Public[tuple[Bond, ...]] = ()
    former_names: Name[tuple[Untrusted, ...]] = ()
    """What it, or a part of it, is called in another grouping: after its folder, or the unit that applies it."""
    backends: Public[tuple[Backend, ...]] = ()
    """Its Services that routes lead to, whoever declares those."""
    mounts: Name[tuple[Untrusted, ...]] = ()
    """The claims that its manifests and values name, whoever declares those, and those made for its pods."""
    is_rendered: Public[bool | Missing] = NOT_RECORDED
    """False if charts or remote bases may add objects that Git doesn't show."""
    volume_traits: Public[tuple[VolumeTraits, ...]] = ()
    classes: Private[tuple[DeclaredClass, ...]] = ()
    """Empty once its source has looked them up."""
    storage_classes: Name[tuple[Untrusted, ...]] = ()
    """Those whose driver it is, whoever declares them. The default class has an empty name."""
    server: Private[str] = ""
    """The address of a `remote` destination. Empty once its source has looked up the connections."""
    environments: Public[tuple[int, ...]] = (0,)
    """The numbers of the shown environments that deploy it alike. Its files are those of the first."""
    is_shared: Public[bool] = False
    """True if its root is in no environment's folder, so Git doesn't say which of them run it."""
    has_guessed_version: Public[bool | Missing] = NOT_RECORDED
    """Whether its main images or tag are only known from the values of a chart that wasn't rendered."""
    links: Private[Links] = ()
    details: Private[tuple[Rendered, ...]] = ()
    """One for each of `environments`; none in older snapshots and in the public edition."""
    is_applied_by_hand: Public[bool] = False
    """True if the owner says so, with the `applied_by_hand` option."""
    skips_policies: Public[bool] = False
    """True if it tells the network plugin not to enforce network policies, as with Cilium's audit mode."""
    foreign_namespaces: Name[tuple[Untrusted, ...]] = ()
    """Those that its routes lead to, if all that it runs is known to be elsewhere, or to be a job."""

    @property
    def cluster(self) -> object:
        """Return what's equal for all applications that are deployed to one cluster."""
        return self.clusters[0]

    @property
    def clusters(self) -> list[object]:
        """Return `cluster`, and the others that it's deployed to."""
        return [(number, self.destination or "in-cluster") for number in self.environments]

    @property
    def is_application(self) -> bool:
        """Return `listed`, or what its role says where that wasn't recorded."""
        return self.role == "app" if isinstance(self.listed, Missing) else self.listed

    def may_serve(self, route: Route, namespace: str) -> bool:
        """Return whether a Service that its route names, and that Git lacks, may be its own."""
        if namespace in self.foreign_namespaces:
            return False
        return self.is_rendered is not True or namespace in ("", route.namespace, self.namespace, self.runs_in)


def list_controllers(applications: Iterable[DeclaredApplication]) -> tuple[str, ...]:
    """Return the IDs of the software that deploys these applications. It runs, even if Git doesn't install it."""
    engines = {application.engine for application in applications}
    return tuple(software for engine, software in _CONTROLLERS.items() if engine in engines)


class EnvironmentVersion(msgspec.Struct, frozen=True, order=True):
    environment: Name[Untrusted]
    version: Name[Untrusted]
    """Of its image, else its chart, else its manifests; may be empty."""
    superseded_at: Public[datetime | None] = None
    """When another environment moved on from this version."""
    is_of_chart: Public[bool] = False


class ApplicationVersions(msgspec.Struct, frozen=True, order=True):
    name: Name[Untrusted]
    namespace: Name[Untrusted]
    """Of the last environment."""
    versions: Public[tuple[EnvironmentVersion, ...]]
    """In the order of promotion."""


class DeclaredApplicationSet(msgspec.Struct, frozen=True, kw_only=True):
    name: Name[Untrusted]
    namespace: Name[Untrusted]
    children: Name[tuple[Untrusted, ...] | Missing]
    """Names of its Applications, or why Git doesn't tell."""
    parent: Name[Untrusted] = Untrusted("")
    file: Name[Untrusted] = Untrusted("")
    line: Public[int] = 0
    generators: Public[tuple[Untrusted, ...] | Missing] = NOT_RECORDED
    sync_wave: Public[int | Missing | None] = NOT_RECORDED
    deployed: Public[bool | Missing] = NOT_RECORDED
    affixes: Private[tuple[Untrusted, ...]] = ()
    """The fixed words that begin and end the names of its Applications."""


class DeclaredDocument(msgspec.Struct, frozen=True, order=True):
    """A Kubernetes object in the repository, deployed or not."""

    file: Name[Untrusted]
    line: Public[int]
    kind: Public[Untrusted]
    namespace: Name[Untrusted]
    name: Name[Untrusted]
    api_version: Name[Untrusted | Missing] = NOT_RECORDED


class DocumentProblem(msgspec.Struct, frozen=True, order=True):
    file: Name[Untrusted]
    line: Public[int]
    """0 for the whole file."""
    kind_of_problem: Public[ProblemKind]
    message: Reason[Untrusted]
    """One sentence, without values from the file; names come after a colon."""


class WaveStep(msgspec.Struct, frozen=True, order=True):
    """Applications that are deployed together."""

    parent: Name[Untrusted]
    """As `Kind/name`; parents don't wait for each other."""
    position: Public[int]
    label: Name[Untrusted]
    """`PreSync`, `wave -2` or `after 1 step`."""
    applications: Name[tuple[Untrusted, ...]]


class Commit(msgspec.Struct, frozen=True):
    id: Public[Untrusted]
    committed_at: Public[datetime]
    subject: Message[Untrusted]


class MonthlyChanges(msgspec.Struct, frozen=True):
    """The number of commits in a month, such as `2026-11`."""

    month: Public[str]
    commits: Public[int]


class ApplicationHistory(msgspec.Struct, frozen=True):
    """Commits that changed an application's files."""

    name: Name[Untrusted]
    namespace: Name[Untrusted]
    kind: Public[Untrusted]
    last_changed_at: Public[datetime | None]
    last: Public[tuple[Commit, ...]]
    """Newest first."""
    commits: Public[int | Missing] = NOT_RECORDED
    first_changed_at: Public[datetime | Missing | None] = NOT_RECORDED
    months: Public[tuple[MonthlyChanges, ...] | Missing] = NOT_RECORDED


class CommitHistory(msgspec.Struct, frozen=True):
    applications: Public[tuple[ApplicationHistory, ...]]
    commits: Public[int | Missing] = NOT_RECORDED
    complete: Public[bool | Missing] = NOT_RECORDED
    """False for a shallow clone, or if only the latest commits were read."""
    first_commit_at: Public[datetime | Missing | None] = NOT_RECORDED
    last_commit_at: Public[datetime | Missing | None] = NOT_RECORDED
    months: Public[tuple[MonthlyChanges, ...] | Missing] = NOT_RECORDED
