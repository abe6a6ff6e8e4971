"""A deployment that 1.5.0 wrote is upgraded under the real Argo CD. It needs that release's commit."""

import sys

import pytest

from tests.cli.writers.own_site import write_own_site
from tests.cli.writers.test_fitting_in import storage
from tests.isolated.test_going_online import REPOSITORY, owner, wait_until_deployed  # noqa: F401  # a fixture
from tests.real.servers import programs
from tests.real.servers.process import run_tool

RELEASE = "ff11ec06"
NAME = "portfolio"


def install_release(folder):
    """Return the command that runs the release, with today's dependencies."""
    source = folder / "source"
    run_tool(["git", "clone", "--shared", "--no-checkout", programs.REPOSITORY, source])
    run_tool(["git", "-C", source, "checkout", RELEASE])
    return f"env PYTHONPATH={source}/plugins {sys.executable} -m kubefolio"


@pytest.mark.nightly
def test_the_claim_stays_with_the_old_values_and_with_new_ones(cluster, git, argocd, owner, tmp_path):  # noqa: F811
    def read_claim():
        (claim,) = cluster.server.get(f"/api/v1/namespaces/{NAME}/persistentvolumeclaims")["items"]
        return claim["metadata"]["uid"], claim["spec"]

    def upgrade():
        owner("kubefolio init --deploy argocd --yes")
        git.commit(REPOSITORY, {})
        argocd.refresh(NAME)
        return wait_until_deployed(argocd, NAME)

    cluster.apply([storage("longhorn")])
    write_own_site(git.folder(REPOSITORY))
    git.commit(REPOSITORY, {})
    released = install_release(tmp_path)
    owner(f"{released} init --from - --yes")
    owner(f"{released} init --deploy argocd --yes")
    git.commit(REPOSITORY, {})
    owner("kubectl apply -f deploy/application.yaml")
    old = wait_until_deployed(argocd, NAME)["spec"]
    assert list(old["affinity"]["podAffinity"]) == ["requiredDuringSchedulingIgnoredDuringExecution"]
    claim = read_claim()

    new = upgrade()["spec"]
    assert list(new["affinity"]["podAffinity"]) == ["preferredDuringSchedulingIgnoredDuringExecution"]
    assert (new["nodeName"], read_claim()) == (old["nodeName"], claim)

    (git.folder(REPOSITORY) / "deploy/values.yaml").unlink()
    upgrade()
    assert read_claim() == claim
