"""A reader sees the same text for `facts` as Jinja gives for plain data."""

import html
import json
import random
import re
from datetime import UTC, datetime
from functools import cache
from types import SimpleNamespace

import msgspec
import pytest
import yaml
from bs4 import BeautifulSoup
from jinja2 import DictLoader, Environment
from jinja2.defaults import DEFAULT_FILTERS, DEFAULT_TESTS
from markdown import Markdown
from pymdownx.superfences import fence_code_format

from kubefolio.engines.mkdocs.markdown_copy import convert_prose
from kubefolio.facts.base import Missing, Partial, Reading
from kubefolio.facts.fleet import Cluster
from kubefolio.facts.merge import ROUTE_FIELDS, WORKLOAD_FIELDS
from kubefolio.rendering.components.notice import PageOptions
from kubefolio.rendering.components.prose import Printed
from kubefolio.rendering.macros.jinja_extension import FactsExtension
from kubefolio.rendering.macros.variables import list_filters, wrap_facts
from kubefolio.support.errors import PageError
from tests.scenarios import scenario, without
from tests.scenarios.hostile_strings import HOSTILE, INVISIBLE

TIME = datetime(2026, 11, 21, 14, 5, tzinfo=UTC)
ORDINARY = ("node-1", "Talos (v1.13.4)", "ghcr.io/a/b:1.2@sha256:0f", "v1.34.6+k3s1", "containerd://2.1.6", "x86_64")
ODD = ("*.example.org", "0 3 * * *", "https://www.example.org/?a=1&b", '<i>"a_b_c"</i> \\ [x]', "-1", "fd00:a:b::1")
NAMES = [text for text in (*HOSTILE, *ORDINARY, *ODD) if text not in INVISIBLE and text.strip() and len(text) < 100]
PYMDOWN = "superfences inlinehilite magiclink emoji smartsymbols tilde caret mark keys snippets arithmatex details"
MARKDOWN = Markdown(
    extensions=[
        *("extra", "toc", "admonition", "kubefolio.rendering.markdown_extension"),
        *(f"pymdownx.{name}" for name in PYMDOWN.split()),
    ],
    extension_configs={
        "pymdownx.superfences": {
            "custom_fences": [{"name": "mermaid", "class": "mermaid", "format": fence_code_format}]
        }
    },
)


class Item(msgspec.Struct, frozen=True):
    """A fact with fields."""

    name: str
    size: int


def make_environment(*extensions):
    environment = Environment(extensions=extensions, loader=DictLoader({"part": "{{ f.text }}"}))  # noqa: S701
    environment.filters |= list_filters("en")
    environment.globals.update(
        re=re, yaml=yaml, json=json, html=html, sorted=sorted, label=lambda text: f"a {text:>3} z"
    )
    return environment


PLAIN = make_environment()
OURS = make_environment(FactsExtension)
compile_once = cache(Environment.from_string)


def render_plain(template, text):
    items = [{"name": text, "size": 2}, {"name": "b-2", "size": 1}]
    data = SimpleNamespace(text=text, texts=[text, "b-2", text], rows=items, number=6, share=-2.5, flag=True, time=TIME)
    return compile_once(PLAIN, template).render(f=data, literal=text)


def render(template, text="", **further):
    items = (Item(text, 2), Item("b-2", 1))
    data = SimpleNamespace(text=text, texts=(text, "b-2", text), rows=items, number=6, share=-2.5, flag=True, time=TIME)
    vars(data).update(further)
    source = compile_once(OURS, template).render(f=Printed(data), literal=text)
    return BeautifulSoup(MARKDOWN.reset().convert(source), "html.parser")


FILTERS = {
    "f.text": "capitalize center(40) count d('x') default('x',true) first float indent(2,true) int last length list "
    "lower pprint replace('*','x') replace('-','') reverse safe string striptags title tojson trim trim('*<') "
    "truncate(9) upper urlencode wordcount wordwrap(7)",
    "f.texts": "batch(2)|list first join('+') last length list map('upper')|list max min reject('eq',literal)|list "
    "reverse|list select('in',literal)|list slice(2)|list sort tojson unique|list",
    "f.texts[:1]": "random",
    "f.rows": "groupby('name')|map('first')|list join(',','name') rejectattr('size','odd')|list|tojson tojson "
    "selectattr('name','eq',literal)|list|length sort(attribute='name')|tojson sum('size')",
    "f.rows[0]": "dictsort items|list pprint",
    "f.share": "abs filesizeformat float int round",
    "f.flag": "int tojson",
    "f.time": "attr('year')",
    "'%s:%d'": "format(f.text,f.number)",
}
FILTERED = [(value, call) for value, calls in FILTERS.items() for call in calls.split()]
FOR_HTML = {
    "e": "f.text",
    "escape": "f.text",
    "forceescape": "f.text",
    "urlize": "f.text",
    "xmlattr": "{'title': f.text}",
}


def assert_same_in_code(template, texts=(*ORDINARY[:2], *ODD)):
    for text in texts:
        assert render(f"```\n={template}=\n```", text).code.text.strip() == render_plain(f"={template}=", text)


