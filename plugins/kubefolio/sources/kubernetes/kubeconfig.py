"""Find and merge kubeconfig files by kubectl's rules, which those of the Python client differ from."""

import os
from dataclasses import dataclass, field
from difflib import get_close_matches
from pathlib import Path
from typing import Any

import yaml

from kubefolio.support.frozen import frozen
from kubefolio.support.problems import SourceFailure

Entry = dict[str, Any]
"""The fields of a cluster, a user or a context."""

MALFORMED = (yaml.YAMLError, OSError, ValueError, TypeError, KeyError, AttributeError, RecursionError)
"""What a broken kubeconfig raises, here and in the client."""
FILE_FIELDS = frozenset({"certificate-authority", "client-certificate", "client-key", "tokenFile"})


class KubeconfigError(Exception):
    """The kubeconfig can't be used; the text says why and what to do, and has no credentials."""

    kind: SourceFailure = "failed"


class _UnknownContextError(KubeconfigError):
    kind = "unknown-context"


@frozen
class Context:
    """A cluster, and who connects to it."""

    cluster: Entry
    user: Entry


@dataclass
class Kubeconfig:
    """The entries of all files, by name. The first file that sets something wins."""

    current_context: str = ""
    contexts: dict[str, Entry] = field(default_factory=dict)
    clusters: dict[str, Entry] = field(default_factory=dict)
    users: dict[str, Entry] = field(default_factory=dict)

    def add_file(self, path: Path) -> None:
        """Add what earlier files haven't set."""
        document = yaml.load(path.read_bytes(), yaml.CSafeLoader) or {}
        self.current_context = self.current_context or str(document.get("current-context") or "")
        for section, entries in (("context", self.contexts), ("cluster", self.clusters), ("user", self.users)):
            for item in document.get(f"{section}s") or ():
                entry = _resolve_entry(item.get(section) or {}, path.absolute().parent)
                entries.setdefault(str(item["name"]), entry)

    def select(self, name: str | None) -> Context:
        """Return a context, by default the current one, or raise KubeconfigError."""
        name = name or self.current_context
        if not self.contexts:
            raise KubeconfigError("found no kubeconfig with a context. To list yours: kubectl config get-contexts")
        if not name:
            raise KubeconfigError("the kubeconfig has no current context. Choose one: kubectl config use-context")
        if name not in self.contexts:
            close = get_close_matches(name, self.contexts, 1)
            hint = f"Did you mean '{close[0]}'?" if close else f"It has: {', '.join(sorted(self.contexts))}"
            raise _UnknownContextError(f"the kubeconfig has no context {name}. {hint}")
        context = self.contexts[name]
        cluster = self.clusters.get(str(context.get("cluster")), {})
        if "server" not in cluster:
            raise KubeconfigError(f"the context {name} has no server. To see it: kubectl config view")
        user = self.users.get(str(context.get("user")), {})
        return Context(cluster, _with_token_of_file(user))

    def list_namespaces(self, name: str | None) -> set[str]:
        """Return the namespaces of all contexts that have the cluster and the user of this one."""
        chosen = self.contexts.get(name or self.current_context, {})
        namespaces = set()
        for context in self.contexts.values():
            is_same_login = all(context.get(key) == chosen.get(key) for key in ("cluster", "user"))
            if is_same_login and "namespace" in context:
                namespaces.add(str(context["namespace"]))
        return namespaces


def list_kubeconfig_files(file: str | None = None) -> list[str]:
    """Return this file, else those in `$KUBECONFIG`, else `~/.kube/config`."""
    names = file or os.environ.get("KUBECONFIG") or "~/.kube/config"
    return [name for name in names.split(os.pathsep) if name]


def read_kubeconfig(file: str | None = None) -> Kubeconfig:
    """Read this file, else kubectl's; absent and empty files add nothing."""
    kubeconfig = Kubeconfig()
    for name in list_kubeconfig_files(file):
        try:
            kubeconfig.add_file(Path(os.path.expanduser(name)))  # noqa: PTH111  # pathlib fails without a home
        except FileNotFoundError:
            continue
        except OSError as error:
            raise KubeconfigError(f"the kubeconfig {name} can't be read ({error.strerror})") from error
        except MALFORMED as error:
            raise KubeconfigError(f"the kubeconfig {name} is damaged. To see where: kubectl config view") from error
    return kubeconfig


def list_context_names(file: str | None = None) -> tuple[str, ...]:
    """Return the names of all contexts, the current one first; none if the kubeconfig can't be read."""
    try:
        kubeconfig = read_kubeconfig(file)
    except KubeconfigError:
        return ()
    return tuple(sorted(kubeconfig.contexts, key=lambda name: (name != kubeconfig.current_context, name)))


def _resolve_entry(written: Entry, folder: Path) -> Entry:
    """Drop empty fields, which count as unset, and resolve paths against the folder of the entry's own file."""
    entry = {key: value for key, value in written.items() if value not in (None, "")}
    for key in FILE_FIELDS & entry.keys():
        entry[key] = str(folder / entry[key])
    command = entry.get("exec", {}).get("command") or ""
    if os.sep in command:
        entry["exec"] = entry["exec"] | {"command": str(folder / command)}
    return entry


def _with_token_of_file(user: Entry) -> Entry:
    """Return a user with the token in its `tokenFile`; `token` only counts if that can't be read."""
    if "tokenFile" not in user:
        return user
    try:
        token = Path(user["tokenFile"]).read_text(encoding="utf-8").strip()
    except OSError as error:
        if "token" in user:
            return user
        raise KubeconfigError(f"the tokenFile {user['tokenFile']} can't be read ({error.strerror})") from error
    return user | {"token": token or user.get("token", "")}
