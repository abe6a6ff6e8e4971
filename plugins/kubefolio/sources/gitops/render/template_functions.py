"""The functions of Go templates: Go's own, and those of sprig, Helm and Argo CD."""

import base64
import hashlib
import json
import math
import operator
import re
import zlib
from collections.abc import Callable
from functools import partial, reduce
from typing import NoReturn
from urllib.parse import quote_plus, urlsplit

from kubefolio.sources.gitops.files import documents
from kubefolio.sources.gitops.files.budget import (
    LimitError,
    spend,
    spend_characters,
    spend_on_text,
    spend_on_top_level,
    spend_on_values,
)
from kubefolio.sources.gitops.files.patterns import Pattern
from kubefolio.sources.gitops.files.yaml_output import write_scalar
from kubefolio.support.arithmetic import exact_sum
from kubefolio.support.go_yaml import Plain, YamlError
from kubefolio.support.version_ranges import parse_range
from kubefolio.support.versions import VersionNumber, parse_semver

VERB = re.compile(r"%([-+# 0]*+)(\d*)(?:\.(\d+))?([a-zA-Z%])")
GROUP = re.compile(r"\$(?:\{(\w+)\}|(\w+))")
MAX_WIDTH = 1_000
MAX_TEXT = 1_000_000
MAX_PATTERN = 300
MAX_SUBJECT = 2_000
MAX_ITEMS = 10_000
INT64 = range(-(2**63), 2**63)


class GoTemplateError(Exception):
    """A template cannot be read or evaluated; the text names the construct, never the data."""


class NoValue:
    """A missing map key: false, and printed as `<no value>`."""

    def __bool__(self) -> bool:
        return False


NO_VALUE = NoValue()
WORDS = {None: "<nil>", True: "true", False: "false"}


def plain(value: Plain) -> Plain:
    return None if value is NO_VALUE else value


def go_value(value: Plain) -> str:
    """Format a value like Go's `%v`."""
    if isinstance(value, str | bool) or value is None or value is NO_VALUE:
        return value if isinstance(value, str) else WORDS[plain(value)]
    if isinstance(value, float):
        return str(int(value)) if value.is_integer() and abs(value) < 1e21 else repr(value)  # noqa: PLR2004 - as Go
    if isinstance(value, list):
        return "[" + " ".join(map(go_value, value)) + "]"
    if isinstance(value, dict):
        return "map[" + " ".join(f"{key}:{go_value(item)}" for key, item in sorted(value.items())) + "]"
    return str(value)


def quoted(value: Plain) -> str:
    return json.dumps(go_value(value), ensure_ascii=False)


def printf(template: str, *values: Plain) -> str:
    """Format like Go's printf."""
    rest = list(values)
    spend(template.count("%"))

    def one(match: re.Match[str]) -> str:
        flags, wide, precision, verb = match.groups()
        width = int(wide or 0)
        if verb == "%":
            return "%"
        if width > MAX_WIDTH or int(precision or 0) > MAX_WIDTH:
            raise LimitError(f"printf is wider than {MAX_WIDTH} characters")
        spend_characters(width + int(precision or 0))
        if not rest:
            return f"%!{verb}(MISSING)"
        text = verb_text(verb, rest.pop(0), precision)
        if "-" in flags:
            return text.ljust(width)
        return text.zfill(width) if "0" in flags and verb in "dxXf" else text.rjust(width)

    return VERB.sub(one, template)


def verb_text(verb: str, value: Plain, precision: str | None) -> str:
    if verb in "qdt":
        return quoted(value) if verb == "q" else str(int(value)) if verb == "d" else go_value(bool(value))
    if verb in "xX":
        text = format(value, "x") if isinstance(value, int) else go_value(value).encode().hex()
        return text.upper() if verb == "X" else text
    if verb in "feg":
        return format(float(value), f".{precision or 6}{verb}")
    text = go_value(value)
    return text[: int(precision)] if precision and verb == "s" else text


