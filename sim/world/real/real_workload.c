/*
 * Decides when the built-in workload is active, and passes its reports on to the observers.
 *
 * After any message the token circles an idle ring dozens of times, which costs far more than the message. So all nodes act
 * at the same few moments, those at which traffic can meet a membership change:
 *
 *   1. a few milliseconds before a step, so that its fault hits messages in flight;
 *   2. after the step and when the token is lost, so that messages wait for the next ring;
 *   3. when totem installs a ring, during the sync.
 *
 * After the last step the clients finish what they have begun. Once they have been quiet for a token timeout, an audit
 * finds those that are still blocked, and the checker makes its final comparisons.
 */
#include "sim/world/real/real_workload.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/world/daemon_ops.h"
#include "sim/world/real/daemon_log.h"
#include "sim/world/real/playback.h"
#include "sim/world/real/workload_protocol.h"
#include "sim/world/rng.h"

#define LEAD_MIN_NS 100000ull
#define LEAD_DOUBLINGS 6u /* up to 6.4 ms */
/* A ring that keeps breaking must not multiply the cost of a run. */
#define RING_CUES_PER_STEP 8u
#define DRAIN_MAX_NS (10000 * SCENARIO_MS)

enum workload_phase : uint32_t { WORKLOAD_RUNS, WORKLOAD_DRAINS, WORKLOAD_AUDITS, WORKLOAD_IS_OVER };
enum workload_event { EVENT_LEAD_BEGINS, EVENT_LEAD_ENDS, EVENT_DRAIN_CHECK, EVENT_AUDIT_ENDS };

struct workload_node {
	uint32_t is_started;
	uint32_t ring_cues; /* in this step */
	uint32_t logs_rings;
};

struct workload_state {
	uint64_t seed;
	uint64_t lead_end_ns;
	uint64_t report_ns;    /* of the last report */
	uint64_t drain_end_ns; /* at the latest */
	uint32_t led_steps;    /* 1 + the last step that got a lead-in */
	uint32_t cues;
	enum workload_phase phase;
	struct workload_node nodes[];
};

static struct workload_state *workload_of(const struct world *world)
{
	const size_t *offset = participant_own(world, &real_workload);

	return (struct workload_state *)(void *)(world->block + *offset);
}

static size_t state_size(const struct world *world)
{
	return sizeof(struct workload_state) + world->node_count * sizeof(struct workload_node);
}

static size_t workload_join(struct world *world, size_t at, void **own)
{
	size_t *offset;

	if (!world->scenario->workload.is_on)
		return at;
	offset = allocate(1, sizeof *offset);
	*offset = at;
	*own = offset;
	return (at + state_size(world) + 63) & ~(size_t)63;
}

/* The world never draws from its copy of the programs' stream, so that is a function of the run's seed. */
static void workload_begin(struct world *world)
{
	const struct scenario_workload *settings = &world->scenario->workload;

	workload_of(world)->seed = settings->has_seed ? settings->seed : state_of(world)->streams[CHOOSE_PROGRAM];
}

static void workload_hash(const struct world *world, XXH3_state_t *hash)
{
	XXH3_128bits_update(hash, workload_of(world), state_size(world));
}

/* ---- cues ---- */

static uint32_t unused_nodeid(const struct scenario *scenario)
{
	uint32_t nodeid = 1;

	while (scenario_node_index(scenario, nodeid) >= 0)
		nodeid++;
	return nodeid;
}

static void send_cue(struct world *world, uint32_t node, enum workload_cue cue)
{
	struct workload_command command;

	if (!workload_of(world)->nodes[node].is_started)
		return;
	memset(&command, 0, sizeof command);
	command.cue = cue;
	command.number = workload_of(world)->cues;
	command.nodeid = world->scenario->nodes[node].nodeid;
	command.node_count = world->node_count;
	command.boot = node_of(world, node)->boots;
	command.unused_nodeid = unused_nodeid(world->scenario);
	command.is_alone = !world->scenario->program_count && !world->scenario->pacemaker;
	command.settings = world->scenario->workload;
	command.settings.seed = workload_of(world)->seed;
	world_put(world, &(struct outgoing){.kind = OUT_COMMAND,
					    .node = node,
					    .client = CLIENT_WORKLOAD,
					    .connection = NONE,
					    .data = &command,
					    .size = sizeof command});
}

static void cue_all(struct world *world, enum workload_cue cue)
{
	workload_of(world)->cues++;
	for (uint32_t node = 0; node < world->node_count; node++)
		send_cue(world, node, cue);
}

