"""What the owner of a lab does over three days, and everything that the public gets from it."""

import gzip
import re
import shutil
from contextlib import ExitStack
from dataclasses import dataclass
from typing import get_args

import yaml
from msgspec.structs import replace

from kubefolio.cli.setup.writers.starter import Answers, build_starter, write_starter
from kubefolio.collect.read import read_live
from kubefolio.collect.reading.track_record import add_track_record
from kubefolio.config.load import load_settings
from kubefolio.facts.snapshot import write_snapshot
from kubefolio.privacy.aliases import ALPHABET, Aliases, Kind
from kubefolio.support.problems import ignore
from tests.engines.sites import SmallSite
from tests.privacy import KEY
from tests.privacy.twins.lab import DOMAIN, INSTANCES, LAST, MACHINES, RECORDED, TIMES, Lab
from tests.privacy.twins.manifests import list_objects
from tests.privacy.twins.sources import commit_stage, git, serve_objects, write_samples
from tests.real.servers.kubeconfig import write_kubeconfig
from tests.real.servers.prometheus import running_prometheus

ALIASES = Aliases(KEY, {})
_ALIAS = re.compile(rf"\b({'|'.join(get_args(Kind))})(-|&#45;)([{ALPHABET}]{{2}})[{ALPHABET}]{{5}}")
_CHECKSUMS = re.compile(r'"(?:commit|options|withheld_by)":\d+|(?<=-01":")\d+,\d+,\d,\d,\d+|\b[0-9a-f]{10}\b')
"""Of a commit's ID and of `public.yml` in a track record, and the fingerprint that is a probed host's alias."""
_LINE_ID = re.compile(r'"id":"[\w-]{4,8}"(?=}$|,"schema")', re.MULTILINE)
"""Of a line of the history. It's a checksum of the public lines, which have aliases."""
_OPAQUE = re.compile(rf"(?:name|host|hidden|git|registry|value)-[{ALPHABET}]{{2}}\b|\b[b-m]{{10}}\b")
"""What's left of an alias, and the hash in the name of a pod."""
_REGIONS = ("applications", "platform", "hosts", "images", "diagram view=stack", "diagram view=ways")
_OWN_PAGE = """\
---
skills:
  - {domain: Running things, level: Expert, technologies: [Immich, qBittorrent, Transmission, Redis, Vault, Longhorn]}
---
# Own

{{ portfolio("skills") }}

{{ portfolio("track_record") }}

{{ portfolio("diagram", view="ways") }}

{{ portfolio("diagram", applications=["snaps", "jellyfin", "postgres"]) }}

{{ portfolio("application", name="jellyfin") }}

{{ portfolio("volumes") }}

{% for application in facts.applications %}
- {{ application.name }} {{ application.version }} {{ application.hosts }} {{ application.images }}
{% endfor %}
"""
_LOOPS = """\
# Loops

{% for workload in facts.deployments %}
- {{ workload.namespace }} {{ workload.name }} {{ workload.containers[0].image }}
{% endfor %}
"""
_MACHINES = f"""
I run [2](measure:kinds.{MACHINES}.total) machines.

{{{{ portfolio("{MACHINES}") }}}}

{{{{ portfolio("{INSTANCES}", application="snaps") }}}}

{{{{ portfolio("application", name="snaps") }}}}
"""


def alias(name, kind="name"):
    return ALIASES.code(name, kind=kind)


def find_namesake(name, pattern):
    """Return the name that fits a pattern and whose alias begins like that of another, so it sorts in its place."""
    candidates = (pattern.format(f"{number}x") for number in range(10**6))
    return next(candidate for candidate in candidates if alias(candidate)[:7] == alias(name)[:7])


