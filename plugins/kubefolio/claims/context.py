"""Choose a measure by the whole sentence. It must fail if the sentence is false; else there's no suggestion."""

from __future__ import annotations

import re
from itertools import takewhile

from kubefolio.claims import vocabulary
from kubefolio.support.frozen import frozen

NO_MEASURE = ""
_END = re.compile(r"[.!?;](?<!e\.g\.)(?=\s)|[•·]|\n[ \t]*\n|\n(?=[ \t]*[|\-*#\d])")
_ITEM = re.compile(r"\s*(?:[-*+|]|\d+[.)])")
_A_YEAR = r"yearly|ann?ual|(?:the last|the past|per) year|365 d[aí][ya]s|(?:al|último) año"
_LABEL = re.compile(r"(?m)^[^\S\n]*((?:[^\W\d]+ ){0,2}[^\W\d]+)[^\S\n]*\n[^\S\n]*\Z")
"""Up to three words on the line above a number, as on a card."""
_LABEL_LENGTH = 200
_OPEN_TASK = re.compile(r"\s*[-*+] \[ \]")
_HEADING = re.compile(r"(?m)^ {0,3}(#{1,6}) (.*)|<h([1-6])\b[^>]*>(.*)|^title:(.*)")


@frozen
class Sentence:
    """The sentence, list item or table row around a phrase."""

    before: str
    phrase: str
    after: str

    @classmethod
    def around(cls, match: re.Match[str]) -> Sentence:
        """Return the sentence of a match."""
        prose = match.string
        start = max((end.end() for end in _END.finditer(prose, 0, match.start() + 1)), default=0)
        end = _END.search(prose, match.end())
        stop = end.start() if end else len(prose)
        before = prose[start : match.start()]
        if not before.strip() and (label := _LABEL.search(prose[: match.start()][-_LABEL_LENGTH:])):
            before = f"{label[1]} "
        return cls(before, match[0], prose[match.end() : stop].replace("_", " "))

    def says(self, words: str) -> bool:
        """Return whether one of these words is anywhere in the sentence."""
        return has_words(words, self.before + self.phrase + self.after)

    def goes_on(self, words: str) -> bool:
        """Return whether one of these words follows the phrase, perhaps after `are` or `that are`."""
        return bool(re.match(rf"[\s*]*(?:(?:{vocabulary.LINKING})\s+)*(?:{words})\b", self.after, re.IGNORECASE))

    @property
    def is_about_each(self) -> bool:
        """Return whether the number is that of each node or application, not the total."""
        return has_words(vocabulary.EACH, self.before) or self.goes_on(rf"(?:[\w,]+\s+){{0,5}}(?:{vocabulary.EACH})")


@frozen
class Surroundings:
    """What a reader has seen on the way to a sentence."""

    sentence: Sentence
    titles: str
    """Of the page, and of the sections that the sentence is in."""
    introduction: str
    """The head of its table, or the line before its list."""

    @classmethod
    def around(cls, match: re.Match[str], page: str) -> Surroundings:
        """Return the surroundings of a match; `page` has the same positions, and still has its tags."""
        before = page[: match.end()]
        return cls(Sentence.around(match), find_titles(before), _find_introduction(before.split("\n")))

    @property
    def states_a_fact(self) -> bool:
        """Return whether the number says how things are, and isn't a threshold, an example or a plan."""
        lead = f"{self.introduction}\n{self.sentence.before}"
        if (
            has_words(vocabulary.UNREAL, lead)
            or self.sentence.says(vocabulary.LATER)
            or _OPEN_TASK.match(self.sentence.before)
        ):
            return False
        if has_words(vocabulary.EXAMPLE, f"{self.titles}\n{lead}") or has_words(vocabulary.REQUIREMENT, self.titles):
            return False
        is_share = self.sentence.phrase.endswith("%")
        return not (is_share and has_words(vocabulary.THRESHOLD, f"{self.titles}\n{lead} {self.sentence.after}"))

    @property
    def is_about_other_system(self) -> bool:
        """Return whether the nearest text with a subject names a database or the like, even beside Kubernetes."""
        next_words = re.split(r"[,:(]", self.sentence.after)[0].split()[:2]
        noun = " ".join((self.sentence.phrase, *next_words))
        for text in (noun, self.sentence.before, self.introduction, *reversed(self.titles.splitlines())):
            if has_words(vocabulary.OTHER_SYSTEM, text):
                return True
            if has_words(vocabulary.CLUSTER, text):
                return False
        return False


