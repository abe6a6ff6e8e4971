"""Find the namespaces to look in, for an account that may not list everything in the cluster."""

import json
import re
from base64 import urlsafe_b64decode
from collections.abc import Mapping
from concurrent.futures import Executor
from contextlib import suppress
from functools import partial
from http import HTTPStatus
from typing import Any

from kubefolio.facts.base import Reading
from kubefolio.facts.merge import seen
from kubefolio.sources.http import FetchError, ServerConnection
from kubefolio.sources.kubernetes.client import NAMESPACE_PATTERN, KubernetesSettings
from kubefolio.sources.kubernetes.kubeconfig import KubeconfigError, read_kubeconfig

SERVICE_ACCOUNT = re.compile(r"system:serviceaccount:([^:]+):")
WORKLOAD_PATHS = ("/api/v1/namespaces/{}/pods", "/apis/apps/v1/namespaces/{}/deployments")


def find_namespaces(
    connection: ServerConnection, settings: KubernetesSettings, readings: Mapping[str, Reading[Any]], pool: Executor
) -> list[str]:
    """Return the namespaces in which to ask again for what the cluster-wide `readings` were denied.

    Kubernetes can't say where an account has rights, so each namespace that we know of is tried.
    """
    if settings.fallback_namespaces:
        return sorted(set(settings.fallback_namespaces))
    if not (readings["pods"].is_forbidden and readings["deployments"].is_forbidden):
        return []
    names = {"default", _namespace_of_account(connection.headers)}
    names.update(namespace.name for namespace in seen(readings["namespaces"]))
    with suppress(KubeconfigError):  # a pod needs none
        names |= read_kubeconfig(settings.kubeconfig).list_namespaces(settings.context)
    candidates = sorted(name for name in names if re.fullmatch(NAMESPACE_PATTERN, name))
    denials = pool.map(partial(_denies_workloads, connection), candidates)
    return [name for name, is_denied in zip(candidates, denials, strict=True) if not is_denied]


def _denies_workloads(connection: ServerConnection, namespace: str) -> bool:
    """Return whether RBAC denies pods and Deployments; other errors are reported when the namespace is read."""
    for path in WORKLOAD_PATHS:
        try:
            connection.get(f"{path.format(namespace)}?limit=1")
        except FetchError as error:
            if error.status == HTTPStatus.FORBIDDEN:
                continue
        return False
    return True


def _namespace_of_account(headers: Mapping[str, str]) -> str:
    """Return the namespace of the service account that we connect as; empty for other users."""
    user = headers.get("Impersonate-User") or _subject_of(headers.get("Authorization", ""))
    account = SERVICE_ACCOUNT.match(user)
    return account[1] if account else ""


def _subject_of(token: str) -> str:
    """Return the subject of a JSON Web Token; empty for other tokens."""
    try:
        claims = json.loads(urlsafe_b64decode(token.split(".")[1] + "=="))
        return str(claims["sub"])
    except LookupError, TypeError, ValueError:
        return ""
