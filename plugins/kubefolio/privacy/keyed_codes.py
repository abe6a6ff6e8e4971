"""Replace what a text has that depends on the alias key: the letters of aliases, and the history's fingerprints."""

import re
from collections.abc import Mapping

from kubefolio.privacy.aliases import ALPHABET, LENGTH

_CODE = re.compile(rf"(?<=-)[{ALPHABET}]{{{LENGTH}}}(?![a-z0-9])|\b[0-9a-f]{{10}}\b")


def replace_codes(text: str, new_by_old: Mapping[str, str]) -> str:
    """Return a text with the codes of a new key. Those that aren't listed stay."""
    if not new_by_old:
        return text
    return _CODE.sub(lambda match: new_by_old.get(match[0], match[0]), text)
