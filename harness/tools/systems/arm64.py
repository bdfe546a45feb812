"""The part `arm64`: each check is a script that must print the same in an emulated arm64 machine as on this host.

usage: python3 -m harness.tools.systems.arm64 [CHECK...]     build/arm64-machine/tmp*/console.log shows the progress
"""

import difflib
import os
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import NamedTuple

from harness.make.foreign import NoPackage
from harness.support import ROOT
from harness.tools.generate import documents

from . import NO_SYSTEM, arm64_machine

BUILT = arm64_machine.DIRECTORY / "build"
LIBRARIES = arm64_machine.SYSTEM / "usr/lib/aarch64-linux-gnu"
CROSS_COMPILER = "aarch64-linux-gnu-gcc"  # of the samples; it is too old for votesim
CROSS_INCLUDES = f"-idirafter {arm64_machine.SYSTEM}/usr/include"
CROSS_LINKING = f"--sysroot={arm64_machine.SYSTEM} -L{LIBRARIES} -Wl,-rpath-link,{LIBRARIES}"
ROLE = "--active serving --inactive suspended"

# A sample client, its defect, and probe's options. Each is probed with and without the defect.
SAMPLES = [
    ("backoff", "NO_PAUSE", "--only corosync-killed"),
    ("backoff", "IGNORES_LOSS", f"--only quorum-lost {ROLE}"),
    ("daemon", "IGNORES_TERM", "--only leave-and-join"),
    ("daemon", "ASSERTS", "--only '*trackstart-access*'"),
    ("threads", "ONE_THREAD_ENDS", "--only corosync-killed"),
    ("poller", "ASKS_ONCE", "--only leave-and-join"),
    ("exits", "READS_ONE", "--only leave-and-join"),
    ("supervisor", "RESPAWNS_HOT", "--only corosync-killed"),
    ("ticks", "RECURSES", "--only corosync-killed"),
    ("qb_loop", "DROPS_WATCH", "--only corosync-killed"),
    ("asks", "LEAKS_QUERIES", "--only votequorum-trackstart-library-repeatedly"),
]


class Check(NamedTuple):
    script: str
    statuses: list[int]  # that it must print, so that the same failure on both machines does not pass
    page_bytes: int = 4096


def library(arguments: str) -> str:
    return f"./votesim run {arguments} >log; echo status $?; grep -E '^(held|failed)' log\n"


def readme() -> Check:
    """Its scenarios, and one scenario of probe. A whole probe would differ, because arm64 lacks some of the others."""
    commands = [command for command, _ in documents.console_commands(documents.CONSOLE.findall(documents.read("README.md"))[0])]
    commands += ["cc scenarios/programs/journal.c -lcpg -o journal",
                 "./votesim probe -q --request './journal $VOTESIM_REQUEST' --state 'cat /var/lib/journal.txt' --only cluster-holder-crashed -- ./journal"]
    return Check("".join(f"{command}\necho status $?\n" for command in commands), [0, 1, 0, 1])


def samples() -> Check:
    return Check("".join(f"./votesim probe -q {options} -- ./{client}-{variant} >log 2>&1; echo status $? of {client}-{variant}\n"
                         "grep -E '^(FAILED|votesim|  rule|  expected)' log\n" for client, defect, options in SAMPLES for variant in ("SOUND", defect)),
                 [0, 1] * len(SAMPLES))


CHECKS = {
    "library": Check(library("--skip-tag programs scenarios") + library("--real-core --skip-tag programs scenarios"), [0, 0]),
    "large-pages": Check(library("--real-core scenarios/reload"), [0], 16384),
    "readme": readme(),
    "samples": samples(),
}


def build() -> None:
    make = ["make", f"-j{os.cpu_count()}"]
    subprocess.run([*make, "all"], cwd=ROOT, stdout=subprocess.DEVNULL, check=True)
    built = os.path.relpath(BUILT, ROOT)
    subprocess.run([*make, f"BUILD={built}", "CC=clang-22 --target=aarch64-linux-gnu", "XML_FLAGS=", f"CPPFLAGS={CROSS_INCLUDES}", f"LDFLAGS={CROSS_LINKING}",
                    f"{built}/votesim"], cwd=ROOT, stdout=subprocess.DEVNULL, check=True)


def prepare(directory: Path, check: Check, program: Path, compiler: str) -> None:
    documents.prepare_directory("README.md", directory, str(program))
    for client, variant in set(re.findall(r"-- \./(\w+)-(\w+)", check.script)):
        subprocess.run([*shlex.split(compiler), f"-D{variant}", "-pthread", f"{ROOT}/harness/tests/data/clients/{client}.c", "-o", f"{client}-{variant}",
                        "-lquorum", "-lvotequorum", "-lcmap", "-lqb"], cwd=directory, check=True)


def differences(check: Check) -> list[str]:
    with tempfile.TemporaryDirectory() as here, tempfile.TemporaryDirectory() as there:
        prepare(Path(here), check, Path(ROOT, "votesim"), "gcc")
        expected = subprocess.run(["sh", "-c", check.script], cwd=here, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False).stdout
        if [int(status) for status in re.findall(r"^status (\d+)", expected, re.M)] != check.statuses:
            return [*expected.splitlines(), f"expected the statuses {check.statuses} on this host"]
        prepare(Path(there), check, BUILT / "votesim", f"{CROSS_COMPILER} {CROSS_INCLUDES} {CROSS_LINKING}")
        output = arm64_machine.run(check.script, Path(there), check.page_bytes)
    output = re.sub(r"(?m)^  not checked: .* need system call interception\r?\n", "", output)
    return list(difflib.unified_diff(expected.splitlines(), output.splitlines(), "this host", "arm64", lineterm="", n=1))


def main() -> int:
    names = sys.argv[1:] or list(CHECKS)
    if not set(names) <= set(CHECKS):
        print(f"arm64: the checks are {', '.join(CHECKS)}", file=sys.stderr)
        return 2
    try:
        for tool in (CROSS_COMPILER, "clang-22", "qemu-system-aarch64", "cpio"):
            if not shutil.which(tool):
                raise NoPackage(f"{tool} is not installed: run harness/setup.sh arm64")
        arm64_machine.fetch_system()
        for name in names:
            arm64_machine.fetch_kernel(CHECKS[name].page_bytes)
    except NoPackage as why:
        print(f"arm64: {why}", file=sys.stderr)
        return NO_SYSTEM
    build()
    status = 0
    for name in names:
        lines = differences(CHECKS[name])
        print(*lines, f"{'FAILED' if lines else 'passed'}  {name}", sep="\n", flush=True)
        status |= bool(lines)
    return status


if __name__ == "__main__":
    sys.exit(main())
