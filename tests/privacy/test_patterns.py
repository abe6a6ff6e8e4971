"""Each rule that tells a private text from a harmless one, with the nearest text on each side."""

import base64

import pytest

from kubefolio.privacy.decisions import Decisions
from kubefolio.privacy.hosts import Publisher
from kubefolio.privacy.patterns import Patterns, is_private_address, text_of

RANDOM = "qX7vR2mK9"
TOKEN = "aB3dE5gH7jK9mN1pQ3rS5tU7vW9xY1zA"
KEY = "-----BEGIN RSA PRIVATE KEY-----\n{}\n-----END RSA PRIVATE KEY-----"


def find(text, *, facts=False):
    data = text.encode()
    patterns = Patterns(Publisher(Decisions()), facts=facts)
    found = {text_of(match) for _, match in patterns.find(data, data.lower())}
    assert not found or patterns.could_match(data, data.lower())
    return found


def jwt(header):
    return f"{base64.urlsafe_b64encode(header).decode().rstrip('=')}.eyJzdWIiOiJtZSJ9"


def secret(value):
    return f"kind: Secret\ndata:\n  user: administrator\n  pin: {value}\n"


@pytest.mark.parametrize(
    ("private", "harmless"),
    [
        ("fd12::7", "a::b"),
        ("a:b:c::1", "a:b::1"),
        ("fe80::1%eth0", "fe80::"),
        ("10.96.0.11", "10.96.0.10"),
        ("10.1.0.0/16", "10.0.0.0/8"),
        ("128.0.0.1", "127.0.0.2"),
        ("10.1.2.255", "10.1.2.256"),
    ],
)
def test_an_address_is_private_unless_everybody_has_it(private, harmless):
    assert (is_private_address(private), is_private_address(harmless)) == (True, False)


@pytest.mark.parametrize(
    ("private", "harmless"),
    [
        ("at 100.127.0.1", "at 100.128.0.1"),
        ("at 172.31.0.1", "at 172.32.0.1"),
        ("node:10.4.1.2", "me/app:10.4.1.2"),
        ("02-00-00-00-00-00", "ff-ff-ff-ff-ff-ff"),
        ("ff:ff:ff:ff:ff:00", "FF:ff:ff:ff:ff:ff"),
        ("ada@acme.dev", "logo@2x.min.js"),
        ("ada@acme.dev.txt", "logo@acme.png"),
        ("Copyright\nada@acme.dev", "Copyright ada@acme.dev"),
        ("to: ada@acme.dev", "https://social.dev/ada@acme.dev"),
        ("ada@acme.dev", "no-reply@acme.dev"),
        ("//nas.lan", "/nas.lan"),
        ("on nas.lan", "$nas.lan"),
        ("nas.lan (attic)", "nas.lan(attic)"),
        ("nas.lan imports", "from nas.lan import x"),
        ("selfie.lan", "self.lan"),
        ("Nasbox.lan", "nasBox.lan"),
        ("www.lan", "www.duckdns.org"),
        (f"ghp_{TOKEN}", f"ghp_{TOKEN}xxxx"),
        (f"ghp_{TOKEN}", f"ghp_{'aB1' * 11}"),
        (f"ghp_{TOKEN}", f"ghp_{'aBDeGHjkMNpqRS' * 3}"),
        (f"{'0f1e2d3c' * 4}-us12", f"{'0f1e2d3c' * 3}-us12"),
        (jwt(b'{"alg":"HS256" }'), jwt(b'{"typ":"JWT"}')),
        (jwt(b'{"alg":"RS256"}'), jwt(b'{"alg": cut off')),
        (f"password: {RANDOM[:8]}", f"password: {RANDOM[:7]}"),
        (f"password: {RANDOM}.", f"password: {RANDOM[:7]}."),
        (f"password: {RANDOM}", "password: qX_vR+mKz"),
        (f"password: {RANDOM}", "password: 1+2_3#4@5"),
        (f"password: {RANDOM}", "password: qX7qX7qX7"),
        (f"password: {RANDOM}", f"password: {RANDOM}()"),
        (f"passwordOld: {RANDOM}", f"passwordFile: {RANDOM}"),
        (f"--password {RANDOM}", f"a password {RANDOM}"),
        (f"Bearer {RANDOM}", f"token {RANDOM}"),
        ("ftp://me:hunter@box", "ftp://me:$SECRET@box"),
        ("http://me:a/b@c", "http://font.io\0\0h\0t\0:\0/\0/\0@d"),
        ("ftp://me:$ecr3t@box.acme.dev", "ftp://me:$SECRET@box.acme.dev"),
        ("ftp://me:a&lt;b&gt;c@box", "ftp://me:&lt;password&gt;@box"),
        ("ftp://me:hunter@box.acme.dev", "ftp://me:DB_PASSWORD@box.acme.dev"),
        ("password: SUPER_SECRET1", "password: N8N_AUTH_PASSWORD"),
        (f"A_SECRET=\nB2_SECRET={RANDOM}", "A_SECRET=\nB2_SECRET="),
        (r"ACME\nick@acme.dev", r'"\n\n@app.get"'),
        ("ada@yourlab.dev", "ada@yourdomain.com"),
        ("counterexample.local", "chart-example.local"),
        ("a.93-184-0-1.nip.io", "a.127-0-0-1.nip.io"),
        ("aa:bb:cc:dd:ee:01", "AA:BB:CC:DD:EE:FF"),
        (KEY.format(f"{TOKEN}..."), KEY.format("...")),
        (KEY.format("MIIEow"), KEY.format("&lt;your key&gt;")),
        (f"curl -u me:{RANDOM} x", "curl -u me:changeme x"),
        (secret(RANDOM), secret("placeholder1")),
        (secret(base64.b64encode(RANDOM.encode()).decode()), secret(base64.b64encode(b"changeme-1").decode())),
    ],
)
def test_prose_may_have_examples_and_code(private, harmless):
    assert find(private)
    assert find(harmless) == set()


