{{- /*
The servers that the pods connect to, as YAML: `namespaces` of those in the cluster, and `outside` with the others.
A policy sees a pod's port and not its Service's, so a server in the cluster is allowed by its namespace.
*/}}
{{- define "kubefolio.servers" -}}
{{- $namespaces := list }}
{{- $outside := list }}
{{- $urls := list .Values.git.repository .Values.gitops .Values.prometheus .Values.collector.repository }}
{{- $urls = concat $urls (.Values.tunnels | default list) }}
{{- range $url := compact $urls }}
  {{- $parts := urlParse $url }}
  {{- $host := $parts.hostname | lower | trimSuffix "." }}
  {{- $labels := splitList "." $host }}
  {{- $defaultPort := eq $parts.scheme "https" | ternary "443" "80" }}
  {{- $port := regexFind ":[0-9]+$" $parts.host | trimPrefix ":" | default $defaultPort }}
  {{- $serviceDomain := regexFind "[.][^.]+[.]svc([.]|$)" $host }}
  {{- if contains ":" $host }}
    {{- $outside = append $outside (dict "cidr" (printf "%s/128" $host) "port" $port) }}
  {{- else if regexMatch "^[0-9.]+$" $host }}
    {{- $outside = append $outside (dict "cidr" (printf "%s/32" $host) "port" $port) }}
  {{- else if $serviceDomain }}
    {{- $namespaces = append $namespaces (index (splitList "." $serviceDomain) 1) }}
  {{- else }}
    {{- $outside = append $outside (dict "name" $host "port" $port) }}
    {{- /* A short name can be either: prometheus.monitoring or nas.lan. Git on port 443 is a name like github.com. */}}
    {{- $isCodeHost := and (eq $port "443") (ne $url $.Values.prometheus) }}
    {{- if eq (len $labels) 1 }}
      {{- $namespaces = append $namespaces $.Release.Namespace }}
    {{- else if and (eq (len $labels) 2) (not $isCodeHost) }}
      {{- $namespaces = append $namespaces (last $labels) }}
    {{- end }}
  {{- end }}
{{- end }}
{{- dict "namespaces" (uniq $namespaces) "outside" (uniq $outside) | toYaml }}
{{- end }}
