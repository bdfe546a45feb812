"""corosync of each current Debian release, unpacked with the libraries that it needs: a TREE for --real and --real-core.

usage: python3 -m harness.make.releases SUITE...     prints the path of each tree

The packages come from the Debian archive of the host's apt sources. Nothing is installed, and root is not needed.
"""

import glob
import os
import shutil
import subprocess
import sys
import tempfile
from typing import NamedTuple

from harness import support
from harness.make.foreign import NoPackage, apt, prepare


class Release(NamedTuple):
    suite: str
    system: str
    version: str  # of corosync
    is_pinned: bool  # a released Debian keeps its upstream version; unstable moves on


RELEASES = [
    Release("bullseye", "Debian 11", "3.1.2", True),
    Release("bookworm", "Debian 12", "3.1.7", True),
    Release("trixie", "Debian 13", "3.1.9", True),
    Release("sid", "Debian unstable", "3.1.10", False),
]
NEWEST_PINNED = [release for release in RELEASES if release.is_pinned][-1]
# The other dependencies serve only the package's scripts.
UNPACKED = ("corosync_", "lib", "zlib", "openssl-provider")


def host_archive() -> str:
    """The URI of the first apt source that has the main component of a Debian release. Raises NoPackage."""
    if not shutil.which("apt-get"):
        raise NoPackage("there is no apt-get")
    suites = {"oldoldstable", "oldstable", "stable", "testing", "unstable", *(release.suite for release in RELEASES)}
    listed = subprocess.run(["apt-get", "indextargets", "--no-release-info", "--format", "$(REPO_URI) $(RELEASE) $(COMPONENT)"],
                            capture_output=True, text=True).stdout
    for uri, *rest in map(str.split, listed.splitlines()):
        if rest[1:] == ["main"] and rest[0] in suites:
            return uri
    raise NoPackage("no apt source of this host is a Debian archive")


def download(suite: str, architecture: str, names: list[str], directory: str) -> list[str]:
    """The paths of these packages and of their dependencies. Raises NoPackage."""
    sources = f"{directory}/sources.list"
    with open(sources, "w", encoding="utf-8") as file:
        file.write(f"deb {host_archive()} {suite} main\n")
    options = [f"-oDir::Etc::SourceList={sources}", "-oDir::Etc::SourceParts=-", "-oAPT::Default-Release=", "-oAcquire::Retries=2",
               *(f"-oAcquire::IndexTargets::deb::{index}::DefaultEnabled=false" for index in ("DEP-11", "Contents-deb", "CNF"))]
    prepare(directory)
    apt(architecture, directory, "update", "--error-on=any", options=options)
    apt(architecture, directory, "install", "--download-only", "--no-install-recommends", "--yes", *names, options=options)
    return sorted(glob.glob(f"{directory}/cache/archives/*.deb"))


def download_corosync(suite: str, directory: str) -> list[str]:
    """The paths of corosync's package and of those of its libraries. Raises NoPackage."""
    host_archive()  # without apt there is no dpkg either
    architecture = subprocess.run(["dpkg", "--print-architecture"], capture_output=True, text=True, check=True).stdout.strip()
    return [path for path in download(suite, architecture, ["corosync"], directory) if os.path.basename(path).startswith(UNPACKED)]


def unpack(packages: list[str], root: str) -> None:
    """Up to Debian 12, some libraries are in /lib. votesim looks for all of them in one directory."""
    os.makedirs(f"{root}/usr/lib")
    for package in packages:
        subprocess.run(["dpkg-deb", "--extract", package, root], check=True)
    for library in glob.glob(f"{root}/lib/*-linux-*/*"):
        shutil.move(library, f"{root}/usr/{os.path.relpath(library, root)}")
    for directory in ("lib", "lib64", "usr/share"):
        shutil.rmtree(f"{root}/{directory}", ignore_errors=True)


def tree(suite: str = NEWEST_PINNED.suite) -> str:
    """The directory in which corosync of `suite` is unpacked. The first call downloads it. Raises NoPackage."""
    parent = os.path.join(support.BUILD, "releases")
    root = os.path.join(parent, suite)
    with support.lock(f"release-{suite}"):
        if not os.path.isdir(root):
            os.makedirs(parent, exist_ok=True)
            with tempfile.TemporaryDirectory(dir=parent) as scratch:
                unpack(download_corosync(suite, scratch), f"{scratch}/root")
                os.rename(f"{scratch}/root", root)
    return root


def tree_or_skip(suite: str = NEWEST_PINNED.suite) -> str:
    """tree() for a test, which is skipped if the release cannot be fetched. The gate and `make test-all` fail on that."""
    import pytest
    try:
        return tree(suite)
    except NoPackage as why:
        pytest.skip(f"corosync of {suite} cannot be fetched: {why}")


if __name__ == "__main__":
    for name in sys.argv[1:]:
        try:
            print(tree(name))
        except NoPackage as error:
            sys.exit(f"releases: corosync of {name} cannot be fetched: {error}")
