"""Helpers for problems, files, YAML, languages and the cache. They import none of our other packages.

Read `problems.Problem` and `errors.KubefolioError` first, and then `files.write_whole` and `language.tr`.

Terms:

- To write a file *whole* is to replace it atomically.
- An *owner file* is a YAML file that the owner edits. `owner_file.read_owner_file` puts its line into each error.
- A `Message` is an English sentence that keeps its template, so that it can be translated later. To *mark* a text is
  to add it to the catalogues without translating it yet.
- To *blank* a part of a page is to replace it by spaces, so that the other text keeps its position.

Rules for callers:

- Only raise an error for what stops a run, and say what failed, where, and what to do. An unread fact is a `Missing`.
- Give a `Problem` its file and line as fields, and not in its message. No code may parse one of our texts.
- Write files with `files.write_whole`, or several with `files.write_together`, so that none is left half-written.
  Use `git_ignore.py` for a file that nobody should commit.
- Load YAML through `bounded_yaml.py`, because a few aliases can stand for gigabytes.
- Ask `page_text.py` what's code, a comment or a `TODO:` in a page. Its rules are Python-Markdown's.
- Give `language.tr` a whole sentence as a literal, with named placeholders. `make messages` collects those.
- Use `cache.keep_results` only for a function that depends on nothing but its arguments, and never for the scan for
  private data. A cached file counts as missing if it's damaged, if another user could have written it, or if Python,
  an installed package or one of our files has changed.
"""
