# Applications with a known load. A busy loop uses all of its CPU limit, and dd keeps its block while sleep doesn't read.
apiVersion: v1
kind: Namespace
metadata: {name: twins}
---
# Two pods of two containers: 0.1 cores and 96 MiB in all.
apiVersion: apps/v1
kind: Deployment
metadata: {name: twins, namespace: twins}
spec:
  replicas: 2
  selector:
    matchLabels: {app: twins}
  template:
    metadata:
      labels: {app: twins}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: cpu
          image: localhost/busybox:1
          command: [sh, -c, "while true; do true; done"]
          resources:
            limits: {cpu: 50m}
        - name: memory
          image: localhost/busybox:1
          command: [sh, -c, "dd if=/dev/zero bs=48M count=1 | sleep 9999"]
---
apiVersion: v1
kind: Namespace
metadata: {name: rolled}
---
# 0.1 cores and 64 MiB. Its pod is replaced shortly before the reading.
apiVersion: apps/v1
kind: Deployment
metadata: {name: rolled, namespace: rolled}
spec:
  selector:
    matchLabels: {app: rolled}
  template:
    metadata:
      labels: {app: rolled}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: main
          image: localhost/busybox:1
          command: [sh, -c, "dd if=/dev/zero bs=64M count=1 | sleep 9999 & while true; do true; done"]
          resources:
            limits: {cpu: 100m}
---
apiVersion: v1
kind: Namespace
metadata: {name: stored, labels: {apply: first}}
---
# Idle, with 32 MiB of memory and a volume.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: stored, namespace: stored}
spec:
  selector:
    matchLabels: {app: stored}
  template:
    metadata:
      labels: {app: stored}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: main
          image: localhost/busybox:1
          command: [sh, -c, "dd if=/dev/zero bs=32M count=1 | sleep 9999"]
          volumeMounts:
            - {name: data, mountPath: /data}
      volumes:
        - name: data
          persistentVolumeClaim: {claimName: data}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data, namespace: stored, labels: {apply: first}}
spec:
  storageClassName: small
  volumeName: small
  accessModes: [ReadWriteOnce]
  resources:
    requests: {storage: 64Mi}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: small, labels: {apply: first}}
spec:
  storageClassName: small
  capacity: {storage: 64Mi}
  accessModes: [ReadWriteOnce]
  local: {path: /var/lib/small} # a file system of its own, with 24 MiB of data
  nodeAffinity:
    required:
      nodeSelectorTerms:
        - matchExpressions:
            - {key: kubernetes.io/hostname, operator: Exists}
