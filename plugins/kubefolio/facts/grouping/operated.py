"""The objects for which an operator runs a program."""

from typing import NamedTuple

from kubefolio.facts.dependencies import Store


class Operated(NamedTuple):
    """What an operator makes of an object. Paths are below `spec`; in names, `{}` is the object's."""

    image: str
    """Its default image, without a tag."""
    version: str = ""
    """Where the version is, if the object names no tag."""
    services: tuple[str, ...] = ("{}",)
    store: Store = ""
    replicas: str = "replicas"


_POSTGRES = Operated(
    "cloudnative-pg/postgresql",
    "imageCatalogRef.major",
    ("{}-rw", "{}-ro", "{}-r"),
    store="database",
    replicas="instances",
)
_REDIS = Operated("redis", store="cache", replicas="clusterSize")
_VICTORIA = "operator.victoriametrics.com"

OPERATED = {
    ("postgresql.cnpg.io", "Cluster"): _POSTGRES,
    ("postgresql.k8s.enterprisedb.io", "Cluster"): _POSTGRES,
    ("acid.zalan.do", "postgresql"): Operated(
        "postgres", "postgresql.version", ("{}", "{}-repl", "{}-pooler"), store="database", replicas="numberOfInstances"
    ),
    ("postgres-operator.crunchydata.com", "PostgresCluster"): Operated(
        "postgres", "postgresVersion", ("{}-primary", "{}-replicas", "{}-pgbouncer"), store="database"
    ),
    ("k8s.mariadb.com", "MariaDB"): Operated(
        "mariadb", services=("{}", "{}-primary", "{}-secondary"), store="database"
    ),
    ("mysql.oracle.com", "InnoDBCluster"): Operated("mysql", "version", store="database", replicas="instances"),
    ("mongodbcommunity.mongodb.com", "MongoDBCommunity"): Operated(
        "mongo", "version", services=("{}-svc",), store="database", replicas="members"
    ),
    ("dragonflydb.io", "Dragonfly"): Operated("dragonflydb/dragonfly", store="cache"),
    ("redis.redis.opstreelabs.in", "Redis"): _REDIS,
    ("redis.redis.opstreelabs.in", "RedisReplication"): _REDIS,
    ("rabbitmq.com", "RabbitmqCluster"): Operated("rabbitmq"),
    ("kafka.strimzi.io", "Kafka"): Operated("apache/kafka", "kafka.version", ("{}-kafka-bootstrap",)),
    ("cluster.redpanda.com", "Redpanda"): Operated("redpandadata/redpanda", "clusterSpec.image.tag"),
    ("clickhouse.com", "ClickHouseCluster"): Operated(
        "clickhouse/clickhouse-server",
        "containerTemplate.image.tag",
        ("{}-clickhouse-headless", "{}-clickhouse"),
        store="database",
    ),
    ("clickhouse.com", "KeeperCluster"): Operated(
        "clickhouse/clickhouse-keeper", "containerTemplate.image.tag", ("{}-keeper-headless",), store="database"
    ),
    ("apps.emqx.io", "EMQX"): Operated("emqx/emqx", services=("{}-listeners", "{}-dashboard")),
    ("elasticsearch.k8s.elastic.co", "Elasticsearch"): Operated("elasticsearch", "version", services=("{}-es-http",)),
    ("kibana.k8s.elastic.co", "Kibana"): Operated("kibana/kibana", "version", services=("{}-kb-http",)),
    ("minio.min.io", "Tenant"): Operated("minio/minio", services=("minio", "{}-hl", "{}-console")),
    ("k8s.keycloak.org", "Keycloak"): Operated("keycloak/keycloak", services=("{}-service",)),
    ("kaniop.rs", "Kanidm"): Operated("kanidm/server"),
    ("argoproj.io", "ArgoCD"): Operated("argoproj/argocd", "version", ("{}-server",)),
    ("awx.ansible.com", "AWX"): Operated("ansible/awx", "image_version", ("{}-service",)),
    ("grafana.integreatly.org", "Grafana"): Operated("grafana/grafana", "version", services=("{}-service",)),
    ("integreatly.org", "Grafana"): Operated("grafana/grafana", services=("grafana-service",)),
    ("monitoring.coreos.com", "Prometheus"): Operated(
        "prometheus/prometheus", "version", services=("prometheus-operated", "prometheus-{}")
    ),
    ("monitoring.coreos.com", "Alertmanager"): Operated(
        "prometheus/alertmanager", "version", services=("alertmanager-operated", "alertmanager-{}")
    ),
    ("opentelemetry.io", "OpenTelemetryCollector"): Operated("opentelemetry-collector", services=("{}-collector",)),
    (_VICTORIA, "VMSingle"): Operated("victoriametrics/victoria-metrics", "image.tag", ("vmsingle-{}",)),
    (_VICTORIA, "VLSingle"): Operated("victoriametrics/victoria-logs", "image.tag", ("vlsingle-{}",)),
}
"""By API group and kind."""
