"""Write a new site, or add kubefolio to an existing one, from the answers that `init` has got.

Read `starter.build_starter` first, which returns the files of a new site from `assets/starter/`: that's the *starter*.
`join/` adds kubefolio to a site that already exists.

Work out all files first, and write them with `support.files.write_together`, so that a full disk changes nothing.
`starter.write_starter` refuses to overwrite the owner's files.
"""
