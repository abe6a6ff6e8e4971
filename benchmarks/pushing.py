"""What the Git hook adds to a push that changes one page."""

from __future__ import annotations

from functools import partial
from itertools import count
from pathlib import Path

from benchmarks.costs import Cost, Costs, gather, measure
from benchmarks.own_site import BIN, create_site, environment_of
from benchmarks.table import Line, Report

PAGES = 500
_FEW_APPLICATIONS = 30
_AIM_WITH_PAGES_S = 3
_AIM_WITH_APPLICATIONS_S = 6
_PRIVATE_SHARE = 10
"""One page in so many is a runbook, which Git ignores."""
_PARAGRAPH = "I moved the [cluster](../index.md) to a new rack, and wrote down what that took. " * 5
_GIT = ("git", "-c", "user.name=Benchmark", "-c", "user.email=benchmark@example.org")


def measure_pushing(report: Report, folder: Path, pages: int, applications: int, rounds: int) -> None:
    """Push to a folder, whose readers the hook can't tell. The time is that of the whole `git push`."""
    with_pages = _measure_site(folder / "pages", pages, _FEW_APPLICATIONS, rounds)
    with_applications = _measure_site(folder / "applications", 1, applications, rounds)
    rows = [
        (f"{pages} pages", with_pages, _AIM_WITH_PAGES_S),
        (f"a snapshot of {applications:,} applications", with_applications, _AIM_WITH_APPLICATIONS_S),
    ]
    report.table("A push that changes one page", [(what, costs, None) for what, costs, _ in rows])
    report.hold(*(Line(f"Push one page, with {what}: CPU", aim, costs.cpu_s, "s") for what, costs, aim in rows))


def _measure_site(folder: Path, pages: int, applications: int, rounds: int) -> Costs:
    """Return the cost of a push from the site that `init` writes, once the remote has all but one edit."""
    folder.mkdir()
    site = create_site(applications, folder)
    run = partial(measure, folder=site, env=environment_of(folder))
    run([BIN / "kubefolio", "snapshot", "snapshot.age"])
    config = site / "mkdocs.yml"
    config.write_text(config.read_text("utf-8").replace("../private.json", "snapshot.age"), "utf-8")
    (site / "docs/notes").mkdir()
    for number in range(pages):
        section = "notes" if number % _PRIVATE_SHARE or not number else "runbooks"
        (site / f"docs/{section}/{number}.md").write_text(f"# Note {number}\n" + f"\n{_PARAGRAPH}\n" * 10, "utf-8")
    (site / ".git/info/exclude").write_text("/docs/runbooks/*.md\n", "utf-8")
    run([*_GIT, "init", "--bare", folder / "remote"])
    edits = count()

    def push(*options: str) -> Cost:
        with (site / "docs/notes/0.md").open("a", encoding="utf-8") as page:
            page.write(f"\nThis is edit {next(edits)}.\n")
        run([*_GIT, "add", "--all"])
        run([*_GIT, "commit", "--message=Edit a page"])
        return run([*_GIT, "push", *options, folder / "remote", "HEAD"])

    push("--no-verify")
    push()  # which fills the cache of our own words
    return gather([push() for _ in range(rounds)])
