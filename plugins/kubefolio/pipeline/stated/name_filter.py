"""Say what's wrong with a name in an option. Logs may be public, so this names nothing that the public site doesn't."""

from collections.abc import Callable, Iterable
from functools import cache

from kubefolio.core.spelling import suggest
from kubefolio.privacy.names import Names


class NameFilter:
    """Words the mistakes. Without the owner's decisions, it repeats what they wrote, and adds no name."""

    def __init__(self, find_names: Callable[[], Names] | None = None, *, shows_all: bool = False) -> None:
        self._find_names = find_names and cache(find_names)  # only a mistake is worth the time
        self._shows_all = shows_all

    def may_say(self, name: str) -> bool:
        """Return whether the site shows a name, or a path of names, as it is."""
        return self._find_names().show(name) == name if self._find_names else self._shows_all

    def mask(self, written: str) -> str:
        """Return what the owner wrote, with aliases for private names."""
        return self._find_names().mask(written) if self._find_names else written

    def locate(self, option: str, key: str) -> str:
        """Return the path of an option's entry. An alias in the option's own name would give its name away."""
        return f"{option}.{self.mask(key)}" if key else option

    def explain_unknown(self, kind: str, written: str, known: Iterable[str], source: str) -> str:
        """Return the text for a name that matches nothing. `source` is where the owner finds the right one."""
        problem = suggest(kind, self.mask(written), filter(self.may_say, known))
        return problem if problem.endswith("?") else f"{problem}. Use its name on {source}"

    def explain_places(self, written: str, matches: Iterable[tuple[str, str]], known: Iterable[tuple[str, str]]) -> str:
        """Return the text for a name of several applications, or of none. Each is given as namespace and name."""
        if paths := ["/".join(place) for place in matches]:
            choices = " or ".join(paths[:3]) if all(map(self.may_say, paths)) else "one of them as NAMESPACE/NAME"
            return f"'{self.mask(written)}' stands for several applications. Write {choices}"
        names: list[str] = []
        for namespace, name in known:
            if self.may_say(namespace):
                names += [name, f"{namespace}/{name}"]
        return self.explain_unknown("application", written, names, "the Applications page of your preview")


NO_NAMES = NameFilter()
ALL_NAMES = NameFilter(shows_all=True)
"""For the private edition."""
