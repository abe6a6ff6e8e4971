{{- define "kubefolio.selector" -}}
app.kubernetes.io/name: kubefolio
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end }}

{{- define "kubefolio.labels" -}}
{{ include "kubefolio.selector" . }}
app.kubernetes.io/part-of: kubefolio
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ .Chart.Name }}-{{ .Chart.Version | replace "+" "_" }}
{{- end }}

{{- /* Not empty for the private edition. */}}
{{- define "kubefolio.isPrivate" -}}
{{- if eq (.Values.edition | default "") "private" }}true{{ end }}
{{- end }}

{{- define "kubefolio.image" -}}
{{ required "image.repository: which image has your site, or its builder? `kubefolio init --deploy` writes a pipeline for it" .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}
{{- end }}

{{- /* What all pods have in common: the restricted pod security standard, and no token but where it's mounted. */}}
{{- define "kubefolio.pod" -}}
serviceAccountName: {{ .Release.Name }}
automountServiceAccountToken: false
enableServiceLinks: false
securityContext:
  runAsNonRoot: true
  runAsUser: 10101
  runAsGroup: 10101
  fsGroup: 10101
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile:
    type: RuntimeDefault
tolerations:
  {{- with .Values.tolerations }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
  {{- /* By default, a pod stays on a dead node for five minutes. The first match counts, so the owner's come first. */}}
  {{- range list "not-ready" "unreachable" }}
  - {key: node.kubernetes.io/{{ . }}, operator: Exists, effect: NoExecute, tolerationSeconds: 30}
  {{- end }}
{{- range $key := list "imagePullSecrets" "nodeSelector" }}
{{- with index $.Values $key }}
{{ $key }}:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- end }}
{{- end }}

{{- define "kubefolio.container" -}}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities:
    drop: [ALL]
{{- end }}

{{- /* Resources as "cpu memory cpu-limit memory-limit", and above them those of the values for the main container. */}}
{{- define "kubefolio.resources" -}}
{{- $given := splitList " " (first .) -}}
{{- $usual := dict "requests" (dict "cpu" (index $given 0) "memory" (index $given 1)) "limits" (dict "cpu" (index $given 2) "memory" (index $given 3)) -}}
resources:
  {{- toYaml (mergeOverwrite $usual (deepCopy (last .))) | nindent 2 }}
{{- end }}

{{- /* What reads the cluster: its sources, the key of the aliases, and the password of a private repository. */}}
{{- define "kubefolio.sources" -}}
- name: KUBEFOLIO_FROM
  value: {{ printf "- %s" .Values.gitops | trim | quote }}
{{- with .Values.prometheus }}
- name: KUBEFOLIO_PROMETHEUS
  value: {{ . | quote }}
{{- end }}
- name: KUBEFOLIO_ALIAS_KEY_FILE
  value: /secret/aliases/key
{{ include "kubefolio.git" . }}
{{- end }}

{{- /* The value `kinds` as JSON. It's checked here, since Helm can be told to skip the schema. */}}
{{- define "kubefolio.kinds" -}}
{{- $kinds := .Values.kinds | default list | toStrings | uniq | sortAlpha }}
{{- $label := "[a-z0-9]([a-z0-9-]*[a-z0-9])?" }}
{{- $builtIn := .Files.Get "built-in-groups.txt" | trim | splitList "\n" | last }}
{{- range $kinds }}
  {{- if not (regexMatch (printf "^%s([.]%s){2,}$" $label $label) .) }}
    {{- fail (printf "kinds: %q isn't the name of a CRD, like virtualmachines.kubevirt.io. Correct it" .) }}
  {{- else if regexMatch (printf "^[^.]+[.](v[0-9]+((alpha|beta)[0-9]+)?[.])?(%s)$" $builtIn) . }}
    {{- fail (printf "kinds: %s is built into Kubernetes, and only custom resources can be named. Remove it" .) }}
  {{- end }}
{{- end }}
{{- toJson $kinds }}
{{- end }}

{{- /* Git asks when the server does; the password is never an argument, nor in the address. */}}
{{- define "kubefolio.git" -}}
- name: GIT_CONFIG_COUNT
  value: "1"
- name: GIT_CONFIG_KEY_0
  value: credential.helper
- name: GIT_CONFIG_VALUE_0
  value: >-
    !answer() { [ "$1" != get ] || [ ! -e /secret/git/password ] ||
    printf 'username=%s\npassword=%s\n' "$(cat /secret/git/username)" "$(cat /secret/git/password)"; }; answer
{{- end }}

{{- define "kubefolio.sourceMounts" -}}
- name: token
  mountPath: /var/run/secrets/kubernetes.io/serviceaccount
  readOnly: true
- name: aliases
  mountPath: /secret/aliases
  readOnly: true
- name: git-read
  mountPath: /secret/git
  readOnly: true
{{- end }}

{{- define "kubefolio.sourceVolumes" -}}
- name: aliases
  secret:
    secretName: kubefolio-aliases
    defaultMode: 0440
    optional: {{ eq .Values.mode "live" }}
- name: git-read
  secret:
    secretName: kubefolio-git
    defaultMode: 0440
    optional: true
- name: token
  projected:
    defaultMode: 0440
    sources:
      - serviceAccountToken:
          path: token
          expirationSeconds: 3600
      - configMap:
          name: kube-root-ca.crt
          items:
            - key: ca.crt
              path: ca.crt
      - downwardAPI:
          items:
            - path: namespace
              fieldRef:
                fieldPath: metadata.namespace
{{- end }}

{{- define "kubefolio.podLabels" -}}
{{ include "kubefolio.selector" . }}
{{- if (.Values.istio).ambient }}
istio.io/dataplane-mode: ambient
{{- end }}
{{- end }}

{{- /* The claim that keeps the history; empty if there's none. */}}
{{- define "kubefolio.historyClaim" -}}
{{- if eq .Values.mode "live" }}
  {{- if .Values.history }}
    {{- .Values.history }}
  {{- else if (.Values.persistence).enabled }}
    {{- .Release.Name }}-history
  {{- end }}
{{- end }}
{{- end }}

{{- define "kubefolio.historyAccessMode" -}}
{{- $isShared := and (not (empty .Values.history)) (gt (int .Values.replicaCount) 1) }}
{{- (.Values.persistence).accessMode | default ($isShared | ternary "ReadWriteMany" "ReadWriteOnce") }}
{{- end }}

{{- /* nginx.conf, with the owner's sources in its Content-Security-Policy. No shared cache may keep a private site. */}}
{{- define "kubefolio.nginx" -}}
{{- $conf := .Files.Get "nginx.conf" }}
{{- range $directive, $sources := .Values.contentSecurityPolicy }}
  {{- $rule := printf "; %s %s" $directive (join " " $sources) }}
  {{- $usual := printf "; %s( 'none')?" $directive }}
  {{- if regexMatch $usual $conf }}
    {{- $conf = regexReplaceAllLiteral $usual $conf $rule }}
  {{- else }}
    {{- $conf = replace "default-src 'none'" (print "default-src 'none'" $rule) $conf }}
  {{- end }}
{{- end }}
{{- if include "kubefolio.isPrivate" . }}
  {{- $conf = $conf | replace "\"public, " "\"private, " }}
{{- end }}
{{- $conf }}
{{- end }}
