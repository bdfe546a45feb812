/* The scenario's own expectations: when each kind is checked in a step. expect_events.h lists the kinds about events. */
#include <string.h>

#include "sim/judge/expect_events.h"
#include "sim/judge/expect_period.h"
#include "sim/judge/pacemaker/fenced_nodes.h"
#include "sim/judge/programs/library_fields.h"
#include "sim/scenario/expect_keys.h"

uint32_t step_for_event(const struct scenario *scenario, uint32_t step, enum expect_key key, uint32_t owner)
{
	for (const struct step *at = &scenario->steps[step]; is_bare_expect(scenario, step + 1); at++, step++)
		if (key == EXPECT_CALLBACKS ? expects_callbacks_of(&at->expect, owner)
		    : key == EXPECT_LOG     ? log_pattern_of(at, owner) != NULL
					    : at->expect.refused_count != 0)
			break;
	return step;
}

/* NULL between steps. */
const struct step *checking_step(const struct judge *judge, enum expect_key key, uint32_t node)
{
	return step_now(judge) ? judge_step(judge, step_for_event(judge->scenario, judge->check->step, key, node))
			       : NULL;
}

/* A bare `expect` keeps what the step before has not checked. */
void expect_begin(const struct judge *judge)
{
	struct check *check = judge->check;
	const struct step *before = is_bare_expect(judge->scenario, check->step) ? step_now(judge) - 1 : NULL;

	if (before)
		check->first_stream += before->expect.callbacks_count;
	else
		reset_streams(judge);
	memset(&check->answer, 0, sizeof check->answer);
	if (!before || before->expect.refused_count)
		check->refused_bits = check->refused_came = 0;
	for (uint32_t i = 0; i < check->node_count; i++) {
		struct seen_node *node = judge_node(judge, i);

		if (before && !log_pattern_of(before, i))
			continue;
		node->logged = node->found = 0;
		memset(node->log, 0, sizeof node->log);
	}
}

/* Programs come first: if several items become true together, their failure has the most to show. */
bool expect_events_hold(const struct judge *judge, uint32_t step, struct unmet_item *unmet)
{
	const struct expectation *expect = &judge->scenario->steps[step].expect;

	if (expect->has_empty_values || !programs_hold(judge, step, unmet) || !callbacks_hold(judge, step, unmet))
		return false;
	for (uint32_t i = 0; i < expect->refused_count && i < 32; i++)
		if (!((judge->check->refused_bits >> i) & 1))
			return note_unmet(unmet, EXPECT_REFUSED, i, 0);
	for (uint32_t i = 0; i < expect->log_count; i++)
		if (!log_is_right(judge, &expect->logs[i]))
			return note_unmet(unmet, EXPECT_LOG, i, 0);
	if (!reply_holds(judge, &expect->reply))
		return note_unmet(unmet, EXPECT_REPLY, 0, 0);
	return fenced_holds(judge, &expect->fenced) || note_unmet(unmet, EXPECT_FENCED, 0, 0);
}

static void report_conditions(const struct judge *judge, const struct expectation *expect, uint32_t from, uint32_t to)
{
	for (uint32_t i = from; i < to; i++)
		if (condition_truth(judge, expect, i) == IS_FALSE)
			condition_report(judge, expect, i);
}

void expect_report(const struct judge *judge, const struct step *step)
{
	const struct expectation *expect = &step->expect;
	const uint32_t of_nodes = expect_total(expect, SPAN_MOMENT | ABOUT_NODE);

	for (uint32_t i = 0; i < expect->refused_count; i++)
		refused_end(judge, i, &expect->refused[i]);
	for (uint32_t i = 0; i < expect->log_count; i++)
		log_end(judge, &expect->logs[i]);
	reply_end(judge, step);
	report_conditions(judge, expect, 0, of_nodes);
	callbacks_report(judge, expect);
	programs_end(judge, expect);
	fenced_end(judge, &expect->fenced);
	report_conditions(judge, expect, of_nodes, condition_count(expect));
}

static void check_step(const struct judge *judge, const struct step *step)
{
	const struct expectation *expect = &step->expect;

	judge->check->expectations += check_compares(expect);
	if (expect->within_at.line)
		within_end(judge, step);
	else
		expect_report(judge, step);
	resources_end(judge, expect);
	stale_end(judge, expect);
	if (expect->fenced.at.line && !expect->fenced.nodes.count)
		warn_of_short_exclusion(judge, EXPECT_FENCED, expect->fenced.at, NOBODY);
	callbacks_step_end(judge, expect);
}

static void report_empty_values(const struct judge *judge, const struct step *step)
{
	struct verdict verdict;

	judge_expectation(judge, &verdict, EXPECTED_OTHER, step->expect.at, NOBODY, NOBODY);
	say(verdict.expected, "each key of expect has a value");
	say(verdict.came, "--update has left one empty or outdated, so this step is not checked");
	judge_tell(judge, &verdict);
}

void expect_end(const struct judge *judge)
{
	const struct step *step = step_now(judge);

	if (!step)
		return;
	refused_unexpectedly(judge);
	if (judge->check->programs_at) {
		programs_step_end(judge, step);
		library_fields_check(judge, &step->expect);
	}
	if (step->expect.at.line && step->expect.has_empty_values)
		report_empty_values(judge, step);
	else if (step->expect.at.line)
		check_step(judge, step);
}
