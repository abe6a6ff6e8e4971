# Argo CD runs the site from this repository. Apply this file once; from then on, edit values.yaml and push:
#   kubectl apply -f deploy/application.yaml
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  name: portfolio
  namespace: argocd
  finalizers: [resources-finalizer.argocd.argoproj.io]
spec:
  project: portfolio
  source:
    repoURL: https://github.com/example/portfolio
    targetRevision: HEAD
    path: deploy/chart
    helm:
      valueFiles: [/deploy/values.yaml]
  destination:
    server: https://kubernetes.default.svc
    namespace: portfolio
  syncPolicy:
    automated: {prune: true, selfHeal: true}
    syncOptions: [CreateNamespace=true]
    managedNamespaceMetadata:
      labels:
        pod-security.kubernetes.io/enforce: restricted
---
# The site can't deploy anything outside its namespace, except the role that lets it read the cluster.
apiVersion: argoproj.io/v1alpha1
kind: AppProject
metadata:
  name: portfolio
  namespace: argocd
  # Keeps the project until the Application is gone: Argo CD needs it to delete the site.
  finalizers: [resources-finalizer.argocd.argoproj.io]
spec:
  sourceRepos: [https://github.com/example/portfolio]
  destinations:
    - {server: https://kubernetes.default.svc, namespace: portfolio}
  clusterResourceWhitelist:
    - {group: "", kind: Namespace}
    - {group: rbac.authorization.k8s.io, kind: ClusterRole}
    - {group: rbac.authorization.k8s.io, kind: ClusterRoleBinding}
  # Git never has a plain Secret. A SealedSecret or an ExternalSecret is fine.
  namespaceResourceBlacklist:
    - {group: "", kind: Secret}
