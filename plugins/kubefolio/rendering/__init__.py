"""Write pages from facts, verdicts and measures. Pages word a verdict, and never reach one.

Read `pages.base.PageData` first, then `pages.base.PageSpec`, and then `pages.layout.render_cluster`.

Each generated page has a folder in `pages/`, where `view.py` prepares the data and `page.md.j2` has the HTML.
`portfolio/` has the home page, projects and CV, `macros/` the facts for the owner's pages, `reference/` the lists,
and `components/` what they share.

Terms:

- `PageData` is one cluster's facts with everything that pages derive from them, each computed once. `PageOptions` is
  what pages need besides the facts, and `Places` says which generated pages the site has, and where.
- A *block* is a piece of HTML that the owner puts into a page with a macro.
- A *label*, such as "Private application 1", is what a visitor reads in place of an alias.
- On the Checks page, a `Statement` is one of the manual's *protections*, its `Proof` is the verdict in words, and
  *gaps* are weak points.

Rules:

- Ask the model. Don't import an integration or read a tool's field of the facts; the linter and a test check that.
- Use the facts of `PageData`. They already lack a private audit, so a page needs no condition to keep that out.
- Templates encode all that they print, unless it's `Markup`. Build markup with `components.encode.fill`, never by
  formatting text from outside into a string. `pages/templating.py` says what becomes of white space.
- Pass software to `model.software.reword` before you show it, because its description may name a hidden application.
- Put every sentence through `support.language.tr`.
- The same input must give the same bytes, so take the time from `PageOptions` or the facts, and not from the clock.
- To add a page, export a `SPEC` from its folder, and name the folder in `components.links.PageName`. The `SPEC` needs
  `list_addresses` unless it always has exactly one page.
"""
