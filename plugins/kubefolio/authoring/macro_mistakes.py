"""Find the line of a mistake in a macro. Engines count in a text that hooks have changed, so the file is searched."""

from __future__ import annotations

import re
from dataclasses import replace
from pathlib import Path

from jinja2 import Environment, TemplateSyntaxError

from kubefolio.authoring.page_files import read_leniently
from kubefolio.config.mkdocs_yml import list_plugins
from kubefolio.config.project import Project
from kubefolio.rendering.macros.pasted_code import uses_our_names
from kubefolio.support.page_text import blank_code
from kubefolio.support.problems import Place, Problem, Severity
from kubefolio.support.text import line_at

_QUOTED = re.compile(r"(?<!\w)'([^']+)'|has no element -?(\d+)")
_LACKING = re.compile(r"it needs a (\w+)")
_RAW = "If this isn't a macro, put it between {% raw %} and {% endraw %}"


def describe_macro_mistake(project: Project, page: str, text: str) -> Problem:
    """Return the problem for what Jinja says of a page; without a line if its words don't show which."""
    return place_macro_mistake(project, page, Problem(Severity.ERROR, text))[0]


def place_macro_mistake(project: Project, page: str, mistake: Problem) -> list[Problem]:
    """Return a mistake once for each macro of the page that has it, with that macro's line.

    The macros are found by the words of the message. A syntax error, or a macro that's only in code, comes once with
    advice on `{% raw %}`, as it may be another program's template. If no macro fits, there's no line.
    """
    docs = project.docs
    file = docs / page
    text = file.read_text("utf-8", "replace") if file.is_file() else ""
    words = mistake.sentences
    in_page = mistake.at(Place(f"{docs.name}/{page}"))
    in_code = replace(in_page, message=words.rstrip("."), remedy=_RAW)
    environment = _make_environment(project)
    own_text = _blank_pasted(text, environment)
    for source in (own_text, text):
        try:
            environment.parse(source)
        except TemplateSyntaxError as error:
            if str(error.message) in words:
                return [replace(in_code, line=error.lineno)]
    macros = _find_macros(text, words, environment) or _find_macros(own_text, words, environment)
    prose = blank_code(text)
    if in_prose := [macro for macro in macros if prose[macro.start()] != " "]:
        return [replace(in_page, line=line_at(text, macro.start())) for macro in in_prose]
    if macros:
        likely = max(macros, key=lambda macro: uses_our_names(macro[0]))
        return [replace(in_code, line=line_at(text, likely.start()))]
    return [in_page]


def _make_environment(project: Project) -> Environment:
    """Return a Jinja environment with the delimiters that the site's macros plugin uses, such as `{{`."""
    options = list_plugins(project.config).get("macros") or {}
    delimiters = {key.removeprefix("j2_"): value for key, value in options.items() if key.endswith("_string") and value}
    return Environment(autoescape=True, **delimiters)


def _list_tags(text: str, environment: Environment) -> list[re.Match[str]]:
    """Return the expressions and statements of a text. One without an end reaches to the end of its line."""
    expression = map(re.escape, (environment.variable_start_string, environment.variable_end_string))
    statement = map(re.escape, (environment.block_start_string, environment.block_end_string))
    tags = (rf"{start}(?:(?s:(?!{start}).)*?{end}|.*)" for start, end in (expression, statement))
    return list(re.finditer("|".join(tags), text))


def _blank_pasted(text: str, environment: Environment) -> str:
    """Return a page with its code blanked, which may have other programs' templates. Tags with our names stay."""
    own_text = blank_code(text, keeps_comments=True)
    for tag in _list_tags(text, environment):
        if uses_our_names(tag[0]):
            own_text = own_text[: tag.start()] + tag[0] + own_text[tag.end() :]
    return own_text


def _find_macros(text: str, problem: str, environment: Environment) -> list[re.Match[str]]:
    """Return the macros of a text that the message `problem` is likely about.

    Each name or index that it quotes narrows the choice, as does an option that it says is missing, unless no macro
    would be left. A text's only macro is always chosen.
    """
    macros = _list_tags(text, environment)
    found = macros if len(macros) == 1 else []
    for name, index in _QUOTED.findall(problem.partition("Did you mean")[0]):
        word = re.compile(rf"(?<!\w)(?<!\w-){re.escape(name or index)}(?!-?\w)")
        found = [macro for macro in found or macros if word.search(macro[0])] or found
    for option in _LACKING.findall(problem):
        found = [macro for macro in found if not re.search(rf"\b{option}\s*=", macro[0])] or found
    return found


def locate_in_page(page: Path, source: str, position: int) -> int:
    """Return the line in a page's file for a position in `source`, the text that Jinja got; 0 if the file lacks it.

    That text has no front matter, and hooks may have changed it, so the line is found by its content.
    """
    given = source.split("\n")
    index = source.count("\n", 0, position)
    numbers = [number for number, line in enumerate(read_leniently(page).split("\n"), 1) if line == given[index]]
    equal_lines_above = given[:index].count(given[index])
    return next(iter(numbers[equal_lines_above:]), 0)
