"""A command in a terminal: wait for what it shows, and press keys."""

import fcntl
import os
import pty
import re
import select
import struct
import subprocess
import termios
import time
from contextlib import contextmanager, suppress

_PATIENCE_S = 300
_SPACING = re.compile(r"\x1b\[[0-9;?]*[A-Za-z]|\x1b\][^\x07]*\x07|\s")


class Console:
    """The user's side of a terminal."""

    def __init__(self, terminal, process):
        """Take the terminal's descriptor, and the process that runs in it."""
        self.terminal = terminal
        self.process = process
        self.shown = b""

    def wait_for(self, words):
        """Read until these words appear after the last key. Spaces don't count: Wine moves the cursor instead."""
        while _SPACING.sub("", words) not in (text := _SPACING.sub("", self.shown.decode(errors="replace"))):
            assert self._read(), f"{words} isn't in {text}"

    def press(self, keys):
        """Type, and forget what was shown."""
        self.shown = b""
        os.write(self.terminal, keys.encode())

    def press_in_menu(self, key):
        """Type when the menu waits for a key: until then, the terminal reads lines and would drop it."""
        while termios.tcgetattr(self.terminal)[3] & termios.ICANON:
            assert self.process.poll() is None
            time.sleep(0.05)
        self.press(key)

    def finish(self):
        """Return the exit code."""
        while self._read():
            pass
        return self.process.wait(_PATIENCE_S)

    def _read(self):
        more = b""
        with suppress(OSError):  # the process has ended
            if select.select([self.terminal], [], [], _PATIENCE_S)[0]:
                more = os.read(self.terminal, 65536)
        self.shown += more
        return more


@contextmanager
def open_console(command, folder):
    """Yield the console of a command. It controls the process, so Ctrl-C works."""
    ours, theirs = pty.openpty()
    fcntl.ioctl(ours, termios.TIOCSWINSZ, struct.pack("4H", 50, 160, 0, 0))
    streams = {"stdin": theirs, "stdout": theirs, "stderr": theirs}
    with subprocess.Popen(["setsid", "--ctty", *command], cwd=folder, **streams) as process:
        os.close(theirs)
        try:
            yield Console(ours, process)
        finally:
            os.close(ours)
            process.kill()
