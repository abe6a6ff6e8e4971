"""A real Chromium, driven by Playwright, without access beyond loopback."""

from __future__ import annotations

import shutil
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path

import playwright.sync_api as api

from tests.real.servers.errors import ServerFailed
from tests.real.servers.programs import find_program

ARGUMENTS = (
    "--disable-gpu",
    "--disable-quic",
    "--no-first-run",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
    "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1, EXCLUDE localhost",
)
_TIMEOUT_MS = 20_000
_QUIET_MS = 500


@dataclass(frozen=True)
class Browser:
    """A running Chromium; use it from the thread that started it."""

    engine: api.Browser = field(repr=False)

    @contextmanager
    def page(
        self, *, width: int = 1280, height: int = 900, dark: bool = False, scripts: bool = True, touch: bool = False
    ) -> Iterator[api.Page]:
        """Open a page without cookies or cache of earlier ones; sizes in CSS pixels, `dark` as the visitor's wish."""
        context = self.engine.new_context(
            viewport={"width": width, "height": height},
            color_scheme="dark" if dark else "light",
            java_script_enabled=scripts,
            has_touch=touch,
        )
        try:
            context.set_default_timeout(_TIMEOUT_MS)
            yield context.new_page()
        finally:
            context.close()


@contextmanager
def running_browser() -> Iterator[Browser]:
    """Run Debian's Chromium without a window until the block ends.

    Raises:
        ServerNotFound: Chromium is not on this machine.
        ServerFailed: It did not start within twenty seconds.
    """
    program = shutil.which("chromium-headless-shell") or find_program("chromium")  # the shell needs half the CPU
    api.expect.set_options(timeout=_TIMEOUT_MS)
    with api.sync_playwright() as playwright:
        try:
            engine = playwright.chromium.launch(
                executable_path=program, args=list(ARGUMENTS), chromium_sandbox=False, timeout=_TIMEOUT_MS
            )
        except api.Error as error:
            raise ServerFailed(f"chromium did not start: {error.message[-2000:]}") from error
        try:
            yield Browser(engine)
        finally:
            engine.close()


def settle(page: api.Page, url: str) -> None:
    """Go to `url`, and wait until it has loaded and then asked for nothing for half a second.

    Playwright's "networkidle" can't do that on a busy machine. After a pause in the loading it comes before the
    scripts have run, and if the loading then goes on, it's withdrawn for good.
    """
    asked: set[api.Request] = set()
    ended: set[api.Request] = set()
    page.on("request", lambda request: asked.add(request))  # noqa: PLW0108  # Playwright refuses built-in functions
    page.on("requestfinished", lambda request: ended.add(request))  # noqa: PLW0108
    page.on("requestfailed", lambda request: ended.add(request))  # noqa: PLW0108
    page.goto(url)
    for _ in range(_TIMEOUT_MS // _QUIET_MS):
        ended_before = set(ended)
        page.evaluate("delay => new Promise(done => setTimeout(done, delay))", _QUIET_MS)
        if asked <= ended_before:
            return
    raise ServerFailed(f"{url} still loads {sorted(request.url for request in asked - ended_before)}")


def screenshot(browser: Browser, url: str, path: Path, width: int = 1280, *, dark: bool = False) -> Path:
    """Save a picture of a whole page as PNG, once its fonts are there, and return its path.

    Raises:
        ServerFailed: The page did not load.
    """
    path.parent.mkdir(parents=True, exist_ok=True)
    with browser.page(width=width, dark=dark) as page:
        try:
            page.goto(url, wait_until="load")
            page.evaluate("document.fonts.ready")
            page.screenshot(path=path, full_page=True, animations="disabled")
        except api.Error as error:
            raise ServerFailed(f"no picture of {url}: {error.message[-2000:]}") from error
    return path
