"""Tests votesim on a fresh Debian 12 and 13: the commands that users run, and the unmodified sample jobs of reports/ci.

usage: python3 -m harness.tools.systems [PART...]     PART: debian-12, debian-13/make-test, debian-13/github.yml and so on (default: all);
                                                here: this host, as it is

The results of real programs, of Pacemaker and of the services report must be the same on all systems. The last lines of a failed part are
printed. Exit status: 1 if a part fails; 77 if none fails but a system could not be created, which needs root and Debian's packages.
"""

import difflib
import glob
import os
import re
import shlex
import subprocess
import sys
import time

import yaml

from harness.support import ROOT

RELEASES = {"debian-12": "bookworm", "debian-13": "trixie"}
JOBS = sorted(os.path.basename(path) for path in glob.glob(f"{ROOT}/reports/ci/*.yml"))
# The scenario directories in the repository of a user who copied the job.
SCENARIOS = {"github-programs.yml": "programs pacemaker", "gitlab-programs.yml": "programs pacemaker"}
NO_SYSTEM = 77  # exit status of debian.sh
MARKER = "== output that must be the same on all systems"
# What users run. Timing varies by milliseconds between Pacemaker versions, so hashes and times are removed.
COMPARED_COMMANDS = f"""\
to=$(mktemp -d)
keep() {{
    file=$1
    shift
    "$@" >"$to/$file" || {{ test $? = 1 && test "$file" = page; }} || {{ cat "$to/$file"; exit 1; }}
}}
keep programs ./votesim run --programs scenarios/programs
keep pacemaker ./votesim run --programs scenarios/pacemaker
keep page ./votesim explore scenarios/services/corosync.conf --cib scenarios/services/cib.xml --depth 1
echo '{MARKER}'
cat "$to/programs"
sed -E 's/ +[0-9a-f]{{32}}//; s/, at [0-9.]+ s$//' "$to/pacemaker"
cat "$to/page"
rm -r "$to"
"""
FULL_CHECK = f"""\
set -e
apt-get update -q || exit {NO_SYSTEM}
apt-get install -y -q --no-install-recommends make
make run
harness/setup.sh test
apt-get install -y -q --no-install-recommends corosync libvotequorum-dev pacemaker pacemaker-cli-utils strace
./votesim doctor
python3 -m pytest -q --fail-on-skip harness/tests/pacemaker/test_recommendations.py harness/tests/programs/test_doctor.py
{COMPARED_COMMANDS}"""
HERE = "here"
MAKE_TEST = """\
set -e
apt-get update -q
apt-get install -y -q --no-install-recommends make
make test
"""


def job_file(name: str) -> dict:
    with open(f"{ROOT}/reports/ci/{name}", encoding="utf-8") as file:
        return yaml.load(file, yaml.BaseLoader)


def job(name: str) -> dict:
    """A sample job, parsed from its file."""
    read = job_file(name)
    return next(iter(read["jobs"].values())) if "jobs" in read else read["votesim"]


def pinned_version(name: str) -> str:
    """The commit of votesim that a sample job builds."""
    return (job_file(name).get("env") or job(name)["variables"])["VOTESIM_VERSION"]


def commands(name: str) -> list[str]:
    """The commands of a sample job, in order."""
    found = job(name)
    if "steps" in found:
        return [step["run"] for step in found["steps"] if "run" in step]
    return found["before_script"] + found["script"]


def script(name: str) -> str:
    """A script that runs a job in a repository with scenarios."""
    lines = ["set -e", "mkdir -p /root/mine/scenarios", "cd /root/mine",
             *(f"cp -r /src/scenarios/{directory} scenarios" for directory in SCENARIOS.get(name, "partitions clients").split()),
             "export VOTESIM_VERSION=HEAD VOTESIM_REPOSITORY=/src GITHUB_STEP_SUMMARY=/root/summary"]
    lines += [f"sh -ec {shlex.quote(command)}" for command in commands(name)]
    return "\n".join([*lines, "test -s votesim.xml", "test -s votesim-report/index.html", "test -e /etc/ssl/certs/ca-certificates.crt"])


def run(part: str) -> tuple[int, str]:
    """Runs a part. Returns its exit status and the output that must be the same on all systems."""
    system, _, name = part.partition("/")
    text = {"": FULL_CHECK, "make-test": MAKE_TEST}.get(name) or script(name)
    if part == HERE:
        command = ["sh", "-ec", f"command -v corosync pacemakerd cc || exit {NO_SYSTEM}\n{COMPARED_COMMANDS}"]
    else:
        command = [f"{ROOT}/harness/tools/systems/debian.sh", RELEASES[system], text]
    begin = time.monotonic()
    with subprocess.Popen(command, cwd=ROOT, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                          text=True, errors="replace") as process:
        try:
            output, _ = process.communicate()
        except KeyboardInterrupt:
            process.terminate()
            raise
    word = {0: "passed ", NO_SYSTEM: "skipped"}.get(process.returncode, "FAILED ")
    print(f"{word}  {part}  ({time.monotonic() - begin:.0f} s)", flush=True)
    if process.returncode:
        print("\n".join("    " + line for line in output.splitlines()[-30:]), flush=True)
    return process.returncode, output.partition(f"{MARKER}\n")[2]


def within_a_second(line: str, other: str) -> bool:
    """Whether two lines give the same downtime. Pacemaker 3 runs monitors at whole seconds of a node's uptime, so it detects a failure earlier or later."""
    first, second = (re.fullmatch(r"(  a resource fails .* down )(\d+) s( in total)?", text) for text in (line, other))
    return bool(first and second and first.group(1, 3) == second.group(1, 3) and abs(int(first[2]) - int(second[2])) <= 1)


def is_same(outputs: dict[str, str]) -> bool:
    """Whether all systems gave the same output. Prints the first difference."""
    names = [name for name in [HERE, *RELEASES] if outputs.get(name)]
    for name in names[1:]:
        first, other = (outputs[key].splitlines() for key in (names[0], name))
        other[:len(first)] = [mine if within_a_second(mine, theirs) else theirs for mine, theirs in zip(first, other)]
        lines = list(difflib.unified_diff(first, other, names[0], name, lineterm="", n=0))
        print(f"{'FAILED ' if lines else 'passed '}  programs, Pacemaker and the services report: the same on {names[0]} and {name}")
        if lines:
            print("\n".join("    " + line for line in lines))
            return False
    return True


def main() -> int:
    """Runs every part, even after a failure."""
    jobs = [name for name in JOBS if name != "github-corosync.yml"]  # it needs corosync's repository
    all_parts = [*RELEASES, *(f"{system}/{name}" for system in RELEASES for name in ["make-test", *jobs])]
    parts = sys.argv[1:] or all_parts
    unknown = [part for part in parts if part not in [HERE, *all_parts]]
    if unknown:
        print(f"systems: unknown part {unknown[0]}; expected one of {', '.join([HERE, *all_parts])}", file=sys.stderr)
        return 2
    results = {part: run(part) for part in parts}
    failed = {status for status, _ in results.values()} - {0}
    if not is_same({part: output for part, (_, output) in results.items()}) or failed - {NO_SYSTEM}:
        return 1
    return NO_SYSTEM if failed else 0
