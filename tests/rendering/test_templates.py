"""Templates can't leave their sandbox."""

from __future__ import annotations

import pytest
from jinja2.exceptions import SecurityError

from kubefolio.rendering.templates import environment


@pytest.mark.parametrize(
    "source",
    ["{{ f.__globals__.keys() }}", "{{ f.__code__.co_name }}", "{{ [].append(1) }}", "{{ ''.__class__.mro() }}"],
)
def test_sandbox_escapes_are_always_blocked(source: str, tmp_path) -> None:
    with pytest.raises(SecurityError):
        environment(tmp_path).from_string(source).render(f=lambda: None)
