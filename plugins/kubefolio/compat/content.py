"""The members of `Content` that hooks could use on the plugin itself, and on Zensical's `Language`."""

from collections.abc import Callable
from functools import wraps

from kubefolio.pipeline.content import Content


def _forward_method(name: str) -> Callable[..., object]:
    @wraps(getattr(Content, name))
    def method(self: "ContentMethods", *arguments: object, **keywords: object) -> object:
        return getattr(self.content, name)(*arguments, **keywords)

    return method


def _forward_attribute(name: str) -> property:
    return property(lambda self: getattr(self.content, name), lambda self, value: setattr(self.content, name, value))


class _ReadFromContent:
    """Reads an attribute of the content, unless a subclass has set one of that name for itself."""

    def __init__(self, name: str) -> None:
        self._name = name

    def __get__(self, holder: "ContentMethods | None", _owner: type) -> object:
        return self if holder is None else getattr(holder.content, self._name)


class ContentMethods:
    """Passes each call on to the content."""

    content: Content

    begin = _forward_method("begin")
    build_summaries = _forward_method("build_summaries")
    check_data = _forward_method("check_data")
    check_pages = _forward_method("check_pages")
    check_site = _forward_method("check_site")
    expire = _forward_method("expire")
    find_leaks = _forward_method("find_leaks")
    finish = _forward_method("finish")
    list_data = _forward_method("list_data")
    list_macros = _forward_method("list_macros")
    list_warnings = _forward_method("list_warnings")
    listen = _forward_method("listen")
    mark = _forward_method("mark")
    read = _forward_method("read")
    refer = _forward_method("refer")
    report = _forward_method("report")
    scan = _forward_method("scan")
    given = _forward_attribute("given")
    made = _forward_attribute("made")
    places = _forward_attribute("places")
    variables = _forward_attribute("variables")
    catalogue = _ReadFromContent("catalogue")
    config_file = _ReadFromContent("config_file")
    edition = _ReadFromContent("edition")
    is_guest = _ReadFromContent("is_guest")
    measured = _ReadFromContent("measured")
    moved = _ReadFromContent("moved")
    policy = _ReadFromContent("policy")
    portfolio = _ReadFromContent("portfolio")
    profile = _ReadFromContent("profile")
    prose = _ReadFromContent("prose")
    reported = _ReadFromContent("reported")
    results = _ReadFromContent("results")
    settings = _ReadFromContent("settings")
    site = _ReadFromContent("site")
    subject = _ReadFromContent("subject")


class PluginMethods(ContentMethods):
    """What only the plugin had."""

    def on_post_build(self, *, config: object) -> None:
        """Let a subclass call this. It used to sign `facts.json`, which is signed as it's generated now."""