@dataclass(frozen=True)
class Owner:
    """The owner of a lab, whose GitOps repository is beside the site."""

    lab: Lab
    site: SmallSite

    @property
    def _home(self):
        return self.site.folder.parent

    def begin(self):
        """Create the site and its pages, and the two repositories."""
        answers = Answers("Ada", f"https://{DOMAIN}/", snapshot="snapshot.json", engine=self.site.engine)
        write_starter(build_starter(answers), self.site.folder)
        config = self.site.read("mkdocs.yml").replace("max_age: 24h", "max_age: 36500d")
        config = config.replace("  name: material\n", f"  name: material\n  language: {self.lab.language}\n")
        if self.lab.kinds:
            config = config.replace("      max_age:", f"      kinds: {self.lab.kinds}\n      max_age:")
        self.site.write("mkdocs.yml", f"{config}  /own.md\n  /notes.md\n  /loops.md\n")
        self._write_pages()
        (self._home / "homelab").mkdir()
        for folder in (self.site.folder, self._home / "homelab"):
            git(folder, "init", "--initial-branch=main")

    def _write_pages(self):
        lab = self.lab
        self.site.write("docs/own.md", _OWN_PAGE + _MACHINES if lab.kinds else _OWN_PAGE)
        if "kubernetes" in lab.sources:
            self.site.write("docs/loops.md", _LOOPS)
        self.site.write("docs/blog/posts/first.md", "---\ndate: 2026-11-01\n---\n# First\n\nIt runs.\n")
        self.site.write("docs/incidents/2026-11-19.md", "---\ntitle: An outage\n---\nIt broke.\n")
        draft = f"---\ndate: 2026-11-19\ndraft: true\ntitle: {lab.draft}\n---\n# {lab.draft}\n\n{lab.draft}.\n"
        for folder in ("blog/posts", "projects", "incidents"):
            self.site.write(f"docs/{folder}/2026-11-18-{lab.draft.lower().replace(' ', '-')}.md", draft)
        paragraphs = (
            f"---\ndescription: 'TODO: {lab.todo}'\n---\n# Notes",
            f"TODO: {lab.todo}[^private]",
            "It's in the attic.[^public]",
            f"- TODO: {lab.todo}\n- It hums.",
            f"```markdown\n[A number](measure:{lab.example})\n```",
            f"[^private]: {lab.footnote}",
            "[^public]: It's dry there.",
        )
        self.site.write("docs/notes.md", "\n\n".join(paragraphs))
        regions = (f"<!-- kubefolio: {region} -->\n<!-- /kubefolio -->\n" for region in _REGIONS)
        self.site.write("README.md", "\n".join(regions))

    def decide(self, stage):
        """Write `public.yml` as it is at a stage."""
        names = {"publish": set(), "alias": set(), "hide": set()}
        for app in self.lab.apps.values():
            answer = "publish" if app.privacy == "hide" and stage < self.lab.hidden_from else app.privacy
            name = app.namespace if app.is_listed_by_namespace else app.name
            names[answer].add(name if answer == "publish" else alias(name))
        choices = {answer: sorted(listed) for answer, listed in names.items()} | {"others": "alias"}
        decisions = {"software": "publish", "nodes": "alias", "domains": {"publish": [DOMAIN]}, "names": choices}
        decisions["key"] = alias("the key of these aliases", "key")
        self.site.write("public.yml", yaml.safe_dump(decisions | self.lab.decisions))

    def read(self, stage, commits, prometheus):
        """Save what `snapshot --private` would have saved at a stage. No command takes the time."""
        with serve_objects(list_objects(self.lab, stage, commits)) as url:
            kubeconfig = write_kubeconfig(self._home / "kubeconfig", url=url, token="none")
            sources = {"kubernetes": {"kubeconfig": str(kubeconfig)}, "gitops": "../homelab", "prometheus": prometheus}
            options = {"sources": {name: sources[name] for name in self.lab.sources}, "portfolio": {"name": "Ada"}}
            options["kinds"] = self.lab.kinds
            settings = replace(load_settings(self.site.folder / "mkdocs.yml", options), edition="public")
            facts = read_live(settings, TIMES[stage])
        facts = add_track_record(facts, settings, TIMES[stage], ignore, reads_past=True)
        write_snapshot(facts, self._home / "private.json")

    def save(self):
        """Save the public snapshot of what was read last, which also adds to the history."""
        self.site.succeed("snapshot", "snapshot.json", "--from", str(self._home / "private.json"), "--accept-loss")

    def show(self):
        """Return the files of the site, the README and the comments of `diff`."""
        self.site.succeed("build", "--no-strict")
        self.site.succeed("readme")
        files = _read_files(self.site.folder, self.site.folder.glob("site/**/*"))
        first, last = (str(TIMES[stage].date()) for stage in (RECORDED[0], LAST))
        for name, sides in (("days", (first, last)), ("snapshots", ("../first.json", "snapshot.json"))):
            files[f"diff of {name}"] = self.site.succeed("diff", *sides, "-o", "markdown")
        return files | {"README.md": self.site.read("README.md")}

    def add_all(self):
        """Return the files that `git add -A` takes, without those that the owner wrote."""
        git(self.site.folder, "add", "-A")
        added = git(self.site.folder, "ls-files").splitlines()
        paths = [path for path in added if not re.fullmatch(r"docs/.*\.md|public\.yml", path)]
        return _read_files(self.site.folder, (self.site.folder / path for path in paths))


def _read_files(folder, paths):
    files = {}
    for path in paths:
        if path.is_file():
            data = gzip.decompress(path.read_bytes()) if path.suffix == ".gz" else path.read_bytes()
            files[path.relative_to(folder).as_posix()] = data.decode("latin-1")
    return files


def publish(lab, folder, engine="mkdocs"):
    """Return the text of everything that's public or committed, by its name."""
    owner = Owner(lab, SmallSite(folder / "website", engine))
    owner.begin()
    commits = []
    with ExitStack() as stack:
        prometheus = ""
        if "prometheus" in lab.sources:
            prometheus = stack.enter_context(running_prometheus(folder / "prometheus", write_samples(lab))).url
        for stage in range(len(TIMES)):
            commits.append(commit_stage(lab, stage, folder / "homelab"))
            if stage in RECORDED:
                owner.decide(stage)
                owner.read(stage, commits, prometheus)
                owner.save()
            if stage == RECORDED[0]:
                shutil.copy(owner.site.folder / "snapshot.json", folder / "first.json")
    files = {}
    if lab.hidden_from > LAST:
        owner.decide(lab.hidden_from)
        files = {f"before the next snapshot: {name}": text for name, text in owner.show().items()}
        owner.save()
    files |= owner.show() | owner.add_all()
    return _blur(files, git(folder / "homelab", "log", "--format=%H").split())


def _blur(files, commits):
    """Return files without what's computed from something private and can't be reversed.

    A commit's ID becomes its position. Of an alias, the letters stay by which it's sorted.
    """
    positions = {commit[:7]: f"commit{position}" for position, commit in enumerate(commits)}
    commit = re.compile(f"({'|'.join(positions)})[0-9a-f]*")

    def blur(text):
        text = commit.sub(lambda match: positions[match[1]], text)
        text = _LINE_ID.sub("", _CHECKSUMS.sub("", text))
        return _ALIAS.sub(r"\1\2\3", text)

    return {blur(name): blur(text) for name, text in files.items()}


def list_texts(snapshot):
    """Return the words of a snapshot's texts, one on a line. Its numbers and its objects are those that count."""
    texts = _OPAQUE.sub("", " ".join(re.findall(r'"((?:[^"\\]|\\.)*)"', snapshot)))
    return "\n".join(sorted(set(re.findall(r"[A-Za-z][\w.]*|\d+\.[\d.]+", texts))))
