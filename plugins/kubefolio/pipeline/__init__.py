"""The steps of a build, for every command and engine, and the rules that stop it.

Read `content.Content` first, which has the order of the steps. Then read `read.read_site`, which gets the facts and
redacts them, and `rules.Problem.stops`.

`reading/` has the live sources and their fallbacks, `stated/` what the owner states in `mkdocs.yml`, and `recording/`
the history. `own_pages/` is about the owner's pages, `placement.py` says where ours go, `scan.py` checks the built
site, and `publish/` puts it in the place of the old one.

Terms:

- A `Policy` says how the site is being built, for example strictly, as a preview, or in a pod that must stay online.
- To *judge* is to yield a `Problem` for each thing that's wrong. Its severity and the policy decide if the build stops.
- *Own* and *written* pages are the owner's, and *made* ones are generated. *Stories* are projects, incidents and posts.
- *Left out* files are those that the engine doesn't get, such as private pages in a public build.
- *Kept* results are reused between a preview's builds. The *last data* is on disk, and stands in for a failed source.
- `content.Content.given` is the main site, whose facts a translation uses.
- *Places* say which generated pages exist, and where.

Rules:

- Write a guard once, here, where every command and engine passes.
- Pass problems to `content.Content.report`, which raises a `PublishError` if one stops the build. Don't log them.
- A step that gets a `warn` function can't stop a build with it. The types in `callbacks.py` give a warning its weight.
- Make public facts through `edition.make_redactor`, which checks the alias key.
- A preview or a trial adds nothing to the history: ask `policy.Policy.leaves_traces`.
"""
