"""Words for numbers and measures, in English and Spanish, by which claims are found in prose."""

import re

NOUNS: tuple[tuple[str, str], ...] = (
    (r"control[- ]plane nodes?|control[- ]planes?|nodos? de control|planos? de control", "nodes.control_plane"),
    (r"worker nodes?|workers?|nodos? de trabajo|nodos? trabajadores?", "nodes.workers"),
    (r"etcd members?|members? of etcd|miembros? de etcd", "etcd.members"),
    (r"nodes?|nodos?|machines|máquinas|servers|servidores", "nodes.total"),
    (r"applicationsets?", "application_sets.total"),
    (r"applications?|apps?|services?|aplicaci(?:ón|ones)|servicios?", "applications.total"),
    (r"pods?", "pods.total"),
    (r"namespaces?|espacios? de nombres", "namespaces.total"),
    (r"workloads?|cargas de trabajo", "workloads.total"),
    (r"deployments?|despliegues", "workloads.deployments"),
    (r"statefulsets?", "workloads.stateful_sets"),
    (r"daemonsets?", "workloads.daemon_sets"),
    (r"cronjobs?", "workloads.cron_jobs"),
    (r"network policies|políticas de red", "network_policies.total"),
    (r"volume claims?", "storage.claims"),
    (r"volumes|volúmenes", "storage.volumes"),
    (r"ingress(?:es)?|(?:http)?routes?|rutas?", "routes.total"),
    (r"host names?|hostnames?|nombres de host", "routes.hosts"),
    (r"crds?|custom resource definitions?", "crds.total"),
    (r"manifests?|manifiestos?", "git.documents"),
    (r"(?:hardware |cpu )?(?:threads?|cores?)|v?cpus?|hilos?|núcleos?", "cpu.capacity"),
    (r"(?:configuration )?drift|deriva", "applications.out_of_sync"),
    (r"containers?|contenedores|certificates?|certificados?|dashboards?|clusters?|clústeres", ""),
    (r"(?:successful )?intrusions?|breaches|intrusiones(?: exitosas)?|manual changes?|cambios manuales", ""),
)
"""Patterns for things that are counted, and their measures; the first match counts."""

AMOUNTS: tuple[tuple[str, str], ...] = (
    (r"ram|memory|memoria", "memory.capacity"),
    (r"storage|disks?|almacenamiento|discos?|ssd|nvme", ""),  # volume claims don't show the size of disks
)

SHARES: tuple[tuple[str, str], ...] = (
    (
        r"api[^.]{0,60}(?:availab|uptime|disponib)|(?:availab|uptime|disponib)\w*[^.]{0,60}\bapi\b",
        "api.availability.30d",
    ),
    (r"uptime|availab\w*|disponib\w*|probes?|sondas?|slo\b", "probes.availability.30d"),
    (r"gitops|git\b", "gitops.share"),
    (r"cpu", "cpu.usage"),
    (r"memory|memoria|ram\b", "memory.usage"),
    (r"disks?\b|disco", "disk.usage"),
)
"""Patterns for percentages, and their measures."""

PRODUCTS: tuple[tuple[str, str], ...] = (
    (r"talos(?: linux)?|ubuntu|debian|flatcar|fedora(?: coreos)?|bottlerocket", "nodes.os"),
    (r"kubernetes|k8s", "cluster.version"),
    (r"k3s|rke2|kubelet", "nodes.kubelet"),
    (r"containerd|cri-o", "nodes.container_runtime"),
    (r"argo ?cd", "argocd.version"),
    (r"flux", "flux.version"),
    (r"linux|kernel|núcleo", "nodes.kernel"),
    (
        r"cilium|istio(?: ambient)?|longhorn|prometheus|grafana|loki|tempo|crowdsec|authentik|helm|etcd",
        "",
    ),
    (r"nginx|traefik|cert-manager|velero|kyverno|coredns|envoy|metallb|external-secrets|mkdocs|ollama|postgresql", ""),
)
"""Patterns for software, and the measures with its version."""

