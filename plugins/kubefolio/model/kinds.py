"""What Kubernetes calls the lists that are read."""

from kubefolio.integrations import KINDS

KIND_NAMES = {kind.field: f"{kind.name} ({kind.groups[-1]})" if "." in kind.groups[-1] else kind.name for kind in KINDS}
"""Field of the facts → its kind, with the API group: several tools have a Backup."""
