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


class ContentMethods:
    """Passes each call on to the content."""

    content: Content

    begin = _forward_method("begin")
    build_summaries = _forward_method("build_summaries")
    finish = _forward_method("finish")
    list_data = _forward_method("list_data")
    list_macros = _forward_method("list_macros")
    mark = _forward_method("mark")
    read = _forward_method("read")
    refer = _forward_method("refer")
    scan = _forward_method("scan")
    given = _forward_attribute("given")
    made = _forward_attribute("made")
    places = _forward_attribute("places")
    variables = _forward_attribute("variables")

    def __getattr__(self, name: str) -> object:
        """Let hooks read `edition`, `site` and whatever else the content has."""
        return getattr(vars(self).get("content"), name)


class PluginMethods(ContentMethods):
    """What only the plugin had."""

    def on_post_build(self, *, config: object) -> None:
        """Let a subclass call this. It used to sign `facts.json`, which is signed as it's generated now."""
