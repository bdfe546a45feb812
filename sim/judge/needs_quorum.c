#include "sim/judge/needs_quorum.h"

#include "sim/judge/client_rules.h"
#include "sim/judge/judge.h"
#include "sim/judge/run_properties.h"

enum need_failure { KEEPS_WITHOUT_QUORUM, KEEPS_WITHOUT_COROSYNC, TAKES_WITHOUT_QUORUM };

struct need_holder { /* one for each entry of `needs_quorum` and each program */
	uint64_t claimed_ns;
	uint64_t quorate_ns; /* the last moment at which its node had quorum, or it was suspended */
	uint8_t holds, has_held, is_reported;
	uint8_t reserved[5];
	char line[ROLE_QUOTE_BYTES]; /* with which it has taken the role */
};

size_t needs_quorum_size(const struct scenario *scenario)
{
	return (size_t)scenario->quorum_need_count * scenario->program_count * sizeof(struct need_holder);
}

static struct need_holder *need_holders(const struct judge *judge, uint32_t number)
{
	return (struct need_holder *)(void *)((char *)judge->check + judge->check->needs_quorum_at) +
	       (size_t)number * judge->scenario->program_count;
}

static void report_need(const struct judge *judge, const struct quorum_need *need, uint32_t program,
			struct need_holder *holder)
{
	const uint32_t node = judge->scenario->programs[program].node;
	const enum need_failure failure = holder->claimed_ns > holder->quorate_ns + need->within_ns
						  ? TAKES_WITHOUT_QUORUM
					  : judge_node(judge, node)->up ? KEEPS_WITHOUT_QUORUM
									: KEEPS_WITHOUT_COROSYNC;
	struct verdict verdict;

	holder->is_reported = 1;
	judge_expectation(judge, &verdict, EXPECTED_NEEDS_QUORUM, need->role.at, node, NOBODY);
	verdict_add_mode(&verdict, failure);
	say(verdict.expected, "needs_quorum: %s %s", judge->scenario->programs[program].name,
	    need->role.until.count ? "prints " : "exits");
	append_texts(verdict.expected, need->role.until);
	say(verdict.expected, "%s within ", need->role.until.count ? ", or exits," : "");
	say_seconds(verdict.expected, need->within_ns / SCENARIO_MS);
	say(verdict.expected, " after losing quorum or corosync");
	say(verdict.came, "it %s the role, although its node has had no %s since ",
	    failure == TAKES_WITHOUT_QUORUM ? "takes" : "keeps", judge_node(judge, node)->up ? "quorum" : "corosync");
	say_seconds(verdict.came, holder->quorate_ns / SCENARIO_MS);
	say(verdict.came, ":\n");
	append_quote(verdict.came, judge, program, holder->claimed_ns, holder->line);
	(void)snprintf(verdict.why, sizeof verdict.why, "a correct client %s",
		       failure == KEEPS_WITHOUT_COROSYNC
			       ? "treats any error of dispatch or of a query as the loss of quorum"
			       : "acts only while the latest quorum callback or query says that its node is quorate");
	client_violation_report(judge, &verdict);
}

static void follow_holder(const struct judge *judge, const struct quorum_need *need, uint32_t program,
			  struct need_holder *holder)
{
	const struct observation *seen = judge->seen;
	const struct seen_node *node = judge_node(judge, judge->scenario->programs[program].node);
	const bool is_own = is_about_instance(seen) && seen->context == program;
	const char *text = NULL;
	const enum role_change change = is_own && seen->kind == OBSERVE_PROGRAM_LINE
						? role_change_of_line(judge, &need->role, &text)
						: ROLE_STAYS;

	if ((node->up && node->quorate) || program_is_suspended(judge, program))
		holder->quorate_ns = seen->time_ns;
	if (change == ROLE_BEGINS && !holder->holds) {
		holder->claimed_ns = seen->time_ns;
		copy_quote(holder->line, sizeof holder->line, seen->text, text);
		holder->holds = holder->has_held = 1;
	}
	if (holder->holds && !holder->is_reported && seen->time_ns > holder->quorate_ns + need->within_ns)
		report_need(judge, need, program, holder);
	if (change == ROLE_ENDS || (is_own && is_end_of_instance(judge)))
		holder->holds = 0;
}

uint32_t needs_quorum_count(const struct scenario *scenario)
{
	return scenario->quorum_need_count;
}

bool needs_quorum_was_tested(const struct judge *judge, uint32_t number, struct untested_claim *claim)
{
	const struct exclusive_role *role = &judge->scenario->quorum_needs[number].role;

	for (uint32_t i = 0; i < judge->scenario->program_count; i++)
		if (need_holders(judge, number)[i].has_held)
			return true;
	claim->at = role->at;
	say(claim->reason, "needs_quorum checked nothing: no instance printed a line with ");
	append_texts(claim->reason, role->from);
	claim->fix = "compare 'from' with the output that -v shows";
	return false;
}

void needs_quorum_observe(const struct judge *judge)
{
	const struct scenario *scenario = judge->scenario;

	for (uint32_t i = 0; i < scenario->quorum_need_count; i++) {
		for (uint32_t k = 0; k < scenario->program_count && !programs_are_ending(judge); k++)
			if (role_has_program(&scenario->quorum_needs[i].role, k))
				follow_holder(judge, &scenario->quorum_needs[i], k, &need_holders(judge, i)[k]);
	}
}
