"""The next corosync's extra information of a device, through each interface. scenarios/ has its behaviour."""

import json
import os
import pathlib
import subprocess

import pytest

from harness.mutation import mutants
from harness.support import BUILD, ROOT, missing, need, votesim
from harness.votesim import CS_TRACK_CHANGES_ONLY, Cluster

FLAGS = f"{ROOT}/scenarios/flags/extra-info.yaml"
CLUSTER = "cluster: {nodes: 2, corosync: next, quorum: {device: {votes: 1}}}"
PUBLISHED = f"""scenario: s
{CLUSTER}
steps:
  - start: all
  - trackstart: {{node: 2, client: app}}
  - qdevice_register: {{node: 1, client: device, name: disk}}
  - set_extra_info: {{client: device, info: hello}}
"""
# Debian's headers do not declare the new functions yet.
C_TEST = r"""
#include <assert.h>
#include <string.h>
#include <votesim.h>
#include "core/votequorum.h"
#include "sim/library/corosync_abi.h"

static unsigned char sent[4097], got[4096];
static uint32_t calls, got_node, got_size;

static void on_extra_info(uint64_t handle, uint64_t context, uint32_t nodeid, uint32_t size, void *bytes)
{
    assert(handle && context == 7);
    calls++, got_node = nodeid, got_size = size;
    memcpy(got, bytes, size);
}

int main(void)
{
    struct votesim *sim = votesim_open(CLUSTER);
    uint64_t device, app;

    for (unsigned i = 0; i < sizeof sent; i++)
        sent[i] = i * 7;
    votesim_step(sim, "start: all");
    assert(votequorum_model_initialize(&device, NULL) == VQ_OK);
    assert(votequorum_qdevice_register(device, "disk") == VQ_OK);
    assert(votequorum_set_qdevice_extra_info(device, 4097, sent) == VQ_ERR_INVALID_PARAM);
    assert(votequorum_set_qdevice_extra_info(device, 4096, sent) == VQ_OK);
    assert(votequorum_model_initialize(&app, &(struct votequorum_model_data){1, .extra_info = on_extra_info}) == VQ_OK);
    votesim_step(sim, "wait: 1s");
    assert(votequorum_trackstart(app, 7, VQ_TRACK_CHANGES) == VQ_OK);
    assert(votequorum_dispatch(app, VQ_DISPATCH_ALL) == VQ_OK);
    assert(calls == 1 && got_node == 1 && got_size == 4096 && memcmp(got, sent, 4096) == 0);
    memset(got, 0, sizeof got), got_size = 0;
    assert(votequorum_get_qdevice_extra_info(0, 1, NULL, got) == VQ_ERR_INVALID_PARAM);
    assert(votequorum_get_qdevice_extra_info(app, 1, &got_size, got) == VQ_OK);
    assert(got_size == 4096 && memcmp(got, sent, 4096) == 0);
    assert(votequorum_set_qdevice_extra_info(device, 5, NULL) == VQ_OK);
    assert(votequorum_dispatch(app, VQ_DISPATCH_ONE) == VQ_OK && calls == 2 && got_size == 0);
    return votesim_close(sim);
}
"""
# The released libvotequorum does not have the calls, so this program sends their requests through libqb.
ON_A_NODE = r"""
#include <assert.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <qb/qbipcc.h>

static qb_ipcc_connection_t *service;
static uint32_t in[2048];

static uint32_t ask(uint32_t id, uint32_t size, uint32_t first, const char *text, uint32_t text_at)
{
    uint32_t out[128] = {[0] = id, [2] = size, [4] = first};

    strcpy((char *)out + text_at, text);
    assert(qb_ipcc_send(service, out, size) == size && qb_ipcc_recv(service, in, sizeof in, -1) > 0);
    return in[4];
}

int main(void)
{
    assert((service = qb_ipcc_connect("votequorum", 1 << 20)));
    assert(ask(5, 272, 0, "disk", 16) == 1);
    assert(ask(3, 32, 7, "\4", 24) == 1);
    assert(ask(10, 24 + 5, 5, "hello", 20) == 1);
    assert(qb_ipcc_event_recv(service, in, sizeof in, -1) == 48 + 5);
    printf("event %u context %u node %u: %.*s\n", in[0], in[6], in[8], in[10], (char *)in + 48);
    assert(ask(11, 24, 1, "", 24) == 1);
    printf("response %u of %u bytes: %.*s\n", in[0], in[2], in[6], (char *)in + 28);
}
"""


