"""What software is to those that use it, by its ID in the catalogue."""

from collections.abc import Mapping

from kubefolio.model.dependencies.edges import Kind

_DATABASES = (
    "cassandra chroma clickhouse cockroachdb couchdb elasticsearch ferretdb influxdb mariadb milvus mongodb mysql "
    "neo4j opensearch patroni pgbouncer pgvector postgresql qdrant scylla surrealdb tidb timescaledb vitess yugabyte"
)
_CACHES = "dragonfly memcached redis valkey"
_DIRECTORIES = "freeipa glauth lldap openldap"

ROLES: Mapping[str, Kind] = {
    **dict.fromkeys(_DATABASES.split(), "database"),
    **dict.fromkeys(_CACHES.split(), "cache"),
    **dict.fromkeys(_DIRECTORIES.split(), "sign-in"),
}
IDENTITY_PROVIDERS = frozenset({"authelia", "authentik", "dex", "kanidm", "keycloak", "pocket-id", "zitadel"})
"""Their address alone doesn't show sign-in: dashboards and exporters call them, too."""
CONTROLLERS = {"argo-cd": "Argo CD", "flux": "Flux"}
FOUNDATION = ("cilium", "calico", "flannel", "coredns", "flux-operator", *CONTROLLERS)
"""What has to run before anything else can be deployed, in order."""
