# Where metrics come from, and what `kubefolio doctor` advises if Prometheus lacks them.
# The keys are explained in measures/exporters.py.
- id: node-exporter
  name: Node exporter
  problem: doesn't scrape the node exporter
  job: node[-_]exporter|^node$
  pod_images: [prometheus/node-exporter]
  series: node_memory_MemTotal_bytes
  gives: the usage of CPU, memory and disks
  queries: [cluster.cpu, cluster.memory, cluster.disk, cluster.disk_size, cluster.uptime, node.*]
  advice: "In its chart, set prometheus.monitor.enabled: true"
  labels: prometheus.monitor.additionalLabels
  needs:
    node_cpu_seconds_total: [cluster.cpu, node.cpu, node.cpu_peak]
    node_memory_MemAvailable_bytes: [cluster.memory, node.memory*]
    node_filesystem_avail_bytes: [cluster.disk*, node.disk*, node.fullest_disk]
    node_boot_time_seconds: [cluster.uptime]
  if_unmatched: If it has that series, add a node label with the name of each exporter's node
  if_empty: "For the CPU's model, start the node exporter with --collector.cpu.info"

- id: kube-state-metrics
  name: kube-state-metrics
  problem: doesn't scrape kube-state-metrics
  job: kube-state-metrics
  pod_images: [kube-state-metrics/kube-state-metrics]
  series: kube_pod_container_status_restarts_total
  gives: restarts and the charts of applications
  queries: [cluster.restarts, container.restarts, cluster.removed_nodes, workload.restarts]
  advice: "In its chart, set prometheus.monitor.enabled: true"
  labels: prometheus.monitor.additionalLabels
  needs:
    kube_pod_container_status_restarts_total: [cluster.restarts, container.restarts]
    kube_node_info: [cluster.removed_nodes]
    kube_pod_owner: [workload.restarts]

- id: kubelet
  name: kubelet
  problem: doesn't scrape the kubelets
  job: kubelet|cadvisor|kubernetes-nodes
  series: kubelet_running_pods or container_memory_working_set_bytes or kubelet_volume_stats_used_bytes
  gives: the usage of applications and volumes, and the time to start a pod
  queries: [pod.*, container.peaks, workload.c*, workload.m*, volume.*, pods.startup_time]
  advice: ""
  needs:
    container_cpu_usage_seconds_total: [pod.cpu]
    container_memory_working_set_bytes: [pod.memory]
    kubelet_volume_stats_used_bytes: [volume.used, volume.size, volume.week, volume.peak]
    kubelet_volume_stats_capacity_bytes: [volume.resized]
    kubelet_pod_start_total_duration_seconds_sum and _count: [pods.startup_time]
  if_unmatched: If it has that series, its namespace, pod and container labels must be those of the measured container
  if_empty: The charts of applications need kube_pod_owner from kube-state-metrics, and the kubelet's container metrics

- id: alerts
  name: Alerts
  problem: has no alerts, not even Watchdog
  series: ALERTS
  gives: the alerts that are firing
  queries: [alerts.firing]
  advice: >-
    To tell a quiet cluster from one without rules, add an alert named Watchdog with expr: vector(1).
    kube-prometheus-stack has one, unless it's switched off under defaultRules

- id: prometheus
  name: Prometheus
  images: [prometheus/prometheus, prom/prometheus]
  job: prometheus$
  series: prometheus_http_request_duration_seconds_count
  gives: the time of its queries
  queries: [prometheus.query_time]
  advice: "In kube-prometheus-stack, set prometheus.serviceMonitor.selfMonitor: true"

- id: probes
  name: Probes
  problem: has no probes
  job: blackbox|gatus|kuma
  series: probe_success or gatus_results_endpoint_success or monitor_status
  gives: the uptime of public services, and failed deployments
  queries: [probes.uptime]
  measures: [probes.*, delivery.failure_rate, delivery.recovery_time]
  advice: |-
    Install the chart prometheus-blackbox-exporter with these values, and a target for each public URL:
    serviceMonitor: {enabled: true, targets: [{name: blog, url: "https://blog.example.com"}]}
  labels: serviceMonitor.defaults.labels
  without_operator: Install the chart prometheus-blackbox-exporter, and add a scrape job for /probe with your public URLs
  if_installed:
    - name: Gatus
      job: gatus
      pod_images: [twin/gatus, twinproduction/gatus]
      series: gatus_results_endpoint_success
      advice: "Set metrics: true in its configuration, and serviceMonitor.enabled: true in its chart"
      labels: serviceMonitor.labels
      without_operator: "Set metrics: true in its configuration, and add a scrape job for its pods"
    - name: Blackbox exporter
      job: blackbox
      is_prober: true
      pod_images: [prometheus/blackbox-exporter]
      series: probe_success
      advice: &targets |-
        It needs a target for each public URL. In its chart, set:
        serviceMonitor: {enabled: true, targets: [{name: blog, url: "https://blog.example.com"}]}
      if_up: *targets
      without_operator: Add a scrape job for its /probe with your public URLs
    - name: Uptime Kuma
      job: kuma
      pod_images: [louislam/uptime-kuma]
      series: monitor_status
      advice: Add a ServiceMonitor for it, with one of its API keys as the password of basicAuth
      labels: metadata.labels
      without_operator: Add a scrape job for it, with one of its API keys as the password of basic_auth

