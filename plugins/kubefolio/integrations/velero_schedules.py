"""Velero in Git: its schedules, its storage locations, and the settings that decide whether a volume is copied."""

import re
from collections.abc import Iterator
from dataclasses import replace

from kubefolio.facts.backups import CopyMethod, DeclaredBackup, Trait
from kubefolio.facts.image import is_image_of
from kubefolio.facts.values import Body, dotted, mapping, mappings
from kubefolio.integrations.shared.charts import Release
from kubefolio.integrations.shared.decode import Text
from kubefolio.integrations.shared.destinations import WITHOUT_SNAPSHOTS
from kubefolio.integrations.shared.evidence import Manifest

EXCLUDE_LABEL = "velero.io/exclude-from-backup"
_VOLUME_RESOURCES = {
    "pods": {"*", "po", "pod", "pods"},
    "claims": {"*", "pvc", "persistentvolumeclaim", "persistentvolumeclaims"},
    "volumes": {"*", "pv", "persistentvolume", "persistentvolumes"},
}
"""The names in a resource filter that mean each kind through which Velero finds data."""
_OWN_DISKS = re.compile("ceph|topolvm|openebs")
"""Their CSI snapshots only count if the data is moved: by `snapshotMoveData`, or by the installation's default."""
_NO_CLOUD = re.compile("ceph|topolvm|longhorn|linstor|nfs")

# Of the installation. If that isn't in Git, it's taken to support what its schedules ask for.
_FILES_BY_DEFAULT = Trait("velero-files-by-default")
_MOVES_BY_DEFAULT = Trait("velero-moves-by-default")
_NO_AGENT = Trait("velero-no-node-agent")
_FAILS_BY_DEFAULT = Trait("velero-files-by-default-without-agent")
_NO_CSI = Trait("velero-no-csi")
_LOCATION = Trait("velero-snapshot-location")
# Of a volume.
_EXCLUDED = Trait("velero-excluded")
_MOUNTED = Trait("velero-mounted")
_OPTED_IN = Trait("velero-opted-in")
_OPTED_OUT = Trait("velero-opted-out")
_NO_FILES = Trait("velero-no-files")
_HOST_PATH_BY_DEFAULT = Trait("velero-host-path-by-default")
_ASKS_FOR_LOCAL = Trait("velero-asks-for-local")
_NO_SNAPSHOTS = Trait("velero-no-snapshots")
_NO_PROVIDER = Trait("velero-no-provider")
_SAME_DISKS = Trait("velero-same-disks")


def declare_backups(manifest: Manifest) -> Iterator[DeclaredBackup]:
    """Yield the schedules that include volumes, from a manifest or the values of Velero's chart."""
    schedules = [manifest] if manifest.is_a("velero.io", "Schedule") else []
    if manifest.is_a("", "velero"):
        specs = manifest.get("schedules") or manifest.get("velero.schedules")
        if isinstance(specs, dict):
            schedules = [replace(manifest, name=Text(name), spec=spec) for name, spec in specs.items()]
    for schedule in schedules:
        is_off = schedule.get("paused") is True or schedule.get("disabled") is True
        methods = (*_list_file_methods(schedule), *_list_snapshot_methods(schedule))
        if methods and not is_off:
            yield DeclaredBackup(
                tool="Velero",
                kind=Text("Schedule"),
                name=schedule.name,
                included=schedule.texts("template.includedNamespaces") or (Text("*"),),
                excluded=schedule.texts("template.excludedNamespaces"),
                selectors=schedule.selectors("template.labelSelector")
                or schedule.selectors("template.orLabelSelectors"),
                methods=methods,
            )


def list_chart_locations(release: Release) -> Iterator[Body]:
    """Yield the BackupStorageLocations in the values of Velero's chart, each with the Secret that opens it."""
    if release.read("backupsEnabled") == "false":
        return
    locations = dotted(release.values, "configuration.backupStorageLocation")
    for location in mappings(locations) or [mapping(locations)]:  # before version 4, the chart had only one
        if location.get("bucket"):
            spec = {
                "provider": location.get("provider") or release.read("configuration.provider"),
                "objectStorage": {"bucket": location["bucket"], "prefix": location.get("prefix")},
                "config": location.get("config"),
                "credential": {"name": dotted(location, "credential.name") or _name_chart_secret(release)},
                "default": location.get("default"),
            }
            metadata = {"name": location.get("name") or "default"}
            yield {"apiVersion": "velero.io/v1", "kind": "BackupStorageLocation", "metadata": metadata, "spec": spec}


