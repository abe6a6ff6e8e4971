"""Credentials and requests to Prometheus."""

from __future__ import annotations

import base64
from pathlib import Path

import pytest

from kubefolio.facts.metrics import Query
from kubefolio.support.errors import SettingsError
from tests.real.conftest import StartFaultyHttp
from tests.real.reading import NOON, START, as_numbers, ask
from tests.real.servers import faults
from tests.real.servers.faulty import FaultyHttp, prometheus_answer, query_of

SECRET = "s3cr3t-of-the-owner"
ONE = prometheus_answer([{"metric": {}, "value": [START, "1"]}])
UP = Query("up", "up")


@pytest.fixture(name="canned")
def _canned(start_faulty_http: StartFaultyHttp) -> FaultyHttp:
    return start_faulty_http({"/api/v1/query": ONE})


def authorizations(server: FaultyHttp) -> set[str | None]:
    return {request.headers.get("authorization") for request in server.faults.requests}


def basic(text: str) -> str:
    return "Basic " + base64.b64encode(text.encode()).decode()


def test_no_credentials_are_sent_by_default(canned: FaultyHttp) -> None:
    ask(canned.url, UP)
    assert authorizations(canned) == {None}
    assert {request.headers.get("x-scope-orgid") for request in canned.faults.requests} == {None}


def test_a_token_from_a_file_or_the_environment_is_sent(
    canned: FaultyHttp, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    (tmp_path / "token").write_text(f"{SECRET}\n")
    monkeypatch.setenv("METRICS_TOKEN", f"{SECRET}\n")
    for settings in ({"token_file": str(tmp_path / "token")}, {"token_env": "METRICS_TOKEN"}):
        canned.faults.clear()
        assert ask(canned.url, UP, **settings).known
        assert authorizations(canned) == {f"Bearer {SECRET}"}


@pytest.mark.parametrize("password", [SECRET, "pass:word", "пароль"])
def test_a_password_from_a_file_or_the_environment_is_sent(
    password: str, canned: FaultyHttp, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    (tmp_path / "password").write_text(f"{password}\n", encoding="utf-8")
    monkeypatch.setenv("METRICS_PASSWORD", password)
    for settings in ({"password_file": str(tmp_path / "password")}, {"password_env": "METRICS_PASSWORD"}):
        canned.faults.clear()
        assert ask(canned.url, UP, username="me", **settings).known
        assert authorizations(canned) == {basic(f"me:{password}")}


def test_the_tenant_header_is_sent(canned: FaultyHttp) -> None:
    ask(canned.url, UP, tenant="home")
    assert {request.headers.get("x-scope-orgid") for request in canned.faults.requests} == {"home"}


@pytest.mark.parametrize("token", ["a\nX-Other: b", "a\x7f", "caf\u00e9"])
def test_an_invalid_token_is_an_error_without_its_value(token: str, canned: FaultyHttp, tmp_path: Path) -> None:
    (tmp_path / "token").write_text(token, encoding="utf-8")
    with pytest.raises(SettingsError, match=r"^prometheus\.token: isn't a valid token"):
        ask(canned.url, UP, token_file=str(tmp_path / "token"))
    assert canned.faults.requests == ()


@pytest.mark.parametrize("option", ["token_file", "token_env", "ca_file"])
def test_a_missing_secret_is_an_error(option: str, tmp_path: Path) -> None:
    with pytest.raises(SettingsError, match=rf"prometheus\.{option}: "):
        ask("http://127.0.0.1:9", UP, **{option: str(tmp_path / "NO_SUCH_SECRET")})


def test_a_binary_secret_is_an_error(tmp_path: Path) -> None:
    (tmp_path / "token").write_bytes(b"\x80\x00\xff")
    with pytest.raises(SettingsError, match=r"prometheus\.token_file: .*isn't text"):
        ask("http://127.0.0.1:9", UP, token_file=str(tmp_path / "token"))


def test_the_path_of_the_url_is_kept(start_faulty_http: StartFaultyHttp) -> None:
    mimir = start_faulty_http({"^/prometheus/api/v1/query": ONE})
    assert as_numbers(ask(f"{mimir.url}/prometheus/", UP).known[0].series) == {(): [(START, 1.0)]}


def test_queries_use_the_given_time(canned: FaultyHttp) -> None:
    canned.faults.set("query_range", faults.reply(prometheus_answer([], "matrix")))
    ask(canned.url, Query("up", "up", (), 3600, 60), UP)
    now = str(int(NOON.timestamp()))
    asked = [query_of(request) for request in canned.faults.requests if "query=up" in request.path]
    over = {"query": "up", "start": str(int(now) - 3600), "end": now, "step": "60"}
    for_victoria = {"nocache": "1", "max_lookback": "5m"}
    assert sorted(asked, key=len) == [{"query": "up", "time": now} | for_victoria, over | for_victoria]
