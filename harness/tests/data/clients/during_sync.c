/* Makes each request of libcpg and libcfg in a process of its own, ten seconds after its start, and prints the results. */
#include <corosync/cfg.h>
#include <corosync/cmap.h>
#include <corosync/cpg.h>
#include <corosync/quorum.h>
#include <corosync/votequorum.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

static cpg_handle_t cpg;
static corosync_cfg_handle_t cfg;
static cmap_handle_t cmap;
static quorum_handle_t quorum;
static votequorum_handle_t votes;
static struct cpg_name group = {3, "app"};
static int connects_first;
static time_t called;

static int prepare(const char *function)
{
	if (fork())
		return 0;
	sleep(connects_first ? 0 : 10);
	if (strstr(function, "cpg_"))
		cpg_initialize(&cpg, &(cpg_callbacks_t){0});
	else if (strstr(function, "cfg_"))
		corosync_cfg_initialize(&cfg, NULL);
	else if (strstr(function, "cmap_"))
		cmap_initialize(&cmap);
	else if (strstr(function, "votequorum_"))
		votequorum_initialize(&votes, NULL);
	else
		quorum_initialize(&quorum, NULL, &(uint32_t){0});
	sleep(connects_first ? 10 : 0);
	called = time(NULL);
	return 1;
}

static void finish(const char *function, cs_error_t result)
{
	printf("result: %s %d %s\n", function, result, time(NULL) - called > 2 ? "late" : "at once");
	exit(0);
}

#define TRY(function, ...) (prepare(#function) ? finish(#function, function(__VA_ARGS__)) : (void)0)
#define cpg_mcast_fragments cpg_mcast_joined

static cs_error_t cpg_zcb_send(cpg_handle_t handle)
{
	void *buffer;
	const cs_error_t result = cpg_zcb_alloc(handle, 8, &buffer);

	return result == CS_OK ? cpg_zcb_mcast_joined(handle, CPG_TYPE_AGREED, buffer, 8) : result;
}

int main(int count, char **arguments)
{
	static char space[3 << 20];
	void *out = space;

	connects_first = count > 1 && strcmp(arguments[1], "old") == 0;
	TRY(cpg_join, cpg, &group);
	TRY(cpg_leave, cpg, &group);
	TRY(cpg_mcast_joined, cpg, CPG_TYPE_AGREED, &(struct iovec){space, 4}, 1);
	TRY(cpg_mcast_fragments, cpg, CPG_TYPE_AGREED, &(struct iovec){space, sizeof space}, 1);
	TRY(cpg_membership_get, cpg, &group, out, &(int){64});
	TRY(cpg_local_get, cpg, out);
	TRY(cpg_iteration_initialize, cpg, CPG_ITERATION_ALL, NULL, out);
	TRY(cpg_zcb_alloc, cpg, 8, out);
	TRY(cpg_zcb_send, cpg);
	TRY(cpg_finalize, cpg);
	TRY(corosync_cfg_ring_status_get, cfg, out, &(char **){0}, &(unsigned){0});
	TRY(corosync_cfg_node_status_get, cfg, 1, CFG_NODE_STATUS_V1, out);
	TRY(corosync_cfg_kill_node, cfg, 9, "test");
	TRY(corosync_cfg_replyto_shutdown, cfg, COROSYNC_CFG_SHUTDOWN_FLAG_NO);
	TRY(corosync_cfg_get_node_addrs, cfg, 1, 8, &(int){0}, out);
	TRY(corosync_cfg_local_get, cfg, out);
	TRY(corosync_cfg_reload_config, cfg);
	TRY(corosync_cfg_reopen_log_files, cfg);
	TRY(corosync_cfg_trackstart, cfg, 0);
	TRY(corosync_cfg_trackstop, cfg);
	TRY(cmap_set_uint32, cmap, "test.key", 1);
	TRY(cmap_get_uint32, cmap, "totem.version", out);
	TRY(quorum_getquorate, quorum, out);
	TRY(quorum_trackstart, quorum, CS_TRACK_CHANGES);
	TRY(votequorum_getinfo, votes, 0, out);
	TRY(votequorum_trackstart, votes, 0, CS_TRACK_CHANGES);
	TRY(votequorum_setvotes, votes, 1, 1);
	sleep(1);
	TRY(corosync_cfg_try_shutdown, cfg, COROSYNC_CFG_SHUTDOWN_FLAG_REQUEST);
	while (wait(NULL) > 0)
		continue;
	return 0;
}
