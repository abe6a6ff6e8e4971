"""Write `deploy/private/`: the private site as a second release, with the first one's repository and builder."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import yaml

from kubefolio.cli.deploy.writers.layout import find_values, second_release
from kubefolio.cli.deploy.writers.release import name_second_release
from kubefolio.cli.deploy.writers.repository import find_repository
from kubefolio.cli.deploy.writers.routing import Routing
from kubefolio.cli.deploy.writers.values import DeployTarget, read_section, render_settings
from kubefolio.config.mkdocs_yml import read_config
from kubefolio.support.files import write_together

_FOR_PODS = ("image", "images", "imagePullSecrets", "nodeSelector", "tolerations")
_FOR_BUILDER = ("git", "gitops", "prometheus", "tunnels", "resources")
"""With `_FOR_PODS`, the values that are copied. No other is: it could bring the public site's route or analytics."""
_HEADER = """\
# Your private site: edit, commit and push. All values are in vendor/kubefolio/values.yaml.
# It has no login, so no route leads to it, and no other pod may connect. Open it with kubectl port-forward.
"""


def add_private_release(target: DeployTarget, first_name: str, repository: str) -> list[str]:
    """Write the values and the Application unless they exist; return the paths of the new files."""
    first = read_config(Path(find_values()))
    copied = {key: first[key] for key in _FOR_PODS if key in first}
    if first.get("mode") == "image":  # its tag is that of the public site, not of the builder
        copied["image"] = {"repository": read_section(first, "image").get("repository")}
    else:
        copied |= {key: first[key] for key in _FOR_BUILDER if key in first}
    name = name_second_release(first_name, target.facts)
    target = replace(target, routing=Routing(), is_private=True, placement=None)
    with second_release():
        texts = render_settings(target, name, repository, find_repository().folder)
        values = yaml.safe_load(texts[find_values()]) | copied
        texts[find_values()] = _HEADER + yaml.safe_dump(values, sort_keys=False)
    added = [path for path in texts if not Path(path).exists()]
    write_together({Path(path): texts[path].encode() for path in added})
    return added