# fmt: off
NUMBERS = {
    "zero": 0, "no": 0, "two": 2, "three": 3, "four": 4, "five": 5, "six": 6, "seven": 7, "eight": 8, "nine": 9,
    "ten": 10, "eleven": 11, "twelve": 12, "fifteen": 15, "twenty": 20, "thirty": 30, "forty": 40, "fifty": 50,
    "sixty": 60, "hundred": 100, "cero": 0, "dos": 2, "tres": 3, "cuatro": 4, "cinco": 5, "seis": 6, "siete": 7,
    "ocho": 8, "nueve": 9, "diez": 10, "doce": 12, "quince": 15, "veinte": 20, "treinta": 30, "cuarenta": 40,
    "cincuenta": 50, "sesenta": 60, "cien": 100,
}
# fmt: on
"""Without `once`, eleven in Spanish, which is a common word in English."""

AT_LEAST = r"over|more than|at least|above|minimum of|más de|al menos|mínimo de|por encima de"
AT_MOST = r"up to|at most|fewer than|less than|under|below|hasta|menos de|como mucho|(?:por )?debajo de(?:l)?"
EXCLUSIVE = r"over|more than|above|más de|por encima de|fewer than|less than|under|below|menos de|.*debajo del?"
"""Those of them that leave out the number itself."""
ABOUT = r"about|around|some|nearly|unos|unas|cerca de"

_LITTLE = "the|of|and|or|to|in|on|for|with|a|an|is|are|per|each|at|from|by|that|than|which"
FILLER = rf"(?!(?:{_LITTLE})\b)[a-z][a-z-]*(?:less|ous|[^\Ws])"
"""An adjective between a number and its noun."""

NEUTRAL = (
    r"bare[- ]metal|physical|small|mini|tiny|identical|kubernetes|self-hosted|production(?:-grade)?|different|total"
    r"|(?:gitops-)?managed"
)
"""Adjectives that don't pick some out of all, as `stateful` does."""
_RUNNING = r"running|healthy|ready|online|funcionando|corriendo|ejecutándose|en ejecución|activ[oa]s"
_MANAGED = r"(?:managed|gestionad[oa]s)(?!\s+(?:manual|a mano|(?:by|with|via|con|por)\s+(?!argo|flux|git)))"
NO_MORE = r"(?![\s*(\[]+(?!(?:and|y)\b)\w)"
"""After a state: no words follow that say more than its measure, as in `backed up off-site` or `running as root`."""
PARTS = (
    ("nodes.total", r"quorum|quórum|(?:de )?etcd", "etcd.members"),
    ("nodes.total", r"(?:ha |highly available )?control[- ]plane|master", "nodes.control_plane"),
    ("nodes.total", r"ready|healthy|online|listos", "nodes.ready"),
    ("applications.total", _MANAGED, "applications.total"),
    ("applications.total", _RUNNING, "applications.healthy"),
    ("applications.total", r"public|públic[oa]s|(?:open|exposed) to the internet", "applications.internet"),
    ("pods.total", r"running|corriendo|en ejecución", "pods.running"),
    ("workloads.total", _RUNNING, "workloads.available"),
    ("storage.volumes", rf"(?:backed[- ]up|respaldados){NO_MORE}", "storage.backed_up"),
)
"""A total, words that name a part of it, and the measure of that part."""
BY_GITOPS = (
    r"(?:deployed|managed|desplegad[oa]s|gestionad[oa]s)\s+(?:by|with|via|through|from|con|por)"
    r"\s+(?:argo ?cd|flux|gitops|git)"
)
EVERY = r"(?:all|every|each|tod[oa]s)(?:\s+of)?(?:\s+(?:my|our|the|mis|l[oa]s))?"
NOT_EVERY = r"not|almost|nearly|except|but|apart from|no|casi|excepto|salvo|menos"
LINKING = r"that|which|are|is|all|que|están|son"
NARROWING = (
    r"behind|without|exposed|backed|protected|encrypted|replicated|monitored|managed|use|have|fail\w*|down|went"
    r"|detrás|sin|respaldad\w+|expuest\w+|protegid\w+|cifrad\w+|gestionad\w+|usan|tienen|caíd\w+"
)
"""Words after a noun that say more than a total can test."""
EACH = r"each|every|per|apiece|cada|por nodo"
IN_ALL = r"total|in all|together|junt[oa]s|combined|cl[uú]ster"
CHANGE = r"reduc\w+|redujo|cut|saved?|grew|fell|increased?|improved?|ahorr\w+|aument\w+"
LONG_TIME = r"years?|yearly|ann?ual|months|quarter|since|20\d\d|(?:3[2-9]|[4-9]\d|\d{3}) d[aí][ya]s|años?|meses|desde"
"""More than the 30 days for which availability is measured."""

