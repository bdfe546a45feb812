/* A connection to libquorum and libcpg that reconnects, with a queue of messages to send. */
#include <corosync/cpg.h>
#include <corosync/quorum.h>
#include "common.h"

struct message {
	uint64_t type, round, a, b;
};
typedef const struct cpg_address *addresses;

static void on_quorum(void), on_timer(void), on_disconnect(void);
static void on_members(addresses left, size_t left_count, addresses joined, size_t joined_count);
static void on_message(uint32_t from, const struct message *message);

static bool quorate;
static uint32_t members[128], member_count, lowest, node_count, lowest_node, outbox_count;
static int64_t timer;
static struct message outbox[1024];

static void post(struct message message)
{
	if (outbox_count == 1024)
		exit(1);
	outbox[outbox_count++] = message;
}

static int index_of(uint32_t id)
{
	for (uint32_t i = 0; i < member_count; i++)
		if (members[i] == id)
			return i;
	return -1;
}

static uint64_t new_round(void)
{
	static uint32_t count;
	if (!count)
		count = now_ms() * 16;
	return (uint64_t)me << 32 | ++count;
}

static void quorum_changed(quorum_handle_t h, uint32_t is, uint64_t ring, uint32_t count, uint32_t *ids)
{
	node_count = count;
	lowest_node = count ? ids[0] : 0;
	quorate = is;
	on_quorum();
}

static int by_id(const void *a, const void *b)
{
	return (*(uint32_t *)a > *(uint32_t *)b) - (*(uint32_t *)a < *(uint32_t *)b);
}

static void group_changed(cpg_handle_t h, const struct cpg_name *g, addresses all, size_t count, addresses left,
			  size_t left_count, addresses joined, size_t joined_count)
{
#ifdef DELTAS_ONLY
	for (size_t i = 0; i < left_count; i++) {
		int at = index_of(left[i].nodeid);
		if (at >= 0)
			members[at] = members[--member_count];
	}
	for (size_t i = 0; i < joined_count; i++)
		if (index_of(joined[i].nodeid) < 0)
			members[member_count++] = joined[i].nodeid;
#else
	member_count = 0;
	for (size_t i = 0; i < count; i++)
		if (index_of(all[i].nodeid) < 0)
			members[member_count++] = all[i].nodeid;
#endif
	qsort(members, member_count, sizeof *members, by_id);
	lowest = member_count ? members[0] : 0;
	on_members(left, left_count, joined, joined_count);
}

static void delivered(cpg_handle_t h, const struct cpg_name *g, uint32_t from, uint32_t pid, void *data, size_t size)
{
	struct message message;
	if (size == sizeof message && index_of(from) >= 0)
		on_message(from, memcpy(&message, data, size));
}

static bool is_fatal(cs_error_t error)
{
	return error != CS_OK && error != CS_ERR_TRY_AGAIN;
}

static void serve(quorum_handle_t quorum, cpg_handle_t cpg)
{
	struct pollfd fds[2] = {{.events = POLLIN}, {.events = POLLIN}};

	if (cpg_local_get(cpg, &me) != CS_OK || quorum_trackstart(quorum, CS_TRACK_CHANGES) != CS_OK)
		return;
	if (cpg_join(cpg, &(struct cpg_name){3, "app"}) != CS_OK)
		return;
	quorum_fd_get(quorum, &fds[0].fd);
	cpg_fd_get(cpg, &fds[1].fd);
	for (;;) {
		poll(fds, 2, outbox_count ? 100 : ms_until(timer));
		if ((fds[0].revents && is_fatal(quorum_dispatch(quorum, CS_DISPATCH_ALL))) ||
		    (fds[1].revents && is_fatal(cpg_dispatch(cpg, CS_DISPATCH_ALL))))
			return;
		if (ms_until(timer) == 0) {
			timer = 0;
			on_timer();
		}
		while (outbox_count) {
			cs_error_t error =
				cpg_mcast_joined(cpg, CPG_TYPE_AGREED, &(struct iovec){outbox, sizeof *outbox}, 1);
			if (is_fatal(error))
				return;
#ifndef NO_RESEND
			if (error != CS_OK)
				break;
#endif
			memmove(outbox, outbox + 1, --outbox_count * sizeof *outbox);
		}
	}
}

static void run_group(void)
{
	for (;; sleep(1)) {
		quorum_handle_t quorum;
		cpg_handle_t cpg;

		if (quorum_initialize(&quorum, &(quorum_callbacks_t){quorum_changed}, &(uint32_t){0}) != CS_OK)
			continue;
		if (cpg_initialize(&cpg, &(cpg_callbacks_t){delivered, group_changed}) == CS_OK) {
			serve(quorum, cpg);
			quorate = member_count = lowest = outbox_count = 0;
			on_disconnect();
#ifdef OK_EXITS
			exit(1);
#endif
			cpg_finalize(cpg);
		}
		quorum_finalize(quorum);
	}
}
