"""Identifies the builds that determine a campaign's results, by the digests of their files.

This file is uploaded to Dask's workers, so it uses only Python's standard library.
"""

from __future__ import annotations

import functools
import hashlib
import os
import re
import shutil
import stat
import subprocess
from typing import Any, Iterable

SYSTEM_DIRECTORIES = "/lib/", "/lib64/", "/usr/lib/", "/usr/lib64/"
CLUSTER_LIBRARY = re.compile(r"lib(corosync|knet|qb|crm|cib|pe_|pacemaker|stonith|lrmd)")


def signature(path: str) -> tuple[int, ...]:
    """Changes whenever the file does; (): there is no such regular file."""
    try:
        status = os.stat(path)
    except OSError:
        return ()
    return (status.st_dev, status.st_ino, status.st_size, status.st_mtime_ns, status.st_ctime_ns) if stat.S_ISREG(status.st_mode) else ()


@functools.lru_cache(maxsize=1 << 16)
def _digest(path: str, _signature: tuple[int, ...]) -> str:
    sha256 = hashlib.sha256()
    with open(path, "rb") as file:
        while block := file.read(1 << 20):
            sha256.update(block)
    return sha256.hexdigest()


def digest(path: str) -> str:
    """Empty for a file that cannot be read."""
    try:
        return _digest(path, known) if (known := signature(path)) else ""
    except OSError:
        return ""


def has_magic(path: str, *magic: bytes) -> bool:
    try:
        with open(path, "rb") as file:
            return file.read(4).startswith(magic)
    except OSError:
        return False


def build_files(program: str, library_path: str = "") -> dict[str, str]:
    """The other files of a program's build, by name. Of the system's libraries only those of the cluster stack count."""
    parts = {}
    wrapped = os.path.join(os.path.dirname(program), ".libs", os.path.basename(program))
    if os.path.isfile(wrapped):  # in a source tree the program is a libtool wrapper, which a rebuild does not change
        parts[".libs"] = program = wrapped
    if not has_magic(program, b"\x7fELF") or not shutil.which("ldd"):
        return parts
    environment = {**os.environ, "LD_LIBRARY_PATH": library_path} if library_path else None
    listed = subprocess.run(["ldd", os.path.abspath(program)], env=environment, stdin=subprocess.DEVNULL, capture_output=True, check=False)
    for name, path in re.findall(r"^\s*(\S+) => (/.*) \(0x", os.fsdecode(listed.stdout), re.M):
        if CLUSTER_LIBRARY.match(name) or not path.startswith(SYSTEM_DIRECTORIES):
            parts[name] = path
    return parts


def find_program(name: str) -> str:
    """Finds a program as a virtual node would; "" if it is not installed."""
    if os.path.isabs(name):
        return name if os.path.isfile(name) else ""
    return shutil.which(name, path=f"{os.environ.get('PATH', os.defpath)}:/usr/local/sbin:/usr/sbin:/sbin") or ""


def find_builds(description: dict[str, Any], programs: Iterable[str]) -> dict[str, str]:
    """Paths on this host, by a label that is the same on every host. `description` is the output of `campaign --describe-inputs`."""
    found: dict[str, str] = {**{name: find_program(name) for name in programs}, **description["builds"]}
    for label, path in list(found.items()):
        if path and label != "votesim":
            parts = build_files(path, description.get("library_path", "") if label == "corosync" else "")
            found.update({f"{label} ({name})": part for name, part in parts.items()})
    return found
