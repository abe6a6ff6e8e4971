"""The machines of the story, with their disks and all else that they have mounted."""

from tests.real.stacks.parts import DAY, GIB, HOUR, LONG_AGO, MIB, MINUTE, Burst, FileSystem, Machine, Mount, Run, Span

DEATH = -2 * MINUTE
"""When a node lost its power. Kubernetes has noticed, but hasn't evicted its pods yet."""
SHUTDOWN = -10 * MINUTE
BOOT = -8 * MINUTE
NFS_SERVER = "192.168.7.50"
SHARE = FileSystem("nfs4", 3400 * GIB, 600 * GIB, growth=50_000)
_BUSY_HOURS = Span(LONG_AGO, -25 * MINUTE)
"""Every machine was busier until a short time ago, so an old value is a wrong one."""


def _ext4(used_gib: float, available_gib: float) -> FileSystem:
    """Return a file system that reserves 5% for root."""
    return FileSystem("ext4", used_gib * GIB, available_gib * GIB, (used_gib + available_gib) * GIB / 19, growth=2_000)


def _system(cores: float, memory_gib: float) -> Run:
    return Run("", cores, memory_gib * GIB, bursts=(Burst(_BUSY_HOURS, 1.2, 1.5 * GIB),))


def _list_usual_mounts() -> tuple[Mount, ...]:
    """Return a nearly full boot partition, and the file systems in memory."""
    return (
        Mount("/dev/sda1", "/boot/efi", FileSystem("vfat", 500 * MIB, 11 * MIB)),
        Mount("tmpfs", "/run", FileSystem("tmpfs", 4 * MIB, 1600 * MIB)),
        Mount("tmpfs", "/tmp", FileSystem("tmpfs", 0.1 * GIB, 16 * GIB)),
        Mount("none", "/run/keys", FileSystem("ramfs", 0, 0)),
    )


def _make_control_plane() -> Machine:
    """Return a virtual machine that loses time to its neighbours, with bind mounts and read-only images."""
    root = _ext4(68, 8)
    mounts = (
        Mount("/dev/sda2", "/", root),
        Mount("/dev/sda2", "/var/lib/kubelet", root),
        Mount("/dev/sda2", "/nix/store", root, is_read_only=True),
        Mount("/dev/sda3", "/boot", _ext4(1.9, 0.05)),
        Mount("/dev/loop0", "/snap/core24/988", FileSystem("squashfs", 67 * MIB, 0), is_read_only=True),
        Mount("/dev/loop1", "/usr/lib/extensions/tools", FileSystem("ext4", 30 * GIB, 0), is_read_only=True),
        *_list_usual_mounts(),
    )
    boots = (Span(-21 * DAY),)
    return Machine("alder", "alder", "192.168.7.1", 4, 8 * GIB, _system(0.3, 0.9), (root,), mounts, boots, steal=0.12)


def _make_zfs_node() -> Machine:
    """Return a node that waits for its disks. Each dataset reports its own bytes, and the pool's free space."""
    free = 200 * GIB
    used_gib = {"/": 12, "/var/lib": 90, "/srv": 610, "/home": 55, "/opt": 0.1, "/root": 0.1, "/usr/local": 0.2}
    datasets = [
        Mount(f"rpool/ROOT{path.rstrip('/')}", path, FileSystem("zfs", gib * GIB, free))
        for path, gib in used_gib.items()
    ]
    with_quota = Mount("rpool/logs", "/var/log", FileSystem("zfs", 18 * GIB, 2 * GIB))
    pool = FileSystem("zfs", sum(mount.file_system.used for mount in (*datasets, with_quota)), free)
    mounts = (
        *datasets,
        with_quota,
        datasets[2]._replace(path="/export/srv"),
        Mount("bpool/BOOT", "/boot", FileSystem("zfs", 1.7 * GIB, 0.1 * GIB)),
        *_list_usual_mounts(),
    )
    system = _system(0.6, 5)
    return Machine("birch", "birch.home.arpa", "192.168.7.2", 8, 32 * GIB, system, (pool,), mounts, iowait=0.15)


def _make_longhorn_node() -> Machine:
    """Return a node with a second disk and network mounts. Its host name isn't its name in Kubernetes."""
    root = _ext4(150, 75)
    data = FileSystem("xfs", 260 * GIB, 670 * GIB, growth=9_000)
    mounts = (
        Mount("/dev/sda2", "/", root),
        Mount("/dev/nvme0n1", "/var/lib/longhorn", data),
        Mount(f"{NFS_SERVER}:/export", "/mnt/media", SHARE),
        Mount(f"//{NFS_SERVER}/scans", "/mnt/scans", FileSystem("cifs", 950 * GIB, 50 * GIB)),
        Mount("remote:", "/mnt/cloud", FileSystem("fuse.rclone", 0, 2**50)),
        *_list_usual_mounts(),
    )
    return Machine("cedar", "optiplex-7070", "192.168.7.3", 8, 24 * GIB, _system(0.7, 1.6), (root, data), mounts)


def _make_rebooted_node() -> Machine:
    """Return a node that was rebooted within the last quarter of an hour. Its root is an image, its data on btrfs."""
    root = FileSystem("btrfs", 52 * GIB, 64 * GIB, 3 * GIB, growth=1_000)
    subvolumes = (Mount("/dev/sda2", path, root) for path in ("/var", "/var/home", "/etc"))
    mounts = (
        Mount("composefs", "/", FileSystem("overlay", 31 * MIB, 0), is_read_only=True),
        Mount("/dev/sda2", "/sysroot", root, is_read_only=True),
        *subvolumes,
        *_list_usual_mounts(),
    )
    boots = (Span(LONG_AGO, SHUTDOWN), Span(BOOT))
    return Machine("damson", "damson", "192.168.7.4", 4, 8 * GIB, _system(0.9, 0.7), (root,), mounts, boots)


def _make_plain_machine(name: str, address: str, boot: Span, root: FileSystem) -> Machine:
    mounts = (Mount("/dev/sda2", "/", root),)
    return Machine(name, name, address, 4, 16 * GIB, _system(2.2, 11), (root,), mounts, (boot,))


ALDER = _make_control_plane()
BIRCH = _make_zfs_node()
CEDAR = _make_longhorn_node()
DAMSON = _make_rebooted_node()
DEAD = _make_plain_machine("elder", "192.168.7.5", Span(LONG_AGO, DEATH), _ext4(20, 440))
NAS = _make_plain_machine("larder", NFS_SERVER, Span(-200 * DAY - HOUR), _ext4(3400, 600))
VIRTUAL = Machine("faraway", "faraway", "10.42.0.99", 10_000, 4096 * GIB, Run("", 0, 0))
