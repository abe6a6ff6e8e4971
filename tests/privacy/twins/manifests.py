"""What a lab has at one stage: its files in Git, and the objects in its cluster."""

import json
from zlib import crc32

from tests.privacy.twins.lab import TIMES
from tests.real.servers.definitions import build_crd

REPOSITORY = "https://git.example.org/ada/homelab.git"
_READY = [{"type": "Ready", "status": "True"}]
_OF_CONTAINER = {
    "probes": {"livenessProbe": {"tcpSocket": {"port": 80}}, "readinessProbe": {"tcpSocket": {"port": 80}}},
    "non-root user": {"securityContext": {"runAsNonRoot": True, "readOnlyRootFilesystem": True}},
    "privileges": {"securityContext": {"privileged": True}},
}


def _time(stage):
    return TIMES[stage].strftime("%Y-%m-%dT%H:%M:%SZ").replace("T12", "T09")


def _thing(version, kind, namespace, name, metadata=None, **parts):
    place = {"namespace": namespace} if namespace else {}
    return {"apiVersion": version, "kind": kind, "metadata": {"name": name, **place, **(metadata or {})}, **parts}


def _label(app):
    return {"app.kubernetes.io/name": app.objects_name, "app.kubernetes.io/instance": app.name}


def _describe_pod(app, stage):
    resources = {"requests": {"cpu": "100m", "memory": f"{app.memory_mib}Mi"}}
    if "limits" in app.protections:
        resources["limits"] = {"memory": "4Gi"}
    main = {"name": app.objects_name, "image": app.images[stage], "resources": resources}
    if app.uses:
        main["env"] = [{"name": "UPSTREAM_URL", "value": f"http://{app.uses}.svc.cluster.local"}]
    for protection, fields in _OF_CONTAINER.items():
        main |= fields if protection in app.protections else {}
    main["envFrom"] = [{"secretRef": {"name": app.secret}}]
    main["volumeMounts"] = [
        {"name": name, "mountPath": f"{app.mount_path}/{name}", "subPath": app.sub_path} for name in ("data", "share")
    ]
    server, _, path = app.share.partition(":")
    spec = {"containers": [main], "volumes": [{"name": "share", "nfs": {"server": server, "path": path}}]}
    spec["imagePullSecrets"] = [{"name": "registry"}]
    if app.sidecar:
        spec["containers"].append({"name": app.sidecar.rpartition("/")[2].partition(":")[0], "image": app.sidecar})
    if app.claim:
        spec["volumes"].append({"name": "data", "persistentVolumeClaim": {"claimName": app.claim}})
    if "host path" in app.protections:
        spec["volumes"].append({"name": "host", "hostPath": {"path": "/srv"}})
    if "service account" in app.protections:
        spec |= {"serviceAccountName": app.name, "automountServiceAccountToken": False}
    return spec


