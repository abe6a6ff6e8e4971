"""Connect the pipeline to a site generator, which the code calls an *engine*.

Read `mkdocs.plugin.KubefolioPlugin` first, which calls the steps of `pipeline.build.Build` from MkDocs' events,
and then `mkdocs.output.OutputPlugin`, which scans and moves the finished site. ProperDocs runs the same plugins.

Zensical can't run our plugins, but it does run Markdown extensions and macros. So `zensical.site.build_site` writes a
temporary workspace with the owner's pages and the generated ones, and fills in claims and measures through those.

The *preview* is the site that `serve` shows. With MkDocs, it shows a saved page first, and then builds the whole site
in the background. These modules in `mkdocs/` do that:

- `file_events.py` makes MkDocs poll as soon as a file changes.
- `saved_pages.py` renders a saved page alone, if only its text has changed.
- `preview.py` chooses between that and a whole build, and keeps the last good site.
- `preview_log.py` prints only what's new, and `mistakes.py` shows a page's warnings and errors in the browser.

*Written* pages are the owner's, and *generated* ones are ours. A *copy* is a built page as Markdown, from `copies.py`.

Rules:

- An engine calls `begin`, `check_data`, `finish`, `check_pages`, `check_site` and `end` in that order. It only decides
  how to show a problem. What stops a build belongs in `pipeline.rules`, so that it holds for every engine.
- Call `check_site` after every other plugin has written its files, or those files aren't scanned.
- No other package may import MkDocs. Whatever MkDocs doesn't document goes into `mkdocs/internals.py`. The preview
  sets private counters of MkDocs' server there, so check it whenever you upgrade MkDocs or ProperDocs.
- After a change, run `make engines`, which builds the example with each engine and compares the pages.
"""
