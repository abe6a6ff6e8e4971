"""Remove credentials from URLs."""

import re

from kubefolio.facts.base import Untrusted

USERINFO = re.compile(r"^([a-zA-Z][a-zA-Z0-9+.-]*://)(?:[^/?#]*|[^/?#:@\[]*:(?!(?:\d+|\$\{\w+\})[/?#])[^@]*)@")
"""What follows a colon and is no port is a password, even if nobody has escaped a slash in it."""


def strip_credentials(url: str) -> Untrusted:
    """Remove user, password, query and fragment; `git@host:path` stays."""
    anonymous = USERINFO.sub(r"\1", url)
    return Untrusted(re.split(r"[?#]", anonymous, maxsplit=1)[0])


IN_TEXT = re.compile(r"([a-zA-Z][a-zA-Z0-9+.-]*://)[^\s/?#@]*@")


def strip_credentials_in(text: str) -> Untrusted:
    """Remove users and passwords from all URLs in a text."""
    return Untrusted(IN_TEXT.sub(r"\1", text))
