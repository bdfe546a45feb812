"""probe --baseline: what it accepts, what --update writes, and the files that it refuses."""

import itertools
import subprocess

import pytest

from harness.mutation.cluster_daemons import SOURCES

from .client_programs import build_client
from .test_finding_ids import FEW, ids
from .test_probe import ROLE, probe

pytestmark = pytest.mark.needs("namespaces", "corosync's client libraries")

HEADER = "# votesim baseline 2\n"


@pytest.fixture
def check(program, tmp_path):
    client = build_client(tmp_path, "defects")

    def run(defects, *options, status=0, selection=FEW):
        done = probe(program, tmp_path, [client, *defects.split()], "--strict", "--baseline=file", *selection, *ROLE, *options)
        assert done.returncode == status, done.stdout + done.stderr
        return done
    return run


def failures(path):
    return [line for line in path.read_text().splitlines() if line.startswith("probe-") and not line.endswith(" passes")]


def test_only_the_listed_findings_are_accepted(check, tmp_path):
    check("crashes-at-loss", "--update")
    text = (tmp_path / "file").read_text()
    assert text.startswith(HEADER) and text.splitlines() == sorted(set(text.splitlines())) and " passes\n" in text
    assert "--update" not in check("crashes-at-loss").stdout
    second = check("crashes-at-loss crashes-at-error", status=1)
    assert ids(second) == ["crash:track"] and "new since the baseline: crash:track, in probe-" in second.stdout
    check("crashes-at-loss crashes-at-error", "--known=crash:track")
    assert "no longer fails: crash:on_quorum, in probe-" in check("").stdout and (tmp_path / "file").read_text() == text


def test_an_id_is_accepted_only_in_its_scenarios_and_in_unlisted_ones(check, tmp_path):
    file = tmp_path / "file"
    check("crashes-at-loss", "--update")
    scenario = failures(file)[0].split()[0]
    file.write_text(file.read_text().replace(f"{scenario} ", "probe-other "))
    done = check("crashes-at-loss")
    assert "1 new scenario; known findings are accepted in it" in done.stdout and "--update" in done.stdout
    file.write_text(f"{file.read_text()}{scenario} passes\n")
    assert ids(check("crashes-at-loss", status=1)) == ["crash:on_quorum"]


def test_an_update_keeps_comments_and_the_scenarios_that_only_leaves_out(check, tmp_path):
    text = HEADER + "# first\nprobe-a leak leak:no-fault # ticket 7\n%s# why\nprobe-z passes\n# last\n"
    (tmp_path / "file").write_text((text % "\nprobe-leave-and-join leak leak:no-fault\n").replace("\n", "\r\n"))
    check("", "--update", selection=["--only=leave-and-join"])
    written = (tmp_path / "file").read_bytes().decode().splitlines(keepends=True)
    assert "".join(line for line in written if not line.startswith("checked ")) == text % "probe-leave-and-join passes\n"


@pytest.mark.parametrize("text, error", [
    ("notes\n", "file:1: this is not a baseline"), ("# notes\n", "file:1: this is not a baseline"), ("# votesim baseline 3\n", "file:1: this votesim reads"),
    (HEADER + "\n# c\nprobe-a\n", "file:4: expected"), (HEADER + "probe-a leak\n", "file:2: expected"), (HEADER + "=======\n", "file:2: expected"),
    (HEADER + "fact served_by some\n", "file:2: expected a fact"), (HEADER + "checked\n", "file:2: expected 'checked ID'"),
    (HEADER + "a passes\n", "file:2: expected the name"), (HEADER + "probe-a lek lek:no-fault\n", "file:2: no finding"),
    (HEADER + "probe-a deaf leak:no-fault\n", "file:2: the second word"), (HEADER + "probe-a passes\0\n", "file:2: expected text"),
])
def test_a_malformed_file_is_refused_and_stays(program, tmp_path, text, error):
    (tmp_path / "file").write_text(text)
    for options in [], ["--update"]:
        done = probe(program, tmp_path, ["true"], "--baseline=file", *options)
        assert (done.returncode, (tmp_path / "file").read_text()) == (2, text) and error in done.stderr, done.stderr


@pytest.mark.parametrize("options, error", [("--baseline=file", "add --update"), ("--update", "requires --baseline"),
                                            ("--baseline=file --update --json=file", "would both write")])
def test_wrong_usage_writes_nothing(program, tmp_path, options, error):
    done = probe(program, tmp_path, ["true"], *options.split())
    assert (done.returncode, list(tmp_path.iterdir())) == (2, []) and error in done.stderr


def test_an_incomplete_probe_writes_no_baseline(program, tmp_path):
    crashes = "import ctypes as c, os; c.CDLL('libvotequorum.so.8').votequorum_initialize(c.byref(c.c_uint64()), None); os.abort()"
    done = probe(program, tmp_path, ["/usr/bin/python3", "-Sc", crashes], "--baseline=file", "--update")
    assert done.returncode == 2 and "was not written" in done.stdout and not (tmp_path / "file").exists()


