"""Put a scanned site in the place of the old one, prepare its files for nginx or for a disk, and build again.

Read `new_site.NewSite` first, which is for the site's folder, and then `generations.add_generation`, which is for a
folder that nginx serves. `loop.build_again` repeats a build in the pod.

Terms:

- A *generation* is one built site below `--into`. The link `current` leads to the one that's served.
- The *record* says what a build could read, so that the next one can notice a loss.
- The *seal* marks a public site that was built and scanned. Only `kubefolio build` writes it.

Rules:

- With every command and engine, the old site stays as it is until the new one has passed the scan.
- The owner's dotfiles in the site's folder stay, and are scanned with the new site, except Git's and Apache's.
- Nothing scans what this package adds to a site, so show the scan whatever you'll add of the owner's options.
"""
