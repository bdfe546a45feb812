#include "sim/search/swarm/inject_kinds.h"

#include <stdcountof.h>
#include <string.h>

#include "sim/base/text.h"
#include "sim/scenario/tags.h"
#include "sim/scenario/write_conf.h"
#include "sim/search/swarm/operator_events.h"

#define CLOCK_KINDS (KIND_BIT(JUMP) | KIND_BIT(LASTING_JUMP) | KIND_BIT(DRIFT))
#define DISK_KINDS (KIND_BIT(SLOW_DISK) | KIND_BIT(CRASH_IN_FLUSH))
#define MACHINE_KINDS (CLOCK_KINDS | DISK_KINDS | KIND_BIT(LOST_WRITES) | KIND_BIT(PREEMPTION))
#define PACKET_KINDS (KIND_BIT(LOSS) | KIND_BIT(MTU) | KIND_BIT(PACKET_FATES))
#define CUT_KINDS (KIND_BIT(PARTITION) | KIND_BIT(ONE_WAY) | KIND_BIT(PAIR_CUT) | KIND_BIT(ISOLATED_CRASH))
#define TIMED_KINDS                                                                                 \
	(KIND_BIT(FREEZE) | KIND_BIT(SUSPEND) | KIND_BIT(KILL_PROGRAM) | KIND_BIT(ISOLATED_CRASH) | \
	 KIND_BIT(OUTAGE) | KIND_BIT(PAIR_CUT) | KIND_BIT(OVERLAP) | KIND_BIT(RELAPSE))

_Static_assert(INJECT_KIND_COUNT <= 32, "a set of kinds is a 32-bit mask");
_Static_assert(KIND_BIT(LIBRARY_ERROR) << FEATURES_CAUSES_SHIFT < FEATURES_OPERATOR_PLAN,
	       "a finding keeps its causes and two more bits in its features");

const char *const inject_kind_ids[INJECT_KIND_COUNT] = {
	[INJECT_CRASH] = "crash",
	[INJECT_KILL] = "corosync-kill",
	[INJECT_STOP] = "corosync-stop",
	[INJECT_PAUSE] = "corosync-pause",
	[INJECT_PARTITION] = "partition",
	[INJECT_LOSS] = "packet-loss",
	[INJECT_MTU] = "mtu",
	[INJECT_ONE_WAY] = "one-way-cut",
	[INJECT_JUMP] = "clock-jump",
	[INJECT_DRIFT] = "clock-drift",
	[INJECT_SLOW_DISK] = "slow-disk",
	[INJECT_CRASH_IN_FLUSH] = "crash-in-flush",
	[INJECT_FREEZE] = "freeze",
	[INJECT_SUSPEND] = "program-suspend",
	[INJECT_KILL_PROGRAM] = "program-kill",
	[INJECT_ISOLATED_CRASH] = "isolated-crash",
	[INJECT_OUTAGE] = "outage",
	[INJECT_PAIR_CUT] = "pair-cut",
	[INJECT_OVERLAP] = "overlap",
	[INJECT_RELAPSE] = "fault-in-recovery",
	[INJECT_LOST_WRITES] = "lost-writes",
	[INJECT_THREAD_ORDER] = "thread-order",
	[INJECT_PREEMPTION] = "preemption",
	[INJECT_PACKET_FATES] = "single-packets",
	[INJECT_FAILING_DISK] = "failing-disk",
	[INJECT_RELOAD] = "reload",
	[INJECT_SET_EXPECTED] = "setexpected",
	[INJECT_SIGNAL] = "signal",
	[INJECT_LIBRARY_ERROR] = "library-error",
	[INJECT_CANCEL_WAIT] = "cancel-wait-for-all",
	[INJECT_RESTART] = "corosync-restart",
};

bool inject_has_step(const struct scenario *scenario, enum verb verb)
{
	for (uint32_t i = 0; i < scenario->step_count; i++)
		if (scenario->steps[i].verb == verb)
			return true;
	return false;
}

static bool has_named_program(const struct scenario *scenario)
{
	for (uint32_t i = 0; i < scenario->program_count; i++)
		if (scenario->programs[i].name)
			return true;
	return false;
}

const char *inject_first_obstacle(const struct kind_obstacle *obstacles, size_t count, enum inject_kind kind)
{
	for (size_t i = 0; i < count; i++)
		if (obstacles[i].applies && obstacles[i].kinds >> kind & 1)
			return obstacles[i].reason;
	return NULL;
}

bool inject_is_reported(const struct inject_target *target, enum inject_kind kind)
{
	return inject_kind_ids[kind] && (!inject_is_of_operator(kind) || scenario_has_client_rules(target->scenario));
}

