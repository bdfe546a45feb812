/* Findings: each problem is reported once, with the first fault sequence that shows it. */

#include "sim/search/outage/outage_analysis.h"

#include "sim/cib/sbd_quorum.h"

#define BOOT_NS 60000000000u /* time from power-on until a node has started its services */

/* One event of one run, to be checked for one kind of problem. */
struct problem_check {
	const struct outcome_sequence *sequence;
	const struct outcome_run *run;
	uint32_t event;
	uint64_t from_ns, until_ns;   /* the interval attributed to the event */
	struct outage_finding *found; /* zeroed, with `groups` allocated */
};

/* ---- one check per kind of problem ---- */

static void widen(struct outage_finding *found, uint32_t group, uint64_t from_ns, uint64_t until_ns)
{
	if (found->from_ns == 0 || from_ns < found->from_ns)
		found->from_ns = from_ns;
	if (until_ns > found->until_ns)
		found->until_ns = until_ns;
	found->groups[group] = true;
}

static uint32_t group_with(const struct outage_analysis *analysis, uint32_t service)
{
	uint32_t group = 0;

	while (group + 1 < analysis->group_count && !outage_group_has(&analysis->groups[group], service))
		group++;
	return group;
}

static bool check_multiple_active(const struct outage_analysis *analysis, const struct problem_check *check)
{
	for (uint32_t i = 0; i < check->run->overlap_count; i++) {
		const struct outcome_overlap *overlap = &check->run->overlaps[i];

		if (overlap->from_ns < check->from_ns || overlap->from_ns >= check->until_ns)
			continue;
		widen(check->found, group_with(analysis, overlap->service), overlap->from_ns, overlap->until_ns);
		check->found->nodes |= overlap->nodes;
	}
	check->found->persists = check->found->until_ns >= check->until_ns;
	return check->found->from_ns != 0;
}

/* The mask of nodes that are off at that time. *fenced: those of them that were fenced. */
static uint32_t nodes_off_at(const struct outcome_run *run, uint64_t at_ns, uint32_t *fenced)
{
	uint32_t nodes = 0;

	*fenced = 0;
	for (uint32_t i = 0; i < run->power_off_count; i++) {
		const struct outcome_power_off *down = &run->power_offs[i];

		if (down->from_ns > at_ns || (!down->persists && down->until_ns <= at_ns))
			continue;
		nodes |= 1u << down->node;
		*fenced |= down->fenced ? 1u << down->node : 0;
	}
	return nodes;
}

static uint32_t all_nodes(const struct outage_analysis *analysis)
{
	return (1u << analysis->outcome->node_count) - 1;
}

/* When the first service recovers after from_ns; until_ns if none does. */
static uint64_t recovery_ns(const struct outcome_run *run, uint64_t from_ns, uint64_t until_ns)
{
	uint64_t first_ns = until_ns;

	for (uint32_t i = 0; i < run->downtime_count; i++)
		if (!run->downtimes[i].persists && run->downtimes[i].until_ns > from_ns &&
		    run->downtimes[i].until_ns < first_ns)
			first_ns = run->downtimes[i].until_ns;
	return first_ns;
}

/* While a split lasts, does a node that was fenced reboot and fence another? Nothing but the heal ends that. */
static bool has_retaliation(const struct problem_check *check)
{
	enum outage_kind kind = check->sequence->events[check->event].kind;
	const struct outcome_power_off *downs = check->run->power_offs;

	if (kind != OUTAGE_ISOLATE && kind != OUTAGE_EVEN_SPLIT)
		return false;
	for (uint32_t i = 0; i < check->run->power_off_count; i++)
		for (uint32_t j = i + 1; downs[i].fenced && j < check->run->power_off_count; j++)
			if (downs[i].from_ns >= check->from_ns && downs[j].fenced && downs[j].by == downs[i].node &&
			    downs[j].node != downs[i].node && downs[j].from_ns > downs[i].until_ns &&
			    downs[j].from_ns < check->until_ns)
				return true;
	return false;
}

