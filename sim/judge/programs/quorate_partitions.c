/*
 * Sound daemons have two leaders, none, or different states during each hand-over. So a wrong state is a violation only
 * if it lasts for `within`, in one quorate membership:
 *
 * 1. Each fault, each new ring and each start of a program starts that time again.
 * 2. The time does not run while a fault lasts on a member, or on a link between members.
 * 3. Each partition is checked by itself. If two have quorum, as with two_node, the program is not to blame.
 *
 * An election that never ends has one leader now and then. So for roles, a right state restarts the time only once it has
 * lasted RIGHT_PER_WRONG times as long as the wrong one, or for half of `within`.
 */
#include "sim/judge/programs/quorate_partitions.h"

#include "sim/base/ensure.h"
#include "sim/judge/judge.h"
#include "sim/judge/programs/fault_steps.h"
#include "sim/judge/programs/lifecycle.h"

#define RIGHT_PER_WRONG 2u

struct partition_clocks {
	uint64_t seen_ns, elapsed_ns;
	uint64_t fault_ns;
	struct {
		uint64_t changed_ns; /* its ring or its quorum */
		uint64_t calm_ns;    /* as it was before the current observation */
	} nodes[];
};

size_t quorate_partitions_size(const struct scenario *scenario)
{
	if (!scenario->agreement_count && !scenario->requests && !scenario_counts_holders(scenario))
		return 0;
	return offsetof(struct partition_clocks, nodes[scenario->node_count]);
}

static struct partition_clocks *clocks_of(const struct judge *judge)
{
	ALWAYS(judge->check->partitions_at);
	return (void *)((char *)judge->check + judge->check->partitions_at);
}

static uint64_t later_of(uint64_t one_ns, uint64_t other_ns)
{
	return one_ns > other_ns ? one_ns : other_ns;
}

static bool has_healthy_ring(const struct judge *judge, uint32_t node)
{
	const struct seen_node *seen = judge_node(judge, node);
	const struct network *normal = &judge->scenario->network;

	if (!seen->up || seen->paused || seen->in_sync || !seen->quorate)
		return false;
	for (uint32_t other = 0; other < judge->check->node_count; other++) {
		struct network_way path;

		if (other == node || !set_has(judge_ring(judge, node), other))
			continue;
		path = judge->view->way(judge->view->world, node, other);
		if (!judge_same_ring(judge, node, other) || !path.is_open || path.loss_ppm > normal->loss_ppm ||
		    path.latency_ns > normal->latency_ns)
			return false;
	}
	return true;
}

/* A fault of any program counts, because the instances may depend on it. */
static uint64_t last_fault_ns(const struct judge *judge, uint32_t node)
{
	uint64_t last_ns = later_of(clocks_of(judge)->fault_ns, clocks_of(judge)->nodes[node].changed_ns);

	for (uint32_t i = 0; i < judge->scenario->program_count; i++) {
		const struct instance_record *record = instance_record(judge, i);

		if (record->node != node || !instance_lives(record) || !judge->scenario->programs[i].name)
			continue;
		if (instance_faults(judge, i))
			return judge->seen->time_ns;
		last_ns = later_of(last_ns, later_of(record->injected_ns, record->started_ns));
	}
	return has_healthy_ring(judge, node) ? last_ns : judge->seen->time_ns;
}

void quorate_partitions_observe(const struct judge *judge)
{
	struct partition_clocks *clocks = clocks_of(judge);
	const struct observation *seen = judge->seen;
	const struct step *step = seen->kind == OBSERVE_STEP_BEGIN ? judge_step(judge, seen->step) : NULL;

	clocks->elapsed_ns = programs_are_ending(judge) ? 0 : seen->time_ns - clocks->seen_ns;
	clocks->seen_ns = seen->time_ns;
	for (uint32_t i = 0; i < judge->check->node_count && clocks->elapsed_ns; i++)
		clocks->nodes[i].calm_ns = later_of(clocks->nodes[i].calm_ns, last_fault_ns(judge, i));
	if (seen->kind == OBSERVE_REACH || (step && step_is_fault(step)))
		clocks->fault_ns = seen->time_ns;
	if (seen->kind == OBSERVE_RING || (seen->kind == OBSERVE_PRIMARY && !seen->number))
		clocks->nodes[seen->node].changed_ns = seen->time_ns;
}

