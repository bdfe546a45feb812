"""Tests votesim on fresh Debian systems: the commands that users run, the unmodified sample jobs of reports/ci, and the files of `make dist`.

usage: python3 -m harness.tools.systems [PART...]     PART: debian-12, debian-13/make-test, debian-12/github.yml, debian-11/dist and so on;
                                                      arm64, rhel-8 (default: all); here: this host, as it is

A sample job runs on the release that it names, twice: without a cache, and on another fresh system with the cache that it left.
`dist` needs build/dist. debian-12/make-test runs in a source archive.
The results of real programs, of Pacemaker and of the services report must be the same on all systems. The last lines of a failed part are
printed. Exit status: 1 if a part fails; 77 if none fails but a system could not be created, which needs root and Debian's packages.
"""

import difflib
import os
import re
import subprocess
import sys
import tempfile
import time

from harness.support import BUILD, ROOT

from . import scripts

RELEASES = {"debian-11": "bullseye", "debian-12": "bookworm", "debian-13": "trixie"}
BUILD_SYSTEMS = ["debian-12", "debian-13"]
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
OTHER_SYSTEMS = {"arm64": [sys.executable, "-m", "harness.tools.systems.arm64"], "rhel-8": [f"{ROOT}/harness/tools/systems/rhel-8.sh"]}
MAKE_TEST = """\
set -e
apt-get update -q
apt-get install -y -q --no-install-recommends make
make test"""
# The archive is unpacked outside /src, whose repository git would find.
MAKE_TEST_IN_ARCHIVE = """\
set -e
apt-get update -q
apt-get install -y -q --no-install-recommends git make
mkdir /root/archive
git archive HEAD | tar -x -C /root/archive
cd /root/archive
make run
make test"""


def commands(part: str) -> list[list[str]]:
    """Each runs on a fresh system."""
    system, _, name = part.partition("/")
    if part in OTHER_SYSTEMS:
        return [OTHER_SYSTEMS[part]]
    if part == HERE:
        return [["sh", "-ec", f"command -v corosync pacemakerd cc || exit {NO_SYSTEM}\n{COMPARED_COMMANDS}"]]
    make_test = MAKE_TEST_IN_ARCHIVE if system == "debian-12" else MAKE_TEST
    texts = {"": [FULL_CHECK], "make-test": [make_test], "dist": [scripts.DOWNLOADS]}.get(name) or [scripts.job(name, False), scripts.job(name, True)]
    return [[f"{ROOT}/harness/tools/systems/debian.sh", RELEASES[system], text] for text in texts]


def execute(command: list[str], exchange_dir: str) -> tuple[int, str]:
    with subprocess.Popen(command, cwd=ROOT, env=os.environ | {"EXCHANGE_DIR": exchange_dir}, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                          stderr=subprocess.STDOUT, text=True, errors="replace") as process:
        try:
            output, _ = process.communicate()
        except KeyboardInterrupt:
            process.terminate()
            raise
    return process.returncode, output


def run(part: str) -> tuple[int, str]:
    """Runs a part. Returns its exit status and the output that must be the same on all systems."""
    begin = time.monotonic()
    with tempfile.TemporaryDirectory() as scratch:
        for command in commands(part):
            status, output = execute(command, f"{BUILD}/dist" if part.endswith("/dist") else scratch)
            if status:
                break
    word = {0: "passed ", NO_SYSTEM: "skipped"}.get(status, "FAILED ")
    print(f"{word}  {part}  ({time.monotonic() - begin:.0f} s)", flush=True)
    if status:
        print("\n".join("    " + line for line in output.splitlines()[-30:]), flush=True)
    return status, output.partition(f"{MARKER}\n")[2]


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
    all_parts = [*BUILD_SYSTEMS, *(f"{system}/make-test" for system in BUILD_SYSTEMS), *(f"debian-12/{name}" for name in scripts.USERS),
                 *(f"{system}/dist" for system in RELEASES), *OTHER_SYSTEMS]
    parts = sys.argv[1:] or all_parts
    unknown = [part for part in parts if part not in [HERE, *all_parts]]
    if unknown:
        print(f"systems: unknown part {unknown[0]}; expected one of {', '.join([HERE, *all_parts])}", file=sys.stderr)
        return 2
    if any(part.endswith("/dist") for part in parts) and not os.path.exists(f"{BUILD}/dist/SHA256SUMS"):
        print("systems: build/dist is missing: run `make dist` first", file=sys.stderr)
        return 2
    results = {part: run(part) for part in parts}
    failed = {status for status, _ in results.values()} - {0}
    if not is_same({part: output for part, (_, output) in results.items()}) or failed - {NO_SYSTEM}:
        return 1
    return NO_SYSTEM if failed else 0
