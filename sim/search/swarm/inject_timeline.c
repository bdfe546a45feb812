#include "sim/search/swarm/inject_timeline.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/judge/programs/roles.h"
#include "sim/search/swarm/output_signatures.h"

void inject_timeline_init(struct inject_timeline *timeline, const struct scenario *scenario)
{
	*timeline = (struct inject_timeline){.durations_ns = allocate(scenario->step_count, sizeof(uint64_t)),
					     .has_recurring_output = allocate(scenario->step_count, sizeof(bool))};
}

static struct program_moment *add_moment(struct inject_timeline *timeline, enum moment_kind kind,
					 const struct observation *observation)
{
	timeline->moments = doubled(timeline->moments, timeline->count, sizeof *timeline->moments);
	timeline->moments[timeline->count] = (struct program_moment){
		.kind = kind,
		.step = observation->step,
		.offset_ns = observation->time_ns - timeline->step_began_ns,
		.node = observation->node,
		.program = kind == MOMENT_CALLBACK ? UINT32_MAX : (uint32_t)observation->context};
	return &timeline->moments[timeline->count++];
}

static uint32_t count_texts(const struct expectation *expect)
{
	uint32_t count = 0;

	for (uint32_t i = 0; i < expect->output_count; i++)
		count += expect->outputs[i].count;
	return count;
}

static void match_texts(struct inject_timeline *timeline, const struct expectation *expect,
			const struct observation *line)
{
	uint32_t *count = timeline->text_counts;
	bool recur = true;

	for (const struct output_pattern *output = expect->outputs; output < expect->outputs + expect->output_count;
	     output++)
		for (uint32_t i = 0; i < output->count; i++, count++) {
			*count += output->program == line->context && line_contains(line->text, output->lines[i]);
			recur &= *count > 1;
		}
	timeline->has_recurring_output[line->step] = recur;
}

static void add_line(struct inject_timeline *timeline, const struct scenario *scenario,
		     const struct observation *observation)
{
	struct program_moment *moment = add_moment(timeline, MOMENT_LINE, observation);

	moment->signature = line_signature(observation->text, strlen(observation->text));
	if (scenario->steps[observation->step].expect.output_count)
		match_texts(timeline, &scenario->steps[observation->step].expect, observation);
	for (uint32_t i = 0; i < scenario->role_count; i++)
		moment->takes_role |= role_has_program(&scenario->roles[i], moment->program) &&
				      role_change_of(&scenario->roles[i], observation->text) == ROLE_BEGINS;
	for (uint32_t i = 0; i < scenario->quorum_need_count; i++)
		moment->takes_role |= scenario->quorum_needs[i].holders &&
				      role_has_program(&scenario->quorum_needs[i].role, moment->program) &&
				      line_longest_text(observation->text, scenario->quorum_needs[i].role.from);
	for (uint32_t i = 0; scenario->progress && i < scenario->progress->count; i++)
		moment->takes_role |= line_pattern_matches(&scenario->progress->lines[i], observation);
}

void inject_timeline_observe(struct inject_timeline *timeline, const struct scenario *scenario,
			     const struct observation *observation)
{
	switch (observation->kind) {
	case OBSERVE_STEP_BEGIN:
		timeline->step_began_ns = observation->time_ns;
		free(timeline->text_counts);
		timeline->text_counts =
			allocate(count_texts(&scenario->steps[observation->step].expect) + 1, sizeof(uint32_t));
		break;
	case OBSERVE_STEP_END:
		timeline->durations_ns[observation->step] = observation->time_ns - timeline->step_began_ns;
		break;
	case OBSERVE_PROGRAM_STARTED:
		(void)add_moment(timeline, MOMENT_START, observation);
		break;
	case OBSERVE_PROGRAM_LINE:
		add_line(timeline, scenario, observation);
		break;
	case OBSERVE_QUEUED:
		if (scenario->clients[observation->client].real) {
			struct program_moment *moment = add_moment(timeline, MOMENT_CALLBACK, observation);

			moment->node = scenario->clients[observation->client].node;
			moment->signature = SIGNATURE_COUNT + observation->notification->kind;
		}
		break;
	default:
		break;
	}
}

void inject_timeline_end_program(struct inject_timeline *timeline, const struct observation *observation)
{
	(void)add_moment(timeline, MOMENT_EXIT, observation);
}

bool inject_timeline_is_running(const struct inject_timeline *timeline, uint32_t program, uint32_t step,
				uint64_t offset_ns)
{
	bool is_running = false;

	for (const struct program_moment *moment = timeline->moments; moment < timeline->moments + timeline->count;
	     moment++) {
		if (moment->step > step || (moment->step == step && moment->offset_ns >= offset_ns))
			break;
		if (moment->program == program && moment->kind != MOMENT_LINE)
			is_running = moment->kind == MOMENT_START;
	}
	return is_running;
}

void inject_timeline_free(struct inject_timeline *timeline)
{
	free(timeline->durations_ns);
	free(timeline->has_recurring_output);
	free(timeline->text_counts);
	free(timeline->moments);
}