/* Has diskless sbd reset one of two nodes that counts as without quorum, since the first failure? */
static bool has_two_node_reset(const struct outage_analysis *analysis, const struct problem_check *check)
{
	for (uint32_t i = 0; i < check->run->power_off_count; i++) {
		const struct outcome_power_off *down = &check->run->power_offs[i];

		if (down->fenced && down->by == OUTAGE_NONE && down->from_ns < check->until_ns)
			return cib_find_note(&analysis->outcome->cib, CIB_NOTE_SBD_TWO_NODE) != NULL ||
			       (analysis->outcome->node_count == 2 && check->found->lacks_quorum);
	}
	return false;
}

static bool is_inquorate_split(const struct problem_check *check)
{
	return outage_is_split(check->sequence->events[check->event].kind) &&
	       check->run->inquorate_events >> check->event & 1;
}

static bool check_fence_race(const struct outage_analysis *analysis, const struct problem_check *check)
{
	for (uint32_t i = 0; i < check->run->power_off_count; i++) {
		const struct outcome_power_off *down = &check->run->power_offs[i];
		uint32_t fenced;

		if (!down->fenced || down->from_ns < check->from_ns || down->from_ns >= check->until_ns ||
		    nodes_off_at(check->run, down->from_ns, &fenced) != all_nodes(analysis) ||
		    (fenced & (fenced - 1)) == 0)
			continue;
		for (uint32_t group = 0; group < analysis->group_count; group++)
			if (analysis->groups[group].initial_nodes != 0)
				widen(check->found, group, down->from_ns,
				      recovery_ns(check->run, down->from_ns, check->until_ns));
		if (check->found->from_ns == 0) { /* no service was running to begin with */
			check->found->from_ns = down->from_ns;
			check->found->until_ns = check->until_ns;
		}
		check->found->nodes = fenced;
		check->found->by_watchdog = down->by == OUTAGE_NONE;
		check->found->by_itself = down->by == down->node && is_inquorate_split(check);
		check->found->retaliates = has_retaliation(check);
		check->found->persists = check->found->until_ns >= check->until_ns;
		return true;
	}
	return false;
}

#define FENCE_LOOP_MIN 3u /* one fencing may be the cure, and two may be bad luck */

/* One node fenced repeatedly, or two that fence each other in turn. Counted from the first failure. */
static bool check_fence_loop(const struct outage_analysis *analysis, const struct problem_check *check)
{
	uint32_t times = 0, nodes = 0;

	for (uint32_t i = 0; i < check->run->power_off_count; i++) {
		const struct outcome_power_off *down = &check->run->power_offs[i];

		if (!down->fenced || down->from_ns < check->run->event_ns[0] || down->from_ns >= check->until_ns)
			continue;
		times++;
		nodes |= 1u << down->node;
		check->found->persists = down->from_ns + BOOT_NS > check->until_ns;
	}
	check->found->retaliates = has_retaliation(check);
	check->found->persists |= check->found->retaliates;
	if (times < FENCE_LOOP_MIN && !check->found->retaliates)
		return false;
	for (uint32_t group = 0; group < analysis->group_count; group++)
		if (analysis->groups[group].initial_nodes != 0)
			widen(check->found, group, check->run->event_ns[0], check->until_ns);
	check->found->nodes = nodes;
	return true;
}

/* Was the node up throughout, and not just booted? */
static bool is_healthy(const struct problem_check *check, uint32_t node, uint64_t from_ns, uint64_t until_ns)
{
	for (uint32_t i = 0; i < check->run->power_off_count; i++) {
		const struct outcome_power_off *down = &check->run->power_offs[i];

		if (down->node == node && down->from_ns <= until_ns &&
		    (down->persists || down->until_ns + BOOT_NS >= from_ns))
			return false;
	}
	return true;
}

/* The nodes that a split of the sequence has isolated, or may have left without quorum. */
static uint32_t isolated_nodes(const struct outage_analysis *analysis, const struct problem_check *check)
{
	bool either_loses = analysis->outcome->node_count == 2 && analysis->outcome->pair_quorum != PAIR_TWO_NODE;
	uint32_t nodes = 0;

	for (uint32_t i = 0; i <= check->event; i++) {
		const struct outage_event *event = &check->sequence->events[i];

		if (!outage_is_split(event->kind))
			continue;
		if (event->kind == OUTAGE_EVEN_SPLIT || either_loses || check->run->inquorate_events >> i & 1)
			return all_nodes(analysis);
		nodes |= 1u << event->node;
	}
	return nodes;
}

