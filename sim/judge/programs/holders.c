#include "sim/judge/programs/holders.h"

#include <sys/param.h>

#include "sim/base/ensure.h"
#include "sim/judge/judge.h"
#include "sim/judge/programs/call_gaps.h"
#include "sim/judge/programs/lifecycle.h"
#include "sim/judge/programs/needs_quorum.h"
#include "sim/judge/programs/quorate_partitions.h"
#include "sim/judge/programs/role_overlaps.h"

struct holders_watch {       /* of one entry of `needs_quorum`; a node_clock for each node follows its candidates */
	uint64_t overlap_ns; /* how long several have held the role by now */
	uint64_t wrong_limit_ns;       /* after which `wrong_state` fails */
	uint32_t sole_holder_plus_one; /* the latest */
	uint8_t was_due, has_reported_many, has_reported_none, reserved;
	char wrong_state[160]; /* at the end of the latest step; "": it was right */
	struct role_candidate {
		struct state_clock idle; /* with `all` */
		uint64_t vacant_ns; /* with `one`: how long it has had quorum by now, and has reached no holder */
	} candidates[];             /* by program */
};

struct node_clock {
	struct state_clock state;
	uint64_t many_ns, none_ns; /* the last such moments */
};

struct holder_census { /* of a partition; NOBODY: there is no such instance */
	uint32_t count, holders[2];
	uint32_t idle; /* the first without the role */
};

static size_t entry_size(const struct scenario *scenario)
{
	return sizeof(struct holders_watch) + scenario->program_count * sizeof(struct role_candidate) +
	       scenario->node_count * sizeof(struct node_clock);
}

size_t holders_size(const struct scenario *scenario)
{
	return scenario_counts_holders(scenario) ? scenario->quorum_need_count * entry_size(scenario) : 0;
}

static struct holders_watch *holders_watch(const struct judge *judge, const struct quorum_need *need)
{
	return (void *)((char *)judge->check + judge->check->holders_at +
			(size_t)(need - judge->scenario->quorum_needs) * entry_size(judge->scenario));
}

static struct node_clock *node_clock(const struct judge *judge, const struct quorum_need *need, uint32_t node)
{
	return (struct node_clock *)(void *)&holders_watch(judge, need)->candidates[judge->scenario->program_count] +
	       node;
}

static bool holds_role(const struct judge *judge, const struct quorum_need *need, uint32_t program)
{
	return role_has_program(&need->role, program) && quorum_role_hold(judge, need, program)->is_held;
}

static struct holder_census count_holders(const struct judge *judge, const struct quorum_need *need,
					  const struct quorate_partition *partition)
{
	struct holder_census census = {0, {NOBODY, NOBODY}, NOBODY};

	for (uint32_t i = 0; i < judge->scenario->program_count; i++) {
		if (!partition_has_instance(judge, partition, i))
			continue;
		if (!holds_role(judge, need, i))
			census.idle = census.idle == NOBODY ? i : census.idle;
		else if (census.count++ < 2)
			census.holders[census.count - 1] = i;
	}
	return census;
}

/* ---- the rules ---- */

static void begin_violation(const struct judge *judge, struct verdict *verdict, enum rule_number rule,
			    const struct quorum_need *need, uint32_t program)
{
	judge_begin_breach(judge, verdict, rule, judge->scenario->programs[program].node);
	verdict->at = need->role.at;
	say(verdict->expected, "%s instance of %s in a quorate partition holds the role ",
	    need->holders == HOLDERS_ONE ? "exactly one" : "each",
	    range_name(judge->scenario->programs, need->role.ranges[0]));
	append_texts(verdict->expected, need->role.from);
	say(verdict->expected, " within ");
	say_seconds(verdict->expected, need->within_ns / SCENARIO_MS);
}

/* Has the partition had both too many holders and none, since its state was last right? */
static bool has_alternated(const struct node_clock *clock)
{
	return clock->many_ns > clock->state.right_ns && clock->none_ns > clock->state.right_ns;
}

/* A single overlap is the subject of role_overlaps.c. This reports a series of short ones. */
static void report_many(const struct judge *judge, const struct quorum_need *need,
			const struct quorate_partition *partition, const uint32_t holders[2], uint32_t count)
{
	const struct node_clock *clock = node_clock(judge, need, partition->node);
	struct verdict verdict;

	if (holders_watch(judge, need)->has_reported_many || role_overlap_is_found(judge, need) ||
	    !(has_alternated(clock) || clock->state.interlude_ns))
		return;
	holders_watch(judge, need)->has_reported_many = 1;
	begin_violation(judge, &verdict, RULE_TWO_HOLDERS, need, holders[0]);
	verdict.programs[1] = holders[1] + 1;
	say(verdict.came, "%u instances have held it%s", count, has_alternated(clock) ? ", or at times none," : "");
	append_wrong_period(&verdict, judge, partition, &clock->state);
	for (uint32_t i = 0; i < 2; i++) {
		const struct role_hold *hold = quorum_role_hold(judge, need, holders[i]);

		say(verdict.came, "%s", i ? "\n" : ":\n");
		append_quote(verdict.came, judge, holders[i], hold->claimed_ns, hold->line);
	}
	(void)snprintf(verdict.why, sizeof verdict.why,
		       "a correct holder decides again at each change of membership, also during a hand-over, and "
		       "steps down if another is chosen");
	role_explain_longer_word(judge, &need->role, &verdict);
	client_violation_report(judge, holders[0], &verdict);
}

