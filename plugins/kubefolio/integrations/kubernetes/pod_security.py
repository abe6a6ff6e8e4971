"""Which controls of the Pod Security Standards a pod template breaks, as of Kubernetes 1.35.

Only the names of the fields are kept, never their values.
"""

from collections.abc import Callable, Iterator, Sequence

import msgspec

from kubefolio.integrations.shared.decode import Conversion, Wire, convert

DEFAULT_CAPABILITIES = frozenset(
    {
        "AUDIT_WRITE",
        "CHOWN",
        "DAC_OVERRIDE",
        "FOWNER",
        "FSETID",
        "KILL",
        "MKNOD",
        "NET_BIND_SERVICE",
        "SETFCAP",
        "SETGID",
        "SETPCAP",
        "SETUID",
        "SYS_CHROOT",
    }
)
SAFE_SYSCTLS = frozenset(
    {
        "kernel.shm_rmid_forced",
        "net.ipv4.ip_local_port_range",
        "net.ipv4.ip_local_reserved_ports",
        "net.ipv4.ip_unprivileged_port_start",
        "net.ipv4.ping_group_range",
        "net.ipv4.tcp_fin_timeout",
        "net.ipv4.tcp_keepalive_intvl",
        "net.ipv4.tcp_keepalive_probes",
        "net.ipv4.tcp_keepalive_time",
        "net.ipv4.tcp_rmem",
        "net.ipv4.tcp_syncookies",
        "net.ipv4.tcp_wmem",
    }
)
SELINUX_TYPES = frozenset({"", "container_t", "container_init_t", "container_kvm_t", "container_engine_t"})
HOST_SETTINGS: dict[str, tuple[str, object]] = {
    "hostNetwork": ("hostNetwork", bool),
    "hostPID": ("hostPID", bool),
    "hostIPC": ("hostIPC", bool),
    "hostPath": ("volumes[].hostPath", list[Wire]),
}
"""Fields of a pod that must not be set, each with its path and type."""


class ProfileWire(Wire):
    type: str = ""


class SeLinuxWire(ProfileWire):
    user: str = ""
    role: str = ""


class WindowsWire(Wire):
    host_process: bool | None = None


class CapabilitiesWire(Wire):
    add: list[str] | None = None


class SysctlWire(Wire):
    name: str = ""


class ContextWire(Wire):
    """What the security contexts of a pod and of a container have in common."""

    run_as_non_root: bool | None = None
    run_as_user: int | None = None
    app_armor_profile: ProfileWire | None = None
    seccomp_profile: ProfileWire | None = None
    se_linux_options: SeLinuxWire | None = None
    windows_options: WindowsWire | None = None


class UserWire(ContextWire):
    """The security context of a pod."""

    sysctls: list[SysctlWire] | None = None


class SecurityWire(ContextWire):
    """The security context of a container."""

    read_only_root_filesystem: bool | None = None
    privileged: bool | None = None
    capabilities: CapabilitiesWire | None = None
    proc_mount: str | None = None


class HostWire(Wire):
    host: str = ""
    port: int | str | None = None


class HandlerWire(Wire):
    """A probe or a lifecycle hook."""

    http_get: HostWire | None = None
    tcp_socket: HostWire | None = None


class LifecycleWire(Wire):
    post_start: HandlerWire | None = None
    pre_stop: HandlerWire | None = None


class HostPortWire(Wire):
    host_port: int | None = 0
    host_ip: str | None = msgspec.field(name="hostIP", default=None)
    container_port: int | None = None
    name: str | None = None
    protocol: str | None = None


class ConfinementWire(Wire):
    """The fields of a container that the standards restrict."""

    security_context: SecurityWire | None = None
    ports: list[HostPortWire] | None = None
    liveness_probe: HandlerWire | None = None
    readiness_probe: HandlerWire | None = None
    startup_probe: HandlerWire | None = None
    lifecycle: LifecycleWire | None = None

    @property
    def host_ports(self) -> tuple[int, ...]:
        """Return the ports that it opens on its node."""
        return tuple(sorted({port.host_port for port in self.ports or () if port.host_port}))

    @property
    def reachable_host_ports(self) -> tuple[int, ...]:
        """Return those that other machines can connect to."""
        ports = (port for port in self.ports or () if port.host_ip not in ("127.0.0.1", "::1"))
        return tuple(sorted({port.host_port for port in ports if port.host_port}))


