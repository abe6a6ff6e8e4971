"""Where visitors find a site, even while a preview serves it on this computer."""

from urllib.parse import urlsplit


def is_loopback(url: str) -> bool:
    """Return whether a URL names this computer, as that of a port-forward does."""
    host = urlsplit(url).hostname or ""
    return host in ("localhost", "::1") or host.startswith("127.")


def find_published_url(address: str, configured: str, *, is_serving: bool) -> str:
    """Return where visitors find the site that an engine builds for this URL; empty if they can't open it.

    A preview replaces the host of the configured `site_url`. It keeps the path, to which a translation adds its folder.
    """
    if not is_serving:
        return "" if is_loopback(address) else address
    if not configured or is_loopback(configured):
        return ""
    return urlsplit(configured)._replace(path=urlsplit(address).path or "/").geturl()
