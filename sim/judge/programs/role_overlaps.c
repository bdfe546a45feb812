/*
 * An overlap is the daemon's fault only for the time in which the daemon could have known of it. That time *counts*:
 *
 * 1. No injected fault holds either instance back, and neither corosync is paused.
 * 2. One of the two nodes has lost quorum or corosync, or both are members of one ring whose sync has ended.
 *
 * It may count for `overlap`. But a sound daemon needs the time of its own stop once it learns that it must stop. So after
 * time that did not count, and after a fault of the earlier holder, the limit is `release_within`. For example:
 *
 *     10 s   The holder's node is frozen.
 *     17 s   Another instance takes the role. This does not count.
 *     60 s   The node resumes, and loses quorum. The first holder has `release_within` from now.
 *
 * The nodes learn of one change a few milliseconds apart. So little time that does not count is no such excuse: otherwise
 * a successor that takes over at once would pass, where one that waits for a second fails.
 *
 * An overlap belongs to the later of its two holders. A frozen holder therefore excuses no overlap of two others.
 */
#include "sim/judge/programs/role_overlaps.h"

#include <sys/param.h>

#include "sim/base/ensure.h"
#include "sim/judge/judge.h"
#include "sim/judge/programs/call_gaps.h"
#include "sim/judge/programs/lifecycle.h"
#include "sim/judge/programs/needs_quorum.h"
#include "sim/judge/programs/quorate_partitions.h"
#include "sim/judge/programs/quorum_readings.h"

constexpr uint64_t NOTICE_SKEW_NS = 100 * SCENARIO_MS;

enum overlap_phase : uint32_t { OVERLAP_IS_ALLOWED, OVERLAP_IS_TOO_LONG, OVERLAP_IS_REPORTED };

struct overlap_clock {        /* of one instance */
	uint64_t hindered_ns; /* the last moment at which a fault held it back, or its corosync was paused */
	/* Of its present overlap with earlier holders. */
	uint64_t counted_ns, uncounted_ns;
	uint64_t excused_ns; /* from when `release_within` applies; 0: it does not */
};

struct overlap_watch { /* of one entry of `needs_quorum` */
	/* The first violation. It is reported when its length is known, and `came` has what follows the length. */
	struct verdict verdict;
	uint64_t length_ns;
	enum overlap_phase phase;
	uint32_t earlier, later, reserved;
	struct overlap_clock clocks[]; /* by program */
};

static size_t overlap_watch_size(const struct scenario *scenario)
{
	return sizeof(struct overlap_watch) + scenario->program_count * sizeof(struct overlap_clock);
}

size_t role_overlaps_size(const struct scenario *scenario)
{
	return scenario_counts_holders(scenario) ? scenario->quorum_need_count * overlap_watch_size(scenario) : 0;
}

static struct overlap_watch *overlap_watch(const struct judge *judge, const struct quorum_need *need)
{
	const size_t number = (size_t)(need - judge->scenario->quorum_needs);

	ALWAYS(judge->check->overlaps_at && number < judge->scenario->quorum_need_count);
	return (void *)((char *)judge->check + judge->check->overlaps_at +
			number * overlap_watch_size(judge->scenario));
}

bool role_overlap_is_found(const struct judge *judge, const struct quorum_need *need)
{
	return overlap_watch(judge, need)->phase != OVERLAP_IS_ALLOWED;
}

/* ---- which time counts ---- */

static bool is_hindered(const struct judge *judge, const struct overlap_watch *watch, uint32_t program)
{
	return watch->clocks[program].hindered_ns == judge->seen->time_ns;
}

static bool could_know(const struct judge *judge, const struct quorum_need *need, uint32_t one, uint32_t other)
{
	const struct overlap_watch *watch = overlap_watch(judge, need);
	const uint32_t nodes[] = {judge->scenario->programs[one].node, judge->scenario->programs[other].node};

	if (is_hindered(judge, watch, one) || is_hindered(judge, watch, other))
		return false;
	if (!quorum_role_has_quorum(judge, need, one) || !quorum_role_has_quorum(judge, need, other))
		return true;
	return judge_same_ring(judge, nodes[0], nodes[1]) && !judge_node(judge, nodes[0])->in_sync &&
	       !judge_node(judge, nodes[1])->in_sync;
}

