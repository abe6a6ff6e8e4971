deployNodeAgent: true
initContainers:
  - name: velero-plugin-for-aws
    image: docker.io/velero/velero-plugin-for-aws:v1.14.2
    volumeMounts:
      - {mountPath: /target, name: plugins}
credentials:
  existingSecret: velero-bucket
configuration:
  defaultVolumesToFsBackup: false
  backupStorageLocation:
    - name: offsite
      provider: aws
      bucket: homelab-backup
      config: {region: eu-example-1, s3ForcePathStyle: "true"}
schedules:
  nightly:
    schedule: 15 3 * * *
    template:
      ttl: 720h
      defaultVolumesToFsBackup: true
      includedNamespaces: [vaultwarden, immich, paperless-ngx, forgejo, authentik]
