"""The Kubernetes kind behind each field of `FactSet`, as pages name it."""

from kubefolio.integrations import INTEGRATIONS, KINDS

KIND_NAMES = {kind.field: f"{kind.name} ({kind.groups[-1]})" if "." in kind.groups[-1] else kind.name for kind in KINDS}
"""The kind for each `FactSet` field, with the API group if that has a dot: `Backup (velero.io)`."""
FAILURE_FIELDS = frozenset(
    field for tool in INTEGRATIONS for field in tool.failure_fields if field not in tool.backup_fields
)
"""The fields that only keep the failed objects of their kind."""
