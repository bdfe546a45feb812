#include "sim/world/real/playback.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/world/daemon_ops.h"
#include "sim/world/real/real_daemons.h"

/* Fewer than the smallest membership change takes, and more than a message to a process group. */
#define MANY_EVENTS 8
/* Events that follow each other this closely belong together, as those of one sync do. */
#define BURST_NS (10 * SCENARIO_MS)

struct playback_state {
	uint64_t lag_ns;     /* how far the world's clock is ahead of the recording's */
	uint64_t last_query; /* at which the last input was delivered */
	int64_t early_events; /* events that this step has handled earlier, relative to its inputs, than the recorded run */
	uint32_t delivered;
	uint32_t last_step; /* of the last input */
};

enum node_request { REQUESTED_STOP = 1, REQUESTED_PACEMAKER = 2 };

struct playback_layout {
	size_t state_at;
	size_t starts_at;     /* a byte per program: its start is requested */
	size_t requests_at;   /* a byte per node: enum node_request */
	size_t unanswered_at; /* a byte per connection: it waits for an answer */
	size_t end_at;
};

static const struct playback_layout *layout_of(const struct world *world)
{
	return participant_own(world, &playback);
}

static struct playback_state *playback_of(const struct world *world)
{
	return (struct playback_state *)(void *)(world->block + layout_of(world)->state_at);
}

static uint8_t *start_requested(const struct world *world, uint32_t program)
{
	return world->block + layout_of(world)->starts_at + program;
}

static uint8_t *node_requests(const struct world *world, uint32_t node)
{
	return world->block + layout_of(world)->requests_at + node;
}

static uint8_t *unanswered(const struct world *world, uint32_t connection)
{
	return world->block + layout_of(world)->unanswered_at + connection;
}

/* NULL: all are delivered. */
static const struct input_entry *next_entry(const struct world *world)
{
	const struct anchored_inputs *inputs = world->outside.anchored;
	uint32_t delivered = playback_of(world)->delivered;

	return delivered < inputs->count ? &inputs->entries[delivered] : NULL;
}

/* ---- the clock ---- */

uint64_t playback_now_ns(const struct world *world)
{
	const struct input_entry *entry = next_entry(world);
	uint64_t now_ns = state_of(world)->now_ns - playback_of(world)->lag_ns;

	return entry && entry->incoming.time_ns < now_ns ? entry->incoming.time_ns : now_ns;
}

uint64_t playback_lag_ns(const struct world *world)
{
	return playback_is_on(world) ? playback_of(world)->lag_ns : 0;
}

static uint64_t due_ns(const struct world *world, const struct input_entry *entry)
{
	return entry->incoming.time_ns + playback_of(world)->lag_ns;
}

/* The current step does not count the time since since_ns. */
static void suspend_script(struct world *world, uint64_t since_ns)
{
	struct state *state = state_of(world);
	struct script *script = &state->script;
	uint64_t suspended_ns = state->now_ns - (since_ns > script->began_ns ? since_ns : script->began_ns);

	if (script->phase != SCRIPT_DURING || !suspended_ns)
		return;
	script->began_ns += suspended_ns;
	if (world->scenario->steps[script->step].verb != VERB_WAIT)
		return;
	world_reserve(world, 1, 0);
	script_wait_until(world, state_of(world)->script.until_ns + suspended_ns);
}

/* ---- steps ---- */

/* As in input_entry.steps_begun. */
static uint32_t count_steps_begun(const struct world *world)
{
	const struct script *script = &state_of(world)->script;

	if (script->phase >= SCRIPT_ENDS)
		return world->scenario->step_count + 1;
	return script->step + (script->phase == SCRIPT_DURING);
}

/* Does the step have more nodes to start or restart? */
static bool step_has_parts_left(const struct world *world)
{
	const struct script *script = &state_of(world)->script;
	const struct step *step;

	if (script->phase != SCRIPT_DURING)
		return false;
	step = &world->scenario->steps[script->step];
	if (step->verb == VERB_RESTART)
		return !restart_is_done(world, step);
	return step->verb == VERB_START && script->part < step->nodes.count;
}

/* How many more queries the recorded world made than this one between the last input and this entry. */
static int64_t missing_queries(const struct world *world, const struct input_entry *entry)
{
	uint64_t recorded = playback_of(world)->delivered ? entry->query - entry[-1].query : entry->query + 1;

	return (int64_t)(recorded - (state_of(world)->questions - playback_of(world)->last_query));
}

