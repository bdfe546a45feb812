/* The code under test. It knows nothing of votesim. */
#include "elector.h"

#include <poll.h>
#include <unistd.h>

static const struct cpg_name group = {7, "elector"};

static void elect(struct elector *elector)
{
	elector->leader = elector->is_quorate ? elector->lowest : 0;
}

static void on_quorum(quorum_handle_t handle, uint32_t quorate, uint64_t ring, uint32_t count, uint32_t *nodes)
{
	struct elector *elector;

	(void)ring, (void)count, (void)nodes;
	quorum_context_get(handle, (const void **)&elector);
	elector->is_quorate = quorate;
	elect(elector);
}

static void on_change(cpg_handle_t handle, const struct cpg_name *name, const struct cpg_address *members,
		      size_t count, const struct cpg_address *left, size_t left_count,
		      const struct cpg_address *joined, size_t joined_count)
{
	struct elector *elector;

	(void)name, (void)left, (void)left_count, (void)joined, (void)joined_count;
	cpg_context_get(handle, (void **)&elector);
	elector->lowest = 0;
	for (size_t i = 0; i < count; i++)
		if (!elector->lowest || members[i].nodeid < elector->lowest)
			elector->lowest = members[i].nodeid;
	elector->members = (unsigned int)count;
	elect(elector);
}

static bool join(struct elector *elector, struct pollfd fds[2])
{
	unsigned int nodeid;

	if (quorum_context_set(elector->quorum, elector) != CS_OK ||
	    cpg_context_set(elector->cpg, elector) != CS_OK || quorum_fd_get(elector->quorum, &fds[0].fd) != CS_OK ||
	    cpg_fd_get(elector->cpg, &fds[1].fd) != CS_OK ||
	    quorum_trackstart(elector->quorum, CS_TRACK_CHANGES) != CS_OK ||
	    cpg_local_get(elector->cpg, &nodeid) != CS_OK || cpg_join(elector->cpg, &group) != CS_OK)
		return false;
	elector->nodeid = nodeid;
	elector->connections++;
	return true;
}

/* Returns when a connection breaks, or the service stops. */
static void serve(struct elector *elector)
{
	struct pollfd fds[2] = {{.events = POLLIN}, {.events = POLLIN}};

	if (!join(elector, fds))
		return;
	while (!elector->stops) {
		poll(fds, 2, 1000);
		if (fds[0].revents && quorum_dispatch(elector->quorum, CS_DISPATCH_ALL) != CS_OK)
			return;
		if (fds[1].revents && cpg_dispatch(elector->cpg, CS_DISPATCH_ALL) != CS_OK)
			return;
	}
}

static void connect_and_serve(struct elector *elector)
{
	uint32_t type;

	if (quorum_initialize(&elector->quorum, &(quorum_callbacks_t){on_quorum}, &type) != CS_OK)
		return;
	if (cpg_initialize(&elector->cpg, &(cpg_callbacks_t){.cpg_confchg_fn = on_change}) == CS_OK) {
		serve(elector);
		cpg_finalize(elector->cpg);
	}
	quorum_finalize(elector->quorum);
}

static void *run(void *argument)
{
	struct elector *elector = argument;

	while (!elector->stops) {
		connect_and_serve(elector);
		elector->is_quorate = false;
		elector->leader = elector->members = elector->lowest = 0;
		sleep(1);
	}
	return NULL;
}

int elector_start(struct elector *elector)
{
	*elector = (struct elector){0};
	return pthread_create(&elector->thread, NULL, run, elector);
}

void elector_stop(struct elector *elector)
{
	elector->stops = true;
	pthread_join(elector->thread, NULL);
}
