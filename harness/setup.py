"""Builds the wheel of the package votesim, which bundles libvotesim and the program. It needs the whole source tree."""

import os
import pathlib
import platform
import subprocess

import setuptools
from setuptools.command.build_py import build_py

try:
    from setuptools.command.bdist_wheel import bdist_wheel
except ImportError:  # before setuptools 70.1
    from wheel.bdist_wheel import bdist_wheel

ROOT = pathlib.Path(__file__).resolve().parent.parent
NEEDS = ("The build needs gcc 16 or clang 22, which CC can name, and make, libyaml and xxHash.\n"
         "On Debian: apt-get install clang-22 make libyaml-dev libxxhash-dev\n"
         "Or install the wheel of a release, which needs no compiler.")


def make(*arguments: str) -> str:
    if not (ROOT / "sim/library/votesim.h").exists():
        raise SystemExit("votesim: the C sources are missing: install from a git URL or a complete checkout")
    try:
        return subprocess.run(["make", "--no-print-directory", *arguments], cwd=ROOT, env={**os.environ, "MAKEFLAGS": ""},
                              check=True, stdout=subprocess.PIPE, text=True).stdout
    except (OSError, subprocess.CalledProcessError) as error:
        raise SystemExit(f"votesim: {error}\n{NEEDS}") from None


class BuildWithNativeCode(build_py):
    def run(self) -> None:
        super().run()
        if getattr(self, "editable_mode", False):
            make(f"-j{os.cpu_count()}", "all")
        else:
            make("python-bundle", f"PACKAGE={os.path.abspath(self.build_lib)}/votesim")


class NativeDistribution(setuptools.Distribution):
    def has_ext_modules(self) -> bool:
        return True


class PlatformWheel(bdist_wheel):
    def get_tag(self) -> tuple[str, str, str]:
        """The library is loaded with ctypes, so it fits every Python. An archive's programs were built for glibc 2.31."""
        return "py3", "none", f"manylinux_2_31_{platform.machine()}" if os.environ.get("VOTESIM_ARCHIVE") else super().get_tag()[2]

    def egg2dist(self, egginfo_path: str, distinfo_path: str) -> None:
        """The key license-files cannot name files that are outside this directory, or that the build generates."""
        super().egg2dist(egginfo_path, distinfo_path)
        make("python-licenses", f"LICENSES={os.path.abspath(distinfo_path)}/licenses")


setuptools.setup(version=make("python-version").strip(), license="BSD-2-Clause AND MIT", distclass=NativeDistribution,
                 cmdclass={"build_py": BuildWithNativeCode, "bdist_wheel": PlatformWheel})