/*
 * A program that catches SIGTERM and exits looks like one that exits by itself during a final `wait`. They differ in
 * what the recorded world did before: to reach SIGTERM it made three more queries, for the end of the wait and of the
 * step.
 */
static bool follows_last_wait(const struct world *world, const struct input_entry *entry)
{
	const struct script *script = &state_of(world)->script;

	return entry == world->outside.anchored->maybe_shutdown && script->phase == SCRIPT_DURING &&
	       script->step + 1 == world->scenario->step_count &&
	       missing_queries(world, entry) == (state_of(world)->now_ns < script->until_ns ? 3 : 1);
}

static bool is_in_this_step(const struct world *world, const struct input_entry *entry)
{
	return entry && entry->steps_begun <= count_steps_begun(world);
}

bool playback_holds_script(const struct world *world)
{
	const struct input_entry *entry = next_entry(world);

	if (!is_in_this_step(world, entry))
		return false;
	if (state_of(world)->stuck == STUCK_LOST)
		return true;
	return !step_has_parts_left(world) &&
	       !(state_of(world)->now_ns >= state_of(world)->script.until_ns && follows_last_wait(world, entry));
}

bool playback_excuses_programs(const struct world *world)
{
	const struct scenario *scenario = world->scenario;
	const struct input_entry *entry = next_entry(world);

	if (!entry || is_in_this_step(world, entry) || entry->steps_begun > scenario->step_count ||
	    state_of(world)->stuck != STUCK_NOT)
		return false;
	return scenario->steps[count_steps_begun(world)].settle &&
	       !(scenario->pacemaker && scenario->pacemaker->continue_unsettled);
}

/* ---- causes ---- */

/* A connection that was refused has no requests. */
static bool was_accepted(const struct world *world, const struct input_entry *connect)
{
	const struct anchored_inputs *inputs = world->outside.anchored;

	for (const struct input_entry *entry = connect + 1; entry < inputs->entries + inputs->count; entry++)
		if (entry->incoming.kind <= IN_CLOSE && entry->incoming.connection == connect->incoming.connection)
			return entry->incoming.kind == IN_REQUEST;
	return false;
}

static bool has_cause(const struct world *world, const struct input_entry *entry)
{
	const struct incoming *input = &entry->incoming;
	const struct node_state *node = input->node < world->node_count ? node_of(world, input->node) : NULL;

	if (input->kind == IN_STARTED)
		return *start_requested(world, input->program);
	if (!node)
		return true;
	switch (input->kind) {
	case IN_CONNECT:
		return (node->up && node->serves) || !was_accepted(world, entry);
	case IN_CLOSE:
		return !*unanswered(world, input->connection) || !node_active(world, input->node);
	case IN_BUSY:
		return *node_requests(world, input->node) & REQUESTED_PACEMAKER;
	case IN_STOPPED:
		return *node_requests(world, input->node) & REQUESTED_STOP;
	case IN_CLIENT_MESSAGE:
		return node->up || !real_daemon_announces_itself(input);
	case IN_DAEMON_EXITED:
		return node->up || !step_has_parts_left(world);
	default:
		return true;
	}
}

void playback_note_output(struct world *world, const struct outgoing *output)
{
	if (output->kind == OUT_ACCEPT || output->kind == OUT_REPLY)
		*unanswered(world, output->connection) = 0;
	else if (output->kind == OUT_START && output->program != NONE)
		*start_requested(world, output->program) = 1;
	else if (output->kind == OUT_START)
		*node_requests(world, output->node) |= REQUESTED_PACEMAKER;
	else if (output->kind == OUT_STOP)
		*node_requests(world, output->node) |= REQUESTED_STOP;
}

static void note_input(struct world *world, const struct incoming *input)
{
	if (input->kind == IN_CONNECT || input->kind == IN_REQUEST) /* a message to a process group gets no answer */
		*unanswered(world, input->connection) = input->service != SERVICE_CPG;
	else if (input->kind == IN_STARTED)
		*start_requested(world, input->program) = 0;
	else if (input->kind == IN_STOPPED)
		*node_requests(world, input->node) &= (uint8_t)~REQUESTED_STOP;
}