def test_every_built_in_filter_is_tried():
    assert {re.match(r"\w+", call)[0] for _, call in FILTERED} | set(FOR_HTML) == set(DEFAULT_FILTERS)


@pytest.mark.parametrize(("value", "call"), FILTERED)
def test_a_filter_gives_what_it_gives_for_plain_data(value, call):
    assert_same_in_code(f"{{{{ {value}|{call} }}}}")


@pytest.mark.parametrize("name", FOR_HTML)
def test_a_filter_for_html_escapes_once(name):
    template = f"<div>{{{{ {FOR_HTML[name]}|{name} }}}}</div>"
    for text in ODD:
        assert render(template, text).text == BeautifulSoup(render_plain(template, text), "html.parser").text


@pytest.mark.slow
@pytest.mark.parametrize("name", DEFAULT_TESTS)
def test_a_test_answers_as_for_plain_data(name):
    applying = []
    for value in ("f.text", "f.texts", "f.number", "f.share", "f.flag", "f.time"):
        for argument in ("", ", literal ~ 'a'", ", 3", ", true", ", f.time.replace(year=2000)"):
            template = f"{{{{ [{value}] | select('{name}'{argument}) | list | length }}}}"
            if name in ("lower", "upper") and value != "f.text":  # other values print in words of our own
                continue
            try:
                render_plain(template, ODD[0])
            except TypeError:
                continue
            applying.append(template)
    assert applying
    assert_same_in_code(" ".join(applying), ODD[:1])


@pytest.mark.parametrize(
    "template",
    [
        "{{ f.text == literal }} {{ f.text in literal }} {{ literal in f.text }} {{ {literal: 1}[f.text] }}",
        "{{ f.text ~ '*' == literal + '*' }} {{ ('%s!' % f.text).split('*') }} {{ '{}'.format(f.text).count('*') }}",
        "{{ f.text.partition('.') }} {{ f.text.rsplit(' ', 1) }} {{ f.text.startswith(('*', 'https:')) }}",
        "{% set x %}{{ f.text }}{% endset %}{{ x == literal }} {{ x | length }} {{ x.removeprefix('*.') }}",
        "{% macro m(x) %}{{ x }}{{ caller() }}{% endmacro %}{% call m(f.text) %}{{ f.text[1:] }}{% endcall %}",
        "{% filter replace('*', 'x') | title %}{{ f.text }}{% endfilter %}",
        "{% set n = namespace(x='') %}{% for t in f.texts %}{% set n.x = n.x ~ t ~ loop.index %}{% endfor %}{{ n.x }}",
        "{{ f.texts + ['x'] }} {{ f.texts[-1] }} {{ sorted(f.texts) }} {{ f.texts == [literal, 'b-2', literal] }}",
        "{{ f.time.strftime('%F') }} {{ f.time - f.time }} {{ f.share * f.number }} {{ 1 < f.number < 9 }}",
        "{{ f.rows[0].other is defined }} {{ f.rows[0].other | default('x') }} {{ f.rows[0]['name'] }}",
        "{{ html.escape(f.text) }}",
    ],
)
def test_an_expression_gives_what_it_gives_for_plain_data(template):
    assert_same_in_code(template)


def test_regular_expressions_see_ordinary_names_as_they_are():
    assert_same_in_code(r"{{ re.split('[-.:/@+_()]', f.text) }} {{ json.dumps(f.texts) }}", ORDINARY)


WAYS = (
    "{{ f.text }}",
    "{{ f.text | safe }}",
    "{{ f.text | upper | trim }}",
    "{{ f.text | title }}",
    "{{ f.text | reverse }}",
    "a{{ f.text | striptags }}",
    "a{{ f.text[1:] }}",
    "{{ f.text | replace('e', 'E') }}",
    "{{ f.text.split() | join(' ') }}",
    "{{ f.texts | sort | join(', ') }}",
    "{{ ', '.join(f.texts) }}",
    "{{ '%s z' % f.text ~ ' z' }}",
    "{{ label(f.text) }}",
    "{{ re.sub('l', 'L', f.text) }}",
    "{% set x %}{{ f.text }}{% endset %}{{ x }}",
    "{% include 'part' %}",
)
PLACES = (
    "@",
    "**@**",
    "## @",
    "- @",
    "| h |\n|---|\n| @ |",
    "`@`",
    "```\n@\n```",
    "```yaml\n@\n```",
    "[@](x)",
    "<p>@</p>",
)


def list_elements(page):
    return [(tag.name, sorted(tag.attrs)) for tag in page.find_all() if not tag.find_parent("pre")]


@pytest.mark.slow
@pytest.mark.parametrize("place", PLACES)
def test_hostile_names_read_as_plain_text_and_add_no_element(place):
    chance = random.Random(1)  # noqa: S311
    frame = render(place.replace("@", "WORD"))
    for name in NAMES:
        text = name + chance.choice(("", chance.choice(NAMES)))
        way = chance.choice(WAYS)
        page = render(place.replace("@", way), text)
        assert page.text.split() == frame.text.replace("WORD", render_plain(way, text)).split(), (way, text)
        assert list_elements(page) == list_elements(frame), (way, text)


