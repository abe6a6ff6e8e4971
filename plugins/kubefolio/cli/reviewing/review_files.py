"""The part of `kubefolio review` about the files that the scan can't read, which wait for the owner's approval."""

from collections.abc import Collection, Iterator, Sequence

import click

from kubefolio.cli.terminal.choices import ask_choice, ask_yes_or_no
from kubefolio.cli.terminal.output import ResultLine, count
from kubefolio.privacy.decisions import FILE
from kubefolio.privacy.findings import Leak
from kubefolio.support.terminal import plain


def choose_files(unread: Sequence[Leak], earlier: Collection[str]) -> list[Leak]:
    """List the unread files, and return those that the owner approves. Enter approves none that's new."""
    if not unread:
        return []
    click.echo("\n  The scan can't read these files. Look for addresses, names and passwords in them:\n", err=True)
    names = [plain(leak.finding.place.file) for leak in unread]
    width = max(map(len, names))
    for name, leak in zip(names, unread, strict=True):
        click.echo(f"    {name:{width}}  {leak.finding.what}", err=True)
    click.echo(err=True)
    answer = "each"
    if len(unread) > 1:
        answer = ask_choice("Publish all, none, or choose each?", ("all", "none", "each"), "each")
    if answer != "each":
        return list(unread) if answer == "all" else []
    approved = []
    for name, leak in zip(names, unread, strict=True):
        if ask_yes_or_no(f"Publish {name}?", default=leak.entry in earlier):
            approved.append(leak)
    return approved


def sum_up_files(unread: Sequence[Leak], approved: Collection[Leak]) -> Iterator[ResultLine]:
    """Yield which files were approved, and each that still waits."""
    if approved:
        names = "\n".join(dict.fromkeys(plain(leak.finding.place.file) for leak in approved))
        yield ResultLine("ok", f"Saved {FILE}: approved {count(len(approved), 'unread file')}, until changed:\n{names}")
    for leak in unread:
        if leak not in approved:
            text = f"The scan can't read it: {leak.finding.what}. It stops the build."
            step = "kubefolio review --approve-files  # once you've looked at each unread file"
            yield ResultLine("warning", text, "Files", leak.finding.place.file, next=step)