def list_chart_schedules(release: Release) -> Iterator[Body]:
    """Yield the Schedules in the values of Velero's chart."""
    for name, settings in mapping(release.values.get("schedules")).items():
        if dotted(settings, "schedule") and dotted(settings, "disabled") is not True:
            metadata = {"name": f"{release.full_name}-{name}", "namespace": release.namespace}
            yield {"apiVersion": "velero.io/v1", "kind": "Schedule", "metadata": metadata, "spec": settings}


def _name_chart_secret(release: Release) -> str:
    if release.read("credentials.useSecret") == "false":
        return ""
    return release.read("credentials.existingSecret") or release.read("credentials.name") or release.full_name


def _list_file_methods(schedule: Manifest) -> Iterator[CopyMethod]:
    if not all(_includes_resource(schedule, resource, "Namespace") for resource in ("pods", "claims")):
        return
    obstacles = (_NO_AGENT, _NO_FILES, _EXCLUDED)
    copies_all = _copies_all_files(schedule)
    choices = [() if copies_all else (_OPTED_IN,)]
    if copies_all is None:
        choices.append((_FILES_BY_DEFAULT,))
    for needs in choices:
        yield CopyMethod(needs, (*obstacles, _HOST_PATH_BY_DEFAULT), finds_by=("pod",))
        yield CopyMethod((*needs, _ASKS_FOR_LOCAL), obstacles, finds_by=("pod",))


def _copies_all_files(schedule: Manifest) -> object:
    """Return the schedule's choice; None if it's left to the server."""
    return schedule.get("template.defaultVolumesToRestic") or schedule.get("template.defaultVolumesToFsBackup")


def _list_snapshot_methods(schedule: Manifest) -> Iterator[CopyMethod]:
    """Yield the ways to a snapshot. A volume that's chosen for its files gets none, even if nothing copies them."""
    if schedule.get("template.snapshotVolumes") is False or not _includes_volumes(schedule):
        return
    obstacles = [_NO_SNAPSHOTS, _EXCLUDED, _OPTED_IN]
    copies_all = _copies_all_files(schedule)
    if copies_all is not False:
        yield from _list_snapshot_kinds(schedule, [_OPTED_OUT], obstacles)
        if copies_all is None:
            yield from _list_snapshot_kinds(schedule, [], [*obstacles, _FILES_BY_DEFAULT])
        obstacles += [_MOUNTED, _NO_AGENT if copies_all else _FAILS_BY_DEFAULT]
    yield from _list_snapshot_kinds(schedule, [], obstacles)


def _list_snapshot_kinds(schedule: Manifest, needs: list[Trait], obstacles: list[Trait]) -> Iterator[CopyMethod]:
    """Yield a provider's snapshots, those by CSI, and the data mover, which also saves those on the same disks."""
    yield CopyMethod((*needs, _LOCATION), (*obstacles, _NO_PROVIDER), finds_by=("pod", "claim"))
    moves_data = schedule.get("template.snapshotMoveData")
    if not moves_data:
        yield CopyMethod(tuple(needs), (*obstacles, _NO_CSI, _SAME_DISKS), finds_by=("pod", "claim"))
    if moves_data is not False:
        by_server = () if moves_data else (_MOVES_BY_DEFAULT,)
        yield CopyMethod((*needs, *by_server), (*obstacles, _NO_CSI, _NO_AGENT), finds_by=("pod", "claim"))


def _includes_volumes(schedule: Manifest) -> bool:
    if schedule.get("template.includeClusterResources") is False:
        return False
    if _includes_resource(schedule, "claims", "Namespace"):
        return True
    # Without their claims, volumes are only sure to be found if a filter asks for them.
    has_filter = schedule.get("template.includedResources") or schedule.get("template.includedClusterScopedResources")
    return bool(has_filter) and _includes_resource(schedule, "volumes", "Cluster")


def _includes_resource(schedule: Manifest, resource: str, scope: str) -> bool:
    names = _VOLUME_RESOURCES[resource]
    for suffix in ("Resources", f"{scope}ScopedResources"):
        included = {name.lower() for name in schedule.texts(f"template.included{suffix}")}
        excluded = {name.lower() for name in schedule.texts(f"template.excluded{suffix}")}
        if names & excluded or (included and not names & included):
            return False
    return True


