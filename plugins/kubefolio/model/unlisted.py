"""Name software that the catalogue lacks after the third-party public chart or image that installs it.

To tell such software from the owner's own programs, the account that owns the GitOps repository must be known.
"""

import posixpath
import re
from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import replace
from itertools import takewhile
from typing import NamedTuple

from kubefolio.facts.factset import FactSet
from kubefolio.facts.image import Image, parse_image, repository_path
from kubefolio.facts.kinship import (
    ALIASED,
    GENERAL_CHARTS,
    RUNTIMES,
    WEB_SERVERS,
    is_accessory,
    is_collection,
    is_companion,
    is_component,
    is_same_name,
    is_similar_name,
    is_store,
)
from kubefolio.facts.merge import seen
from kubefolio.facts.repository import Chart
from kubefolio.facts.software import Group, Software, find_known, list_publishers, plain
from kubefolio.model.draft import Draft
from kubefolio.model.publisher import OPEN_REGISTRIES, find_publisher
from kubefolio.model.software import our_software
from kubefolio.model.version import list_charts, list_program_images, list_telling_images

_NAME = re.compile(r"[a-z0-9]+(?:[-_.][a-z0-9]+)*")
_ARCHITECTURE = re.compile(r"(?:-linux)?-(?:amd64|arm64|aarch64)$")
_RELEASE = re.compile(r"v?\d+\.\d+")
_CACHED = re.compile(r"(?:^|/)(?P<registry>ghcr|quay|docker(?!/))(?:\.io|hub)?/(?P<repository>[^/]+/.+)")
"""An image's path in a pull-through cache, like `proxy/ghcr.io/acme/app`. A folder just called `docker` is none."""
_FILE_TOOLS = re.compile("curl|git|git-sync|rclone")
"""Names of images that only fetch the files which a web server beside them serves."""
_SHARED_LETTERS = 5
"""Two accounts that share this many letters in a row may be one person's, like `jsmith` and `smithlab`."""


class UnlistedSoftware(Software, frozen=True):
    """Software that's only known by a chart's or an image's name, which doesn't tell what the application is for."""


class _Package(NamedTuple):
    account: str
    name: str
    group: Group


def name_unlisted(drafts: Mapping[int, Draft], facts: FactSet) -> dict[int, Software]:
    """Name each application's software after the third-party chart or image it installs; keyed like `drafts`.

    The publisher isn't a third party if its name resembles the GitOps repository's account. Nor is an unknown publisher
    that has different images in several applications, or is named like the namespace.
    """
    owners = _list_own_accounts(facts)
    if not owners:
        return {}
    by_account = defaultdict[str, set[frozenset[str]]](set)
    for draft in drafts.values():
        images = _list_public_images(draft)
        for account in set(map(_name_account, images)):
            by_account[account].add(frozenset(image.name for image in images if _name_account(image) == account))
    has_own_account = any(_may_be_one(account, owner) for account in by_account if account for owner in owners)
    named: dict[int, Software] = {}
    for key, draft in drafts.items():
        package = _find_package(draft, has_own_account=has_own_account)
        if package is None:
            continue
        account, name, group = package
        is_tenant = account == draft.namespace and not is_similar_name(account, name)
        is_foreign = account in list_publishers() or (len(by_account[account]) <= 1 and not is_tenant)
        if is_foreign and not any(_may_be_one(account, owner) for owner in owners):
            named[key] = UnlistedSoftware(name, name, group=group)
    return named


def name_web_server(draft: Draft) -> Software | None:
    """Return the web server, such as nginx, if it's all that an application runs, as for a static site."""
    programs = [image for image in list_telling_images(draft) if not _serves_web_server(image)]
    names = {parse_image(image).name for image in programs}
    others = {parse_image(image).name for image in list_program_images(draft) if not _serves_web_server(image)}
    if len(names) != 1 or not names <= WEB_SERVERS or others - RUNTIMES:
        return None
    server = our_software().of_namesake(programs[0])
    return server and UnlistedSoftware(server.id, server.name, what=server.what, que=server.que, icon=server.icon)


def _serves_web_server(image: str) -> bool:
    name = parse_image(image).name
    return is_companion(name) or bool(_FILE_TOOLS.fullmatch(name))


def _list_own_accounts(facts: FactSet) -> set[str]:
    """Return the Git account of the GitOps repository; without one, of all repositories that Argo CD or Flux read."""
    urls: list[str] = [repository.remote for repository in seen(facts.repository) if repository.remote]
    if not urls:
        urls += [source.url for source in seen(facts.flux_git_repositories)]
        for application in seen(facts.argocd_applications):
            urls += [source.repository for source in application.sources if not source.chart]
    return {plain(repository_path(url).partition("/")[0]) for url in urls} - {""}


def _may_be_one(account: str, owner: str) -> bool:
    shorter, longer = sorted((plain(account), owner), key=len)
    starts = range(max(len(shorter) - _SHARED_LETTERS, 0) + 1)
    return any(shorter[start : start + _SHARED_LETTERS] in longer for start in starts)


