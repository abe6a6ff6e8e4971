"""A note's links, and a post's, lead to the same files from the page that shows them."""

from kubefolio.rendering.own_words import move_links


def test_only_relative_links_move():
    html = '<img srcset="{0}a&#45;b.png 1x, {0}c.png?d 2x" alt="At 2x, then back"><a href="&#109;ailto:e"><a href="#f">'
    assert move_links(html.format(""), "apps/wiki/", "applications/wiki/") == html.format("../../apps/wiki/")
