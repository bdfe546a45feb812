/* The calls of libcfg that must change nothing in the cluster: queries, and requests that have to be refused. */
#include <pthread.h>
#include <stdlib.h>
#include <string.h>

#include "sim/programs/load/workload_client.h"

#define NODE_STATUS_V1 1
#define SHUTDOWN_REQUEST 0
#define SHUTDOWN_NO 0
#define SHUTDOWN_YES 1
#define SHUTDOWN_TIMEOUT_MS 10u
#define REPLY_RETRY_NS (20 * MILLISECOND_NS)

static struct client_connection connection;
static bool is_tracking;
static bool has_replied;   /* to a shutdown, on `connection` */
static bool is_requesting; /* a shutdown, which its objector has to veto */
/* A late consent of the objector must not reach the daemon during such a request. */
static pthread_mutex_t request_lock = PTHREAD_MUTEX_INITIALIZER;

static void reply_to_shutdown(library_handle handle, int answer)
{
	while (libcfg.replyto_shutdown(handle, answer) == VQ_ERR_TRY_AGAIN)
		sleep_for(REPLY_RETRY_NS);
}

/* A step or a program may ask the daemon to shut down, which then asks its trackers. */
static void on_shutdown(library_handle handle, int)
{
	has_replied = true;
	reply_to_shutdown(handle, SHUTDOWN_YES);
}

static void query_nodeid(void)
{
	unsigned int nodeid = 0;

	MUST("corosync_cfg_local_get", libcfg.local_get(connection.handle, &nodeid));
	if (nodeid != self.start.nodeid)
		report_wrong("returns the id of the local node", "%u", nodeid);
}

/* The local node, or one that may or may not exist. */
static uint32_t draw_nodeid(void)
{
	return chance(40) ? self.start.nodeid : draw_between(1, self.start.node_count + 1);
}

/* A reload can remove any node from the nodelist, so these two calls may fail for any. */
static bool has_found_node(int error)
{
	if (error == VQ_ERR_NOT_EXIST || error == VQ_ERR_FAILED_OPERATION)
		return false;
	expect_result(error, VQ_OK);
	return true;
}

static void query_addresses(void)
{
	struct libcfg_address addresses[LIBCFG_LINKS];
	const uint32_t nodeid = draw_nodeid();
	int count = 0;

	if (has_found_node(
		    RETRY("corosync_cfg_get_node_addrs",
			  libcfg.get_node_addrs(connection.handle, nodeid, LIBCFG_LINKS, &count, addresses))) &&
	    (count < 0 || count > LIBCFG_LINKS))
		report_wrong("returns at most one address for each link", "%d addresses", count);
}

static void query_node_status(void)
{
	static struct libcfg_node_status status;
	const uint32_t nodeid = draw_nodeid();

	if (has_found_node(RETRY("corosync_cfg_node_status_get",
				 libcfg.node_status_get(connection.handle, nodeid, NODE_STATUS_V1, &status))) &&
	    status.nodeid && status.nodeid != nodeid)
		report_wrong("describes the node that was asked for", "node id %u instead of %u", status.nodeid,
			     nodeid);
}

static void query_ring_status(void)
{
	char **names = NULL, **statuses = NULL;
	unsigned int count = 0;

	MUST("corosync_cfg_ring_status_get", libcfg.ring_status_get(connection.handle, &names, &statuses, &count));
	for (unsigned int i = 0; i < count; i++) {
		free(names[i]);
		free(statuses[i]);
	}
	free((void *)names);
	free((void *)statuses);
}

static void toggle_tracking(void)
{
	if (is_tracking)
		MUST("corosync_cfg_trackstop", libcfg.trackstop(connection.handle));
	else
		MUST("corosync_cfg_trackstart", libcfg.trackstart(connection.handle, 0));
	is_tracking = !is_tracking;
}

/* ---- requests that must stop no daemon ---- */

/* Older versions send the request to the ring instead of refusing it. */
static void kill_unknown_node(void)
{
	int error = RETRY("corosync_cfg_kill_node",
			  libcfg.kill_node(connection.handle, self.start.unused_nodeid, "votesim"));

	if (error != VQ_OK)
		expect_result(error, VQ_ERR_NOT_EXIST);
}

