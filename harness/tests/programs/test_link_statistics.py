"""A tracker of cmap's statistics learns of the links that a reload adds or removes, as it does from real daemons."""

import pytest

from .machine_runs import compile_c, run

pytestmark = pytest.mark.needs("virtual nodes", "corosync")

TRACKER = r"""
#include <corosync/cmap.h>
#include <stdio.h>
static void changed(cmap_handle_t handle, cmap_track_handle_t track, int32_t event, const char *key, struct cmap_notify_value new,
                    struct cmap_notify_value old, void *data) {
    printf("%s %s %u\n", event == CMAP_TRACK_ADD ? "add" : "delete", key, new.len == 1 ? *(uint8_t *)new.data : *(uint32_t *)new.data);
}
int main(void) {
    cmap_handle_t handle;
    setlinebuf(stdout);
    cmap_initialize_map(&handle, CMAP_MAP_STATS);
    cmap_track_add(handle, "stats.knet.", CMAP_TRACK_ADD | CMAP_TRACK_DELETE | CMAP_TRACK_PREFIX, changed, NULL, &(cmap_track_handle_t){0});
    return cmap_dispatch(handle, CS_DISPATCH_BLOCKING);
}
"""
SIMULATED = ("enabled", "connected", "mtu", "down_count", "up_count")


def test_the_events_of_reloads_are_those_of_real_daemons(program, tmp_path):
    def events(*options):
        reloads = [step for nodes in (4, 4, [1, 2, 3, 5]) for step in ({"reload": {"nodes": nodes}}, {"wait": "5s"})]
        steps = [{"run": "app"}, {"wait": "5s"}, *reloads, {"wait": "1s", "expect": {"exit": {"app": "running"}}}]
        lines = run(program, tmp_path, steps, *options, cluster={"nodes": 3, "links": 2}, programs={"app": {"node": 1, "run": "./tracker"}})
        return [line for line in lines if line.split()[1].rpartition(".")[2] in SIMULATED]

    compile_c(tmp_path, "tracker", TRACKER, "-lcmap")
    simulated = events()
    assert [line.replace("stats.knet.", "").split(".connected")[0] for line in simulated if ".connected" in line] == [
        "add node4.link0", "add node4.link1", "delete node4.link0", "add node5.link0", "delete node4.link1", "add node5.link1"]
    assert simulated == events("--real")
