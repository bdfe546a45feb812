/* The impact table: what each failure does to each group, over all runs. */
#include <string.h>

#include "sim/admin/outage/outage_analysis.h"
#include "sim/admin/outage/reaction_delays.h"

#define IDLE_NS 10000000000ull /* without a start or stop */

/* ---- which row an event belongs to ---- */

/* With two nodes, every split is the same. */
static enum outage_kind kind_of(const struct outage_analysis *analysis, const struct outage_event *event)
{
	return event->kind == OUTAGE_ISOLATE && analysis->outcome->node_count == 2 ? OUTAGE_EVEN_SPLIT : event->kind;
}

/* An event that has no effect alone but makes the next failure worse. */
static bool makes_worse(const struct outage_analysis *analysis, const struct outage_event *event, uint32_t group)
{
	return event->kind == OUTAGE_FENCING_SILENT ||
	       (event->kind == OUTAGE_STOP_FAILS && outage_group_has(&analysis->groups[group], event->service));
}

static bool classify_first_failure(const struct outage_analysis *analysis, const struct outcome_sequence *sequence,
				   const struct outcome_run *run, uint32_t event, uint32_t group,
				   struct outage_failure *failure)
{
	const struct outage_event *now = &sequence->events[event];

	if (event > 1 || (event == 1 && !makes_worse(analysis, &sequence->events[0], group)))
		return false;
	if (event == 1)
		failure->before = sequence->events[0].kind;
	if (failure->kind == OUTAGE_CRASH || outage_is_planned(failure->kind) || failure->kind == OUTAGE_ISOLATE)
		failure->own_node =
			analysis_group_nodes(analysis, run, group, run->event_ns[event] - 1) >> now->node & 1;
	return true;
}

/* Finds the row to which an event belongs for this group. Returns false if it has none, as for a second failure. */
static bool impact_classify(const struct outage_analysis *analysis, const struct outcome_sequence *sequence,
			    const struct outcome_run *run, uint32_t event, uint32_t group,
			    struct outage_failure *failure)
{
	const struct outage_event *now = &sequence->events[event];

	*failure = (struct outage_failure){.before = OUTAGE_NO_EVENT,
					   .kind = kind_of(analysis, now),
					   .recovery = OUTAGE_NO_EVENT,
					   .node = OUTAGE_NONE};
	if (outage_hits_instance(now)) {
		failure->clone = analysis->outcome->services.services[now->service].id;
		failure->times = now->times;
		return !analysis->groups[group].everywhere &&
		       analysis_group_nodes(analysis, run, group, run->event_ns[event] - 1) >> now->node & 1;
	}
	switch (now->kind) {
	case OUTAGE_RETURN:
	case OUTAGE_HEAL:
		if (event == 0 || sequence->events[event - 1].kind == OUTAGE_BRIEF_SPLIT ||
		    !impact_classify(analysis, sequence, run, event - 1, group, failure) ||
		    failure->recovery != OUTAGE_NO_EVENT)
			return false;
		failure->recovery = now->kind;
		return true;
	case OUTAGE_ONE_BACK:
		failure->node = now->node;
		return event == 1 && sequence->events[0].kind == OUTAGE_POWER_LOSS;
	case OUTAGE_SERVICE_FAILS:
		failure->times = now->times;
		return outage_group_has(&analysis->groups[group], now->service) &&
		       classify_first_failure(analysis, sequence, run, event, group, failure);
	case OUTAGE_CRASH:
	case OUTAGE_SHUTDOWN:
	case OUTAGE_STANDBY:
	case OUTAGE_ISOLATE:
	case OUTAGE_EVEN_SPLIT:
	case OUTAGE_BRIEF_SPLIT:
		return classify_first_failure(analysis, sequence, run, event, group, failure);
	default: /* these have no effect alone */
		return false;
	}
}

/* ---- cells ---- */

static void add_span(struct duration_range *span, uint64_t ns)
{
	if (span->count == 0 || ns < span->min_ns)
		span->min_ns = ns;
	if (ns > span->max_ns)
		span->max_ns = ns;
	span->count++;
}

struct group_downtime {
	uint64_t ns;      /* for how long any service was down */
	uint32_t outages; /* separate intervals */
	uint32_t down;    /* services that were still down at the end */
	bool was_down;    /* some service, before the beginning */
};