def _list_public_images(draft: Draft) -> list[Image]:
    """Return the images that identify an application, with pull-through cache paths turned into public names."""
    images = []
    for image in dict.fromkeys(map(parse_image, list_telling_images(draft))):
        cached = image.registry not in OPEN_REGISTRIES and _CACHED.search(image.repository)
        if cached:
            images.append(replace(image, registry=f"{cached['registry']}.io", repository=cached["repository"]))
        else:
            images.append(image)
    return images


def _name_account(image: Image) -> str:
    account, slash, _ = image.repository.partition("/")
    return account if slash else ""


def _find_package(draft: Draft, *, has_own_account: bool) -> _Package | None:
    """Return the publisher and name of the public Helm chart, else the public images, that an application installs.

    None if they may be private, or don't point to one program.
    """
    charts = [chart for chart in list_charts(draft) if chart.repository and _is_program_chart(chart, draft)]
    images = _list_public_images(draft)
    is_only_a_database = is_store(draft.name) and len(images) == 1
    if not is_only_a_database:  # a database or an exporter beside the program doesn't identify it
        images = [image for image in images if not is_companion(image.name, draft.name)]
    if len(charts) > 1:
        return None
    publisher = find_publisher(charts[0]) if charts else ""
    if not publisher:  # a private chart may still install public images
        return _find_image_package(images, draft, has_own_account=has_own_account)
    chart_name = charts[0].name
    path_segments = [segment for image in images for segment in image.repository.split("/")]
    runs_other_program = images and not any(is_similar_name(chart_name, segment) for segment in path_segments)
    if runs_other_program:
        return None
    return _Package(publisher, chart_name, group="people" if draft.routes else "platform")


def _find_image_package(images: Sequence[Image], draft: Draft, *, has_own_account: bool) -> _Package | None:
    """Return the publisher and name of the program in these images, if all are public and from one publisher."""
    programs = [image for image in images if image.name not in RUNTIMES]
    folders = {posixpath.dirname(image.repository) for image in programs}
    if len(folders) != 1:
        return None
    name = _name_program(programs, draft)
    is_public = name and all(_is_public(image, name, has_own_account=has_own_account) for image in programs)
    return _Package(_name_account(programs[0]), name, "people") if is_public else None


def _is_program_chart(chart: Chart, draft: Draft) -> bool:
    """Return whether a chart names an application's software: its name is like the application's or its publisher's."""
    is_only_one = len(list_charts(draft)) == 1 and not is_accessory(chart.name)
    is_of_project = is_only_one and is_similar_name(find_publisher(chart), chart.name)
    return _is_new_name(chart.name) and (is_similar_name(chart.name, draft.name) or is_of_project)


def _find_common_start(names: set[str]) -> str:
    shared = takewhile(lambda letters: len(set(letters)) == 1, zip(*names, strict=False))
    return "".join(letters[0] for letters in shared)


def _name_program(images: Sequence[Image], draft: Draft) -> str:
    """Return a program's name from its images' common prefix or folder: `tidewatch` for `tidewatch/server`.

    Empty unless that name resembles the application's, or a prefix resembles the account that publishes the images.
    """
    names = {_ARCHITECTURE.sub("", image.name) for image in images}
    shared = min(names) if len(names) == 1 else re.sub(r"[-_]?[^-_]*$", "", _find_common_start(names))
    folder = posixpath.basename(posixpath.dirname(images[0].repository))
    has_same_words = sorted(shared.split("-")) == sorted(draft.name.split("-"))
    is_its_database = is_store(shared) and is_store(draft.name) and folder in draft.name.split("-")
    is_similar = is_similar_name(shared, draft.name) or is_similar_name(shared, folder)
    fits_application = is_similar or has_same_words or is_its_database
    if _is_new_name(shared) and fits_application:
        return shared
    are_releases = all(_RELEASE.match(image.tag) for image in images)
    return folder if are_releases and _is_new_name(folder) and is_same_name(folder, draft.name) else ""


def _is_new_name(package: str) -> bool:
    if not _NAME.fullmatch(package):
        return False
    is_general = package in GENERAL_CHARTS or is_collection(package) or is_component(package)
    return not (is_general or find_known(package) or ALIASED.search(package))


def _is_public(image: Image, name: str, *, has_own_account: bool) -> bool:
    """Return whether an image looks like a third party's release, such as `ghcr.io/acme/tool:1.2`.

    A known publisher is enough. Any other needs a version tag and one of: the registry is ghcr.io, the account is named
    like the software, or the site's owner is known to have an account (`has_own_account`).
    """
    account = _name_account(image)
    if not account or image.registry not in OPEN_REGISTRIES or ALIASED.search(account):
        return False
    is_comparable = has_own_account or image.registry == "ghcr.io" or is_similar_name(account, name)
    return account in list_publishers() or bool(is_comparable and _RELEASE.match(image.tag))