static void cue_for_ring(struct world *world, uint32_t node, enum workload_cue cue)
{
	if (workload_of(world)->phase == WORKLOAD_RUNS &&
	    workload_of(world)->nodes[node].ring_cues++ < RING_CUES_PER_STEP)
		send_cue(world, node, cue);
}

/* Timers do not keep the cluster from counting as settled. */
static void schedule(struct world *world, enum workload_event what, uint64_t time_ns)
{
	world_reserve(world, 1, 0);
	participant_event(world, &real_workload, time_ns, true, (struct event){.detail = (uint16_t)what});
}

static void observe_report(struct world *world, uint32_t node, enum workload_report_kind kind)
{
	char line[WORKLOAD_LINE_MAX];

	workload_report_format(&(struct workload_report){.kind = kind}, line);
	observe_node(world, OBSERVE_WORKLOAD, node, 0, line);
}

/* ---- steps ---- */

static bool deserves_traffic(const struct step *step)
{
	return step->verb != VERB_NONE && step->verb != VERB_WAIT && step->verb != VERB_FAULT &&
	       (!verb_is_call(step->verb) || step->verb == VERB_SETEXPECTED || step->verb == VERB_SETVOTES);
}

static uint64_t lead_ns(const struct world *world)
{
	uint64_t stream = rng_stream(workload_of(world)->seed, workload_of(world)->cues);
	uint64_t least_ns = LEAD_MIN_NS << rng_below(&stream, LEAD_DOUBLINGS);

	return least_ns + rng_below(&stream, least_ns);
}

bool workload_lets_step_begin(struct world *world, uint32_t index)
{
	struct workload_state *state;

	if (!participant_own(world, &real_workload) || playback_is_on(world) || index == 0 ||
	    !deserves_traffic(&world->scenario->steps[index]))
		return true;
	state = workload_of(world);
	if (state->led_steps > index)
		return state_of(world)->now_ns >= state->lead_end_ns;
	if (!script_has_settled(world))
		return true;
	state = workload_of(world);
	state->led_steps = index + 1;
	state->lead_end_ns = state_of(world)->now_ns + lead_ns(world);
	cue_all(world, CUE_BEFORE_STEP);
	schedule(world, EVENT_LEAD_ENDS, workload_of(world)->lead_end_ns);
	return false;
}

/* A step with a time of its own is not delayed, so its lead-in starts early. */
static void schedule_lead(struct world *world, const struct step *next)
{
	uint64_t now_ns = state_of(world)->now_ns;
	uint64_t due_ns = next->has_at ? next->at_ns : state_of(world)->script.began_ns + next->after_ns;

	if (!next->settle && (next->has_at || next->has_after) && deserves_traffic(next) &&
	    due_ns > now_ns + lead_ns(world))
		schedule(world, EVENT_LEAD_BEGINS, due_ns - lead_ns(world));
}

static void workload_step(struct world *world, const struct step *step)
{
	uint32_t next = state_of(world)->script.step + 1;

	for (uint32_t node = 0; node < world->node_count; node++)
		workload_of(world)->nodes[node].ring_cues = 0;
	if (step->verb == VERB_WAIT || (deserves_traffic(step) && step->verb != VERB_START))
		cue_all(world, CUE_STEP);
	if (next < world->scenario->step_count)
		schedule_lead(world, &world->scenario->steps[next]);
}

/* ---- daemons ---- */

void workload_daemon_stops(struct world *world, uint32_t node)
{
	if (world->scenario->workload.is_on)
		observe_report(world, node, WORKLOAD_STOPPING);
}

static void workload_on_node_event(struct world *world, enum node_news event, uint32_t node)
{
	if (event == NODE_DIES || event == NODE_LOSES_POWER || event == NODE_BOOTS)
		workload_of(world)->nodes[node] = (struct workload_node){0};
	if (event == NODE_BOOTS && workload_of(world)->phase == WORKLOAD_RUNS)
		cue_all(world, CUE_STEP);
	if (event == NODE_STOPS)
		workload_daemon_stops(world, node);
}

static void workload_sync(struct world *world, enum sync_news phase, uint32_t node)
{
	struct workload_node *own = &workload_of(world)->nodes[node];

	if (phase != SYNC_BEGINS || workload_of(world)->phase != WORKLOAD_RUNS)
		return;
	if (!own->is_started) {
		own->is_started = 1;
		send_cue(world, node, CUE_START);
	} else if (!own->logs_rings) {
		cue_for_ring(world, node, CUE_NEW_RING);
	}
}