/* The end of an injected fault must not undo one of the scenario's own. */
const char *inject_obstacle(const struct inject_target *target, enum inject_kind kind)
{
	const struct scenario *scenario = target->scenario;
	const uint32_t timed = TIMED_KINDS | (scenario->daemons ? 0 : KIND_BIT(ONE_WAY));
	const bool is_pinned = scenario->has_seed || scenario->has_choices;
	const struct kind_obstacle obstacles[] = {
		{KIND_BIT(FAILING_DISK), true, "only a disk step makes a disk full or failing"},
		{PACKET_KINDS, !scenario->daemons, "they need --real"},
		{CUT_KINDS | KIND_BIT(LOSS) | KIND_BIT(MTU) | KIND_BIT(OUTAGE), scenario->node_count < 2,
		 "the cluster has one node"},
		{KIND_BIT(ONE_WAY), scenario->daemons && scenario_transport(scenario) != TRANSPORT_KNET,
		 "with udpu, it is a known defect of corosync"},
		{timed, !has_named_program(scenario), "the scenario has no entry under 'programs'"},
		{timed, !target->is_deterministic, "they need --time still"},
		{MACHINE_KINDS, !scenario->program_count && !scenario->daemons, "only Pacemaker runs"},
		{MACHINE_KINDS, !target->has_machine_faults, "they need --time still, on isolated nodes"},
		{CLOCK_KINDS, scenario_has_effect(scenario, TAG_EFFECT_STEADY_CLOCKS),
		 "the scenario has the tag " STEADY_CLOCKS_TAG},
		{KIND_BIT(DRIFT), inject_has_step(scenario, VERB_CLOCK), "the scenario has a clock step"},
		{DISK_KINDS, inject_has_step(scenario, VERB_DISK), "the scenario has a disk step"},
		{KIND_BIT(LOST_WRITES), scenario->unsynced == UNSYNCED_KEPT, "the cluster has 'unsynced: kept'"},
		{KIND_BIT(PREEMPTION), scenario->preemption == PREEMPT_OFF, "the scenario has 'preempt: false'"},
		{KIND_BIT(THREAD_ORDER) | KIND_BIT(PACKET_FATES) |
			 (scenario_preempts(scenario) ? 0 : KIND_BIT(PREEMPTION)),
		 is_pinned, "the scenario has a seed or choices"},
	};

	if (inject_is_of_operator(kind))
		return operator_obstacle(target, kind);
	return inject_first_obstacle(obstacles, countof(obstacles), kind);
}

uint32_t inject_plan_kinds(const struct inject_target *target, const struct inject_plan *plan, uint32_t count)
{
	uint32_t kinds = plan->preempts || scenario_preempts(target->scenario) ? KIND_BIT(PREEMPTION) : 0;

	for (uint32_t i = 0; i < plan->choice_count; i++)
		kinds |= plan->choices[i].kind == CHOOSE_PACKET ? KIND_BIT(PACKET_FATES) : KIND_BIT(THREAD_ORDER);
	for (const struct inject_fault *fault = plan->faults; fault < plan->faults + count; fault++) {
		if (fault->is_repair)
			continue;
		kinds |= fault->kind == INJECT_LASTING_JUMP ? KIND_BIT(JUMP) : 1u << fault->kind;
		if (fault->start == START_IN_RECOVERY || fault->packet)
			kinds |= KIND_BIT(RELAPSE);
		if (fault->start == START_DURING && !(CLOCK_KINDS >> fault[-1].kind & 1))
			kinds |= KIND_BIT(OVERLAP);
		if (inject_cuts_power(fault->kind) &&
		    (fault->unsynced ? fault->unsynced : target->scenario->unsynced) > UNSYNCED_KEPT)
			kinds |= KIND_BIT(LOST_WRITES);
	}
	return kinds;
}

uint32_t inject_causes(uint32_t kinds)
{
	static const struct {
		uint32_t kinds, causes;
	} alike[] = {
		{KIND_BIT(ISOLATED_CRASH), KIND_BIT(PARTITION) | KIND_BIT(CRASH)},
		{KIND_BIT(CRASH_IN_FLUSH), KIND_BIT(SLOW_DISK) | KIND_BIT(CRASH)},
		{KIND_BIT(ONE_WAY) | KIND_BIT(PAIR_CUT), KIND_BIT(PARTITION)},
		{KIND_BIT(FREEZE), KIND_BIT(SUSPEND)},
		{KIND_BIT(STOP) | KIND_BIT(RESTART), KIND_BIT(KILL)},
		{KIND_BIT(CANCEL_WAIT), KIND_BIT(SET_EXPECTED)},
		{KIND_BIT(OVERLAP) | KIND_BIT(RELAPSE) | KIND_BIT(LOST_WRITES), 0},
	};

	for (size_t i = 0; i < countof(alike); i++)
		if (kinds & alike[i].kinds)
			kinds = (kinds & ~alike[i].kinds) | alike[i].causes;
	return kinds;
}

char *inject_kinds_text(uint32_t kinds)
{
	struct text_stream text;
	FILE *to = text_open(&text);

	for (; kinds; kinds &= kinds - 1)
		fprintf(to, "%s%s", inject_kind_ids[__builtin_ctz(kinds)], kinds & (kinds - 1) ? ", " : "");
	return text_close(&text);
}
