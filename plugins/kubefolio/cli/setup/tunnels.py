"""What `try` and `init` learn from cloudflared, and what they say about it."""

from __future__ import annotations

from typing import NamedTuple

from msgspec.structs import replace

from kubefolio.cli.terminal.output import ResultLine, working
from kubefolio.facts.factset import FactSet
from kubefolio.sources.kubernetes.client import KubernetesSettings, connect
from kubefolio.sources.kubernetes.tunnels import advise_service, ask, list_connectors, record_answers


class AskedTunnels(NamedTuple):
    """The result of asking a cluster's tunnels."""

    facts: FactSet
    """With the rules that they told."""
    urls: tuple[str, ...] = ()
    """For the `tunnels` option."""
    findings: tuple[ResultLine, ...] = ()


def ask_tunnels(facts: FactSet, kubernetes: KubernetesSettings | None, *, for_pod: bool = False) -> AskedTunnels:
    """Ask each cloudflared for its rules. `for_pod` says that a pod will do so later, which needs a Service."""
    connectors = list(list_connectors(facts))
    if kubernetes is None or kubernetes.dump or not connectors:
        return AskedTunnels(facts)
    with working("Asking the tunnel"):
        api = connect(kubernetes)
        answers = [ask(facts, connector, api) for connector in connectors]
    urls = []
    findings = []
    for connector, _, problem in answers:
        if problem:
            findings.append(ResultLine("warning", f"Found the tunnel {connector}, but can't read its rules: {problem}"))
            continue
        urls.append(connector.urls[0])
        findings.append(ResultLine("ok", f"Read the rules of the tunnel {connector}, through the API server"))
        if for_pod and not connector.services:
            text = f"Your site's pods need a Service to ask {connector}. Add this one to Git:"
            findings.append(ResultLine("warning", f"{text}\n{advise_service(connector)}"))
    return AskedTunnels(replace(facts, **record_answers(facts, answers)), tuple(urls), tuple(findings))
