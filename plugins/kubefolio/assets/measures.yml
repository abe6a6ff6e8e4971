# yaml-language-server: $schema=starter/.schemas/measures.json
# Built-in measures that are one query each, in the format of a site's measures.yml.
# After a change: make messages reference. exporters.yml says which tool a measure comes from.
measures:
  - id: pods.startup_time
    title: Mean time to start a pod, 7 days
    definition: >-
      Mean time from a pod's creation until all its containers run, even if they aren't ready yet. The pods of Jobs
      count too. While a pod is stuck in Pending, it's a lower bound.
    unit: seconds
    window: 7d
    query: >-
      sum(rate(kubelet_pod_start_total_duration_seconds_sum[7d]))
      / sum(rate(kubelet_pod_start_total_duration_seconds_count[7d]))

  # Longhorn reports nanoseconds, and 0 for an idle volume.
  - id: storage.latency
    title: Mean volume latency, 24 hours
    definition: >-
      Mean time of a read or write on Longhorn's volumes, weighted by the number of operations. It's a sample: one
      second in every two minutes.
    unit: seconds
    window: 24h
    query: >-
      sum_over_time(sum(longhorn_volume_read_latency * longhorn_volume_read_iops
      + longhorn_volume_write_latency * longhorn_volume_write_iops)[24h:2m])
      / sum_over_time(sum(longhorn_volume_read_iops + longhorn_volume_write_iops)[24h:2m]) / 1e9

  - id: prometheus.scrape_success
    title: Successful scrapes, 24 hours
    definition: >-
      Share of Prometheus's scrapes that succeeded. It says nothing about targets that Prometheus doesn't know, the
      time in which it was down, logs or traces.
    unit: ratio
    window: 24h
    query: sum(sum_over_time(up[24h])) / sum(count_over_time(up[24h]))

  - id: prometheus.query_time
    title: Mean time of a Prometheus query, 24 hours
    definition: Mean time in which Prometheus's API answered instant and range queries, including those for this site.
    unit: seconds
    window: 24h
    query: >-
      sum(rate(prometheus_http_request_duration_seconds_sum{handler=~".*/query(_range)?"}[24h]))
      / sum(rate(prometheus_http_request_duration_seconds_count{handler=~".*/query(_range)?"}[24h]))

  # A scenario's counter appears with its first detection, which increase() would lose. So this adds up steps, and
  # counts a new series from 0 if its agent was scraped before.
  - id: crowdsec.detections
    title: Suspicious patterns that CrowdSec detected, 24 hours
    definition: >-
      Times that one of CrowdSec's scenarios matched in the logs. One scan can cause dozens, as the repeats that
      CrowdSec discards count too. It isn't a number of attacks, alerts or blocks.
    window: 24h
    query: >-
      sum(sum_over_time((max by (instance, name) (
      (cs_bucket_overflowed_total - last_over_time(cs_bucket_overflowed_total[1h] offset 5m) >= 0)
      or (cs_bucket_overflowed_total and on (instance) last_over_time(cs_info[1h] offset 5m))
      ))[24h:5m])) or 0 * count(cs_parser_hits_total)
    observed: cs_parser_hits_total or cs_bucket_overflowed_total

  # A series that's new counts whole, or a single connection in plain text would be lost. Its policy is "unknown".
  # ztunnel counts a connection as opened before it refuses it, and only then adds the flag DENY.
  - id: mesh.mutual_tls
    title: Connections into the mesh with mutual TLS, 24 hours
    definition: >-
      Share of the TCP connections to pods in Istio's mesh that used mutual TLS. Plain text that ztunnel refused
      doesn't count. Nor do connections to other pods, so it comes with the share of pods in the mesh.
    unit: ratio
    window: 24h
    query: >-
      1 / (1 + clamp_min(round((sum(
      max_over_time(istio_tcp_connections_opened_total{reporter="destination",connection_security_policy!="mutual_tls"}[24h])
      unless last_over_time(istio_tcp_connections_opened_total{reporter="destination"}[24h] offset 24h)
      or increase(istio_tcp_connections_opened_total{reporter="destination",connection_security_policy!="mutual_tls"}[24h])
      ) or vector(0)) - (sum(
      max_over_time(istio_tcp_connections_closed_total{reporter="destination",response_flags="DENY",connection_security_policy!="mutual_tls"}[24h])
      unless last_over_time(istio_tcp_connections_closed_total{reporter="destination",response_flags="DENY"}[24h] offset 24h)
      or increase(istio_tcp_connections_closed_total{reporter="destination",response_flags="DENY",connection_security_policy!="mutual_tls"}[24h])
      ) or vector(0))), 0) / (sum(
      max_over_time(istio_tcp_connections_opened_total{reporter="destination",connection_security_policy="mutual_tls"}[24h])
      unless last_over_time(istio_tcp_connections_opened_total{reporter="destination"}[24h] offset 24h)
      or increase(istio_tcp_connections_opened_total{reporter="destination",connection_security_policy="mutual_tls"}[24h])
      ) or 0 * count(istio_tcp_connections_opened_total{reporter="destination"})))
    observed: istio_tcp_connections_opened_total