def _declare(app, stage):
    """Yield the manifests of an application."""
    labels = _label(app)
    metadata = {"labels": labels | {"app.kubernetes.io/version": app.images[stage].rpartition(":")[2]}}
    if app.chart:
        metadata["labels"]["helm.sh/chart"] = f"{app.chart}-{app.chart_versions[stage]}"

    def thing(version, kind, spec, name=app.objects_name):
        return _thing(version, kind, app.namespace, name, metadata, spec=spec)

    selector = {"matchLabels": labels}
    template = {"metadata": {"labels": labels}, "spec": _describe_pod(app, stage)}
    yield thing("apps/v1", "Deployment", {"replicas": app.replicas, "selector": selector, "template": template})
    kind = "LoadBalancer" if app.name == "ingress-nginx" else "ClusterIP"
    yield thing(
        "v1", "Service", {"type": kind, "clusterIP": app.cluster_ip, "selector": labels, "ports": [{"port": app.port}]}
    )
    if app.time_zone:
        schedule = {"schedule": "0 4 * * *", "timeZone": app.time_zone}
        yield thing("batch/v1", "CronJob", schedule | {"jobTemplate": {"spec": {"template": template}}})
    if app.certified_host:
        certificate = {"secretName": f"{app.secret}-tls", "dnsNames": [app.certified_host]}
        yield thing("cert-manager.io/v1", "Certificate", certificate, f"{app.objects_name}-tls")
    if app.host:
        backend = {"service": {"name": app.objects_name, "port": {"number": app.port}}}
        rule = {"host": app.host, "http": {"paths": [{"path": app.path, "pathType": "Prefix", "backend": backend}]}}
        spec = {
            "ingressClassName": "nginx",
            "rules": [rule],
            "tls": [{"hosts": [app.host], "secretName": f"{app.secret}-tls"}],
        }
        ingress = thing("networking.k8s.io/v1", "Ingress", spec)
        if "sign-in" in app.protections:
            ingress["metadata"]["annotations"] = {"nginx.ingress.kubernetes.io/auth-type": "basic"}
        yield ingress
    if app.claim:
        size = {"requests": {"storage": f"{app.size_gib}Gi"}}
        spec = {"accessModes": ["ReadWriteMany"], "storageClassName": app.storage_class, "resources": size}
        yield thing("v1", "PersistentVolumeClaim", spec, app.claim)
    if app.machine:
        yield thing("kubevirt.io/v1", "VirtualMachine", {"size": app.machine.size}, app.machine.name)
    protections = {
        "network policy": ("networking.k8s.io/v1", "NetworkPolicy", {"podSelector": selector}),
        "Cilium policy": ("cilium.io/v2", "CiliumNetworkPolicy", {"endpointSelector": selector, "ingress": [{}]}),
        "quota": ("v1", "ResourceQuota", {"hard": {"pods": "9"}}),
        "disruption budget": ("policy/v1", "PodDisruptionBudget", {"minAvailable": 1, "selector": selector}),
        "service account": ("v1", "ServiceAccount", {}),
        "monitor": ("monitoring.coreos.com/v1", "ServiceMonitor", {"selector": selector}),
        "certificate": ("cert-manager.io/v1", "Certificate", {"secretName": "tls", "dnsNames": [app.host]}),
        "sealed secret": ("bitnami.com/v1alpha1", "SealedSecret", {"encryptedData": {"key": "AgB"}}),
        "external secret": ("external-secrets.io/v1", "ExternalSecret", {"secretStoreRef": {"name": "store"}}),
        "VolSync backup": ("volsync.backube/v1alpha1", "ReplicationSource", {"sourcePVC": app.claim, "restic": {}}),
    }
    for protection, parts in protections.items():
        if protection in app.protections:
            yield thing(*parts, app.name)


def _declare_deployer(lab, app, stage):
    """Yield what deploys an application. One with a chart has that beside its manifests."""
    path = f"apps/{app.name}"
    if lab.deployer == "argocd":
        sources = [{"repoURL": REPOSITORY, "path": path, "targetRevision": "main"}]
        if app.chart:
            chart = {"chart": app.chart, "targetRevision": app.chart_versions[stage]}
            sources.append({"repoURL": "https://bjw-s-labs.github.io/helm-charts", **chart})
        destination = {"server": "https://kubernetes.default.svc", "namespace": app.namespace}
        spec = {"project": "default", "sources": sources, "destination": destination, "syncPolicy": {"automated": {}}}
        metadata = {"annotations": {"argocd.argoproj.io/sync-wave": str(app.wave)}}
        yield _thing("argoproj.io/v1alpha1", "Application", "argocd", app.name, metadata, spec=spec)
        return
    source = {"kind": "GitRepository", "name": "flux-system"}
    spec = {"path": f"./{path}", "sourceRef": source, "targetNamespace": app.namespace}
    if app.uses:
        used = [other.name for other in lab.apps.values() if app.uses == f"{other.objects_name}.{other.namespace}"]
        spec["dependsOn"] = [{"name": name} for name in used]
    yield _thing("kustomize.toolkit.fluxcd.io/v1", "Kustomization", "flux-system", app.name, spec=spec)


