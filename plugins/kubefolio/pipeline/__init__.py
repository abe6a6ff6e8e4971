"""The order of a build, the rules that stop it, and the scan.

    load_project            config/project.py      reads the owner's configuration, with the command's overrides
    refuse_exposed_secrets  steps.py               stops if private data is in Git or in a published folder
    set_up                  steps.py               reads the profile, and what the pages want of the sources
    read_clusters           collect/read.py        asks the sources, or takes earlier data
    make_edition            collect/assembly.py    adds the owner's statements, concludes, and redacts
    prepare_for_site        collect/for_site.py    refuses a loss of data, and records the history
    choose_files            authoring/unpublished  leaves out drafts and private files
    measure_site            steps.py               gives the site its numbers
    judge_data              rules.py               reports failed sources and old facts
    read_written            steps.py               reads the claims, projects and incidents
    generate_pages          placement.py           writes our pages; the engine then renders all pages
    judge_written           rules.py               reports failed claims and mistakes in the owner's pages
    check_built             scan.py                scans the finished files for private data
    publish                 publish/new_site.py    replaces the old site; with `--into`, `add_generation` does

A command takes the first and the last step, and `build.Build` the others, as an engine calls it. Under MkDocs' own
commands, our plugins take those two as well. `check` and `review` try a build without `judge_data`.
`doctor` and `readme` stop after `measure_site`, and `build --markdown` then writes our pages, unjudged and unscanned.
`snapshot` and `diff` only call `read_clusters` and, for public facts, `make_edition`.

Write a guard once. For all facts that become public, raise a `KubefolioError` in `make_edition`: that stops every
command. `prepare_for_site` is for a site's facts, and `prepare_for_snapshot` for those of a public snapshot.

To *judge* is to yield a `Problem` for each thing that's wrong: in `judge_written` for the owner's pages, and in
`check_built` for the built files. `report` takes them, and only a build's stops, if `collect.policy.Policy.stops_at`
one. `collect/policy.py` has the table of what stops which build. `check` only lists what would stop a strict one.
*Written* pages are the owner's, and *made* ones are generated. `inputs.py` *keeps* results between a preview's builds.
"""
