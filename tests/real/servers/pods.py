"""Run the containers of a pod as processes, inside the tests' network namespace.

Each has its own command, arguments, variables, user and token. This machine's programs stand in for its image, and a
volume is a folder: its mount path is replaced wherever the container or a ConfigMap names it.
"""

from __future__ import annotations

import re
import shutil
from base64 import b64decode
from collections.abc import Mapping, Sequence
from contextlib import AbstractContextManager
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from urllib.parse import urlsplit

from tests.real.servers.errors import ApiError
from tests.real.servers.kubeclient import ApiServer, KubeObject
from tests.real.servers.network import require_isolation
from tests.real.servers.process import Child, answers, run_tool, running, tied_to_us

_ACCOUNT = "/var/run/secrets/kubernetes.io/serviceaccount"
_MOUNT_ACCOUNT = f'mount -t tmpfs tmpfs /var/run && mkdir -p {_ACCOUNT} && mount --bind "$0" {_ACCOUNT} && exec "$@"'


@dataclass(frozen=True)
class PodRunner:
    """A pod that the controllers created, with its volumes and logs in `directory`."""

    server: ApiServer
    pod: KubeObject
    directory: Path

    def running(
        self, name: str, entrypoint: Sequence[str], image_variables: Mapping[str, str]
    ) -> AbstractContextManager[Child]:
        """Run a container until the block ends, which begins when its liveness probe passes."""
        require_isolation("A container")
        container = self._find(name)
        command = [*container.get("command", entrypoint), *container.get("args", ())]
        variables = [f"{key}={value}" for key, value in image_variables.items()]
        variables += [self._place(container, f"{item['name']}={item['value']}") for item in container.get("env", ())]
        api = urlsplit(self.server.url)
        variables += [f"KUBERNETES_SERVICE_HOST={api.hostname}", f"KUBERNETES_SERVICE_PORT={api.port}"]

        prefix: list[str | Path] = []
        for mount in container["volumeMounts"]:
            folder = self._fill_volume(container, mount["name"])
            if mount["mountPath"] == _ACCOUNT:
                prefix = ["unshare", "--mount", "sh", "-c", _MOUNT_ACCOUNT, folder]
        user = (self.pod["spec"]["securityContext"] | container["securityContext"])["runAsUser"]
        prefix += ["unshare", f"--map-user={user}", f"--map-group={user}", *tied_to_us(), "env", "-i", *variables]
        return running(
            [*prefix, *(self._place(container, argument) for argument in command)],
            name=name,
            log=self.directory / f"{name}.log",
            ready=partial(answers, self.locate_probe(name, "livenessProbe")),
        )

    def locate_probe(self, name: str, probe: str) -> str:
        """Return the URL that the kubelet would ask."""
        container = self._find(name)
        request = container[probe]["httpGet"]
        ports = {port["name"]: port["containerPort"] for port in container["ports"]}
        return f"http://{self.pod['status']['podIP']}:{ports[request['port']]}{request['path']}"

    def sync_git(self) -> None:
        """Stand in for one round of git-sync: check out what its arguments name, and move its link there."""
        container = self._find("git-sync")
        options = dict(self._place(container, argument).partition("=")[::2] for argument in container["args"])
        root = Path(options["--root"])
        checkout = root / f"checkout-{len(list(root.glob('checkout-*')))}"
        depth = [] if options["--depth"] == "0" else ["--depth", options["--depth"]]
        run_tool(["git", "init", checkout])
        run_tool(["git", "-C", checkout, "fetch", *depth, options["--repo"], options["--ref"]])
        run_tool(["git", "-C", checkout, "checkout", "FETCH_HEAD"])
        (root / "next").symlink_to(checkout.name)
        (root / "next").replace(root / options["--link"])

    def _find(self, name: str) -> KubeObject:
        return next(container for container in self.pod["spec"]["containers"] if container["name"] == name)

    def _place(self, container: KubeObject, text: str) -> str:
        folders = {mount["mountPath"]: self.directory / mount["name"] for mount in container["volumeMounts"]}
        return re.sub(rf"(?<![\w/])({'|'.join(folders)})\b", lambda match: str(folders[match[0]]), text)

    def _fill_volume(self, container: KubeObject, name: str) -> Path:
        volume = next(volume for volume in self.pod["spec"]["volumes"] if volume["name"] == name)
        namespace = self.pod["metadata"]["namespace"]
        folder = self.directory / name
        folder.mkdir(parents=True, exist_ok=True)
        if "configMap" in volume:
            for key, text in self._read_data("configmaps", volume["configMap"]["name"]).items():
                (folder / key).write_text(self._place(container, text))
        elif "secret" in volume:
            secret = volume["secret"]
            for key, text in self._read_data("secrets", secret["secretName"], optional=secret.get("optional")).items():
                (folder / key).write_bytes(b64decode(text))
        elif "projected" in volume:
            token = self.server.service_account(namespace, self.pod["spec"]["serviceAccountName"])
            (folder / "token").write_text(token)
            (folder / "namespace").write_text(namespace)
            shutil.copy(self.server.ca_file, folder / "ca.crt")
        return folder

    def _read_data(self, resource: str, name: str, *, optional: bool | None = False) -> dict[str, str]:
        try:
            return self.server.get(f"/api/v1/namespaces/{self.pod['metadata']['namespace']}/{resource}/{name}")["data"]
        except ApiError:
            if optional:
                return {}
            raise
