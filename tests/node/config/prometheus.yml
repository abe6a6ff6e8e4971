# The jobs and labels are those of kube-prometheus-stack, with /metrics/resource switched on. No series is dropped.
global:
  scrape_interval: 10s
scrape_configs:
  - job_name: kubelet
    scheme: https
    tls_config:
      ca_file: /var/lib/kubelet/pki/kubelet.crt
      server_name: node-1
      cert_file: "@WORK@/state/client.crt"
      key_file: "@WORK@/state/client.key"
    static_configs:
      - targets: ["@ADDRESS@:10250"]
        labels: {node: node-1, metrics_path: /metrics}
      - targets: ["@ADDRESS@:10250"]
        labels: {node: node-1, metrics_path: /metrics/cadvisor}
      - targets: ["@ADDRESS@:10250"]
        labels: {node: node-1, metrics_path: /metrics/resource}
    relabel_configs:
      - {source_labels: [metrics_path], target_label: __metrics_path__}
  - job_name: node-exporter
    static_configs:
      - targets: ["@ADDRESS@:9100"]
