/*
 * Serves while libquorum and libcpg have reported the same ring. With an argument, it compares them only in the quorum
 * callback once it has served, which works as long as it reads each event before the next one comes.
 */
#include <corosync/cpg.h>
#include <corosync/quorum.h>
#include <poll.h>
#include <stdbool.h>
#include <stdio.h>

static uint64_t group_ring, quorum_ring;
static bool is_quorate, is_serving, has_served, depends_on_order;

static void decide(void)
{
	const bool wanted = is_quorate && group_ring == quorum_ring;

	if (wanted != is_serving)
		puts(wanted ? "serving" : "standby");
	is_serving = wanted;
	has_served |= wanted;
}

static void on_ring(cpg_handle_t handle, struct cpg_ring_id ring, uint32_t count, const uint32_t *members)
{
	group_ring = ring.seq;
	if (!depends_on_order || !has_served)
		decide();
}

static void on_quorum(quorum_handle_t handle, uint32_t quorate, uint64_t ring, uint32_t count, uint32_t *members)
{
	is_quorate = quorate;
	quorum_ring = ring;
	decide();
}

int main(int argc, char **argv)
{
	cpg_model_v1_data_t model = {CPG_MODEL_V1, NULL, NULL, on_ring, CPG_MODEL_V1_DELIVER_INITIAL_TOTEM_CONF};
	struct pollfd fds[2] = {{.events = POLLIN}, {.events = POLLIN}};
	quorum_handle_t quorum;
	cpg_handle_t group;
	uint32_t type;

	depends_on_order = argc > 1;
	setlinebuf(stdout);
	if (quorum_initialize(&quorum, &(quorum_callbacks_t){on_quorum}, &type) != CS_OK ||
	    quorum_trackstart(quorum, CS_TRACK_CHANGES) != CS_OK ||
	    cpg_model_initialize(&group, CPG_MODEL_V1, (void *)&model, NULL) != CS_OK ||
	    cpg_join(group, &(struct cpg_name){5, "pairs"}) != CS_OK)
		return 1;
	quorum_fd_get(quorum, &fds[0].fd);
	cpg_fd_get(group, &fds[1].fd);
	while (poll(fds, 2, -1) > 0)
		if ((fds[0].revents && quorum_dispatch(quorum, CS_DISPATCH_ALL) != CS_OK) ||
		    (fds[1].revents && cpg_dispatch(group, CS_DISPATCH_ALL) != CS_OK))
			break;
	return 1;
}
