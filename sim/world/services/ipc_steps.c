#include "sim/world/services/ipc_steps.h"

#include "sim/world/services/services.h"
#include "sim/world/stepping.h"

void ipc_step_run(struct world *world, const struct step *step)
{
	const struct ipc_step *ipc = step->ipc;
	struct incoming input = {
		.kind = ipc->action == IPC_SEND ? IN_REQUEST : IN_CLOSE,
		.node = step->nodes.index[0],
		.connection = ipc->connection,
		.service = (enum corosync_service)ipc->service,
		.data = ipc->request,
		.size = ipc->size,
	};

	participants_input(world, &input); /* an `open` first closes what still has that number */
	if (ipc->action != IPC_OPEN)
		return;
	input.kind = IN_CONNECT;
	participants_input(world, &input);
}

bool world_ipc_is_open(const struct world *world, uint32_t connection)
{
	return participant_own(world, &corosync_services) &&
	       connection_of(world, connection)->phase != CONNECTION_FREE;
}
