"""From a site's sources to its `Edition`: the facts that it shows, and the private values that it must not.

Read `read.read_clusters` first, and then `assembly.make_edition`. A site then calls `for_site.prepare_for_site`, and a
snapshot `for_snapshot.prepare_for_snapshot`. `reading/` has the live sources and what stands in for them, `stated/`
what the owner states in `mkdocs.yml`, and `recording/` the history.

Terms:

- A `Policy` says how the site is being built or looked at, and `Wanted` what the owner's pages ask of the sources.
- A *reading* is one kind of fact from one source, such as all pods. A `ClusterReading` has all that one cluster gave.
- The *last data* is what an earlier command on this computer has read. It, or the *fallback* snapshot, *stands in* for
  a reading that fails.
- A *loss* is a kind that the replaced site or snapshot had, and that can't be read any more.

Rules:

- Read sources with `read.read_clusters`, and get public facts from `assembly.make_edition`. The import linter keeps
  `reading/live.py` and the redactor behind them. To ask about names without publishing facts, use `name_survey.py`.
- This package reads none of the owner's pages. What it needs from them comes in `wanted.Wanted`.
- A problem only stops a build if its policy says so. To stop every command, raise a `support.errors.KubefolioError`.
- Ask `policy.Policy.leaves_traces` before you add to the history: a preview, a trial and `doctor` don't.
"""
