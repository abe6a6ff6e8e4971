"""Load and validate the owner's options, from `mkdocs.yml`, `public.yml` and the environment.

Read `settings.Settings` first, which has the options, and then `project.load_project`, which is how a command gets
them, together with the rest of the site's configuration. That's read without MkDocs, also from `zensical.toml`.

Terms:

- *Options* are the unchecked mapping in the file, and *settings* are the validated, frozen result.
- *Overrides* come from the command line or from environment variables, and win over the file.
- *Decisions* are the content of `public.yml`. *Presumed* ones apply until the owner has reviewed the names.

Rules:

- Load a `project.Project` once, and pass it on. Load it again only after writing one of the site's files.
- `load.load_settings` is for code that only needs options. `load.parse_settings` alone applies no overrides, and
  doesn't read `public.yml`.
- With several clusters, call `of_cluster` before you use a cluster's sources, snapshot or history.
- A mistake raises `support.errors.SettingsError`. An unknown option is a mistake.
- A new option also needs a row in `guide/docs/reference/options.md`, and then `make schemas`.
- If an option names a file to read, see that it's in `load.PATH_OPTIONS`, or a preview won't watch that file.
- When an option changes, a preview reads the sources again, unless `pipeline/inputs.py` exempts that option.
"""