/* When a node rejoins, ordered clones without interleave=true restart on all nodes. */
static bool check_clone_restart(const struct outage_analysis *analysis, const struct problem_check *check)
{
	const struct outcome_run *run = check->run;
	enum outage_kind kind = check->sequence->events[check->event].kind;
	uint32_t cut = isolated_nodes(analysis, check);

	if (kind == OUTAGE_SERVICE_FAILS || kind == OUTAGE_STOP_FAILS)
		return false;
	for (uint32_t i = 0; i < run->placement_count; i++)
		for (uint32_t j = 0; j < run->placement_count; j++) {
			const struct outcome_placement *placement = &run->placements[i], *next = &run->placements[j];

			if (analysis->outcome->services.services[placement->service].kind != CIB_CLONE ||
			    placement->promoted || placement->until_ns <= check->from_ns ||
			    placement->until_ns >= check->until_ns || next->service != placement->service ||
			    next->node != placement->node || next->from_ns < placement->until_ns ||
			    next->from_ns >= check->until_ns || cut >> placement->node & 1 ||
			    !is_healthy(check, placement->node, placement->until_ns, next->from_ns))
				continue;
			widen(check->found, group_with(analysis, placement->service), placement->until_ns,
			      next->from_ns);
			check->found->nodes |= 1u << placement->node;
		}
	return check->found->from_ns != 0;
}

/* Nodes that are up and reach each other at the end of the event. */
static uint32_t nodes_left(const struct outage_analysis *analysis, const struct problem_check *check)
{
	uint32_t cut = 0, fenced;

	for (uint32_t i = 0; i <= check->event; i++)
		if (check->sequence->events[i].kind == OUTAGE_ISOLATE)
			cut |= 1u << check->sequence->events[i].node;
		else if (check->sequence->events[i].kind == OUTAGE_HEAL)
			cut = 0;
	return (uint32_t)__builtin_popcount(all_nodes(analysis) & ~cut &
					    ~nodes_off_at(check->run, check->until_ns - 1, &fenced));
}

/*
 * Waiting is correct for a minority, for a node that boots alone, and when fencing gets no answer: none of them can
 * know whether the other nodes are still running.
 */
static bool must_wait(const struct outage_analysis *analysis, const struct problem_check *check)
{
	const struct outcome *outcome = analysis->outcome;

	check->found->lacks_quorum = check->run->inquorate_events >> check->event & 1 &&
				     cib_find_note(&outcome->cib, "no-quorum-policy") == NULL;
	if (check->found->lacks_quorum && outcome->node_count > 2 &&
	    2 * nodes_left(analysis, check) <= outcome->node_count)
		return true;
	for (uint32_t i = 0; i <= check->event; i++)
		if (check->sequence->events[i].kind == OUTAGE_ONE_BACK ||
		    check->sequence->events[i].kind == OUTAGE_FENCING_SILENT)
			return true;
	return false;
}

/* Part or all of a group is still down at the end of the event, although a node could run it. */
static bool check_stays_down(const struct outage_analysis *analysis, const struct problem_check *check)
{
	enum outage_kind kind = check->sequence->events[check->event].kind;
	uint32_t fenced, down = nodes_off_at(check->run, check->until_ns - 1, &fenced);

	if (kind == OUTAGE_POWER_LOSS || (down == all_nodes(analysis) && fenced == 0))
		return false;
	if (kind == OUTAGE_RETURN && nodes_off_at(check->run, check->from_ns - 1, &fenced) == all_nodes(analysis))
		return false; /* equivalent to a power loss with one node back, which has its own sequence */
	for (uint32_t group = 0; group < analysis->group_count; group++) {
		struct impact_cell cell = {0};

		impact_add(analysis, check->sequence, check->run, check->event, group, &cell);
		if (analysis->groups[group].initial_nodes == 0 || cell.all_down + cell.partly_down == 0)
			continue;
		widen(check->found, group, check->from_ns, check->until_ns);
		check->found->persists = true;
	}
	check->found->unavoidable = must_wait(analysis, check);
	return check->found->persists;
}

