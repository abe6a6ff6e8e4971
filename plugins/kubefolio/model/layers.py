"""The layers of a platform, and the software that each one has."""

from kubefolio.support.language import mark

TUNNEL = mark("Tunnel")
GATEWAY = mark("Gateway")
PLATFORM_LAYERS = {
    mark("Delivery"): {
        "GitOps": "argo-cd flux",
        mark("Gradual releases"): "argo-rollouts flagger kargo spinnaker",
        mark("Pipelines"): "actions-runner-controller argo-workflows drone forgejo-runner gitea-runner gitlab-runner "
        "jenkins tekton woodpecker argo-events",
        mark("Infrastructure as code"): "atlantis cluster-api crossplane tofu-controller",
        mark("Image registry"): "docker-registry harbor quay zot",
        mark("Updates"): "argocd-image-updater renovate system-upgrade-controller tuppr",
        mark("Autoscaling"): "cluster-autoscaler karpenter keda",
    },
    mark("Observability"): {
        mark("Metrics"): "prometheus kube-prometheus-stack victoria-metrics victoria-metrics-k8s-stack mimir thanos",
        mark("Dashboards"): "grafana kibana perses",
        mark("Logs"): "loki victoria-logs graylog fluent-bit fluentd vector-dev alloy",
        mark("Traces"): "tempo jaeger victoria-traces zipkin",
        mark("Alerts"): "alertmanager",
        mark("Monitoring"): "datadog dynatrace netdata newrelic openobserve opentelemetry-collector signoz zabbix",
        mark("Status page"): "gatus uptime-kuma",
    },
    mark("Security"): {
        mark("Sign-in"): "authelia authentik kanidm keycloak pocket-id pocket-id-operator pomerium zitadel",
        mark("Certificates"): "cert-manager step-ca",
        mark("Secrets"): "external-secrets infisical openbao sealed-secrets sops-secrets-operator vault "
        "onepassword-connect",
        mark("Policies"): "gatekeeper kubewarden kyverno",
        mark("Threat detection"): "crowdsec falco neuvector stackrox tetragon wazuh",
        mark("Security scans"): "kubescape trivy-operator",
    },
    mark("Data"): {
        mark("Storage"): "longhorn rook-ceph ceph ceph-csi openebs piraeus portworx topolvm democratic-csi "
        "csi-driver-nfs nfs-subdir-external-provisioner local-path-provisioner aws-ebs-csi-driver aws-efs-csi-driver "
        "azure-disk-csi hcloud-csi proxmox-csi qnap-csi synology-csi truenas-csi vsphere-csi",
        mark("Databases"): "cloudnative-pg crunchy-postgres-operator postgres-operator stackgres mariadb-operator "
        "mongodb-operator pxc-operator clickhouse-operator cockroachdb eck-operator dragonfly-operator",
        mark("Backups"): "velero volsync k8up kasten kopiur",
        mark("Object storage"): "garage minio rustfs seaweedfs",
        mark("Messaging"): "kafka nats rabbitmq redpanda strimzi",
    },
    mark("Network"): {
        mark("Service mesh"): "istio sail-operator linkerd consul",
        mark("Pod network"): "cilium calico flannel antrea kube-ovn amazon-vpc-cni",
        GATEWAY: "traefik envoy-gateway ingress-nginx nginx-ingress-controller nginx-gateway-fabric contour kong "
        "apisix kgateway",
        TUNNEL: "cloudflared newt ngrok",
        mark("Load balancer"): "metallb kube-vip purelb aws-load-balancer-controller",
        "VPN": "tailscale netbird headscale wg-easy",
        "DNS": "external-dns adguard-home blocky pihole technitium",
    },
}
"""Layer, from the top → purpose, the most telling first → IDs in the software catalogue.

A new ID also belongs in `_ADDED_LATER` of `track_record`, because saved samples lack it.
"""
LAYER_OF = {
    software: layer
    for layer, purposes in PLATFORM_LAYERS.items()
    for ids in purposes.values()
    for software in ids.split()
}
"""ID of each platform component → its layer."""
