"""Other programs' templates in code appear as typed, and macros in code work. Jinja and Markdown are the judges."""

import json
import re
import textwrap

import pytest
from bs4 import BeautifulSoup
from jinja2 import DebugUndefined, DictLoader, Environment, StrictUndefined, TemplateError

from kubefolio.authoring.macro_mistakes import describe_macro_mistake
from kubefolio.cli.setup.writers.starter import Answers, build_starter, write_starter
from kubefolio.config.project import load_project
from kubefolio.rendering.macros.anchors import Anchors
from kubefolio.rendering.macros.jinja_extension import FactsExtension
from kubefolio.rendering.macros.pasted_code import PastedCode
from tests.engines.sites import SmallSite
from tests.scenarios.small_example import SMALL, write_small_example

PASTED = [
    """kubectl get pods -o go-template='{{range .items}}{{.metadata.name}}{{"\\n"}}{{end}}'""",
    "{{- if .Values.on -}}\n  {{- toYaml . | nindent 4 }}\n{{- else }}{{/* note */ -}}\n{{- end }}",
    '{{ include "a.name" . }} {{ printf "{{ version }}" $x }} {{ now | date "2006" }} {{ .facts.a }} {{ end }}',
    "token: ${{ secrets.TOKEN }} ${{ github.ref == 'main' && !cancelled() }}",
    'echo "${#list[@]} ${#} ${#@} ${name%#}"',
    "{{ $labels.instance }} {{ $value | humanize }}",
    "{{instance}} {{namespace}} {{ range }} {{cluster}} {{ claim }}",
    "{{ item }} {{ x | default('y') }} {{ lookup('env', 'HOME') }} {{ version | to_nice_yaml }}",
    "{{ config.x }} {{ config }} {{ environment }} {{ environment | default('dev') }} {{ now(utc=true) }}",
    "{% for version in groups['all'] %}{{ version }} {{ loop.index }}{% endfor %}",
    "{% set port = 80 %}{% if tls is defined %}{{ tls }}:{{ port }}{% else %}{{ vars.host }}{% endif %}",
    "{% set limit = 20 %}\n{{ states('sensor.attic') | float > limit }}",
    "{% macro row(a) %}{{ a }}{% endmacro %}\n{{ row(item.name) }}",
    "{% for light in states.light %}{% if light.on %}{% break %}{% endif %}{% endfor %}",
    "# {{ ansible.managed }}\n{% for key, value in config.items() %}{{ key }}={{ value }}{% endfor %}",
    'if: ${{ false }} A --> B{{"Load balancer"}} int a[1][2] = {{1, 2}};',
    '{% extends "base.html" %}{% load static %}{% block a %}b{% endblock %}',
    "{% raw %}",
    *("{% if %}", "{% if a %}", "{% endif %}", "{{", "{%", "{#a", "{{{ a }}}", '{{"a": {"b": 1}}'),
]
MACROS = [
    "{{ version }} {{ config.site_name }} {{ config['site_name'] }} {{ twice(version) }} {{ now() }}",
    "{{ config.get('site_name') }} {% for key, value in config.items() %}{{ key }}={{ value }}{% endfor %}",
    "{{ page.meta.x | default('y') }} {{ other | default(version) }} {{ twice({'a': {'b': 1}} | length) }}",
    "{% for host in hosts %}{{ loop.index }} {{ host }}{% else %}none{% endfor %}",
    "{% for host in hosts %}{% if loop.last %}{% break %}{% endif %}{{ host }}{% endfor %}",
    "{% for n in range(2) -%} a {{- n -}} b {%- endfor %}",
    "{% set n = namespace(a=1) %}{% set n.a = 2 %}{{ n.a }} {% set b %}c{% endset %}{{ b }}",
    "{% macro m(a) %}{{ a }}{% endmacro %}{{ m(1) }} {% from 'macros.md' import code %}{{ code(2) }}",
    "{% for host in hosts %}{% include 'part.md' %}{% endfor %}{% include 'none.md' ignore missing %}",
    "{% raw %}{{ .Values.a }} {{ version }}{% endraw %}",
    "{% for n in range(2) %}{% if version %}{{ n }}{% endif %}{% endfor %} {{ '${{ secrets.A }}' }}",
    """{{ "{{" }} .a {{ '}}' }} {{ 1 + 1 }}""",
    *("a{# private ${#b} #}", "{% if internal is defined %}private{% endif %}", "{% if false %}{{ a }} b{% endif %}"),
]
PLACES = {
    "fence": lambda code: f"```yaml\n{code}\n```",
    "tildes": lambda code: f"~~~\n{code}\n~~~",
    "span": lambda code: f"Run `{' '.join(code.splitlines())}` now.",
    "indented": lambda code: "Run:\n\n" + textwrap.indent(code, "    "),
    "item": lambda code: "1. Run:\n\n" + textwrap.indent(f"```\n{code}\n```", "    "),
    "tab": lambda code: '!!! note\n\n    === "A"\n\n' + textwrap.indent(f"```\n{code}\n```", " " * 8),
    "quote": lambda code: textwrap.indent(f"```\n{code}\n```", "> "),
}
FILES = {"part.md": "`{{ host }}`", "macros.md": "{% macro code(a) %}`{{ a }}`{% endmacro %}", "go.md": "`{{ .a }}`"}
VARIABLES = {
    "version": "1.2",
    "hosts": ["a", "b"],
    "config": {"site_name": "Lab"},
    "environment": {"system": "Linux"},
    "page": {"meta": {}},
    "now": lambda: "today",
    "twice": lambda value: value * 2,
    "claim": str,
}
each_place = pytest.mark.parametrize("place", PLACES.values(), ids=PLACES)


