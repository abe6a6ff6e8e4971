"""Frozen types for everything that's read, and the formats of snapshots and of the history.

Read `base.Reading` first, then `factset.FactSet`, and then the table in `gaps.py`, which says how to get at the facts.

Terms:

- A *fact* is one object as it was read. A `Reading` has all facts of one kind, or a `Missing` with the reason why
  there are none. A `FactSet` has all readings of one cluster, and a *fleet* is all clusters of a site.
- *Known* facts must have been read: `base.Reading.known` raises `base.NotReadError` otherwise. *Seen* facts are
  whatever could be read: `merge.seen` never raises, but there may be more.
- A *gap* is the reason why a list may be incomplete. A kind that isn't installed is *absent*, which is no gap. In
  `sources/prometheus/`, a gap is missing samples instead, and in `public.yml` an application's weak point.
- A *mark* from `editions.py`, such as `Name`, says what the public edition shows of a field.
- A *snapshot* is a stored `FactSet`. The *past* is the history, which has a summary of each recorded moment.

Rules:

- Before you say that there's none of something, ask `gaps.find_gap`. An empty result of `merge.seen` proves nothing.
- Give every field a mark. A `Private` field is empty in public facts, so derive what a verdict needs when you read it.
- A new field needs a default that says nothing false about older snapshots: see `CONTRIBUTING.md`. A field that
  changes its name, type or meaning needs a step in `migrations/`.
- `factset.once` caches a function's result with the facts. All callers share that result, so don't change it.
- This package only imports `support`. The exception is `migrations/kinds.py`, because only the integrations know the
  CRD of a kind that an old snapshot lacks.
"""
