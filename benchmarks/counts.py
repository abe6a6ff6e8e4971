"""What a build costs in function calls and files. `make counts` records it, and `tests/test_counts.py` checks it."""

from __future__ import annotations

import json
import platform
import re
import subprocess
import sys
import tempfile
from hashlib import sha256
from importlib.metadata import distributions
from pathlib import Path

from packaging.requirements import Requirement
from packaging.utils import canonicalize_name

from benchmarks.own_site import BIN, create_site, environment_of
from benchmarks.publishing import copy_example
from tests.installing import ROOT

RECORD = Path(__file__).with_suffix(".json")
APPLICATIONS = 30


def _read_pins() -> list[str]:
    """Return the requirements of a build from the lock file, without their hashes."""
    lock = (ROOT / "requirements/site.txt").read_text("utf-8")
    return re.findall(r"^(\w.*) \\$", lock, re.MULTILINE)


def hash_lock() -> str:
    """Return a digest of the versions that are locked for a build."""
    pins = "\n".join(_read_pins())
    return sha256(pins.encode()).hexdigest()[:16]


def list_differences(python: str) -> list[str]:
    """Return how this environment differs from one with that Python and the locked dependencies."""
    major, minor, _ = platform.python_version_tuple()  # patch releases differ by about 0.1%
    running = f"{platform.python_implementation()} {major}.{minor} on {platform.system()}"
    if running != python:
        return [f"the counts are for {python}, and this is {running}"]
    installed = {canonicalize_name(package.name): package.version for package in distributions()}
    differences = []
    for pin in map(Requirement, _read_pins()):
        is_needed = pin.marker is None or pin.marker.evaluate()
        if is_needed and installed.get(canonicalize_name(pin.name), "0") not in pin.specifier:
            differences.append(f"{pin.name}{pin.specifier} is locked, but not installed")
    return differences


def _run(site: Path, module: str, action: str, *arguments: str) -> None:
    """Run a module in a new process that inherits no variable."""
    env = environment_of(site.parent) | {
        "HOME": str(site.parent),
        "PATH": str(BIN),  # without Git
        "PYTHONPATH": str(ROOT),
        "PYTHONHASHSEED": "0",
        "LC_ALL": "C.UTF-8",
        "TZ": "UTC",
        "KUBEFOLIO_ALIAS_KEY": "0123456789abcdef" * 4,  # a new key would give other aliases, in another order
    }
    command = [sys.executable, "-m", module, action, *arguments]
    done = subprocess.run(command, cwd=site, env=env, input="", capture_output=True, encoding="utf-8", check=False)
    if done.returncode:
        raise SystemExit(f"{done.stderr}The {action} ended with {done.returncode}")


def _count_calls(action: str, site: Path) -> int:
    """Return the function calls of a `build` or a `save`."""
    result = site.parent / "calls"
    _run(site, "benchmarks.profiled", action, str(result))
    return int(result.read_text("utf-8"))


def count_costs() -> dict[str, int]:
    """Return each count by its name. The sites are in a temporary folder, away from Git and at a fixed depth."""
    with tempfile.TemporaryDirectory() as temporary:
        site = create_site(APPLICATIONS, Path(temporary))
        demo = copy_example(Path(temporary, "demo"))
        _run(site, "kubefolio", "build")  # fills the cache, and compiles the modules
        build_calls = _count_calls("build", site)
        files = sum(path.is_file() for path in (site / "site").rglob("*"))
        return {
            f"calls in a warm build of {APPLICATIONS} applications": build_calls,
            f"files in the site of {APPLICATIONS} applications": files,
            "calls in one save of the demo": _count_calls("save", demo),
        }


def main() -> None:
    """Record new counts, and print how each has changed."""
    record = json.loads(RECORD.read_text("utf-8"))
    if differences := list_differences(record["python"]):  # CI would skip counts from another environment
        sys.exit(f"Nothing was recorded: {'; '.join(differences)}. See 'The cost of a build' in the manual")
    counts = count_costs()
    for name, count in counts.items():
        before = record["counts"].get(name, count)
        print(f"{count:,} {name} ({count / before - 1:+.2%})")
    record |= {"lock": hash_lock(), "counts": counts}
    RECORD.write_text(json.dumps(record, indent=2) + "\n", "utf-8")


if __name__ == "__main__":
    main()