def go_print(*values: Plain) -> str:
    """Join like Go's Sprint: two values have a space between them if neither is a string."""
    out = ""
    for at, value in enumerate(values):
        gap = at > 0 and not isinstance(value, str) and not isinstance(values[at - 1], str)
        out += (" " if gap else "") + go_value(value)
    return out


def refuse(reason: str) -> Callable[..., NoReturn]:
    def function(*_: Plain) -> NoReturn:
        raise GoTemplateError(reason)

    return function


def required(_: str, value: Plain) -> Plain:
    if value is None or value == "":
        raise GoTemplateError("a required value isn't set")
    return value


def same(a: Plain, b: Plain) -> bool:
    """Implement a template's `eq`. A float equals its text, since fractions in YAML are kept as strings."""
    a = plain(a)
    b = plain(b)
    if isinstance(a, bool) or isinstance(b, bool):
        return a is b
    return bool(a == b) or (isinstance(a, float) != isinstance(b, float) and go_value(a) == go_value(b))


def compare(a: Plain, b: Plain) -> int:
    if not (isinstance(a, str) and isinstance(b, str)):
        a = to_float(a)
        b = to_float(b)
    return int(a > b) - int(a < b)


def to_int(value: Plain) -> int:
    """Convert to an integer like sprig; 0 if that fails."""
    try:
        number = int(float(value)) if not isinstance(value, str) or "." in value else int(value, 0)
    except TypeError, ValueError, OverflowError:
        return 0
    return min(max(number, INT64[0]), INT64[-1])


def multiply(*values: Plain) -> int:
    """Multiply like Go's int64, which wraps around."""
    product = 1
    for value in values:
        product = (product * to_int(value) - INT64.start) % 2**64 + INT64.start
    return product


def to_float(value: Plain) -> float:
    try:
        return float(value)
    except TypeError, ValueError:
        return 0.0


def kind_of(value: Plain) -> str:
    if (value := plain(value)) is None:
        return "invalid"
    names: list[tuple[type, str]] = [(bool, "bool"), (str, "string"), (int, "int"), (float, "float64"), (list, "slice")]
    return next((name for kind, name in names if isinstance(value, kind)), "map")


def _need_version(text: str) -> VersionNumber:
    version = parse_semver(str(text))
    if version is None:
        raise GoTemplateError("not a semantic version")
    return version


def semver(text: str) -> dict[str, Plain]:
    version = _need_version(text)
    major, minor, patch = version.first(3)
    return {"Major": major, "Minor": minor, "Patch": patch, "Prerelease": version.prerelease, "Original": text}


def semver_compare(constraint: str, version: str) -> bool:
    """Return whether a version satisfies a constraint such as `>=1.2, <2 || ^3`."""
    spend(10 * len(str(constraint)) + len(str(version)))
    allowed = parse_range(str(constraint))
    if allowed is None:
        raise GoTemplateError("not a range of versions")
    return _need_version(version) in allowed


def to_yaml(value: Plain) -> str:
    """Format as YAML without a final newline, like Helm."""
    return "\n".join(yaml_lines(plain(value)))


def yaml_lines(value: Plain) -> list[str]:
    """Return the lines of a value in block style."""
    lines = []
    if isinstance(value, dict) and value:
        for key, item in sorted(value.items()):
            head = json.dumps(key) if "\n" in str(key) else write_scalar(key)[0]
            inner = yaml_lines(item)
            if isinstance(item, dict | list) and item:
                shift = "  " if isinstance(item, dict) else ""
                lines += [f"{head}:", *(shift + line for line in inner)]
            else:
                lines += [f"{head}: {inner[0]}", *inner[1:]]
    elif isinstance(value, list) and value:
        for item in value:
            first, *rest = yaml_lines(item)
            shift = "" if isinstance(item, str) else "  "
            lines += [f"- {first}", *(shift + line for line in rest)]
    else:
        lines = write_scalar(plain(value))
    spend(len(lines))
    return lines


def from_yaml(text: str) -> Plain:
    """Parse YAML; an error becomes a map, like in Helm."""
    try:
        return documents.parse(str(text))
    except YamlError:
        return {"Error": "not YAML"}