def _dump(manifests):
    return "\n---\n".join(json.dumps(manifest, indent=1) for manifest in manifests)


def list_files(lab, app, stage):
    """Return the text of each file that Git has for an application."""
    manifests = list(_declare(app, stage))
    return {
        f"apps/{app.name}/manifests.yaml": f"# Revision {stage}\n{_dump(manifests)}",
        f"apps/{app.name}/README.md": app.readme,
        f"clusters/home/{app.name}.yaml": _dump(_declare_deployer(lab, app, stage)),
    }


def name_pods(app, stage):
    """Return the name of an application's ReplicaSet, and those of its pods. Their hash follows the image."""
    digest = "".join("bcdfghjklm"[int(digit)] for digit in f"{crc32(app.images[stage].encode()):010}")
    owner = f"{app.objects_name}-{digest}"
    return owner, [f"{owner}-x2b4{'cdfgh'[number]}" for number in range(app.replicas)]


def _run(lab, app, stage):
    """Yield the pods of an application, and what metrics-server says of them."""
    owner, names = name_pods(app, stage)
    reference = {"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": owner, "controller": True}
    labels = _label(app) | {"pod-template-hash": owner.rpartition("-")[2]}
    spec = _describe_pod(app, stage)
    state = {"waiting": {"reason": "CrashLoopBackOff"}} if app.is_crashing else {"running": {}}
    run = {"ready": not app.is_crashing, "restartCount": 214 * app.is_crashing, "state": state}
    statuses = [{"name": container["name"], "image": container["image"], **run} for container in spec["containers"]]
    ready = [{"type": "Ready", "status": str(not app.is_crashing)}]
    status = {"phase": "Running", "startTime": _time(1), "conditions": ready, "containerStatuses": statuses}
    usage = [{"name": app.objects_name, "usage": {"cpu": f"{app.memory_mib // 9}m", "memory": f"{app.memory_mib}Mi"}}]
    for number, name in enumerate(names):
        placed = spec | {"nodeName": lab.nodes[(app.node + number) % len(lab.nodes)]}
        metadata = {"labels": labels, "ownerReferences": [reference]}
        yield _thing("v1", "Pod", app.namespace, name, metadata, spec=placed, status=status)
        yield _thing("metrics.k8s.io/v1beta1", "PodMetrics", app.namespace, name, containers=usage)


def _name_volume(part):
    return f"pvc-{crc32(part.encode()):08x}-0000-4000-8000-000000000000"


def _start_instances(app, machine):
    owner = {"apiVersion": "kubevirt.io/v1", "kind": "VirtualMachine", "name": app.machine.name, "controller": True}
    parts = {"spec": machine["spec"], "status": machine["status"]}
    for name in app.machine.instances:
        metadata = {"ownerReferences": [owner]}
        yield _thing("kubevirt.io/v1", "VirtualMachineInstance", app.namespace, name, metadata, **parts)


def _apply(lab, part, stage):
    """Yield an application's manifests as the API server returns them, and the volume that its claim gets."""
    app = lab.apps[part]
    for manifest in _declare(app, stage):
        if manifest["kind"] == "Deployment":
            ready = 0 if app.is_crashing else app.replicas
            counts = {"replicas": app.replicas, "updatedReplicas": app.replicas}
            manifest["status"] = counts | {"readyReplicas": ready, "availableReplicas": ready}
        elif manifest["kind"] == "Ingress" or manifest["spec"].get("type") == "LoadBalancer":
            manifest["status"] = {"loadBalancer": {"ingress": [{"ip": "192.168.7.2"}]}}
        elif manifest["kind"] == "ReplicationSource":
            manifest["status"] = {"lastSyncTime": _time(stage)}
        elif manifest["kind"] == "VirtualMachine":
            failure = app.machine.failure
            manifest["status"] = {"conditions": [{"type": "Ready", "status": str(not failure), "reason": failure}]}
            yield from _start_instances(app, manifest)
        elif manifest["kind"] == "PersistentVolumeClaim":
            size = {"storage": f"{app.size_gib}Gi"}
            name = _name_volume(part)
            manifest["spec"]["volumeName"] = name
            manifest["status"] = {"phase": "Bound", "capacity": size}
            share = {"nfs": {"server": app.nfs_server, "path": f"/{app.claim}"}} if app.nfs_server else {}
            spec = {"capacity": size, "storageClassName": app.storage_class, **share}
            yield _thing("v1", "PersistentVolume", "", name, spec=spec, status={"phase": "Bound"})
        yield manifest


