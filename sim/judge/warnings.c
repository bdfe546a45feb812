/*
 * Warning ids, suppression of warnings, and the warning about faults that last much longer than the scenario
 * suggests.
 */
#include "sim/judge/warnings.h"

#include <stdio.h>
#include <string.h>

#include "sim/base/amount.h"
#include "sim/judge/judge.h"

/* A fault is "much longer" if it lasts at least twice its written duration, and at least this much longer. */
#define LONG_CUT_EXCESS_NS (1000 * SCENARIO_MS)

enum warning_weight {
	FAILS_WRITTEN_STEPS, /* it is about the scenario as written, which a search changes */
	FAILS_ANY_STEPS,
	FAILS_WITH_STRICT, /* it is no error of the user */
};

/* A search reports how a program ends by itself, so that it can add an `exit` to the scenario that it saves. */
static const struct {
	const char *id, *expectation;
	enum warning_weight weight;
} warning_table[WARNING_COUNT] = {
	[WARNING_NONE] = {"", NULL, FAILS_WRITTEN_STEPS},
	[WARNING_SETTING] = {"setting", "each setting has an effect", FAILS_WRITTEN_STEPS},
	[WARNING_REFUSED_CALL] = {"refused-call", "the call succeeds", FAILS_WRITTEN_STEPS},
	[WARNING_NO_CONNECTION] = {"no-connection", "the client has a connection that can receive callbacks",
				   FAILS_WRITTEN_STEPS},
	[WARNING_UNCHECKED_CALLBACKS] = {"unchecked-callbacks", "each callback between two expectations is checked",
					 FAILS_WRITTEN_STEPS},
	[WARNING_LONG_CUT] = {"long-cut", "the fault lasts about as long as the wait", FAILS_WRITTEN_STEPS},
	[WARNING_MACHINE_STAYS_UP] = {"machine-stays-up", "the step also restarts the node's programs",
				      FAILS_WRITTEN_STEPS},
	[WARNING_UNUSED_FAULT] = {"unused-fault", "each injected fault takes effect", FAILS_WRITTEN_STEPS},
	[WARNING_PROGRAM_FAILED] = {"program-failed", "no program exits with an error", FAILS_WRITTEN_STEPS},
	[WARNING_PROGRAM_KILLED] = {"program-killed", "no program crashes or is killed", FAILS_WRITTEN_STEPS},
	[WARNING_PROGRAM_RUNNING] = {"program-running", "the program ends before the scenario does",
				     FAILS_WRITTEN_STEPS},
	[WARNING_NO_NODE_STARTED] = {"no-node-started", "a node starts", FAILS_WRITTEN_STEPS},
	[WARNING_MISALIGNED] = {"misaligned", "corosync's memory accesses are aligned", FAILS_WITH_STRICT},
	[WARNING_NO_PACKETS] = {"undecoded-packets", "corosync's packets can be decoded", FAILS_WRITTEN_STEPS},
	[WARNING_WAIVED] = {"waived-violation", "no rule is violated", FAILS_WRITTEN_STEPS},
	[WARNING_REFUSED_SYSCALL] = {"refused-syscall", "the virtual node supports each system call",
				     FAILS_ANY_STEPS},
	[WARNING_PREEMPTED] = {"preempted", "the run is reproducible", FAILS_WITH_STRICT},
	[WARNING_SHARED_DATA] = {"shared-data", "the fault reaches all data of the node", FAILS_ANY_STEPS},
	[WARNING_OUT_OF_MEMORY] = {"out-of-memory", "each node stays within its memory limit", FAILS_ANY_STEPS},
	[WARNING_EMPTY_EXPECTATION] = {"empty-expectation", "each expectation compares something",
				       FAILS_WRITTEN_STEPS},
	[WARNING_CANNOT_FAIL] = {"cannot-fail", "the run tests each expectation", FAILS_WRITTEN_STEPS},
	[WARNING_CLIENT_RULE] = {"client-rule", NULL, FAILS_WITH_STRICT},
	[WARNING_EARLY_EXIT] = {"early-exit", "the program keeps running", FAILS_ANY_STEPS},
	[WARNING_NODE_RESET] = {"node-reset", "no node resets itself", FAILS_WRITTEN_STEPS},
	[WARNING_UNDECIDED] = {"undecided", "the result does not depend on a race", FAILS_WRITTEN_STEPS},
	[WARNING_PROGRAM_NOT_STARTED] = {"program-not-started", "each declared program starts", FAILS_WRITTEN_STEPS},
};

