"""What an application is for."""

from kubefolio.facts.software import Group
from kubefolio.model.applications import Application


def find_group(application: Application) -> Group:
    """Return the group of an application, from its software. Unknown images are the owner's own software."""
    if application.software:
        return application.software.group
    is_own = application.images or application.routes or application.exposed
    return "people" if is_own and "gateway" not in application.name else "platform"