def list_traits(manifest: Manifest) -> Iterator[Trait]:
    """Yield what an object says about Velero's ways to copy data."""
    traits: dict[Trait, object] = {}
    match manifest.group, manifest.kind:
        case "", "velero":
            traits = _describe_chart(manifest)
        case "apps", "Deployment":
            traits = _describe_server(manifest)
        case "velero.io", "VolumeSnapshotLocation":
            traits = {_LOCATION: True}
        case "storage.k8s.io", "StorageClass":
            traits = _describe_storage(manifest.text("provisioner"))
            # Velero skips the files of a hostPath volume, which this provisioner makes unless it's told otherwise.
            if manifest.text("provisioner") == "rancher.io/local-path":
                traits[_HOST_PATH_BY_DEFAULT] = manifest.annotations.get("defaultVolumeType") != "local"
        case "", "PersistentVolume":
            is_plain = any(map(manifest.get, ("hostPath", "local", "nfs")))
            traits = {_NO_SNAPSHOTS: is_plain, _NO_FILES: manifest.get("hostPath")}
        case "", "PersistentVolumeClaim":
            traits = _describe_storage(manifest.text("storageClassName"))
            traits[_EXCLUDED] = manifest.labels.get(EXCLUDE_LABEL) == "true"
            traits[_ASKS_FOR_LOCAL] = manifest.annotations.get("volumeType") == "local"
        case "", "Namespace":
            traits = {_EXCLUDED: manifest.labels.get(EXCLUDE_LABEL) == "true"}
        case "", "Pod":
            traits = _describe_mount(manifest)
    yield from filter(traits.get, traits)


def _describe_chart(values: Manifest) -> dict[Trait, object]:
    if not values.get("configuration") and not values.get("schedules"):  # then they come from outside Git
        return {}
    providers = [location.get("provider") for location in values.parts("configuration.volumeSnapshotLocation")]
    has_provider = any(providers) or values.get("configuration.provider")
    copies_files = any(values.get(f"configuration.defaultVolumesTo{name}") for name in ("FsBackup", "Restic"))
    has_agent = values.get("deployNodeAgent") or values.get("deployRestic")
    return {
        _FILES_BY_DEFAULT: copies_files,
        _FAILS_BY_DEFAULT: copies_files and not has_agent,
        _MOVES_BY_DEFAULT: values.get("configuration.defaultSnapshotMoveData"),
        _NO_AGENT: not has_agent,
        _NO_CSI: "EnableCSI" not in values.text("configuration.features"),
        _LOCATION: has_provider and values.get("snapshotsEnabled") is not False,
    }


def _describe_server(deployment: Manifest) -> dict[Trait, object]:
    for container in deployment.parts("template.spec.containers"):
        arguments = [argument.removesuffix("=true") for argument in container.texts("args")]
        if "server" in arguments and is_image_of(container.text("image"), "velero/velero"):
            return {
                _FILES_BY_DEFAULT: "--default-volumes-to-fs-backup" in arguments,
                _MOVES_BY_DEFAULT: "--default-snapshot-move-data" in arguments,
                _NO_CSI: "EnableCSI" not in " ".join(arguments),
            }
    return {}


def _describe_storage(name: str) -> dict[Trait, object]:
    """Describe a provisioner, or a class by its name."""
    return {
        _NO_SNAPSHOTS: WITHOUT_SNAPSHOTS.search(name),
        _NO_PROVIDER: _NO_CLOUD.search(name),
        _SAME_DISKS: _OWN_DISKS.search(name),
    }


def _describe_mount(pod: Manifest) -> dict[Trait, object]:
    """Return whether a pod opts a volume in or out. If the volume's name is unknown, either list may mean it."""
    included = pod.annotations.get("backup.velero.io/backup-volumes", "")
    excluded = pod.annotations.get("backup.velero.io/backup-volumes-excludes", "")
    opts_out = pod.volume and pod.volume in excluded.split(",")
    may_opt_out = opts_out or (excluded and not pod.volume and not included)
    return {
        _MOUNTED: True,
        _OPTED_IN: pod.volume in included.split(",") if pod.volume else included,
        _OPTED_OUT: opts_out,
        _NO_FILES: may_opt_out or pod.labels.get(EXCLUDE_LABEL) == "true",
    }
