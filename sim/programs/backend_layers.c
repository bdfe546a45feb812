/* Connects the backend to the simulated corosync, the real corosync and Pacemaker: one struct layer_ops for each. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/machine/node/kernel_files.h"
#include "sim/machine/syscalls/shared_state.h"
#include "sim/machine/turns.h"
#include "sim/programs/backend_private.h"
#include "sim/programs/corosync/ipc_names.h"
#include "sim/programs/corosync/daemon_packets.h"
#include "sim/programs/corosync/daemons.h"
#include "sim/programs/corosync/ipc.h"
#include "sim/programs/corosync/placeholder.h"
#include "sim/programs/corosync/program_tap.h"
#include "sim/programs/pacemaker/pacemaker.h"
#include "sim/world/real/tapped_call.h"

static bool runs_programs(const struct backend *backend, uint32_t node)
{
	for (uint32_t i = 0; i < backend->scenario->program_count; i++)
		if (backend->programs[i].node == node)
			return true;
	return backend->scenario->pacemaker != NULL;
}

static bool require_isolation(const char *who, char *why, size_t why_size)
{
	return !nodes_isolation_warning() ||
	       fail_with(why, why_size, "%s requires isolated nodes: %s", who, nodes_isolation_warning());
}

/* ---- the simulated corosync: it runs in the world, and only its IPC sockets are on the nodes ---- */

struct queued_output {
	struct queued_output *next;
	struct outgoing outgoing;
	char data[];
};

/* True: a client has new events to read. */
static bool flush_events(struct backend *backend)
{
	const bool has_sent = ipc_flush(backend->ipc);

	if (backend->engine->intercepts_calls)
		turns_shared_state(backend->engine)->corosync.has_backlog = ipc_has_backlog(backend->ipc);
	return has_sent;
}

/* A client's socket is full or empty. It is refilled before the client can block on it, so nobody needs waking. */
static void serve_within_turn(void *ctx)
{
	struct backend *backend = ctx;

	ipc_drain_sockets(backend->ipc);
	(void)flush_events(backend);
}

/* Without libqb, programs still run, but cannot reach corosync. */
static bool open_simulated(struct backend *backend, char *, size_t)
{
	backend->ipc = ipc_create(backend->ipc_error, sizeof backend->ipc_error);
	if (!nodes_isolation_warning()) /* in the host's /dev/shm, the names must differ between runs */
		ipc_names_install(backend->plan.seed);
	if (backend->ipc && backend->engine->intercepts_calls)
		turns_attach_corosync(backend->engine, serve_within_turn, backend);
	backend_open_confs(backend);
	backend->placeholders = placeholders_open(backend->engine, backend->machines, backend->scenario->node_count);
	return true;
}

static void close_simulated(struct backend *backend)
{
	ipc_destroy(backend->ipc);
	backend_close_confs(backend);
	free(backend->placeholders);
	for (struct queued_output *output; (output = backend->outputs); free(output))
		backend->outputs = output->next;
}

static void simulated_node_event(struct backend *backend, enum node_news event, uint32_t node)
{
	const struct machine *machine = &backend->machines[node];
	char why[BACKEND_ERROR_SIZE] = "", prefix[64];

	if (event == NODE_LOSES_POWER)
		backend_lose_power(backend, node);
	if (event == NODE_STOPS)
		placeholder_note_stop(backend->placeholders, node);
	if (event == NODE_DIES)
		placeholder_remove(backend->placeholders, node);
	if (event != NODE_BOOTS || !runs_programs(backend, node) || !backend_boot(backend, node))
		return;
	if (!backend->ipc || node >= backend->cluster->node_count)
		return;
	backend_report_first_uidgid(backend, node);
	placeholder_add(backend->placeholders, node);
	machine_network_enter(machine);
	if (!ipc_open(backend->ipc, node, machine_socket_prefix(machine, prefix, sizeof prefix), why, sizeof why))
		backend_fail(backend, LOST_ERROR, why);
	machine_network_leave();
}

