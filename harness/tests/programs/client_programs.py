"""Builds the clients of harness/tests/data/clients."""

import subprocess
from pathlib import Path

from harness.support import ROOT

CLIENTS = Path(ROOT, "harness/tests/data/clients")


def build_client(directory: Path, name: str, defect: str = "SOUND", sources: Path = CLIENTS) -> str:
    """Returns its path, relative to the directory."""
    package = {"glib_loop": "glib-2.0", "qb_loop": "libqb"}.get(name)
    flags = subprocess.check_output(["pkg-config", "--cflags", "--libs", package], text=True).split() if package else []
    flags += ["-lquorum", "-lvotequorum", "-lcmap", "-lcpg", "-lcfg"]
    subprocess.run(["gcc", f"-D{defect}", "-pthread", sources / f"{name}.c", *flags, "-o", directory / name], check=True)
    return f"./{name}"
