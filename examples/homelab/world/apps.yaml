# What runs in the example cluster beyond what its repository spells out, application by application.
#
# The manifests of a folder are read from the repository itself. Here stand the things that only a renderer or the
# cluster knows: the workloads a chart makes, and how each application is doing.
#
#   set        the ApplicationSet (infrastructure, apps, ai), or "bootstrap" for an Application written by hand
#   wave       the sync wave, again, for the test that compares this file with the repository
#   charts     chart@version, again, for the same test
#   workloads  kind and name, then: image; cpu and memory as request/limit; probes as letters (l live, r ready, s start);
#              ports as name:number; service as name:number; nodes (all, workers) for a DaemonSet; claim as name:size
#   account, safe, monitor   its service account, what its containers may not do (n root, r write), a ServiceMonitor
#   objects    other objects the chart makes, as they are
#   sync, health, faults, drift, restarts   how the cluster differs from "Synced and Healthy"
applications:
  - name: gateway-api
    set: bootstrap
    namespace: gateway
    wave: -3
    resources:
      - apiextensions.k8s.io/CustomResourceDefinition/gatewayclasses.gateway.networking.k8s.io
      - apiextensions.k8s.io/CustomResourceDefinition/gateways.gateway.networking.k8s.io
      - apiextensions.k8s.io/CustomResourceDefinition/httproutes.gateway.networking.k8s.io
      - apiextensions.k8s.io/CustomResourceDefinition/grpcroutes.gateway.networking.k8s.io
      - apiextensions.k8s.io/CustomResourceDefinition/referencegrants.gateway.networking.k8s.io

  - name: cilium
    set: infrastructure
    namespace: kube-system
    wave: -3
    charts: [cilium@1.20.1]
    workloads:
      - DaemonSet cilium: {image: "quay.io/cilium/cilium:v1.20.1", cpu: 100m/, memory: 512Mi/2Gi, probes: lrs, nodes: all, host: true, ports: [peer:4244], service: [peer:443], serviceName: hubble-peer, account: own}
      - DaemonSet cilium-envoy: {image: "quay.io/cilium/cilium-envoy:v1.37.2-1762597008", cpu: 50m/, memory: 128Mi/512Mi, probes: lrs, nodes: all, host: true}
      - Deployment cilium-operator: {image: "quay.io/cilium/operator-generic:v1.20.1", replicas: 2, cpu: 20m/, memory: 96Mi/256Mi, probes: lr, host: true, account: own}
      - Deployment hubble-relay: {image: "quay.io/cilium/hubble-relay:v1.20.1", probes: lrs, ports: [grpc:4245], service: [grpc:80], account: own, safe: n}
      - Deployment hubble-ui: {image: "quay.io/cilium/hubble-ui:v0.13.3", sidecars: {backend: "quay.io/cilium/hubble-ui-backend:v0.13.3"}, probes: lr, ports: [http:8081], service: [http:80], account: own, safe: n}

  - name: cert-manager
    set: infrastructure
    namespace: cert-manager
    wave: -2
    charts: [cert-manager@v1.21.1]
    workloads:
      - Deployment cert-manager: {image: "quay.io/jetstack/cert-manager-controller:v1.21.1", cpu: 10m/, memory: 64Mi/256Mi, probes: l, ports: [metrics:9402], service: [metrics:9402], account: own, safe: nr, monitor: true}
      - Deployment cert-manager-cainjector: {image: "quay.io/jetstack/cert-manager-cainjector:v1.21.1", cpu: 10m/, memory: 96Mi/256Mi, account: own, safe: nr}
      - Deployment cert-manager-webhook: {image: "quay.io/jetstack/cert-manager-webhook:v1.21.1", cpu: 10m/, memory: 32Mi/128Mi, probes: lr, ports: [https:10250], service: [https:443], account: own, safe: nr}

  - name: sealed-secrets
    set: infrastructure
    namespace: sealed-secrets
    wave: -2
    charts: [sealed-secrets@2.19.1]
    workloads:
      - Deployment sealed-secrets-controller: {image: "docker.io/bitnami/sealed-secrets-controller:0.38.1", cpu: 10m/, memory: 32Mi/128Mi, probes: lr, ports: [http:8080], service: [http:8080], account: own, safe: nr}

  - name: istio-base
    set: infrastructure
    namespace: istio-system
    wave: -2
    charts: [base@1.30.2]

  - name: istio
    set: infrastructure
    namespace: istio-system
    wave: -1
    charts: [istiod@1.30.2, cni@1.30.2, ztunnel@1.30.2]
    workloads:
      - Deployment istiod: {image: "registry.istio.io/release/pilot:1.30.2-distroless", cpu: 100m/, memory: 512Mi/1Gi, probes: r, ports: ["grpc-xds:15010", "https-dns:15012"], service: ["grpc-xds:15010", "https-dns:15012"], scale: 1-3, account: own, safe: nr, monitor: true, appLabel: app}
      - DaemonSet istio-cni-node: {image: "registry.istio.io/release/install-cni:1.30.2-distroless", cpu: 100m/, memory: 100Mi/, probes: r, nodes: all, account: own, safe: r}
      - DaemonSet ztunnel: {image: "registry.istio.io/release/ztunnel:1.30.2", appLabel: app, cpu: 200m/, memory: 512Mi/, probes: r, nodes: all, account: own, safe: r}
    objects:
      - apiVersion: gateway.networking.k8s.io/v1
        kind: GatewayClass
        metadata: {name: istio}
        spec: {controllerName: istio.io/gateway-controller}
      - apiVersion: gateway.networking.k8s.io/v1
        kind: GatewayClass
        metadata: {name: istio-waypoint}
        spec: {controllerName: istio.io/mesh-controller}

  - name: longhorn
    set: infrastructure
    namespace: longhorn-system
    wave: -1
    charts: [longhorn@1.12.1]
    workloads:
      - DaemonSet longhorn-manager: {image: "docker.io/longhornio/longhorn-manager:v1.12.1", probes: lr, nodes: workers, ports: [manager:9500], service: [manager:9500], serviceName: longhorn-backend, account: own, monitor: true}
      - Deployment longhorn-driver-deployer: {image: "docker.io/longhornio/longhorn-manager:v1.12.1", account: own}
      - Deployment longhorn-ui: {image: "docker.io/longhornio/longhorn-ui:v1.12.1", probes: r, ports: [http:8000], service: [http:80], serviceName: longhorn-frontend, account: own}
    objects:
      - apiVersion: storage.k8s.io/v1
        kind: StorageClass
        metadata:
          name: longhorn
          annotations: {storageclass.kubernetes.io/is-default-class: "true"}
        provisioner: driver.longhorn.io
        allowVolumeExpansion: true
        reclaimPolicy: Delete
        volumeBindingMode: Immediate
        parameters: {numberOfReplicas: "2", staleReplicaTimeout: "30", fsType: ext4}

  - name: argo-cd
    set: infrastructure
    namespace: argocd
    wave: 0
    charts: [argo-cd@10.4.0]
    workloads:
      - StatefulSet argocd-application-controller: {image: "quay.io/argoproj/argocd:v3.4.3", cpu: 100m/, memory: 512Mi/1536Mi, probes: r, account: own, safe: nr}
      - Deployment argocd-applicationset-controller: {image: "quay.io/argoproj/argocd:v3.4.3", cpu: 20m/, memory: 64Mi/256Mi, account: own, safe: nr}
      - Deployment argocd-notifications-controller: {image: "quay.io/argoproj/argocd:v3.4.3", cpu: 10m/, memory: 64Mi/128Mi, probes: l, account: own, safe: nr}
      - Deployment argocd-repo-server: {image: "quay.io/argoproj/argocd:v3.4.3", replicas: 2, cpu: 50m/, memory: 256Mi/1Gi, probes: lr, ports: [repo:8081], service: [repo:8081], account: own, safe: nr}
      - Deployment argocd-server: {image: "quay.io/argoproj/argocd:v3.4.3", cpu: 20m/, memory: 128Mi/512Mi, probes: lr, ports: [http:8080], service: [http:80], account: own, safe: nr, monitor: true}
      - Deployment argocd-redis: {image: "ecr-public.aws.com/docker/library/redis:8.2.3-alpine", cpu: 10m/, memory: 64Mi/256Mi, ports: [redis:6379], service: [redis:6379], account: own, safe: nr}

  - name: node-feature-discovery
    set: infrastructure
    namespace: node-feature-discovery
    wave: 0
    charts: [node-feature-discovery@0.19.0]
    workloads:
      - Deployment node-feature-discovery-master: {image: "registry.k8s.io/nfd/node-feature-discovery:v0.19.0", cpu: 10m/, memory: 64Mi/512Mi, probes: lrs, account: own, safe: nr}
      - Deployment node-feature-discovery-gc: {image: "registry.k8s.io/nfd/node-feature-discovery:v0.19.0", cpu: 10m/, memory: 64Mi/256Mi, probes: lr, account: own, safe: nr}
      - DaemonSet node-feature-discovery-worker: {image: "registry.k8s.io/nfd/node-feature-discovery:v0.19.0", cpu: 5m/, memory: 32Mi/128Mi, probes: lrs, nodes: all, account: own, safe: r}

  - name: kyverno
    set: infrastructure
    namespace: kyverno
    wave: 0
    charts: [kyverno@3.7.1]
    workloads:
      - Deployment kyverno-admission-controller: {image: "reg.kyverno.io/kyverno/kyverno:v1.17.1", replicas: 2, cpu: 100m/, memory: 128Mi/384Mi, probes: lrs, ports: [https:9443], service: [https:443], serviceName: kyverno-svc, budget: 1, account: own, safe: nr, monitor: true}
      - Deployment kyverno-background-controller: {image: "reg.kyverno.io/kyverno/background-controller:v1.17.1", cpu: 100m/, memory: 64Mi/128Mi, account: own, safe: nr}
      - Deployment kyverno-cleanup-controller: {image: "reg.kyverno.io/kyverno/cleanup-controller:v1.17.1", cpu: 100m/, memory: 64Mi/128Mi, probes: lrs, account: own, safe: nr}
      - Deployment kyverno-reports-controller: {image: "reg.kyverno.io/kyverno/reports-controller:v1.17.1", cpu: 100m/, memory: 64Mi/128Mi, restarts: 6, account: own, safe: nr}

  - name: cloudnative-pg
    set: infrastructure
    namespace: cnpg-system
    wave: 0
    charts: [cloudnative-pg@0.29.0]
    workloads:
      - Deployment cloudnative-pg: {image: "ghcr.io/cloudnative-pg/cloudnative-pg:1.29.1", cpu: 20m/, memory: 128Mi/256Mi, probes: lrs, ports: [webhook:9443], service: [webhook:443], serviceName: cnpg-webhook-service, account: own, safe: nr, monitor: true}

  - name: metrics-server
    set: bootstrap
    namespace: kube-system
    wave: 0
    charts: [metrics-server@3.14.0]
    workloads:
      - Deployment metrics-server: {image: "registry.k8s.io/metrics-server/metrics-server:v0.9.0", cpu: 100m/, memory: 200Mi/, probes: lr, ports: [https:10250], service: [https:443], account: own, safe: nr}

  - name: gateway
    set: infrastructure
    namespace: gateway
    wave: 1

  - name: cloudflared
    set: infrastructure
    namespace: cloudflared
    wave: 1

  - name: kube-prometheus-stack
    set: bootstrap
    namespace: monitoring
    wave: 2
    folder: infrastructure/kube-prometheus-stack
    charts: [kube-prometheus-stack@88.5.3]
    workloads:
      - Deployment kube-prometheus-stack-operator: {image: "quay.io/prometheus-operator/prometheus-operator:v0.93.0", cpu: 20m/, memory: 64Mi/256Mi, probes: lr, ports: [https:10250], service: [https:443], account: own, safe: nr}
      - Deployment kube-prometheus-stack-grafana: {image: "docker.io/grafana/grafana:13.1.1", sidecars: {grafana-sc-dashboard: "ghcr.io/kiwigrid/k8s-sidecar:2.10.1"}, cpu: 50m/, memory: 192Mi/512Mi, probes: lr, ports: [http:3000], service: [http:80], claim: "kube-prometheus-stack-grafana:5Gi", account: own, safe: n}
      - Deployment kube-state-metrics: {image: "registry.k8s.io/kube-state-metrics/kube-state-metrics:v2.18.0", cpu: 10m/, memory: 64Mi/256Mi, probes: lr, ports: [http:8080], service: [http:8080], account: own, safe: nr, monitor: true}
      - DaemonSet node-exporter: {image: "quay.io/prometheus/node-exporter:v1.11.1", cpu: 20m/, memory: 32Mi/128Mi, probes: lr, nodes: all, host: true, ports: [metrics:9100], service: [metrics:9100], account: own, safe: nr, monitor: true}
      - StatefulSet prometheus-kube-prometheus-stack-prometheus: {image: "quay.io/prometheus/prometheus:v3.9.1", sidecars: {config-reloader: "quay.io/prometheus-operator/prometheus-config-reloader:v0.93.0"}, cpu: 200m/, memory: 1536Mi/3Gi, probes: lrs, ports: [http-web:9090], service: [http-web:9090], serviceName: prometheus-operated, claim: "db:60Gi", madeBy: Prometheus/kube-prometheus-stack-prometheus, app: prometheus, monitor: true}
      - StatefulSet alertmanager-kube-prometheus-stack-alertmanager: {image: "quay.io/prometheus/alertmanager:v0.32.0", sidecars: {config-reloader: "quay.io/prometheus-operator/prometheus-config-reloader:v0.93.0"}, cpu: 10m/, memory: 64Mi/128Mi, probes: lr, ports: [http-web:9093], service: [http-web:9093], serviceName: alertmanager-operated, claim: "db:2Gi", madeBy: Alertmanager/kube-prometheus-stack-alertmanager, app: alertmanager, monitor: true}
    objects:
      - apiVersion: monitoring.coreos.com/v1
        kind: Prometheus
        metadata: {name: kube-prometheus-stack-prometheus}
        spec: {replicas: 1, retention: 30d, version: v3.9.1, serviceMonitorSelector: {}, serviceMonitorNamespaceSelector: {}, podMonitorSelector: {}, podMonitorNamespaceSelector: {}}
      - apiVersion: monitoring.coreos.com/v1
        kind: Alertmanager
        metadata: {name: kube-prometheus-stack-alertmanager}
        spec: {replicas: 1, version: v0.32.0}

  - name: loki
    set: infrastructure
    namespace: monitoring
    wave: 2
    charts: [loki@6.55.0]
    workloads:
      - StatefulSet loki: {image: "docker.io/grafana/loki:3.6.7", cpu: 100m/, memory: 512Mi/1Gi, probes: r, ports: [http:3100], service: [http:3100], claim: "storage:40Gi", account: own, safe: nr, monitor: true}
      - Deployment loki-gateway: {image: "docker.io/nginxinc/nginx-unprivileged:1.29-alpine", probes: r, ports: [http:8080], service: [http:80]}

  - name: tempo
    set: infrastructure
    namespace: monitoring
    wave: 2
    charts: [tempo@1.24.4]
    workloads:
      - StatefulSet tempo: {image: "docker.io/grafana/tempo:2.10.1", cpu: 50m/, memory: 256Mi/1Gi, probes: lr, ports: [http:3200, otlp:4317], service: [http:3200, otlp:4317], claim: "storage:10Gi", account: own, safe: nr, monitor: true}

  - name: alloy
    set: infrastructure
    namespace: monitoring
    wave: 3
    charts: [alloy@1.6.2]
    workloads:
      - DaemonSet alloy: {image: "docker.io/grafana/alloy:v1.14.2", sidecars: {config-reloader: "quay.io/prometheus-operator/prometheus-config-reloader:v0.93.0"}, cpu: 50m/, memory: 192Mi/512Mi, probes: r, nodes: all, ports: [http:12345, otlp:4317], service: [http:12345, otlp:4317], account: own, monitor: true}

  - name: blackbox-exporter
    set: infrastructure
    namespace: monitoring
    wave: 3
    charts: [prometheus-blackbox-exporter@11.17.2]
    workloads:
      - Deployment blackbox-exporter: {image: "quay.io/prometheus/blackbox-exporter:v0.28.0", cpu: 10m/, memory: 32Mi/64Mi, probes: lr, ports: [http:9115], service: [http:9115], account: own, safe: nr}

  - name: crowdsec
    set: infrastructure
    namespace: crowdsec
    wave: 3
    charts: [crowdsec@0.22.1]
    workloads:
      - Deployment crowdsec-lapi: {image: "docker.io/crowdsecurity/crowdsec:v1.7.6", cpu: 20m/, memory: 128Mi/256Mi, probes: lr, ports: [lapi:8080, metrics:6060], service: [lapi:8080], claim: "crowdsec-data:1Gi"}
      - DaemonSet crowdsec-agent: {image: "docker.io/crowdsecurity/crowdsec:v1.7.6", cpu: 20m/, memory: 96Mi/256Mi, probes: lr, nodes: workers}

  - name: authentik
    set: infrastructure
    namespace: authentik
    wave: 3
    charts: [authentik@2026.2.1]
    workloads:
      - Deployment authentik-server: {image: "ghcr.io/goauthentik/server:2026.2.1", replicas: 2, cpu: 100m/, memory: 512Mi/1Gi, probes: lrs, ports: [http:9000], service: [http:80], account: own, safe: n, monitor: true}
      - Deployment authentik-worker: {image: "ghcr.io/goauthentik/server:2026.2.1", cpu: 100m/, memory: 512Mi/1Gi, probes: lrs, restarts: 1, account: own, safe: n}

  - name: velero
    set: infrastructure
    namespace: velero
    wave: 3
    charts: [velero@12.1.0]
    workloads:
      - Deployment velero: {image: "docker.io/velero/velero:v1.18.0", cpu: 50m/, memory: 128Mi/512Mi, ports: [metrics:8085], service: [metrics:8085], account: own, monitor: true}
      - DaemonSet node-agent: {image: "docker.io/velero/velero:v1.18.0", cpu: 20m/, memory: 128Mi/1Gi, nodes: workers}

    objects:
      - apiVersion: velero.io/v1
        kind: BackupStorageLocation
        metadata: {name: offsite}
        spec: {provider: aws, default: true, objectStorage: {bucket: homelab-backup}}
        status: {phase: Available, lastValidationTime: "2026-11-22T11:59:10Z"}
      - apiVersion: velero.io/v1
        kind: Schedule
        metadata: {name: nightly}
        spec:
          schedule: 15 3 * * *
          template: {ttl: 720h0m0s, includedNamespaces: [vaultwarden, immich, paperless-ngx, forgejo, authentik], defaultVolumesToFsBackup: true}
        status: {phase: Enabled, lastBackup: "2026-11-22T03:15:02Z"}
      - apiVersion: velero.io/v1
        kind: Backup
        metadata: {name: nightly-20261121031502, labels: {velero.io/schedule-name: nightly}}
        spec: {storageLocation: offsite, includedNamespaces: [vaultwarden, immich, paperless-ngx, forgejo, authentik]}
        status: {phase: Completed, completionTimestamp: "2026-11-21T03:41:37Z", expiration: "2026-12-21T03:15:02Z"}
      - apiVersion: velero.io/v1
        kind: Restore
        metadata: {name: drill-20261121}
        spec: {backupName: nightly-20261121031502, includedNamespaces: [vaultwarden], namespaceMapping: {vaultwarden: drill}}
        status: {phase: Completed, startTimestamp: "2026-11-21T10:02:10Z", completionTimestamp: "2026-11-21T10:08:34Z"}
      # The volume of paperless-ngx was locked by the pod that crashes, so the last backup is not whole.
      - apiVersion: velero.io/v1
        kind: Backup
        metadata: {name: nightly-20261122031502, labels: {velero.io/schedule-name: nightly}}
        spec: {storageLocation: offsite, includedNamespaces: [vaultwarden, immich, paperless-ngx, forgejo, authentik]}
        status: {phase: PartiallyFailed, errors: 1, completionTimestamp: "2026-11-22T03:44:12Z", expiration: "2026-12-22T03:15:02Z"}

  - name: ollama
    set: ai
    namespace: ai
    wave: 4
    charts: [ollama@1.42.0]
    workloads:
      - Deployment ollama: {image: "docker.io/ollama/ollama:0.20.2", cpu: 2/6, memory: 6Gi/12Gi, probes: lr, ports: [http:11434], service: [http:11434], claim: "ollama:60Gi"}

  - name: qdrant
    set: ai
    namespace: ai
    wave: 4
    charts: [qdrant@1.17.1]
    workloads:
      - StatefulSet qdrant: {image: "docker.io/qdrant/qdrant:v1.17.1", cpu: 100m/, memory: 512Mi/2Gi, probes: lr, ports: [http:6333, grpc:6334], service: [http:6333, grpc:6334], claim: "qdrant-storage:20Gi", account: own, safe: nr, monitor: true}

  - name: ai-chat
    set: ai
    namespace: ai
    wave: 4

  - name: portfolio
    set: apps
    namespace: portfolio
    wave: 5

  - name: podinfo
    set: apps
    namespace: podinfo
    wave: 5
    charts: [podinfo@6.11.2]
    workloads:
      - Deployment podinfo: {image: "ghcr.io/stefanprodan/podinfo:6.11.2", replicas: 2, cpu: 20m/200m, memory: 32Mi/64Mi, probes: lr, ports: [http:9898], service: [http:9898], scale: 2-6, budget: 1, account: own, safe: nr, monitor: true}

  - name: vaultwarden
    set: apps
    namespace: vaultwarden
    wave: 5

  - name: immich
    set: apps
    namespace: immich
    wave: 5

  # 10.11.11 broke hardware transcoding one Saturday night; the image was set back by hand and Git does not know.
  - name: jellyfin
    set: apps
    namespace: jellyfin
    wave: 5
    sync: OutOfSync
    drift:
      Deployment/jellyfin: {image: "ghcr.io/jellyfin/jellyfin:10.11.10"}

  - name: home-assistant
    set: apps
    namespace: home-assistant
    wave: 5

  # Its index was left locked by the last reboot of the node; it starts, sees that, and stops.
  - name: paperless-ngx
    set: apps
    namespace: paperless-ngx
    wave: 5
    health: Degraded
    faults:
      Deployment/paperless-ngx: {reason: CrashLoopBackOff, restarts: 214, exitCode: 1, since: "2026-11-21T16:42:10Z"}

  - name: forgejo
    set: apps
    namespace: forgejo
    wave: 5
    charts: [forgejo@16.2.0]
    workloads:
      - Deployment forgejo: {image: "code.forgejo.org/forgejo/forgejo:15.0.1-rootless", cpu: 100m/, memory: 256Mi/1Gi, probes: lr, ports: [http:3000, ssh:2222], service: [http:3000], serviceName: forgejo-http, claim: "gitea-shared-storage:50Gi", account: own, safe: n}

  - name: freshrss
    set: apps
    namespace: freshrss
    wave: 5

  - name: renovate
    set: apps
    namespace: renovate
    wave: 5