def run_text(program: str, directory: pathlib.Path, text: str, *options: str) -> subprocess.CompletedProcess:
    (directory / "s.yaml").write_text(text)
    return votesim(program, "run", *options, "s.yaml", cwd=directory)


def compile_c(source: str, output: pathlib.Path, *flags: str) -> pathlib.Path:
    subprocess.run(["cc", "-x", "c", "-", f"-I{BUILD}/include", f"-I{ROOT}", "-o", output, *flags], input=source, text=True, check=True)
    return output


@pytest.mark.parametrize("more, message", [
    ("    expect: {callbacks: {app: [extra_info: {info: hellO}]}}", "different info"),
    ("    expect: {callbacks: {app: [extra_info: {node: 2}]}}", "different node"),
    ("  - get_extra_info: {client: app, of: 1}\n    expect: {reply: {info: hell}}", "'hello'")])
def test_a_wrong_expectation_fails(program: str, tmp_path: pathlib.Path, more: str, message: str) -> None:
    done = run_text(program, tmp_path, f"{PUBLISHED}{more}\n")
    assert done.returncode == 1 and message in done.stderr


def test_the_callback_cannot_be_expected_of_the_default_version(program: str, tmp_path: pathlib.Path) -> None:
    done = run_text(program, tmp_path, PUBLISHED.replace("corosync: next, ", "") + "    expect: {callbacks: {app: [extra_info]}}\n")
    assert done.returncode == 2 and "add 'corosync: 3.2.0'" in done.stderr


@pytest.mark.needs("corosync")
@pytest.mark.parametrize("option", ["--real-core", "--real"])
def test_real_backends_leave_the_next_version_out(program: str, option: str) -> None:
    need("corosync", "corosync")
    done = votesim(program, "run", option, FLAGS)
    assert done.returncode == 2 and f"not with {option}: " in done.stderr and "'corosync: 3.2.0' " in done.stderr


def test_flag_coverage_counts_only_the_behaviours_that_were_exercised(program: str, tmp_path: pathlib.Path) -> None:
    assert "8 of 8 further behaviours" in votesim(program, "run", "--coverage", tmp_path / "all", FLAGS).stdout
    assert "1 of 8 further behaviours" in run_text(program, tmp_path, PUBLISHED, "--coverage", "one").stdout
    behaviours = json.loads((tmp_path / "one/coverage.json").read_text())["flags"]["next_behaviours"]
    assert [behaviour["name"] for behaviour in behaviours if behaviour["count"]] == ["changes-extra-info-set"]


def test_the_rule_lowers_no_coverage_figure_of_the_default_version(program: str, tmp_path: pathlib.Path) -> None:
    for version, impossible in (("next", 0), ("3.1.7", 1)):
        run_text(program, tmp_path, f"scenario: s\ncluster: {{nodes: 1, corosync: {version}}}\nsteps: [start: all]\n", "--coverage", version)
        rules, = (table for table in json.loads((tmp_path / version / "coverage.json").read_text())["tables"] if table["name"] == "rules")
        assert rules["never"] == len(rules["impossible"]) == impossible


def test_new_writes_a_scenario_for_the_rule(program: str, tmp_path: pathlib.Path) -> None:
    made = votesim(program, "new", "--rule", "extra-info")
    assert made.returncode == 0 and "set_extra_info" in made.stdout, made.stderr
    assert run_text(program, tmp_path, made.stdout, "--strict").returncode == 0


def test_libvotesim_carries_any_bytes_and_the_saved_session_passes(program: str, tmp_path: pathlib.Path) -> None:
    test = compile_c(C_TEST, tmp_path / "test", f'-DCLUSTER="{CLUSTER}"', f"-L{BUILD}/lib", "-lvotesim", f"-Wl,-rpath,{BUILD}/lib")
    subprocess.run([test], env=os.environ | {"VOTESIM_SAVE": str(tmp_path / "saved")}, check=True)
    assert votesim(program, "run", tmp_path / "saved").returncode == 0


