/*
 * An administrator's operations on real daemons (reload, cancel_wait_for_all, kill), and their log. corosync-cfgtool -R
 * returns once the local daemon has read its file, and other nodes read theirs a moment later. A step that has expectations
 * must last until then, even if the next one does not wait for the cluster to settle.
 */
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/world/real/daemon_log.h"
#include "sim/world/real/real_daemons.h"
#include "sim/world/real/real_workload.h"

#define EFFECT_NS (1 * SCENARIO_MS) /* for a daemon's immediate reaction to an operation */
#define TIMEOUT_NS (1000 * SCENARIO_MS)

struct admin_state {
	uint64_t done_ns;         /* when all operations count as done */
	uint64_t program_nodes;   /* on which a user's program has started, as bits */
	uint32_t running;         /* operations that have not returned */
	uint32_t pending_count;   /* of reload_pending */
	uint8_t reload_pending[]; /* by node: it has yet to read its file */
};

static struct admin_state *admin_of(const struct world *world)
{
	const size_t *offset = participant_own(world, &real_admin);

	return (struct admin_state *)(void *)(world->block + *offset);
}

static size_t admin_join(struct world *world, size_t at, void **own)
{
	size_t *offset = allocate(1, sizeof *offset);

	*offset = at;
	*own = offset;
	return (at + sizeof(struct admin_state) + world->node_count + 63) & ~(size_t)63;
}

static void admin_hash(const struct world *world, XXH3_state_t *hash)
{
	XXH3_128bits_update(hash, admin_of(world), sizeof(struct admin_state) + world->node_count);
}

/* ---- operations ---- */

/* Nodes that this reload introduces to each other do not share its request. */
static bool is_on_other_ring(const struct world *world, uint32_t node, uint32_t other)
{
	return world->scenario->steps[state_of(world)->script.step].settle &&
	       real_daemon_ring(world, node).nodeid != real_daemon_ring(world, other).nodeid;
}

/* Runs corosync-cfgtool -R on one node of each partition, which makes all daemons there read their files. */
void real_admin_reload(struct world *world, uint32_t node, uint32_t file)
{
	const struct index_list *callers = &world->scenario->steps[state_of(world)->script.step].nodes;
	bool is_first = index_list_has(callers, node);

	if (!node_active(world, node))
		return;
	node_of(world, node)->running_config = file;
	real_daemon_observe_file(world, OBSERVE_RELOADED, node);
	for (uint32_t i = 0; is_first && callers->index[i] != node; i++)
		is_first = !nodes_reach(world, node, callers->index[i]) ||
			   is_on_other_ring(world, node, callers->index[i]);
	if (is_first)
		participants_hear(world, NODE_RELOADS, node);
	if (node_of(world, node)->off_list == UNLISTED && daemon_lists(world, node, node))
		node_of(world, node)->off_list = ON_LIST;
	if (!daemon_lists(world, node, node)) /* 1 ns later, so that the events of this instant still reach it */
		event_push(world, state_of(world)->now_ns + 1,
			   (struct event){.kind = EVENT_DROP, .a = node, .b = node_of(world, node)->boots});
}

void real_admin_cancel_wait_for_all(struct world *world, uint32_t node)
{
	if (!node_active(world, node))
		return;
	observe_node(world, OBSERVE_CANCEL_WFA, node, 0, NULL);
	participants_hear(world, NODE_CANCELS_WAIT_FOR_ALL, node);
}

void real_admin_kill(struct world *world, uint32_t killer, uint32_t node)
{
	real_command_send(
		world, killer, CLIENT_MONITOR,
		&(struct real_command){.kind = REAL_CMD_KILL_NODE, .nodeid = world->scenario->nodes[node].nodeid});
}

static void set_done_after(struct world *world, uint64_t delay_ns)
{
	admin_of(world)->done_ns = state_of(world)->now_ns + delay_ns;
	world_reserve(world, 1, 0);
	participant_event(world, &real_admin, admin_of(world)->done_ns, true, (struct event){0});
}

static void finish_if_idle(struct world *world)
{
	if (!admin_of(world)->running && !admin_of(world)->pending_count)
		set_done_after(world, EFFECT_NS);
}

static void clear_pending_reload(struct world *world, uint32_t node)
{
	if (!admin_of(world)->reload_pending[node])
		return;
	admin_of(world)->reload_pending[node] = 0;
	admin_of(world)->pending_count--;
	finish_if_idle(world);
}

static void begin_operation(struct world *world, uint32_t caller, bool is_reload)
{
	struct admin_state *admin = admin_of(world);

	admin->running++;
	for (uint32_t node = 0; node < world->node_count && is_reload; node++) {
		if (admin->reload_pending[node] || !nodes_reach(world, caller, node))
			continue;
		admin->reload_pending[node] = 1;
		admin->pending_count++;
	}
	set_done_after(world, TIMEOUT_NS);
}

/* After a failed reload no node will read its file. */
static void end_operation(struct world *world, bool has_failed)
{
	if (admin_of(world)->running)
		admin_of(world)->running--;
	for (uint32_t node = 0; node < world->node_count && has_failed; node++)
		clear_pending_reload(world, node);
	finish_if_idle(world);
}

