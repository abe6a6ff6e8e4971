"""What the real `kubectl cluster-info dump` writes. It asks nodes for logs, so it runs in the namespace."""

import pytest

from tests.sources.kubernetes.test_dump_layouts import read


@pytest.fixture(scope="module")
def kubectl(cluster):
    run = cluster.server.kubectl
    for namespace in ("default", "kube-system"):
        run("create", "serviceaccount", "shop", "-n", namespace)
        unscheduled = '{"spec": {"schedulerName": "none", "serviceAccountName": "shop"}}'
        run("run", "shop", "--image=acme/shop:1.0", "-n", namespace, f"--overrides={unscheduled}")
    return run


@pytest.mark.parametrize("output", ["json", "yaml"])
@pytest.mark.parametrize("is_folder", [False, True])
@pytest.mark.parametrize("is_whole", [False, True])
def test_each_form_gives_the_objects_and_says_if_namespaces_lack(kubectl, tmp_path, output, is_folder, is_whole):
    command = ("cluster-info", "dump", "-o", output, f"--all-namespaces={is_whole}")
    if is_folder:
        kubectl(*command, f"--output-directory={tmp_path / 'dump'}")
    else:
        (tmp_path / "dump").write_text(kubectl(*command))
    facts = read(tmp_path / "dump")
    assert len(facts.nodes.known) == 3
    assert [pod.namespace for pod in facts.pods.known] == ["default", "kube-system"]
    assert facts.daemon_sets.known == ()
    assert (facts.pods.gap() is None) is (facts.daemon_sets.gap() is None) is is_whole
    assert facts.stateful_sets.value.cause == "not-dumped"
