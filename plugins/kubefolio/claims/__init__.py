"""Claims: sentences by the owner that are checked against measures.

Read `ledger.parse_ledger` first, which turns `claims.yml` into claims, and then `check.check_claims`, which gives each
its result. `ledger.parse_page` reads the claims in a page's front matter.

Terms:

- The *ledger* is all claims of a site, whichever file they're in.
- An *expectation* is what a claim asks of its measure, such as `>= 3`. A *target* is a claim that's shown with its
  measure, and a *result* is one that comes from a row of a page's table of results.
- A number without an operator is *bare*. In a target of any kind, `check_claims` gives it its measure's direction.
- The *outcomes* `holds`, `fails`, `cannot-tell` and `stated` are "met", "missed", "can't tell" and "my word" on a page.
- A `ClaimResult`, or *verdict*, is a claim with its outcome. It has nothing to do with `model.verdict`.
- `taken` is the measurement that a claim was compared with.

Rules for callers:

- Pass the measurements of the edition that you show. This package reads no source, and redacts nothing.
- A missing value never makes a claim fail. The outcome is then `cannot-tell`, so don't treat "not `fails`" as met.
- A mistake in a claim, such as an unknown measure, raises `support.errors.LedgerError` with a problem for each.
- A failed claim raises nothing. `pipeline.rules.judge_claims` decides whether it stops the build.
"""

from kubefolio.claims.check import ClaimResult, Outcome, check_claims
from kubefolio.claims.ledger import NO_CLAIMS, Claim, Ledger, parse_ledger, parse_page

__all__ = ["NO_CLAIMS", "Claim", "ClaimResult", "Ledger", "Outcome", "check_claims", "parse_ledger", "parse_page"]
