"""What the public edition may show.

Read `redact.Redactor.redact` first, which makes the public edition of facts before any page is made of them. Then read
`gate.search_site`, which scans the finished site. Both use the same patterns and known values. `names.Names` answers
all questions about a name, from the parts in `naming/`, and `redact_text.TextRedactor` redacts a single text.

Terms:

- *Decisions* are the owner's choices in `public.yml`. A name that *waits* for one is private until then.
- An *alias* replaces a private name. With the same key, a name has the same alias in every build.
- A *hidden* application still counts in totals, but no page shows it. *Withheld* data is left out of the public facts.
- A name is the owner's *own* unless anybody's cluster could have it. It's *telling* if it gives a private name away.
- *Known* values are the private values in this site's facts. *Patterns* find what looks private on any site.
- The *gate* is the scan. A `ScanMatch`, or *finding*, is something that it found in the site.
- *Gaps* are an application's weak points here, as in `public.yml`.

Rules:

- If two clusters differ only in something private, their public sites must be the same, apart from the totals that
  the threat model names. Add a new kind of private data to `tests/privacy/twins/differences.py`, which checks that.
- The gate only finds text. It can't notice a private version, count or order, so take those out of the facts.
- Get public facts from `collect.assembly.make_edition`, with the facts of all clusters, so that it knows every name.
- What needs real names or addresses must be worked out before they're replaced, in `model.conclude.conclude`.
- Ask `names.Names` whether a name is public, and don't match the lists of `public.yml` yourself.
- Never change the forms in `naming/keys.py`: aliases are their hashes, and are in URLs and in histories.
"""
