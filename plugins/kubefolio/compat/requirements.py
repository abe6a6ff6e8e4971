"""A released name from when `vendor/requirements.txt` had a copy of the owner's requirements."""

from kubefolio.scaffold.own_packages import find_own_packages
from kubefolio.scaffold.packages import REQUIREMENTS, find_requirements, refuse_unfit_requirements
from kubefolio.scaffold.requirements import Line


def copy_own_requirements() -> list[Line]:
    """Return the lines of the owner's own file and of those that it includes, or raise a SettingsError."""
    own = find_own_packages()
    if not own or find_requirements() == REQUIREMENTS:
        return []
    refuse_unfit_requirements(for_image=True)
    return list(dict.fromkeys(line for line in own.list_lines() if line.package != "kubefolio"))
