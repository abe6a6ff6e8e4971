"""A site from before kubefolio, with its own Dockerfile, nginx.conf, requirements and workflow."""

import re

HOST = "notes.example.net"

_MKDOCS = f"""\
site_name: Lab notes
site_url: https://{HOST}/
theme:
  name: material
  font: {{text: Lato, code: Fira Code}}
nav:
  - Home: index.md
  - Rack: rack.md
plugins:
  - search
  - minify: {{minify_html: true}}
extra:
  analytics: {{provider: google, property: G-EXAMPLE}}
"""
_ZENSICAL = f"""\
[project]
site_name = "Lab notes"
site_url = "https://{HOST}/"
nav = [{{ Home = "index.md" }}, {{ Rack = "rack.md" }}]

[project.theme.font]
text = "Lato"
code = "Fira Code"
"""
_DOCKERFILE = """\
FROM python:3.15-slim AS pages
WORKDIR /notes
COPY requirements.txt .
RUN pip install -r requirements.txt
COPY . .
RUN {engine} build

FROM nginx:stable-alpine
COPY nginx.conf /etc/nginx/conf.d/default.conf
COPY --from=pages /notes/site /var/www/notes
"""
_WORKFLOW = """\
on: push
jobs:
  publish:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v4
      - run: docker build --push --tag "ghcr.io/$GITHUB_REPOSITORY:$GITHUB_SHA" .
"""


def write_own_site(folder, engine="mkdocs"):
    """Write the site, and return its files by path. One that has moved to Zensical still has its mkdocs.yml."""
    files = {
        "mkdocs.yml": _MKDOCS,
        "docs/index.md": "# Lab notes\n\nWhat I run at home, in [one rack](rack.md).\n",
        "docs/rack.md": "# The rack\n\nThree small computers and a switch.\n",
        "requirements.txt": "# For the site\nmkdocs-material>=9.5,<10\nmkdocs-minify-plugin>=0.8\n",
        "Dockerfile": _DOCKERFILE.format(engine=engine),
        "nginx.conf": "server {\n  listen 80;\n  root /var/www/notes;\n}\n",
        ".dockerignore": ".git\nsite\n",
        ".gitignore": "site/\n.cache/\n",
        ".github/workflows/image.yml": _WORKFLOW,
    }
    if engine == "zensical":
        files["zensical.toml"] = _ZENSICAL
        files["requirements.txt"] += "zensical\n"
    for path, text in files.items():
        (folder / path).parent.mkdir(parents=True, exist_ok=True)
        (folder / path).write_text(text)
    return files


def read_recipe(printed):
    """Return the runs of lines that `init` or `doctor` says to add, each with the sentence above it."""
    runs = re.findall(r"^ +([^+\n]+)\n((?: +\+ .*\n)+)", printed, re.MULTILINE)
    return {sentence: re.sub(r"(?m)^ +\+ ", "", lines) for sentence, lines in runs}


def follow_advice(folder, printed):
    """Follow the recipe for GitHub in the files that `write_own_site` wrote, as the owner would by hand."""
    for sentence, lines in read_recipe(printed).items():
        file = folder / sentence.partition(":")[0]
        if "begin the job" in sentence:
            file.write_text(file.read_text().replace("      - uses: actions/checkout@v4\n", lines))
        elif "under `on:`" in sentence:
            file.write_text(file.read_text().replace("on: push\n", f"on:\n  push:\n{lines}"))
        elif "delete what builds the site" in sentence:
            last_stage = "FROM" + file.read_text().rpartition("FROM")[2]
            copy = lines.replace("/usr/share/nginx/html", "/var/www/notes")
            file.write_text(re.sub(r"COPY --from.*\n", copy, last_stage))
        elif "at the end" in sentence or "end the job with" in sentence:
            file.write_text(file.read_text() + lines)
