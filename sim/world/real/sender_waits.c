#include "sim/world/real/sender_waits.h"

#include "sim/base/ensure.h"
#include "sim/scenario/request_keys.h"
#include "sim/scenario/stepwise.h"
#include "sim/world/sender_event.h"

#define PROLONG_NS (1000 * SCENARIO_MS)

struct sender_waits {
	uint64_t setup_until_ns, check_until_ns; /* at the latest; 0: none is in progress */
	uint64_t round_until_ns;                 /* 0: the next step has had no round yet */
	uint64_t has_sent;
};

/* NULL: the scenario has no sender. */
static struct sender_waits *sender_waits_of(const struct world *world)
{
	const size_t *at = participant_own(world, &request_sender);

	return at ? (void *)(world->block + *at) : NULL;
}

static bool sender_runs(const struct world *world)
{
	return world->outside.next && sender_waits_of(world) && state_of(world)->stuck == STUCK_NOT;
}

static bool has_own_time(const struct step *step)
{
	return step->has_at || step->has_after || step->during;
}

bool sender_delays_step(struct world *world)
{
	const struct step *step = &world->scenario->steps[state_of(world)->script.step];
	const uint64_t now_ns = state_of(world)->now_ns;
	struct sender_waits *waits;

	if (!sender_runs(world) || has_own_time(step) || (!step->settle && step[-1].verb != VERB_WAIT) ||
	    !step_is_fault_or_repair(world->scenario, step))
		return false;
	waits = sender_waits_of(world);
	if (now_ns < waits->setup_until_ns)
		return step->verb != VERB_START && step->verb != VERB_RUN;
	if (waits->has_sent && !waits->round_until_ns) {
		waits->round_until_ns = now_ns + ROUND_LEAD_NS;
		event_push(world, waits->round_until_ns, (struct event){.kind = EVENT_UNTIL});
		world_put(world, &(struct outgoing){.kind = OUT_ROUND, .node = NONE});
	}
	if (now_ns < waits->round_until_ns)
		return true;
	waits->round_until_ns = 0;
	return false;
}

/* The length of a wait matters to its expectations, to a step that is timed after it, and to a test that polls. */
void sender_prolong_wait(struct world *world)
{
	const struct scenario *scenario = world->scenario;
	const struct state *state = state_of(world);
	const struct step *step = &scenario->steps[state->script.step];

	if (!sender_runs(world) || state->now_ns >= sender_waits_of(world)->check_until_ns ||
	    state->now_ns < state->script.until_ns)
		return;
	if (step->verb == VERB_WAIT && !step->expect.at.line && !scenario_is_stepwise(scenario) &&
	    (state->script.step + 1 == scenario->step_count ||
	     (step[1].settle && step[1].verb != VERB_NONE && !has_own_time(&step[1]))))
		script_wait_until(world, state->now_ns + PROLONG_NS);
}

/* ---- the participant ---- */

static void note_sender_event(struct world *world, struct sender_event event)
{
	/* Rings that keep changing postpone the setup for ever, and a recording may end during a check. */
	const uint64_t limit_ns =
		state_of(world)->now_ns + 10 * sender_grace_ns(world->scenario) + 120000 * SCENARIO_MS;
	struct sender_waits *waits = sender_waits_of(world);

	switch (event.action) {
	case SENDER_STARTS_COMMAND:
		waits->has_sent |= sent_is_request(event.kind);
		break;
	case SENDER_HOLDS_FAULTS:
		waits->setup_until_ns = limit_ns;
		event_push(world, limit_ns, (struct event){.kind = EVENT_UNTIL});
		break;
	case SENDER_RELEASES_FAULTS:
		waits->setup_until_ns = 0;
		break;
	case SENDER_BEGINS_CHECK:
		waits->check_until_ns = limit_ns;
		break;
	case SENDER_HAS_LAST_STATES:
	case SENDER_ABANDONS_CHECK:
		waits->check_until_ns = 0;
		break;
	default:
		break;
	}
}

static void sender_input(struct world *world, const struct incoming *input)
{
	char *text;

	if (input->kind != IN_SENDER)
		return;
	world_reserve(world, 1, 0);
	note_sender_event(world, sender_event_decode(input->number));
	text = input_text(input);
	observe(world, &(struct observation){.kind = OBSERVE_SENDER,
					     .node = input->node < world->node_count ? input->node : NONE,
					     .client = NONE,
					     .number = input->number,
					     .context = input->command,
					     .text = text,
					     .size = input->size});
	free(text);
}

static size_t sender_join(struct world *world, size_t at, void **own)
{
	if (!scenario_has_sender(world->scenario))
		return at;
	*own = memcpy(allocate(1, sizeof at), &at, sizeof at);
	return (at + sizeof(struct sender_waits) + 63) & ~(size_t)63;
}

static void sender_hash(const struct world *world, XXH3_state_t *hash)
{
	XXH3_128bits_update(hash, sender_waits_of(world), sizeof(struct sender_waits));
}

const struct participant request_sender = {
	.place = PLACE_REQUEST_SENDER,
	.join = sender_join,
	.free = free,
	.hash = sender_hash,
	.input = sender_input,
};