uint64_t partitions_elapsed_ns(const struct judge *judge)
{
	return clocks_of(judge)->elapsed_ns;
}

/* ---- one partition ---- */

static bool is_compared(const struct quorate_partition *partition, uint32_t program)
{
	return role_has_program(
		&(struct exclusive_role){.range_count = partition->range_count, .ranges = partition->ranges},
		program);
}

static bool is_on_member(const struct judge *judge, const struct quorate_partition *partition, uint32_t program)
{
	return is_compared(partition, program) &&
	       set_has(judge_ring(judge, partition->node), judge->scenario->programs[program].node);
}

/* A wrapper that has outlived its daemon for long is no instance. */
bool partition_has_instance(const struct judge *judge, const struct quorate_partition *partition, uint32_t program)
{
	const struct instance_record *record = instance_record(judge, program);

	return is_on_member(judge, partition, program) && instance_lives(record) &&
	       !(instance_lacks_clients(record) && judge->seen->time_ns - record->gone_ns > partition->within_ns);
}

/* Only a process group reports that a peer has died on a living node. A daemon may also need most of its peers. */
static void count_instances(const struct judge *judge, struct quorate_partition *partition)
{
	uint32_t all = 0, on_members = 0;
	bool has_group = false;

	partition->living = 0;
	for (uint32_t i = 0; i < judge->scenario->program_count; i++) {
		all += is_compared(partition, i);
		on_members += is_on_member(judge, partition, i);
		partition->living += partition_has_instance(judge, partition, i);
		has_group |= is_compared(partition, i) && instance_record(judge, i)->has_joined;
	}
	partition->knows_peers = partition->living == on_members || (has_group && 2 * partition->living > all);
}

/* The present time if the node is not the first member of its ring. */
static uint64_t calm_of_ring_ns(const struct judge *judge, uint32_t node)
{
	const struct partition_clocks *clocks = clocks_of(judge);
	uint64_t calm_ns = clocks->nodes[node].calm_ns;

	for (uint32_t i = 0; i < judge->check->node_count && calm_ns < clocks->seen_ns; i++)
		if (set_has(judge_ring(judge, node), i))
			calm_ns = i < node ? clocks->seen_ns : later_of(calm_ns, clocks->nodes[i].calm_ns);
	return calm_ns;
}

bool quorate_partition_find(const struct judge *judge, struct quorate_partition *partition)
{
	ALWAYS(partitions_elapsed_ns(judge));
	for (; partition->node < judge->check->node_count; partition->node++) {
		partition->calm_ns = calm_of_ring_ns(judge, partition->node);
		if (partition->calm_ns < judge->seen->time_ns) {
			count_instances(judge, partition);
			return true;
		}
	}
	return false;
}

static bool leads_undisturbed_ring(const struct judge *judge, uint32_t node)
{
	if (!has_healthy_ring(judge, node))
		return false;
	for (uint32_t i = 0; i < judge->check->node_count; i++)
		if (set_has(judge_ring(judge, node), i) && (i < node || !has_healthy_ring(judge, i)))
			return false;
	for (uint32_t i = 0; i < judge->scenario->program_count; i++) {
		const struct instance_record *record = instance_record(judge, i);

		if (instance_lives(record) && record->node < judge->check->node_count &&
		    set_has(judge_ring(judge, node), record->node) && instance_faults(judge, i))
			return false;
	}
	return true;
}

bool quorate_partition_find_present(const struct judge *judge, struct quorate_partition *partition)
{
	for (; partition->node < judge->check->node_count; partition->node++)
		if (leads_undisturbed_ring(judge, partition->node)) {
			partition->calm_ns =
				later_of(calm_of_ring_ns(judge, partition->node), clocks_of(judge)->fault_ns);
			count_instances(judge, partition);
			return true;
		}
	return false;
}

