"""Parts of patterns that tell `user:password@` in a URL from `host:port/path@`, when nobody escaped the password."""

USER = r"(?!git@)[^\0-\x20:/?#,\"'<>\[]{0,128}"
"""It can be an email address. `git@host:path` has no password."""

_BASE64 = r"(?=[a-z0-9+/]*[A-Z])[A-Za-z0-9+/]{16,}={0,2}@"
NO_PORT = rf"(?:(?!(?:\d{{1,5}}|\$\{{?\w+\}}?)[/?#])|(?={_BASE64}))"
"""Holds after a colon that begins a password. A random one can begin like a port."""

NO_DIGEST = r"(?!sha\d+:)"
"""Holds after an `@` that isn't the one of `image:tag@sha256:…`."""
