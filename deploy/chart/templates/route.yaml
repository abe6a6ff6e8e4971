{{- if ne .Values.mode "collector" }}
{{- if .Values.gateway.enabled }}
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: {{ .Release.Name }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "kubefolio.labels" . | nindent 4 }}
spec:
  # With the API server's defaults, or Argo CD reports them as a difference.
  parentRefs:
    - group: gateway.networking.k8s.io
      kind: Gateway
      name: {{ required "gateway.name: which Gateway do visitors come through?" .Values.gateway.name }}
      {{- with .Values.gateway.namespace }}
      namespace: {{ . }}
      {{- end }}
      {{- with .Values.gateway.sectionName }}
      sectionName: {{ . }}
      {{- end }}
  hostnames:
    - {{ required "host: what's the site's address? Write it as in portfolio.example.net" .Values.host }}
  rules:
    - matches:
        - path:
            type: PathPrefix
            value: /
      backendRefs:
        - group: ""
          kind: Service
          name: {{ .Release.Name }}
          port: 80
          weight: 1
{{- end }}
{{- if (.Values.ingressRoute).enabled }}
---
apiVersion: traefik.io/v1alpha1
kind: IngressRoute
metadata:
  name: {{ .Release.Name }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "kubefolio.labels" . | nindent 4 }}
  {{- with .Values.ingressRoute.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  {{- with .Values.ingressRoute.className }}
  ingressClassName: {{ quote . }}
  {{- end }}
  {{- with .Values.ingressRoute.entryPoints }}
  entryPoints: {{ toJson . }}
  {{- end }}
  routes:
    - kind: Rule
      match: Host(`{{ required "host: what's the site's address? Write it as in portfolio.example.net" .Values.host }}`)
      {{- with .Values.ingressRoute.middlewares }}
      middlewares: {{ toJson . }}
      {{- end }}
      services:
        - name: {{ .Release.Name }}
          port: 80
  {{- if .Values.ingressRoute.certResolver }}
  tls:
    certResolver: {{ quote .Values.ingressRoute.certResolver }}
  {{- else if .Values.ingressRoute.tls }}
  tls: {}
  {{- end }}
{{- end }}
{{- if .Values.ingress.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ .Release.Name }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "kubefolio.labels" . | nindent 4 }}
  {{- with .Values.ingress.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  {{- with .Values.ingress.className }}
  ingressClassName: {{ . }}
  {{- end }}
  {{- if .Values.ingress.tls }}
  tls:
    - hosts: [{{ .Values.host }}]
      secretName: {{ .Release.Name }}-tls
  {{- end }}
  rules:
    - host: {{ required "host: what's the site's address? Write it as in portfolio.example.net" .Values.host }}
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: {{ .Release.Name }}
                port:
                  name: http
{{- end }}
{{- end }}