const char *warning_id(enum warning_kind warning)
{
	return warning_table[warning].id;
}

enum warning_kind warning_find(const char *id)
{
	for (enum warning_kind warning = WARNING_NONE + 1; warning < WARNING_COUNT; warning++)
		if (strcmp(id, warning_id(warning)) == 0)
			return warning;
	return WARNING_NONE;
}

const char *warning_expectation(enum warning_kind warning)
{
	return warning_table[warning].expectation;
}

bool warning_needs_strict(enum warning_kind warning)
{
	return warning_table[warning].weight == FAILS_WITH_STRICT;
}

bool warning_fails_search(enum warning_kind warning)
{
	return warning_table[warning].weight == FAILS_ANY_STEPS;
}

bool warning_is_about_steps(enum warning_kind warning)
{
	switch (warning) {
	case WARNING_SETTING:
	case WARNING_NO_CONNECTION:
	case WARNING_UNCHECKED_CALLBACKS:
	case WARNING_LONG_CUT:
	case WARNING_MACHINE_STAYS_UP:
	case WARNING_UNUSED_FAULT:
	case WARNING_EMPTY_EXPECTATION:
	case WARNING_CANNOT_FAIL:
	case WARNING_PROGRAM_NOT_STARTED:
	case WARNING_REFUSED_CALL:
		return true;
	default:
		return false;
	}
}

bool warning_is_accepted(const struct scenario *scenario, enum warning_kind warning)
{
	return scenario_has_tag(scenario, warning_id(warning)) ||
	       (scenario->outcome && warning_is_about_steps(warning));
}

/* Suppresses duplicates, which each round of a repeat would produce. */
static bool is_new(struct check *check, enum warning_kind kind, struct position at)
{
	uint64_t digest = digest_add(digest_add(digest_add(0, kind), at.line), at.column);

	for (uint32_t i = 0; i < WARNINGS_KEPT; i++)
		if (check->warned[i] == digest)
			return false;
	check->warned[check->warning_count++ % WARNINGS_KEPT] = digest;
	return true;
}

bool judge_warning(const struct judge *judge, struct verdict *verdict, enum warning_kind kind, struct position at)
{
	if (judge->warns && (kind == WARNING_CANNOT_FAIL || kind == WARNING_UNUSED_FAULT) &&
	    programs_failed_to_execute(judge))
		return false;
	if (!judge->warns || warning_is_accepted(judge->scenario, kind) || !is_new(judge->check, kind, at))
		return false;
	judge_expectation(judge, verdict, EXPECTED_OTHER, at, NOBODY, NOBODY);
	verdict->kind = VERDICT_WARNING;
	verdict->warning = kind;
	return true;
}

void warning_report(const struct judge *judge, struct verdict *verdict, const char *fix)
{
	(void)snprintf(verdict->why, sizeof verdict->why, "%s", fix);
	judge_tell(judge, verdict);
}

/* ---- hazards that the scenario declares ---- */

static bool expects_split(const struct expectation *expect)
{
	return expect && expect->has_split_brain && expect->split_brain;
}

static bool expects_quorate_of(const struct expectation *expect, uint32_t node)
{
	for (uint32_t i = 0; i < expect->quorate_count; i++)
		if (expect->quorate[i].node == node)
			return true;
	return false;
}

bool hazard_is_expected(const struct scenario *scenario, const struct verdict *verdict)
{
	if (scenario_has_tag(scenario, hazard_id(verdict->hazard)))
		return true;
	/* A split brain is reported only once in a run, so any later step may be the one that expects it. */
	for (uint32_t i = verdict->step; i < scenario->step_count; i++) {
		const struct expectation *expect = &scenario->steps[i].expect;

		if (verdict->rule == RULE_I1 ? expects_split(expect) || expects_split(expect->always)
					     : expects_quorate_of(expect, verdict->node))
			return true;
		if (verdict->rule != RULE_I1 && !is_bare_expect(scenario, i + 1))
			break;
	}
	return false;
}

