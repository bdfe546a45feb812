#include "sim/machine/syscalls/corosync_socket.h"

#include <poll.h>

#include "sim/machine/syscalls/descriptors.h"
#include "sim/machine/syscalls/sockets.h"

/* A real client waits for its daemon after about as many requests. Flow control can then stop a flood. */
#define REQUESTS_PER_PAUSE 256u
#define PAUSE_NS 50000u /* below the usual latency, so that the cluster does not settle within a burst */

static bool leads_to_simulator(long fd)
{
	uint32_t peer;

	return shared->corosync.server_pid && socket_peer(fd, &peer) &&
	       peer == (shared->is_unisolated ? shared->corosync.server_pid : 0); /* 0: outside the pid namespace */
}

void corosync_socket_after_send(long fd)
{
	if (leads_to_simulator(fd) && ++shared->corosync.unread_requests % REQUESTS_PER_PAUSE == 0)
		yield_turn(after_ns(PAUSE_NS), WAIT_TIME, "for corosync");
}

void corosync_socket_after_receive(long fd)
{
	if (shared->corosync.has_backlog && !is_ready(fd, POLLIN) && leads_to_simulator(fd))
		await_scheduler(&shared->corosync.is_pending);
}

bool corosync_socket_drain(long fd)
{
	if (!leads_to_simulator(fd))
		return false;
	await_scheduler(&shared->corosync.is_pending);
	return true;
}