def test_python_carries_any_bytes() -> None:
    info = bytes(range(256)) * 16
    with Cluster(nodes=2, corosync="next", quorum={"device": {"votes": 1}}) as cluster:
        cluster.start()
        app = cluster.trackstart(2, CS_TRACK_CHANGES_ONLY)
        cluster.qdevice_register(1, "disk")
        cluster.set_extra_info(1, info)
        cluster.wait(1)
        assert [(callback.kind, callback.node, callback.info) for callback in app.callbacks] == [("extra_info", 1, info)]
        assert app.get_extra_info(1) == info


@pytest.mark.needs("libqb's headers and virtual nodes")
def test_a_program_on_a_virtual_node_gets_the_messages_of_the_next_version(program: str, tmp_path: pathlib.Path) -> None:
    if not os.path.exists("/usr/include/qb/qbipcc.h"):
        missing("libqb's header", "libqb-dev")
    compile_c(ON_A_NODE, tmp_path / "client", "-lqb")
    done = run_text(program, tmp_path, f"""scenario: s
{CLUSTER}
steps:
  - start: all
  - run: {{node: 1, command: ./client}}
    expect: {{exit: 0, output: ["event 7 context 7 node 1: hello", "response 6 of 37 bytes: hello"]}}
""", "--programs")
    assert done.returncode == 0, done.stdout + done.stderr


@pytest.mark.full("mutants of the core")
@pytest.mark.parametrize("name", [name for name in mutants.names() if name.startswith("extra-info-")])
def test_the_rule_catches_a_core_that_omits_a_callback(tmp_path: pathlib.Path, name: str) -> None:
    steps = "  - trackstart: {node: 1, client: late, context: 7}\n  - stop: 2\n"
    done = run_text(f"{mutants.build(name, tmp_path)}/votesim", tmp_path, PUBLISHED + steps)
    assert done.returncode == 1 and "rule      extra-info" in done.stderr


def set_behind_a_poll(before, info):
    """The poll's nodeinfo waits for the end of the sync, and then restores the flag as it was before the call."""
    return f"""scenario: s
cluster: {{nodes: 3, corosync: next, quorum: {{device: {{model: net, votes: 1, sync_timeout: 2s}}}}}}
steps:
  - start: [1, 2]
  - qdevice_register: {{node: 1, client: device, name: disk}}
  - set_extra_info: {{client: device, info: "{before}"}}
  - crash: 2
  - {{qdevice_poll: {{client: device, name: disk}}, after: 0s}}
  - set_extra_info: {{client: device, info: "{info}"}}
  - wait: 3s
"""


@pytest.mark.parametrize("before, info, repeated", [("", "new", []), ("old", "", [""]), ("old", "new", ["new"])])
def test_a_sync_repeats_it_if_the_flag_is_set_whatever_the_size(program, tmp_path, before, info, repeated):
    steps = "  - trackstart: {node: 1, client: app, flags: [CHANGES_ONLY]}\n  - start: 3\n"
    (tmp_path / "s.yaml").write_text(set_behind_a_poll(before, info) + steps, encoding="utf-8")
    done = votesim(program, "run", "--trace", "trace", "s.yaml", cwd=tmp_path)
    events = map(json.loads, (tmp_path / "trace").read_text().splitlines())
    assert done.returncode == 0 and [event["info"] for event in events if event.get("callback") == "extra_info"] == repeated, done.stderr


def test_information_that_is_lost_in_a_sync_is_a_known_defect(program, tmp_path):
    (tmp_path / "s.yaml").write_text(set_behind_a_poll("", "new") + "  - get_extra_info: {client: device, of: 1}\n", encoding="utf-8")
    done = votesim(program, "run", "s.yaml", cwd=tmp_path)
    assert done.returncode == 1 and "extra-info:" in done.stderr and "known defect" in " ".join(done.stderr.split()), done.stderr
    assert votesim(program, "run", "--known", "extra-info-lost", "s.yaml", cwd=tmp_path).returncode == 0
