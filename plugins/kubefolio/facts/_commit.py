"""What a commit looks like in a tag or a version."""

from kubefolio.core._patterns import compile_later

COMMIT = compile_later(r"(?<![0-9a-f])(?:(?=\d*[a-f])[0-9a-f]{7,64}|\d{7})(?![0-9A-Za-z])")
"""A whole or a shortened commit. More than seven digits alone are a date or a counter."""
