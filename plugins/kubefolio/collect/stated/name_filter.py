"""Say what's wrong with a name in the owner's files. Logs may be public, so this names nothing private."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from difflib import get_close_matches
from functools import cache

from kubefolio.model.applications import Application
from kubefolio.model.dependencies import Target
from kubefolio.privacy.aliases import if_public
from kubefolio.privacy.names import Names
from kubefolio.support.problems import Problem, Severity
from kubefolio.support.spelling import suggest

_MAX_CHOICES = 3
_Index = Mapping[str, Sequence[Target]]


class NameFilter:
    """Words messages about wrong names in the owner's options, without revealing a private name.

    Without `find_names`, it repeats what the owner wrote, and suggests no name unless `shows_all` is set.
    """

    def __init__(
        self,
        find_names: Callable[[], Names] | None = None,
        *,
        shows_all: bool = False,
        refer: Callable[[str], str] = str,
    ) -> None:
        """Take what decides which names a message about a wrong option may have.

        `find_names` returns the cluster's names with the owner's decisions. That's slow, so it's only called when a
        message is written. `shows_all` allows every name, as for the private edition. `refer` gives an application's
        public name where the facts lack the real ones, as in a public snapshot.
        """
        self._refer = refer
        self._find_names = find_names and cache(find_names)
        self._shows_all = shows_all

    def may_say(self, name: str) -> bool:
        """Return whether the site shows a name, or a path of names, as it is."""
        return self._find_names().show(name) == name if self._find_names else self._shows_all

    def mask(self, written: str) -> str:
        """Return what the owner wrote, with aliases for private names."""
        if not self._find_names:
            return written
        names = self._find_names()
        parts = []
        for part in written.split("/"):
            # `refer` knows short names, and applications that their namespace hides.
            referred = names.refer(self._refer(part))
            parts.append(names.mask(part) if if_public(referred) else referred)
        return "/".join(parts)

    def locate(self, option: str, key: str) -> str:
        """Return where a mistake is in `mkdocs.yml`, as `OPTION.KEY`, with aliases for private names in the key.

        The option is never masked. If an application were called `rename`, an alias in place of that well-known option
        would tell every reader of the log which name the alias stands for.
        """
        return f"{option}.{self.mask(key)}" if key else option

    def explain_unknown(self, kind: str, written: str, known: Iterable[str], source: str) -> str:
        """Return the text for a name that matches nothing. `source` is where the owner finds the right one."""
        problem = suggest(kind, self.mask(written), filter(self.may_say, known))
        return problem if problem.endswith("?") else f"{problem}. Use its name on {source}"

    def explain_namesakes(self, written: str, choices: Iterable[str]) -> str:
        """Return the text for a name that several applications have, with a spelling for each."""
        shown = sorted(choices)
        advice = " or ".join(shown[:_MAX_CHOICES])
        if not all(map(self._may_suggest, shown)):
            advice = "one of them as NAMESPACE/NAME"
        return f"'{self.mask(written)}' stands for several applications. Write {advice}"

    def explain_unknown_application(self, written: str, *indexes: _Index) -> Problem:
        """Return the problem with a name that no application has in these clusters."""
        likely = self.guess_application(written, *indexes)
        advice = f"Did you mean '{likely}'?" if likely else "Use its name on the Applications page of your preview"
        masked = self.mask(written)[:80]
        text = f"unknown application '{masked}'"
        return Problem(Severity.FAULT, text, remedy=advice, cause="unknown-name", subject=masked)

    def guess_application(self, written: str, *indexes: _Index) -> str:
        """Return the application that the owner probably meant by a wrong name; empty if none is similar.

        Only public names are suggested. An alias next to the misspelt name would reveal what it stands for.
        """
        known: dict[str, Target] = {}
        for index in indexes:
            known |= {spelling: meant[0] for spelling, meant in sorted(index.items())}
        known = {spelling: target for spelling, target in known.items() if self._may_suggest(spelling)}
        names = [spelling for spelling in known if "/" not in spelling]
        name = written.rpartition("/")[2].lower()
        # The best guess comes first: a typo, a name with more or fewer words, an image's name, and a looser match.
        likely = get_close_matches(name, names, n=1, cutoff=0.8)
        likely += [each for each in names if f"-{name}-" in f"-{each}-" or f"-{each}-" in f"-{name}-"]
        likely += [each for each in names if _runs_image(known[each], name)]
        likely += get_close_matches(name, names, n=1)
        if not likely:
            return ""
        # If the owner wrote NAMESPACE/NAME, answer in that form.
        qualified = [spelling for spelling in known if "/" in written and spelling.endswith(f"/{likely[0]}")]
        closest = get_close_matches(written, qualified, n=1, cutoff=0)
        return closest[0] if closest else likely[0]

    def _may_suggest(self, spelling: str) -> bool:
        """Return whether a spelling means a published application, and has nothing private."""
        if not self._find_names:
            return self._shows_all
        names = self._find_names()
        return bool(if_public(names.refer(spelling))) and self.mask(spelling) == spelling


def _runs_image(target: Target, name: str) -> bool:
    """Return whether a target is an application with an image of this name, which the owner may have meant."""
    return isinstance(target, Application) and any(f"/{name}:" in f"/{image}" for image in target.images)


NO_NAMES = NameFilter()
ALL_NAMES = NameFilter(shows_all=True)
"""For the private edition."""