def render(page, extensions=(FactsExtension, Anchors, PastedCode), undefined=StrictUndefined, **options):
    extensions = [*extensions, "jinja2.ext.loopcontrols"]
    environment = Environment(extensions=extensions, undefined=undefined, loader=DictLoader(FILES), **options)  # noqa: S701
    return environment.from_string(page).render(**VARIABLES)


@each_place
@pytest.mark.parametrize("undefined", [StrictUndefined, DebugUndefined])
def test_pasted_code_stays_as_typed(place, undefined):
    for code in PASTED:
        page = f"{{% if version -%}}\n\n{place(code)}\n\n{{{{ version }}}}{{# private #}}{{% endif %}}"
        assert render(page, undefined=undefined) == f"{place(code)}\n\n1.2"


@each_place
def test_a_macro_in_code_prints_what_jinja_prints(place):
    for code in MACROS:
        assert render(f"```\n{{{{ .a }}}}\n```\n\n{place(code)}") == "```\n{{ .a }}\n```\n\n" + render(place(code), ())


@pytest.mark.parametrize(
    ("page", "expected"),
    [
        ("`{% for host in hosts %}{{ host }} {{ .a }};{% endfor %}`", "`a {{ .a }};b {{ .a }};`"),
        ("{% for item in hosts %}`{{ item }}`, {% endfor %}`{{ item }}`", "`a`, `b`, `{{ item }}`"),
        ("{% if not version %}\n\n    private\n    {% else %}b\n\n{% endif %}", "b\n\n"),
        ("    {# private\n\nprivate #}`{{ .a }}`", "    `{{ .a }}`"),
        ("`{{ .a }} {% raw %}{{ version }}{% endraw %} {% include 'go.md' %}`", "`{{ .a }} {{ version }} `{{ .a }}``"),
        ("<!-- Old:\n\n```\n{{ .a }}\n```\n-->", "<!-- Old:\n\n```\n{{ .a }}\n```\n-->"),
        ("`{% set a = 1 %}`, `{% set b = 2 %}{{ a + b }}`", "``, `3`"),
        ("`{% set version = a.b %}`, `{{ version }}`", "`{% set version = a.b %}`, `1.2`"),
        ("`{{` and `}}` hold {{ version }}", "`{{` and `}}` hold 1.2"),
        ("```\r\n{{ twice(\r\n\r\n\r\n1) }} {{ .a }}\r\n```", "```\n2 {{ .a }}\n```"),
    ],
)
def test_macros_and_pasted_code_share_a_page(page, expected):
    assert render(page) == expected


