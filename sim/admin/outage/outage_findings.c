/* Findings: each problem is reported once, with the first fault sequence that shows it. */

#include "sim/admin/outage/outage_analysis.h"

#include <string.h>

#include "sim/cib/cib_values.h"
#include "sim/cib/sbd_quorum.h"
#include "sim/admin/outage/outage_sequences.h"

#define BOOT_NS 60000000000u /* time from power-on until a node has started its services */

/* One event of one run, to be checked for one kind of problem. */
struct problem_check {
	const struct outcome_sequence *sequence;
	const struct outcome_run *run;
	uint32_t event;
	uint64_t from_ns, until_ns;   /* the interval attributed to the event */
	struct outage_finding *found; /* zeroed, with `services` allocated */
};

/* ---- one check per kind of problem ---- */

static void widen(struct outage_finding *found, uint32_t service, uint64_t from_ns, uint64_t until_ns)
{
	if (found->from_ns == 0 || from_ns < found->from_ns)
		found->from_ns = from_ns;
	if (until_ns > found->until_ns)
		found->until_ns = until_ns;
	found->services[service] = true;
}

static void widen_to_all(const struct outage_analysis *analysis, const struct problem_check *check, uint64_t from_ns,
			 uint64_t until_ns)
{
	check->found->from_ns = from_ns;
	check->found->until_ns = until_ns;
	for (uint32_t service = 0; service < analysis->outcome->services.count; service++)
		check->found->services[service] = outcome_ran_initially(analysis->outcome, check->run, service);
}

static bool check_multiple_active(const struct problem_check *check)
{
	for (uint32_t i = 0; i < check->run->overlap_count; i++) {
		const struct outcome_overlap *overlap = &check->run->overlaps[i];

		if (overlap->from_ns < check->from_ns || overlap->from_ns >= check->until_ns)
			continue;
		widen(check->found, overlap->service, overlap->from_ns, overlap->until_ns);
		check->found->nodes |= overlap->nodes;
	}
	check->found->persists = check->found->until_ns >= check->until_ns;
	return check->found->from_ns != 0;
}

/* The mask of nodes that are off at that time because they were fenced. */
static uint32_t fenced_at(const struct outcome_run *run, uint64_t at_ns)
{
	uint32_t nodes = 0;

	for (uint32_t i = 0; i < run->power_off_count; i++) {
		const struct outcome_power_off *down = &run->power_offs[i];

		if (down->fenced && down->from_ns <= at_ns && (down->persists || down->until_ns > at_ns))
			nodes |= 1u << down->node;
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
static bool has_retaliation(const struct outcome_sequence *sequence, const struct outcome_run *run, uint32_t event)
{
	enum outage_kind kind = sequence->events[event].kind;
	const struct outcome_power_off *downs = run->power_offs;

	if (kind != OUTAGE_ISOLATE && kind != OUTAGE_EVEN_SPLIT)
		return false;
	for (uint32_t i = 0; i < run->power_off_count; i++)
		for (uint32_t j = i + 1; downs[i].fenced && j < run->power_off_count; j++)
			if (downs[i].from_ns >= run->event_ns[event] && downs[j].fenced &&
			    downs[j].by == downs[i].node && downs[j].node != downs[i].node &&
			    downs[j].from_ns > downs[i].until_ns &&
			    downs[j].from_ns < outage_event_end_ns(sequence, run, event))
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
		uint32_t fenced = fenced_at(check->run, down->from_ns);

		if (!down->fenced || down->from_ns < check->from_ns || down->from_ns >= check->until_ns ||
		    outcome_nodes_off(check->run, down->from_ns) != all_nodes(analysis) ||
		    (fenced & (fenced - 1)) == 0)
			continue;
		widen_to_all(analysis, check, down->from_ns, recovery_ns(check->run, down->from_ns, check->until_ns));
		check->found->nodes = fenced;
		check->found->by_watchdog = down->by == OUTAGE_NONE;
		check->found->by_itself = down->by == down->node && is_inquorate_split(check);
		check->found->retaliates = has_retaliation(check->sequence, check->run, check->event);
		check->found->persists = check->found->until_ns >= check->until_ns;
		return true;
	}
	return false;
}

#define FENCE_LOOP_MIN 3u /* one fencing may be the cure, and two may be bad luck */

static bool is_fencing_until(const struct outcome_run *run, const struct outcome_power_off *down, uint64_t until_ns)
{
	return down->fenced && down->from_ns >= run->event_ns[0] && down->from_ns < until_ns;
}

/* One node fenced repeatedly, or two that fence each other in turn. Counted from the first failure. */
bool outage_has_fence_loop(const struct outcome_sequence *sequence, const struct outcome_run *run, uint32_t event)
{
	uint32_t times = 0, nodes = 0;

	for (uint32_t i = 0; i < run->power_off_count; i++)
		if (is_fencing_until(run, &run->power_offs[i], outage_event_end_ns(sequence, run, event))) {
			times++;
			nodes |= 1u << run->power_offs[i].node;
		}
	return (times >= FENCE_LOOP_MIN && times > (uint32_t)__builtin_popcount(nodes)) ||
	       has_retaliation(sequence, run, event);
}

static bool check_fence_loop(const struct outage_analysis *analysis, const struct problem_check *check)
{
	if (!outage_has_fence_loop(check->sequence, check->run, check->event))
		return false;
	for (uint32_t i = 0; i < check->run->power_off_count; i++) {
		const struct outcome_power_off *down = &check->run->power_offs[i];

		if (!is_fencing_until(check->run, down, check->until_ns))
			continue;
		check->found->nodes |= 1u << down->node;
		check->found->persists = down->from_ns + BOOT_NS > check->until_ns;
	}
	check->found->retaliates = has_retaliation(check->sequence, check->run, check->event);
	check->found->persists |= check->found->retaliates;
	widen_to_all(analysis, check, check->run->event_ns[0], check->until_ns);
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
	uint32_t cut = isolated_nodes(analysis, check);

	if (check->sequence->events[check->event].service != OUTAGE_NONE)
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
			widen(check->found, placement->service, placement->until_ns, next->from_ns);
			check->found->nodes |= 1u << placement->node;
		}
	return check->found->from_ns != 0;
}

