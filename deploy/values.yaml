# How your site runs: edit, commit and push. All values are in deploy/chart/values.yaml.
mode: live # built in the cluster, every 15 minutes
edition: public # whatever mkdocs.yml says
host: portfolio.example.net
image:
  repository: ghcr.io/example/portfolio-builder
  tag: latest
git:
  repository: https://github.com/example/portfolio

# How visitors get in: gateway, ingress or ingressRoute.
gateway:
  enabled: true
  name: public
  namespace: gateway

# Uptime, usage and outages.
# prometheus: http://prometheus-operated.monitoring.svc:9090
# podMonitor: {enabled: true}

# A volume keeps the site's history. For replicas on several nodes, it has to be ReadWriteMany.
persistence:
  enabled: false

replicaCount: 2
resourceQuota:
  enabled: true
