"""A chain of certificates as old clusters have them: without key usage or key identifiers."""

import ssl
import subprocess

from tests.real.servers.programs import find_program

NAME = "metrics.invalid"
"""The server's name, besides its address on loopback."""
_NO_IDENTIFIERS = "subjectKeyIdentifier=none\nauthorityKeyIdentifier=none\n"
_CONFIG = f"""[req]
distinguished_name=name
[name]
[ca]
basicConstraints=critical,CA:TRUE
{_NO_IDENTIFIERS}
[server]
subjectAltName=IP:127.0.0.1,DNS:{NAME}
{_NO_IDENTIFIERS}"""
_ISSUERS = {"other": None, "root": None, "intermediate": "root", "server": "intermediate"}


def write_chain(folder):
    """Write `root.crt`, `intermediate.crt`, `server.crt` and the unrelated `other.crt`; return the server's context."""
    (folder / "config").write_text(_CONFIG)
    for name, issuer in _ISSUERS.items():
        options = "req -x509 -config config -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes"
        options += f" -subj /CN={name} -keyout {name}.key -out {name}.crt"
        options += " -extensions server" if name == "server" else " -extensions ca"
        if issuer:
            options += f" -CA {issuer}.crt -CAkey {issuer}.key"
        subprocess.run([find_program("openssl"), *options.split()], cwd=folder, check=True, capture_output=True)
    (folder / "chain").write_text((folder / "server.crt").read_text() + (folder / "intermediate.crt").read_text())
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(folder / "chain", folder / "server.key")
    return context
