"""The released members of `World` that no page uses."""

from markupsafe import Markup


class WorldMethods:
    """Lends its members to `World`."""

    @property
    def wave_sentences(self) -> dict[int, Markup]:
        """A place for a sentence about each sync wave."""
        sentences: dict[int, Markup] = vars(self).setdefault("wave_sentences", {})
        return sentences
