"""The folder that outlives a pod, and that the old and the new pod share during a roll-out."""

import os
from pathlib import Path


def find_volume() -> Path | None:
    """Return the folder for the last site and the last data; None if the pod has no volume."""
    folder = os.environ.get("KUBEFOLIO_VOLUME")
    return Path(folder) if folder else None