static struct group_downtime downtime_of(const struct outage_group *group, const struct outcome_run *run,
					 uint64_t from_ns, uint64_t until_ns)
{
	struct group_downtime sum = {0};
	uint64_t counted_ns = from_ns;

	for (uint32_t i = 0; i < run->downtime_count; i++) { /* sorted by from_ns */
		const struct outcome_downtime *downtime = &run->downtimes[i];
		uint64_t begin = downtime->from_ns > counted_ns ? downtime->from_ns : counted_ns;
		uint64_t end = downtime->until_ns < until_ns ? downtime->until_ns : until_ns;

		if (!outage_group_has(group, downtime->service) || downtime->from_ns >= until_ns ||
		    downtime->until_ns <= from_ns)
			continue;
		sum.down += downtime->persists || downtime->until_ns >= until_ns;
		sum.was_down |= downtime->from_ns < from_ns;
		if (end <= begin)
			continue;
		sum.outages += sum.ns == 0 || begin > counted_ns;
		sum.ns += end - begin;
		counted_ns = end;
	}
	return sum;
}

static void add_overlap(const struct outage_group *group, const struct outcome_run *run, uint64_t from_ns,
			uint64_t until_ns, struct impact_cell *cell)
{
	uint64_t first = UINT64_MAX, last = 0;

	for (uint32_t i = 0; i < run->overlap_count; i++) {
		const struct outcome_overlap *overlap = &run->overlaps[i];

		if (!outage_group_has(group, overlap->service) || overlap->from_ns < from_ns ||
		    overlap->from_ns >= until_ns)
			continue;
		first = overlap->from_ns < first ? overlap->from_ns : first;
		last = overlap->persists || overlap->until_ns > last ? overlap->until_ns : last;
	}
	if (first == UINT64_MAX)
		return;
	if (last >= until_ns)
		cell->lasting_overlaps++;
	else
		add_span(&cell->overlap, last - first);
}

/* When the node has power again after its crash at `crash_ns`. */
static uint64_t reboot_ns(const struct outcome_run *run, uint32_t node, uint64_t crash_ns)
{
	for (uint32_t i = 0; i < run->power_off_count; i++)
		if (run->power_offs[i].node == node && run->power_offs[i].until_ns > crash_ns)
			return run->power_offs[i].until_ns;
	return UINT64_MAX;
}

/* A service that runs elsewhere until the node has rebooted does not wait for it, even if it then moves there. */
static bool starts_only_on(const struct outage_analysis *analysis, uint32_t service, const struct outcome_run *run,
			   uint32_t node, uint64_t from_ns, uint64_t until_ns)
{
	enum cib_service_kind kind = analysis->outcome->services.services[service].kind;
	uint32_t nodes = 0;

	for (uint32_t i = 0; i < run->placement_count; i++) {
		const struct outcome_placement *placement = &run->placements[i];

		if (placement->service == service && placement->promoted == (kind == CIB_PROMOTABLE) &&
		    placement->until_ns > from_ns && placement->from_ns < until_ns &&
		    (placement->from_ns >= from_ns ||
		     (placement->node != node &&
		      (kind != CIB_SINGLE || placement->until_ns > reboot_ns(run, node, from_ns)))))
			nodes |= 1u << placement->node;
	}
	return nodes == 1u << node;
}

/* Had Pacemaker finished its reaction by then? Slow operations hide that, so only a quick cluster can tell. */
static bool is_idle_at(const struct outcome *outcome, const struct outcome_run *run, uint64_t ns)
{
	for (uint32_t i = 0; i < run->placement_count; i++) {
		const struct outcome_placement *placement = &run->placements[i];

		if ((placement->from_ns <= ns && placement->from_ns + IDLE_NS > ns) ||
		    (placement->until_ns <= ns && placement->until_ns + IDLE_NS > ns))
			return false;
	}
	return durations_extra_s(outcome) * 1000000000ull < IDLE_NS &&
	       property_ms(&outcome->cib, "transition-delay") == 0;
}

/* The service may then start on any node, as when another one makes room by moving to the rebooted node. */
static bool is_down_until_reboot(const struct outcome *outcome, uint32_t service, const struct outcome_run *run,
				 uint32_t node, uint64_t from_ns)
{
	uint64_t boot_ns = reboot_ns(run, node, from_ns);

	for (uint32_t i = 0; i < run->confirmation_count; i++)
		if (run->confirmations[i].node == node && run->confirmations[i].at_ns + IDLE_NS < boot_ns)
			return boot_ns < run->end_ns && outcome_is_down(run, service, boot_ns) &&
			       is_idle_at(outcome, run, boot_ns);
	return false;
}

/* Is another node in the middle of a slow start? The later members of the group would have followed it there. */
static bool is_taking_over(const struct outage_analysis *analysis, const struct outage_group *group,
			   const struct outcome_run *run, uint32_t node, uint64_t ns)
{
	for (uint32_t i = 0; i < group->count; i++) {
		uint32_t service = group->services[i];
		bool promoted = analysis->outcome->services.services[service].kind == CIB_PROMOTABLE;

		if (outcome_where(run, service, promoted, ns) & ~(1u << node) && outcome_is_down(run, service, ns))
			return true;
	}
	return false;
}