def from_yaml_map(text: str) -> Plain:
    parsed = from_yaml(text)
    return {} if parsed is None else parsed if isinstance(parsed, dict) else {"Error": "not a mapping"}


def pattern(text: str, *subjects: str) -> Pattern:
    """Compile a template's regular expression, and charge the work budget for matching it against `subjects`."""
    if len(text) > MAX_PATTERN:
        raise LimitError(f"a regular expression has more than {MAX_PATTERN} characters")
    spend(sum(map(len, subjects)))  # each character can be a match
    try:
        return Pattern(text.replace(r"\z", r"\Z"))
    except ValueError as error:
        raise GoTemplateError(str(error)) from None


def replace(old: str, new: str, value: Plain) -> str:
    """Replace every occurrence of a text."""
    text = go_value(value)
    spend_characters(text.count(old) * len(new))
    return text.replace(old, new)


def join(separator: str, value: Plain) -> str:
    """Join the items of a list; any other value counts as one item."""
    parts = as_list(value) if isinstance(value, list) else [value]
    spend_characters(len(parts) * len(separator))
    return separator.join(map(go_value, parts))


def trim_all(characters: str, text: str) -> str:
    """Implement sprig's `trimAll`: remove these characters from both ends of a text."""
    spend_characters(len(characters) * len(text) // 16)
    return text.strip(characters)


def unique(value: Plain) -> list[Plain]:
    """Implement sprig's `uniq`: return a list without duplicates, in the same order."""
    kept: list[Plain] = []
    for item in as_list(value):
        spend(len(kept) // 8)
        if item not in kept:
            kept.append(item)
    return kept


def without(value: Plain, *unwanted: Plain) -> list[Plain]:
    """Implement sprig's `without`: return a list without the `unwanted` items."""
    every = as_list(value)
    spend(len(every) * len(unwanted) // 8)
    return [item for item in every if item not in unwanted]


def chunk(size: int, value: Plain) -> list[list[Plain]]:
    """Split a list into lists of this size."""
    every = as_list(value)
    return [every[start : start + size] for start in range(0, len(every), size)]


def replace_all(regex: str, text: str, replacement: str) -> str:
    """Replace all matches; `$1` and `${1}` are groups."""

    def expand(match: re.Match[str]) -> str:
        groups = {str(at): text for at, text in enumerate((match[0], *match.groups()))} | match.groupdict()
        return GROUP.sub(
            lambda group: spend_on_text(groups.get(group[1] or group[2]) or ""), spend_on_text(replacement)
        )

    return pattern(regex, text).sub(expand, text)


def find_all(regex: str, text: str, count: int) -> list[str]:
    matches = [match[0] for match in pattern(regex, text).finditer(text)]
    return matches if count < 0 else matches[:count]


def regex_split(regex: str, text: str, count: int) -> list[str]:
    parts: list[str] = []
    start = 0
    for match in pattern(regex, text).finditer(text):
        if 0 < count <= len(parts) + 1:
            break
        if match.end() > match.start():
            parts.append(text[start : match.start()])
            start = match.end()
    return [*parts, text[start:]]


def indent(count: int, text: Plain) -> str:
    space = " " * min(int(count), 200)
    return space + replace("\n", "\n" + space, text)


def repeat(count: int, text: str) -> str:
    if count * len(text) > MAX_TEXT:
        raise LimitError(f"repeat makes more than {MAX_TEXT} characters")
    return text * count


def words(text: str) -> list[str]:
    return re.findall(r"[A-Z]+(?![a-z])|[A-Z]?[a-z]+|\d+", text[:MAX_SUBJECT])


def numbered(parts: list[str]) -> dict[str, str]:
    """Return a list as a map with the keys `_0`, `_1` and so on, as sprig's `split` does."""
    return {f"_{at}": part for at, part in enumerate(parts)}


def sanitize(text: str) -> str:
    """Convert to a DNS name, like Argo CD's `normalize`."""
    return re.sub(r"[^-a-z0-9.]", "-", str(text).lower())[:253].strip("-.")


def slugify(*arguments: Plain) -> str:
    """Implement Argo CD's `slugify [max [smart]] name`."""
    size, smart = (*map(int, arguments[:-1]), *(50, 1)[len(arguments) - 1 :])
    slug = re.sub(r"-+", "-", re.sub(r"[^a-z0-9_-]+", "-", str(arguments[-1]).lower())).strip("-_")
    if len(slug) <= size:
        return slug
    cut = slug[:size]
    return (cut.rsplit("-", 1)[0] if smart and slug[size] != "-" and "-" in cut else cut).strip("-_")


def index(value: Plain, *keys: Plain) -> Plain:
    for key in keys:
        if isinstance(value, dict):
            value = value.get(key)
        elif isinstance(value, list | str) and key >= 0:  # Go has no negative positions
            value = value[key]
        elif plain(value) is None:
            return None
        else:
            raise GoTemplateError("index out of range, or of something without items")
    return value


def dictionary(*pairs: Plain) -> dict[str, Plain]:
    padded = [*pairs, ""] if len(pairs) % 2 else list(pairs)
    spend_on_values(*padded[::2])
    return {go_value(k): plain(v) for k, v in zip(padded[::2], padded[1::2], strict=True)}


def merged(under: dict[str, Plain], over: dict[str, Plain]) -> dict[str, Plain]:
    """Merge two maps recursively; `over` wins."""
    result = dict(under)
    spend(len(result) + len(over or {}))
    for key, value in (over or {}).items():
        below = result.get(key)
        result[key] = merged(below, value) if isinstance(below, dict) and isinstance(value, dict) else value
    return result


def merge_into(target: Plain, *sources: Plain, overwrites: bool) -> dict[str, Plain]:
    """Implement `merge` and `mergeOverwrite`, which change their first argument. `merge` fills in what's empty."""
    result: dict[str, Plain] = {} if plain(target) is None else target
    for source in filter(None, sources):
        spend(len(source))
        for key, value in list(source.items()):
            current = result.get(key)
            if isinstance(current, dict) and isinstance(value, dict):
                merge_into(current, value, overwrites=overwrites)
            elif overwrites or (not current and value is not None):
                result[key] = value
    return result


def _type_of(value: Plain) -> str:
    kind = kind_of(value)
    return {"map": "map[string]interface {}", "slice": "[]interface {}", "invalid": "<nil>"}.get(kind, kind)


def _is_kind(wanted: str, kind: str) -> bool:
    """Implement `kindIs` and `typeIs`. An integer also passes as `int64` and `float64`, as Helm may make it either."""
    return wanted == kind or (kind == "int" and wanted in ("int64", "float64"))


def _parse_url(url: str) -> dict[str, str]:
    parts = urlsplit(url)
    user, _, host = parts.netloc.rpartition("@")
    fields = {name: getattr(parts, name) or "" for name in ("scheme", "hostname", "path", "query", "fragment")}
    return fields | {"host": host, "userinfo": user, "opaque": ""}


def dig(*arguments: Plain) -> Plain:
    """Implement sprig's `dig key … default map`: return the value at the nested keys, else the default."""
    *keys, fallback, value = arguments
    for key in keys:
        if not isinstance(value, dict) or key not in value:
            return fallback
        value = value[key]
    return value


def set_key(target: dict[str, Plain], key: str, value: Plain) -> dict[str, Plain]:
    target[key] = plain(value)
    return target


def unset_key(target: dict[str, Plain], key: str) -> dict[str, Plain]:
    target.pop(key, None)
    return target


def until_step(start: int, stop: int, step: int) -> list[int]:
    return as_list(range(start, stop, step) if step else ())


def sequence(*bounds: int) -> str:
    """Implement `seq`, which includes both ends."""
    first, step, last = {1: (1, 1, bounds[0]), 2: (bounds[0], 1, bounds[-1])}.get(len(bounds)) or bounds
    return " ".join(map(str, until_step(first, last + (1 if step > 0 else -1), step)))


def items(value: Plain) -> list[tuple[Plain, Plain]]:
    if isinstance(value, dict):
        return sorted(value.items())
    if isinstance(value, list):
        return list(enumerate(value))
    if isinstance(value, int) and not isinstance(value, bool) and value <= MAX_ITEMS:
        return [(n, n) for n in range(value)]
    if plain(value) is None:
        return []
    raise GoTemplateError("range over something without items")


def as_list(value: Plain) -> list[Plain]:
    value = plain(value) or ()
    if len(value) > MAX_ITEMS:
        raise LimitError(f"a list has more than {MAX_ITEMS} items")
    return list(value)


def map_strings(value: Plain, change: Callable[[str], str]) -> Plain:
    """Return a copy of a value, with a function applied to every string in it, keys included."""
    spend_on_top_level(value)
    if isinstance(value, str):
        return change(value)
    if isinstance(value, dict):
        return {change(key): map_strings(item, change) for key, item in value.items()}
    return [map_strings(item, change) for item in value] if isinstance(value, list) else value


FUNCTIONS: dict[str, Callable[..., Plain]] = {
    # Logic, numbers and types
    "not": lambda v: not v,
    "eq": lambda first, *others: any(same(first, other) for other in others),
    "ne": lambda a, b: not same(a, b),
    "lt": lambda a, b: compare(a, b) < 0,
    "le": lambda a, b: compare(a, b) <= 0,
    "gt": lambda a, b: compare(a, b) > 0,
    "ge": lambda a, b: compare(a, b) >= 0,
    "default": lambda fallback, v=None: v or fallback,
    "empty": lambda v: not v,
    "coalesce": lambda *vs: next((v for v in vs if v), None),
    "all": lambda *vs: all(vs),
    "any": lambda *vs: any(vs),
    "ternary": lambda a, b, test: a if test else b,
    "fail": refuse("the template refuses its values"),
    "required": required,
    **dict.fromkeys(("int", "int64", "atoi"), to_int),
    "float64": to_float,
    "add": lambda *vs: sum(map(to_int, vs)),
    "add1": lambda v: to_int(v) + 1,
    "sub": lambda a, b: to_int(a) - to_int(b),
    "mul": multiply,
    "div": lambda a, b: int(to_int(a) / to_int(b)),
    "mod": lambda a, b: int(math.fmod(to_int(a), to_int(b))),
    "max": lambda *vs: max(map(to_int, vs)),
    "min": lambda *vs: min(map(to_int, vs)),
    "addf": lambda *vs: exact_sum(map(to_float, vs)),
    "subf": lambda *vs: reduce(operator.sub, map(to_float, vs)),
    "mulf": lambda *vs: math.prod(map(to_float, vs)),
    "divf": lambda *vs: reduce(operator.truediv, map(to_float, vs)),
    "floor": lambda v: float(math.floor(to_float(v))),
    "ceil": lambda v: float(math.ceil(to_float(v))),
    "round": lambda v, n=0: round(to_float(v), n),
    "kindOf": kind_of,
    "kindIs": lambda kind, v: _is_kind(kind, kind_of(v)),
    **dict.fromkeys(("typeIs", "typeIsLike"), lambda name, v: _is_kind(name, _type_of(v))),
    "typeOf": _type_of,
    "deepEqual": lambda a, b: plain(a) == plain(b),
    "semverCompare": semver_compare,
    "semver": semver,
    # Encodings, and what differs from one rendering to the next: generated secrets are empty
    **dict.fromkeys(("toYaml", "toYamlPretty"), to_yaml),
    **dict.fromkeys(("fromYaml", "fromJson"), from_yaml_map),
    **dict.fromkeys(("fromYamlArray", "fromJsonArray"), from_yaml),
    **dict.fromkeys(
        ("toJson", "toRawJson"),
        lambda v: json.dumps(plain(v), separators=(",", ":"), sort_keys=True, ensure_ascii=False),
    ),
    "toPrettyJson": lambda v: json.dumps(plain(v), indent=2, sort_keys=True, ensure_ascii=False),
    "b64enc": lambda text: base64.b64encode(go_value(text).encode()).decode(),
    "b64dec": lambda text: base64.b64decode(text, validate=False).decode(errors="replace"),
    "sha1sum": lambda text: hashlib.sha1(go_value(text).encode(), usedforsecurity=False).hexdigest(),
    "sha256sum": lambda text: hashlib.sha256(go_value(text).encode()).hexdigest(),
    "adler32sum": lambda text: str(zlib.adler32(go_value(text).encode())),
    "lookup": lambda *_: {},
    **dict.fromkeys(("now", "date"), refuse("the result depends on the time")),
    **dict.fromkeys(("uuidv4", "randAlphaNum", "randAlpha", "randAscii"), lambda *_: "not-decidable"),
    "randNumeric": lambda _: "0",
    **dict.fromkeys(("genCA", "genSelfSignedCert", "genSignedCert"), lambda *_: {"Cert": "", "Key": ""}),
    **dict.fromkeys(("genPrivateKey", "htpasswd"), lambda *_: ""),
    # Texts
    "print": go_print,
    "println": lambda *vs: " ".join(map(go_value, vs)) + "\n",
    "printf": printf,
    "quote": lambda *vs: " ".join(quoted(v) for v in vs if plain(v) is not None),
    "squote": lambda *vs: " ".join("'" + go_value(v) + "'" for v in vs if plain(v) is not None),
    "toString": go_value,
    "cat": lambda *vs: " ".join(go_value(v) for v in vs if plain(v) is not None),
    "indent": indent,
    "nindent": lambda n, text: "\n" + indent(n, text),
    "trim": lambda text: str(text).strip(),
    "trimAll": trim_all,
    "trimPrefix": lambda cut, text: go_value(text).removeprefix(cut),
    "trimSuffix": lambda cut, text: go_value(text).removesuffix(cut),
    "upper": lambda text: go_value(text).upper(),
    "lower": lambda text: go_value(text).lower(),
    "title": lambda text: re.sub(r"(^|[\s_-])(\w)", lambda m: m[1] + m[2].upper(), text),
    "untitle": lambda text: re.sub(r"(^|\s)(\w)", lambda m: m[1] + m[2].lower(), text),
    "repeat": repeat,
    "substr": lambda start, end, text: text[max(start, 0) : end if 0 <= end <= len(text) else None],
    "trunc": lambda n, text: go_value(text)[n:] if n < 0 else go_value(text)[:n],
    "abbrev": lambda n, text: text if len(text) <= n else text[: n - 3] + "...",
    "nospace": lambda text: re.sub(r"\s", "", text),
    "initials": lambda text: "".join(word[0] for word in text.split()),
    "contains": lambda part, text: part in go_value(text),
    "hasPrefix": lambda part, text: go_value(text).startswith(part),
    "hasSuffix": lambda part, text: go_value(text).endswith(part),
    "replace": replace,
    "regexMatch": lambda regex, text: bool(pattern(regex, text).search(text)),
    "regexFind": lambda regex, text: (find_all(regex, text, 1) or [""])[0],
    "regexFindAll": find_all,
    "regexReplaceAll": replace_all,
    "regexReplaceAllLiteral": lambda regex, text, new: pattern(regex, text).sub(lambda _: spend_on_text(new), text),
    "regexSplit": regex_split,
    "regexQuoteMeta": re.escape,
    "split": lambda by, text: numbered(text.split(by)),
    "splitn": lambda by, n, text: numbered(text.split(by, n - 1)),
    "splitList": lambda by, text: text.split(by),
    "camelcase": lambda text: "".join(word[:1].upper() + word[1:] for word in re.split(r"[_\-\s]+", text)),
    "kebabcase": lambda text: "-".join(words(text)).lower(),
    "snakecase": lambda text: "_".join(words(text)).lower(),
    "plural": lambda singular, many, n: singular if n == 1 else many,
    "normalize": sanitize,
    "slugify": slugify,
    "urlParse": _parse_url,
    "urlquery": lambda text: quote_plus(go_value(text)),
    **dict.fromkeys(("html", "js"), lambda text: text),
    "base": lambda path: path.rstrip("/").rsplit("/", 1)[-1] or "/",
    "dir": lambda path: path.rsplit("/", 1)[0] if "/" in path else ".",
    "ext": lambda path: "." + path.rsplit(".", 1)[1] if "." in path.rsplit("/", 1)[-1] else "",
    "clean": lambda path: re.sub(r"/+", "/", path).rstrip("/") or ".",
    # Lists and maps
    "len": lambda v: len(plain(v) or ()),
    "index": index,
    "slice": lambda v, start=0, end=None: as_list(v)[start:end],
    **dict.fromkeys(("list", "tuple"), lambda *vs: [plain(v) for v in vs]),
    "first": lambda v: (as_list(v) or [None])[0],
    "last": lambda v: (as_list(v) or [None])[-1],
    "rest": lambda v: as_list(v)[1:],
    "initial": lambda v: as_list(v)[:-1],
    **dict.fromkeys(("append", "push"), lambda v, item: [*as_list(v), plain(item)]),
    "prepend": lambda v, item: [plain(item), *as_list(v)],
    "concat": lambda *vs: [item for v in vs for item in as_list(v)],
    "reverse": lambda v: as_list(v)[::-1],
    "uniq": unique,
    "without": without,
    "has": lambda item, v: item in as_list(v),
    "compact": lambda v: [item for item in as_list(v) if item],
    "chunk": chunk,
    "sortAlpha": lambda v: sorted(map(go_value, as_list(v))),
    "join": join,
    "toStrings": lambda v: [go_value(item) for item in as_list(v)],
    "until": lambda n: until_step(0, n, 1),
    "untilStep": until_step,
    "seq": sequence,
    "dict": dictionary,
    "get": lambda v, key: (v or {}).get(key, ""),
    "set": set_key,
    "unset": unset_key,
    "hasKey": lambda v, key: isinstance(v, dict) and key in v and v[key] is not NO_VALUE,
    "pluck": lambda key, *vs: [v[key] for v in vs if key in v],
    "keys": lambda *vs: [key for v in vs for key in sorted(plain(v) or {})],
    "values": lambda v: [v[key] for key in sorted(v)],
    "pick": lambda v, *names: {key: item for key, item in (v or {}).items() if key in names},
    "omit": lambda v, *names: {key: item for key, item in (v or {}).items() if key not in names},
    "merge": partial(merge_into, overwrites=False),
    "mergeOverwrite": partial(merge_into, overwrites=True),
    "deepCopy": lambda v: map_strings(v, str),
    "dig": dig,
}
"""The functions that templates can call, by name. As in Argo CD, `env`, `expandenv` and `getHostByName` are absent."""
SHALLOW = frozenset(
    {"include", "tpl", "not", "default", "empty", "coalesce", "all", "any", "ternary", "required"}
    | {"kindOf", "kindIs", "typeOf", "typeIs", "len", "index", "list", "tuple"}
    | {"dict", "get", "set", "unset", "hasKey", "dig", "merge", "mergeOverwrite", "deepCopy"}
)
"""Template functions that aren't charged to the work budget per argument: they're cheap, or charge it themselves."""
FLAT = frozenset({"omit", "pick", "keys", "values", "first", "last", "rest", "append", "prepend", "concat", "compact"})
"""Template functions that are only charged for the top level of their arguments, not for nested values."""
WORDWISE = frozenset(
    {"title", "untitle", "camelcase", "initials", "nospace", "normalize", "slugify", "clean"}
    | {"split", "splitn", "splitList", "semverCompare"}
)
"""Template functions that split a text into words, and so are charged one unit of work for each character."""
FUNCTIONS |= {f"must{name[0].upper()}{name[1:]}": function for name, function in FUNCTIONS.items()}
