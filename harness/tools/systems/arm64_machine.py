"""An emulated arm64 machine with Debian's kernel and programs, and without a network device. It needs no root."""

import lzma
import shutil
import subprocess
import tempfile
from pathlib import Path

from harness.make.releases import download
from harness.support import BUILD

DIRECTORY = Path(BUILD, "arm64-machine")
SYSTEM = DIRECTORY / "system"
PACKAGES = ["busybox-static", "dash", "gcc", "libc6-dev", "libdw1", "libyaml-dev", "libxxhash-dev", "libqb-dev", "libvotequorum-dev", "libquorum-dev",
            "libcmap-dev", "libcpg-dev", "libcfg-dev", "corosync"]
UNUSED = ["./usr/share", "*/gconv", "*/perl*", "*/lto1", "*lto-dump*", "*san.a", "*san.so*"]
KERNELS = {4096: ("bookworm", "linux-image-arm64"), 16384: ("trixie", "linux-image-arm64-16k")}  # by page size
TIMEOUT_S = 3600
BEGIN, END = "== the script begins\n", "== the script has ended\n"

# Virtual nodes call pivot_root(), which refuses the initial file system as the root.
INIT = """\
#!/system/usr/bin/busybox sh
b=/system/usr/bin/busybox
$b mount --bind /system /system && cd /system && $b mount --move . / && exec usr/bin/busybox chroot . /bin/busybox sh /boot.sh
"""
BOOT = f"""\
export PATH=/usr/sbin:/usr/bin HOME=/root
busybox mkdir -p /proc /sys /dev /tmp /run /root /var/tmp /var/log
busybox mount -t proc proc /proc
busybox --install -s /usr/bin
mount -t sysfs sysfs /sys
mount -t devtmpfs dev /dev
mkdir /dev/shm /dev/pts
mount -t tmpfs shm /dev/shm
insmod /overlay.ko
ln -s gcc /usr/bin/cc
printf 'root:x:0:0::/root:/bin/sh\\nnobody:x:65534:65534::/:/bin/sh\\n' >/etc/passwd
printf 'root:x:0:\\nnogroup:x:65534:\\n' >/etc/group
cd /work
{{ printf '{BEGIN}'; /bin/sh /script.sh; printf '{END}'; }} </dev/null 2>&1 | cat
poweroff -f
"""


def extract(package: str, directory: Path, *options: str) -> None:
    with subprocess.Popen(["dpkg-deb", "--fsys-tarfile", package], stdout=subprocess.PIPE) as archive:
        subprocess.run(["tar", "-x", "--keep-directory-symlink", "-C", str(directory), *options], stdin=archive.stdout, check=True)


def fetch_system() -> None:
    """Unpacks PACKAGES into SYSTEM, unless that exists. Raises NoPackage."""
    if SYSTEM.exists():
        return
    DIRECTORY.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(dir=DIRECTORY) as scratch:
        root = Path(scratch, "root")
        for name in ("bin", "sbin", "lib"):
            (root / "usr" / name).mkdir(parents=True)
            (root / name).symlink_to(f"usr/{name}")
        for package in download("bookworm", "arm64", PACKAGES, scratch):
            extract(package, root, *(f"--exclude={pattern}" for pattern in UNUSED))
        root.rename(SYSTEM)


def fetch_kernel(page_bytes: int) -> Path:
    """The directory with vmlinuz and overlay.ko. Raises NoPackage."""
    suite, name = KERNELS[page_bytes]
    if (DIRECTORY / name).exists():
        return DIRECTORY / name
    with tempfile.TemporaryDirectory(dir=DIRECTORY) as scratch:
        files = Path(scratch, "kernel")
        files.mkdir()
        package = max(download(suite, "arm64", [name], scratch), key=lambda path: Path(path).stat().st_size)
        extract(package, files, "--transform=s|.*/||;s|vmlinuz.*|vmlinuz|", "--wildcards", "./boot/vmlinuz*", "*/overlay.ko*")
        for module in files.glob("*.xz"):
            module.with_suffix("").write_bytes(lzma.decompress(module.read_bytes()))
        return files.rename(DIRECTORY / name)


def run(script: str, files: Path, page_bytes: int) -> str:
    """The output of a shell script that runs as root in a copy of `files`. If it does not end, all that the console has shown."""
    kernel = fetch_kernel(page_bytes)
    with tempfile.TemporaryDirectory(dir=DIRECTORY) as scratch, open(f"{scratch}/initrd", "wb") as initrd:
        shutil.copytree(files, f"{scratch}/system/work")
        shutil.copy(kernel / "overlay.ko", f"{scratch}/system")
        for name, text in {"init": INIT, "system/boot.sh": BOOT, "system/script.sh": script}.items():
            Path(scratch, name).write_text(text, encoding="utf-8")
        Path(scratch, "console.log").touch()
        Path(scratch, "init").chmod(0o755)
        for parent, names in (str(DIRECTORY), "system"), (scratch, "init system"):
            subprocess.run(f"find {names} | cpio --quiet --create --format=newc --owner=0:0", shell=True, cwd=parent, stdout=initrd, check=True)
        console = subprocess.run(["timeout", "--foreground", str(TIMEOUT_S), "qemu-system-aarch64", "-machine", "virt", "-cpu", "neoverse-n1", "-m", "2G",
                                  "-nodefaults", "-nic", "none", "-display", "none", "-serial", f"file:{scratch}/console.log", "-no-reboot",
                                  "-kernel", str(kernel / "vmlinuz"), "-initrd", initrd.name,
                                  "-append", "console=ttyAMA0 loglevel=1 panic=-1 mitigations=off cryptomgr.notests"],
                                 stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False).stderr
        console += Path(scratch, "console.log").read_text(errors="replace")
    return console.partition(BEGIN)[2].partition(END)[0] if END in console else console + "the machine has stopped early\n"
