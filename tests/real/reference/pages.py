"""Read the rows of a built list."""

import re

from bs4 import BeautifulSoup


def read_page(file):
    """Return the content of a page, without the theme's navigation."""
    main = BeautifulSoup(file.read_text("utf-8"), "html.parser").main
    for navigation in main.select(".md-sidebar"):
        navigation.decompose()
    return main


def read_rows(site, name):
    """Return each row as column → lines. A time is given as its timestamp, and a URL's target is a column too."""
    page = read_page(site / "applications/lists" / name / "index.html")
    columns = [heading["data-sort"] for heading in page.select(".kf-ref thead th[data-sort]")]
    for time in page.select("time"):
        time.string = time["datetime"]
    rows = []
    for element in page.select(".kf-ref tbody tr"):
        row = {"namespace": [element["data-namespace"]]}
        for column, cell in zip(columns, element.select("th, td"), strict=True):
            row[column] = [" ".join(line.get_text().split()) for line in cell.select("span, small")]
        row["application"] = [_application(link) for link in element.select("[data-label=Application] a")]
        if name == "hosts":
            row["link"] = [link["href"] for link in element.select("th a")]
        rows.append(row)
    return rows


def _application(link):
    """Return a link's text and folder, which tells namesakes apart, without the folder's hash."""
    folder = re.sub(r"-[0-9a-f]{8}$", "", link["href"].removesuffix("/index.html").strip("./"))
    return f"{link.get_text()} at {folder}"


def shows(file, value):
    """Return whether a page has this very value: 10.0.0.10 isn't 10.0.0.1, and book-shelf isn't shelf."""
    whole_value = rf"(?<![\w.-]){re.escape(value)}(?![\w-]|\.\w)"
    return bool(re.search(whole_value, read_page(file).get_text(" ")))
