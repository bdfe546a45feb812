"""Debian's YAML library for a machine of another kind, without making the host a host of two kinds.

usage: python3 -m harness.make.foreign ARCHITECTURE DIRECTORY     leaves DIRECTORY/libyaml.a and DIRECTORY/usr/include

apt-get gets lists, cache and configuration of its own in DIRECTORY; the package is unpacked, never installed.
"""

import glob
import os
import shutil
import subprocess
import sys
from collections.abc import Sequence

PACKAGE = "libyaml-dev"


class NoPackage(RuntimeError):
    """apt-get could not give it; the text says what it said."""


def apt(architecture: str, folder: str, *arguments: str, options: Sequence[str] = ()) -> None:
    """apt-get as if on a machine of `architecture`, everything it writes in `folder`. Raises NoPackage."""
    private = {"APT::Architecture": architecture, "APT::Architectures": architecture,
               "Dir::State": f"{folder}/state", "Dir::State::status": f"{folder}/status",
               "Dir::Cache": f"{folder}/cache", "Debug::NoLocking": "true", "APT::Sandbox::User": "root",
               "APT::Get::List-Cleanup": "false", "Acquire::Languages": "none"}
    command = ["apt-get", "-q"] + [f"-o{key}={value}" for key, value in private.items()] + [*options, *arguments]
    done = subprocess.run(command, cwd=folder, capture_output=True, text=True)
    if done.returncode:
        raise NoPackage(f"{' '.join(arguments)} for {architecture}: {done.stderr.strip()[-300:]}")


def prepare(folder: str) -> None:
    """Creates the state of a system without packages, for apt()."""
    os.makedirs(f"{folder}/state/lists/partial", exist_ok=True)
    os.makedirs(f"{folder}/cache/archives/partial", exist_ok=True)
    with open(f"{folder}/status", "w", encoding="utf-8"):
        pass


def unpack(architecture: str, folder: str) -> None:
    """Fetches the library of Debian's `architecture`. Raises NoPackage."""
    prepare(folder)
    try:
        apt(architecture, folder, "update")
    except NoPackage:
        pass  # One list of several may be out of step; the package's own may be there all the same.
    apt(architecture, folder, "download", PACKAGE)
    subprocess.run(["dpkg", "-x", sorted(glob.glob(f"{folder}/{PACKAGE}_*.deb"))[-1], folder], check=True)
    os.replace(shutil.copy(glob.glob(f"{folder}/usr/lib/*/libyaml.a")[0], f"{folder}/libyaml.partial"), f"{folder}/libyaml.a")


if __name__ == "__main__":
    try:
        unpack(sys.argv[1], os.path.abspath(sys.argv[2]))
    except NoPackage as why:
        sys.exit(f"foreign: apt-get {why}")
