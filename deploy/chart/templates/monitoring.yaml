{{- $log := printf "To see why: kubectl -n %s logs deploy/%s -c builder" .Release.Namespace .Release.Name | quote }}
{{- if and .Values.podMonitor.enabled (ne .Values.mode "collector") }}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ .Release.Name }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- merge (include "kubefolio.labels" . | fromYaml) .Values.podMonitor.labels | toYaml | nindent 4 }}
spec:
  selector:
    matchLabels:
      {{- include "kubefolio.selector" . | nindent 6 }}
  podMetricsEndpoints:
    - port: metrics
      interval: 60s
    {{- if eq .Values.mode "live" }}
    - port: builder
      interval: 60s
    - port: git-sync
      interval: 60s
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ .Release.Name }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- merge (include "kubefolio.labels" . | fromYaml) .Values.podMonitor.labels | toYaml | nindent 4 }}
spec:
  groups:
    - name: {{ .Release.Name }}
      rules:
        - alert: KubefolioDataOld
          # The clock also tells while no build succeeds.
          expr: |
            max by (namespace) (
              kubefolio_alert{kind="data",namespace="{{ .Release.Namespace }}"}
              or time() - kubefolio_data_timestamp_seconds{namespace="{{ .Release.Namespace }}"} - kubefolio_data_max_age_seconds
            ) > 0
          for: 15m
          labels:
            severity: warning
          annotations:
            summary: The site's data is older than it should be.
            description: {{ $log }}
        - alert: KubefolioBuildsFail
          expr: |
            increase(kubefolio_builds_total{result="failed",namespace="{{ .Release.Namespace }}"}[2h]) > 0
            unless ignoring (result)
            increase(kubefolio_builds_total{result="good",namespace="{{ .Release.Namespace }}"}[2h]) > 0
          for: 15m
          labels:
            severity: warning
          annotations:
            summary: Builds of the site fail, and none has succeeded in the last two hours.
            description: {{ $log }}
        - alert: KubefolioClaimMissed
          expr: max by (namespace, subject) (kubefolio_alert{kind="claim",namespace="{{ .Release.Namespace }}"})
          for: 30m
          labels:
            severity: warning
          annotations:
            summary: The site shows a claim, a target or a result that isn't met.
            description: "Repair the cause, or change {{ `{{ $labels.subject }}` }}. The site's Evidence page has its value."
        - alert: KubefolioBackupFails
          expr: max by (namespace, cluster, subject) (kubefolio_alert{kind="backup",namespace="{{ .Release.Namespace }}"})
          for: 30m
          labels:
            severity: warning
          annotations:
            summary: A backup fails or is late.
            description: "It's about {{ `{{ $labels.subject }}` }}. To see why, run 'kubefolio serve', and open the Checks page."
        - alert: KubefolioBuildProblems
          expr: max by (namespace) (kubefolio_build_problems{namespace="{{ .Release.Namespace }}"}) > 0
          for: 6h
          labels:
            severity: warning
          annotations:
            summary: The site is online, but has had problems for six hours that would stop a strict build.
            description: {{ $log }}
        - alert: KubefolioSourceFails
          expr: max by (namespace) (kubefolio_sources_failed{namespace="{{ .Release.Namespace }}"}) > 0
          for: 30m
          labels:
            severity: warning
          annotations:
            summary: The site can't read the cluster, Git or Prometheus. It shows older data, or none.
            description: {{ $log }}
    {{- end }}
{{- end }}
