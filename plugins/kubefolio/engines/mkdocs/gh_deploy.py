"""`mkdocs gh-deploy` replaces the site in a branch, so that branch has the record to compare with."""

import os
from dataclasses import replace

from mkdocs.config.defaults import MkDocsConfig

from kubefolio.collect.policy import Policy
from kubefolio.collect.reading.losses import ACCEPT_LOSS
from kubefolio.publish.record import RECORD, parse_record
from kubefolio.support.programs import run
from kubefolio.support.terminal import is_ci_job


def compare_with_branch(policy: Policy, config: MkDocsConfig) -> Policy:
    """Return the policy of a build that replaces the site in the remote's branch."""
    branch = f"refs/heads/{config.remote_branch}"
    if is_ci_job():  # past commits tell which files were private. In a complete clone, this does nothing
        run("git", "fetch", "--no-tags", "--unshallow", "origin", run("git", "rev-parse", "HEAD"))
    # CI has cloned another branch, and a laptop lacks what CI has deployed since.
    is_shallow = run("git", "rev-parse", "--is-shallow-repository") == "true"
    depth = ["--depth=1"] if is_shallow else []
    # The remote-tracking branch stays where it is, or MkDocs would push over someone else's commit without --force.
    run("git", "fetch", "--no-tags", "--refmap=", *depth, "--", config.remote_name, branch)
    revisions = ("FETCH_HEAD", f"{config.remote_name}/{config.remote_branch}", branch)  # a failed fetch leaves none
    texts = (run("git", "cat-file", "blob", f"{revision}:{RECORD}") for revision in revisions)
    record = parse_record(next(filter(None, texts), "").encode())
    accepts_loss = os.environ.get(ACCEPT_LOSS, "").lower() in ("1", "true")
    return replace(
        policy,
        is_gh_deploy=True,
        accepts_loss=accepts_loss,
        readable_before=record.readable,
        ids_before=record.cluster_ids,
    )