/* Was the node off while the other one kept writing? Synchronous replication would not help then. */
static bool has_missed_writes(const struct problem_check *check, const struct outcome_stale *stale)
{
	uint32_t fenced;

	for (uint32_t i = 0; i < check->run->power_off_count; i++) {
		const struct outcome_power_off *down = &check->run->power_offs[i];

		if (down->node == stale->node && !down->persists && down->from_ns >= check->from_ns &&
		    down->until_ns <= stale->from_ns &&
		    !(nodes_off_at(check->run, down->until_ns, &fenced) >> stale->newer & 1))
			return true;
	}
	return false;
}

static bool check_stale_data(const struct outage_analysis *analysis, const struct problem_check *check)
{
	uint32_t fenced;

	for (uint32_t i = 0; i < check->run->stale_count; i++) {
		const struct outcome_stale *stale = &check->run->stales[i];

		if (stale->from_ns < check->from_ns || stale->from_ns >= check->until_ns)
			continue;
		widen(check->found, group_with(analysis, stale->service), stale->from_ns, check->until_ns);
		check->found->nodes |= 1u << stale->node;
		/*
		 * The old primary wrote until it was fenced; whether those writes survive depends on the replication.
		 */
		check->found->unavoidable = outage_is_split(check->sequence->events[check->event].kind) &&
					    nodes_off_at(check->run, stale->from_ns, &fenced) >> stale->newer & 1 &&
					    !has_missed_writes(check, stale);
	}
	return check->found->from_ns != 0;
}

static bool check_problem(const struct outage_analysis *analysis, enum outage_problem problem,
			  const struct problem_check *check)
{
	switch (problem) {
	case PROBLEM_MULTIPLE_ACTIVE:
		return check_multiple_active(analysis, check);
	case PROBLEM_FENCE_RACE:
		return check_fence_race(analysis, check);
	case PROBLEM_FENCE_LOOP:
		return check_fence_loop(analysis, check);
	case PROBLEM_STAYS_DOWN:
		return check_stays_down(analysis, check);
	case PROBLEM_CLONE_RESTART:
		return check_clone_restart(analysis, check);
	default:
		return check_stale_data(analysis, check);
	}
}

/* ---- duplicates ---- */

/* All kinds of split count as the same cause. */
static enum outage_kind cause_of(enum outage_kind kind)
{
	return outage_is_split(kind) ? OUTAGE_ISOLATE : kind;
}

static bool has_cause(const struct outcome_sequence *sequence, enum outage_kind cause)
{
	for (uint32_t i = 0; i < sequence->event_count; i++)
		if (cause_of(sequence->events[i].kind) == cause)
			return true;
	return false;
}

/* Does the sequence contain all the causes of the finding? */
static bool has_causes(const struct outage_analysis *analysis, const struct outcome_sequence *sequence,
		       const struct outage_finding *finding)
{
	for (uint32_t i = 0; i <= finding->event; i++)
		if (!has_cause(sequence, cause_of(analysis->outcome->sequences[finding->sequence].events[i].kind)))
			return false;
	return true;
}

/* Does `finding` include all groups of `found`? For unavoidable problems the groups do not matter. */
static bool covers(const struct outage_analysis *analysis, const struct outage_finding *finding,
		   const struct outage_finding *found)
{
	if (finding->unavoidable && found->unavoidable)
		return true;
	for (uint32_t group = 0; group < analysis->group_count; group++)
		if (found->groups[group] && !finding->groups[group])
			return false;
	return true;
}

/* Is `problem` a consequence of `from`? Two active copies both write; nodes that keep being fenced run nothing. */
static bool is_consequence(enum outage_problem problem, enum outage_problem from)
{
	return problem == from ||
	       ((from == PROBLEM_FENCE_RACE || from == PROBLEM_FENCE_LOOP) && problem == PROBLEM_STAYS_DOWN) ||
	       (from == PROBLEM_FENCE_RACE && problem == PROBLEM_FENCE_LOOP) ||
	       (from == PROBLEM_MULTIPLE_ACTIVE && problem == PROBLEM_STALE_DATA);
}

