"""Evidence that certificates are valid, and that secrets reach the cluster safely."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from markupsafe import Markup

from kubefolio.model.safeguards.credentials import (
    find_expiries,
    has_failed_certificate,
    judge_decryption,
    judge_encrypted_files,
    judge_safeguards,
    judge_sealed_secrets,
    list_declared_secrets,
    name_overdue_certificates,
    name_unready_certificates,
)
from kubefolio.rendering.components.encode import counted, format_day, sentence
from kubefolio.rendering.pages.base import PageData
from kubefolio.rendering.pages.checks.proof import Proof, link_coverage
from kubefolio.rendering.pages.parts import HeadedNote


def find_certificates(page_data: PageData) -> Proof | None:
    """Return how many certificates are valid."""
    valid = judge_safeguards(page_data.facts, "certificate")
    if not valid:
        return None
    share = link_coverage(valid)
    if valid.at:
        how = sentence(
            "{share} valid, next renewal {day}", share=share, day=format_day(valid.at, page_data.observed_at)
        )
    else:
        how = sentence("{share} valid", share=share)
    if page_data.facts.edition == "private":
        how = Markup(". ").join((how, *_describe_unissued(page_data), *_describe_expiries(page_data)))
    reason = counted("{count} isn't valid.", "{count} aren't valid.", valid.lacking)
    proof = Proof.of(valid, how, HeadedNote(sentence("Repair a certificate"), reason))
    return replace(proof, has_failed=not valid.covered and has_failed_certificate(page_data.facts))


def _describe_unissued(page_data: PageData) -> Iterator[Markup]:
    """Name the certificates that cert-manager doesn't issue or renew."""
    if unready := name_unready_certificates(page_data.facts):
        yield sentence("Not ready: {names}", names=", ".join(unready))
    if overdue := name_overdue_certificates(page_data.facts):
        yield sentence("Renewal overdue: {names}", names=", ".join(overdue))


def _describe_expiries(page_data: PageData) -> Iterator[Markup]:
    """Name the certificates that have expired, and the one that expires next."""
    now = page_data.observed_at
    expiries = find_expiries(page_data.facts)
    past = {(end, name) for end, name in expiries if now and end <= now}
    if past:
        end, name = max(past)
        yield sentence("{name} expired on {day}", name=name, day=format_day(end, now))
        if earlier := sorted(other for _, other in past if other != name):
            yield sentence("Also expired: {names}", names=", ".join(earlier))
    if coming := expiries - past:
        end, name = min(coming)
        yield sentence("Next to expire: {name}, on {day}", name=name, day=format_day(end, now))


def find_encrypted_secrets(page_data: PageData) -> Proof | None:
    """Return how many secrets in Git are encrypted, with SOPS or as SealedSecrets."""
    if files := judge_encrypted_files(page_data.facts):
        return Proof.of(files, sentence("{share} Secrets are known to be encrypted", share=link_coverage(files)))
    if sealed := find_sealed_secrets(page_data):
        return sealed
    if applied := judge_decryption(page_data.facts):
        how = sentence("{share} Kustomizations with decryption were applied", share=link_coverage(applied))
        return Proof.of(applied, how)
    return None


def find_sealed_secrets(page_data: PageData) -> Proof | None:
    """Return how many SealedSecrets were decrypted."""
    decrypted = judge_sealed_secrets(page_data.facts)
    if not decrypted:
        return None
    share = link_coverage(decrypted)
    if others := len(list_declared_secrets(page_data.facts)):
        how = sentence(
            "{share} decrypted in the cluster. Other Secrets in Git, not checked: {count}", share=share, count=others
        )
    else:
        how = sentence("{share} decrypted in the cluster", share=share)
    return Proof.of(decrypted, how)


def find_external_secrets(page_data: PageData) -> Proof | None:
    """Return how many secrets were fetched from a vault."""
    fetched = judge_safeguards(page_data.facts, "vault")
    if not fetched:
        return None
    return Proof.of(fetched, sentence("{share} fetched from their store", share=link_coverage(fetched)))