/* One service is enough: an address that moves without its server is no failover. */
static bool waits_for_node(const struct outage_analysis *analysis, const struct outage_group *group,
			   const struct outcome_run *run, uint32_t node, uint64_t from_ns, uint64_t until_ns)
{
	uint32_t others = ((1u << analysis->outcome->node_count) - 1) & ~(1u << node);
	bool is_slow = is_taking_over(analysis, group, run, node, reboot_ns(run, node, from_ns));

	for (uint32_t i = 0; i < group->count; i++) {
		uint32_t service = group->services[i];

		if (is_slow && others & ~analysis->outcome->services.services[service].barred_nodes)
			continue;
		if (starts_only_on(analysis, service, run, node, from_ns, until_ns) ||
		    is_down_until_reboot(analysis->outcome, service, run, node, from_ns))
			return true;
	}
	return false;
}

bool outage_group_has_promotable(const struct outage_analysis *analysis, const struct outage_group *group)
{
	for (uint32_t i = 0; i < group->count; i++)
		if (analysis->outcome->services.services[group->services[i]].kind == CIB_PROMOTABLE)
			return true;
	return false;
}

bool outage_group_has_dlm(const struct outage_analysis *analysis, const struct outage_group *group)
{
	for (uint32_t i = 0; i < group->count; i++)
		if (strcmp(analysis->outcome->services.services[group->services[i]].agent,
			   "ocf:pacemaker:controld") == 0)
			return true;
	return false;
}

/* Did one of these nodes crash or get fenced in the interval? */
static bool loses_node(const struct outcome_run *run, uint32_t nodes, uint64_t from_ns, uint64_t until_ns)
{
	for (uint32_t i = 0; i < run->power_off_count; i++)
		if (nodes >> run->power_offs[i].node & 1 && run->power_offs[i].from_ns >= from_ns &&
		    run->power_offs[i].from_ns < until_ns)
			return true;
	return false;
}

/* Did one of the group's services start on a node on which the group was not running? */
static bool starts_elsewhere(const struct outage_analysis *analysis, uint32_t group, const struct outcome_run *run,
			     uint64_t from_ns, uint64_t until_ns)
{
	uint32_t before = analysis_group_nodes(analysis, run, group, from_ns - 1);

	for (uint32_t i = 0; i < run->placement_count; i++)
		if (run->placements[i].from_ns >= from_ns && run->placements[i].from_ns < until_ns &&
		    analysis_group_nodes(analysis, run, group, run->placements[i].from_ns) & ~before)
			return true;
	return false;
}

static void impact_add(const struct outage_analysis *analysis, const struct outcome_sequence *sequence,
		       const struct outcome_run *run, uint32_t event, uint32_t group, struct impact_cell *cell)
{
	const struct outage_group *selected = &analysis->groups[group];
	uint64_t from_ns = run->event_ns[event], until_ns = outage_event_end_ns(sequence, run, event);
	const struct group_downtime downtime = downtime_of(selected, run, from_ns, until_ns);
	const uint32_t before = analysis_group_nodes(analysis, run, group, from_ns - 1);
	const uint32_t after = analysis_group_nodes(analysis, run, group, until_ns - 1);
	bool is_recovery =
		sequence->events[event].kind == OUTAGE_HEAL || sequence->events[event].kind == OUTAGE_RETURN;

	cell->runs++;
	cell->from |= before;
	cell->to |= after;
	cell->resolves_overlap |= is_recovery && !selected->everywhere && __builtin_popcount(before) > 1;
	cell->awaits_fencing |=
		outage_group_has_dlm(analysis, selected) &&
		(sequence->events[event].kind == OUTAGE_EVEN_SPLIT ||
		 sequence->events[event].kind == OUTAGE_ISOLATE || loses_node(run, cell->from, from_ns, until_ns));
	cell->may_move |= outage_hits_instance(&sequence->events[event]);
	cell->leaves |= starts_elsewhere(analysis, group, run, from_ns, until_ns);
	cell->adds_up |= downtime.down == 0 && downtime.outages > 1;
	cell->already_down += is_recovery && downtime.was_down;
	cell->fence_loops += !is_recovery && outage_has_fence_loop(sequence, run, event);
	if (downtime.down == selected->count)
		cell->all_down++;
	else if (downtime.down != 0)
		cell->partly_down++;
	else if (downtime.ns != 0)
		add_span(&cell->downtime, downtime.ns);
	if (downtime.down == 0 && downtime.ns != 0 && sequence->events[event].kind == OUTAGE_CRASH) {
		uint32_t node = sequence->events[event].node;

		if (waits_for_node(analysis, selected, run, node, from_ns, until_ns))
			cell->without_failover++;
		else if (!selected->everywhere && before >> node & 1 && after == 1u << node)
			cell->failbacks++;
	}
	add_overlap(selected, run, from_ns, until_ns, cell);
}

