"""`python -m tests.mutations SEED`: try 40 mistakes on a copy of the last commit.

Each first meets a few tests that run its line. Those that are left meet all tests together, and then each meets the
tests that failed. So the whole suite runs once, and not 40 times.
"""

import json
import os
import subprocess
import sys
from contextlib import chdir
from pathlib import Path
from tempfile import TemporaryDirectory

from tests.mutations.mistakes import PACKAGES, plant

COUNT = 40
FIRST_TRY_S = 5


def run_tests(mistakes=(), tests=(), folders=()):
    """Run these tests or folders, or else all quick tests. A single mistake only needs one failure."""
    Path("order.json").write_text(json.dumps({"mistakes": list(mistakes), "tests": tests}))
    Path("result.json").unlink(missing_ok=True)
    command = [sys.executable, "-m", "pytest", "-p", "tests.quick", "-p", "tests.mutations.switches", "--tb=no"]
    files = dict.fromkeys(test.partition("::")[0] for test in (*tests, *folders))
    command += [
        "-Wignore::ResourceWarning",
        "--continue-on-collection-errors",
        f"--maxfail={int(len(mistakes) == 1 and bool(tests))}",
        *files,
    ]
    environment = os.environ | {"PYTHONPATH": str(Path("plugins").absolute())}
    subprocess.run(command, env=environment, stdout=subprocess.DEVNULL, check=False)
    return json.loads(Path("result.json").read_bytes())


def choose_nearest(number, package, baseline):
    """Return a few seconds of the tests that run a mistake's line, those of its own package first."""
    touching = [test for test, numbers in baseline["touched"].items() if number in numbers]
    touching.sort(key=lambda test: (not test.startswith(f"tests/{package}/"), baseline["seconds"][test]))
    chosen = []
    seconds = 0
    for test in touching:
        if seconds < FIRST_TRY_S and test not in baseline["failed"]:
            chosen.append(test)
            seconds += baseline["seconds"][test]
    return chosen


def is_caught(number, description, tests):
    failed = tests and run_tests([number], tests)["failed"]
    if failed:
        say(f"caught {description}\n    by {failed[0]}")
    return bool(failed)


def say(line):
    print(line, flush=True)  # noqa: T201


def measure(seed):
    left = plant(Path("plugins/kubefolio"), seed, COUNT)
    baseline = run_tests(folders=[f"tests/{name}" for name in (*PACKAGES, "integrations")])
    for number, description in list(left.items()):
        if is_caught(number, description, choose_nearest(number, description.partition("/")[0], baseline)):
            del left[number]
    failing = run_tests(left)["failed"]
    broken = failing and run_tests(tests=failing)["failed"]
    for test in broken:
        say(f"not counted, since it fails without a mistake: {test}")
    failing = [test for test in failing if test not in broken]
    missed = [description for number, description in left.items() if not is_caught(number, description, failing)]
    for description in missed:
        say(f"MISSED {description}")
    say(f"The quick tests caught {COUNT - len(missed)} of {COUNT} mistakes.")


with TemporaryDirectory() as copy:
    subprocess.run(["git", "clone", "--quiet", ".", copy], check=True)
    with chdir(copy):
        measure(int(sys.argv[1]))
