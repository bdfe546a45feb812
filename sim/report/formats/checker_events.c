#include "sim/report/formats/checker_events.h"

#include <stdlib.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/judge/current_state.h"
#include "sim/judge/judge.h"
#include "sim/report/formats/history.h"
#include "sim/world/sender_event.h"

struct shown_role {
	enum role_state state;
	bool has_failed; /* `needs_quorum`, in the current loss of quorum */
	uint64_t event;  /* with which the state began */
};

struct checker_events {
	struct history *history;
	const struct judge *judge;
	const struct world_view *view; /* NULL until the first observation */
	bool has_changed, was_settled; /* since, and at, the last look for a split brain */
	bool *is_split, *was_split;    /* by node */
	struct shown_role *roles;      /* by program */
	bool *is_twice;                /* by resource */
	uint32_t resource_count;
	bool *is_lost; /* by command; NULL: no word is */
	uint64_t lost_count;
};

struct checker_events *checker_events_new(struct history *history)
{
	struct checker_events *events = allocate(1, sizeof *events);

	events->history = history;
	events->is_split = allocate(history->scenario->node_count + 1, sizeof *events->is_split);
	events->was_split = allocate(history->scenario->node_count + 1, sizeof *events->was_split);
	events->roles = allocate(history->scenario->program_count + 1, sizeof *events->roles);
	return events;
}

void checker_events_free(struct checker_events *events)
{
	free(events->is_split);
	free(events->was_split);
	free(events->roles);
	free(events->is_twice);
	free(events->is_lost);
	free(events);
}

static void sample_split(struct checker_events *events, bool is_step_end)
{
	struct judge judge = *events->judge;

	judge.view = events->view;
	judge.is_sampling = !is_step_end;
	find_split_nodes(&judge, events->is_split);
	for (uint32_t node = 0; node < judge.scenario->node_count; node++) {
		if (events->is_split[node] == events->was_split[node])
			continue;
		events->was_split[node] = events->is_split[node];
		history_add(events->history, node,
			    history_text(events->history,
					 text_format("\"event\":\"split\",\"value\":%d", events->is_split[node])));
	}
}

static uint32_t role_text(const struct checker_events *events, uint32_t program)
{
	static const char *const names[] = {[ROLE_STATE_NONE] = "none",
					    [ROLE_STATE_HELD] = "held",
					    [ROLE_STATE_LOSING] = "losing",
					    [ROLE_STATE_OVERLAP] = "overlap",
					    [ROLE_STATE_NO_QUORUM] = "no quorum"};
	struct text_stream text;

	(void)fprintf(text_open(&text), "\"event\":\"role\",\"role\":\"%s\"", names[events->roles[program].state]);
	history_print_name(text.file, "owner", trace_program_name(events->history->scenario, program));
	return history_text(events->history, text_close(&text));
}

static void sample_role(struct checker_events *events, uint32_t program)
{
	const struct scenario *scenario = events->history->scenario;
	const enum role_state exclusive = exclusive_role_state(events->judge, program);
	const uint32_t node = scenario->programs[program].node;
	enum role_state state = quorum_role_state(events->judge, program);
	struct shown_role *role = &events->roles[program];

	role->has_failed = role->has_failed && state == ROLE_STATE_LOSING;
	if (role->has_failed)
		state = ROLE_STATE_NO_QUORUM;
	else if (exclusive > state)
		state = exclusive;
	if (state == role->state)
		return;
	role->state = state;
	role->event = events->history->count;
	history_add(events->history, node < scenario->node_count ? node : NOBODY, role_text(events, program));
}

static void sample_resources(struct checker_events *events)
{
	const char *name;

	for (uint32_t i = 0; (name = resource_seen(events->judge, i)); i++) {
		struct text_stream text;

		if (i == events->resource_count) {
			events->is_twice =
				doubled(events->is_twice, events->resource_count++, sizeof *events->is_twice);
			events->is_twice[i] = false;
		}
		if (events->is_twice[i] == resource_is_twice(events->judge, i))
			continue;
		events->is_twice[i] = !events->is_twice[i];
		(void)fprintf(text_open(&text), "\"event\":\"twice\",\"value\":%d", events->is_twice[i]);
		history_print_name(text.file, "resource", name);
		history_add(events->history, NOBODY, history_text(events->history, text_close(&text)));
	}
}

static void blame_command(struct checker_events *events, uint32_t node, uint32_t number, uint32_t rule)
{
	history_add(events->history, node,
		    history_text(events->history, text_format("\"event\":\"blamed\",\"number\":%u,\"text\":\"%s\"",
							      number, check_rules[rule].id)));
}

static void sample_lost_words(struct checker_events *events)
{
	for (uint32_t i = 0; events->lost_count < lost_word_count(events->judge); i++) {
		if (!events->is_lost)
			events->is_lost = allocate(SENDER_COMMANDS_MAX, sizeof *events->is_lost);
		if (events->is_lost[i] || !word_was_lost(events->judge, i))
			continue;
		events->is_lost[i] = true;
		events->lost_count++;
		blame_command(events, NOBODY, i, RULE_LOST_WRITE);
	}
}

void checker_events_observe(struct checker_events *events, const struct world_view *view,
			    const struct observation *observation)
{
	events->view = view;
	events->has_changed = true;
	if (events->judge)
		sample_lost_words(events);
	if (observation->kind != OBSERVE_STEP_END || !events->judge)
		return;
	sample_split(events, observation->number ||
				     events->history->scenario->steps[observation->step].expect.has_split_brain);
	events->has_changed = false;
}

/* The verdict comes when the time is up, but it is about the whole loss of quorum. */
void checker_events_verdict(struct checker_events *events, const struct verdict *verdict)
{
	struct shown_role *role;

	if (verdict->rule == RULE_LOST_WRITE && events->judge)
		sample_lost_words(events);
	else if (verdict->command_plus_one)
		blame_command(events, verdict->node, verdict->command_plus_one - 1, verdict->rule);
	if (verdict->expectation != EXPECTED_NEEDS_QUORUM || !verdict->programs[0])
		return;
	role = &events->roles[verdict->programs[0] - 1];
	role->has_failed = true;
	if (role->state != ROLE_STATE_LOSING)
		return;
	role->state = ROLE_STATE_NO_QUORUM;
	events->history->events[role->event].text = role_text(events, verdict->programs[0] - 1);
}

/* A top-level `always` begins after it, because nodes that boot alone may be quorate until they meet. */
static bool is_first_step_sampled(const struct scenario *scenario)
{
	for (uint32_t i = 0; i < scenario->step_count && (i == 0 || is_bare_expect(scenario, i)); i++)
		if (scenario->steps[i].expect.always || scenario->steps[i].round)
			return true;
	return false;
}

void checker_events_sample(struct checker_events *events, const struct judge *judge)
{
	bool is_settled;

	events->judge = judge;
	if (!events->view)
		return;
	is_settled = events->view->settled(events->view->world);
	if (!events->has_changed && is_settled == events->was_settled)
		return;
	events->was_settled = is_settled;
	events->has_changed = false;
	if (events->history->touched_step > 0 || is_first_step_sampled(judge->scenario))
		sample_split(events, false);
	for (uint32_t i = 0; i < judge->scenario->program_count; i++)
		sample_role(events, i);
	if (judge->scenario->pacemaker)
		sample_resources(events);
}
