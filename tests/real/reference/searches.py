"""Choose names and addresses, and type them into a site's search."""

import re
from itertools import cycle
from random import Random
from urllib.parse import urlsplit

from playwright.sync_api import expect

SEARCHES = 50
OUR_SEARCH = (".kf-search input", ".kf-search [role=status]", ".kf-search li")
MATERIAL_SEARCH = (".md-search__input", ".md-search-result__meta", ".md-search-result__item")


def choose_values(judge, seed):
    """Return distinct values, taking one of each sort in turn."""
    services = list(judge.services())
    volumes = list(judge.volumes())
    outside = {address for row in services for address in row["outside"]}
    sorts = [
        {row["name"][0] for row in services},
        {row["address"][0] for row in services},
        {address for row in services for address in row["address"][1:]},
        {address for address in outside if ":" in address},
        {address for address in outside if ":" not in address},
        {line.split("/")[0] for row in services for line in row["ports"] if "/" in line},
        {urlsplit(link).hostname for row in judge.hosts() for link in row["link"]},
        {row["image"][0] for row in judge.images()},
        {name for row in volumes for name in row["name"]},
        {line for row in volumes for line in row["storage"] if "/" in line},
        {row["name"][0] for row in judge.secrets()},
        {row["name"][0] for row in judge.schedules()},
        {entry["address"] for node in judge.find("Node") for entry in node["status"]["addresses"]},
    ]
    random = Random(seed)  # noqa: S311
    turns = cycle(sorts)
    chosen = ["NFS"]
    while len(chosen) < SEARCHES:
        if left := sorted(next(turns).difference(chosen)):
            chosen.append(random.choice(left))
    return chosen


def search(page, selectors, value):
    """Return the paths of the first three results. Material's sections below a result aren't counted."""
    field, status, results = map(page.locator, selectors)
    answered = re.compile(r"^(\d|No|One)")
    field.fill("")
    field.press("End")  # Material listens for keys
    expect(status).not_to_have_text(answered)
    expect(results).to_have_count(0)
    field.fill(value)
    field.press("End")
    expect(status).to_have_text(answered)
    if not status.text_content().startswith("No"):
        expect(results.first).to_be_attached()
    return results.evaluate_all("results => results.slice(0, 3).map(result => result.querySelector('a').pathname)")