/* It also objects to a forced shutdown, which the daemon has to carry out nevertheless. */
static void veto(library_handle handle, int flags)
{
	pthread_mutex_lock(&request_lock);
	reply_to_shutdown(handle, is_requesting || flags != SHUTDOWN_REQUEST ? SHUTDOWN_NO : SHUTDOWN_YES);
	pthread_mutex_unlock(&request_lock);
}

static void *dispatch_vetoes(void *handle)
{
	(void)libcfg.dispatch(*(const library_handle *)handle, CS_DISPATCH_BLOCKING);
	return NULL;
}

/* The request blocks until all trackers have answered, so the one that objects needs a thread. False: there is none. */
static bool start_objector(void)
{
	static const struct libcfg_callbacks callbacks = {veto};
	static library_handle handle;
	static bool is_started;
	pthread_t thread;

	if (is_started)
		return true;
	MUST("corosync_cfg_initialize", libcfg.initialize(&handle, &callbacks));
	MUST("corosync_cfg_trackstart", libcfg.trackstart(handle, 0));
	is_started = pthread_create(&thread, NULL, dispatch_vetoes, &handle) == 0;
	return is_started;
}

static void set_requesting(bool value)
{
	pthread_mutex_lock(&request_lock);
	is_requesting = value;
	pthread_mutex_unlock(&request_lock);
}

static void request_refused_shutdown(void)
{
	set_requesting(true);
	expect_result(RETRY("corosync_cfg_try_shutdown", libcfg.try_shutdown(connection.handle, SHUTDOWN_REQUEST)),
		      VQ_ERR_BUSY);
	set_requesting(false);
}

/* A tracker that does not answer in time counts as one that objects. */
static void request_unanswered_shutdown(void)
{
	static const struct libcfg_callbacks callbacks = {veto};
	library_handle silent;

	set_shutdown_timeout(
		SHUTDOWN_TIMEOUT_MS); /* first, so that the tracker never holds up a step's shutdown for long */
	MUST("corosync_cfg_initialize", libcfg.initialize(&silent, &callbacks));
	MUST("corosync_cfg_trackstart", libcfg.trackstart(silent, 0));
	request_refused_shutdown();
	MUST("corosync_cfg_finalize", libcfg.finalize(silent));
	set_shutdown_timeout(0);
}

static void make_cfg_call(void)
{
	const uint32_t action = draw(9);

	if (action == 0)
		query_addresses();
	else if (action == 1 && libcfg.node_status_get)
		query_node_status();
	else if (action == 2 && libcfg.ring_status_get)
		query_ring_status();
	else if (action == 3 && libcfg.trackstart && libcfg.trackstop)
		toggle_tracking();
	else if (action == 4 && libcfg.trackstart && self.start.is_alone && start_objector())
		request_refused_shutdown();
	else if (action == 5)
		kill_unknown_node();
	else if (action == 6 && libcfg.reopen_log_files)
		MUST("corosync_cfg_reopen_log_files", libcfg.reopen_log_files(connection.handle));
	else if (action == 7 && libcfg.trackstart && self.start.is_alone)
		request_unanswered_shutdown();
	else
		query_nodeid();
}

void use_cfg(void)
{
	static const struct libcfg_callbacks callbacks = {on_shutdown};

	if (!connection.is_open) {
		MUST("corosync_cfg_initialize", libcfg.initialize(&connection.handle, &callbacks));
		watch_connection(&connection, "corosync_cfg_dispatch", libcfg.dispatch, libcfg.fd_get);
		is_tracking = has_replied = false;
	}
	for (uint32_t calls = draw_between(1, 4); calls > 0; calls--)
		make_cfg_call();
	if (!chance(8))
		return;
	if (is_tracking && has_replied) /* a known defect: finalize would leave a tracker that never answers */
		toggle_tracking();
	connection.is_open = false;
	MUST("corosync_cfg_finalize", libcfg.finalize(connection.handle));
}