static void report_none(const struct judge *judge, const struct quorum_need *need,
			const struct quorate_partition *partition, uint32_t program, const struct state_clock *clock)
{
	struct verdict verdict;

	if (holders_watch(judge, need)->has_reported_none)
		return;
	holders_watch(judge, need)->has_reported_none = 1;
	begin_violation(judge, &verdict, RULE_NO_HOLDER, need, program);
	if (need->holders == HOLDERS_ONE)
		say(verdict.came, "no instance has held it%s",
		    has_alternated(node_clock(judge, need, partition->node)) ? ", or at times several," : "");
	else
		say(verdict.came, "%s has not held it", judge->scenario->programs[program].name);
	append_wrong_period(&verdict, judge, partition, clock);
	(void)snprintf(verdict.why, sizeof verdict.why,
		       "a correct client decides again at each change of quorum or membership, and restarts an "
		       "election or a transfer that a change has interrupted");
	role_explain_longer_word(judge, &need->role, &verdict);
	client_violation_report(judge, program, &verdict);
}

static bool has_failed_role(const struct judge *judge, const struct quorum_need *need)
{
	const struct holders_watch *watch = holders_watch(judge, need);

	return watch->has_reported_many || watch->has_reported_none || role_overlap_is_found(judge, need);
}

/* True: the state has been wrong for too long. */
static bool note_result(const struct judge *judge, const struct quorum_need *need, enum clock_result result)
{
	if (result != CLOCK_RUNS && !holders_watch(judge, need)->was_due) {
		holders_watch(judge, need)->was_due = 1;
		judge_exercise(judge, RULE_NO_HOLDER);
		if (need->holders == HOLDERS_ONE)
			judge_exercise(judge, RULE_TWO_HOLDERS);
	}
	return result == CLOCK_IS_OVERDUE;
}

static void check_one_holds(const struct judge *judge, const struct quorum_need *need,
			    const struct quorate_partition *partition)
{
	struct node_clock *clock = node_clock(judge, need, partition->node);
	const struct holder_census census = count_holders(judge, need, partition);
	const bool is_checked = census.count > 1 || (partition->living && partition->knows_peers);

	if (census.count != 1)
		*(census.count ? &clock->many_ns : &clock->none_ns) = judge->seen->time_ns;
	if (!note_result(judge, need,
			 state_clock_advance(judge, partition, &clock->state, is_checked, census.count == 1)))
		return;
	if (has_alternated(clock) && has_failed_role(judge, need))
		return;
	if (census.count)
		report_many(judge, need, partition, census.holders, census.count);
	else
		report_none(judge, need, partition, census.idle, &clock->state);
}

static void check_all_hold(const struct judge *judge, const struct quorum_need *need,
			   const struct quorate_partition *partition)
{
	for (uint32_t i = 0; i < judge->scenario->program_count; i++) {
		struct state_clock *clock = &holders_watch(judge, need)->candidates[i].idle;

		if (partition_has_instance(judge, partition, i) &&
		    note_result(judge, need,
				state_clock_advance(judge, partition, clock, partition->knows_peers,
						    holds_role(judge, need, i))))
			report_none(judge, need, partition, i, clock);
	}
}

static void note_wrong_state(const struct judge *judge, const struct quorum_need *need,
			     const struct quorate_partition *partition)
{
	struct holders_watch *watch = holders_watch(judge, need);
	const struct scenario_program *programs = judge->scenario->programs;
	const struct holder_census census = count_holders(judge, need, partition);
	const bool has_idle = census.idle != NOBODY && partition->knows_peers;
	const size_t size = sizeof watch->wrong_state;

	watch->wrong_limit_ns = need->holders == HOLDERS_ONE && census.count > 1
					? MAX(need->release_within_ns, need->overlap_ns)
					: need->within_ns;
	if (need->holders == HOLDERS_ALL) {
		if (has_idle && !state_clock_is_in_usual_gap(judge, partition, &watch->candidates[census.idle].idle))
			(void)snprintf(watch->wrong_state, size, "%.60s did not hold the role",
				       programs[census.idle].name);
	} else if (!state_clock_is_in_usual_gap(judge, partition, &node_clock(judge, need, partition->node)->state)) {
		if (census.count > 1)
			(void)snprintf(watch->wrong_state, size, "the role had two holders, %.60s and %.60s",
				       programs[census.holders[0]].name, programs[census.holders[1]].name);
		else if (!census.count && has_idle)
			(void)snprintf(watch->wrong_state, size, "the role had no holder in a quorate partition");
	}
}

