"""Storage that several volumes name counts once: from a cluster and from Git, in both editions."""

import pytest

from benchmarks.facts import read_objects
from kubefolio.facts.snapshot import decode_snapshot, encode_snapshot
from kubefolio.measures import measure_all
from kubefolio.privacy.decisions import Choice
from kubefolio.rendering.components.notice import PageOptions
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.pages.map.drawing import draw_map
from tests.model.manifests import deployment, labels, thing
from tests.privacy import public
from tests.rendering.pages.rendered import read_texts
from tests.rendering.pages.test_lists import read_git
from tests.rendering.pages.test_troubles import show

PRIVATE = PageOptions("private")
NAMES = ("jellyfin", "navidrome", "komga")


def nfs(path, server="nas.example.org"):
    return {"nfs": {"server": server, "path": path}}


def csi(driver, handle="", **attributes):
    return {"csi": {"driver": driver, "volumeHandle": handle or str(attributes), "volumeAttributes": attributes}}


def smb(source, **attributes):
    return csi("smb.csi.k8s.io", source=source, **attributes)


def cephfs(**attributes):
    return csi("rook-ceph.cephfs.csi.ceph.com", clusterID="rook-ceph", **{"fsName": "files"} | attributes)


def local(path, node):
    term = {"matchExpressions": [{"key": "kubernetes.io/hostname", "operator": "In", "values": [node]}]}
    return {"local": {"path": path}, "nodeAffinity": {"required": {"nodeSelectorTerms": [term]}}}


def list_storage(namespace, source, tibs, name="media", binding=None):
    """Return a claim and its volume."""
    size = {"storage": f"{tibs}Ti"}
    volume = thing("v1", "PersistentVolume", f"/{namespace}-{name}", {"capacity": size} | source)
    spec = {"resources": {"requests": size}} | ({"volumeName": f"{namespace}-{name}"} if binding is None else binding)
    status = {"phase": "Bound", "capacity": size}
    return [thing("v1", "PersistentVolumeClaim", f"{namespace}/{name}", spec, status=status), volume]


def list_application(name, source, tibs, binding=None):
    workload = deployment(f"{name}/{name}", labels=labels(name=name, instance=name))
    workload["spec"]["template"]["spec"]["volumes"] = [{"name": "m", "persistentVolumeClaim": {"claimName": "media"}}]
    return [workload, *list_storage(name, source, tibs, binding=binding)]


def read_applications(applications, folder=None):
    """Return the facts of a cluster, or with a folder, those of a repository."""
    if folder is None:
        return read_objects(item for objects in applications for item in objects)
    return read_git(folder, {f"apps/{name}/all.yaml": each for name, each in zip(NAMES, applications, strict=False)})


def read_map(facts, site=PRIVATE, selector="figcaption b"):
    return read_texts(draw_map(PageData(facts, site), ""), selector)


CASES = {
    "one SMB share": ([smb("//nas/media"), smb("//NAS/Media/"), smb("//nas", subDir="media")], (12, 12, 12), 12),
    "different sizes": ([nfs("/tank"), nfs("/tank/"), nfs("//tank", "NAS.example.org")], (1, 12, 5), 12),
    "NFS with and without CSI": (
        [nfs("/tank"), csi("nfs.csi.k8s.io", server="nas.example.org", share="tank")],
        (3, 3),
        3,
    ),
    "folders of a share": ([nfs("/tank/films"), nfs("/tank/music"), nfs("/tank")], (12, 12, 12), 12),
    "a folder that declares more than its share": ([nfs("/tank/films"), nfs("/tank")], (12, 1), 12),
    "a provisioner's root": ([nfs("/tank/pvc-1"), nfs("/tank/pvc-2"), nfs("/tank")], (4, 5, 1), 9),
    "a folder for each claim": ([smb("//nas/data", subDir="${pvc.metadata.namespace}")] * 2, (1, 2), 3),
    "a longer name": ([nfs("/tank"), nfs("/tank2"), nfs("/Tank")], (1, 2, 4), 7),
    "other servers": ([nfs("/tank"), nfs("/tank", "attic.example.org"), nfs("/tank", "fd00::1")], (1, 2, 4), 7),
    "a host path": ([{"hostPath": {"path": path}} for path in ("/mnt/a", "/mnt/a/b", "/mnt/c")], (2, 2, 4), 6),
    "disks of two nodes": ([local("/disk", "ash"), local("/disk", "elm"), local("/disk", "ash")], (2, 4, 2), 6),
    "one handle": ([csi("a.example.io", "x"), csi("a.example.io", "x"), csi("b.example.io", "x")], (2, 2, 4), 6),
    "CephFS": (
        [cephfs(subvolumePath="/csi/a"), cephfs(rootPath="/csi/a/b"), cephfs(rootPath="/csi/a", fsName="other")],
        (2, 2, 4),
        6,
    ),
    "CephFS without CSI": ([{"cephfs": {"monitors": ["mon"], "path": path}} for path in ("/", "/a")], (2, 2), 2),
    "no known source": ([{}, {}], (2, 2), 4),
}


@pytest.mark.parametrize("case", CASES)
@pytest.mark.parametrize("is_from_git", [False, True])
def test_the_map_counts_shared_storage_once_in_both_editions(case, is_from_git, tmp_path):
    sources, sizes, total = CASES[case]
    applications = list(map(list_application, NAMES, sources, sizes, strict=False))
    facts = read_applications(applications, tmp_path if is_from_git else None)
    snapshot = encode_snapshot(public(facts))
    assert b"tank" not in snapshot
    assert read_map(facts) == read_map(decode_snapshot(snapshot), PageOptions()) == [f"{total} TiB"]