def _deploy(lab, app, stage, commits):
    """Yield what deploys an application, with its status."""
    objects = [
        {"group": one["apiVersion"].rpartition("/")[0], "kind": one["kind"], "name": one["metadata"]["name"]}
        for one in _declare(app, stage)
    ]
    for deployer in _declare_deployer(lab, app, stage):
        if lab.deployer == "argocd":
            history = [{"id": past, "revision": commits[past], "deployedAt": _time(past)} for past in range(stage + 1)]
            deployer["status"] = {
                "sync": {"status": "Synced", "revision": commits[stage]},
                "health": {"status": "Degraded" if app.is_crashing else "Healthy"},
                "resources": [one | {"namespace": app.namespace, "status": "Synced"} for one in objects],
                "summary": {"images": [app.images[stage]]},
                "history": history,
            }
        else:
            entries = [{"id": "{}_{name}_{group}_{kind}".format(app.namespace, **one)} for one in objects]
            deployer["status"] = {
                "conditions": [_READY[0] | {"lastTransitionTime": _time(stage)}],
                "inventory": {"entries": entries},
                "lastAppliedRevision": f"main@sha1:{commits[stage]}",
            }
        yield deployer


def _back_up(app, stage):
    done = {"phase": "Completed", "completionTimestamp": _time(stage), "csiVolumeSnapshotsCompleted": 1}
    spec = {"includedNamespaces": [app.namespace]}
    yield _thing("velero.io/v1", "Schedule", "velero", app.name, spec={"schedule": "0 3 * * *", "template": spec})
    yield _thing("velero.io/v1", "Backup", "velero", app.name, spec=spec, status=done)


def _keep_copies(app, part, stage):
    """Yield what each tool says about the backups of an application's claim, and a disruption budget."""
    time = _time(stage)
    url = f"https://ada:{app.store}-key@{app.store}.example.net"

    def thing(version, kind, spec, name=app.name, metadata=None, **status):
        return _thing(version, kind, app.namespace, name, metadata, spec=spec, status=status)

    longhorn = "longhorn.io/v1beta2"
    state = {"state": "attached" if app.robustness == "healthy" else "detached", "robustness": app.robustness}
    yield thing(longhorn, "Volume", {}, _name_volume(part), lastBackup=f"{app.store}-1", lastBackupAt=time, **state)
    target = {"backupTargetURL": f"s3://{app.store}@eu/", "credentialSecret": app.store}
    yield thing(longhorn, "BackupTarget", target, available=True)
    location = {"provider": "aws", "objectStorage": {"bucket": app.store}, "config": {"s3Url": url}}
    location["credential"] = {"name": app.store, "key": "cloud"}
    yield thing("velero.io/v1", "BackupStorageLocation", location, "main")
    schedule = {"schedule": "@daily", "template": {"storageLocation": "main" if app.primary == 1 else app.store}}
    yield thing("velero.io/v1", "Schedule", schedule, "daily")
    mover = {"result": "Successful", "logs": f"snapshot {crc32(app.store.encode()):08x} saved"}
    source = {"sourcePVC": app.claim, "restic": {"repository": app.store}}
    yield thing(
        "volsync.backube/v1alpha1", "ReplicationSource", source, "copy", lastSyncTime=time, latestMoverStatus=mover
    )
    yield thing("k8up.io/v1", "Snapshot", {"date": time, "paths": [f"/data/{app.claim}"], "repository": f"rest:{url}"})
    backend = {"s3": {"bucket": app.store}, "repoPasswordSecretRef": {"name": app.store}}
    yield thing("k8up.io/v1", "Schedule", {"backend": backend, "backup": {"schedule": "@daily-random"}})
    kopiur = "kopiur.home-operations.com/v1alpha1"
    encryption = {"passwordSecretRef": {"name": app.store}}
    yield thing(kopiur, "Repository", {"backend": {"s3": {"bucket": app.store}}, "encryption": encryption})
    barman = {"destinationPath": f"s3://{app.store}", "endpointURL": url}
    barman["s3Credentials"] = {"accessKeyId": {"name": app.store, "key": "id"}}
    window = {"firstRecoverabilityPoint": f"2026-01-01T00:{len(app.store):02}:00Z"}
    cnpg = "postgresql.cnpg.io/v1"
    database = {"instances": 2, "backup": {"barmanObjectStore": barman}}
    yield thing(cnpg, "Cluster", database, readyInstances=2, currentPrimary=f"{app.name}-{app.primary}")
    yield thing(cnpg, "Backup", {"cluster": {"name": app.name}}, phase="completed", stoppedAt=time, **barman)
    yield thing(
        "barmancloud.cnpg.io/v1", "ObjectStore", {"configuration": barman}, serverRecoveryWindow={app.name: window}
    )
    budget = {"selector": {}, "unhealthyPodEvictionPolicy": "AlwaysAllow" if app.is_budget_stale else None}
    generation = {"generation": 1 + app.is_budget_stale}
    yield thing(
        "policy/v1", "PodDisruptionBudget", budget, "all", generation, observedGeneration=1, disruptionsAllowed=1
    )


