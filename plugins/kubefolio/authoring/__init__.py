"""The pages that the owner wrote: what they ask for, what they publish, and their mistakes.

Read `site.MeasuredSite` first, which is what pages are written for, and then `macros.py`, which offers them its facts.
`wanted.list_wanted` finds what they ask of the sources. `unpublished/` keeps drafts and private files out of the public
site, beginning with `unpublished.left_out.choose_files`.

Terms:

- *Own* and *written* pages are the owner's, and *made* ones are generated. *Stories* are projects, incidents and posts.
- A *note* is a page of the owner's that stands at the top of a generated page.
- *Left out* files are those that the engine doesn't get, such as private pages in a public build.
- An *attachment* is a file that only stays in the public site if a public page uses it. So does an
  *unfinished* one: a draft's picture, or a *leftover* copy such as `cv.md~`.

Rules:

- Take the site's folders and configuration from its `config.project.Project`, and don't read `mkdocs.yml` again.
- Look an application's name up with `application_names.ApplicationNames`, which knows its alias in this edition.
- A log may be public. Mask a path or a name before you put it into a `Problem`, unless the owner's terminal gets it.
"""
