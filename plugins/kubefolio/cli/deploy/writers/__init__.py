"""Write a new site, and the files that deploy it. `cli` asks the questions, and this package makes the files.

Read `starter.build_starter` first, which returns the files of a new site from `assets/starter/`. Then read
`deploy.build_files` and `deploy.update_site`, which add or upgrade the files of `init --deploy`. `join/` adds kubefolio
to a site that already exists.

Terms:

- The *starter* is the site that `init` writes.
- *Ours* is a file that kubefolio wrote, even if the owner has changed it since. *Own* files are those that the owner
  wrote, such as their pipeline. A file is *as written* if it's ours and unchanged.
- The *record* has the digests of what `init --deploy` wrote, to tell the owner's changes from an older version's files.
  A site that isn't deployed has one too, with the versions that build it: see `installed_versions.py`.
- The *vendor* folder of a site has its copy of kubefolio. A *release* is a Helm release of our chart.

Rules:

- Work out all files first, and write them with `support.files.write_together`, so that a full disk changes nothing.
- Never lose the owner's work. `starter.write_starter` refuses to overwrite their files, and `deploy.update_site` only
  refreshes those that they didn't change. The vendor folder is the exception: it's always replaced.
- Every new site has a wheel in its vendor folder. Ask `vendor.list_deployed_wheels` whether it's deployed.
- Ask `layout.py` for a deployment file's path, because ours has another name if the owner's has the usual one.
- `deploy.update_site` and `layout.py` work in the current folder, so that must be the site's.
"""