def test_what_a_lenient_site_hid_stays_hidden():
    page = "`{{ item }}{# private #}`, `${#a}{% if internal %}private{% endif %}`"
    assert render(page, undefined=DebugUndefined) == "`{{ item }}`, `${#a}`"


@each_place
@pytest.mark.parametrize("undefined", [StrictUndefined, DebugUndefined])
def test_what_jinja_hides_stays_hidden(place, undefined):
    codes = [
        "{% if internal is defined %}private {{ internal.host }}{% endif %}",
        "{% for host in internal | default([]) %}private {{ host }} {{ port }}{% endfor %}",
        "{% if not version %}{{ internal.host }}{% endif %}{# private #}",
        "{% macro login() %}private {{ user }}{% endmacro %}",
        "{{ 'private' if internal is defined else 'a' }}",
        "{#TODO private {# b #}",
    ]
    if undefined is DebugUndefined:
        codes.append("{% if internal %}private{% endif %} {% set a = 'private' %}{{ item }}")
    for code in codes:
        assert render(place(code), undefined=undefined) == render(place(code), (), undefined)


@pytest.mark.parametrize("condition", ["version and interal", "hosts | lenght"])
def test_a_mistake_in_a_condition_of_the_page_publishes_nothing(condition):
    with pytest.raises(TemplateError):
        render(f"```\n{{% if {condition} %}}private{{% endif %}}\n```")


def test_other_delimiters_follow_the_same_rule():
    delimiters = {"variable_start_string": "[[", "variable_end_string": "]]"}
    delimiters |= {"block_start_string": "[%", "block_end_string": "%]"}
    pasted = 'if [[ -f "$a" ]]; then echo ${#b[@]} {{ version }}; fi [[inputs.cpu]]'
    page = f"`{pasted} [% for host in hosts %][[ host ]][% endfor %]`"
    assert render(page, **delimiters) == f"`{pasted} ab`"


@pytest.mark.parametrize(
    "mistake",
    [
        *("{{ .b }}", "{{ item }}", "{% endif %}", "`{{ mesure('a') }}`", "`{{ claim('a' }}`", "`{{ claim(a) }}`"),
        *("`{{ facts.nodes | lenght }}`", "`{{ hosts.first }}`"),
    ],
)
def test_a_mistake_below_pasted_code_has_its_line(tmp_path, mistake):
    page = f"```\n{{{{ .a }}}} {{{{ item }}}} ${{#a}} {{{{ b ) }}}}\n```\n`{{{{`\n\n{mistake}\n"
    site = SmallSite(tmp_path)
    site.configure()
    site.write("docs/index.md", page)
    with pytest.raises(TemplateError) as raised:
        render(page)
    assert describe_macro_mistake(load_project(tmp_path / "mkdocs.yml"), "index.md", str(raised.value)).line == 6


def test_a_mistake_between_other_delimiters_has_its_line(tmp_path):
    site = SmallSite(tmp_path)
    site.write("mkdocs.yml", "plugins: [macros: {j2_variable_start_string: '[[', j2_variable_end_string: ']]'}]")
    site.write("docs/index.md", "{{ item }} `[[ item ]]`\n[[ item ]]")
    problem = "'item' is undefined"
    assert (
        describe_macro_mistake(load_project(tmp_path / "mkdocs.yml"), "index.md", problem).text
        == f"docs/index.md:2: {problem}"
    )


