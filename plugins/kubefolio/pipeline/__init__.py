"""The order of a build, the rules that stop it, and the scan. The pod and every engine take these steps.

    project  = load_project(config_file)            # config/project.py   the owner's files and overrides
    setup    = set_up(project)                      # steps.py            the profile, and what the pages want
    readings = read_clusters(project, wanted)       # collect/read.py     the sources, or earlier data
    edition  = make_edition(readings, project)      # collect/assembly.py statements, conclusions, redaction
    edition  = prepare_for_site(edition, project)   # collect/for_site.py losses and the history
    left_out = choose_files(setup)                  # authoring/          drafts and private files
    measured = measure_site(setup, edition)         # steps.py            the numbers
    written  = read_written(measured, pages)        # steps.py            claims, projects and incidents
    made     = generate_pages(measured, claims)     # placement.py        the engine then renders all pages
    leaks    = check_built(measured, folder)        # scan.py             private data in the finished files
    replace_site(folder)                            # publish/folders.py  only `kubefolio build` does this

Read `build.Build` first, which calls these from an engine's events, and `rules.py`, which judges their results.
`check` and `review` go as far as the scan, `doctor` and `readme` as far as the measures, and `snapshot` and `diff` as
far as `make_edition`. A `Policy` says how the site is being built, such as strictly, as a preview or as a trial.

Write a guard once, at the step where every command that needs it passes:

- `read_clusters` is for what a source may give, and `make_edition` for all facts that become public.
- `prepare_for_site` is for facts that pages will show, and `prepare_for_snapshot` for facts that get saved.
- `steps.refuse_exposed_secrets` is for the site's folder before anything is read, and `rules.py` for its pages.
- `scan.check_built` is for the files that get published.

To *judge* is to yield a `Problem` for each thing that's wrong. Pass problems to `report`, and don't log them. A build's
`report` raises a `PublishError` if `collect.policy.Policy.stops_at` one of them. *Written* pages are the owner's, and
*made* ones are generated. *Kept* results are reused between a preview's builds: see `inputs.py`.
"""