static void simulated_node_killed(struct backend *backend, uint32_t node)
{
	placeholder_remove(backend->placeholders, node);
}

static void refuse_signals(struct backend *backend)
{
	for (uint32_t node = 0; node < backend->cluster->node_count; node++) {
		if (!placeholder_was_signalled(backend->placeholders, node))
			continue;
		placeholder_remove(backend->placeholders, node);
		backend_fail(backend, LOST_ERROR,
			     "a program has sent a signal to the simulated corosync: use the step 'stop', 'kill' or "
			     "'pause', or run the scenario with --real");
	}
}

static void disconnect_simulated(struct backend *backend, uint32_t node)
{
	if (backend->ipc && runs_programs(backend, node))
		ipc_close(backend->ipc, node);
}

static bool queue_output(struct backend *backend, const struct outgoing *outgoing)
{
	enum outgoing_kind kind = outgoing->kind;
	struct queued_output *output;

	if (!backend->ipc || (kind != OUT_ACCEPT && kind != OUT_REPLY && kind != OUT_EVENT && kind != OUT_HOLD &&
			      kind != OUT_DROP && kind != OUT_THROTTLE))
		return false;
	output = allocate(1, sizeof *output + outgoing->size);
	output->outgoing = *outgoing;
	if (outgoing->size)
		memcpy(output->data, outgoing->data, outgoing->size);
	output->outgoing.data = output->data;
	*(backend->outputs ? &backend->last_output->next : &backend->outputs) = output;
	backend->last_output = output;
	return true;
}

/* Delivers the outputs for one node: the same node as last time if it has any, otherwise the one with the oldest. */
static bool deliver_to_one_node(struct backend *backend)
{
	struct queued_output *output = backend->outputs;
	uint32_t node;

	if (!output)
		return false;
	while (output && output->outgoing.node != backend->output_node)
		output = output->next;
	node = backend->output_node = (output ? output : backend->outputs)->outgoing.node;
	if (!backend->engine->intercepts_calls)
		proc_set_time(engine_now_ns(backend->engine));
	for (struct queued_output **link = &backend->outputs; (output = *link);) {
		if (output->outgoing.node != node) {
			backend->last_output = output;
			link = &output->next;
			continue;
		}
		*link = output->next;
		backend->engine->ops->wake_client(backend->engine, node,
						  ipc_client_pid(backend->ipc, &output->outgoing));
		ipc_send(backend->ipc, &output->outgoing);
		free(output);
	}
	(void)flush_events(backend);
	return true;
}

static void identify_program(struct backend *backend, struct incoming *connect)
{
	const struct outgoing accept = {.kind = OUT_ACCEPT, .connection = connect->connection};
	const pid_t pid = ipc_client_pid(backend->ipc, &accept);
	const uint32_t program = backend_program_of(backend, pid);

	if (program == BACKEND_NO_PROGRAM)
		return;
	connect->is_of_program = 1 + processes_number_of(&backend->programs[program], (uint32_t)pid);
	connect->program = program;
	if (connect->service == SERVICE_CMAP || connect->service == SERVICE_CFG)
		return;
	ipc_report_reads(backend->ipc, connect->connection);
}

static void collect_reads(struct backend *backend)
{
	struct incoming incoming;

	while (backend->ipc && ipc_next_read(backend->ipc, &incoming))
		backend_emit(backend, &incoming);
}

static bool collect_simulated(struct backend *backend, bool has_activity)
{
	/* Without turns, a client can send as fast as its requests are read. */
	const size_t bytes_max = backend->engine->intercepts_calls ? SIZE_MAX : 1u << 20;
	struct incoming incoming;
	bool found = false;

	if (backend->is_drained)
		return false;
	if (has_activity)
		refuse_signals(backend);
	backend->may_have_edits = true;
	if (!backend->ipc)
		return false;
	if (backend->engine->intercepts_calls)
		turns_shared_state(backend->engine)->corosync.unread_requests = 0;
	else
		found = flush_events(backend); /* the kernel wakes the clients */
	for (size_t bytes = 0; bytes < bytes_max && ipc_next(backend->ipc, &incoming); found = true) {
		if (incoming.kind == IN_CONNECT)
			identify_program(backend, &incoming);
		backend_emit(backend, &incoming);
		bytes += incoming.size;
	}
	return found;
}

