"""Names of environments, in the order of promotion."""

import re
from collections.abc import Iterable

STAGES = (
    {"local", "sandbox", "dev", "devenv", "develop", "development"},
    {"test", "testing", "int", "integration", "qa", "nonprod"},
    {"uat", "acceptance", "stage", "staging", "stg", "preprod", "canary"},
    {"prod", "prd", "production", "live"},
)
"""In the order of promotion."""
PRODUCTION = len(STAGES) - 1
HOMES = frozenset({"clusters", "environments", "envs", "env", "overlays", "stages"})
"""Names of folders whose subfolders are environments, whatever those are called, as in `clusters/home`."""


def stage(name: str) -> int | None:
    """Return an environment's position in the order of promotion; None if its name doesn't tell."""
    words = re.split(r"[-_.\d]+", re.sub(r"\b(pre|non)[-_]prod", r"\1prod", name.lower()))
    return next((index for index, known in enumerate(STAGES) if known.intersection(words)), None)


def promotion(name: str) -> tuple[int, str]:
    rank = stage(name)
    return (PRODUCTION + 1 if rank is None else rank, name)


def production(names: Iterable[str]) -> str:
    """Return the environment for production; else the only one that's not a stage such as `test`."""
    stages = {name: stage(name) for name in names}
    candidates = [name for name, at in stages.items() if at == PRODUCTION]
    if not candidates and any(at is not None for at in stages.values()):
        candidates = [name for name, at in stages.items() if at is None]
    return candidates[0] if len(candidates) == 1 else ""
