#include "sim/command/run/run_timing.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"

#define TIE_NS SCENARIO_MS /* among such gaps the first event counts: the later ones follow from it */

/* Of equal events in one step only the last is kept: builds may differ in how often they repeat one. */
struct timed_event {
	char *words; /* owned; they identify the event */
	uint32_t step;
	uint64_t time_ns;
};

struct run_timing {
	const struct scenario *scenario;
	struct timed_event *events;
	uint32_t count, steps_begun;
	uint64_t *began_ns; /* by step */
	char **members;     /* of each node's ring, in words; owned */
};

static void *timing_begin(const struct scenario *scenario, const void *)
{
	struct run_timing *timing = allocate(1, sizeof *timing);

	timing->scenario = scenario;
	timing->began_ns = allocate(scenario->step_count + 1, sizeof *timing->began_ns);
	timing->members = allocate(scenario->node_count, sizeof *timing->members);
	return timing;
}

static const struct timed_event *find_event(const struct run_timing *timing, uint32_t step, const char *words)
{
	for (uint32_t i = timing->count; i > 0 && timing->events[i - 1].step >= step; i--)
		if (timing->events[i - 1].step == step && strcmp(timing->events[i - 1].words, words) == 0)
			return &timing->events[i - 1];
	return NULL;
}

static void keep_members(struct run_timing *timing, const struct observation *observation)
{
	char *members = text_copy(""), id[NODE_ROOM];

	for (uint32_t i = 0; i < observation->count; i++) {
		char *longer =
			text_format("%s %s", members, nodeid_called(timing->scenario, observation->nodes[i], id));

		free(members);
		members = longer;
	}
	free(timing->members[observation->node]);
	timing->members[observation->node] = members;
}

/* NULL: its time is not compared. */
static char *describe_event(const struct run_timing *timing, const struct observation *observation)
{
	static const char *const callbacks[] = {[VQ_NODELIST] = "a nodelist",
						[VQ_QUORUM] = "a quorum",
						[VQ_EXPECTED_VOTES] = "an expected-votes",
						[VQ_EXTRA_INFO] = "an extra-info"};
	const struct scenario *scenario = timing->scenario;
	char id[NODE_ROOM];
	const char *node =
		observation->node < scenario->node_count ? node_called(scenario, observation->node, id) : "";

	switch (observation->kind) {
	case OBSERVE_STEP_END:
		return text_copy("the step ends");
	case OBSERVE_NODE_UP:
		return text_format("node %s has started", node);
	case OBSERVE_NODE_DOWN:
		return text_format("node %s is down", node);
	case OBSERVE_ACTIVATED:
		return text_format("node %s has a ring with members%s", node, timing->members[observation->node]);
	case OBSERVE_PRIMARY:
		return text_format("node %s %s quorum", node, observation->number ? "gains" : "loses");
	case OBSERVE_CALLBACK:
		return text_format("client %s gets %s callback", scenario->clients[observation->client].name,
				   callbacks[observation->notification->kind]);
	case OBSERVE_REPLY:
		return observation->automatic ? NULL
					      : text_format("%s of client %s returns", verb_name(observation->verb),
							    scenario->clients[observation->client].name);
	case OBSERVE_PROGRAM_ENDED:
		return text_format("program %s exits", scenario->programs[observation->context].name);
	default:
		return NULL;
	}
}

static void timing_observe(void *ctx, const struct world_view *, const struct observation *observation)
{
	struct run_timing *timing = ctx;
	const struct timed_event *earlier;
	char *words;

	if (observation->kind == OBSERVE_STEP_BEGIN && timing->steps_begun < timing->scenario->step_count)
		timing->began_ns[timing->steps_begun++] = observation->time_ns;
	if (observation->kind == OBSERVE_RING)
		keep_members(timing, observation);
	words = timing->steps_begun ? describe_event(timing, observation) : NULL;
	if (!words)
		return;
	earlier = find_event(timing, timing->steps_begun - 1, words);
	if (earlier) {
		timing->events[earlier - timing->events].time_ns = observation->time_ns;
		free(words);
		return;
	}
	timing->events = doubled(timing->events, timing->count, sizeof *timing->events);
	timing->events[timing->count++] = (struct timed_event){words, timing->steps_begun - 1, observation->time_ns};
}

static void *timing_end(void *ctx)
{
	struct run_timing *timing = ctx;

	for (uint32_t i = 0; i < timing->scenario->node_count; i++)
		free(timing->members[i]);
	free(timing->members);
	return timing;
}

static void timing_free(void *left)
{
	struct run_timing *timing = left;

	for (uint32_t i = 0; i < timing->count; i++)
		free(timing->events[i].words);
	free(timing->events);
	free(timing->began_ns);
	free(timing);
}

const struct watcher run_timing_watcher = {.sees = SEES_CLUSTER,
					   .begin = timing_begin,
					   .observe = timing_observe,
					   .end = timing_end,
					   .free = timing_free};

/* ---- comparing ---- */

/* If the next step begins at a fixed time, a delay moves the event into a later step, where its own run has none. */
static const struct timed_event *find_counterpart(const struct run_timing *own, const struct run_timing *other,
						  const struct timed_event *event)
{
	const struct timed_event *found = find_event(other, event->step, event->words);

	for (uint32_t step = event->step + 1; !found && step < other->steps_begun; step++) {
		if (own->scenario->steps[step].settle || find_event(own, step, event->words))
			return NULL;
		found = find_event(other, step, event->words);
	}
	return found;
}

static void find_largest(const struct run_timing *const timings[2], int side, struct timing_difference *largest)
{
	const struct run_timing *own = timings[side], *other = timings[!side];

	for (uint32_t i = 0; i < own->count; i++) {
		const struct timed_event *event = &own->events[i], *counterpart = find_counterpart(own, other, event);
		struct timing_difference difference = {.event = event->words, .step = event->step};
		uint64_t *after_ns = difference.after_ns;

		if (!counterpart)
			continue;
		after_ns[side] = event->time_ns - own->began_ns[event->step];
		after_ns[!side] = counterpart->time_ns - other->began_ns[event->step];
		difference.gap_ns = after_ns[0] > after_ns[1] ? after_ns[0] - after_ns[1] : after_ns[1] - after_ns[0];
		if (difference.gap_ns > largest->gap_ns + TIE_NS)
			*largest = difference;
	}
}

struct timing_difference run_timing_compare(const struct run_result *one, const struct run_result *other)
{
	const struct run_timing *const timings[2] = {run_left(one, &run_timing_watcher),
						     run_left(other, &run_timing_watcher)};
	struct timing_difference largest = {0};

	for (int side = 0; side < 2 && timings[0] && timings[1]; side++)
		find_largest(timings, side, &largest);
	return largest;
}
