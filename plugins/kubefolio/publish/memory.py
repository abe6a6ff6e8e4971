"""End a build before the kernel does. With cgroup v2 it would kill the whole container, and take the pod offline."""

import time
from contextlib import suppress
from pathlib import Path

from kubefolio.support.processes import Process

OWN_CGROUP = Path("/sys/fs/cgroup")
"""In a container, its own. The root of a machine has no limit."""
_USABLE_SHARE = 0.95
"""The rest is for the kernel, and for what a build takes between two looks."""
_LOOK_S = 0.02


def wait_within_limit(build: Process, timeout_s: float, cgroup: Path) -> int:
    """Wait for a build and return its exit code, while watching the container's memory if that has a limit.

    Raises:
        TimeoutExpired: it takes too long.
        MemoryError: the container is about to reach its limit, which the message names.
    """
    deadline_s = time.monotonic() + timeout_s
    with suppress(OSError, ValueError):  # no cgroup v2, or the limit is `max`
        limit = int((cgroup / "memory.max").read_text("ascii"))
        while build.poll() is None and time.monotonic() < deadline_s:
            if _read_used_bytes(cgroup) > _USABLE_SHARE * limit:
                raise MemoryError(f"{limit // 1024**2}Mi")
            time.sleep(_LOOK_S)
    return build.wait(deadline_s - time.monotonic())


def _read_used_bytes(cgroup: Path) -> int:
    """Return the memory that the kernel can't take back, as it can the cache of files."""
    rows = map(str.split, (cgroup / "memory.stat").read_text("ascii").splitlines())
    return sum(int(size) for name, size in rows if name in ("anon", "shmem"))
