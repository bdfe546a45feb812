/* Trackers of libvotequorum and of both models of libquorum. They start, stop and reconnect with every combination of flags. */
#include "sim/programs/load/workload_client.h"

#define QUORUM_MODEL_V1 1
#define CONTEXT_BASE 0x7654321000000000u

static struct client_tracker {
	struct client_connection connection;
	bool is_tracking;
} trackers[TRACKER_COUNT];

static uint64_t context; /* of the votequorum tracker */

/* ---- callbacks ---- */

static struct workload_report *tracker_report(enum workload_report_kind kind, enum workload_tracker which)
{
	struct workload_report *report = new_report(kind);

	report->slot = which;
	return report;
}

static struct workload_report *ring_report(enum workload_report_kind kind, enum workload_tracker which,
					   struct library_ring ring, const uint32_t *nodes, uint32_t count)
{
	struct workload_report *report = tracker_report(kind, which);

	report->ring_nodeid = ring.nodeid;
	report->ring_seq = (uint32_t)ring.seq;
	list_nodes(&report->members, nodes, count);
	return report;
}

static void check_context(uint64_t passed)
{
	if (passed != context)
		report_wrong("passes the context of votequorum_trackstart to each callback", "another context");
}

static void on_votequorum_quorum(library_handle, uint64_t passed, uint32_t quorate, uint32_t, struct vq_entry *)
{
	struct workload_report *report;

	check_context(passed);
	report = tracker_report(WORKLOAD_QUORUM, TRACKER_VOTEQUORUM);
	report->flags = quorate;
	send_report(report);
}

static void on_expected_votes(library_handle, uint64_t passed, uint32_t)
{
	check_context(passed);
}

static void on_votequorum_nodelist(library_handle, uint64_t passed, struct library_ring ring, uint32_t count,
				   uint32_t *nodes)
{
	check_context(passed);
	send_report(ring_report(WORKLOAD_NODELIST, TRACKER_VOTEQUORUM, ring, nodes, count));
}

static void on_quorum_v0(library_handle, uint32_t quorate, uint64_t ring_seq, uint32_t count, uint32_t *nodes)
{
	struct workload_report *report =
		ring_report(WORKLOAD_QUORUM, TRACKER_QUORUM_V0, (struct library_ring){0, ring_seq}, nodes, count);

	report->flags = quorate;
	send_report(report);
}

static void on_quorum_v1(library_handle, uint32_t quorate, struct library_ring ring, uint32_t count,
			 const uint32_t *nodes)
{
	struct workload_report *report = ring_report(WORKLOAD_QUORUM, TRACKER_QUORUM_V1, ring, nodes, count);

	report->flags = quorate;
	send_report(report);
}

static void on_nodelist_v1(library_handle, struct library_ring ring, uint32_t count, const uint32_t *nodes,
			   uint32_t joined_count, const uint32_t *joined, uint32_t left_count, const uint32_t *left)
{
	struct workload_report *report = ring_report(WORKLOAD_NODELIST, TRACKER_QUORUM_V1, ring, nodes, count);

	list_nodes(&report->joined, joined, joined_count);
	list_nodes(&report->left, left, left_count);
	send_report(report);
}

/* ---- calls ---- */

static void connect_tracker(enum workload_tracker which)
{
	struct libvotequorum_callbacks callbacks = {on_votequorum_quorum, on_expected_votes, on_votequorum_nodelist};
	struct libquorum_model model = {QUORUM_MODEL_V1, on_quorum_v1, on_nodelist_v1};
	struct libquorum_callbacks old_callbacks = {on_quorum_v0};
	struct client_connection *connection = &trackers[which].connection;
	uint32_t type;

	if (which == TRACKER_VOTEQUORUM) {
		MUST("votequorum_initialize", libvotequorum.initialize(&connection->handle, &callbacks));
		watch_connection(connection, "votequorum_dispatch", libvotequorum.dispatch, libvotequorum.fd_get);
		return;
	}
	if (which == TRACKER_QUORUM_V0)
		MUST("quorum_initialize", libquorum.initialize(&connection->handle, &old_callbacks, &type));
	else
		MUST("quorum_model_initialize",
		     libquorum.model_initialize(&connection->handle, QUORUM_MODEL_V1, &model, &type, NULL));
	watch_connection(connection, "quorum_dispatch", libquorum.dispatch, libquorum.fd_get);
}

