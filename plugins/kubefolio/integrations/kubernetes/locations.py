"""Which share or folder a volume is, whether a pod or a PersistentVolume names it."""

from functools import partial
from hashlib import sha256

import msgspec

from kubefolio.facts.details import Location
from kubefolio.facts.values import string
from kubefolio.integrations.kubernetes.scheduling import NfsWire
from kubefolio.integrations.shared.decode import Text, Wire


class FolderWire(Wire):
    """The source of a `hostPath` or a `local` volume."""

    path: str | None = None


class CephFsWire(Wire):
    """The source of a volume on CephFS, from before CSI."""

    monitors: list[str] | None = None
    path: str | None = None


AttributesWire = dict[str, msgspec.Raw]
"""The attributes of a CSI volume. Some may hold credentials, so each is only decoded on request."""


def read_attribute(attributes: AttributesWire | None, name: str) -> str:
    """Return one attribute. The drivers for NFS and SMB ignore the case of its name."""
    values = (value for key, value in (attributes or {}).items() if key.lower() == name.lower())
    return string(msgspec.json.decode(next(values, b"null")))


def find_location(
    nfs: NfsWire | None,
    host_path: FolderWire | None,
    driver: str | None,
    attributes: AttributesWire | None,
    local: FolderWire | None = None,
) -> Location | None:
    """Return the share or the folder behind a volume's source; None for any other storage."""
    if nfs:
        return Location("NFS", Text(f"{nfs.server or ''}:{nfs.path or ''}"))
    if folder := host_path or local:
        return Location("hostPath" if host_path else "local", Text(folder.path or ""))
    return _find_csi_share(driver or "", attributes) if attributes else None


def digest_handle(
    driver: str | None, handle: str | None, attributes: AttributesWire | None, cephfs: CephFsWire | None
) -> tuple[str, ...]:
    """Return a volume's `handle`. Only digests are kept, since a driver may put anything into its `volumeHandle`."""
    read = partial(read_attribute, attributes)
    if cephfs:
        system = " ".join(sorted(cephfs.monitors or ()))
        path = cephfs.path or ""
    elif "cephfs" in (driver or "") and (path := read("rootPath") or read("subvolumePath")):
        system = f"{read('clusterID')} {read('fsName')}"  # each static volume has a handle of its own
    elif handle:
        system = f"{driver} {handle}"
        path = ""
    else:
        return ()
    return tuple(sha256(name.encode()).hexdigest()[:16] for name in (system, *path.split("/")) if name)


def _find_csi_share(driver: str, attributes: AttributesWire) -> Location | None:
    read = partial(read_attribute, attributes)

    def below(share: str) -> Text:
        folder = read("subDir")
        return Text(f"{share.rstrip('/')}/{folder.lstrip('/')}" if folder else share)

    protocol = read("node_attach_driver") or driver  # owners of democratic-csi name the driver themselves
    if "smb" in protocol and read("source"):
        return Location("SMB", below(read("source")))
    server = read("server")
    share = read("share")
    if not (server and share):
        return None
    if "smb" in protocol:
        return Location("SMB", below(f"//{server}/{share}"))
    return Location("NFS", below(f"{server}:{share}")) if "nfs" in protocol else None