static bool holds_since_earlier(const struct judge *judge, const struct quorum_need *need, uint32_t one,
				uint32_t other)
{
	const struct role_hold *first = quorum_role_hold(judge, need, one),
			       *second = quorum_role_hold(judge, need, other);

	return first->is_held && second->is_held &&
	       (first->claimed_ns == second->claimed_ns ? one < other : first->claimed_ns < second->claimed_ns);
}

/* ---- the verdict ---- */

static void begin_overlap_verdict(const struct judge *judge, const struct quorum_need *need, uint32_t earlier,
				  uint32_t later, bool was_excused)
{
	const struct scenario_program *programs = judge->scenario->programs;
	struct overlap_watch *watch = overlap_watch(judge, need);
	struct verdict *verdict = &watch->verdict;

	ALWAYS(watch->phase == OVERLAP_IS_ALLOWED && earlier != later);
	watch->phase = OVERLAP_IS_TOO_LONG;
	watch->earlier = earlier;
	watch->later = later;
	judge_exercise(judge, RULE_TWO_HOLDERS);
	judge_begin_breach(judge, verdict, RULE_TWO_HOLDERS, programs[earlier].node);
	verdict->at = need->role.at;
	verdict->programs[1] = later + 1;
	say(verdict->expected, "two instances of %s hold the role ", range_name(programs, need->role.ranges[0]));
	append_texts(verdict->expected, need->role.from);
	say(verdict->expected, " at once for at most ");
	say_seconds(verdict->expected,
		    (was_excused ? quorum_role_release_ns(judge, need, earlier) : need->overlap_ns) / SCENARIO_MS);
	say(verdict->expected, "%s", was_excused ? " after they can know of it" : "");
	for (const uint32_t *each = (const uint32_t[]){earlier, later, NOBODY}; *each != NOBODY; each++) {
		const struct role_hold *hold = quorum_role_hold(judge, need, *each);

		say(verdict->came, "\n");
		append_quote(verdict->came, judge, *each, hold->claimed_ns, hold->line);
	}
	if (instance_calls_are_observed(judge, earlier)) {
		say(verdict->came, "\n%.40s ", programs[earlier].name);
		say_latest_notice(verdict->came, quorum_reading_of(judge, earlier));
	}
	(void)snprintf(verdict->why, sizeof verdict->why,
		       "a correct holder steps down as soon as it loses quorum or another is chosen, and a successor "
		       "waits for longer than that takes");
}

static void report_overlap(const struct judge *judge, const struct quorum_need *need, bool has_ended)
{
	struct overlap_watch *watch = overlap_watch(judge, need);
	struct verdict verdict = watch->verdict;

	watch->phase = OVERLAP_IS_REPORTED;
	*verdict.came = '\0';
	say(verdict.came, "two instances have held it for %s", has_ended ? "" : "at least ");
	say_seconds(verdict.came, (watch->length_ns + SCENARIO_MS / 2) / SCENARIO_MS);
	say(verdict.came, ":%s", watch->verdict.came);
	role_explain_longer_word(judge, &need->role, &verdict);
	client_violation_report(judge, watch->earlier, &verdict);
}

/* ---- the clocks ---- */

/* A series of injected errors is no excuse for longer than this, and a report waits no longer for its length. */
static uint64_t longest_overlap_ns(const struct judge *judge, const struct quorum_need *need, uint32_t earlier)
{
	return MAX(MAX(need->within_ns, need->overlap_ns), quorum_role_release_ns(judge, need, earlier));
}

