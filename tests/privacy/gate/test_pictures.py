"""The bytes of a picture can begin like a token by chance."""

import base64
import random

from kubefolio.privacy.decisions import Decisions
from kubefolio.privacy.gate import Search
from kubefolio.privacy.hosts import Publisher

NOISE = random.Random(1).randbytes(300)  # noqa: S311
TOKEN = b"SK" + base64.b32encode(NOISE[:20])


def list_tokens(data):
    return {private.value for private in Search((), Publisher(Decisions())).find(data) if private.kind == "token"}


def test_a_hash_of_a_password_has_only_printable_characters():
    assert list_tokens(b"GIF89a\0$6$9\0\xe1z\x8f\x1aku\x03{\xa0\xb1GK\xc7\xd2\xf3\x16*.\x91T\x1aED7b1") == set()
    assert list_tokens(b"\0$6$gnqbMUzHhQzpDEw.$.cCNVVDsDfj5Feebh\0") == {"$6$gnqbMUzHhQzpDEw.$.cCNVVDsDfj5Feebh"}


def test_a_token_counts_in_a_path_and_not_inside_an_embedded_picture():
    assert list_tokens(b"data:image/png;base64,%b/%b+AA" % (base64.b64encode(NOISE), TOKEN)) == set()
    assert list_tokens(b"https://api.example.org/v1/keys/" + TOKEN) == {TOKEN.decode()}