/* ---- fault, wait, repair ---- */

static bool share_a_node(const struct step *one, const struct step *other)
{
	for (uint32_t i = 0; i < one->nodes.count; i++)
		if (index_list_has(&other->nodes, one->nodes.index[i]))
			return true;
	return (one->server && other->server) || one->located;
}

static bool cuts_network(const struct step *step)
{
	return step->verb == VERB_PARTITION || (step->verb == VERB_LINK && step->link_has_up && !step->link_up);
}

/* What the fault is called in the warning; NULL: `repair` does not undo `fault`. */
static const char *undone_fault(const struct step *fault, const struct step *repair)
{
	switch (repair->verb) {
	case VERB_HEAL:
		return cuts_network(fault) ? "cut" : NULL;
	case VERB_PARTITION:
		return cuts_network(fault) && repair->group_count == 1 ? "cut" : NULL;
	case VERB_LINK:
		return cuts_network(fault) && repair->link_has_up && repair->link_up ? "cut" : NULL;
	case VERB_RESUME:
		return fault->verb == VERB_PAUSE && share_a_node(fault, repair) ? "pause" : NULL;
	case VERB_START:
		return (fault->verb == VERB_CRASH || fault->verb == VERB_STOP) && share_a_node(fault, repair)
			       ? "downtime"
			       : NULL;
	case VERB_QDEVICE_RESUME:
		return fault->verb == VERB_QDEVICE_PAUSE && share_a_node(fault, repair) ? "pause" : NULL;
	case VERB_QDEVICE_START:
		return (fault->verb == VERB_QDEVICE_STOP || fault->verb == VERB_QDEVICE_KILL) &&
				       share_a_node(fault, repair)
			       ? "downtime"
			       : NULL;
	default:
		return NULL;
	}
}

/*
 * Returns the step before the waits that precede `repair`, and their written duration. NULL if there is no wait, or
 * if an expectation or an `at` shows that the author knows the actual duration.
 */
static const struct step *fault_before(const struct step *first, const struct step *repair, uint64_t *written_ns)
{
	const struct step *step = repair;

	*written_ns = 0;
	do {
		if (step == first || step->has_at || step[-1].expect.at.line || step[-1].during)
			return NULL;
		*written_ns += step->after_ns > step[-1].wait_ns ? step->after_ns : step[-1].wait_ns;
	} while ((--step)->verb == VERB_WAIT);
	return step + 1 == repair || !*written_ns ? NULL : step; /* `wait: 0s` only lets the cluster settle */
}

static void check_cut(const struct judge *judge, const struct step *repair)
{
	const uint64_t actual_ns = judge->seen->time_ns - judge->check->fault_began_ns;
	uint64_t written_ns;
	const struct step *fault = fault_before(judge->scenario->steps, repair, &written_ns);
	const char *what = fault && !fault->for_ns ? undone_fault(fault, repair) : NULL;
	char written[DURATION_TEXT], fix[512] = "";
	struct verdict verdict;

	if (!what || actual_ns < 2 * written_ns || actual_ns < written_ns + LONG_CUT_EXCESS_NS ||
	    !judge_warning(judge, &verdict, WARNING_LONG_CUT, fault[1].at))
		return;
	duration_text(written_ns, written);
	verdict.step = (uint32_t)(fault + 1 - judge->scenario->steps);
	say(verdict.came, "the %s lasted ", what);
	say_seconds(verdict.came, (actual_ns + 50 * SCENARIO_MS) / (100 * SCENARIO_MS) * 100);
	say(verdict.came, ", not %s: a step begins only when the cluster has settled", written);
	say(fix,
	    "for a %s of %s, drop the wait and give the %s step 'after: %s'; if the long %s is intended, expect its "
	    "effect "
	    "in the %s step",
	    what, written, step_label(repair), written, what, step_label(fault));
	warning_report(judge, &verdict, fix);
}

void warn_of_long_cut(const struct judge *judge)
{
	const struct step *step = judge_step(judge, judge->check->step);

	if (step->verb == VERB_WAIT)
		return;
	check_cut(judge, step);
	judge->check->fault_began_ns = judge->seen->time_ns;
}