/* The world makes two queries for each event. */
static int64_t missing_events(const struct world *world, const struct input_entry *entry)
{
	return missing_queries(world, entry) / 2;
}

static int64_t early_events(const struct world *world, const struct input_entry *entry)
{
	return entry->steps_begun == playback_of(world)->last_step ? playback_of(world)->early_events : 0;
}

/* next_ns: of the next event. */
static bool cluster_is_behind(const struct world *world, const struct input_entry *entry, uint64_t next_ns)
{
	uint64_t now_ns = state_of(world)->now_ns;
	int64_t missing = missing_events(world, entry);

	if (!world->daemon_ops->simulates_totem) /* everything that real daemons did is among the inputs */
		return false;
	if (missing - early_events(world, entry) >= MANY_EVENTS)
		return true;
	if (now_ns > due_ns(world, entry))
		return next_ns - now_ns <= BURST_NS;
	return missing > 0 && next_ns - due_ns(world, entry) <= BURST_NS;
}

static bool must_wait(const struct world *world, const struct input_entry *entry, uint64_t next_ns)
{
	const struct state *state = state_of(world);
	bool cluster_is_busy = queue_of(world)->count > state->timers_queued || real_daemons_are_busy(world);
	bool script_waits = state->now_ns < state->script.until_ns;

	if (script_waits && follows_last_wait(world, entry))
		return true;
	if (!has_cause(world, entry))
		return cluster_is_busy || (script_waits && step_has_parts_left(world));
	return cluster_is_busy && cluster_is_behind(world, entry, next_ns);
}

/* ---- delivery ---- */

static void count_early_events(struct world *world, const struct input_entry *entry)
{
	int64_t missing = missing_events(world, entry), early = early_events(world, entry);

	if (missing >= MANY_EVENTS)
		early = early > missing ? early - missing : 0;
	else if (-missing >= MANY_EVENTS && state_of(world)->now_ns <= due_ns(world, entry) &&
		 entry->steps_begun == playback_of(world)->last_step)
		early -= missing;
	playback_of(world)->early_events = early;
	playback_of(world)->last_step = entry->steps_begun;
	playback_of(world)->last_query = state_of(world)->questions;
}

bool playback_deliver(struct world *world, uint64_t until_ns)
{
	const struct input_entry *entry = next_entry(world);
	struct incoming input;
	uint64_t at_ns;

	if (!is_in_this_step(world, entry))
		return false;
	at_ns = due_ns(world, entry);
	if (at_ns > until_ns || must_wait(world, entry, until_ns))
		return false;
	count_early_events(world, entry);
	if (state_of(world)->now_ns < at_ns)
		state_of(world)->now_ns = at_ns;
	suspend_script(world, at_ns);
	playback_of(world)->lag_ns += state_of(world)->now_ns - at_ns;
	playback_of(world)->delivered++;
	input = entry->incoming;
	input.time_ns = state_of(world)->now_ns;
	note_input(world, &input);
	participants_input(world, &input);
	return true;
}

uint32_t world_inputs_delivered(const struct world *world)
{
	return playback_of(world)->delivered;
}

/* ---- a participant only to get space in the block ---- */

static size_t playback_join(struct world *world, size_t at, void **own)
{
	struct playback_layout *layout;

	if (!scenario_has_programs(world->scenario))
		return at;
	layout = allocate(1, sizeof *layout);
	layout->state_at = at;
	layout->starts_at = at + sizeof(struct playback_state);
	layout->requests_at = layout->starts_at + world->scenario->program_count;
	layout->unanswered_at = layout->requests_at + world->node_count;
	layout->end_at = layout->unanswered_at + CONNECTIONS_MAX;
	*own = layout;
	return (layout->end_at + 63) & ~(size_t)63;
}

static void playback_hash(const struct world *world, XXH3_state_t *hash)
{
	if (playback_is_on(world))
		XXH3_128bits_update(hash, playback_of(world), layout_of(world)->end_at - layout_of(world)->state_at);
}

static void playback_on_node_event(struct world *world, enum node_news event, uint32_t node)
{
	if (event == NODE_BOOTS)
		*node_requests(world, node) = 0;
}

const struct participant playback = {
	.place = PLACE_PLAYBACK,
	.join = playback_join,
	.free = free,
	.hash = playback_hash,
	.hear = playback_on_node_event,
};
