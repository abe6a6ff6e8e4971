"""Tell where a copy is kept, and from its address or its storage driver whether it leaves the cluster.

A host of the owner's own may be a NAS, but also a node, or the Ingress of a MinIO in the cluster. It's unknown.
"""

import re
from collections.abc import Iterable
from urllib.parse import urlsplit

import msgspec

from kubefolio.facts.backups import Destination, Store
from kubefolio.facts.base import Missing, Untrusted

CLOUD_DOMAINS = (
    ".aliyuncs.com",
    ".backblazeb2.com",
    ".borgbase.com",
    ".cloud.ovh.net",
    ".core.windows.net",
    ".digitaloceanspaces.com",
    ".exo.io",
    ".linodeobjects.com",
    ".oraclecloud.com",
    ".r2.cloudflarestorage.com",
    ".rsync.net",
    ".storage.googleapis.com",
    ".storjshare.io",
    ".vultrobjects.com",
    ".wasabisys.com",
    ".your-objectstorage.com",
    ".your-storagebox.de",
)
CLOUD_S3 = re.compile(r"(.+\.)?s3([.-].+)?\.(amazonaws\.com(\.cn)?|scw\.cloud)")
"""Load balancers and nodes have names in these domains, too."""
SERVICE = re.compile(r".+\.svc|.+\.svc\..*local|localhost")
CLOUD_DISKS = frozenset(
    {
        "ebs.csi.aws.com",
        "ebs.csi.eks.amazonaws.com",
        "pd.csi.storage.gke.io",
        "disk.csi.azure.com",
        "dobs.csi.digitalocean.com",
        "blockvolume.csi.oraclecloud.com",
    }
)
"""CSI drivers whose snapshots outlive the volume and the cluster."""
LOCAL_SNAPSHOTS = re.compile(r"csi\.ceph\.com|longhorn|openebs|topolvm|hostpath|linstor")
"""CSI drivers whose snapshots are on the disks of the volume."""
WITHOUT_SNAPSHOTS = re.compile(
    r"local-path|local-storage|no-provisioner|openebs-hostpath|openebs\.io/local|microk8s.*hostpath"
    r"|nfs-client|nfs-subdir|\b(smb|efs|s3)\.csi\."
)
"""Provisioners that can't take snapshots, and the usual names of their classes."""
_SCHEME = re.compile(r"(?:(?:azure|b2|gs|local|rclone|rest|s3|sftp|swift):(?!//))?(?:\w+://)?")
"""A backend of restic, the scheme of a URL, or both."""
_LOGIN = re.compile(r"^[^?#,;]*@")
_OPTIONS = re.compile(r"[?#,;=\s].*", re.DOTALL)
"""A query, a fragment, or the parameters of a connection string such as rclone's."""


def mask_credentials(address: str | None) -> Untrusted:
    """Return the address of a backup with an ellipsis for each part that may hold credentials.

    This is stricter than `facts.urls`: these needn't be valid URLs, and nothing has to connect to the result.
    """
    address = (address or "").strip()
    rest = _SCHEME.sub("", address, count=1)
    scheme = address.removesuffix(rest)
    if "@" in _LOGIN.sub("", rest):  # it may end a password, or be a part of a token
        return Untrusted(f"{scheme}…")
    return Untrusted(scheme + _OPTIONS.sub("…", _LOGIN.sub("…@", rest)))


def read_store(address: str | None, endpoint: str | None = "", folder: str | None = "") -> Store | None:
    """Return where backups are kept, or a folder of that; None without an address."""
    if not address:
        return None
    path = mask_credentials(address)
    if folder:
        path = Untrusted(f"{path.rstrip('/')}/{mask_credentials(folder)}")
    return Store(path, mask_credentials(endpoint))


def locate_address(address: str | None) -> Destination:
    """Return where a URL or a host is."""
    address = address or ""
    try:
        host = urlsplit(address if "//" in address else f"//{address}").hostname or ""
    except ValueError:
        return "unknown"
    host = host.removesuffix(".")
    if SERVICE.fullmatch(host):
        return "cluster"
    if f".{host}".endswith(CLOUD_DOMAINS) or CLOUD_S3.fullmatch(host):
        return "outside"
    return "unknown"


def locate_backup_store(store: Store) -> Destination:
    """Return where a store is, by its server or by the URL in its address."""
    return locate_address(store.endpoint or store.address.rpartition("://")[2])


def locate_snapshot(driver: str) -> Destination:
    """Return where a CSI driver keeps its snapshots."""
    if driver in CLOUD_DISKS:
        return "outside"
    return "snapshot" if LOCAL_SNAPSHOTS.search(driver) else "unknown"


def agree_on(candidates: Iterable[Destination | Missing]) -> Destination:
    """Return the destination of a copy that went to one of these."""
    distinct = set(candidates)
    if len(distinct) != 1:
        return "unknown"
    destination = distinct.pop()
    return "unknown" if isinstance(destination, Missing) else destination


def add_logins(store: Store | None, secrets: Iterable[str | None]) -> Store | None:
    """Return a store with the names of the Secrets that have its credentials."""
    logins = tuple(sorted({mask_credentials(secret) for secret in secrets if secret}))
    return msgspec.structs.replace(store, logins=logins) if store else None
