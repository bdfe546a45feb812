#include "sim/judge/programs/output_matches.h"

#include <string.h>

#include "sim/judge/programs/lifecycle.h"
#include "sim/judge/programs/literal_patterns.h"
#include "sim/scenario/line_text.h"

#define EARLY_TEXTS 64u

enum near_miss { NO_NEAR_MISS, MISS_IN_SAME_LINE, MISS_AS_PATTERN };

void output_match_line(struct output_match *match, const struct output_pattern *output, const char *line)
{
	if (match->count == output->count)
		return;
	if (line_contains(line, output->lines[match->count])) {
		const char *matched = output->lines[match->count++];
		const char *next = match->count < output->count ? output->lines[match->count] : NULL;

		/* A text that is listed twice asks for two lines. */
		match->near_miss = next && strcmp(next, matched) != 0 && line_contains(line, next) ? MISS_IN_SAME_LINE
												   : NO_NEAR_MISS;
		return;
	}
	if (match->near_miss != MISS_AS_PATTERN && line_matches_as_pattern(line, output->lines[match->count]))
		match->near_miss = MISS_AS_PATTERN;
	for (uint32_t i = match->count + 1; i < output->count && i < EARLY_TEXTS; i++)
		if (!(match->early >> i & 1) && line_contains(line, output->lines[i]))
			match->early |= UINT64_C(1) << i;
}

/* Does its entry in the file, such as `app`, also cover an instance whose node is up? */
static bool has_running_peer(const struct judge *judge, const struct output_pattern *output)
{
	const struct expectation *expect = &judge->scenario->steps[judge->check->step].expect;

	for (const struct output_pattern *peer = expect->outputs; peer < expect->outputs + expect->output_count;
	     peer++) {
		const uint32_t node = judge->scenario->programs[peer->program].node;

		if (memcmp(&peer->at, &output->at, sizeof peer->at) == 0 && node < judge->scenario->node_count &&
		    !why_down_as_told(judge, node))
			return true;
	}
	return false;
}

static bool explain_down_node(const struct judge *judge, const struct output_pattern *output, char why[WHY_MAX])
{
	const struct scenario_program *program = &judge->scenario->programs[output->program];
	const struct instance_record *record = instance_record(judge, output->program);

	if (!program->name || program->located || program->node >= judge->scenario->node_count ||
	    !(record->has_lost_power || record->phase == INSTANCE_NOT_STARTED) || instance_lives(record) ||
	    !why_down_as_told(judge, program->node))
		return false;
	why_silent(judge, program->node, why);
	if (program->instance_of && has_running_peer(judge, output))
		why_append(why, "; for the instances on the running nodes, write '%.64s@others'",
			   program->instance_of);
	return true;
}

bool output_explain_miss(const struct judge *judge, const struct output_match *match,
			 const struct output_pattern *output, char why[WHY_MAX])
{
	if (match->near_miss == MISS_AS_PATTERN) {
		why_append(why, "the text is compared literally, but a line would match it as a pattern: ");
		advise_regex(why, output->lines[match->count]);
	} else if (match->near_miss == MISS_IN_SAME_LINE) {
		why_append(why, "each text needs its own line, and these two are in the same one: join them into one "
				"text, or into a {regex: ...}");
	} else if (match->count < EARLY_TEXTS && match->early >> match->count & 1) {
		why_append(why, "the texts must come in the listed order, and a line with this one came earlier");
	} else {
		return explain_down_node(judge, output, why);
	}
	return true;
}