def _find_introduction(lines: list[str]) -> str:
    if lines[-1].lstrip().startswith("|"):
        rows = list(takewhile(lambda line: "|" in line, reversed(lines)))
        return rows[-1]
    if _ITEM.match(lines[-1]):
        for line in reversed(lines):
            if line.strip() and not _ITEM.match(line):
                return line if line.rstrip("* ").endswith(":") else ""
    return ""


def narrow_count(measure: str, adjectives: str, sentence: Sentence) -> str:
    """Return the measure for a counted noun, given that of the noun alone: `30 apps running` isn't `30 apps`."""
    is_machine = measure.startswith("nodes.")  # "3 nodes with 32 GB each" are 3 in all
    if sentence.is_about_each and (not is_machine or sentence.goes_on("per|por")):
        return NO_MEASURE
    if measure == "cpu.capacity" and not sentence.says(vocabulary.IN_ALL):  # else it may be that of one machine
        return NO_MEASURE
    unexplained = re.sub(rf"\b(?:{vocabulary.NEUTRAL})\b", "", adjectives, flags=re.IGNORECASE).strip(" \n-")
    for total, words, part in vocabulary.PARTS:
        is_named = re.fullmatch(words, unexplained, re.IGNORECASE) if unexplained else sentence.goes_on(words)
        if total == measure and is_named:
            return part
    return NO_MEASURE if unexplained or sentence.goes_on(vocabulary.NARROWING) else measure


def choose_share(sentence: Sentence) -> str:
    """Return the measure whose words are closest to a percentage."""
    start = len(sentence.before)
    end = start + len(sentence.phrase)
    text = sentence.before + sentence.phrase + sentence.after
    candidates = []
    for rank, (words, measure) in enumerate(vocabulary.SHARES):
        for word in re.finditer(rf"\b(?:{words})", text, re.IGNORECASE):
            distance = max(word.start() - end, start - word.end())
            candidates.append((distance, rank, measure))
    return min(candidates)[2] if candidates else NO_MEASURE


def narrow_share(measure: str, sentence: Sentence) -> str:
    """Return a percentage's measure, unless the sentence is about a change, or about more time than is measured."""
    if ".availability." in measure and sentence.says(_A_YEAR) and not sentence.says(vocabulary.CHANGE):
        return measure.replace("30d", "365d")
    is_too_long = ".availability." in measure and sentence.says(vocabulary.LONG_TIME)
    return NO_MEASURE if is_too_long or sentence.says(vocabulary.CHANGE) else measure


def choose_resilience(sentence: Sentence, *, is_one_node: bool) -> str:
    """Return the measure for surviving the loss of nodes. Only etcd's is about more than one."""
    if sentence.says(vocabulary.PART_OF_CLUSTER):
        return NO_MEASURE
    if sentence.says(vocabulary.WORKLOADS):
        return "failure.applications_down" if is_one_node else NO_MEASURE
    if is_one_node and not sentence.says(vocabulary.CONTROL_PLANE):
        return "failure.critical_nodes"
    return "etcd.failures_tolerated"


def find_titles(before: str) -> str:
    """Return the titles of the page and of the sections that a text ends in, one on a line."""
    titles: dict[int, str] = {}
    for marks, markdown_title, number, html_title, page_title in _HEADING.findall(before):
        level = int(number or len(marks))
        titles = {above: title for above, title in titles.items() if above < level}
        titles[level] = markdown_title or html_title or page_title
    return "\n".join(titles.values())


def has_words(words: str, text: str) -> bool:
    """Return whether a pattern matches whole words of a text, in any case."""
    return bool(re.search(rf"\b(?:{words})\b", text, re.IGNORECASE))
