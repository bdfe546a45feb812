"""A finding is annotated on the user's source, at the crash or the call, and once."""

import json
import re
import subprocess

import pytest

from harness.support import votesim

pytestmark = pytest.mark.needs("a compiler, and corosync's client libraries")

MAIN = """#include <corosync/votequorum.h>
void changed(votequorum_handle_t, uint64_t, uint32_t, uint32_t, votequorum_node_t[]);
int main(int count, char **words)
{
    votequorum_handle_t handle;
    if (votequorum_initialize(&handle, &(votequorum_callbacks_t){changed}) != CS_OK) /* initialize */
        return 1;
    if (votequorum_trackstart(handle, 0, FLAGS) != CS_OK) /* trackstart */
        return 1;
    return votequorum_dispatch(handle, CS_DISPATCH_BLOCKING);
}
"""
CALLBACK = """#include <corosync/votequorum.h>
#include <stdlib.h>
#include <string.h>
char *lease;
void changed(votequorum_handle_t handle, uint64_t context, uint32_t quorate, uint32_t count, votequorum_node_t nodes[])
{
    if (!quorate && count > 2)
        DEFECT; /* crash */
}
"""
PLACES = {name: (path, number) for path, text in (("src/main.c", MAIN), ("src/lease/main.c", CALLBACK))
          for number, line in enumerate(text.splitlines(), 1) for name in re.findall(r"/\* (\w+)", line)}
SCENARIO = """scenario: s
matrix: {pause: [1s, 2s]}
cluster: {nodes: 3}
programs: {app: {node: 1, run: ./client%s}}
steps: [start: all, run: app, wait: "${pause}", {isolate: 1%s}]
"""


def build(directory, defect="", flags="CS_TRACK_CHANGES", options=("-g",)):
    """Two of its sources have the same name."""
    (directory / ".git").mkdir()
    (directory / "src/lease").mkdir(parents=True)
    (directory / "src/main.c").write_text(MAIN)
    (directory / "src/lease/main.c").write_text(CALLBACK)
    subprocess.run(["gcc", *options, f"-DDEFECT={defect}", f"-DFLAGS={flags}", "src/main.c", "src/lease/main.c", "-lvotequorum", "-o", "client"],
                   cwd=directory, check=True)


def annotations(program, directory, command, *arguments):
    """GitHub's errors, which GitLab must have too."""
    done = votesim(program, command, "-q", "--github=github", "--gitlab=gitlab", *arguments, cwd=directory)
    assert done.returncode == 1, done.stdout + done.stderr
    places = [(path, int(line)) for path, line in re.findall(r"^::error file=(.*?),line=(\d+)", (directory / "github").read_text(), re.M)]
    issues = [issue["location"] for issue in json.loads((directory / "gitlab").read_text()) if issue["severity"] == "major"]
    assert [(issue["path"], issue["lines"]["begin"]) for issue in issues] == places
    return places


@pytest.mark.parametrize("defect, options", [("*lease = 0", []), ("exit(strlen(lease))", []), ("abort()", ["-no-pie"]),
                                             ("lease = malloc(1), lease[count] = 0", ["-fsanitize=address"])])
def test_a_crash_is_annotated_at_its_line(program, tmp_path, defect, options):
    build(tmp_path, defect, options=["-g", *options])
    assert annotations(program, tmp_path, "probe", "--only=quorum-*", "--", "./client") == [PLACES["crash"]]


@pytest.mark.parametrize("keys", ["", ", client_rules: true"])
def test_a_crash_in_the_users_scenarios_is_annotated_there_too(program, tmp_path, keys):
    build(tmp_path, "*lease = 0")
    (tmp_path / "s.yaml").write_text(SCENARIO % (keys, ""))
    assert annotations(program, tmp_path, "run", "--programs", "s.yaml") == [PLACES["crash"]]


@pytest.mark.parametrize("options", [["-g"], ["-g", "-O2", "-no-pie"]])
@pytest.mark.parametrize("flags, arguments, place", [
    ("CS_TRACK_CURRENT", ["--only=quorum-lost"], "trackstart"),
    ("CS_TRACK_CHANGES", ["--check-exits", "--only=votequorum-initialize-try-again"], "initialize"),
])
def test_another_finding_is_annotated_at_its_call(program, tmp_path, flags, arguments, place, options):
    build(tmp_path, flags=flags, options=options)
    assert annotations(program, tmp_path, "probe", *arguments, "--", "./client") == [PLACES[place]]


def test_a_failed_expectation_stays_on_its_line(program, tmp_path):
    build(tmp_path)
    (tmp_path / "s.yaml").write_text(SCENARIO % ("", ", expect: {output: {app: [never]}}"))
    assert set(annotations(program, tmp_path, "run", "--programs", "s.yaml")) == {("s.yaml", 5)}


def test_without_debug_information_a_finding_stays_on_its_scenario(program, tmp_path):
    build(tmp_path, "*lease = 0", options=[])
    (path, _), = annotations(program, tmp_path, "probe", "-o", "kept", "--only=quorum-lost", "--", "./client")
    assert path == "kept/probe-quorum-lost.yaml"