def _list_nodes(lab):
    for number, name in enumerate(lab.nodes):
        room = {"cpu": str(4 << number), "memory": f"{16 << 2 * number}Gi", "pods": "110"}
        system = {"osImage": "Talos (v1.13.4)", "kubeletVersion": "v1.34.6", "architecture": "amd64"}
        status = {"conditions": _READY, "capacity": room, "allocatable": room, "nodeInfo": system}
        labels = {} if number else {"node-role.kubernetes.io/control-plane": ""}
        labels["extensions.talos.dev/zfs"] = "-".join(app.store for app in lab.apps.values())[:60].strip("-")
        yield _thing("v1", "Node", "", name, {"labels": labels}, spec={}, status=status)
        yield _thing("metrics.k8s.io/v1beta1", "NodeMetrics", "", name, usage={"cpu": "3", "memory": "15Gi"})


def list_objects(lab, stage, commits):
    """Yield the objects in the cluster. `commits` has the last commit of each stage."""
    yield from _list_nodes(lab)
    for kind in ("VirtualMachine", "VirtualMachineInstance") if lab.kinds else ():
        yield build_crd("kubevirt.io", kind, ["v1"])
    yield _thing("networking.k8s.io/v1", "IngressClass", "", "nginx", spec={"controller": "k8s.io/ingress-nginx"})
    for name in ("nfs", "local-path"):
        yield _thing("storage.k8s.io/v1", "StorageClass", "", name, provisioner="nfs.csi.k8s.io")
    for namespace in {app.namespace for app in lab.list_apps(stage)}:
        is_strict = any(app.namespace == namespace and "Pod Security" in app.protections for app in lab.apps.values())
        labels = {"pod-security.kubernetes.io/enforce": "restricted"} if is_strict else {}
        yield _thing("v1", "Namespace", "", namespace, {"labels": labels})
    for part, app in lab.apps.items():
        if stage in app.stages:
            yield from _apply(lab, part, stage)
            yield from _run(lab, app, stage)
            yield from _deploy(lab, app, stage, commits)
            yield from _back_up(app, stage) if "Velero backup" in app.protections else ()
            yield from _keep_copies(app, part, stage) if app.store else ()
            if "orphaned policy" in app.protections:
                yield _thing("networking.k8s.io/v1", "NetworkPolicy", app.namespace, f"{app.name}-old", spec={})
