#include "sim/programs/corosync/program_tap.h"

#include "sim/machine/syscalls/shared_state.h"
#include "sim/machine/turns.h"
#include "sim/scenario/program_faults.h"
#include "sim/world/services/wire.h"

void program_tap_open(struct engine *engine, const struct scenario *scenario)
{
	struct shared_ipc_tap *tap = &turns_shared_state(engine)->ipc_tap;

	for (uint32_t i = 0; i < scenario->program_count && i < SHARED_CLIENTS; i++)
		if (program_is_tapped(scenario, i))
			tap->is_used = tap->is_tapped[i] = 1;
}

static void emit_reports(struct shared_ipc_tap *tap, bool of_waiting, tap_input_handler *emit, void *ctx)
{
	for (uint32_t i = 0; i < tap->count && i < IPC_TAP_REPORTS; i++) {
		struct ipc_report *report = &tap->reports[i];

		if (tapped_action_waits(report->action) != of_waiting)
			continue;
		wire_clear_padding(report->bytes, report->size);
		emit(ctx, &(struct incoming){.kind = IN_TAPPED,
					     .node = report->node,
					     .program = report->connection.program,
					     .connection = report->connection.serial,
					     .service = report->connection.service,
					     .tapped_action = report->action,
					     .data = report->bytes,
					     .size = report->size});
	}
}

void program_tap_collect_past(struct engine *engine, tap_input_handler *emit, void *ctx)
{
	emit_reports(&turns_shared_state(engine)->ipc_tap, false, emit, ctx);
}

bool program_tap_collect_waiting(struct engine *engine, tap_input_handler *emit, void *ctx)
{
	struct shared_ipc_tap *tap = &turns_shared_state(engine)->ipc_tap;
	const bool was_full = tap->count >= IPC_TAP_REPORTS;

	emit_reports(tap, true, emit, ctx);
	tap->count = 0;
	for (uint32_t node = 0; was_full && node < SHARED_NODES; node++)
		engine_wake_node(engine, node);
	return was_full;
}

void program_tap_release(struct engine *engine, const struct outgoing *release)
{
	struct shared *shared = turns_shared_state(engine);

	for (uint32_t i = 0; i < shared->slots_used; i++)
		if (shared->tapped_threads[i].held_serial == release->connection) {
			shared->tapped_threads[i].held_serial = 0;
			engine->ops->wake_client(engine, release->node, (pid_t)shared->threads[i].host_pid);
		}
}
