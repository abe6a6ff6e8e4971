"""Show other programs' templates in code blocks and inline code as they were typed.

**In code, a tag is a macro if it uses something that the page has:** a variable, a macro or a file to include.
A statement is judged as one with its `else` and its end. Our own names always count, so that a mistake near them is
reported. The built-in names, which other programs have too, only count with a field that they have: `config.site_name`
does, while `config.x` and `namespace` don't.

Any other expression with an unknown name, or with nothing but a plain value, is shown as typed. The remaining tags
may hide private text: conditions, loops and assignments. They run, unless Jinja fails on their *section*,
which is the tags of one block that are no macros. A branch of a macro is a section of its own, as Jinja may never reach
it. Comments, `raw` and `{% if false %}` always run.

A tag that's no macro, but that Jinja can run, may be meant either way. So may a macro among pasted tags.
The build names their lines.
"""

from __future__ import annotations

import html
import re
from bisect import bisect
from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping
from contextlib import suppress
from difflib import get_close_matches
from itertools import pairwise
from typing import NamedTuple

from jinja2 import Environment, StrictUndefined, Template, TemplateError, Undefined, meta, nodes, pass_context
from jinja2.defaults import DEFAULT_NAMESPACE
from jinja2.ext import Extension
from jinja2.idtracking import symbols_for_node
from jinja2.runtime import Context

from kubefolio.rendering.components.masking import hide_tags, mask
from kubefolio.support.page_text import blank_code, list_code_ends

_OUR_MACROS = ("claim", "measure", "portfolio")
_BUILT_IN = {"config", "context", "environment", "files", "filters", "git", "macros", "navigation", "now", "page"}
_BUILT_IN |= {"plugin", *DEFAULT_NAMESPACE}
_USE = re.compile(r"""(?<![\w.$])(?P<name>\w+)(?:(?P<call>\()|(?:\.|\[["']?)(?P<field>\w+))|"[^"]*"|'[^']*'""")
"""A name that's called or has a field. Strings are matched to skip them."""
_OUR_LINK = re.compile(r'<a (?:class="kf-fact"|href="claim:).*?</a>')
DOUBT_MACRO = "kubefolio_doubt"
"""The function that gets a page's text, and the positions of the tags that may be meant either way."""
_JUDGED = "<judged>"
"""The name of a template whose code needs no second look."""


class _Tag(NamedTuple):
    text: str
    start: int
    code_end: int
    """Where its block or span ends; 0 outside of code."""


class _Section(NamedTuple):
    first_code_end: int
    last_code_end: int
    """Differs from the first for a statement that ends in a later block."""
    branch_start: int


class _Assignment(NamedTuple):
    name: str
    scope_end: float
    section: _Section | None
    """None if a macro assigns the name."""


def uses_our_names(tag: str) -> bool:
    """Return whether a tag reads our facts or calls one of our macros, even a misspelt one."""
    return any(
        get_close_matches(use["name"], _OUR_MACROS, cutoff=0.8) if use["call"] else use["name"] == "facts"
        for use in _USE.finditer(tag)
    )


def _list_names(tree: nodes.Template) -> set[str]:
    """Return the names that a tag reads. `break` and `continue` need a loop."""
    names = {name.name for name in tree.find_all(nodes.Name) if name.ctx == "load"}
    names |= {name.name for name in tree.find_all(nodes.NSRef)}
    return names | {"loop"} if any(tree.find_all((nodes.Break, nodes.Continue))) else names


def _list_targets(tree: nodes.Template) -> set[str]:
    """Return the names that a statement assigns for its body."""
    targets = {name.name for name in tree.find_all(nodes.Name) if name.ctx != "load"}
    return (
        targets | {"loop", "caller", "varargs", "kwargs"} if any(tree.find_all((nodes.For, nodes.Macro))) else targets
    )


def _hide_links(printed: str) -> str:
    """Return what a macro printed, with our links in a form that code shows as plain text."""

    def hide(link: re.Match[str]) -> str:
        return hide_tags(re.sub("(?<=>)[^<]+", lambda words: mask(html.unescape(words[0])), link[0]))

    return _OUR_LINK.sub(hide, printed)


