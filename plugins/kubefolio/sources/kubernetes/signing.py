"""A signature by the cluster itself: a token of its own key, whose audience is the digest of a file."""

from __future__ import annotations

import json
from base64 import urlsafe_b64decode
from hashlib import sha256
from urllib.parse import urlsplit

from urllib3 import HTTPHeaderDict
from urllib3.exceptions import HTTPError

from kubefolio.privacy.hosts import Publisher
from kubefolio.sources.kubernetes.client import KubernetesSettings, connect
from kubefolio.support.errors import SourceError

EVERYWHERE = ("kubernetes.default.svc", "kubernetes.default.svc.cluster.local")


def sign(settings: KubernetesSettings, content: bytes, publisher: Publisher) -> bytes:
    """Return the token and the public key that verifies it; a token with a private address is refused."""
    namespace, _, name = (settings.signed_by or "").partition("/")
    api = connect(settings)
    path = f"/api/v1/namespaces/{namespace}/serviceaccounts/{name}/token"
    spec = {"audiences": [f"sha256:{sha256(content).hexdigest()}"], "expirationSeconds": 600}
    asked = {"apiVersion": "authentication.k8s.io/v1", "kind": "TokenRequest", "spec": spec}
    headers = HTTPHeaderDict(api.headers)
    headers["Accept"] = "*/*"  # the keys have a type of their own
    try:
        answer = api.pool.request("POST", f"{api.base}{path}", json=asked, headers=headers, redirect=False)
        token = answer.json()["status"]["token"]
        keys = api.pool.request("GET", f"{api.base}/openid/v1/jwks", headers=headers, redirect=False).json()["keys"]
    except (HTTPError, LookupError, TypeError, ValueError) as error:
        said = f"signed_by: {settings.signed_by} can't create a token. Set 'sign: true' in deploy/values.yaml"
        raise SourceError(said, "") from error
    head, claims = (json.loads(urlsafe_b64decode(f"{part}==")) for part in token.split(".")[:2])
    host = urlsplit(claims["iss"]).hostname or claims["iss"]
    if not (host in EVERYWHERE or publisher.shows_host(host)):
        advice = "Add it to domains.publish in public.yml, or don't sign"
        raise SourceError(f"signed_by: the signature has the private host {host}. {advice}", "")
    return json.dumps({"statement": token, "key": next(key for key in keys if key["kid"] == head["kid"])}).encode()
