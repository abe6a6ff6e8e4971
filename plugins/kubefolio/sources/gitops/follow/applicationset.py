"""Generate the Applications of ApplicationSets, or say why Git alone isn't enough."""

import posixpath
import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from typing import NamedTuple

from kubefolio.facts.repository import ProblemKind
from kubefolio.facts.values import Body, dotted, mapping, mappings, string, strings
from kubefolio.sources.gitops.files import documents, globs
from kubefolio.sources.gitops.files.budget import (
    spend,
    spend_characters,
    spend_on_text,
    spend_on_values,
)
from kubefolio.sources.gitops.files.checkout import OwnRepository
from kubefolio.sources.gitops.files.patterns import Pattern
from kubefolio.sources.gitops.files.repository import Obj, Repo
from kubefolio.sources.gitops.files.selectors import read_labels, read_selector
from kubefolio.sources.gitops.follow.clusters import RegisteredCluster, list_needed, selects_clusters
from kubefolio.sources.gitops.render import patches
from kubefolio.sources.gitops.render.gotemplate import Library, Parsed, render
from kubefolio.sources.gitops.render.template_functions import GoTemplateError, go_value, map_strings, merged, sanitize
from kubefolio.support.go_yaml import Plain, YamlError

PLACEHOLDER = re.compile(r"\{\{([^{}]*)\}\}")
LIVE = {
    "clusters": "the clusters are in Secrets",
    "clusterDecisionResource": "the clusters are chosen by an object in the cluster",
    "scmProvider": "the repositories are on a Git server",
    "pullRequest": "the pull requests are on a Git server",
    "plugin": "the parameters come from a service",
}
KINDS = ("list", "git", "matrix", "merge", *LIVE)
NEEDS_CLUSTERS = "its clusters generator"
"""The start of the message that says an ApplicationSet may select clusters which aren't in Git."""
MAX_FLAT = 5_000
MAX_CHILDREN = 5_000
MAX_NESTING = 4
_TOO_MANY = f"a generator gives more than {MAX_CHILDREN} sets of parameters"


class UndecidableError(Exception):
    """Git alone can't tell what an ApplicationSet's generator produces; the message says why."""


class Params(NamedTuple):
    values: Body
    file: str = ""
    """The file with the parameters, if a git files generator read them."""


def flatten(value: Plain, prefix: str = "", out: Body | None = None) -> dict[str, str]:
    """Flatten nested parameters to dotted keys, as Argo CD does without `goTemplate`."""
    spend_characters(len(prefix))
    out = {} if out is None else out
    if isinstance(value, dict | list) and len(out) < MAX_FLAT:
        for key, item in value.items() if isinstance(value, dict) else enumerate(value):
            flatten(item, f"{prefix}.{key}" if prefix else str(key), out)
    elif prefix:
        out[prefix] = go_value(value)
    return out


def selected(selector: Body, params: Body) -> bool:
    """Return whether parameters or labels match a label selector."""
    return not selector or read_selector(selector).selects(read_labels(flatten(params)))


def kind_of(generator: Body) -> str:
    return next((name for name in KINDS if name in generator), "unknown")


def _describe_live(kind: str) -> str:
    return f"its {kind} generator needs more than Git: {LIVE[kind]}"


