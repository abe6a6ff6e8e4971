"""Ask Git where a site's repository is, and name its image."""

from __future__ import annotations

import os
import re
import shlex
from pathlib import Path
from urllib.parse import urlsplit

from kubefolio.facts.urls import split_git_url
from kubefolio.support.frozen import frozen
from kubefolio.support.programs import run

REGISTRIES = {"github.com": "ghcr.io", "gitlab.com": "registry.gitlab.com"}
"""Container registry of each code host; others, such as Forgejo, use their own host."""
_SSH_HOST = re.compile(r"(?:ssh\.|altssh\.)?(github\.com|gitlab\.com)(?:[-_][\w-]+)?")
"""A code host's name for SSH on port 443, or the usual alias for a second account."""
_DOMAIN = re.compile(r".+\.[a-z]+")


@frozen
class SiteRepository:
    """The Git repository of a site."""

    url: str
    """What Argo CD and git-sync clone; empty without a remote."""
    folder: str = "."
    """The site's folder, from the repository's root."""
    is_gitlab: bool = False

    @property
    def root(self) -> Path:
        """Return the repository's root, from the site's folder."""
        return Path(*(".." for _ in Path(self.folder).parts))

    @property
    def has_web_address(self) -> bool:
        """Return whether a cluster can clone it: it has a remote that isn't a folder or an SSH alias."""
        return self.url.startswith(("https://", "http://"))

    @property
    def slug(self) -> str:
        """Return what tells the site from others in the repository; empty at its root."""
        return to_slug(self.folder)

    @property
    def has_unknown_registry(self) -> bool:
        """Return whether it's on a self-managed GitLab, whose registry can be at any host and port."""
        return self.is_gitlab and urlsplit(self.url).hostname not in REGISTRIES

    def locate(self, path: str) -> str:
        """Return a path of the site from the repository's root, where Argo CD and CI begin."""
        return Path(os.path.normpath(Path(self.folder, path))).as_posix()


def find_repository() -> SiteRepository:
    """Return the repository of the site in this folder."""
    remote = run("git", "remote", "get-url", "origin")
    url = to_https(remote)
    host = urlsplit(url).hostname or ""
    root = Path(run("git", "rev-parse", "--show-cdup"))
    is_elsewhere = host not in ("", "github.com")
    is_gitlab = is_elsewhere and ("gitlab" in host or (root / ".gitlab-ci.yml").exists())
    if is_gitlab or (is_elsewhere and remote.endswith(".git")):
        url += ".git"  # GitLab redirects to this, and Argo CD doesn't follow
    return SiteRepository(url, run("git", "rev-parse", "--show-prefix").rstrip("/") or ".", is_gitlab)


def to_slug(text: str) -> str:
    """Return a text in lower-case letters, digits and hyphens."""
    return re.sub(r"[^a-z0-9]+", "-", text.lower()).strip("-")


def name_image(repository: str) -> str:
    """Return the name of the image that CI pushes for a repository."""
    parts = urlsplit(to_https(repository))
    registry = REGISTRIES.get(parts.hostname or "", parts.netloc)
    return f"{registry}{parts.path}".lower()


def find_remote(folder: Path) -> str:
    """Return the HTTPS URL of a folder's Git remote; empty if it has none."""
    return to_https(run("git", "-C", str(folder), "remote", "get-url", "origin"))


def to_https(remote: str) -> str:
    """Return a Git URL without SSH and credentials: `git@host:me/site.git` is `https://host/me/site`.

    It stays an SSH URL if its host is an alias that stands for no domain.
    """
    url = split_git_url(remote)
    ssh = re.fullmatch(r"(\w[\w.-]*)(?::\d+)?", url.netloc) if url.scheme == "ssh" else None
    if ssh and (host := _find_web_host(ssh[1].lower())):
        return f"https://{host}{url.path}"
    return url.geturl()


def _find_web_host(alias: str) -> str:
    """Return the domain that a host of SSH stands for; empty if there's none."""
    if code_host := _SSH_HOST.fullmatch(alias):
        return code_host[1]
    ssh = shlex.split(os.environ.get("GIT_SSH_COMMAND") or "ssh")
    configured = re.search(r"^hostname (\S+)", run(*ssh, "-G", alias), re.MULTILINE)  # doesn't connect
    host = configured[1] if configured else alias
    if code_host := _SSH_HOST.fullmatch(host):
        return code_host[1]
    return next(filter(_DOMAIN.fullmatch, (alias, host)), "")
