{{- if ne .Values.mode "collector" }}
{{- $live := eq .Values.mode "live" }}
{{- $isPrivate := eq (include "kubefolio.isPrivate" .) "true" }}
{{- /* A Service skips pods without its port's name. So when a release turns public, no visitor gets an old, private pod. */}}
{{- $port := $isPrivate | ternary "private" "http" }}
{{- $historyClaim := include "kubefolio.historyClaim" . }}
{{- $onOneNode := and $historyClaim (eq (include "kubefolio.historyAccessMode" .) "ReadWriteOnce") }}
{{- $since127 := semverCompare ">=1.27.0-0" .Capabilities.KubeVersion.Version }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}-nginx
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "kubefolio.labels" . | nindent 4 }}
data:
  nginx.conf: |
    {{- include "kubefolio.nginx" . | nindent 4 }}
  nginx-ipv6.conf: |
    {{- include "kubefolio.nginx" . | replace "listen 8080;" "listen 8080; listen [::]:8080;" | nindent 4 }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Release.Name }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "kubefolio.labels" . | nindent 4 }}
spec:
  replicas: {{ .Values.replicaCount }}
  revisionHistoryLimit: 3
  strategy:
    rollingUpdate:
      maxUnavailable: 0
      maxSurge: 1
  selector:
    matchLabels:
      {{- include "kubefolio.selector" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "kubefolio.podLabels" . | nindent 8 }}
      annotations:
        checksum/nginx: {{ include "kubefolio.nginx" . | sha256sum }}
    spec:
      {{- include "kubefolio.pod" . | nindent 6 }}
      terminationGracePeriodSeconds: 40
      {{- if $onOneNode }}
      # Pods of one node can share a ReadWriteOnce volume, so the old pod serves until the new one is ready.
      affinity:
        podAffinity:
          {{- if gt (int .Values.replicaCount) 1 }}
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  {{- include "kubefolio.selector" . | nindent 18 }}
          {{- else }}
          # If it were required, a pod that's ending on a drained or dead node would keep its successor Pending.
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    {{- include "kubefolio.selector" . | nindent 20 }}
          {{- end }}
      {{- else }}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          # A drained node still counts, so a replica waits for it: nothing would part two replicas afterwards.
          whenUnsatisfiable: {{ if and .Values.separateNodes $since127 }}DoNotSchedule{{ else }}ScheduleAnyway{{ end }}
          {{- if $since127 }}
          # If the old pods counted, a roll-out could end with all new ones on one node.
          matchLabelKeys: [pod-template-hash]
          {{- end }}
          labelSelector:
            matchLabels:
              {{- include "kubefolio.selector" . | nindent 14 }}
      {{- end }}
      containers:
        - name: nginx
          image: {{ $live | ternary .Values.images.nginx (include "kubefolio.image" .) }}
          {{- include "kubefolio.container" . | nindent 10 }}
          # nginx doesn't start with an IPv6 address on a kernel without IPv6.
          command:
            - sh
            - -c
            - |
              conf=nginx.conf
              [ ! -e /proc/net/if_inet6 ] || conf=nginx-ipv6.conf
              exec nginx -e stderr -c "/etc/kubefolio/$conf" -g 'daemon off;'
          ports:
            - name: {{ $port }}
              containerPort: 8080
              protocol: TCP
          startupProbe:
            httpGet:
              path: /healthz
              port: {{ $port }}
            periodSeconds: 1
            failureThreshold: 30
          livenessProbe:
            httpGet:
              path: /healthz
              port: {{ $port }}
            periodSeconds: 20
            timeoutSeconds: 2
          readinessProbe:
            httpGet:
              path: /readyz
              port: {{ $port }}
            periodSeconds: 2
            timeoutSeconds: 2
          lifecycle:
            preStop:
              # The endpoints forget the pod first; then nginx ends what it has begun (the image stops with SIGQUIT).
              exec:
                command: [sleep, "5"]
          {{- include "kubefolio.resources" (list "10m 32Mi 1 128Mi" ($live | ternary dict .Values.resources)) | nindent 10 }}
          volumeMounts:
            - name: nginx
              mountPath: /etc/kubefolio
              readOnly: true
            - name: nginx-tmp
              mountPath: /tmp
            {{- if $live }}
            - name: site
              mountPath: /srv/kubefolio
              readOnly: true
        # Before the builder, which looks at the checkout to decide whether the volume's site may be served.
        - name: git-sync
          image: {{ .Values.images.gitSync }}
          {{- include "kubefolio.container" . | nindent 10 }}
          args:
            - --repo={{ required "git.repository: which repository has your mkdocs.yml?" .Values.git.repository }}
            - --ref={{ .Values.git.ref }}
            - --depth={{ dig "depth" 0 .Values.git }}
            - --root=/git
            - --link=site
            - --period=60s
            # A build that has begun keeps its own commit, however long it takes.
            - --stale-worktree-timeout=1h
            - --max-failures=-1
            - --http-bind=:9181
            - --http-metrics
          env:
            - name: HOME
              value: /tmp
            {{- range $key := list "username" "password" }}
            - name: GITSYNC_{{ upper $key }}
              valueFrom:
                secretKeyRef:
                  name: kubefolio-git
                  key: {{ $key }}
                  optional: true
            {{- end }}
          ports:
            - name: git-sync
              containerPort: 9181
              protocol: TCP
          livenessProbe:
            tcpSocket:
              port: git-sync
            initialDelaySeconds: 5
            periodSeconds: 30
          # Not its HTTP answer, which is 503 until Git has been reached: that would take the site offline.
          readinessProbe:
            tcpSocket:
              port: git-sync
            periodSeconds: 2
          {{- include "kubefolio.resources" (list "10m 64Mi 500m 256Mi" dict) | nindent 10 }}
          volumeMounts:
            - name: git
              mountPath: /git
            - name: git-tmp
              mountPath: /tmp
        - name: builder
          image: {{ include "kubefolio.image" . }}
          {{- include "kubefolio.container" . | nindent 10 }}
          args:
            - build
            - -C
            - {{ printf "/git/site/%s" .Values.git.path | clean }}
            - --into=/srv/kubefolio
            - --every={{ .Values.interval }}
            - --metrics-port=9180
          env:
            {{- with .Values.edition }}
            - name: KUBEFOLIO_EDITION
              value: {{ . }}
            {{- end }}
            - name: SITE_URL
              {{- if and $isPrivate (not .Values.host) }}
              value: http://127.0.0.1:8080/
              {{- else }}
              value: https://{{ required "host: what's the site's address? Write it as in portfolio.example.net" .Values.host }}/
              {{- end }}
            - name: KUBEFOLIO_HISTORY
              value: {{ if $historyClaim }}/history{{ else }}/srv/kubefolio{{ end }}/history.jsonl
            {{- if $historyClaim }}
            # For the next pod: the last site and the last data, and the key of the aliases unless a Secret has it.
            - name: KUBEFOLIO_VOLUME
              value: /history/kubefolio
            - name: XDG_DATA_HOME
              value: /history
            {{- end }}
            {{- include "kubefolio.sources" . | nindent 12 }}
          ports:
            - name: builder
              containerPort: 9180
              protocol: TCP
          livenessProbe:
            httpGet:
              path: /metrics
              port: builder
            initialDelaySeconds: 5
            periodSeconds: 30
            timeoutSeconds: 5
          readinessProbe:
            httpGet:
              path: /metrics
              port: builder
            periodSeconds: 2
            timeoutSeconds: 5
          {{- include "kubefolio.resources" (list "100m 256Mi 2 1Gi" .Values.resources) | nindent 10 }}
          volumeMounts:
            - name: site
              mountPath: /srv/kubefolio
            - name: git
              mountPath: /git
              readOnly: {{ not .Values.git.writable }}
            - name: builder-tmp
              mountPath: /tmp
            {{- if $historyClaim }}
            - name: history
              mountPath: /history
            {{- end }}
            {{- include "kubefolio.sourceMounts" . | nindent 12 }}
            {{- end }}
        {{- if .Values.podMonitor.enabled }}
        - name: exporter
          image: {{ .Values.images.exporter }}
          {{- include "kubefolio.container" . | nindent 10 }}
          args:
            - --nginx.scrape-uri=http://127.0.0.1:8081/stub_status
          ports:
            - name: metrics
              containerPort: 9113
              protocol: TCP
          livenessProbe:
            tcpSocket:
              port: metrics
            initialDelaySeconds: 5
            periodSeconds: 30
          readinessProbe:
            tcpSocket:
              port: metrics
            periodSeconds: 2
          {{- include "kubefolio.resources" (list "5m 16Mi 100m 64Mi" dict) | nindent 10 }}
        {{- end }}
      volumes:
        - name: nginx
          configMap:
            name: {{ .Release.Name }}-nginx
        - name: nginx-tmp
          emptyDir:
            sizeLimit: 32Mi
        {{- if $live }}
        {{- range $name, $size := dict "site" "2Gi" "git" "2Gi" "builder-tmp" "2Gi" "git-tmp" "64Mi" }}
        - name: {{ $name }}
          emptyDir:
            sizeLimit: {{ $size }}
        {{- end }}
        {{- with $historyClaim }}
        - name: history
          persistentVolumeClaim:
            claimName: {{ . }}
        {{- end }}
        {{- include "kubefolio.sourceVolumes" . | nindent 8 }}
        {{- end }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "kubefolio.labels" . | nindent 4 }}
spec:
  selector:
    {{- include "kubefolio.selector" . | nindent 4 }}
  # A visitor stays with one replica where the addresses of visitors are seen: during a roll-out its pages stay whole.
  sessionAffinity: ClientIP
  ports:
    - name: http
      port: 80
      protocol: TCP
      targetPort: {{ $port }}
{{- /* A budget for pods that must share a node would block its drain. */}}
{{- if and (gt (int .Values.replicaCount) 1) (not $onOneNode) }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ .Release.Name }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "kubefolio.labels" . | nindent 4 }}
spec:
  minAvailable: 1
  {{- if $since127 }}
  unhealthyPodEvictionPolicy: AlwaysAllow
  {{- end }}
  selector:
    matchLabels:
      {{- include "kubefolio.selector" . | nindent 6 }}
{{- end }}
{{- end }}