/* ---- failovers and overlaps, as the service's users see them: the time to detect a fault counts ---- */

/* Only fencing can stop a holder whose corosync hangs, so the length of the pause is no overlap. */
static bool is_serving(const struct judge *judge, const struct quorum_need *need, uint32_t program)
{
	return holds_role(judge, need, program) && !instance_is_suspended(judge, program) &&
	       !judge_node(judge, judge->scenario->programs[program].node)->paused;
}

/* A suspended peer may hold an election open for as long as the scenario likes. */
static bool awaits_holder(const struct judge *judge, const struct quorum_need *need, uint32_t program)
{
	const uint32_t node = judge->scenario->programs[program].node;

	if (!instance_lives(instance_record(judge, program)) || instance_is_held(judge, program) ||
	    !judge_node(judge, node)->up || judge_node(judge, node)->paused || !judge_node(judge, node)->quorate)
		return false;
	for (uint32_t i = 0; i < judge->scenario->program_count; i++) {
		const uint32_t other = judge->scenario->programs[i].node;

		if (instance_lives(instance_record(judge, i)) && instance_faults(judge, i) & FAULT_STOPPED)
			return false;
		if (is_serving(judge, need, i) &&
		    (other == node || judge->view->reaches(judge->view->world, node, other)))
			return false;
	}
	return true;
}

static void measure_handovers(const struct judge *judge, const struct quorum_need *need, uint64_t elapsed_ns)
{
	struct holders_watch *watch = holders_watch(judge, need);
	struct client_evidence *evidence = &judge->check->evidence;
	uint32_t count = 0, holder = NOBODY;

	for (uint32_t i = 0; i < judge->scenario->program_count; i++) {
		uint64_t *vacant_ns = &watch->candidates[i].vacant_ns;

		if (!role_has_program(&need->role, i))
			continue;
		if (is_serving(judge, need, i)) {
			count++;
			holder = i;
		}
		if (holder == i && watch->sole_holder_plus_one && watch->sole_holder_plus_one != i + 1 &&
		    *vacant_ns > evidence->longest_failover_ns)
			evidence->longest_failover_ns = *vacant_ns;
		*vacant_ns = awaits_holder(judge, need, i) ? *vacant_ns + elapsed_ns : 0;
	}
	if (count == 1)
		watch->sole_holder_plus_one = holder + 1;
	watch->overlap_ns = count > 1 ? watch->overlap_ns + elapsed_ns : 0;
	if (watch->overlap_ns > evidence->longest_overlap_ns)
		evidence->longest_overlap_ns = watch->overlap_ns;
}

/* ---- entry points ---- */

void holders_observe(const struct judge *judge)
{
	const uint64_t elapsed_ns = partitions_elapsed_ns(judge);

	for (uint32_t i = 0; i < judge->scenario->quorum_need_count; i++) {
		const struct quorum_need *need = &judge->scenario->quorum_needs[i];
		struct quorate_partition partition = {.ranges = need->role.ranges,
						      .range_count = need->role.range_count,
						      .within_ns = need->within_ns,
						      .must_last = true};

		if (!need->holders)
			continue;
		for (; elapsed_ns && quorate_partition_find(judge, &partition); partition.node++)
			(need->holders == HOLDERS_ONE ? check_one_holds : check_all_hold)(judge, need, &partition);
		if (elapsed_ns && need->holders == HOLDERS_ONE)
			measure_handovers(judge, need, elapsed_ns);
		if (judge->seen->kind != OBSERVE_STEP_END)
			continue;
		*holders_watch(judge, need)->wrong_state = '\0';
		for (partition.node = 0; quorate_partition_find_present(judge, &partition); partition.node++)
			note_wrong_state(judge, need, &partition);
	}
}

bool holders_were_tested(const struct judge *judge, uint32_t number, struct untested_claim *claim)
{
	const struct quorum_need *need = &judge->scenario->quorum_needs[number];
	const struct holders_watch *watch = holders_watch(judge, need);

	claim->at = need->role.at;
	if (*watch->wrong_state && !has_failed_role(judge, need)) {
		describe_wrong_end(claim, watch->wrong_state, watch->wrong_limit_ns);
		return false;
	}
	say(claim->reason,
	    "'holders' was never due: no quorate partition had its instances, and no fault, for more than ");
	say_seconds(claim->reason, need->within_ns / SCENARIO_MS);
	claim->fix = "let the instances run, and wait for longer than 'within' after the last fault";
	return !need->holders || watch->was_due || role_overlap_is_found(judge, need);
}