@pytest.mark.parametrize("chart", ["app-template", "player"])
def test_volumes_in_the_values_of_a_chart_are_compared_too(chart, tmp_path):
    applications = []
    for name in NAMES:
        claim, volume = list_storage(name, nfs("/tank"), 12)
        raw = {"disk": {"forceRename": volume["metadata"]["name"], "manifest": volume | {"metadata": {}}}}
        values = {"rawResources": raw} if chart == "app-template" else {"extraObjects": [volume]}
        values["extraDeploy"] = [claim]
        source = {"repoURL": "https://charts.example.org", "chart": chart, "helm": {"valuesObject": values}}
        spec = {"source": source, "destination": {"namespace": name}}
        applications.append([thing("argoproj.io/v1alpha1", "Application", f"argocd/{name}", spec)])
    (total,) = read_map(read_applications(applications, tmp_path))
    assert total.endswith("12 TiB")


@pytest.mark.parametrize("way", ["class", "no class", "claimRef"])
def test_a_claim_in_git_finds_its_volume_without_naming_it(way, tmp_path):
    applications = []
    for name in NAMES:
        storage_class = {"storageClassName": "nas" if way == "class" else ""}
        reference = {"claimRef": {"namespace": name, "name": "media"}}
        of_volume, of_claim = (reference, {}) if way == "claimRef" else (storage_class, storage_class)
        applications.append(list_application(name, nfs("/tank") | of_volume, 12, of_claim))
    applications[0].append(applications[1].pop())  # another application may declare the volume
    assert read_map(read_applications(applications, tmp_path), selector=".vol") == ["Shared volumes 12 TiB"]


def test_a_claim_of_the_default_class_takes_no_volume_from_git(tmp_path):
    applications = [list_application(name, nfs("/tank"), 2, binding={}) for name in NAMES]
    assert read_map(read_applications(applications, tmp_path)) == ["6 TiB"]


def test_each_total_of_a_cluster_counts_a_share_once():
    objects = [*list_application("shop", nfs("/tank"), 12), *list_storage("shop", nfs("/tank/a"), 8, "more")]
    mounted = [{"name": name, "persistentVolumeClaim": {"claimName": name}} for name in ("media", "more")]
    objects[0]["spec"]["template"]["spec"]["volumes"] = [*mounted, {"name": "inline"} | nfs("/tank")]
    owners = [{"kind": "ReplicaSet", "name": "shop-5d9c7b8f6", "controller": True}]
    spec = objects[0]["spec"]["template"]["spec"]
    objects.append(
        thing("v1", "Pod", "shop/shop-5d9c7b8f6-a", spec, ownerReferences=owners, status={"phase": "Running"})
    )
    objects.append(thing("storage.k8s.io/v1", "StorageClass", "/fast") | {"provisioner": "example.io"})
    facts = read_objects(objects)
    pages = show(facts)
    assert not [address for address, page in pages.items() if "20\N{NO-BREAK SPACE}TiB" in page]
    assert "12 TiB in 2 volumes" in read_texts(pages["architecture"], ".kf-part__head p")
    assert "Other volumes Volumes 2 Size 12 TiB" in read_texts(pages["architecture"], ".kf-plain tr")
    assert read_texts(pages["architecture"], ".kf-todo span") == ["shop, 12 TiB, shared", "shop, 8 TiB, shared"]
    assert set(read_texts(pages["dependencies"], "td.is-bad")) == {"2 volumes (12 TiB)"}
    assert read_texts(pages["applications/shop"], ".kf-tank small").count("Shared") == 2
    for edition in (facts, public(facts)):
        assert measure_all(edition)["storage.requested"].value == 12 * 2**40


@pytest.mark.parametrize(("hidden", "shown"), [NAMES[:2], NAMES[1::-1]])
def test_the_map_does_not_tell_that_a_hidden_application_uses_a_share(hidden, shown):
    facts = read_applications([list_application(name, nfs("/tank"), 12) for name in NAMES[:2]])
    published = public(facts, names=Choice(hide=(hidden,), others="publish"))
    assert read_map(published, PageOptions(), ".vol b") == [shown]


@pytest.mark.parametrize("is_from_git", [False, True])
@pytest.mark.parametrize("users", [1, 3])
def test_a_share_is_drawn_the_same_whether_its_other_users_are_listed_hidden_or_absent(users, is_from_git, tmp_path):
    applications = []
    for name in NAMES[:users]:
        binding = {"volumeName": f"{name}-media", "accessModes": ["ReadWriteMany"]}
        applications.append(list_application(name, nfs("/tank"), 8, binding))
    facts = read_applications(applications, tmp_path if is_from_git else None)
    snapshot = encode_snapshot(public(facts, names=Choice(hide=NAMES[1:], others="publish")))
    assert read_map(facts, selector=".vol") == ["Shared volumes 8 TiB"]
    assert read_map(decode_snapshot(snapshot), PageOptions(), ".vol") == ["Shared volumes 8 TiB"]


def test_a_folder_that_a_provisioner_made_stays_with_its_application():
    name = "pvc-0b1f6a52-7c1e-4d0a-9a53-2f6f1f0c8e11"
    objects = list_application(
        "jellyfin", nfs(f"/tank/{name}"), 8, {"volumeName": name, "accessModes": ["ReadWriteMany"]}
    )
    objects[-1]["metadata"]["name"] = name
    facts = read_objects(objects)
    assert read_map(facts, selector=".vol b") == ["jellyfin"]
    assert read_map(public(facts, names=Choice(others="publish")), PageOptions(), ".vol b") == ["jellyfin"]