const struct layer_ops simulated_corosync_layer = {
	.open = open_simulated,
	.close = close_simulated,
	.node_event = simulated_node_event,
	.node_killed = simulated_node_killed,
	.disconnect = disconnect_simulated,
	.send = queue_output,
	.deliver = deliver_to_one_node,
	.collect_reads = collect_reads,
	.collect = collect_simulated,
};

/* ---- the real corosync (--real) ---- */

static void kill_daemon(void *ctx, uint32_t node)
{
	struct backend *backend = ctx;

	daemons_kill(backend->daemons, node);
	backend->must_collect = true;
}

static bool open_real(struct backend *backend, char *why, size_t why_size)
{
	struct daemon_watch watch;

	if (!require_isolation("the real corosync", why, why_size))
		return false;
	if (!backend->engine->intercepts_calls) /* the host lacks it: take_options() has refused --time running */
		return fail_with(why, why_size, "the real corosync requires system call interception: %s",
				 turns_unavailable());
	backend->daemons = daemons_open(&(struct daemons_plan){.scenario = backend->cluster,
							       .machines = backend->machines,
							       .engine = backend->engine,
							       .directory = backend->plan.directory,
							       .on_input = backend_emit,
							       .network = backend->network,
							       .ctx = backend},
					why, why_size);
	if (!backend->daemons)
		return false;
	program_tap_open(backend->engine, backend->cluster);
	watch = daemon_packets_watch(daemons_packets(backend->daemons));
	watch.kill = kill_daemon;
	watch.faults_left = backend->plan.packet_faults_max;
	network_watch_daemons(backend->network, &watch);
	return true;
}

static void close_real(struct backend *backend)
{
	daemons_close(backend->daemons);
}

/* If only the daemon and its clients run on a node, daemons.c kills them itself, and the machine stays booted. */
static void real_node_event(struct backend *backend, enum node_news event, uint32_t node)
{
	if (event == NODE_BOOTS) {
		backend_boot(backend, node);
		network_kill_after(backend->network, node, 0, false);
	}
	if (node < backend->cluster->node_count)
		daemons_node_event(backend->daemons, event, node);
	if (event == NODE_LOSES_POWER && (runs_programs(backend, node) || scenario_is_served(backend->scenario)))
		backend_lose_power(backend, node);
	else if (event == NODE_LOSES_POWER)
		network_silence(backend->network, node);
}

static void real_node_killed(struct backend *backend, uint32_t node)
{
	daemons_power_off(backend->daemons, node);
}

static void real_step_begins(struct backend *backend, const struct step *step)
{
	daemons_step_begins(backend->daemons, step);
	network_step_begins(backend->network, step);
	for (uint32_t i = 0; i < step->nodes.count && step->packet; i++)
		network_kill_after(backend->network, step->nodes.index[i], step->packet, step->from_new_ring);
}

static bool send_to_real(struct backend *backend, const struct outgoing *outgoing)
{
	const struct real_command *command = outgoing->data;

	if (outgoing->kind == OUT_RELEASE)
		program_tap_release(backend->engine, outgoing);
	if (outgoing->kind != OUT_COMMAND)
		return false;
	if (outgoing->client == CLIENT_MONITOR && command->kind == REAL_CMD_AWAIT_DELIVERY)
		daemon_packets_await_delivery(daemons_packets(backend->daemons), command);
	else if (backend_boot(backend, outgoing->node)) /* a client may start before its daemon */
		daemons_send(backend->daemons, outgoing);
	return true;
}

static void collect_tapped(struct backend *backend)
{
	program_tap_collect_past(backend->engine, backend_emit, backend);
}