/* Only the log shows these moments: no client is notified until the sync is well under way. */
static void handle_log(struct world *world, uint32_t node, const char *line)
{
	const struct daemon_log_line logged = daemon_log_parse(line);

	if (logged.has_ring_id) {
		workload_of(world)->nodes[node].logs_rings = 1;
		workload_of(world)->report_ns = state_of(world)->now_ns;
		cue_for_ring(world, node, CUE_NEW_RING);
	} else if (logged.kind == DAEMON_LOG_TOKEN_LOST) {
		cue_for_ring(world, node, CUE_TOKEN_LOST);
	}
}

static void workload_input(struct world *world, const struct incoming *input)
{
	const bool is_report = input->kind == IN_CLIENT_MESSAGE && input->client == CLIENT_WORKLOAD;
	char *line;

	if ((!is_report && input->kind != IN_LOG) || input->node >= world->node_count)
		return;
	line = input_text(input);
	if (is_report) {
		workload_of(world)->report_ns = state_of(world)->now_ns;
		observe_node(world, OBSERVE_WORKLOAD, input->node, 0, line);
	} else {
		handle_log(world, input->node, line);
	}
	free(line);
}

/* ---- the end ---- */

static uint64_t quiet_ns(const struct world *world)
{
	uint64_t token_ms = WORKLOAD_QUIET_NS / SCENARIO_MS;

	for (uint32_t node = 0; node < world->node_count; node++)
		if (daemon_times(world, node).token_ms > token_ms)
			token_ms = daemon_times(world, node).token_ms;
	return token_ms * SCENARIO_MS;
}

static bool workload_end(struct world *world)
{
	uint64_t now_ns = state_of(world)->now_ns;

	workload_of(world)->phase = WORKLOAD_DRAINS;
	workload_of(world)->drain_end_ns = now_ns + quiet_ns(world) + DRAIN_MAX_NS;
	cue_all(world, CUE_FINISH);
	schedule(world, EVENT_DRAIN_CHECK, now_ns + quiet_ns(world));
	return true;
}

static void check_drained(struct world *world)
{
	struct workload_state *state = workload_of(world);
	uint64_t now_ns = state_of(world)->now_ns, quiet_at_ns = state->report_ns + quiet_ns(world);

	if (now_ns < quiet_at_ns && now_ns < state->drain_end_ns) {
		schedule(world, EVENT_DRAIN_CHECK, quiet_at_ns);
	} else if (now_ns < quiet_at_ns) { /* rings keep changing, so there is no final state to compare */
		state->phase = WORKLOAD_AUDITS;
		schedule(world, EVENT_AUDIT_ENDS, now_ns);
	} else {
		state->phase = WORKLOAD_AUDITS;
		cue_all(world, CUE_AUDIT);
		schedule(world, EVENT_AUDIT_ENDS, now_ns + WORKLOAD_AUDIT_NS + SCENARIO_MS);
	}
}

static void workload_event(struct world *world, struct event event)
{
	switch ((enum workload_event)(uint8_t)event.detail) {
	case EVENT_LEAD_BEGINS:
		if (workload_of(world)->phase == WORKLOAD_RUNS)
			cue_all(world, CUE_BEFORE_STEP);
		break;
	case EVENT_LEAD_ENDS: /* only wakes the script */
		break;
	case EVENT_DRAIN_CHECK:
		check_drained(world);
		break;
	case EVENT_AUDIT_ENDS:
		workload_of(world)->phase = WORKLOAD_IS_OVER;
		observe_report(world, NONE, WORKLOAD_END);
		break;
	}
}

static bool never_stale(const struct world *, struct event)
{
	return false;
}

static bool workload_has_settled(const struct world *world)
{
	return workload_of(world)->phase == WORKLOAD_RUNS || workload_of(world)->phase == WORKLOAD_IS_OVER;
}

const struct participant real_workload = {
	.place = PLACE_REAL_WORKLOAD,
	.join = workload_join,
	.begin = workload_begin,
	.free = free,
	.rests = workload_has_settled,
	.hash = workload_hash,
	.hear = workload_on_node_event,
	.step = workload_step,
	.event = workload_event,
	.is_stale = never_stale,
	.input = workload_input,
	.sync = workload_sync,
	.end = workload_end,
};