/* ---- how long a state has been wrong ---- */

static void restart_clock(struct state_clock *clock, uint64_t right_ns)
{
	clock->right_ns = right_ns;
	clock->owed_ns = clock->interlude_ns = clock->relapse_ns = 0;
}

static void add_right_time(struct state_clock *clock, uint64_t elapsed_ns, uint64_t now_ns)
{
	if (elapsed_ns < clock->owed_ns) {
		clock->owed_ns -= elapsed_ns;
		clock->interlude_ns += elapsed_ns;
		return;
	}
	if (clock->right_ns > clock->unchecked_ns)
		clock->longest_gap_ns =
			later_of(clock->longest_gap_ns, now_ns - elapsed_ns - clock->right_ns - clock->interlude_ns);
	restart_clock(clock, now_ns);
}

static void add_wrong_time(struct state_clock *clock, uint64_t elapsed_ns, uint64_t within_ns)
{
	clock->owed_ns += RIGHT_PER_WRONG * elapsed_ns;
	if (clock->owed_ns > within_ns / 2)
		clock->owed_ns = within_ns / 2;
	if (clock->interlude_ns)
		clock->relapse_ns += elapsed_ns;
}

enum clock_result state_clock_advance(const struct judge *judge, const struct quorate_partition *partition,
				      struct state_clock *clock, bool is_checked, bool is_right)
{
	const uint64_t now_ns = judge->seen->time_ns;
	uint64_t elapsed_ns;

	clock->unchecked_ns = is_checked ? later_of(clock->unchecked_ns, partition->calm_ns) : now_ns;
	if (clock->unchecked_ns > clock->right_ns)
		restart_clock(clock, clock->unchecked_ns);
	ALWAYS(clock->unchecked_ns <= clock->right_ns && clock->right_ns <= now_ns);
	elapsed_ns = now_ns - later_of(now_ns - partitions_elapsed_ns(judge), clock->right_ns);
	if (is_right)
		add_right_time(clock, elapsed_ns, now_ns);
	else if (partition->must_last)
		add_wrong_time(clock, elapsed_ns, partition->within_ns);
	/* A short gap soon after a slow election is no relapse. */
	if (!is_right && now_ns - clock->right_ns > partition->within_ns &&
	    RIGHT_PER_WRONG * clock->relapse_ns >= clock->interlude_ns)
		return CLOCK_IS_OVERDUE;
	return now_ns - clock->unchecked_ns > partition->within_ns ? CLOCK_IS_DUE : CLOCK_RUNS;
}

bool state_clock_is_in_usual_gap(const struct judge *judge, const struct quorate_partition *partition,
				 const struct state_clock *clock)
{
	return clock->right_ns > partition->calm_ns &&
	       judge->seen->time_ns - clock->right_ns < 2 * clock->longest_gap_ns;
}

void describe_wrong_end(struct untested_claim *claim, const char *state, uint64_t within_ns)
{
	say(claim->reason, "the run ended while %s; that fails only after ", state);
	say_seconds(claim->reason, within_ns / SCENARIO_MS);
	claim->fix = "wait longer after the last fault: until the state is right, or for longer than 'within'";
}

void append_wrong_period(struct verdict *verdict, const struct judge *judge,
			 const struct quorate_partition *partition, const struct state_clock *clock)
{
	char *text = verdict->came;
	uint32_t count = 0;

	verdict->violated_ns =
		later_of(clock->right_ns + partition->within_ns, judge->seen->time_ns - partitions_elapsed_ns(judge));
	for (uint32_t i = 0; i < judge->check->node_count; i++)
		count += set_has(judge_ring(judge, partition->node), i);
	say(text, " since ");
	say_seconds(text, clock->right_ns / SCENARIO_MS);
	if (clock->interlude_ns)
		say(text, ", except for short periods");
	say(text, ", in an undisturbed quorate partition of %u node%s", count, count == 1 ? "" : "s");
}