@pytest.mark.parametrize(
    ("private", "harmless"),
    [
        ("at 8.25.4.1", "app-8.25.4.1"),
        ("app_10.25.4.1", "app_8.25.4.1"),
        ("to-2a01:4f8::1", "to-a::b"),
        ("host-10-1-2-3", "host-11-1-2-3"),
        ("password: abcde1", "password: abcdef"),
        ("password: abcde1", "password: name-bcdfghj1"),
        (TOKEN[:20], TOKEN[:19]),
        ("aBcDeFgHiJkLmNoPqR12", "aBcDeFgHiJkLmNoPqRs1"),
        ("aBcDeFgH12/kLmNoPqRs", "aBcDeFg12/JkLmNoPqRs"),
        ("aBcDeFgHiJkLmNoPqR12", "aB1aB1aB1aB1aB1aB1aB1"),
        ("aBcDeFgHiJkLmNoPqR12", "ABCDEFGHIJKLMNOPQR12"),
        ("0f1e2d3c" * 4, "0f1e2d3c" * 5),
    ],
)
def test_facts_have_no_examples_but_versions_and_commits(private, harmless):
    assert find(private, facts=True)
    assert find(harmless, facts=True) == set()


def test_each_of_several_values_on_a_line_is_found_whole():
    values = {"ada@acme.dev", "bob@acme.dev", "nas.lan", "tv.lan", "02:00:00:00:00:01", "02:00:00:00:00:02"}
    assert find(" ".join(sorted(values))) == values


@pytest.mark.parametrize(
    ("body", "is_found"),
    [
        (f"MIIEpAIBAAKCAQEA{TOKEN} ...", False),
        (f"MIIEvQIBADANBgkqhkiG9w0BAQEFAASC{TOKEN}\n…", False),
        (f"b3BlbnNzaC1rZXktdjEAAAAA{TOKEN}...", False),
        (f"MIIEpAIBAAKCAQEA{TOKEN}", True),
        (f"MIIEpAIBAAKCAQEA{TOKEN}\n...\n{TOKEN}", True),
        (f"MIIEpAIBAAKCAQEA{TOKEN * 3}...", True),
        (f"MC4CAQAwBQYDK2VwBCIE{TOKEN}...", True),  # Ed25519 and EC keys begin with their secret
        (f"MIIBEwIBAQQg{TOKEN}...", True),
    ],
)
def test_a_key_that_is_cut_off_before_its_secret_is_an_example(body, is_found):
    assert bool(find(KEY.format(body))) is is_found
    assert find(KEY.format(body), facts=True)
