"""Settings of the GitOps source."""

import msgspec

from kubefolio.sources.gitops.files.budget import MAX_EXTRA_WORK, MAX_RENDER_S
from kubefolio.sources.options import Count, Seconds, Text


class GitopsSettings(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """Which repository to read, and how much of it."""

    url: Text
    """Git URL (https, ssh, git or file), or a local folder with or without `.git`."""
    ref: Text | None = None
    """Branch, tag or commit. None: the default branch of a URL, the current files of a folder."""
    token_file: str | None = None
    """File with an access token, for https."""
    token_env: str | None = None
    """Environment variable with an access token."""
    path: str | None = None
    """Entry point: only what can be reached from there is deployed. None: find the roots."""
    applied_by_hand: tuple[Text, ...] | None = None
    """Folders or files that are deployed although no entry point leads there. None: `init` hasn't asked yet."""
    environment: Text | None = None
    """Environment to show. None: production, or what all environments have in common."""
    environments: tuple[Text, ...] = ()
    """Environments to compare, in the order of promotion. Empty: all of them."""
    team: str = ""
    """Annotation or label with an application's team; comes before the usual ones."""
    timeout_s: Seconds = 120.0
    """Time limit for fetching, for pulling a chart, and for all failing pulls together."""
    max_bytes: Count = 1_000_000_000
    """Size limit for a fetched repository."""
    max_files: Count = 50_000
    """Limit for YAML and JSON files."""
    pull_charts: bool = False
    """Let the `helm` on the PATH pull and render remote charts. It contacts the servers that the repository names."""
    chart_timeout_s: Seconds = 60.0
    """Time limit for pulling one chart, and for rendering it."""
    max_render_s: Seconds = MAX_RENDER_S
    """CPU seconds for Helm to render one release."""
    max_work: Count = MAX_EXTRA_WORK
    """Limit for rendering all applications, beyond the minimum that each one gets."""


def is_git_url(source: str) -> bool:
    """Return whether a repository is named by a URL, and not by a path."""
    return "://" in source or is_scp_like(source)


def is_scp_like(url: str) -> bool:
    """Return whether a URL has Git's short SSH form, `user@host:path`."""
    head, colon, _ = url.partition(":")
    is_host = "/" not in head and "\\" not in head and len(head) > 1
    return bool(colon) and is_host