/* The earlier finding that already explains this one, or NULL. */
static struct outage_finding *find_duplicate(const struct outage_analysis *analysis,
					     const struct outcome_sequence *sequence,
					     const struct outage_finding *found)
{
	for (uint32_t i = 0; i < analysis->finding_count; i++) {
		struct outage_finding *finding = &analysis->findings[i];

		if (found->problem == PROBLEM_CLONE_RESTART && finding->problem == PROBLEM_CLONE_RESTART)
			return finding; /* regardless of why the node rejoins */
		if (is_consequence(found->problem, finding->problem) && finding->unavoidable <= found->unavoidable &&
		    has_causes(analysis, sequence, finding) && covers(analysis, finding, found))
			return finding;
	}
	return NULL;
}

/* ---- all sequences ---- */

static void check_event(struct outage_analysis *analysis, enum outage_problem problem, uint32_t sequence,
			uint32_t run, uint32_t event)
{
	const struct outcome_sequence *current = &analysis->outcome->sequences[sequence];
	struct outage_finding *found = &analysis->findings[analysis->finding_count], *same;
	bool *groups = analysis_alloc(analysis, analysis->group_count, sizeof(*groups));
	const struct problem_check check = {current,
					    &current->runs[run],
					    event,
					    current->runs[run].event_ns[event],
					    outage_event_end_ns(current, &current->runs[run], event),
					    found};

	*found = (struct outage_finding){
		.problem = problem, .groups = groups, .sequence = sequence, .run = run, .event = event};
	if (!check_problem(analysis, problem, &check))
		return;
	found->by_watchdog |= has_two_node_reset(analysis, &check);
	same = find_duplicate(analysis, current, found);
	if (same != NULL && problem == PROBLEM_STALE_DATA)
		same->loses_writes = true;
	if (same == NULL) {
		found->seen = 1;
		analysis->finding_count++;
	} else if (same->sequence == sequence) {
		same->seen += same->problem == problem && same->event == event && same->run != run;
	} else {
		same->more += run == 0 && same->problem == problem;
	}
}

/* A brief split and its healing count as one failure. */
static void check_run(struct outage_analysis *analysis, enum outage_problem problem, uint32_t sequence, uint32_t run)
{
	const struct outcome_sequence *current = &analysis->outcome->sequences[sequence];

	if (current->runs[run].error != NULL)
		return;
	for (uint32_t event = 0; event < current->event_count; event++)
		if (event == 0 || current->events[event - 1].kind != OUTAGE_BRIEF_SPLIT)
			check_event(analysis, problem, sequence, run, event);
}

static uint32_t finished_runs(const struct outcome_sequence *sequence)
{
	uint32_t finished = 0;

	for (uint32_t i = 0; i < sequence->run_count; i++)
		finished += sequence->runs[i].error == NULL;
	return finished;
}

/* Ordered by severity, then by sequence. */
void analysis_make_findings(struct outage_analysis *analysis)
{
	const struct outcome *outcome = analysis->outcome;
	uint32_t most = 1;

	for (uint32_t i = 0; i < outcome->sequence_count; i++)
		most += outcome->sequences[i].event_count * outcome->sequences[i].run_count * PROBLEM_COUNT;
	analysis->findings = analysis_alloc(analysis, most, sizeof(*analysis->findings));
	for (enum outage_problem problem = 0; problem < PROBLEM_COUNT; problem++)
		for (uint32_t i = 0; i < outcome->sequence_count; i++)
			for (uint32_t j = 0; j < outcome->sequences[i].run_count; j++)
				check_run(analysis, problem, i, j);
	for (uint32_t i = 0; i < analysis->finding_count; i++)
		analysis->findings[i].of = finished_runs(&outcome->sequences[analysis->findings[i].sequence]);
}

uint32_t analysis_count_fixable(const struct outage_analysis *analysis)
{
	uint32_t count = 0;

	for (uint32_t i = 0; i < analysis->finding_count; i++)
		count += finding_is_fixable(&analysis->findings[i]);
	return count;
}

