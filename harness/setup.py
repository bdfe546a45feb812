"""Builds the wheel of the package votesim, which bundles libvotesim and the program. It needs the whole source tree."""

import os
import pathlib
import platform
import sysconfig
import subprocess

import setuptools
from setuptools.command.build_py import build_py

ROOT = pathlib.Path(__file__).resolve().parent.parent


def make(*arguments: str) -> str:
    if not (ROOT / "sim/library/votesim.h").exists():
        raise SystemExit("votesim: the C sources are missing: install from a git URL or a complete checkout")
    try:
        return subprocess.run(["make", "--no-print-directory", *arguments], cwd=ROOT, env={**os.environ, "MAKEFLAGS": ""},
                              check=True, stdout=subprocess.PIPE, text=True).stdout
    except (OSError, subprocess.CalledProcessError) as error:
        raise SystemExit(f"votesim: {error}\nThe build needs a C toolchain: apt-get install gcc make libc6-dev libyaml-dev libxxhash-dev") from None


class BuildWithNativeCode(build_py):
    def run(self) -> None:
        super().run()
        if getattr(self, "editable_mode", False):
            make(f"-j{os.cpu_count()}", "all")
        else:
            make("python-bundle", f"PACKAGE={os.path.abspath(self.build_lib)}/votesim")


# The library is loaded with ctypes, so the wheel fits every Python of its platform. An archive's programs were built for glibc 2.31.
PLATFORM = f"manylinux_2_31_{platform.machine()}" if os.environ.get("VOTESIM_ARCHIVE") else sysconfig.get_platform()

setuptools.setup(version=make("python-version").strip(), cmdclass={"build_py": BuildWithNativeCode}, options={"bdist_wheel": {"plat_name": PLATFORM}})
