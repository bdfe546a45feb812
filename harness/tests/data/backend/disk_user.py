"""Changes files on a virtual node, and shows what a power loss has left of them. See tests/programs/test_disks.py."""

import contextlib
import hashlib
import mmap
import os
import pathlib
import random
import stat
import sys

ROOT = pathlib.Path("/var/lib/disk-test")
NAMES = ["a", "b", "c", "d", "d/a", "d/b", "e", "e/a"]
PAGE = 4096


def state(with_data: bool) -> str:
    """A digest of the tree's names, types, modes and links."""
    entries = []
    for path in sorted(ROOT.rglob("*")):
        status = path.lstat()
        is_file = stat.S_ISREG(status.st_mode)
        entries.append((str(path), status.st_mode, status.st_nlink if is_file else 0, os.readlink(path) if path.is_symlink() else "",
                        path.read_bytes() if is_file and with_data else b""))
    return hashlib.sha256(repr(entries).encode()).hexdigest()[:16]


def change_data(rng: random.Random, path: str) -> None:
    flags = rng.choice([0, 0, os.O_APPEND, os.O_TRUNC])
    fd = os.open(path, os.O_RDWR | os.O_CREAT | os.O_NOFOLLOW | flags, 0o644)
    size, how = os.fstat(fd).st_size, rng.randrange(4)
    if how == 0:
        os.ftruncate(fd, rng.randrange(4 * PAGE))
    elif how == 1 and size:
        with mmap.mmap(fd, size) as mapping:
            mapping[rng.randrange(size)] ^= 0xff
    else:
        os.pwrite(fd, rng.randbytes(rng.randrange(1, 2 * PAGE)), rng.randrange(size + PAGE))
    os.close(fd)


def change(rng: random.Random) -> None:
    """One random change, which may fail."""
    one, other = rng.sample(NAMES, 2)
    with contextlib.suppress(OSError):
        rng.choice([
            *[lambda: change_data(rng, one)] * 5, lambda: os.mkdir(one), lambda: os.rmdir(one), lambda: os.unlink(one),
            lambda: os.rename(one, other), lambda: os.link(one, other, follow_symlinks=False), lambda: os.symlink("/nowhere", one),
            lambda: os.chmod(one, rng.choice([0o700, 0o755])),
        ])()


def shuffle(seed: int, with_data: bool) -> None:
    """Prints the state after a sync, and after each of the unsynced changes that follow it."""
    rng = random.Random(seed)
    ROOT.mkdir(exist_ok=True)
    os.chdir(ROOT)
    for _ in range(40):
        change(rng)
    os.sync()
    print("synced", state(with_data))
    for _ in range(60):
        change(rng)
        print("passed", state(with_data))


if sys.argv[1] == "shuffle":
    shuffle(int(sys.argv[3]), sys.argv[2] == "data")
else:
    print("left", state(sys.argv[2] == "data"))
