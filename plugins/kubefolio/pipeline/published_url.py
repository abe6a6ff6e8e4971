"""Where visitors find a site, even while a preview serves it on this computer."""

from urllib.parse import urlsplit


def is_loopback(url: str) -> bool:
    """Return whether a URL names this computer, as that of a port-forward does."""
    host = urlsplit(url).hostname or ""
    return host in ("localhost", "::1") or host.startswith("127.")


def find_published_url(address: str, configured: str) -> str:
    """Return an engine's URL of a site with the host of the configured `site_url`; empty if visitors can't open it.

    A preview replaces the host, but keeps the path, to which a translation adds its folder.
    """
    if not configured or is_loopback(configured):
        return ""
    return urlsplit(configured)._replace(path=urlsplit(address).path or "/").geturl()
