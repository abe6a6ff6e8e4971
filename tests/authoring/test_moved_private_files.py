"""A private file is followed when it moves or its mark goes, by Git's history and by the last build alike."""

import subprocess

import pytest

from kubefolio.authoring.unpublished.once_private import OncePrivate
from kubefolio.authoring.unpublished.private import PrivateFiles
from kubefolio.config.project import load_project
from tests.authoring.test_private_files import PRIVATE, git, read

pytestmark = pytest.mark.usefixtures("own_cache")


def write_steps(subject):
    return f"# {subject}\n\n" + "".join(f"Step {number} is about the {subject}.\n" for number in range(8))


FILES = {
    "run/a.md": write_steps("power"),
    "run/nas/index.md": write_steps("disks"),
    "run/b.png": "a picture",
    "lab/.meta.yml": "private: true\n",
    "lab/c.md": write_steps("switch"),
    "lab/d.md": write_steps("cables"),
    "router.md": PRIVATE + write_steps("router"),
    "other.md": write_steps("garden"),
}
COMMANDS = """
    edit() { sed "$1" "$2" > edited; mv edited "$2"; }
    unmark() { edit 1,3d "$1"; }
    drop_pattern() { edit s,/run/,, ../mkdocs.yml; }
"""


@pytest.mark.parametrize("witness", ["git", "last build"])
@pytest.mark.parametrize(
    ("steps", "exposed"),
    [
        (["mv run/a.md b.md"], "b.md"),
        (["mv run/a.md b.md", "mv b.md ñ.md"], "ñ.md"),
        (["mv run/a.md b.md", "seq 30 > b.md"], "b.md"),
        (["mv run/a.md b.md; edit s/Step.1/First/ b.md"], "b.md"),
        (["cp run/a.md b.md", "mv b.md e.md"], "e.md"),
        (["mv run/nas run/b.png ."], "b.png nas/index.md"),
        (["mv run ops", "mv ops book"], "book/a.md book/b.png book/nas/index.md"),
        (["rm -r run/a.md run/nas", "mv run ops"], "ops/b.png"),
        (["drop_pattern"], "run/a.md run/b.png run/nas/index.md"),
        (["drop_pattern; rm -r run/nas run/b.png; mv run/a.md b.md"], "b.md"),
        (["unmark router.md"], "router.md"),
        (["unmark router.md", "mv router.md b.md"], "b.md"),
        (["unmark router.md; mv router.md b.md"], "b.md"),
        (["head -n3 router.md | cat - run/a.md > b.md; rm run/a.md", "unmark b.md"], "b.md"),
        (["rm lab/.meta.yml"], "lab/c.md lab/d.md"),
        (["echo 'tags: [a]' > lab/.meta.yml", "mv lab/c.md b.md"], "b.md lab/d.md"),
        (["mkdir ops; mv lab/* ops; rm -r lab"], "ops/c.md ops/d.md"),
        (["mv lab ops; mv ops/c.md ."], "c.md"),
        (["mkdir lab/x; mv lab/c.md .; echo Hello > lab/x/c.md"], "c.md"),
        (["mv lab ops; echo Hello > c.md"], ""),
        (["mkdir lab/x; mv lab/c.md lab/x; echo Hello > c.md"], ""),
        (["tail -n1 lab/c.md > b.md; rm lab/c.md"], ""),
        (["rm -r run lab; mv other.md new.md", "mv new.md a.md"], ""),
        (["mv run lab/run; mv other.md new.md"], ""),
        (["echo 'private: false' > lab/.meta.yml"], ""),
        (["mv run ops", "echo 'private: false' > ops/.meta.yml; rm ops/b.png"], ""),
    ],
)
def test_only_the_files_that_were_private_are_exposed(tmp_path, witness, steps, exposed):
    read(tmp_path, FILES, "/run/")
    config = tmp_path / "mkdocs.yml"
    memories = [] if witness == "git" else [tmp_path / "memory/docs.json"]

    for step in ("true", *steps):
        subprocess.run(["sh", "-ec", COMMANDS + step], cwd=tmp_path / "docs", check=True)
        if witness == "git":
            git(tmp_path, "init", "add -A", "commit -m Edit")
        past = OncePrivate(
            load_project(config), PrivateFiles(load_project(config), ()), memories, with_git=witness == "git"
        )
        past.remember(is_stopped=False)

    assert {path for path in past.exposed if not path.endswith(".meta.yml")} == set(exposed.split())