/* ---- the table ---- */

/* Common failures come before rare ones, and each recovery directly after its failure. */
static uint32_t row_key(const struct outage_failure *failure)
{
	static const uint32_t places[OUTAGE_KIND_COUNT] = {
		[OUTAGE_CRASH] = 0,    [OUTAGE_SHUTDOWN] = 1,      [OUTAGE_STANDBY] = 2,
		[OUTAGE_ISOLATE] = 3,  [OUTAGE_EVEN_SPLIT] = 4,    [OUTAGE_BRIEF_SPLIT] = 5,
		[OUTAGE_ONE_BACK] = 6, [OUTAGE_SERVICE_FAILS] = 7, [OUTAGE_DISCONNECT] = 8,
	};
	uint32_t place = failure->before == OUTAGE_NO_EVENT ? 0 : failure->before;
	uint32_t detail = failure->kind == OUTAGE_ONE_BACK        ? failure->node
			  : failure->kind == OUTAGE_SERVICE_FAILS ? failure->times % 64
								  : !failure->own_node;

	return ((place * OUTAGE_KIND_COUNT + places[failure->kind]) * 64 + detail) * 2 +
	       (failure->recovery != OUTAGE_NO_EVENT);
}

int impact_row_compare(const struct outage_failure *one, const struct outage_failure *other)
{
	if (row_key(one) != row_key(other))
		return row_key(one) < row_key(other) ? -1 : 1;
	return strcmp(one->clone ? one->clone : "", other->clone ? other->clone : "");
}

/* Finds the row of a failure, inserting it if necessary. */
static uint32_t row_of(struct outage_analysis *analysis, const struct outage_failure *failure)
{
	uint32_t row = 0;

	while (row < analysis->failure_count && impact_row_compare(&analysis->failures[row], failure) < 0)
		row++;
	if (row < analysis->failure_count && impact_row_compare(&analysis->failures[row], failure) == 0)
		return row;
	memmove(&analysis->failures[row + 1], &analysis->failures[row],
		(analysis->failure_count - row) * sizeof(*analysis->failures));
	memmove(&analysis->cells[(row + 1) * analysis->group_count], &analysis->cells[row * analysis->group_count],
		(analysis->failure_count - row) * analysis->group_count * sizeof(*analysis->cells));
	memset(&analysis->cells[row * analysis->group_count], 0, analysis->group_count * sizeof(*analysis->cells));
	analysis->failures[row] = *failure;
	analysis->failure_count++;
	return row;
}

static void add_run(struct outage_analysis *analysis, const struct outcome_sequence *sequence,
		    const struct outcome_run *run)
{
	struct outage_failure failure;

	for (uint32_t event = 0; event < sequence->event_count; event++)
		for (uint32_t group = 0; group < analysis->group_count; group++)
			if (outcome_had_effect(run, event) &&
			    impact_classify(analysis, sequence, run, event, group, &failure))
				impact_add(
					analysis, sequence, run, event, group,
					&analysis->cells[row_of(analysis, &failure) * analysis->group_count + group]);
}

/* A recovery that affects no group needs no row. */
static bool is_uneventful(const struct outage_analysis *analysis, uint32_t row)
{
	if (analysis->failures[row].recovery == OUTAGE_NO_EVENT)
		return false;
	for (uint32_t group = 0; group < analysis->group_count; group++) {
		const struct impact_cell *cell = impact_at(analysis, row, group);

		if (cell->downtime.count || cell->all_down || cell->partly_down || cell->overlap.count ||
		    cell->lasting_overlaps)
			return false;
	}
	return true;
}

static void drop_rows(struct outage_analysis *analysis)
{
	uint32_t saved = 0;

	for (uint32_t row = 0; row < analysis->failure_count; row++) {
		if (is_uneventful(analysis, row))
			continue;
		analysis->failures[saved] = analysis->failures[row];
		memmove(&analysis->cells[saved * analysis->group_count],
			&analysis->cells[row * analysis->group_count],
			analysis->group_count * sizeof(*analysis->cells));
		saved++;
	}
	analysis->failure_count = saved;
}

void analysis_make_table(struct outage_analysis *analysis)
{
	const struct outcome *outcome = analysis->outcome;
	uint32_t most = 0;

	/* At most two rows per event: its node, another node. */
	for (uint32_t i = 0; i < outcome->sequence_count; i++)
		most += 2 * outcome->sequences[i].event_count;
	analysis->failures = arena_take(&analysis->memory, most + 1, sizeof(*analysis->failures));
	analysis->cells =
		arena_take(&analysis->memory, (size_t)(most + 1) * analysis->group_count, sizeof(*analysis->cells));
	EACH_RUN(outcome, sequence, run)
		if (run->error == NULL)
			add_run(analysis, sequence, run);
	drop_rows(analysis);
}
