/*
 * What only a run tells: its own warnings, faults that changed nothing, trackers that were told nothing.
 */
#include "sim/writing/lint/lint.h"
#include "sim/judge/named_verdicts.h"

static void add_warning(struct lint *lint, const struct scenario *scenario, const struct verdict *verdict)
{
	struct verdict_words words = verdict_words(scenario, verdict);

	lint_add(lint, lint_check_of(verdict->warning), verdict->at, words.why, "%s", words.came);
	verdict_words_free(&words);
}

/*
 * lint starts no programs. With them, steps take other times, votes change, and nodes are fenced or shut down. So of a
 * scenario that has programs, only the warnings count that none of this can remove.
 */
static bool holds_with_programs(const struct verdict *verdict)
{
	if (verdict->kind != VERDICT_WARNING)
		return false;
	switch (verdict->warning) {
	case WARNING_SETTING:
	case WARNING_LONG_CUT:
	case WARNING_MACHINE_STAYS_UP:
	case WARNING_NO_NODE_STARTED:
	case WARNING_UNUSED_FAULT: /* the checker leaves out those that a program may use */
		return true;
	case WARNING_NO_CONNECTION:
		return !verdict->programs[0];
	default:
		return false;
	}
}

void lint_result(struct lint *lint, const struct scenario *scenario, const struct run_result *result)
{
	for (uint32_t i = 0; i < result->verdict_count; i++) {
		const struct verdict *verdict = &result->verdicts[i];
		struct verdict_words words;
		const struct step *step;

		if (scenario_has_programs(scenario) && !holds_with_programs(verdict))
			continue;
		if (verdict->kind == VERDICT_WARNING)
			add_warning(lint, scenario, verdict);
		if (verdict->kind != VERDICT_INERT || verdict->step >= scenario->step_count)
			continue;
		step = &scenario->steps[verdict->step];
		words = verdict_words(scenario, verdict);
		if (!step->server && !lint_has(lint, LINT_IDLE_STEP, step->at)) /* votes move without any ring */
			lint_add(lint, LINT_INERT_FAULT, step->at,
				 "remove it, or make it matter: use another node, another time or a longer wait",
				 "%s: %s", step_label(step), words.came);
		verdict_words_free(&words);
	}
	if (result->vacuous)
		lint_add(lint, LINT_VACUOUS, scenario->at, "add a trackstart on a node whose view matters",
			 "%s: no tracker receives a callback in the run", scenario->name);
}