Containers = Sequence[ConfinementWire] | None


def find_host_access(
    containers: Containers,
    init_containers: Containers,
    pod: UserWire | None,
    *host_settings: object,
    host_users: bool | None = None,
) -> tuple[str, ...]:
    """Return the fields that the baseline standard forbids. `host_settings` are the values of HOST_SETTINGS."""
    pod = pod or UserWire()
    fields = {field for field, value in zip(HOST_SETTINGS, host_settings, strict=True) if value}
    fields.update(_check_context(pod))
    if any(sysctl.name not in SAFE_SYSCTLS for sysctl in pod.sysctls or ()):
        fields.add("sysctls")
    for container in (*(containers or ()), *(init_containers or ())):
        fields.update(_check_container(container))
    if host_users is False:
        fields.discard("procMount")
    return tuple(sorted(fields))


def _check_context(context: ContextWire) -> Iterator[str]:
    if context.app_armor_profile and context.app_armor_profile.type == "Unconfined":
        yield "appArmorProfile"
    if context.seccomp_profile and context.seccomp_profile.type == "Unconfined":
        yield "seccompProfile"
    selinux = context.se_linux_options
    if selinux and (selinux.user or selinux.role or selinux.type not in SELINUX_TYPES):
        yield "seLinuxOptions"
    if context.windows_options and context.windows_options.host_process:
        yield "hostProcess"


def _check_container(container: ConfinementWire) -> Iterator[str]:
    if context := container.security_context:
        yield from _check_context(context)
        if context.privileged:
            yield "privileged"
        if context.capabilities and not DEFAULT_CAPABILITIES.issuperset(context.capabilities.add or ()):
            yield "capabilities"
        if context.proc_mount not in (None, "Default"):
            yield "procMount"
    if container.host_ports:
        yield "hostPort"
    handlers = [container.liveness_probe, container.readiness_probe, container.startup_probe]
    if container.lifecycle:
        handlers += [container.lifecycle.post_start, container.lifecycle.pre_stop]
    for handler in filter(None, handlers):
        if handler.http_get and handler.http_get.host:
            yield "httpGet.host"
        if handler.tcp_socket and handler.tcp_socket.host:
            yield "tcpSocket.host"


def find_root_access(
    containers: Containers, init_containers: Containers, pod: UserWire | None, *, host_users: bool | None = None
) -> tuple[str, ...]:
    """Return which of `runAsNonRoot` and `runAsUser` break the restricted standard."""
    if host_users is False:  # in its own user namespace, a pod's root is nobody on the node
        return ()
    pod = pod or UserWire()
    all_containers = (*(containers or ()), *(init_containers or ()))
    contexts = [container.security_context or SecurityWire() for container in all_containers]
    is_turned_off = any(context.run_as_non_root is False for context in (pod, *contexts))
    is_turned_on = pod.run_as_non_root or all(context.run_as_non_root for context in contexts)
    fields = []
    if is_turned_off or not is_turned_on:
        fields.append("runAsNonRoot")
    if any(context.run_as_user == 0 for context in (pod, *contexts)):
        fields.append("runAsUser")
    return tuple(fields)


def read_pod_security(spec: str, container: type[ConfinementWire]) -> dict[str, Conversion]:
    """Read a workload's `host_access` and `root_access` from the pod spec at this path."""
    paths = [f"{spec}.{field}" for field in ("containers", "initContainers", "securityContext")]
    types = [list[container], list[container], UserWire]  # type: ignore[valid-type]
    host_paths = [f"{spec}.{path}" for path, _ in HOST_SETTINGS.values()]
    host_types = [kind for _, kind in HOST_SETTINGS.values()]
    users = f"{spec}.hostUsers"
    return {
        "host_access": convert(
            _with_users(find_host_access), users, *paths, *host_paths, types=[bool, *types, *host_types]
        ),
        "root_access": convert(_with_users(find_root_access), users, *paths, types=[bool, *types]),
    }


def _with_users(find: Callable[..., tuple[str, ...]]) -> Callable[..., tuple[str, ...]]:
    """Return a check that takes `hostUsers` as its first value."""
    return lambda host_users, *values: find(*values, host_users=host_users)
