"""What the facts mean together. Integrations give evidence, the model makes verdicts, and pages word them.

Read `verdict.py` first, then `applications.applications`, and then `data.backups.Backups.judge` as a typical verdict.

- Which applications there are: `applications`, from `grouping` in a cluster and `declared` in Git.
- What's true of each: `status`, `version`, `exposure`, `data` and `security`.
- What they run on and need: `platform`, `stack`, `dependencies` and `failure`.

Terms:

- To *judge* is to reach a verdict: `Shown` by evidence, `Stated` by the owner, or `NotKnown`. A *doubt* is a reason
  for the last, and a *gap* is a kind that wasn't read completely. In `data/backup_gaps.py`, a gap is a time instead.
- A *way* is a network path to a Service. Its *zone* says who can use it, such as `internet`. In `failure`, a zone is
  a topology zone.
- A *unit* is a candidate for an application. One that runs nothing joins another, or is listed *apart*.
- The manual's *protections* are in `safeguards/`. `Protection` in `security/` is about one workload instead.
- A *claim* is a PersistentVolumeClaim here. The *reference* is the lists of hosts, volumes and so on.

Rules:

- A negative verdict needs a complete look: ask `facts.gaps.find_gap` first. No `else` branch may mean "healthy".
- `NotKnown` has no `value`, so callers must handle it. Some functions raise `NotReadError` instead of returning it.
- The model runs on private and on redacted facts, and must give the same answers. If an answer depends on a name,
  use a `Recogniser`, and list it in `roles.py`, through which `conclude.py` records the answer before redaction.
- Results are cached with `facts.factset.once` and shared, so don't change them.
"""
