"""Seeded pages in which each word occurs once, and where Python-Markdown puts those words."""

import random
import re
from itertools import count
from textwrap import indent

from bs4 import BeautifulSoup, Comment
from markdown import Markdown

BUILT_IN = ["toc", "tables", "fenced_code"]
"""What MkDocs always loads."""
MATERIAL = [
    *BUILT_IN,
    *("admonition", "attr_list", "def_list", "footnotes", "md_in_html"),
    *("pymdownx.details", "pymdownx.superfences", "pymdownx.tabbed", "pymdownx.tasklist"),
]
WORD = re.compile(r"w\d+x")
_SPANS = (
    *("@", "@ @", "@\n@", "**@**", "[@](a.md)", "@[^a]", "@[^b]", "`@[^a]`"),
    *("`@`", "``@ ` @``", "```@```", "`@\n@`", "\\`@\\`", "`<!--` @ `-->`", "<code>@</code>", "@ <!-- @ -->"),
)
_BLOCKS = (
    *("## @", "### @ `@`", "@\n===", "---", "| @ | @ |\n|---|---|\n| `@` | @ |", "    @\n\n    @", "\t@"),
    *("```\n@\n\n@\n```", "~~~yaml\n@\n~~~", "````md\n```\n@\n```\n\n@\n````", "```\nTODO: @\n```"),
    *("<!-- @ -->", "<!--\n@\n@\n-->"),
)
_OUTER_BLOCKS = (
    *("<!-- @\n\nTODO: @\n\n-->", "<pre>\n@\n\nTODO: @\n</pre>", "<div markdown>\n@ `@`\n\n@\n</div>"),
    "<div>\n    <div>@</div>\n\n    <p>`@`</p>\n</div>",
)
_SLIPS = (
    *("```\n@", "```\n@\n\n@\n````", "```\n@\n\n@\n  ```", "```sh a b\n@\n\n@\n```", "it`s @", "<!-- @", "@ -->"),
    *("@ <!-- @\n\n@ -->", "  @", "\N{NO-BREAK SPACE}", "- ```\n  @\n\n  @\n  ```", "<div>"),
)


class _Author:
    """Writes blocks with `@` for each word. A careless one forgets empty lines, indents and closing marks."""

    def __init__(self, seed, is_careless):
        self.random = random.Random(seed)  # noqa: S311
        self.slips = 0.15 if is_careless else 0

    def slip(self, right, wrong):
        return wrong if self.random.random() < self.slips else right

    def write_blocks(self, depth):
        blocks = [self.write_block(depth) for _ in range(self.random.randint(1, 2 if depth else 7))]
        return "".join(block + self.slip("\n\n", "\n") for block in blocks).rstrip("\n")

    def write_paragraph(self):
        start = self.random.choice(["@", "@", "TODO: @"])
        return " ".join([start, *self.random.choices(_SPANS, k=self.random.randint(0, 2))])

    def write_block(self, depth):
        kind = self.random.choice(["text", "text", "leaf", "leaf", "list", "quote", "box"][: 7 if depth < 2 else 4])
        margin = self.slip("    ", self.random.choice(["  ", "\t"]))
        if kind == "text":
            return self.write_paragraph()
        if kind == "leaf":
            blocks = _BLOCKS if depth else _BLOCKS + _OUTER_BLOCKS
            return self.random.choice(self.slip(blocks, _SLIPS))
        inner = self.write_blocks(depth + 1)
        if kind == "quote":
            return indent(f"@\n\n{inner}", "> ", lambda _: True)
        if kind == "box":
            start = self.random.choice(["!!! note", '??? tip "@"', '=== "@"'])
            return f"{start}\n\n{indent(inner, margin)}"
        bullet = self.random.choice(["- ", "1. ", "- [ ] "])
        rest = self.random.choice([f"\n{bullet}@", f"\n{margin}- @", f"\n\n{indent(inner, margin)}"])
        return f"{bullet}{self.write_paragraph()}{rest}"


def write_page(seed, *, is_careless=False):
    author = _Author(seed, is_careless)
    notes = author.random.choice(["", "[^a]: @ @\n[^b]: @ @", "[^a]: @ @[^b]\n\n    @\n\n[^b]: @ @[^a]"])
    numbers = count()
    page = re.sub("@", lambda _: f"w{next(numbers)}x", f"\n{author.write_blocks(0)}\n\n{notes}\n")
    return page.replace("\n", author.slip("\n", "\r\n"))


class Judge:
    """Python-Markdown with some extensions."""

    def __init__(self, extensions):
        """Load the extensions."""
        self._markdown = Markdown(extensions=extensions)

    def render(self, page):
        """Return the tree of a page's HTML."""
        return BeautifulSoup(self._markdown.reset().convert(page), "html.parser")

    def list_prose(self, page):
        """Return the words that are neither code nor a comment."""
        texts = self.render(page).find_all(string=True)
        prose = [text for text in texts if not (isinstance(text, Comment) or text.find_parent(["pre", "code"]))]
        return set(WORD.findall(" ".join(prose)))

    def list_notes(self, page):
        """Return the words of paragraphs and items that begin with `TODO:`, and of the footnotes that only they use."""
        tree = self.render(page)
        words = set()
        used = []
        for block in tree.find_all(["p", "li"]):
            if re.match(r"\s*(\[ \] )?TODO:", block.get_text()):
                first = next(text for text in block.find_all(string=True) if "TODO:" in text)
                if not first.find_parent(["pre", "code"]):
                    words.update(WORD.findall(str(block)))
                    used += block.select("a.footnote-ref")
                    block.extract()
        dropped = _reach_footnotes(tree, used)
        public = [link for link in tree.select("a.footnote-ref") if link.find_parent(id=dropped.__contains__) is None]
        for name in dropped - _reach_footnotes(tree, public):
            words.update(WORD.findall(str(tree.find(id=name))))
        return words


def _reach_footnotes(tree, links):
    """Return the IDs of the footnotes that these links lead to, also through other footnotes."""
    reached = set()
    links = list(links)
    while links:
        name = links.pop()["href"].removeprefix("#")
        if name not in reached and (note := tree.find(id=name)):
            reached.add(name)
            links += note.select("a.footnote-ref")
    return reached