/* Each attempt is reported, so that the checker knows when the one that counts was made. */
static int try_trackstart(enum workload_tracker which, unsigned int flags)
{
	struct client_connection *connection = &trackers[which].connection;
	struct workload_report *report;

	dispatch_now(connection);
	report = tracker_report(WORKLOAD_TRACKSTART, which);
	report->flags = flags;
	send_report(report);
	return which == TRACKER_VOTEQUORUM ? libvotequorum.trackstart(connection->handle, context, flags)
					   : libquorum.trackstart(connection->handle, flags);
}

static void start_tracking(enum workload_tracker which)
{
	struct client_tracker *tracker = &trackers[which];
	const unsigned int flags = draw_between(1, TRACKS_CURRENT | TRACKS_CHANGES | TRACKS_CHANGES_ONLY);
	const char *name = which == TRACKER_VOTEQUORUM ? "votequorum_trackstart" : "quorum_trackstart";

	if (which == TRACKER_VOTEQUORUM && !tracker->is_tracking)
		context = CONTEXT_BASE + draw(1000);
	expect_result(RETRY(name, try_trackstart(which, flags)), tracker->is_tracking ? VQ_ERR_EXIST : VQ_OK);
	tracker->is_tracking |= flags != TRACKS_CURRENT;
	dispatch_now(&tracker->connection);
	send_report(tracker_report(WORKLOAD_TRACKED, which));
}

static void stop_tracking(enum workload_tracker which)
{
	struct client_tracker *tracker = &trackers[which];

	if (which == TRACKER_VOTEQUORUM)
		expect_result(RETRY("votequorum_trackstop", libvotequorum.trackstop(tracker->connection.handle)),
			      tracker->is_tracking ? VQ_OK : VQ_ERR_NOT_EXIST);
	else
		MUST("quorum_trackstop", libquorum.trackstop(tracker->connection.handle));
	tracker->is_tracking = false;
	dispatch_now(&tracker->connection);
	send_report(tracker_report(WORKLOAD_UNTRACKED, which));
}

/* Without trackstop: the daemon has to forget the tracker itself. */
static void disconnect_tracker(enum workload_tracker which)
{
	struct client_tracker *tracker = &trackers[which];
	const bool is_votequorum = which == TRACKER_VOTEQUORUM;

	dispatch_now(&tracker->connection);
	send_report(tracker_report(WORKLOAD_UNTRACKED, which));
	tracker->connection.is_open = tracker->is_tracking = false;
	MUST(is_votequorum ? "votequorum_finalize" : "quorum_finalize",
	     (is_votequorum ? libvotequorum.finalize : libquorum.finalize)(tracker->connection.handle));
}

static bool query_quorate(enum workload_tracker which)
{
	struct vq_info info;
	int quorate = 0;

	if (which != TRACKER_VOTEQUORUM) {
		MUST("quorum_getquorate", libquorum.getquorate(trackers[which].connection.handle, &quorate));
		return quorate != 0;
	}
	MUST("votequorum_getinfo", libvotequorum.getinfo(trackers[which].connection.handle, 0, &info));
	if (info.node_id != self.start.nodeid)
		report_wrong("describes the local node when asked for node id 0", "node id %u", info.node_id);
	return (info.flags & VQ_INFO_QUORATE) != 0;
}

void use_tracker(enum workload_tracker which)
{
	uint32_t action = draw(10);

	if (self.is_finishing || (which == TRACKER_QUORUM_V1 && !libquorum.model_initialize))
		return;
	if (!trackers[which].connection.is_open) {
		connect_tracker(which);
		start_tracking(which);
	} else if (action < (trackers[which].is_tracking ? 2 : 8)) {
		start_tracking(which);
	} else if (action == 8) {
		stop_tracking(which);
	} else if (action == 9) {
		disconnect_tracker(which);
	} else {
		(void)query_quorate(which);
	}
}

void audit_trackers(void)
{
	for (enum workload_tracker which = 0; which < TRACKER_COUNT; which++) {
		struct workload_report *report;
		bool is_quorate;

		if (!trackers[which].connection.is_open)
			continue;
		is_quorate = query_quorate(which);
		report = tracker_report(WORKLOAD_QUORATE, which);
		report->flags = is_quorate;
		send_report(report);
	}
}
