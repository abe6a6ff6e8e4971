"""Write the files that deploy a site, from the answers that `init --deploy` has got.

Read `deploy.build_files` first, and then `deploy.update_site`, which adds or upgrades those files.

Terms:

- *Ours* is a file that kubefolio wrote, even if the owner has changed it since. *Own* files are those that the owner
  wrote, such as their pipeline. A file is *as written* if it's ours and unchanged.
- The *record* has the digests of what `init --deploy` wrote, to tell the owner's changes from an older version's files.
  A site that isn't deployed has one too, with the versions that build it: see `installed_versions.py`.
- The *vendor* folder of a site has its copy of kubefolio. A *release* is a Helm release of our chart.

Rules:

- Work out all files first, and write them with `support.files.write_together`, so that a full disk changes nothing.
- Never lose the owner's work. `deploy.update_site` only refreshes the files that they didn't change. The vendor folder
  is the exception: it's always replaced.
- Every new site has a wheel in its vendor folder. Ask `vendor.list_deployed_wheels` whether it's deployed.
- Ask `layout.py` for a deployment file's path, because ours has another name if the owner's has the usual one.
- `deploy.update_site` and `layout.py` work in the current folder, so that must be the site's.
"""
