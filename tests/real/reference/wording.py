"""How the pages write amounts and schedules."""

import re

PERIODS = {"d": "days", "w": "weeks", "m": "months"}
WEEKDAYS = {"*": "Daily", "?": "Daily", "0": "Sundays", "mon": "Mondays"}


def describe_size(quantity):
    """Return "1.5 GiB" for 1536Mi."""
    mebibytes = int(quantity[:-2]) * {"Mi": 1, "Gi": 1024}[quantity[-2:]]
    return f"{mebibytes} MiB" if mebibytes < 1024 else f"{mebibytes / 1024:g} GiB"


def describe_resources(resources):
    """Yield the lines of a container's requests or limits."""
    if cpu := resources.get("cpu"):
        yield f"{float(cpu.replace('m', 'e-3')):g} CPU"
    if memory := resources.get("memory"):
        yield describe_size(memory)


def describe_duration(duration):
    """Describe Go's hours, or CloudNativePG's days, weeks and months. Zero leaves it to the tool's default."""
    count, unit = re.match(r"(\d+)(\w)", duration).groups()
    if count == "0":
        return None
    return f"{int(count) / 24:g} days" if unit == "h" else f"{count} {PERIODS[unit]}"


def describe_cron(cron, *, seconds_first):
    """Return a schedule's words, where they're exact, and the schedule as written."""
    if seconds_first:
        fields = [*cron.split(), "*"][1:6]  # the weekday is optional, not the seconds
        return _words(" ".join(fields)), f"{cron}, seconds first"
    return _words(cron.replace("@weekly", "0 0 * * 0")), cron


def _words(cron):
    match cron.split():
        case ["@every", "1h30m"]:
            return "Every 90 minutes"
        case [minute, "*", "*", "*", "*"] if minute.isdigit():
            return f"Hourly at minute {minute}"
        case [minute, "*", "*", "*", "*"]:
            step = int(minute.removeprefix("*/"))
            return None if 60 % step else f"Every {step} minutes"
        case [minute, hour, "*", "*", weekday] if hour.isdigit():
            return f"{WEEKDAYS[weekday]} at {hour:0>2}:{minute:0>2}"
    return None