class PastedCode(Extension):
    """The extension for the environment of a macros plugin."""

    priority = 50  # before `Anchors`

    def __init__(self, environment: Environment) -> None:
        super().__init__(environment)
        environment.filters.update(kubefolio_compile=self._compile, kubefolio_hide_links=_hide_links)
        starts = (environment.variable_start_string, environment.block_start_string, environment.comment_start_string)
        self._start = re.compile("|".join(map(re.escape, sorted(starts, key=len, reverse=True))))

    def preprocess(self, source: str, name: str | None, filename: str | None = None) -> str:
        """Return a page with tags in its code as one that's compiled later, when its variables are known."""
        if name == _JUDGED or not self._start.search(source) or not any(tag.code_end for tag in self._scan(source)):
            return source
        return self._state(f" extends '{source.encode().hex()}' | kubefolio_compile({filename or '<template>'!r}) ")

    @pass_context
    def _compile(self, context: Context, encoded: str, filename: str) -> Template:
        """Return the template of a page in which the start of each pasted tag is text. Its lines don't move."""
        env = self.environment
        source = bytes.fromhex(encoded).decode().replace("\r\n", "\n")
        tags = list(self._scan(source))
        typed = {tag for tag in tags if tag.code_end and tag.text == env.comment_start_string}
        comments = {tag for tag in tags if tag.code_end and tag.text.startswith(env.comment_start_string)} - typed
        groups = self._group([tag for tag in tags if tag not in typed and tag not in comments])
        variables = context.get_all()
        as_typed, foreign = self._find_typed(groups, variables)
        typed |= as_typed
        doubtful = {*comments, *self._list_doubtful(groups, foreign, as_typed, variables)}
        if doubtful and DOUBT_MACRO in variables:
            first_of_block = {tag.code_end: tag.start for tag in reversed(tags) if tag in doubtful}
            variables[DOUBT_MACRO](source, sorted(first_of_block.values()))
        for tag in reversed(tags):
            new = self._start.sub(self._quote, tag.text) if tag in typed else self._print_plainly(tag)
            source = source[: tag.start] + new + source[tag.start + len(tag.text) :]
        return env.template_class.from_code(env, env.compile(source, _JUDGED, filename), env.make_globals(None))

    def _list_doubtful(
        self, groups: list[list[_Tag]], foreign: set[_Tag], typed: set[_Tag], variables: Mapping[str, object]
    ) -> Iterator[_Tag]:
        """Yield the first tag of each group that may be meant either way."""
        pasted_blocks = {tag.code_end for tag in typed}
        for group in groups:
            first = group[0]
            if first in typed:
                is_doubtful = self._could_run(group, variables)
            elif first in foreign:
                is_doubtful = True
            else:  # another program's variable may have the name of one of the page's
                is_doubtful = first.code_end in pasted_blocks and not uses_our_names(first.text)
            if is_doubtful:
                yield first

    def _could_run(self, group: list[_Tag], variables: Mapping[str, object]) -> bool:
        """Return whether some tags allow for a name that the page lacks, as with `default` or `is defined`."""
        tree = self._parse(group)
        if not tree or _list_names(tree) <= variables.keys():
            return False
        with suppress(Exception):  # of any filter or function
            self.environment.overlay(undefined=StrictUndefined).from_string(tree).render(variables)
            return True
        return False

    def _print_plainly(self, tag: _Tag) -> str:
        """Return a macro that prints no link of ours into code, and still strips the same spaces."""
        tree = tag.code_end and self._parse([tag])
        if not (tree and any(tree.find_all((nodes.Output, nodes.Include)))):
            return tag.text
        before = "-" if re.match(rf"(?:{self._start.pattern})-", tag.text) else ""
        ends = (f"-{self.environment.variable_end_string}", f"-{self.environment.block_end_string}")
        after = "-" if tag.text.endswith(ends) else ""
        return self._state(f"{before} filter kubefolio_hide_links ") + tag.text + self._state(f" endfilter {after}")

    def _state(self, statement: str) -> str:
        return f"{self.environment.block_start_string}{statement}{self.environment.block_end_string}"

    def _quote(self, start: re.Match[str]) -> str:
        escaped = "".join(f"\\U{ord(character):08x}" for character in start[0])  # so that `Anchors` passes it by
        return f"{self.environment.variable_start_string} '{escaped}' {self.environment.variable_end_string}"

    def _scan(self, source: str) -> Iterator[_Tag]:
        """Yield the tags of a page, without `raw` and what it holds."""
        env = self.environment
        block, block_end = map(re.escape, (env.block_start_string, env.block_end_string))
        note, note_end = map(re.escape, (env.comment_start_string, env.comment_end_string))
        raw = re.compile(rf"(?s){block}[-+]?\s*raw\s*-?{block_end}.*?{block}[-+]?\s*endraw\s*[-+]?{block_end}")
        # Neither an anchor nor the shell's `${#list[@]}` begins a comment.
        surely_comment = rf"{note}(?:[-\s]|[^{{}}`\n]*{note}).*?"
        comment = re.compile(rf"(?s)(?:{surely_comment}|(?<!\$){note}(?:(?!(?<!\$){note}).)*?){note_end}")
        page = source.replace("<!--", "<!- ")  # code that's commented out is still code
        prose = blank_code(page, keeps_comments=True)
        ends = list_code_ends(page)
        position = 0
        while opening := self._start.search(source, position):
            start = opening.start()
            code_end = ends[bisect(ends, start)] if prose[start] == " " else 0
            whole = raw.match(source, start) or comment.match(source, start)
            text = whole[0] if whole else self._read_tag(source[start : code_end or None], opening[0])
            position = start + len(text)
            if not raw.match(text):
                yield _Tag(text, start, code_end if position <= code_end else 0)

    def _read_tag(self, source: str, opening: str) -> str:
        """Return the expression or statement that a text begins with; only its opening if it has no end."""
        if opening == self.environment.comment_start_string:
            return opening
        length = 0
        with suppress(TemplateError):
            for _, token, value in self.environment.lex(source):
                length += len(value)
                if token.endswith("_end"):
                    return source[:length].rstrip()
        is_statement = opening == self.environment.block_start_string
        end = self.environment.block_end_string if is_statement else self.environment.variable_end_string
        return source[: source.index(end) + len(end)] if end in source else opening

    def _parse(self, tags: list[_Tag]) -> nodes.Template | None:
        env = self.environment
        comment = f"{env.comment_start_string} {env.comment_end_string}"  # Jinja overlooks an open `raw` at the end
        with suppress(TemplateError):
            return env.parse("".join(tag.text for tag in tags) + comment, _JUDGED)
        return None

    def _group(self, tags: list[_Tag]) -> list[list[_Tag]]:
        """Return the tags with each statement's parts together. Only in a well-formed page may they leave a block."""
        statement = re.compile(rf"{re.escape(self.environment.block_start_string)}[-+]?\s*(\w+)")
        keywords = {tag: found[1] for tag in tags if (found := statement.match(tag.text))}
        is_well_formed = self._parse(list(keywords))
        stacks = defaultdict[int, list[list[_Tag]]](list)
        groups = []
        for tag in tags:
            stack = stacks[0 if is_well_formed else tag.code_end]
            keyword = keywords.get(tag, "")
            if stack and keyword.startswith(("end", "elif", "else")):
                group = stack.pop() if keyword.startswith("end") else stack[-1]
                group.append(tag)
            else:
                groups.append([tag])
                if keyword and not self._parse([tag]):
                    stack.append(groups[-1])
        return groups

    def _find_typed(self, groups: list[list[_Tag]], variables: Mapping[str, object]) -> tuple[set[_Tag], set[_Tag]]:
        """Return the tags that are shown as typed, and all that are no macros."""
        typed = set[_Tag]()
        sections = defaultdict[_Section, list[_Tag]](list)
        branches: list[tuple[_Tag, _Tag]] = []
        assignments: list[_Assignment] = []
        for group in groups:
            first = group[0]
            tree = self._parse(group)
            names = _list_names(tree) if tree else set()
            local = self._find_assigners(
                first, [each for each in assignments if each.name in names], sections, variables
            )
            names -= set(local)
            section = None
            if None in local.values() or self._is_macro(group, tree, names, variables):
                branches += pairwise(group)
            else:
                around = [opening.start for opening, closing in branches if opening.start < first.start < closing.start]
                own_section = _Section(first.code_end, group[-1].code_end, max(around, default=0))
                section = next(filter(None, local.values()), own_section)
                sections[section] += group
                if not tree or self._is_foreign_value(first, tree, names, variables):
                    typed.update(group)
            if tree:
                assignments += [_Assignment(name, group[-1].start, section) for name in _list_targets(tree)]
                assignments += [_Assignment(name, float("inf"), section) for name in symbols_for_node(tree).stores]
        for tags in sections.values():
            if not typed.issuperset(tags) and self._fails(tags, variables):
                typed.update(tags)
        return typed, set[_Tag]().union(*sections.values())

    def _find_assigners(
        self,
        tag: _Tag,
        assignments: list[_Assignment],
        sections: Mapping[_Section, list[_Tag]],
        variables: Mapping[str, object],
    ) -> dict[str, _Section | None]:
        """Return the section that assigns each name for a tag; None for a macro, or for an earlier block that runs."""
        assigners: dict[str, _Section | None] = {}
        for name, scope_end, section in reversed(assignments):  # the last one counts, and running a section is slow
            if tag.start >= scope_end or name in assigners:
                continue
            if not section or tag.start < section.last_code_end:
                assigners[name] = section
            elif not self._fails(sections[section], variables):
                assigners[name] = None
        return assigners

    def _is_macro(
        self, group: list[_Tag], tree: nodes.Template | None, names: set[str], variables: Mapping[str, object]
    ) -> bool:
        """Return whether a group uses something that the page has. If it's an expression, it must also work."""
        env = self.environment
        text = "".join(tag.text for tag in group)
        if uses_our_names(text) or not all(tag.code_end for tag in group):
            return True
        if not tree:
            return False
        for file in filter(None, meta.find_referenced_templates(tree)):
            with suppress(TemplateError):
                if env.loader and env.loader.get_source(env, file):
                    return True
        has = {self._has(name, text, variables) for name in names - _list_targets(tree)}
        if text.startswith(env.block_start_string):
            return True in has or bool(tree.find(nodes.If) and not _list_names(tree))
        return True in has and not self._fails(group, variables if False in has else None)

    def _is_foreign_value(
        self, tag: _Tag, tree: nodes.Template, names: Collection[str], variables: Mapping[str, object]
    ) -> bool:
        """Return whether a tag only prints something unknown, or a value that needs no braces, like `{{ false }}`."""
        if not tag.text.startswith(self.environment.variable_start_string) or tree.find(nodes.CondExpr):
            return False
        if all(isinstance(part, nodes.Const | nodes.Tuple) for part in tree.find_all(nodes.Expr)):
            value = "".join(str(part.value) for part in tree.find_all(nodes.Const))
            return bool(re.search(r"\w", value)) and not self._start.search(value)
        return any(self._has(name, tag.text, variables) is False for name in names)

    def _fails(self, tags: list[_Tag], variables: Mapping[str, object] | None) -> bool:
        """Return whether Jinja can't compile some tags, or can't run them with these variables."""
        if not (tree := self._parse(sorted(tags, key=lambda tag: tag.start))):
            return True
        try:
            template = self.environment.from_string(tree)
            if variables is not None:
                template.render(variables)
        except Exception:  # noqa: BLE001  # of any filter or function
            return True
        return False

    def _has(self, name: str, text: str, variables: Mapping[str, object]) -> bool | None:
        """Return whether the page has a name in the way that a tag uses it; None for a built-in function or method."""
        value = variables.get(name)
        is_owners = value and isinstance(value, str | list)
        if is_owners or not (name in _BUILT_IN or callable(value)):
            return name in variables
        use = next((use for use in _USE.finditer(text) if use["name"] == name), None)
        if use and use["call"]:
            return None if name in _BUILT_IN else True
        if not use or isinstance(field := self.environment.getattr(value, use["field"]), Undefined):
            return False
        return None if callable(field) else True
