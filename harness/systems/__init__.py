"""votesim on other systems: all that people run, and the sample jobs of reports/ci as they stand, each on a fresh Debian 12 and 13.

usage: python3 -m harness.systems [PART...]     PART: debian-12, debian-13/make-test, debian-13/github.yml and so on (default: all);
                                                here: this machine, as it is

What programs, Pacemaker and the services page tell must be the same on all. The last lines of what fails are shown. Exit
status 1 when anything does; 77 when nothing does, but a system could not be made: that wants root, and Debian's packages.
"""

import difflib
import glob
import os
import shlex
import subprocess
import sys
import time

import yaml

from harness.support import ROOT

RELEASES = {"debian-12": "bookworm", "debian-13": "trixie"}
JOBS = sorted(os.path.basename(path) for path in glob.glob(f"{ROOT}/reports/ci/*.yml"))
# What the repository has whose owner copied the job.
SCENARIOS = {"github-programs.yml": "programs pacemaker", "gitlab-programs.yml": "programs pacemaker"}
NO_SYSTEM = 77  # of debian.sh
TOLD = "== what is the same everywhere"
# What people run. Each version of Pacemaker needs some milliseconds more or less, which moves the trace.
TELL = f"""\
to=$(mktemp -d)
keep() {{
    file=$1
    shift
    "$@" >"$to/$file" || {{ test $? = 1 && test "$file" = page; }} || {{ cat "$to/$file"; exit 1; }}
}}
keep programs ./votesim run --programs scenarios/programs
keep pacemaker ./votesim run --programs scenarios/pacemaker
keep page ./votesim explore scenarios/services/corosync.conf --cib scenarios/services/cib.xml --depth 1
echo '{TOLD}'
cat "$to/programs"
sed -E 's/ +[0-9a-f]{{32}}//; s/, at [0-9.]+ s$//' "$to/pacemaker"
cat "$to/page"
rm -r "$to"
"""
MACHINE = f"""\
set -e
apt-get update -q || exit {NO_SYSTEM}
apt-get install -y -q --no-install-recommends make
make run
harness/setup.sh test
apt-get install -y -q --no-install-recommends corosync libvotequorum-dev pacemaker pacemaker-cli-utils pcs crmsh strace
./votesim doctor
python3 -m pytest -q --fail-on-skip harness/tests/pacemaker/test_advice.py harness/tests/programs/test_doctor.py
{TELL}"""
HERE = "here"
MAKE_TEST = """\
set -e
apt-get update -q
apt-get install -y -q --no-install-recommends make
make test
"""


def job(name: str) -> dict:
    """A sample job, as its file has it."""
    with open(f"{ROOT}/reports/ci/{name}", encoding="utf-8") as file:
        read = yaml.load(file, yaml.BaseLoader)
    return next(iter(read["jobs"].values())) if "jobs" in read else read["votesim"]


def commands(name: str) -> list[str]:
    """What a sample job runs, in its order."""
    found = job(name)
    if "steps" in found:
        return [step["run"] for step in found["steps"] if "run" in step]
    return found["before_script"] + found["script"]


def script(name: str) -> str:
    """A job in a repository that has scenarios."""
    lines = ["set -e", "mkdir -p /root/mine/scenarios", "cd /root/mine",
             *(f"cp -r /src/scenarios/{folder} scenarios" for folder in SCENARIOS.get(name, "partitions clients").split()),
             "export VOTESIM_REPOSITORY=/src GITHUB_STEP_SUMMARY=/root/summary"]
    lines += [f"sh -ec {shlex.quote(command)}" for command in commands(name)]
    return "\n".join([*lines, "test -s votesim.xml", "test -e /etc/ssl/certs/ca-certificates.crt"])


def run(part: str) -> tuple[int, str]:
    """Its exit status, and what it told that must be the same everywhere."""
    machine, _, name = part.partition("/")
    text = {"": MACHINE, "make-test": MAKE_TEST}.get(name) or script(name)
    if part == HERE:
        command = ["sh", "-ec", f"command -v corosync pacemakerd cc || exit {NO_SYSTEM}\n{TELL}"]
    else:
        command = [f"{ROOT}/harness/systems/debian.sh", RELEASES[machine], text]
    begin = time.monotonic()
    with subprocess.Popen(command, cwd=ROOT, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                          text=True, errors="replace") as process:
        try:
            output, _ = process.communicate()
        except KeyboardInterrupt:
            process.terminate()
            raise
    word = {0: "works ", NO_SYSTEM: "no    "}.get(process.returncode, "FAILED")
    print(f"{word}  {part}  ({time.monotonic() - begin:.0f} s)", flush=True)
    if process.returncode:
        print("\n".join("    " + line for line in output.splitlines()[-30:]), flush=True)
    return process.returncode, output.partition(f"{TOLD}\n")[2]


def is_same(told: dict[str, str]) -> bool:
    """Did all machines tell the same? Shows what differs from the first."""
    names = [name for name in [HERE, *RELEASES] if told.get(name)]
    for name in names[1:]:
        first, other = (told[key].splitlines() for key in (names[0], name))
        lines = list(difflib.unified_diff(first, other, names[0], name, lineterm="", n=0))
        print(f"{'FAILED' if lines else 'works '}  programs, Pacemaker and the services page: the same on {names[0]} and {name}")
        if lines:
            print("\n".join("    " + line for line in lines))
            return False
    return True


def main() -> int:
    """Every part, whatever fails before."""
    jobs = [name for name in JOBS if name != "github-corosync.yml"]  # that one wants corosync's own repository
    every = [*RELEASES, *(f"{machine}/{name}" for machine in RELEASES for name in ["make-test", *jobs])]
    parts = sys.argv[1:] or every
    unknown = [part for part in parts if part not in [HERE, *every]]
    if unknown:
        print(f"systems: no part {unknown[0]}; there are {', '.join([HERE, *every])}", file=sys.stderr)
        return 2
    came = {part: run(part) for part in parts}
    failed = {status for status, _ in came.values()} - {0}
    if not is_same({part: told for part, (_, told) in came.items()}) or failed - {NO_SYSTEM}:
        return 1
    return NO_SYSTEM if failed else 0
