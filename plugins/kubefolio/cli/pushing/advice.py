"""Say what has stopped a push or a commit, and how to get out."""

from __future__ import annotations

import os
import shlex
from collections.abc import Iterator, Sequence

from kubefolio.cli.pushing.commits import PushedCommit
from kubefolio.cli.pushing.judge import Blocker
from kubefolio.cli.pushing.remote import Remote
from kubefolio.cli.terminal.output import ResultLine, count
from kubefolio.support.git_ignore import spell_rule

_SHOWN = 20
_SHORT_ID = 9


def list_blockers(blockers: Sequence[Blocker], *, names_commits: bool) -> Iterator[ResultLine]:
    """Yield an error for each of the first blockers, and one that counts the rest."""
    for blocker in blockers[:_SHOWN]:
        text = blocker.what
        if names_commits and blocker.commit:
            commit = f"commit {blocker.commit[:_SHORT_ID]}"
            text = f"{text}, in {commit}" if blocker.file else f"{commit}: {text}"
        yield ResultLine("error", text, file=blocker.file, line=blocker.line)
    if len(blockers) > _SHOWN:
        yield ResultLine("error", f"and {count(len(blockers) - _SHOWN, 'more finding')}")


def explain_push(blockers: Sequence[Blocker], commits: Sequence[PushedCommit], remote: Remote) -> ResultLine:
    """Return the ways out of a stopped push. `commits` are those that the remote lacks, the oldest first."""
    lines = ["Nothing was pushed, since anyone may be able to read that remote."]
    if any(blocker.commit for blocker in blockers):
        lines.append("A later commit that removes these doesn't help: a push sends every commit.")
        lines.append(
            "With that branch checked out, undo the commits that this remote lacks. Your files stay as they are:"
        )
        lines.append(f"  {_spell_undo(blockers, commits)}")
        lines += _list_corrections(blockers)
        lines.append("Then commit and push again. A tag on those commits has to be made again too.")
    else:
        lines.append("Rename the branch, or make the tag again.")
    lines.append(f"If only people you trust can read the remote, say so once:\n  {remote.declaration}")
    lines.append("If all of this may be public: git push --no-verify")
    return ResultLine("error", "\n".join(lines))


def explain_commit(blockers: Sequence[Blocker], remotes: Sequence[Remote]) -> ResultLine:
    """Return the ways out of a stopped commit. `remotes` are those that anyone may be able to read."""
    lines = ["This commit has something private.", *_list_corrections(blockers)]
    if remotes:
        lines.append("If only people you trust can read your remote, say so once:")
        lines += (f"  {remote.declaration}" for remote in remotes)
    lines.append("To check your pushes instead of your commits: kubefolio init --hook")
    return ResultLine("error", "\n".join(lines))


def _spell_undo(blockers: Sequence[Blocker], commits: Sequence[PushedCommit]) -> str:
    """Return the command that takes a branch back to before its first blocker, and leaves the files on disk."""
    by_id = {commit.id: commit for commit in commits}
    holding = {blocker.commit for blocker in blockers}  # and then all that follows from them, such as a merge
    for each in commits:
        if holding.intersection(each.parents):
            holding.add(each.id)
    commit = next(each for each in reversed(commits) if each.id in holding)
    while commit.parents and commit.parents[0] in holding:
        commit = by_id[commit.parents[0]]
    if commit.parents:
        return f"git reset {commit.parents[0][:_SHORT_ID]}"
    return "git update-ref -d HEAD && git reset"


def _list_corrections(blockers: Sequence[Blocker]) -> Iterator[str]:
    yield from _explain_private_files([blocker for blocker in blockers if blocker.is_whole_file])
    if any(blocker.is_position for blocker in blockers):
        yield "Replace each photo by its copy in the built site, or run: exiftool -gps:all= -overwrite_original PHOTO"
    if any(blocker.line for blocker in blockers):
        yield "Remove the private values from those lines."
    if any(blocker.can_be_accepted for blocker in blockers):
        yield "To publish a name or a value of your pages instead: kubefolio review"


def _explain_private_files(blockers: Sequence[Blocker]) -> Iterator[str]:
    """Yield the commands that take private files out of Git. `git clean` spares a folder that's a repository."""
    if folders := sorted({blocker.private_folder for blocker in blockers} - {""}):
        yield "Give private pages a repository of their own, and commit them there. At the top of this one:"
        yield from (f"  {_spell_removal([f'{folder}/'])} && git -C {shlex.quote(folder)} init" for folder in folders)
    if files := sorted({blocker.file for blocker in blockers if not blocker.private_folder}):
        yield "Keep a copy of these files, since git clean -x deletes what's ignored. At the top of the repository:"
        yield f"  {_spell_removal(files)}"
    if patterns := sorted({blocker.missing_pattern for blocker in blockers} - {""}):
        yield "So that a clone without them still builds, add these lines below 'private_docs: |':"
        yield from (f"  {pattern}" for pattern in patterns)
        yield "To publish one of those pages instead, write 'private: false' in its front matter."
    if blockers:
        yield "Files that git-crypt encrypts may stay in this repository."


def _spell_removal(paths: Sequence[str]) -> str:
    rules = (os.fsdecode(spell_rule(path)) for path in paths)
    ignore = f"printf '\\n%s' {shlex.join(rules)} '' >> .gitignore"  # its last line may lack a line break
    return f"{ignore} && git rm -rq --cached --ignore-unmatch -- {shlex.join(paths)}"
