"""The files of probe have the same verdicts on real daemons."""

import json

import pytest

from harness.support import votesim

from .client_programs import CLIENTS, build_client
from .test_probe import ROLE, probe

pytestmark = pytest.mark.needs("namespaces", "corosync", "corosync's client libraries")

SLOW = pytest.mark.full("more runs of real daemons")
UNTAPPED = """
#include <dlfcn.h>
#include <stddef.h>
void *qb_ipcc_connect(const char *name, size_t size)
{
    return ((void *(*)(const char *, size_t))dlsym(dlopen("libqb.so.100", RTLD_NOW), "qb_ipcc_connect"))(name, size);
}
"""


def write_file(program, directory, command, name, *options):
    probe(program, directory, command, "--grace", "10s", "--only", name, "-o", "out", "--force", *options)
    return f"out/probe-{name}.yaml"


def verdicts_of(program, directory, *arguments):
    done = votesim(program, "run", "--json=-", *arguments, cwd=directory)
    assert done.returncode != 2, done.stderr
    return [each.get("rule") or each.get("warning") or each["expected"].split(":")[0] for each in json.loads(done.stdout)["runs"][0]["verdicts"]]


@pytest.mark.parametrize("client, defect, name, rule", [
    ("exits", "READS_ONE", "leave-and-join", "unread"),
    ("threads", "ONE_THREAD_ENDS", "corosync-killed", "deaf"),
    pytest.param("glib_loop", "ONE_ATTEMPT", "corosync-late", "deaf", marks=SLOW),
    pytest.param("backoff", "NO_FINALIZE", "corosync-restarts", "leak", marks=SLOW),
    pytest.param("backoff", "NO_PAUSE", "corosync-stopped", "hot-retry", marks=SLOW),
])
def test_a_finding_and_its_fix_are_confirmed(program, tmp_path, client, defect, name, rule):
    file = write_file(program, tmp_path, [build_client(tmp_path, client, defect)], name)
    assert verdicts_of(program, tmp_path, "--programs", "--real", "--record", "r", file) == [rule] == verdicts_of(program, tmp_path, "r")
    build_client(tmp_path, client)
    assert verdicts_of(program, tmp_path, "--programs", "--real", file) == []


@pytest.mark.parametrize("name", ["loss-before-votequorum-trackstart-at-start", "gain-before-votequorum-trackstart-at-start-alone"])
def test_a_race_is_confirmed(program, tmp_path, name):
    file = write_file(program, tmp_path, [build_client(tmp_path, "variants"), "asks-first"], name, *ROLE)
    real, simulated = (sorted(verdicts_of(program, tmp_path, "--programs", *backend, file)) for backend in (["--real"], []))
    assert "deaf" in real and real == simulated
    (tmp_path / file).write_text((tmp_path / file).read_text().replace("asks-first", "sound"))
    assert verdicts_of(program, tmp_path, "--programs", "--real", file) == []


def test_what_cannot_be_checked_does_not_pass(program, tmp_path):
    """Its own qb_ipcc_connect() stands for a static libqb."""
    (tmp_path / "own.c").write_text(UNTAPPED + f'#include "{CLIENTS}/exits.c"\n')
    file = write_file(program, tmp_path, [build_client(tmp_path, "own", sources=tmp_path)], "leave-and-join")
    for path, words in (file, "cannot be observed"), ("out/probe-votequorum-initialize-library.yaml", "errors cannot be injected"):
        done = votesim(program, "run", "--programs", "--real", path, cwd=tmp_path)
        assert done.returncode == 2 and words in done.stderr, done.stderr
    (tmp_path / file).write_text((tmp_path / file).read_text().replace("tags: [probe,", "tags: [own,"))
    assert verdicts_of(program, tmp_path, "--programs", "--real", file) == ["unchecked-callbacks"]
