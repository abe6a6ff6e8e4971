"""The files that publish an existing site, and the packages that they install."""

import re
from collections.abc import Iterator
from pathlib import Path

PIPELINES = (
    "*Dockerfile*",
    "Containerfile",
    ".*/workflows/*.y*ml",
    ".gitlab-ci.yml",
    ".circleci/config.yml",
    ".drone.yml",
    ".woodpecker.y*ml",
    ".woodpecker/*.y*ml",
    ".readthedocs.y*ml",
    "*-pipelines.yml",
    "Jenkinsfile",
    "netlify.toml",
    "vercel.json",
)
_INSTALL = re.compile(r"\bpip3? install ([^\n&|;]*)")
_COMMENT = re.compile(r"(?m)(?:^|\s)#.*")
_OWN_INDEX = re.compile(r"(?i)index[-_]url|uv_\w*index|find[-_]links")
_FLAGS = frozenset(("-U", "--upgrade", "-q", "--quiet", "--user", "--system", "--no-cache-dir"))
"""Options that leave no doubt that every other word is a package of the public index."""


def list_pip_installs(folder: Path) -> Iterator[str]:
    """Yield what the pipelines in a folder name after `pip install`, unless it may come from an index of their own."""
    for pattern in PIPELINES:
        for file in filter(Path.is_file, sorted(folder.glob(pattern))):
            text = _COMMENT.sub("", file.read_text("utf-8-sig", errors="replace")).replace("\\\n", " ")
            if _OWN_INDEX.search(text):
                continue
            for arguments in _INSTALL.findall(text):
                words = [word.strip("\"'") for word in arguments.split() if word not in _FLAGS]
                if not any(word.startswith("-") for word in words):
                    yield from words