def choose(paths: Iterable[str], rules: list[Body], pattern: Callable[[str], Pattern]) -> list[str]:
    paths = list(paths)
    spend(len(paths) * len(rules) // 4)
    wanted = [pattern(string(rule.get("path"))) for rule in rules if rule.get("exclude") is not True]
    excluded = [pattern(string(rule.get("path"))) for rule in rules if rule.get("exclude") is True]
    return sorted(p for p in paths if any(w.match(p) for w in wanted) and not any(e.match(p) for e in excluded))


class Generator:
    def __init__(self, obj: Obj, repo: Repo, own: OwnRepository, clusters: Sequence[RegisteredCluster] = ()) -> None:
        self.obj = obj
        self.repo = repo
        self.own = own
        needed = list_needed(obj.spec) if clusters else set()
        spend(len(clusters))
        self._clusters = {
            cluster.server: cluster
            for cluster in clusters
            if len({cluster.namespace, obj.namespace} - {""}) <= 1 and needed.isdisjoint(cluster.unknown)
        }
        """The clusters of this ApplicationSet's Argo CD whose needed parameters are all in Git, by server."""
        self._parsed: dict[str, Parsed] = {}
        self.go_template = obj.spec.get("goTemplate") is True
        self.missing_is_error = "missingkey=error" in strings(obj.spec.get("goTemplateOptions"))

    def applications(self) -> tuple[list[Obj], str]:
        """Return the Applications that an ApplicationSet generates, and a text on why there may be more ("" if not)."""
        by_name: dict[str, Obj] = {}
        reasons: dict[str, None] = {}
        if selects_clusters(self.obj):  # more may be registered than Git shows
            reasons[_describe_live("clusters")] = None
        for generator in mappings(self.obj.spec.get("generators")):
            override = mapping(mapping(generator.get(next(iter(generator.keys() - {"selector"}), ""))).get("template"))
            template = patches.merge(mapping(self.obj.spec.get("template")), without_empty(override))
            try:
                sets = self.params(generator)
            except (UndecidableError, GoTemplateError) as error:
                reasons[str(error)] = None
                continue
            for params in sets:
                try:
                    child = self.application(template, params)
                    by_name.setdefault(child.name, child)
                except UndecidableError as error:
                    reasons[str(error)] = None
        for text in reasons:
            kind: ProblemKind = "limit" if text == _TOO_MANY else "undecidable"
            self.repo.problem(self.obj.file, self.obj.line, kind, f"{text}: ApplicationSet {self.obj.name}")
        return list(by_name.values()), "; ".join(text.partition(": ")[0] for text in reasons)  # names come after it

    def application(self, template: Body, params: Params) -> Obj:
        params = params._replace(values=map_strings(params.values, str))  # a copy, which `set` and `merge` may change
        try:
            body = self.deep(template, params.values)
            if patch := string(self.obj.spec.get("templatePatch")):
                body = patches.merge(body, mapping(documents.parse(self.text(patch, params.values))))
        except GoTemplateError as error:
            raise UndecidableError(f"its template fails: {error}") from None
        except YamlError:
            raise UndecidableError("its templatePatch doesn't render to valid YAML") from None
        if cluster := self._find_cluster(mapping(dotted(body, "spec.destination"))):
            body = merged(body, {"spec": {"destination": cluster.destination}})
        whole = {**body, "apiVersion": "argoproj.io/v1alpha1", "kind": "Application"}
        generated = Obj(whole, params.file or self.obj.file, 1 if params.file else self.obj.line)
        if not generated.name or "{{" in generated.name or "<no value>" in generated.name:
            raise UndecidableError("its template needs parameters that aren't in Git")
        return generated.with_metadata(namespace=generated.namespace or self.obj.namespace)

    def _find_cluster(self, destination: Body) -> RegisteredCluster | None:
        spend(len(self._clusters))
        name = string(destination.get("name"))
        named = (cluster for cluster in self._clusters.values() if name == cluster.name)
        return self._clusters.get(string(destination.get("server"))) or next(named, None)

    def text(self, template: str, params: Body) -> str:
        """Fill an ApplicationSet's parameters into a template; without `goTemplate`, unknown placeholders stay."""
        if "{{" not in template:
            return template
        if self.go_template:
            return render(template, params, library=Library(self._parsed), missing_is_error=self.missing_is_error)
        spend(len(params))
        known = {key: go_value(value) for key, value in params.items() if value is not None}
        return PLACEHOLDER.sub(lambda match: spend_on_text(known.get(match[1].strip(), match[0])), template)

    def deep(self, value: Plain, params: Body) -> Plain:
        return map_strings(value, lambda template: self.text(template, params))

    def params(self, generator: Body, depth: int = 0) -> list[Params]:
        spend_on_values(generator)
        kind = kind_of(generator)
        makers: dict[str, Callable[[Body, int], list[Params]]] = {
            "list": self.list_params, "git": self.git_params, "matrix": self.matrix_params, "merge": self.merge_params,
        }  # fmt: skip
        if self._clusters and not dotted(generator, "clusters.flatList"):
            makers["clusters"] = self._cluster_params
        if kind in LIVE and kind not in makers:
            raise UndecidableError(_describe_live(kind))
        if kind not in makers or depth > MAX_NESTING:
            raise UndecidableError("it has an unknown generator")
        generated = makers[kind](mapping(generator.get(kind)), depth)
        if len(generated) > MAX_CHILDREN:
            raise UndecidableError(_TOO_MANY)
        return [item for item in generated if selected(mapping(generator.get("selector")), item.values)]

    def list_params(self, generator: Body, _: int) -> list[Params]:
        try:
            extra = documents.parse(string(generator.get("elementsYaml")))
        except YamlError:
            raise UndecidableError("its elementsYaml is only valid once it's rendered") from None
        elements = [*mappings(generator.get("elements")), *mappings(extra)]
        return [Params(element if self.go_template else flatten(element)) for element in elements]

    def _cluster_params(self, generator: Body, _: int) -> list[Params]:
        spend(len(self._clusters))
        selector = mapping(generator.get("selector"))
        chosen = [cluster.parameters for cluster in self._clusters.values() if selected(selector, cluster.labels)]
        return [self._add_values(generator, Params(item if self.go_template else flatten(item))) for item in chosen]

    def git_params(self, generator: Body, _: int) -> list[Params]:
        url = string(generator.get("repoURL"))
        prefix = string(generator.get("pathParamPrefix"))
        files = mappings(generator.get("files"))
        directories = mappings(generator.get("directories"))
        if "{{" in url:
            raise UndecidableError("the URL of its git generator is a parameter")
        if not any(self.own.is_own(url, string(rule.get("path"))) for rule in (*files, *directories)):
            raise UndecidableError("its git generator reads another repository")
        pinned = self.repo.at(string(generator.get("revision")))
        if pinned is None:
            raise UndecidableError("its git generator reads a revision that isn't in this copy")
        if pinned is not self.repo:
            return Generator(self.obj, pinned, self.own).git_params(generator, 0)
        if files:
            parameter_sets = [
                params
                for path in choose(self.repo.tree.files, files, globs.file_pattern)
                for params in self.file_params(path, prefix)
            ]
        else:  # hidden folders and what is in them are never looked at
            visible = (f for f in self.repo.tree.folders if f and not f.startswith(".") and "/." not in f)
            parameter_sets = [
                Params(self.path_params(path, prefix)) for path in choose(visible, directories, globs.directory_pattern)
            ]
        return [self._add_values(generator, item) for item in parameter_sets]

    def _add_values(self, generator: Body, params: Params) -> Params:
        """Return a set of parameters with the generator's `values` added, which may refer to those parameters."""
        filled = self.deep(mapping(generator.get("values")), params.values)
        more = {"values": filled} if self.go_template and filled else flatten(filled, "values")
        return params._replace(values=params.values | more)

    def path_params(self, path: str, prefix: str, filename: str = "") -> Body:
        base = posixpath.basename(path)
        own: Body = {"basename": base, "basenameNormalized": sanitize(base)}
        own |= {"filename": filename, "filenameNormalized": sanitize(filename)} if filename else {}
        if self.go_template:
            params: Body = {"path": {"path": path, "segments": path.split("/"), **own}}
            return {prefix: params} if prefix else params
        key = f"{prefix}.path" if prefix else "path"
        segments = {f"{key}[{at}]": part for at, part in enumerate(path.split("/"))}
        return {key: path, **{f"{key}.{name}": value for name, value in own.items()}, **segments}

    def file_params(self, path: str, prefix: str) -> Iterator[Params]:
        place = self.path_params(posixpath.dirname(path), prefix, posixpath.basename(path))
        content = next((document.body for document in self.repo.file(path).documents), None)
        for item in mappings(content) if isinstance(content, list) else [mapping(content)]:
            yield Params(merged(item, place) if self.go_template else flatten(item) | place, path)

    def matrix_params(self, generator: Body, depth: int) -> list[Params]:
        """Return a matrix generator's parameter sets.

        The second generator may use the first's parameters, which win.
        """
        inner = mappings(generator.get("generators"))
        if len(inner) != 2:  # noqa: PLR2004 - Argo CD takes exactly two
            raise UndecidableError("its matrix generator needs exactly two generators")
        combined: list[Params] = []
        for first in self.params(inner[0], depth + 1):
            for second in self.params(self._interpolate(inner[1], first.values), depth + 1):
                clash = [
                    key for key in first.values if key in second.values and first.values[key] != second.values[key]
                ]
                if clash and not self.go_template:
                    why = f"both generators of a matrix give the parameter {clash[0]}, with different values"
                    raise UndecidableError(why)
                combined.append(Params(merged(second.values, first.values), second.file or first.file))
                if len(combined) > MAX_CHILDREN:
                    raise UndecidableError(_TOO_MANY)
        if not combined and kind_of(inner[1]) in LIVE:
            self.params(inner[1], depth + 1)  # nothing was combined with it, and still Git can't decide it
        return combined

    def _interpolate(self, generator: Body, params: Body) -> Body:
        """Return a matrix's second generator with one parameter set of the first filled in.

        A template in `values` that needs the second generator's own parameters stays as it is.
        """

        def render_if_known(template: str) -> str:
            try:
                return render(template, params, library=Library(self._parsed), missing_is_error=True)
            except GoTemplateError:
                return template

        kind = kind_of(generator)
        options = mapping(generator.get(kind))
        if not (self.go_template and options.get("values")):
            return mapping(self.deep(generator, params))
        rendered = mapping(self.deep(generator | {kind: options | {"values": {}}}, params))
        return merged(rendered, {kind: {"values": map_strings(options["values"], render_if_known)}})

    def merge_params(self, generator: Body, depth: int) -> list[Params]:
        """Return a merge generator's parameter sets: the first generator's, overridden by others with equal keys."""
        keys = strings(generator.get("mergeKeys"))
        base, *others = [self.params(item, depth + 1) for item in mappings(generator.get("generators"))] or [[]]
        indexes = [_index_by(keys, other) for other in others]
        parameter_sets: list[Params] = []
        for item in base:
            values = item.values
            for index in indexes:
                values = merged(values, index.get(_values_at(keys, values), {}))
            parameter_sets.append(item._replace(values=values))
        return parameter_sets


def _index_by(keys: list[str], sets: list[Params]) -> dict[tuple[str | None, ...], Body]:
    """Return the first set of parameters for each value of the merge keys; sets that lack a key are left out."""
    index = {_values_at(keys, params.values): params.values for params in reversed(sets)}
    return {identity: values for identity, values in index.items() if None not in identity}


def _values_at(keys: list[str], values: Body) -> tuple[str | None, ...]:
    spend(len(keys))
    return tuple(map(flatten(values).get, keys))


def same(first: Body, second: Body, keys: list[str]) -> bool:
    """Return whether two sets of parameters agree in all merge keys."""
    return _values_at(keys, first) in _index_by(keys, [Params(second)])


def without_empty(value: Plain) -> Plain:
    if not isinstance(value, dict):
        return value
    kept = {key: without_empty(item) for key, item in value.items()}
    return {key: item for key, item in kept.items() if item not in ({}, "", None, [])}
