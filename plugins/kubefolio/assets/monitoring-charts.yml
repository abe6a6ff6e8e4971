# The Helm charts that collect the metrics of a cluster, and their values. The keys are explained in cli/advice/charts.py.
- name: kube-prometheus-stack
  image: prometheus-operator/prometheus-operator
  scrapes:
    node-exporter: prometheus-node-exporter.prometheus.monitor.enabled
    kube-state-metrics: kube-state-metrics.prometheus.monitor.enabled
  collects:
    apiserver: kubeApiServer.enabled
    node: nodeExporter.enabled
    container: kubelet.enabled and kubelet.serviceMonitor.cAdvisor
    kubelet: kubelet.enabled
    kube: kubeStateMetrics.enabled
  keeps:
    node: prometheus-node-exporter.prometheus.monitor.metricRelabelings
    container: kubelet.serviceMonitor.cAdvisorMetricRelabelings
    kubelet: kubelet.serviceMonitor.metricRelabelings
    kube: kube-state-metrics.prometheus.monitor.metricRelabelings

- name: the Prometheus chart
  image: prometheus/prometheus
  scrapes:
    node-exporter: scrapeConfigs.kubernetes-service-endpoints.enabled
    kube-state-metrics: scrapeConfigs.kubernetes-service-endpoints.enabled
  collects:
    apiserver: scrapeConfigs.kubernetes-api-servers.enabled
    node: prometheus-node-exporter.enabled
    container: scrapeConfigs.kubernetes-nodes-cadvisor.enabled
    kubelet: scrapeConfigs.kubernetes-nodes.enabled
    kube: kube-state-metrics.enabled
  keeps:
    node: scrapeConfigs.kubernetes-service-endpoints
    container: scrapeConfigs.kubernetes-nodes-cadvisor
    kubelet: scrapeConfigs.kubernetes-nodes
    kube: scrapeConfigs.kubernetes-service-endpoints

- name: victoria-metrics-k8s-stack
  image: victoriametrics/operator
  scrapes:
    node-exporter: prometheus-node-exporter.vmScrape.enabled
    kube-state-metrics: kube-state-metrics.vmScrape.enabled
  collects:
    apiserver: kubeApiServer.enabled
    node: prometheus-node-exporter.enabled
    container: kubelet.enabled and kubelet.vmScrapes.cadvisor.enabled
    kubelet: kubelet.enabled
    kube: kube-state-metrics.enabled
  keeps:
    node: prometheus-node-exporter.vmScrape.spec.endpoints
    container: kubelet.vmScrape.spec.metricRelabelConfigs
    kubelet: kubelet.vmScrape.spec.metricRelabelConfigs
    kube: kube-state-metrics.vmScrape.spec.endpoints
  if_nodes_lack: "VictoriaMetrics drops the series of a node with many labels. Raise vmsingle.spec.extraArgs.maxLabelsPerTimeseries"

- name: Grafana's k8s-monitoring
  image: grafana/alloy-operator
  scrapes:
    node-exporter: hostMetrics.enabled and hostMetrics.linuxHosts.enabled
    kube-state-metrics: clusterMetrics.enabled and clusterMetrics.kube-state-metrics.enabled
  collects:
    apiserver: clusterMetrics.enabled, clusterMetrics.apiServer.enabled and telemetryServices.kube-state-metrics.deploy
    node: hostMetrics.enabled, hostMetrics.linuxHosts.enabled and telemetryServices.node-exporter.deploy
    container: clusterMetrics.enabled, clusterMetrics.cadvisor.enabled and telemetryServices.kube-state-metrics.deploy
    kubelet: clusterMetrics.enabled, clusterMetrics.kubelet.enabled and telemetryServices.kube-state-metrics.deploy
    kube: clusterMetrics.enabled and telemetryServices.kube-state-metrics.deploy
  keeps:
    node: hostMetrics.linuxHosts.metricsTuning.includeMetrics
    container: clusterMetrics.cadvisor.metricsTuning.includeMetrics
    kubelet: clusterMetrics.kubelet.metricsTuning.includeMetrics
    kube: clusterMetrics.kube-state-metrics.metricsTuning.includeMetrics