COMMAND = "kubectl get secret -o go-template='{{ .data.user }}' ${#list[@]} {{ item }} {{ config.x }} {{ files }}"
OWN = (
    '{{ measure("version@immich") }} {{ measure("version@immich").text }} {{ claim("up") }} {{ lab }} {{ shout("a") }}'
)
BODY = f"It runs {{{{ measure('version@immich') }}}}.\n\n```bash\n{COMMAND}\n{OWN}\n```\n\nOr `{COMMAND} {OWN}`.\n"


@pytest.mark.slow
@pytest.mark.parametrize("engine", ["mkdocs", "zensical"])
def test_a_new_site_shows_the_same_code_everywhere(tmp_path, engine):
    site = SmallSite(tmp_path, engine)
    write_starter(build_starter(Answers("Ann")), tmp_path)
    write_small_example(tmp_path)
    site.write("mkdocs.yml", site.read("mkdocs.yml") + "\nextra: {lab: attic}\n")
    site.write("main.py", "def define_env(env):\n    env.macro(str.upper, 'shout')\n")
    site.write("claims.yml", "- {id: up, says: It's on & up, measure: nodes.total, expect: '> 0'}\n")
    site.write("docs/login.md", f"# Log in with `{{{{ .data }}}}`\n\n{BODY}")
    site.write("docs/apps/immich.md", BODY)
    site.write("docs/blog/posts/a.md", f"---\ndate: 2026-09-01\n---\n# A\n\n{BODY}\n<!-- more -->\n\nMore.\n")
    site.succeed("build", "--engine", engine, "--from", SMALL["snapshot"])
    version = BeautifulSoup(site.read("site/login/index.html"), "html.parser").select_one("p a.kf-fact").text
    printed = f"{version} {version} It's on & up attic A"
    for address in ("login", "applications/immich", "blog", "blog/2026/09/01/a"):
        page = BeautifulSoup(site.read(f"site/{address}/index.html"), "html.parser")
        codes = [code.text for code in page.select("main code") if "go-template" in code.text]
        assert codes == [f"{COMMAND}\n{printed}\n", f"{COMMAND} {printed}"], address
    search = json.loads(site.read("site/search/search_index.json" if engine == "mkdocs" else "site/search.json"))
    texts = [entry["text"] for entry in search.get("docs") or search["items"] if entry["location"].startswith("login")]
    assert f"{COMMAND} {printed}" in BeautifulSoup("".join(texts), "html.parser").text
    if engine == "mkdocs":
        assert f"{COMMAND}\n{printed}\n" in site.read("site/login/index.md")


@each_place
@pytest.mark.parametrize("pasted", ["${{ github.sha }}", "{{ .Values.a }}", "{% if %}"])
def test_a_comment_stays_out_whatever_is_pasted_beside_it(place, pasted):
    assert render(place(f"a{{# private #}} {pasted}")) == place(f"a {pasted}")


@pytest.mark.slow
@pytest.mark.parametrize("engine", ["mkdocs", "zensical"])
def test_a_strict_build_names_each_block_that_may_be_meant_either_way(tmp_path, engine):
    doubtful = ["{{ port | default(80) }}", "{{ 1 + 1 }}", "{% if a is defined %}b{% endif %} {{ .c }}", "{# a #}"]
    clear = ["{{ .Values.a }} {{ item }} ${{ false }} ${#a}", "{{ size | default(1) }}", "{% raw %}{# a #}{% endraw %}"]
    doubtful.append("${{ size }} ${{ matrix.os }}")
    doubtful.append('{{ "{{" }} $labels.pod {{ "}}" }}')
    site = SmallSite(tmp_path, engine)
    site.configure()
    site.write("mkdocs.yml", site.read("mkdocs.yml").replace("plugins:\n", "plugins:\n- macros\n"))
    for number, code in enumerate((*doubtful, *clear)):
        site.write(f"docs/{number}.md", "---\nsize: 2\n---\n\n# A\n" + f"\n```\n{code}\n```\n" * 2)
    named = re.findall(r"(\S+): this code may be.*at line 12", site.succeed("build"))
    assert sorted(named) == [f"docs/{number}.md:8" for number in range(len(doubtful))]
