# yaml-language-server: $schema=.schemas/claims.json
# What your pages say about the cluster. It's checked whenever the site is built. In a page, link to a claim:
#   It runs [30+ applications](claim:applications).
#
# - id: applications
#   says: 30+ applications
#   measure: applications.healthy
#   expect: ">= 30"
# - id: backups
#   says: every volume is backed up
#   measure: storage.backed_up/storage.volumes
#   expect: all
