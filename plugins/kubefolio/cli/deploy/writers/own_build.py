"""Find the owner's own Dockerfiles and pipelines, and those of them that build the site."""

from __future__ import annotations

import re
from pathlib import Path

from kubefolio.cli.deploy.writers.existing_pipelines import PIPELINES
from kubefolio.cli.deploy.writers.layout import is_ours, read_if_there
from kubefolio.cli.deploy.writers.repository import SiteRepository
from kubefolio.config.overrides import FROM
from kubefolio.support.text import line_at

_ENGINE_BUILD = re.compile(r"(mkdocs(-material)?|properdocs|zensical) build\b")
_DEPLOY = re.compile(r"mkdocs gh-deploy|mike deploy")
_OUR_BUILD = re.compile(r"kubefolio build\b")
_STRICTNESS = re.compile(r"kubefolio build\b(?:\\\n|[^\n&;])*(--unattended|--no-strict|--strict)\b")
_NO_COMMAND = re.compile(r"\s*(#|(- )?name:)")
_ENDS_OF_TEXTS = (".dockerignore", ".md", ".txt")
_BACKSLASH = r"\\ *\n\s*"
_HERE_DOCUMENT = r"""<<-? *["']?(?P<end>[\w.-]+)(?s:.*?)\n *(?P=end)$"""
_CONTINUATION = re.compile(f"{_BACKSLASH}|{_HERE_DOCUMENT}", re.MULTILINE)
_KEYWORD = re.compile(r"(?m)^ *[A-Za-z]+ ")


def is_dockerfile(file: Path) -> bool:
    return "Dockerfile" in file.name or file.name == "Containerfile"


def locate_in_context(path: str, dockerfile: Path, repository: SiteRepository) -> str:
    """Return a path of the site as a Dockerfile names it. One above the site's folder has the whole repository."""
    return repository.locate(path) if ".." in dockerfile.parts else path


def read_code(file: Path) -> str:
    """Return a file's text with empty lines in place of comments, and of the names of steps."""
    return "\n".join("" if _NO_COMMAND.match(line) else line for line in read_if_there(file).splitlines())


def read_instructions(dockerfile: Path) -> str:
    """Return a Dockerfile with one line for each instruction, and keywords in capitals. Positions are `read_code`'s."""
    code = read_code(dockerfile).replace("\t", " ")
    joined = _CONTINUATION.sub(lambda lines: re.sub(r"[\\\n]", " ", lines[0]), code)
    return _KEYWORD.sub(lambda keyword: keyword[0].upper(), joined)


def list_own_files(repository: SiteRepository) -> list[Path]:
    """Return the owner's Dockerfiles, followed by their pipelines. Outside the site's folder, they must name it."""
    files = {*Path().glob("*Dockerfile*"), *Path().glob("Containerfile")}
    files.update(file for file in Path().glob("*/*Dockerfile*") if not file.with_name("mkdocs.yml").exists())
    at_root = [file for pattern in PIPELINES for file in repository.root.glob(pattern)]
    naming_site = [file for file in at_root if not repository.slug or repository.folder in read_if_there(file)]
    files.update(naming_site)
    if any(map(is_dockerfile, naming_site)):  # a pipeline builds that one without naming the folder
        files.update(file for file in at_root if not is_dockerfile(file) and not _builds_site(file))
    own = (file for file in files if not (is_ours(file) or file.name.endswith(_ENDS_OF_TEXTS)))
    return sorted(own, key=lambda file: (not is_dockerfile(file), file))


def list_own_builds(repository: SiteRepository) -> list[Path]:
    """Return the owner's files that build the site, with kubefolio or without."""
    return list(filter(_builds_site, list_own_files(repository)))


def _builds_site(file: Path) -> bool:
    code = read_code(file)
    return any(command.search(code) for command in (_ENGINE_BUILD, _DEPLOY, _OUR_BUILD))


def runs_kubefolio(file: Path) -> bool:
    """Return whether the owner has changed their build to use kubefolio."""
    code = read_code(file)
    return FROM in code or bool(_OUR_BUILD.search(code))


def find_our_build(file: Path) -> int:
    """Return the line on which a file runs `kubefolio build`; 0 if it doesn't."""
    code = read_code(file)
    command = _OUR_BUILD.search(code)
    return line_at(code, command.start()) if command else 0


def read_strictness(file: Path) -> str:
    """Return the flag that says what stops a file's `kubefolio build`; empty if it has none."""
    command = _STRICTNESS.search(read_code(file))
    return command[1] if command else ""


def list_site_images(repository: SiteRepository, site_dir: str) -> list[Path]:
    """Return the owner's Dockerfiles that build the site or copy its folder. Others are a program's."""
    copies_site = re.compile(rf"^ *(COPY|ADD) .*(?<![\w.-]){re.escape(site_dir)}(/\S*)? ", re.MULTILINE)
    dockerfiles = filter(is_dockerfile, list_own_files(repository))
    return [file for file in dockerfiles if _builds_site(file) or copies_site.search(read_instructions(file))]


def find_deploy_command(file: Path) -> str:
    """Return `mkdocs gh-deploy` or `mike deploy`, if a pipeline runs one without kubefolio's data."""
    code = read_code(file)
    command = _DEPLOY.search(code)
    return command[0] if command and FROM not in code else ""
