# What the site finds in the cluster: a Git server, a class of volumes with one volume, and Argo CD's kind.
apiVersion: v1
kind: Namespace
metadata: {name: forge}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: git, namespace: forge}
spec:
  selector:
    matchLabels: {app: git}
  template:
    metadata:
      labels: {app: git}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: git
          image: localhost/busybox:1
          command: [httpd, -f, -h, /repositories] # Git's dumb protocol only needs files
          volumeMounts:
            - {name: repositories, mountPath: /repositories}
      volumes:
        - name: repositories
          hostPath: {path: /var/lib/repositories}
---
apiVersion: v1
kind: Service
metadata: {name: git, namespace: forge}
spec:
  clusterIP: 10.96.0.80
  selector: {app: git}
  ports:
    - port: 80
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: disk
  annotations: {storageclass.kubernetes.io/is-default-class: "true"}
provisioner: example.net/by-hand
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: disk}
spec:
  storageClassName: disk
  capacity: {storage: 10Gi}
  accessModes: [ReadWriteOnce]
  local: {path: /var/lib/disk} # unlike a hostPath, it honours fsGroup
  nodeAffinity:
    required:
      nodeSelectorTerms:
        - matchExpressions:
            - {key: kubernetes.io/hostname, operator: Exists}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: applications.argoproj.io}
spec:
  group: argoproj.io
  scope: Namespaced
  names: {kind: Application, plural: applications}
  versions:
    - name: v1alpha1
      served: true
      storage: true
      schema:
        openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}
