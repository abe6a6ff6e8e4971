"""The search of a translation below a sub-path, in a browser, on both engines."""

from pathlib import Path

import pytest
from playwright.sync_api import expect

from tests.engines.bilingual import build_bilingual
from tests.real.conftest import ServeSite
from tests.real.servers.chromium import Browser, settle


@pytest.mark.parametrize("engine", ["mkdocs", "zensical"])
def test_words_are_found_with_or_without_accents_and_shown_as_written(
    engine: str, tmp_path: Path, serve_site: ServeSite, browser: Browser
) -> None:
    (tmp_path / "www").mkdir()
    build_bilingual(tmp_path / "source", engine, {}, only=["evidence"]).rename(tmp_path / "www/homelab")
    spanish = f"{serve_site(tmp_path / 'www').url}/homelab/es/"
    with browser.page() as page:
        settle(page, f"{spanish}blog/")
        page.keyboard.press("/")
        result = page.locator(".kf-search li", has=page.locator(f'a[href^="{spanish}network/"]')).first
        for typed, written in (
            ("configuracion", "Configuración"),
            ("metricas", "métricas"),
            ("túnel", "túnel"),
            ("autenticación", "autenticacion"),
        ):
            page.fill(".kf-search input", typed)
            expect(result.locator("mark").first).to_contain_text(written)
            expect(result).to_contain_text("Configuración de la red")
            expect(result).to_contain_text("red está tras un túnel & tiene métricas")
        result.locator("a").click()
        page.wait_for_url(f"{spanish}network/**")
