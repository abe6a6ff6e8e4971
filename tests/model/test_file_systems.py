"""Which claims share a file system, and so have no bytes of their own."""

import pytest

from benchmarks.facts import read_objects
from kubefolio.facts.snapshot import encode_snapshot
from kubefolio.model.data.storage import Storage
from tests.model.manifests import thing
from tests.privacy import public

GIB = 2**30
NAS = {"nfs": {"server": "192.168.7.50", "path": "/tank"}}
OTHER_NAS = {"nfs": {"server": "192.168.7.51", "path": "/tank"}}
NFS_DRIVER = {"csi": {"driver": "nfs.csi.k8s.io", "volumeAttributes": {"server": "192.168.7.50"}}}
SMB = {"csi": {"driver": "smb.csi.k8s.io", "volumeAttributes": {"source": "//files.example.org/media"}}}
LONGHORN = {"csi": {"driver": "driver.longhorn.io"}}
ISCSI = {"iscsi": {"targetPortal": "192.168.7.50:3260"}}
CEPHFS = {"csi": {"driver": "cephfs.csi.ceph.com"}}


def local(node):
    rule = {"key": "kubernetes.io/hostname", "operator": "In", "values": [node]}
    return {
        "local": {"path": "/data"},
        "nodeAffinity": {"required": {"nodeSelectorTerms": [{"matchExpressions": [rule]}]}},
    }


def list_objects(name, source, size, node):
    """Yield a claim with its volume, and a pod that mounts it."""
    status = {"phase": "Bound", "capacity": {"storage": size}}
    modes = ["ReadWriteMany" if source is CEPHFS else "ReadWriteOnce"]
    yield thing(
        "v1", "PersistentVolumeClaim", f"media/{name}", {"volumeName": name, "accessModes": modes}, status=status
    )
    yield {"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": name}, "spec": source}
    mount = {"name": "data", "persistentVolumeClaim": {"claimName": name}}
    spec = {"nodeName": node, "containers": [{"name": "app", "image": "app:1"}], "volumes": [mount]}
    yield thing("v1", "Pod", f"media/{name}", spec, status={"phase": "Running"})


def describe(facts, used):
    """Return how many file systems the claims are on, and how many claims have bytes of their own."""
    claims = facts.volume_claims.known
    keys = [(claim.namespace, claim.name) for claim in claims]
    storage = Storage(facts, dict(zip(keys, used, strict=True)), dict.fromkeys(keys, 100 * GIB))
    stored = [storage.of(claim) for claim in claims]
    file_systems = {volume.shared_file_system or volume.claim.name for volume in stored}
    return len(file_systems), sum(volume.own_bytes is not None for volume in stored)


@pytest.mark.parametrize(
    ("first", "second", "size", "second_used", "expected"),
    [
        pytest.param(NAS, NAS, "100Gi", 80.1, (1, 0), id="folders of a share"),
        pytest.param(NAS, NFS_DRIVER, "100Gi", 80, (1, 0), id="a share with and without a driver"),
        pytest.param(SMB, SMB, "100Gi", 80, (1, 0), id="folders on SMB"),
        pytest.param(NAS, NAS, "100Gi", 30, (2, 2), id="datasets with quotas"),
        pytest.param(NAS, OTHER_NAS, "100Gi", 80, (2, 0), id="two addresses that may be one server"),
        pytest.param(LONGHORN, LONGHORN, "100Gi", 80, (2, 2), id="equal block volumes"),
        pytest.param(ISCSI, ISCSI, "100Gi", 80, (2, 2), id="equal block volumes without a driver"),
        pytest.param(CEPHFS, CEPHFS, "100Gi", 80, (1, 0), id="one CephFS share twice"),
        pytest.param(CEPHFS, CEPHFS, "1Gi", 80, (1, 0), id="CephFS without quotas"),
        pytest.param(local("ash"), local("ash"), "100Gi", 80, (1, 0), id="folders of a node"),
        pytest.param(local("ash"), local("elm"), "100Gi", 80, (2, 2), id="equal disks of two nodes"),
    ],
)
def test_both_editions_know_which_claims_share_a_file_system(first, second, size, second_used, expected):
    second_node = "elm" if second == local("elm") else "ash"
    facts = read_objects(
        [*list_objects("films", first, size, "ash"), *list_objects("music", second, size, second_node)]
    )
    redacted = public(facts)
    used = (80 * GIB, second_used * GIB)
    assert describe(facts, used) == describe(redacted, used) == expected
    assert b"192.168" not in encode_snapshot(redacted)
    assert b"files.example" not in encode_snapshot(redacted)
