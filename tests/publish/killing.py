"""Code that ends a process just before one of its changes to the folders of a site."""

INTERRUPTING = """
import itertools, os, signal, sys

steps = itertools.count(1)

def interrupt(event, arguments):
    is_step = event in os.environ["STOP_EVENTS"].split() and os.environ["STOP_PATH"] in str(arguments[:2])
    if is_step and next(steps) == int(os.environ["STOP_AT"]):
        if os.environ["STOP_BY"] == "kill":
            os.kill(os.getpid(), signal.SIGKILL)
        raise KeyboardInterrupt

sys.addaudithook(interrupt)
"""


def stop_at(step, by, path=".kubefolio-swap-", events="os.rename"):
    """Return the variables for that code. `by` is `kill` or `ctrl-c`."""
    return {"STOP_AT": str(step), "STOP_BY": by, "STOP_PATH": path, "STOP_EVENTS": events}