def test_the_owners_markup_works_through_filters():
    page = render("{{ ('**' ~ f.text ~ '**') | replace('|', '<br>') | upper }}", "*a|b*")
    assert str(page) == "<p><strong>*A<br/>B*</strong></p>"


@pytest.mark.parametrize("link", ["[x]({{ f.text }})", '<a href="{{ f.text }}">x</a>'])
def test_a_link_leads_to_the_clusters_url_unless_that_is_code(link):
    for url in ('https://www.example.org/a_(b)?c="d"&e#f', "notes/a--b.md"):
        assert render(link, url).a["href"] == url
    for url in ("javascript:alert(1)", " JavaScript:x", "data:text/html,x", "claim:mine"):
        assert render(link, url).a["href"] == "#"


@pytest.mark.parametrize("dump", ["f.text | tojson", "json.dumps(f.text)"])
def test_json_has_the_clusters_text_in_a_script_and_in_code(dump):
    text = "".join(NAMES)
    page = render(f"<script>{{{{ {dump} }}}}</script>\n\n```json\n{{{{ {dump} }}}}\n```", text)
    assert json.loads(page.script.string) == json.loads(page.code.text) == text


def test_a_diagram_gets_mermaids_own_escapes():
    page = render('```mermaid\n{{ f.texts[1] }}["{{ f.text }}"]\n```', '"]<b>')
    assert page.text == 'b-2["#34;#93;#60;b#62;"]'


def test_the_markdown_copy_has_the_text_of_code():
    assert ODD[3] in convert_prose(str(render("```yaml\n{{ f.text }}\n```", ODD[3])))


def test_values_print_in_words_in_prose_and_in_code():
    values = "{{ f.flag }} {{ f.texts }} {{ f.whole }} {{ f.time }} {{ f.gone | bytes }}"
    page = render(f"{values}\n\n```sh\n{values}\n```", "a", whole=4.0, gone=Missing("it's <away>"))
    assert page.p.text == page.code.text.strip() == "yes a, b-2, a 4 21 Nov 2026, 14:05 UTC not measured"
    assert render("{{ (f.time | striptags)[:11] }}").text == "21 Nov 2026"
    assert page.time["datetime"] == "2026-11-21T14:05:00Z"
    assert page.p.span["title"] == "it's <away>"


@pytest.mark.parametrize(
    "use",
    ["[0]", "[:2]", "|sort", "|last", "|join", "|sum", "|int", "|map('upper')|list", "|selectattr('x')|list", " + 1"],
)
def test_what_was_not_read_is_never_empty_or_zero(use):
    with pytest.raises(PageError, match="it's away"):
        render(f"{{{{ (f.gone{use}) | length }}}}", gone=Missing("it's away"))


@pytest.mark.parametrize(("field", "kinds"), [("hosts", ROUTE_FIELDS), ("images", ("pods", *WORKLOAD_FIELDS))])
def test_unread_hosts_and_images_are_never_empty(field, kinds):
    def print_lists(facts):
        template = OURS.from_string("{% for app in facts.applications %}<{{ app[field] | sort | join }}>{% endfor %}")
        return template.render(facts=wrap_facts(Cluster("", facts), PageOptions(), str), field=field)

    assert "not measured" not in print_lists(scenario("healthy"))
    unread = print_lists(without(scenario("healthy"), *kinds))
    assert "not measured" in unread
    assert "<>" not in unread


def test_a_selection_by_an_unread_field_is_not_empty():
    template = "{{ f.rows | selectattr('size') | map(attribute='name') | join }}"
    unread = Item("a", Missing("it's away"))
    assert render(template, rows=(unread,)).text == "not measured"
    assert render(template, rows=(unread, Item("b", 1))).text == "b"


def test_a_partly_read_list_is_not_empty():
    origin = msgspec.structs.replace(scenario("healthy").pods.origin, partial=Partial(Missing("it's away")))
    assert render("{{ f.a }}; {{ f.b }}", a=Reading((), origin), b=Reading(("x",), origin)).text == "not measured; x"


@pytest.mark.parametrize("dump", ["dump", "safe_dump"])
@pytest.mark.parametrize("text", [*ODD, "a:\tb\n c"])
def test_yaml_has_the_same_data(dump, text):
    template = f"{{{{ yaml.{dump}([f.text, f.texts, f.rows, f.share, f.flag, f.time]) }}}}"
    shown = render(f"```yaml\n{template}\n```", text).text
    assert yaml.safe_load(shown) == yaml.safe_load(render_plain(template, text))


def test_amounts_print_as_on_generated_pages():
    page = render("{{ (1.5 * 2**30) | bytes }}, {{ (f.time - f.time.replace(hour=11, minute=50)) | duration }}")
    assert page.text.replace("\xa0", " ") == "1.5 GiB, 2 h 15 min"
    assert render("{{ 0.342 | percent }}").text == "34.2%"
    with pytest.raises(PageError, match="the 'bytes' filter needs a number, not '1Gi'"):
        render("{{ f.text | bytes }}", "1Gi")