@pytest.mark.full("thirty probes of a cluster")
def test_a_second_defect_between_instances_is_found(program, tmp_path):
    def status(macros, *options):
        subprocess.run(["cc", *(f"-D{macro}" for macro in macros), SOURCES / "sticky.c", "-lvotequorum", "-lquorum", "-lcpg", "-lcfg", "-o", "app"],
                       cwd=tmp_path, check=True)
        role = ["--active=serving", "--inactive=standby", "--holders=one"]
        return probe(program, tmp_path, ["./app"], *role, "--only=cluster-*", f"--baseline={macros[0]}", *options).returncode

    defects = ["WAITS_FOR_LEAVER", "NODEDOWN_ONLY", "NEVER_DEPOSED", "NO_RESEND", "FIRST_LEAVER"]
    assert [(status([defect], "--update"), status([defect])) for defect in defects] == [(0, 0)] * 5
    missed = [pair for pair in itertools.permutations(defects, 2) if status(pair) != 1]
    print("missed:", missed)
    assert len(missed) <= 3


# ---- edits of the daemon ----

# Each word adds something: `asks` a harmless query at start-up, `worse` a second defect. It crashes if its own query fails.
EDITED = """#include <corosync/votequorum.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
static void query(votequorum_handle_t handle) { if (votequorum_getinfo(handle, 0, &(struct votequorum_info){0}) == CS_ERR_LIBRARY) abort(); }
static void ask(int is_worse) {
    votequorum_handle_t handle;
    if (votequorum_initialize(&handle, NULL) != CS_OK) return;
    if (votequorum_getinfo(handle, 0, &(struct votequorum_info){0}) == CS_ERR_LIBRARY && is_worse) abort();
    votequorum_finalize(handle);
}
int main(int count, char **words) {
    volatile int largest = INT_MAX;
    votequorum_handle_t handle;
    if (strstr(words[1], "overflows")) largest += count;
    if (strstr(words[1], "asks")) ask(strstr(words[1], "worse") != NULL);
    if (votequorum_initialize(&handle, NULL) != CS_OK) return 1;
    query(handle);
    return votequorum_trackstart(handle, 0, CS_TRACK_CHANGES) != CS_OK || votequorum_dispatch(handle, CS_DISPATCH_BLOCKING);
}"""


@pytest.fixture
def edited(program, tmp_path):
    def run(words, *options, flags=()):
        subprocess.run(["gcc", "-g", *flags, "-xc", "-", "-lvotequorum", "-o", "app"], input=EDITED, text=True, cwd=tmp_path, check=True)
        return probe(program, tmp_path, ["./app", words], "--grace=5s", "--baseline=file", *options)
    return run


@pytest.mark.parametrize("before, after", [("plain", "asks"), ("asks", "plain")])
def test_a_harmless_query_keeps_the_baseline_green(edited, before, after):
    assert edited(before, "--update").returncode == 0
    done = edited(after)
    assert done.returncode == 0 and "known: crash:query" in done.stdout, done.stdout + done.stderr
    assert "no longer fails" not in done.stdout and "new since" not in done.stdout and "may still fail" not in done.stdout
    assert "no longer fails" not in edited(after, "--only=votequorum-getinfo-library").stdout
    worse = edited("asks worse", "--only=votequorum-getinfo*")
    assert (worse.returncode, ids(worse)) == (1, ["crash:ask"]), worse.stdout + worse.stderr


@pytest.mark.parametrize("flag, rule", [("undefined", "ubsan"), ("address", "asan")])
def test_a_build_that_has_lost_its_sanitizer_fails(edited, tmp_path, flag, rule):
    only, flags = "--only=leave-and-join", [f"-fsanitize={flag}"]
    assert [edited("plain", only, *options, flags=flags).returncode for options in (["--update"], [])] == [0, 0]
    assert [line for line in (tmp_path / "file").read_text().splitlines() if line.endswith("san")] == [f"checked {rule}"]
    done = edited("plain", only)
    assert done.returncode == 1 and f"the build has lost its sanitizer {rule}" in done.stdout, done.stdout + done.stderr


def test_the_finding_of_a_sanitizer_is_not_fixed_by_a_build_without_it(edited, tmp_path):
    (tmp_path / "file").write_text(f"{HEADER}probe-leave-and-join ubsan:main ubsan:main\n")
    only, flags = "--only=leave-and-join", ["-fsanitize=undefined"]
    same, fixed, lost = edited("overflows", only, flags=flags), edited("plain", only, flags=flags), edited("overflows", only)
    assert [done.returncode for done in (same, fixed, lost)] == [0, 0, 1], same.stderr
    assert ["no longer fails" in done.stdout for done in (same, fixed, lost)] == [False, True, False]