THRESHOLD = r"thresholds?|alerts?|alarms?|warn(?:s|ing)|exceeds?|limits?|umbral(?:es)?|alertas?|supera\w*|límites?"
EXAMPLE = r"examples?|e\.g|for instance|suppose|imagine|assum\w+|ejemplos?|p\. ?ej|supon\w+"
REQUIREMENT = (
    r"requirements?|prerequisites?|(?:pre)?r?requisitos?|troubleshooting|plans?|planned|future|futuro|changelog"
)
"""Titles of sections that say how things should be, or were."""
UNREAL = (
    r"if|when|unless|until|si|cuando"
    r"|you|your|needs?|requires?|required|recommend\w*|must|should|necesit\w+|requier\w+|recom[ie]\w+|deb[eo]\w*"
    r"|would|\w+['\u2019]d|could|will|plan(?:ning)? to|wants?|quiero|tendr\w+"
    r"|used to|(?:started|began) (?:out )?with|previously|had|tenía\w*|antes|empe[cz]\w+ con"
    r"|add(?:ed|ing)?|(?:upgrade|update)d? (?:to|from)|creates?|scales?|añadi\w+"
)
"""Words before a number that is a condition, advice, a plan, the past or a change."""
OTHER_SYSTEM = (
    r"databases?|bases? de datos|postgres\w*|cnpg|cloudnative-?pg|mysql|mariadb|galera|mongo\w*|redis|valkey|cassandra"
    r"|cockroach\w*|clickhouse|elasticsearch|opensearch|kafka|zookeeper|rabbitmq|nats|minio|ceph|vault|consul|proxmox"
    r"|swarm|guests?|hypervisors?|staging|nas|dns|replicas?|réplicas?"
)
"""What has nodes, pods or an uptime of its own."""
CLUSTER = r"kubernetes|k8s|k3s|rke2|talos"
LATER = r"later|eventually|some ?day|soon|más adelante|algún día|pronto"
SHARE_NAME = r"(?:of |de )?(?:uptime|availability|disponibilidad|gitops)"

SURVIVES = r"tolerat\w+|tolerant|surviv\w+|withstands?|resilient|can lose|toleran?|sobreviven?|soportan?|aguantan?"
LOSS = r"the|any|a|single|loss|losing|failure|outage|of|to|up|al|el|la|caída|pérdida|fallos?|de|un|one|solo|único"
"""What stands between that verb and `node`."""
NEGATION = r"not|never|cannot|\w+n['\u2019]t|no|nunca"
NOBODY = r"nothing|none|neither|nada|ning[uú]n[oa]?"
RUNS = r"(?:runs?|running)(?: on)?|ejecuta"
REPLACES = r"replac(?:e[sd]?|ing)|without|sin|(?:reemplaza|sustituye)(?: a)?"
"""Before `kube-proxy`, these say that it doesn't run. Other software may be replaced in one place only."""
AFTER_NAME = r"and|with|on|for|as|y|con|en|para|como|por"
CONTROL_PLANE = r"etcd|quorum|quórum|control[- ]planes?|planos? de control"
PART_OF_CLUSTER = r"volumes?|storage|data|databases?|longhorn|ceph|postgres\w*|workers?|volúmenes|almacenamiento|datos"
WORKLOADS = r"apps?|applications?|services?|workloads?|aplicaci\w+|servicios?"


def pattern_of(rows: tuple[tuple[str, str], ...]) -> str:
    return "|".join(f"(?:{words})" for words, _ in rows)


def measure_of(rows: tuple[tuple[str, str], ...], text: str) -> str:
    return next((measure for words, measure in rows if re.search(rf"\b(?:{words})", text, re.IGNORECASE)), "")
