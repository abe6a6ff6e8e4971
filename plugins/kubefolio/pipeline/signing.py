"""Have the cluster sign `facts.json`. The signature is a generated file like any other, so every engine has it."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace

from kubefolio.collect.edition import Edition
from kubefolio.privacy.gate import SIGNATURE
from kubefolio.rendering.components.notice import Site
from kubefolio.rendering.pages.base import File
from kubefolio.sources.kubernetes.client import KubernetesSettings


def announce_signature(site: Site) -> Site:
    """Return the site as one that's signed: its pages say so, and the gate accepts the token."""
    return replace(site, exceptions=(*(site.exceptions or ()), SIGNATURE))


def sign_facts(files: Iterable[File], folder: str, edition: Edition, signer: KubernetesSettings) -> File:
    """Return the signature of the `facts.json` in a folder of the generated files.

    Raises:
        SourceError: the cluster doesn't sign, or its signature has a private address.
    """
    facts = next(file for file in files if file.path == f"{folder}facts.json")
    signature = edition.sign(signer, facts.content.encode())
    return File(f"{folder}facts.signature.json", signature.decode())