/* Nodes that are up and reach each other at the end of the event. */
static uint32_t nodes_left(const struct outage_analysis *analysis, const struct problem_check *check)
{
	uint32_t cut = 0;

	for (uint32_t i = 0; i <= check->event; i++)
		if (check->sequence->events[i].kind == OUTAGE_ISOLATE)
			cut |= 1u << check->sequence->events[i].node;
		else if (check->sequence->events[i].kind == OUTAGE_HEAL)
			cut = 0;
	return (uint32_t)__builtin_popcount(all_nodes(analysis) & ~cut &
					    ~outcome_nodes_off(check->run, check->until_ns - 1));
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

/* A failure-timeout that had no time to expire after the last failure. It needs a failure that Pacemaker has seen. */
static uint32_t pending_retry_s(const struct outage_analysis *analysis, const struct outage_event *event)
{
	uint32_t timeout_s;

	if (event->kind != OUTAGE_SERVICE_FAILS || event->times == 0 ||
	    analysis->outcome->services.services[event->service].monitor_ms == 0)
		return 0;
	timeout_s = cib_time_ms(outage_meta_attribute(analysis->outcome, event->service, "failure-timeout")) / 1000;
	return timeout_s > SEQUENCE_MONITOR_SLACK_S ? timeout_s : 0;
}

/* A service that was running is still down at the end of the event, although a node could run it. */
static bool check_stays_down(const struct outage_analysis *analysis, const struct problem_check *check)
{
	const struct outage_event *event = &check->sequence->events[check->event];

	if (outage_is_planned(event->kind))
		return false; /* shutdown-lock may even ask for this; the table and the summary show it */
	if (event->kind == OUTAGE_POWER_LOSS ||
	    (outcome_nodes_off(check->run, check->until_ns - 1) == all_nodes(analysis) &&
	     fenced_at(check->run, check->until_ns - 1) == 0))
		return false;
	if (event->kind == OUTAGE_RETURN && outcome_nodes_off(check->run, check->from_ns - 1) == all_nodes(analysis))
		return false; /* equivalent to a power loss with one node back, which has its own sequence */
	for (uint32_t service = 0; service < analysis->outcome->services.count; service++) {
		if (!outcome_is_down(check->run, service, check->until_ns) ||
		    !outcome_ran_initially(analysis->outcome, check->run, service))
			continue;
		widen(check->found, service, check->from_ns, check->until_ns);
		check->found->persists = true;
	}
	check->found->unavoidable = must_wait(analysis, check);
	check->found->retry_s = pending_retry_s(analysis, event);
	return check->found->persists;
}

/* Was the node off while the other one kept writing? Synchronous replication would not help then. */
static bool has_missed_writes(const struct problem_check *check, const struct outcome_stale *stale)
{
	for (uint32_t i = 0; i < check->run->power_off_count; i++) {
		const struct outcome_power_off *down = &check->run->power_offs[i];

		if (down->node == stale->node && !down->persists && down->from_ns >= check->from_ns &&
		    down->until_ns <= stale->from_ns &&
		    !(outcome_nodes_off(check->run, down->until_ns) >> stale->newer & 1))
			return true;
	}
	return false;
}

static bool check_stale_data(const struct problem_check *check)
{
	for (uint32_t i = 0; i < check->run->stale_count; i++) {
		const struct outcome_stale *stale = &check->run->stales[i];

		if (stale->from_ns < check->from_ns || stale->from_ns >= check->until_ns)
			continue;
		widen(check->found, stale->service, stale->from_ns, check->until_ns);
		check->found->nodes |= 1u << stale->node;
		check->found->had_no_replica = !(
			outcome_where(check->run, stale->service, false, check->run->event_ns[0] - 1) >> stale->node &
			1);
		/*
		 * The old primary wrote until it was fenced; whether those writes survive depends on the replication.
		 */
		check->found->unavoidable = outage_is_split(check->sequence->events[check->event].kind) &&
					    outcome_nodes_off(check->run, stale->from_ns) >> stale->newer & 1 &&
					    !has_missed_writes(check, stale) && !check->found->had_no_replica;
	}
	return check->found->from_ns != 0;
}

static bool check_problem(const struct outage_analysis *analysis, enum outage_problem problem,
			  const struct problem_check *check)
{
	switch (problem) {
	case PROBLEM_MULTIPLE_ACTIVE:
		return check_multiple_active(check);
	case PROBLEM_FENCE_RACE:
		return check_fence_race(analysis, check);
	case PROBLEM_FENCE_LOOP:
		return check_fence_loop(analysis, check);
	case PROBLEM_STAYS_DOWN:
		return check_stays_down(analysis, check);
	case PROBLEM_CLONE_RESTART:
		return check_clone_restart(analysis, check);
	default:
		return check_stale_data(check);
	}
}

static bool persists_at(const struct outcome_run *run, const struct outage_finding *found, uint32_t service,
			uint64_t ns)
{
	if (found->problem != PROBLEM_MULTIPLE_ACTIVE)
		return outcome_is_down(run, service, ns);
	for (uint32_t i = 0; i < run->overlap_count; i++)
		if (run->overlaps[i].service == service && run->overlaps[i].from_ns < ns &&
		    run->overlaps[i].until_ns >= ns)
			return true;
	return false;
}

/* Does a problem that persists end when the fault does? */
static void check_recovery(const struct outage_analysis *analysis, const struct problem_check *check)
{
	const struct outage_event *next = &check->sequence->events[check->event + 1];
	struct outage_finding *found = check->found;
	uint64_t end_ns;

	if (!found->persists || check->until_ns == check->run->end_ns ||
	    (next->kind != OUTAGE_RETURN && next->kind != OUTAGE_HEAL))
		return;
	found->recovery = next;
	end_ns = outage_event_end_ns(check->sequence, check->run, check->event + 1);
	if (found->problem == PROBLEM_FENCE_RACE) {
		found->outlasts =
			analysis->group_count != 0 && recovery_ns(check->run, found->from_ns, end_ns) == end_ns;
		return;
	}
	for (uint32_t service = 0; service < analysis->outcome->services.count; service++)
		found->outlasts |= found->services[service] && persists_at(check->run, found, service, end_ns);
}

/* ---- duplicates ---- */

/* All kinds of split count as the same cause, and so do all ways of losing a node. */
static enum outage_kind cause_of(enum outage_kind kind)
{
	return outage_is_split(kind) ? OUTAGE_ISOLATE : outage_is_planned(kind) ? OUTAGE_CRASH : kind;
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
	if (found->problem == finding->problem && found->outlasts && !finding->outlasts)
		return false;
	for (uint32_t group = 0; group < analysis->group_count; group++)
		if (finding_affects(found, &analysis->groups[group]) &&
		    !finding_affects(finding, &analysis->groups[group]))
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

/* ---- the nodes on which a finding depends ---- */

/* Does the sequence begin with the events that cause the finding, on whichever nodes? */
static bool has_same_events(const struct outage_analysis *analysis, const struct outcome_sequence *sequence,
			    const struct outage_finding *finding)
{
	const struct outage_event *events = analysis->outcome->sequences[finding->sequence].events;

	for (uint32_t i = 0; i <= finding->event; i++)
		if (i == sequence->event_count || sequence->events[i].kind != events[i].kind)
			return false;
	return true;
}

static bool has_same_result(const struct outage_analysis *analysis, const struct outage_finding *finding,
			    const struct outage_finding *found)
{
	return found->problem == finding->problem && found->event == finding->event &&
	       found->nodes == finding->nodes && found->persists == finding->persists &&
	       found->outlasts == finding->outlasts && found->by_watchdog == finding->by_watchdog &&
	       memcmp(found->services, finding->services,
		      analysis->outcome->services.count * sizeof(*found->services)) == 0;
}

static void count_alike(const struct outage_analysis *analysis, struct outage_finding *finding,
			const struct outage_finding *found)
{
	const struct outcome_sequence *sequence = &analysis->outcome->sequences[found->sequence];

	if (!has_same_events(analysis, sequence, finding) || !has_same_result(analysis, finding, found))
		return;
	finding->alike++;
	if (sequence->events[found->event].node != OUTAGE_NONE)
		finding->targets |= 1u << sequence->events[found->event].node;
}

bool finding_has_earlier_target(const struct outage_analysis *analysis, const struct outage_finding *finding)
{
	for (uint32_t i = 0; i < finding->event; i++)
		if (analysis->outcome->sequences[finding->sequence].events[i].node != OUTAGE_NONE)
			return true;
	return false;
}

bool finding_is_of_any_node(const struct outage_analysis *analysis, const struct outage_finding *finding)
{
	const struct outcome *outcome = analysis->outcome;
	uint32_t tried = 0;

	if (!finding_has_earlier_target(analysis, finding))
		return finding->targets == all_nodes(analysis);
	for (uint32_t i = 0; i < outcome->sequence_count; i++)
		tried += outcome->sequences[i].run_count != 0 &&
			 has_same_events(analysis, &outcome->sequences[i], finding);
	return finding->alike == tried;
}

/* ---- all sequences ---- */

static void check_event(struct outage_analysis *analysis, enum outage_problem problem, uint32_t sequence,
			uint32_t run, uint32_t event)
{
	const struct outcome_sequence *current = &analysis->outcome->sequences[sequence];
	struct outage_finding *found = &analysis->findings[analysis->finding_count], *same;
	bool *services = arena_take(&analysis->memory, analysis->outcome->services.count, sizeof(*services));
	const struct problem_check check = {current,
					    &current->runs[run],
					    event,
					    current->runs[run].event_ns[event],
					    outage_event_end_ns(current, &current->runs[run], event),
					    found};

	*found = (struct outage_finding){.problem = problem,
					 .services = services,
					 .sequence = sequence,
					 .counted = sequence,
					 .run = run,
					 .event = event};
	if (!check_problem(analysis, problem, &check))
		return;
	found->by_watchdog |= has_two_node_reset(analysis, &check);
	check_recovery(analysis, &check);
	same = find_duplicate(analysis, current, found);
	if (same != NULL && problem == PROBLEM_STALE_DATA)
		same->loses_writes = true;
	if (same == NULL) {
		found->seen = 1;
		count_alike(analysis, found, found);
		analysis->finding_count++;
	} else if (same->sequence == sequence) {
		same->seen += same->problem == problem && same->event == event && same->run != run;
	} else if (same->problem == problem && same->counted != sequence) {
		same->more++;
		count_alike(analysis, same, found);
		same->counted = sequence;
	}
}

/* A brief split and its healing count as one failure. */
static void check_run(struct outage_analysis *analysis, enum outage_problem problem, uint32_t sequence, uint32_t run)
{
	const struct outcome_sequence *current = &analysis->outcome->sequences[sequence];

	if (current->runs[run].error != NULL)
		return;
	for (uint32_t event = 0; event < current->event_count; event++)
		if (outcome_had_effect(&current->runs[run], event) &&
		    (event == 0 || current->events[event - 1].kind != OUTAGE_BRIEF_SPLIT))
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
	analysis->findings = arena_take(&analysis->memory, most, sizeof(*analysis->findings));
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

bool analysis_nothing_runs(const struct outage_analysis *analysis)
{
	const struct cib *cib = &analysis->outcome->cib;

	for (const struct outage_group *group = analysis->groups; group < analysis->groups + analysis->group_count;
	     group++)
		for (uint32_t i = 0; i < group->count; i++)
			if (!analysis->outcome->services.services[group->services[i]].tests_connectivity)
				return false;
	return analysis->idle.count != 0 && cib_find_note(cib, "remote-node") == NULL &&
	       cib_find_note(cib, "guest-node") == NULL;
}

uint32_t analysis_count_errors(const struct outage_analysis *analysis, const char **reason)
{
	uint32_t count = 0;

	EACH_RUN(analysis->outcome, sequence, run)
		if (run->not_executed && count++ == 0)
			*reason = run->error;
	return count;
}

const struct outcome_run *analysis_unsettled_run(const struct outage_analysis *analysis,
						 const struct outcome_sequence **sequence)
{
	EACH_RUN(analysis->outcome, each, run) {
		*sequence = each;
		if (run->error != NULL && run->end_ns != 0 && !run->not_executed)
			return run;
	}
	return NULL;
}
