"""A client of libvotequorum and libquorum that makes the calls on its command line, and scenarios that run it."""

import json
import subprocess
from pathlib import Path
from typing import Any

from harness.support import votesim
from harness.tests.programs.machine_runs import Step, write_scenario

SOURCE = r"""
#include <corosync/corotypes.h>
#include <corosync/quorum.h>
#include <corosync/votequorum.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define IS(name) (strcmp(word, name) == 0)
static uint64_t handle;
static unsigned flags = CS_TRACK_CHANGES;
static int is_quorum, model;

static cs_error_t call(const char *word)
{
    static votequorum_callbacks_t callbacks;
    static quorum_model_v1_data_t data;
    struct votequorum_info info;
    struct pollfd wait = {.events = POLLIN};
    uint32_t type;
    int quorate;

    if (IS("initialize"))
        return is_quorum ? quorum_model_initialize(&handle, model, (quorum_model_data_t *)&data, &type, NULL) : votequorum_initialize(&handle, &callbacks);
    if (IS("finalize"))
        return is_quorum ? quorum_finalize(handle) : votequorum_finalize(handle);
    if (IS("trackstart"))
        return is_quorum ? quorum_trackstart(handle, flags) : votequorum_trackstart(handle, 0, flags);
    if (IS("trackstop"))
        return is_quorum ? quorum_trackstop(handle) : votequorum_trackstop(handle);
    if (IS("dispatch")) {
        is_quorum ? quorum_fd_get(handle, &wait.fd) : votequorum_fd_get(handle, &wait.fd);
        poll(&wait, 1, -1);
        return is_quorum ? quorum_dispatch(handle, CS_DISPATCH_ALL) : votequorum_dispatch(handle, CS_DISPATCH_ALL);
    }
    if (IS("getquorate")) return quorum_getquorate(handle, &quorate);
    if (IS("getinfo")) return votequorum_getinfo(handle, 0, &info);
    if (IS("setexpected")) return votequorum_setexpected(handle, 3);
    if (IS("setvotes")) return votequorum_setvotes(handle, 1, 1);
    if (IS("qdevice_register")) return votequorum_qdevice_register(handle, "d");
    if (IS("qdevice_unregister")) return votequorum_qdevice_unregister(handle, "d");
    if (IS("qdevice_update")) return votequorum_qdevice_update(handle, "d", "e");
    if (IS("qdevice_poll")) return votequorum_qdevice_poll(handle, "d", 1, (votequorum_ring_id_t){0});
    if (IS("qdevice_master_wins")) return votequorum_qdevice_master_wins(handle, "d", 1);
    abort();
}

int main(int argc, char **argv)
{
    setvbuf(stdout, NULL, _IOLBF, 0);
    for (char **next = argv + 1, *word; (word = *next); next++)
        if (IS("votequorum") || IS("quorum") || IS("quorum1"))
            is_quorum = !IS("votequorum"), model = IS("quorum1");
        else if (IS("sleep"))
            sleep(atoi(*++next));
        else if (IS("flags"))
            flags = atoi(*++next);
        else if (IS("daemon"))
            daemon(1, 1);
        else if (IS("listen"))
            while (call("dispatch") == CS_OK);
        else if (IS("retry"))
            for (next++; call(*next) != CS_OK;);
        else
            printf("%s %s\n", word, cs_strerror(call(word)));
}
"""


def build(directory: Path, *flags: str) -> str:
    (directory / "caller.c").write_text(SOURCE)
    subprocess.run(["gcc", "-w", "-D_GNU_SOURCE", *flags, "caller.c", "-lvotequorum", "-lquorum", "-lcorosync_common", "-o", "caller"],
                   cwd=directory, check=True)
    return str(directory / "caller")


def run(program: str, directory: Path, programs: dict[str, Any], steps: list[Step], *options: str) -> subprocess.CompletedProcess[str]:
    write_scenario(directory, steps, {"nodes": 3}, programs=programs)
    return votesim(program, "run", "--programs", "--trace", "trace", *options, "s.yaml", cwd=directory)


def trace(directory: Path) -> list[dict[str, Any]]:
    return [json.loads(line) for line in (directory / "trace").read_text().splitlines()]


def results(directory: Path, name: str = "app") -> list[str]:
    """The lines of a program, as in "trackstart OK" or "getinfo ACCESS"."""
    return [event["line"].replace("CS_ERR_", "").replace("success", "OK") for event in trace(directory) if event.get("program") == name and "line" in event]
