"""What a build says about the things that its Content-Security-Policy blocks."""

import pytest

from kubefolio.privacy.blocked import trace_blocked
from kubefolio.privacy.scripts import INLINE, policy
from tests.engines.sites import SmallSite

OTHER = "https://other.example.net"


@pytest.mark.parametrize(
    ("html", "directives"),
    [
        ('<IMG alt="a > b" SRC=URL>', ["img-src"]),
        ('<img\nsrcset="a.png 1x, URL 2x">', ["img-src"]),
        ("<video poster='URL'>", ["img-src"]),
        ('<svg><image href="URL"/></svg>', ["img-src"]),
        ('<track src="URL">', ["media-src"]),
        ('<embed src="URL">', ["frame-src", "object-src"]),
        ('<object data="URL">', ["frame-src", "object-src"]),
        ('<form action="URL">', ["form-action"]),
        ('<style>@import "URL"; @font-face {src: url(URL)}</style>', ["font-src", "style-src"]),
        ('<p style="background: url(URL)">', ["img-src"]),
        ("<style>/* url(URL) */</style>", []),
        ('<!-- <img src="URL"> --> <a href="URL">&lt;img src="URL"&gt;</a> <link rel=canonical href=URL>', []),
        ('<img src="https://own.example.org/a.png"> <img src="data:image/png,a"> <embed src="a.pdf">', []),
    ],
)
def test_each_way_to_load_a_file_has_its_directive(tmp_path, html, directives):
    (tmp_path / "a.html").write_text(html.replace("URL", f"{OTHER}/a"))
    blocked = trace_blocked(tmp_path, "own.example.org", {"style-src": [INLINE]})
    assert blocked == {(directive, OTHER): ["a.html"] for directive in directives}


def test_an_allowed_source_stands_next_to_nothing_that_cancels_it():
    rules = policy(b"<script>a()</script>", {"script-src": [INLINE], "form-action": [OTHER]}).split("; ")
    assert {f"script-src 'self' {INLINE}", f"form-action {OTHER}"} < set(rules)


@pytest.mark.slow
def test_a_build_for_nginx_names_the_page_and_keeps_what_the_chart_allows(tmp_path):
    site = SmallSite(tmp_path)
    site.configure()
    site.write("docs/show.md", f'# Show\n\n![Badge]({OTHER}/a.svg)\n\n<p style="color: red">Text</p>')
    site.write("kubefolio-deploy/values.yaml", f"contentSecurityPolicy: {{img-src: ['{OTHER}']}}")
    output = site.succeed("build", "--into=www")
    assert "show/index.html: the Content-Security-Policy of `kubefolio build` blocks inline styles" in output
    assert "other sites" not in output
    assert f'content_security_policy: {{"img-src": ["{OTHER}"], "style-src": ["{INLINE}"]}}' in output


@pytest.mark.slow
def test_a_private_host_in_the_option_stops_the_build(tmp_path):
    site = SmallSite(tmp_path)
    site.configure(content_security_policy={"frame-src": ["https://192.168.7.31"]})
    assert "mkdocs.yml" in site.refuse("build")


@pytest.mark.parametrize("option", [{"images": [OTHER]}, {"img-src": ['a"><b']}, {"style-src": ["unsafe-inline"]}])
def test_a_mistake_in_the_option_is_named(tmp_path, option):
    site = SmallSite(tmp_path)
    site.configure(content_security_policy=option)
    assert "must be" in site.refuse("build", code=2)
