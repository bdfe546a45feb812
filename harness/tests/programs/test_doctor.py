"""Restricted hosts. Each restriction is imitated for one votesim process, which must detect it, fall back, and print the remedy."""

import os
import shutil

import pytest

from harness.support import CLEAN, missing, need, votesim

from .imitated_hosts import container

pytestmark = pytest.mark.needs("Debian's shell, corosync and namespaces")

SCENARIO = "scenario: s\ncluster: {nodes: 2}\nsteps:\n  - start: all\n  - wait: 1s\n"


def limited(kind: str) -> list[str]:
    return ["unshare", "-Urm", "sh", "-c", f'echo 0 > /proc/sys/user/max_{kind}_namespaces; exec "$@"', "sh"]


SMALL = ["unshare", "-Urm", "sh", "-c", 'mount -t tmpfs -o size=64m shm /dev/shm; echo 0 > /proc/sys/user/max_user_namespaces; exec "$@"', "sh"]
# A chroot with bind mounts of all the host's directories.
CHROOT = ["unshare", "-m", "sh", "-c", """
mount --make-rprivate /
mount -t tmpfs root /mnt
for path in /*; do
    if [ -L "$path" ]; then cp -P "$path" /mnt; elif [ -d "$path" ] && [ "$path" != /mnt ]; then mkdir "/mnt$path"; mount --rbind "$path" "/mnt$path"; fi
done
exec chroot /mnt sh -c 'cd "$0"; exec "$@"' "$PWD" "$@"
""", "sh"]
ORDINARY = ["setpriv", "--reuid=65534", "--regid=65534", "--clear-groups"]
# Ubuntu 24.04 lets ordinary users create user namespaces, but gives them no capabilities there.
UBUNTU = [*ORDINARY, "strace", "-f", "-o", "/dev/null", "-P", "/proc/self/uid_map", "-e", "inject=openat:error=EPERM"]
RESTRICTIONS = {
    f"no {kind} namespaces": (limited(kind), f"sysctl user.max_{kind}_namespaces=10000") for kind in ("user", "mnt", "net", "ipc", "pid", "uts")
} | {
    "a small /dev/shm": (SMALL, "/dev/shm has space for only 20 concurrent connections to corosync; to enlarge it, use docker run --shm-size=1g"),
    "a chroot": (CHROOT, "systemd-nspawn instead of chroot"),
    "Docker": ("docker", "seccomp=unconfined"),
    "Ubuntu 24.04": (UBUNTU, "cannot map the user's uid in the new user namespace: Operation not permitted"),
}


@pytest.fixture(name="directory")
def public_directory(program, tmp_path_factory):
    """A directory with a copy of votesim that every user can run."""
    directory = tmp_path_factory.mktemp("doctor")
    for path in (directory, *directory.parents[:2]):
        os.chmod(path, 0o755)
    with open(program, "rb") as file:
        (directory / "votesim").write_bytes(file.read())
    (directory / "votesim").chmod(0o755)
    (directory / "s.yaml").write_text(SCENARIO)
    return directory


@pytest.mark.parametrize("name", RESTRICTIONS)
def test_programs_reach_corosync_on_restricted_hosts(directory, name):
    need("strace", "strace")
    if not os.path.exists("/usr/sbin/corosync-quorumtool"):
        missing("corosync-quorumtool", "corosync")
    if os.geteuid() != 0:
        pytest.skip("imitating a restricted host needs root")
    wrapper, remedy = RESTRICTIONS[name]
    wrapper = container(wrapper) if wrapper == "docker" else wrapper
    done = votesim([*wrapper, "./votesim"], "exec", "s.yaml", "--node", "1", "--", "corosync-quorumtool", "-s", cwd=directory, env=CLEAN)
    assert "Quorum provider:  corosync_votequorum" in done.stdout, done.stderr
    assert "votesim: user namespaces are forbidden here" in done.stderr and remedy in done.stderr


def test_doctor_prints_the_remedy_once_and_fits_a_screen(program):
    need("corosync", "corosync")
    done = votesim([*SMALL, program], "doctor", env=CLEAN)
    lines = done.stdout.splitlines()
    assert done.returncode == 1 and done.stderr == "" and len(lines) <= 24 and max(map(len, lines)) <= 80
    assert [line.split()[0] for line in lines if line[:1] not in ("", " ")] == ["What", "yes", "yes", "part", "NO", "NO", "part"]
    assert done.stdout.count("sysctl user.max_user_namespaces=10000") == 1 and done.stdout.count("see above") == 2


@pytest.mark.parametrize("host", ["plain", "docker-unconfined"])
def test_doctor_passes_where_everything_works(program, host):
    need("corosync", "corosync")
    need("pacemakerd", "pacemaker")
    if host != "plain" and os.geteuid() != 0:
        pytest.skip("imitating a restricted host needs root")
    done = votesim([*container(host), program], "doctor")
    assert (done.returncode, done.stderr) == (0, ""), done.stdout
    assert [line.split()[0] for line in done.stdout.splitlines()[2:]] == ["yes"] * 6


@pytest.mark.needs("root")
def test_doctor_finds_the_corosync_that_make_has_unpacked(directory):
    need("corosync", "corosync")
    (directory / "build/corosync").mkdir(parents=True)
    shutil.copy("/usr/sbin/corosync", directory / "build/corosync")
    uninstalled = ["unshare", "-m", "sh", "-ec", 'mount --make-rprivate /; mount -t tmpfs empty /usr/sbin; exec ./votesim "$@"', "sh"]
    assert votesim(uninstalled, "run", "--real-core", "s.yaml", cwd=directory).returncode == 0
    done = votesim(uninstalled, "doctor", cwd=directory)
    assert "yes   corosync's own votequorum" in done.stdout and "NO    the real corosync" in done.stdout and done.stderr == ""
