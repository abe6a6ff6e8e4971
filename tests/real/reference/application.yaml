# Each application is dealt one variant of each topic. Objects are written as "Kind name: fields".
workload:
  - Deployment $name: {spec: {replicas: $replicas, selector: {matchLabels: &labels {app.kubernetes.io/instance: $name}}, template: &template {
      metadata: {labels: *labels},
      spec: &pod {
        imagePullSecrets: [{name: registry-login}],
        initContainers: [{name: prepare, image: "busybox:1.$number", $init_variables}],
        containers: [{
          name: main, image: "$image", resources: $resources, $variables, ports: [{name: web, containerPort: 8080}],
          volumeMounts: [{name: data, mountPath: /data/$name}, {name: keys, mountPath: /etc/keys}, {name: share, mountPath: /mnt/share}]}],
        volumes: [{name: data, persistentVolumeClaim: {claimName: $name-data}}, {name: keys, $keys}, {name: share, $share}]}}}}
  - DaemonSet $name:
      spec: {selector: {matchLabels: *labels}, template: *template}
      status: {desiredNumberScheduled: 2}
  - Pod $name: {spec: *pod, status: {phase: Running}}
  - Deployment $name: {spec: {selector: {matchLabels: *labels}, template: *template}}
    StatefulSet $name-cache:
      spec:
        replicas: 2
        selector: {matchLabels: *labels}
        template:
          metadata: {labels: *labels}
          spec: {containers: [{name: main, image: "valkey/valkey:8.$number", volumeMounts: [{name: state, mountPath: /state}]}]}
        volumeClaimTemplates:
          - metadata: {name: state}
            spec: &claim {accessModes: [ReadWriteOnce], storageClassName: fast, resources: {requests: {storage: 512Mi}}}
    PersistentVolumeClaim state-$name-cache-0: {spec: *claim}
    PersistentVolumeClaim state-$name-cache-1: {spec: *claim}
storage:
  - PersistentVolumeClaim $name-data:
      spec: {<<: *claim, volumeName: pv-$number}
      status: {phase: Bound, capacity: {storage: ${number}Gi}}
    PersistentVolume /pv-$number:
      spec: {accessModes: [ReadWriteOnce], storageClassName: fast, capacity: {storage: ${number}Gi}, claimRef: {namespace: $namespace, name: $name-data}, $storage}
service:
  - Service $name: {spec: &service {selector: *labels, clusterIP: 10.96.1.$number, ports: [{name: http, port: $port, targetPort: web}]}}
  - Service $name: {spec: {<<: *service, clusterIP: None, ports: [{name: http, port: $port}]}}
  - Service $name: {spec: {<<: *service, externalIPs: [192.168.6.$number]}}
  - Service $name: {spec: {<<: *service, type: NodePort, ports: [{name: http, port: $port, targetPort: 80, nodePort: $node_port}]}}
  - Service $name: {spec: *service}
    Service $name-dns:
      spec:
        type: LoadBalancer
        selector: *labels
        clusterIP: 10.96.11.$number
        loadBalancerIP: 192.168.99.99
        allocateLoadBalancerNodePorts: false
        ports: [{name: tcp, port: 53}, {name: udp, port: 53, protocol: UDP}]
      status: {loadBalancer: {ingress: [{ip: 192.168.8.$number}, {ip: "fd00:8::$number"}]}}
route:
  - Ingress $name:
      spec:
        ingressClassName: nginx
        tls: [{hosts: [$host], secretName: $name-tls}]
        rules:
          - host: $host
            http:
              paths:
                - &path {path: /, pathType: Prefix, backend: {service: {name: $name, port: {number: $port}}}}
                - {path: /api/v1, pathType: Exact, backend: {service: {name: $name, port: {name: http}}}}
      status: &served {loadBalancer: {ingress: [{ip: 192.168.9.10}]}}
    Certificate $name:
      spec: {secretName: $name-tls, commonName: $host, dnsNames: [$host, www.$host], issuerRef: {name: acme, kind: ClusterIssuer}}
      status: {notAfter: "2040-05-01T10:$minute:00Z", renewalTime: "2040-04-01T00:00:00Z"}
  - Ingress $name:
      spec: {ingressClassName: nginx, rules: [{host: lab.example, http: {paths: [{<<: *path, path: /$namespace/$name}]}}]}
      status: *served
  - HTTPRoute $name:
      spec:
        parentRefs: [{name: front, namespace: edge, sectionName: $listener}]
        hostnames: [$host, old-$host]
        rules:
          - backendRefs: &backends [{name: $name, port: $port}]
          - {matches: [{path: {type: PathPrefix, value: /admin}}], backendRefs: *backends}
      status: {parents: [{parentRef: {name: front, namespace: edge, sectionName: $listener}, conditions: [{type: Accepted, status: "True"}]}]}
  - IngressRoute $name:
      spec:
        tls: {secretName: $name-tls, options: {name: modern}}
        routes:
          - {kind: Rule, match: "Host(`$host`) && PathPrefix(`/ui`) || Host(`api.$host`) && Path(`/v2`)", services: *backends}
    Certificate $name-internal: {spec: {secretName: $name-tls, commonName: $host, ipAddresses: [192.168.5.$number], issuerRef: {name: own-ca}}}
secret:
  - SealedSecret $name-env: {spec: {template: {metadata: {name: shared}}}}
  - ExternalSecret $name-env: {spec: {}}
  - ExternalSecret $name-vault: {spec: {target: {name: $name-keys}}}
  - ExternalSecret $name-keys: {spec: {target: {creationPolicy: Merge}}}
job:
  - CronJob $name-tidy:
      spec: &job
        schedule: "$cron"
        jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: tidy, image: "alpine:3.$number", envFrom: [{secretRef: {name: $name-env}}]}]}}}}
      status: {lastScheduleTime: "2025-03-02T00:00:00Z", lastSuccessfulTime: "2025-03-01T04:$minute:00Z"}
  - CronJob $name-tidy: {spec: {<<: *job, timeZone: Europe/Madrid, suspend: true}, status: {lastScheduleTime: "2025-03-02T00:00:00Z"}}
backup:
  - {}
  - ReplicationSource $name-copy:
      spec: {sourcePVC: $name-data, trigger: {schedule: "$cron"}, restic: {pruneIntervalDays: 9, retain: {daily: 6, weekly: 4}}}
      status: {lastSyncTime: "2025-03-01T05:$minute:00Z"}
  - Cluster $name-db: {spec: {instances: 2, backup: {retentionPolicy: $retention, barmanObjectStore: {destinationPath: "s3://backups"}}}}
    ScheduledBackup $name-db: {spec: {schedule: "$cron_with_seconds", cluster: {name: $name-db}}, status: {lastScheduleTime: "2025-03-02T00:00:00Z"}}
    Pod $name-db-1: &instance
      metadata:
        labels: {<<: *labels, cnpg.io/cluster: $name-db}
        ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: $name-db, controller: true}]
      spec: {containers: [{name: postgres, image: "ghcr.io/cloudnative-pg/postgresql:17.$number", envFrom: [{secretRef: {name: $name-db-app}}]}]}
      status: {phase: Running}
    Pod $name-db-2: *instance
