"""Remove image tags and chart versions that unread values, patches or revisions may have changed."""

from dataclasses import replace

from kubefolio.facts.values import Body, nested, string
from kubefolio.sources.gitops.files.budget import spend_on_values
from kubefolio.sources.gitops.files.repository import Obj, RenderedFolder, chart
from kubefolio.sources.gitops.render.images import change_images, join_image, split_image

UNREAD_REVISION = "kubefolio/unread-revision"
"""The annotation that marks an Argo CD or Flux object as read from another revision than the deployed one."""


def forget_tags(build: RenderedFolder, certain: Body | None = None) -> None:
    """Remove the tags of a build's images, except tags that appear in `certain`, the Helm values known to apply."""
    spend_on_values(certain)
    kept: set[str] = set()
    for section in nested(certain):
        for value in map(string, section.values()):
            kept.add(value.partition("@")[0].rpartition(":")[2])

    def forget(image: str) -> str:
        name, tag, digest = split_image(image)
        return join_image(name, tag, digest) if tag and tag in kept else name

    change_images(build, forget)


def forget_versions(build: RenderedFolder, revision: str) -> None:
    """Clear a build's image tags and chart versions, as its pinned revision wasn't read, and record that reason."""
    forget_tags(build)
    build.charts = [chart(remote.name, "", remote.repository) for remote in build.charts]
    build.local_charts = [chart(local.name, "", "") for local in build.local_charts]
    build.objects = [_mark(obj, revision) if obj.is_delivery else obj for obj in build.objects]
    build.unknown.append(f"it's pinned to a revision that wasn't read: {revision[:200]}")


def _mark(obj: Obj, revision: str) -> Obj:
    return obj.with_metadata(annotations=obj.annotations | {UNREAD_REVISION: revision})


def forget_unrendered_images(build: RenderedFolder) -> None:
    """Forget the images in the values of unrendered charts and bases, because a patch may have replaced them."""
    build.unrendered = [replace(unrendered, images=()) for unrendered in build.unrendered]
    build.unknown.append("a patch changes an image of a chart that wasn't rendered")