- id: traefik
  name: Traefik
  images: [traefik, library/traefik]
  job: traefik
  series: traefik_config_reloads_total or traefik_router_requests_total or traefik_service_requests_total
  gives: requests, response times and errors
  measures: [traffic.*]
  advice: >-
    In its chart, under metrics.prometheus, set service.enabled, serviceMonitor.enabled and disableAPICheck to true.
    Traffic counts from the next midnight UTC
  labels: metrics.prometheus.serviceMonitor.additionalLabels

# Both counters appear with the first request. Before it, there's nothing to advise.
- id: traefik-routers
  name: Traefik
  images: [traefik, library/traefik]
  series: traefik_router_requests_total or (vector(1) unless on () traefik_service_requests_total)
  problem: Traefik has no router metrics
  gives: server errors
  advice: "Check that its chart has metrics.prometheus.addRoutersLabels: true. If so, a filter drops traefik_router_requests_total"

- id: envoy-gateway
  name: Envoy Gateway
  images: [envoyproxy/gateway]
  job: envoy(-proxy)?$
  pod_labels: {app.kubernetes.io/name: envoy}
  series: envoy_server_uptime or envoy_cluster_upstream_rq_total
  gives: requests and response times
  measures: [traffic.*]
  advice: >-
    Add a PodMonitor for the pods with app.kubernetes.io/name: envoy, with port: metrics and path: /stats/prometheus.
    Traffic counts from the next midnight UTC
  labels: metadata.labels
  without_operator: Add a scrape job for /stats/prometheus on the metrics port of its Envoy pods

- id: longhorn
  name: Longhorn
  images: [longhornio/longhorn-manager]
  job: longhorn
  is_daemon_set: true
  series: longhorn_node_count_total or longhorn_volume_read_latency
  gives: the latency of volumes
  queries: [storage.latency]
  advice: "In its chart, set metrics.serviceMonitor.enabled: true"
  labels: metrics.serviceMonitor.additionalLabels

- id: cloudnative-pg
  name: CloudNativePG
  images: [cloudnative-pg/cloudnative-pg]
  job: cnpg
  pod_labels: {cnpg.io/instanceRole: "?*"}
  series: cnpg_pg_replication_in_recovery
  gives: the uptime and replication lag of databases
  queries: [databases.*]
  advice: >-
    Add a PodMonitor for the pods with cnpg.io/podRole: instance, with port: metrics and namespaceSelector.any: true.
    The monitor in the operator's chart doesn't scrape databases
  labels: metadata.labels
  if_empty: Replication needs a database with two instances
  without_operator: Add a scrape job for the metrics port of the databases' pods

- id: crowdsec
  name: CrowdSec
  images: [crowdsecurity/crowdsec]
  job: crowdsec
  series: cs_info or cs_active_decisions or cs_bucket_overflowed_total
  gives: detections and bans
  queries: [crowdsec.*]
  advice: "In its chart, set agent.metrics.serviceMonitor.enabled and lapi.metrics.serviceMonitor.enabled to true"
  labels: each serviceMonitor.additionalLabels
  if_empty: >-
    Detections come from the agent, bans from the local API, and blocks from AppSec or the bouncers for Envoy,
    Cloudflare and firewalls. Traefik's plugin has no metrics

- id: ztunnel
  name: ztunnel
  images: [istio/ztunnel, release/ztunnel]
  job: ztunnel
  series: istio_tcp_connections_opened_total
  gives: connections with mutual TLS
  queries: [mesh.*]
  advice: "Add a PodMonitor for the pods with app: ztunnel, with port: ztunnel-stats"
  labels: metadata.labels

- id: istio-proxy
  name: Istio
  images: [istio/pilot, release/pilot]
  series: istio_tcp_connections_opened_total or istio_requests_total
  gives: connections with mutual TLS
  queries: [mesh.*]
  advice: "Add a PodMonitor for the pods in the mesh, with port: http-envoy-prom and path: /stats/prometheus"
  labels: metadata.labels
  without_operator: Add a scrape job for /stats/prometheus on the http-envoy-prom port of the pods in the mesh

- id: cilium
  name: Cilium
  images: [cilium/cilium]
  job: cilium(-agent)?$
  series: cilium_forward_count_total or cilium_drop_count_total or hubble_drop_total
  gives: the packets that network policies refuse
  queries: [network.refused]
  advice: "In its chart, set prometheus.enabled, prometheus.serviceMonitor.enabled and prometheus.serviceMonitor.trustCRDsExist to true"
  labels: prometheus.serviceMonitor.labels
  if_empty: No policy has refused a packet yet
  without_operator: "In its chart, set prometheus.enabled: true, and add a scrape job for its pods"
  if_up: If that target is Hubble's, add drop to hubble.metrics.enabled. Otherwise a filter may drop the series