static void check_overlap(const struct judge *judge, const struct quorum_need *need, uint32_t earlier, uint32_t later)
{
	struct overlap_watch *watch = overlap_watch(judge, need);
	const struct overlap_clock *clock = &watch->clocks[later];
	const uint64_t now_ns = judge->seen->time_ns, began_ns = now_ns - clock->counted_ns;
	uint64_t excused_ns = MAX(clock->excused_ns, watch->clocks[earlier].hindered_ns);
	uint64_t deadline_ns = began_ns + need->overlap_ns, excused_until_ns;

	/* A daemon's waits are safe only if both clocks run at the same rate. */
	if ((instance_faults(judge, earlier) | instance_faults(judge, later)) & FAULT_DRIFT)
		excused_ns = MAX(excused_ns, began_ns);
	excused_until_ns = MIN(excused_ns + quorum_role_release_ns(judge, need, earlier),
			       began_ns + longest_overlap_ns(judge, need, earlier));
	if (excused_ns)
		deadline_ns = MAX(deadline_ns, excused_until_ns);
	if (watch->phase == OVERLAP_IS_ALLOWED && now_ns > deadline_ns) {
		begin_overlap_verdict(judge, need, earlier, later, deadline_ns > began_ns + need->overlap_ns);
		watch->verdict.violated_ns = MAX(deadline_ns, now_ns - partitions_elapsed_ns(judge));
	}
	if (watch->phase == OVERLAP_IS_TOO_LONG && watch->earlier == earlier && watch->later == later)
		watch->length_ns = clock->counted_ns;
}

static void advance_overlap(const struct judge *judge, const struct quorum_need *need, uint32_t later)
{
	struct overlap_watch *watch = overlap_watch(judge, need);
	struct overlap_clock *clock = &watch->clocks[later];
	const uint64_t elapsed_ns = partitions_elapsed_ns(judge);
	bool has_rival = false, is_held_back = is_hindered(judge, watch, later);

	for (uint32_t i = 0; quorum_role_hold(judge, need, later)->is_held && i < judge->scenario->program_count;
	     i++) {
		if (!holds_since_earlier(judge, need, i, later))
			continue;
		if (could_know(judge, need, i, later)) {
			clock->counted_ns += elapsed_ns;
			clock->uncounted_ns = 0;
			check_overlap(judge, need, i, later);
			return;
		}
		has_rival = true;
		is_held_back |= is_hindered(judge, watch, i);
	}
	clock->uncounted_ns += elapsed_ns;
	if (!has_rival) {
		*clock = (struct overlap_clock){.hindered_ns = clock->hindered_ns};
	} else if (is_held_back || clock->uncounted_ns > NOTICE_SKEW_NS) {
		clock->counted_ns = 0;
		clock->excused_ns = judge->seen->time_ns;
	}
}

static void follow_overlaps(const struct judge *judge, const struct quorum_need *need)
{
	const struct scenario *scenario = judge->scenario;
	struct overlap_watch *watch = overlap_watch(judge, need);

	for (uint32_t i = 0; i < scenario->program_count && partitions_elapsed_ns(judge); i++)
		if (role_has_program(&need->role, i))
			watch->clocks[i].hindered_ns =
				judge_node(judge, scenario->programs[i].node)->paused
					? judge->seen->time_ns
					: MAX(watch->clocks[i].hindered_ns,
					      MAX(instance_slowed_ns(judge, i), instance_error_ns(judge, i)));
	for (uint32_t i = 0; i < scenario->program_count && partitions_elapsed_ns(judge); i++)
		advance_overlap(judge, need, i);
	if (watch->phase != OVERLAP_IS_TOO_LONG)
		return;
	if (!holds_since_earlier(judge, need, watch->earlier, watch->later))
		report_overlap(judge, need, true);
	else if (programs_are_ending(judge) || judge->seen->kind == OBSERVE_RUN_END ||
		 !watch->clocks[watch->later].counted_ns ||
		 watch->length_ns > longest_overlap_ns(judge, need, watch->earlier))
		report_overlap(judge, need, false);
}

void role_overlaps_observe(const struct judge *judge)
{
	for (uint32_t i = 0; i < judge->scenario->quorum_need_count; i++)
		if (judge->scenario->quorum_needs[i].holders == HOLDERS_ONE)
			follow_overlaps(judge, &judge->scenario->quorum_needs[i]);
}