uint32_t analysis_count_errors(const struct outage_analysis *analysis, const char **reason)
{
	uint32_t count = 0;

	for (uint32_t i = 0; i < analysis->outcome->sequence_count; i++) {
		const struct outcome_sequence *sequence = &analysis->outcome->sequences[i];

		for (uint32_t j = 0; j < sequence->run_count; j++)
			if (sequence->runs[j].not_executed && count++ == 0)
				*reason = sequence->runs[j].error;
	}
	return count;
}

const struct outcome_run *analysis_unsettled_run(const struct outage_analysis *analysis,
						 const struct outcome_sequence **sequence)
{
	for (uint32_t i = 0; i < analysis->outcome->sequence_count; i++) {
		*sequence = &analysis->outcome->sequences[i];
		for (uint32_t j = 0; j < (*sequence)->run_count; j++)
			if ((*sequence)->runs[j].error != NULL && (*sequence)->runs[j].end_ns != 0 &&
			    !(*sequence)->runs[j].not_executed)
				return &(*sequence)->runs[j];
	}
	return NULL;
}

/* ---- fencing after a split ---- */

static uint32_t fenced_after(const struct outcome_sequence *sequence, const struct outcome_run *run, bool by_watchdog)
{
	uint64_t until_ns = outage_event_end_ns(sequence, run, 0);
	uint32_t nodes = 0;

	for (uint32_t i = 0; i < run->power_off_count; i++)
		if (run->power_offs[i].fenced && run->power_offs[i].from_ns >= run->event_ns[0] &&
		    run->power_offs[i].from_ns < until_ns && (run->power_offs[i].by == OUTAGE_NONE) == by_watchdog)
			nodes |= 1u << run->power_offs[i].node;
	return nodes;
}

static void add_split(struct outage_analysis *analysis, const struct outcome_sequence *sequence,
		      const struct outcome_run *run)
{
	const struct outage_event *cut = &sequence->events[0];
	uint32_t partition = cut->kind == OUTAGE_ISOLATE ? 1u << cut->node : cut->partition;
	uint32_t reset = fenced_after(sequence, run, true), fenced = reset | fenced_after(sequence, run, false),
		 i = 0;

	partition = partition & 1 ? partition : all_nodes(analysis) & ~partition;
	while (i < analysis->split_count &&
	       (analysis->splits[i].partition != partition || analysis->splits[i].fenced != fenced ||
		analysis->splits[i].reset != reset ||
		(analysis->splits[i].kind == OUTAGE_BRIEF_SPLIT) != (cut->kind == OUTAGE_BRIEF_SPLIT)))
		i++;
	if (i == analysis->split_count)
		analysis->splits[analysis->split_count++] = (struct split_fencing){
			.kind = cut->kind, .partition = partition, .fenced = fenced, .reset = reset};
	analysis->splits[i].seen++;
}

/* Counts the runs by split and by the nodes that were fenced. Empty without fencing. */
void analysis_make_splits(struct outage_analysis *analysis)
{
	const struct outcome *outcome = analysis->outcome;

	analysis->splits = analysis_alloc(analysis, analysis->run_count + 1, sizeof(*analysis->splits));
	if (!outcome->fences)
		return;
	for (uint32_t i = 0; i < outcome->sequence_count; i++) {
		const struct outcome_sequence *sequence = &outcome->sequences[i];

		for (uint32_t j = 0; j < sequence->run_count; j++)
			if (sequence->event_count != 0 && outage_is_split(sequence->events[0].kind) &&
			    sequence->runs[j].error == NULL)
				add_split(analysis, sequence, &sequence->runs[j]);
	}
	for (uint32_t i = 0; i < analysis->split_count; i++)
		for (uint32_t j = 0; j < analysis->split_count; j++)
			if (analysis->splits[j].partition == analysis->splits[i].partition &&
			    (analysis->splits[j].kind == OUTAGE_BRIEF_SPLIT) ==
				    (analysis->splits[i].kind == OUTAGE_BRIEF_SPLIT))
				analysis->splits[i].of += analysis->splits[j].seen;
}