static void emit_with_process(void *ctx, const struct incoming *input)
{
	struct backend *backend = ctx;
	struct incoming named = *input;
	uint32_t process;

	if (input->tapped_action == TAPPED_CONNECTS) {
		memcpy(&process, input->data, sizeof process);
		process = processes_number_of(&backend->programs[input->program], process);
		named.data = &process;
	}
	backend_emit(backend, &named);
}

static bool collect_real(struct backend *backend, bool has_activity)
{
	const bool has_woken = program_tap_collect_waiting(backend->engine, emit_with_process, backend);

	if ((has_activity && daemons_collect(backend->daemons)) || daemons_check_spins(backend->daemons) || has_woken)
		return true;
	/* Any other input may make the world withdraw its request. */
	return backend->first_input || daemon_packets_check_delivery(daemons_packets(backend->daemons));
}

static uint64_t next_real_ns(const struct backend *backend)
{
	return daemons_next_ns(backend->daemons);
}

const struct layer_ops real_corosync_layer = {
	.has_processes = true,
	.open = open_real,
	.close = close_real,
	.node_event = real_node_event,
	.node_killed = real_node_killed,
	.step_begins = real_step_begins,
	.send = send_to_real,
	.collect_reads = collect_tapped,
	.collect = collect_real,
	.next_ns = next_real_ns,
};

/* ---- Pacemaker ---- */

static bool open_pacemaker(struct backend *backend, char *why, size_t why_size)
{
	if (!require_isolation("Pacemaker", why, why_size))
		return false;
	backend->pacemaker = pacemaker_open(&(struct pacemaker_plan){.scenario = backend->cluster,
								     .directory = backend->plan.directory,
								     .no_aslr = backend->plan.time == TIME_MODE_STILL,
								     .emit = backend_emit,
								     .ctx = backend},
					    why, why_size);
	backend->mount = pacemaker_mount;
	return backend->pacemaker != NULL;
}

static void close_pacemaker(struct backend *backend)
{
	pacemaker_close(backend->pacemaker);
}

static void reap_pacemaker(struct backend *backend, uint32_t node)
{
	pacemaker_node_killed(backend->pacemaker, node);
}

static void observe_for_pacemaker(struct backend *backend, const struct world_view *view,
				  const struct observation *observation)
{
	pacemaker_observe(backend->pacemaker, view, observation);
}

static bool send_to_pacemaker(struct backend *backend, const struct outgoing *outgoing)
{
	uint32_t node = outgoing->node;
	char why[BACKEND_ERROR_SIZE];

	if (outgoing->kind == OUT_START && outgoing->program == BACKEND_NO_PROGRAM) {
		why[0] = '\0';
		if (!pacemaker_start(backend->pacemaker, node, &backend->machines[node], why, sizeof why))
			backend_fail(backend, LOST_ERROR, why);
		engine_add_process(backend->engine, pacemaker_pid(backend->pacemaker, node));
		return true;
	}
	if (outgoing->kind == OUT_EVENT)
		pacemaker_wake(backend->pacemaker, node, engine_now_ns(backend->engine));
	if (outgoing->kind == OUT_STOP)
		pacemaker_stop(backend->pacemaker, node);
	return outgoing->kind == OUT_STOP;
}

static bool collect_pacemaker(struct backend *backend, bool has_activity)
{
	if (!pacemaker_collect(backend->pacemaker, has_activity, engine_now_ns(backend->engine)))
		return false;
	for (uint32_t i = 0; i < backend->scenario->node_count; i++)
		engine_wake_node(backend->engine, i); /* stub agents may have got their replies */
	return true;
}

static uint64_t next_pacemaker_ns(const struct backend *backend)
{
	return pacemaker_deadline_ns(backend->pacemaker);
}

const struct layer_ops pacemaker_layer = {
	.has_processes = true,
	.open = open_pacemaker,
	.close = close_pacemaker,
	.node_killed = reap_pacemaker,
	.observe = observe_for_pacemaker,
	.send = send_to_pacemaker,
	.collect = collect_pacemaker,
	.next_ns = next_pacemaker_ns,
};