bool real_admin_is_done(const struct world *world)
{
	return state_of(world)->now_ns >= admin_of(world)->done_ns;
}

static void observe_request(struct world *world, uint32_t node, enum verb verb, const struct real_message *message)
{
	observe(world, &(struct observation){.kind = OBSERVE_ADMIN_CALL,
					     .node = node,
					     .client = NONE,
					     .verb = verb,
					     .context = message->value,
					     .number = (uint64_t)message->error});
}

static void end_kill(struct world *world, const struct real_message *message)
{
	int node = scenario_node_index(world->scenario, message->nodeid);

	if (node < 0)
		return;
	observe_request(world, (uint32_t)node, VERB_KILL, message);
	if (message->error != VQ_OK)
		real_daemon_kill_failed(world, (uint32_t)node);
}

void real_admin_receive(struct world *world, uint32_t node, const struct real_message *message)
{
	bool is_reload = message->kind == REAL_MSG_RELOAD_BEGIN || message->kind == REAL_MSG_RELOAD_END;
	bool begins = message->kind == REAL_MSG_RELOAD_BEGIN || message->kind == REAL_MSG_CANCEL_BEGIN;

	if (message->kind == REAL_MSG_KILL_END)
		end_kill(world, message);
	if (message->kind == REAL_MSG_SHUTDOWN_END)
		observe_request(world, node, VERB_STOP, message);
	if (!is_reload && !begins && message->kind != REAL_MSG_CANCEL_END)
		return;
	if (begins)
		begin_operation(world, node, is_reload);
	else
		end_operation(world, message->error != VQ_OK);
	observe(world, &(struct observation){.kind = OBSERVE_ADMIN_CALL,
					     .node = node,
					     .client = NONE,
					     .verb = is_reload ? VERB_RELOAD : VERB_CANCEL_WAIT_FOR_ALL,
					     .number = (uint64_t)(begins ? VQ_PENDING : message->error)});
}

/* ---- corosync's log ---- */

/* Ignores spaces: corosync wraps its messages at other places, and omits a space there. */
static bool starts_with(const char *message, const char *line)
{
	while (*line) {
		message += strspn(message, " ");
		line += strspn(line, " ");
		if (*line && *line++ != *message++)
			return false;
	}
	return true;
}

/* 0: none. corosync logs a long notice as several lines, of which the first identifies it. */
static enum vq_notice find_notice(const char *line)
{
	const char *text = strstr(line, "[VOTEQ ] ");

	if (!text)
		return (enum vq_notice)0;
	text += sizeof "[VOTEQ ] " - 1;
	for (uint32_t notice = 1; *text && notice < VQ_NOTICE_COUNT; notice++) {
		const char *message = vq_notice_message((enum vq_notice)notice);

		if (message && starts_with(message, text))
			return (enum vq_notice)notice;
	}
	return (enum vq_notice)0;
}

static bool has_run_program(const struct world *world, int node)
{
	return node >= 0 && admin_of(world)->program_nodes >> node & 1;
}

/* An exit that a program has requested counts like that of a step. Without a possible requester, it stays an abort. */
static void follow_requested_exit(struct world *world, uint32_t node, const struct daemon_log_line *line)
{
	struct node_state *state = node_of(world, node);

	if (!state->up || state->leaving)
		return;
	if (line->kind == DAEMON_LOG_KILLED &&
	    has_run_program(world, scenario_node_index(world->scenario, line->peer))) {
		real_daemon_expect_kill(world, node);
	} else if (daemon_log_announces_stop(line, world->scenario->nodes[node].nodeid) &&
		   has_run_program(world, (int)node)) {
		state->leaving = LEAVES;
		workload_daemon_stops(world, node);
		real_daemons_unsettle(world);
	}
}

static void admin_input(struct world *world, const struct incoming *input)
{
	struct daemon_log_line parsed;
	enum vq_notice notice;
	char *line;

	if (input->kind == IN_STARTED && world->scenario->programs[input->program].node < world->node_count)
		admin_of(world)->program_nodes |= UINT64_C(1) << world->scenario->programs[input->program].node;
	if (input->kind != IN_LOG || input->node >= world->node_count)
		return;
	line = input_text(input);
	notice = find_notice(line);
	if (notice)
		observe_node(world, OBSERVE_NOTICE, input->node, notice, vq_notice_message(notice));
	parsed = daemon_log_parse(line);
	follow_requested_exit(world, input->node, &parsed);
	if (parsed.kind == DAEMON_LOG_RELOAD)
		clear_pending_reload(world, input->node);
	free(line);
}

static void admin_on_node_event(struct world *world, enum node_news event, uint32_t node)
{
	if (event == NODE_DIES || event == NODE_LOSES_POWER || event == NODE_PAUSES)
		clear_pending_reload(world, node);
}

/* The event exists only to wake the script at done_ns. */
static void admin_event(struct world *, struct event)
{
}

const struct participant real_admin = {
	.place = PLACE_REAL_ADMIN,
	.join = admin_join,
	.free = free,
	.hash = admin_hash,
	.hear = admin_on_node_event,
	.event = admin_event,
	.input = admin_input,
};
