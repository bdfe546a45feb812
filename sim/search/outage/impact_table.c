/* The table of the page: what each failure does to each group, over all plays. */
#include <string.h>

#include "sim/search/outage/outage_analysis.h"

/* ---- which row an event belongs to ---- */

/* Between two nodes each cut is the same. */
static enum outage_kind kind_of(const struct tell *tell, const struct outage_event *event)
{
	return event->kind == OUTAGE_CUT_OFF && tell->outcome->node_count == 2 ? OUTAGE_HALVES : event->kind;
}

/* What comes first, and makes the next failure worse. */
static bool makes_worse(const struct tell *tell, const struct outage_event *event, uint32_t group)
{
	return event->kind == OUTAGE_FENCING_SILENT ||
	       (event->kind == OUTAGE_STOP_FAILS && tell_has(&tell->groups[group], event->service));
}

static bool play_begins(const struct tell *tell, const struct outcome_story *story, const struct outcome_play *play,
			uint32_t event, uint32_t group, struct tell_failure *failure)
{
	const struct outage_event *now = &story->events[event];

	if (event > 1 || (event == 1 && !makes_worse(tell, &story->events[0], group)))
		return false;
	if (event == 1)
		failure->before = story->events[0].kind;
	if (failure->kind == OUTAGE_CRASH || failure->kind == OUTAGE_CUT_OFF)
		failure->its = tell_where(tell, play, group, play->event_ns[event] - 1) >> now->node & 1;
	return true;
}

bool tell_classify(const struct tell *tell, const struct outcome_story *story, const struct outcome_play *play,
		   uint32_t event, uint32_t group, struct tell_failure *failure)
{
	const struct outage_event *now = &story->events[event];

	*failure = (struct tell_failure){
		.before = TELL_NOT, .kind = kind_of(tell, now), .then = TELL_NOT, .node = OUTAGE_NOBODY};
	switch (now->kind) {
	case OUTAGE_RETURN:
	case OUTAGE_HEAL:
		if (event == 0 || story->events[event - 1].kind == OUTAGE_SHORT_CUT ||
		    !tell_classify(tell, story, play, event - 1, group, failure) || failure->then != TELL_NOT)
			return false;
		failure->then = now->kind;
		return true;
	case OUTAGE_ONE_BACK:
		failure->node = now->node;
		return event == 1 && story->events[0].kind == OUTAGE_POWER_LOSS;
	case OUTAGE_SERVICE_FAILS:
		failure->times = now->times;
		return tell_has(&tell->groups[group], now->service) &&
		       play_begins(tell, story, play, event, group, failure);
	case OUTAGE_CRASH:
	case OUTAGE_CUT_OFF:
	case OUTAGE_HALVES:
	case OUTAGE_SHORT_CUT:
		return play_begins(tell, story, play, event, group, failure);
	default: /* these show nothing by themselves */
		return false;
	}
}

/* ---- what came of it ---- */

static void add_span(struct tell_span *span, uint64_t ns)
{
	if (span->count == 0 || ns < span->least_ns)
		span->least_ns = ns;
	if (ns > span->most_ns)
		span->most_ns = ns;
	span->count++;
}

/* How long any of the group was away between two moments; down: so many of its services still were at the end. */
static uint64_t away_ns(const struct tell_group *group, const struct outcome_play *play, uint64_t from_ns,
			uint64_t until_ns, uint32_t *down)
{
	uint64_t sum = 0, told = from_ns;

	*down = 0;
	for (uint32_t i = 0; i < play->away_count; i++) { /* by from_ns */
		const struct outcome_away *away = &play->aways[i];
		uint64_t begin = away->from_ns > told ? away->from_ns : told;
		uint64_t end = away->until_ns < until_ns ? away->until_ns : until_ns;

		if (!tell_has(group, away->service) || away->from_ns >= until_ns || away->until_ns <= from_ns)
			continue;
		*down += away->lasts || away->until_ns >= until_ns;
		if (end <= begin)
			continue;
		sum += end - begin;
		told = end;
	}
	return sum;
}

static void add_twice(const struct tell_group *group, const struct outcome_play *play, uint64_t from_ns,
		      uint64_t until_ns, struct tell_cell *cell)
{
	uint64_t first = UINT64_MAX, last = 0;

	for (uint32_t i = 0; i < play->twice_count; i++) {
		const struct outcome_twice *twice = &play->twices[i];

		if (!tell_has(group, twice->service) || twice->from_ns < from_ns || twice->from_ns >= until_ns)
			continue;
		first = twice->from_ns < first ? twice->from_ns : first;
		last = twice->lasts || twice->until_ns > last ? twice->until_ns : last;
	}
	if (first == UINT64_MAX)
		return;
	if (last >= until_ns)
		cell->twice_on++;
	else
		add_span(&cell->twice, last - first);
}

void tell_add(const struct tell *tell, const struct outcome_story *story, const struct outcome_play *play,
	      uint32_t event, uint32_t group, struct tell_cell *cell)
{
	const struct tell_group *asked = &tell->groups[group];
	uint64_t from_ns = play->event_ns[event], until_ns = tell_until(story, play, event), away;
	uint32_t down;

	cell->plays++;
	cell->from |= tell_where(tell, play, group, from_ns - 1);
	cell->then |= tell_where(tell, play, group, until_ns - 1);
	away = away_ns(asked, play, from_ns, until_ns, &down);
	if (down == asked->count)
		cell->nowhere++;
	else if (down != 0)
		cell->partly++;
	else if (away != 0)
		add_span(&cell->away, away);
	add_twice(asked, play, from_ns, until_ns, cell);
}

/* ---- the table ---- */

/* Where a row stands: what is plain before what is rare, and what ends a failure below it. */
uint32_t tell_place(const struct tell_failure *failure)
{
	static const uint32_t places[OUTAGE_KIND_COUNT] = {
		[OUTAGE_CRASH] = 0,     [OUTAGE_CUT_OFF] = 1,  [OUTAGE_HALVES] = 2,
		[OUTAGE_SHORT_CUT] = 3, [OUTAGE_ONE_BACK] = 4, [OUTAGE_SERVICE_FAILS] = 5,
	};
	uint32_t place = failure->before == TELL_NOT ? 0 : failure->before;
	uint32_t detail = failure->kind == OUTAGE_ONE_BACK        ? failure->node
			  : failure->kind == OUTAGE_SERVICE_FAILS ? failure->times % 64
								  : !failure->its;

	return ((place * 8 + places[failure->kind]) * 64 + detail) * 2 + (failure->then != TELL_NOT);
}

/* The row of a failure, made where it belongs when there is none yet. */
static uint32_t row_of(struct tell *tell, const struct tell_failure *failure)
{
	uint32_t row = 0;

	while (row < tell->failure_count && tell_place(&tell->failures[row]) < tell_place(failure))
		row++;
	if (row < tell->failure_count && tell_place(&tell->failures[row]) == tell_place(failure))
		return row;
	memmove(&tell->failures[row + 1], &tell->failures[row],
		(tell->failure_count - row) * sizeof(*tell->failures));
	memmove(&tell->cells[(row + 1) * tell->group_count], &tell->cells[row * tell->group_count],
		(tell->failure_count - row) * tell->group_count * sizeof(*tell->cells));
	memset(&tell->cells[row * tell->group_count], 0, tell->group_count * sizeof(*tell->cells));
	tell->failures[row] = *failure;
	tell->failure_count++;
	return row;
}

static void add_play(struct tell *tell, const struct outcome_story *story, const struct outcome_play *play)
{
	struct tell_failure failure;

	for (uint32_t event = 0; event < story->event_count; event++)
		for (uint32_t group = 0; group < tell->group_count; group++)
			if (tell_classify(tell, story, play, event, group, &failure))
				tell_add(tell, story, play, event, group,
					 &tell->cells[row_of(tell, &failure) * tell->group_count + group]);
}

/* Does it say anything that the row above does not? */
static bool tells_nothing(const struct tell *tell, uint32_t row)
{
	if (tell->failures[row].then == TELL_NOT)
		return false;
	for (uint32_t group = 0; group < tell->group_count; group++) {
		const struct tell_cell *cell = tell_cell(tell, row, group);

		if (cell->away.count || cell->nowhere || cell->partly || cell->twice.count || cell->twice_on)
			return false;
	}
	return true;
}

static void drop_rows(struct tell *tell)
{
	uint32_t kept = 0;

	for (uint32_t row = 0; row < tell->failure_count; row++) {
		if (tells_nothing(tell, row))
			continue;
		tell->failures[kept] = tell->failures[row];
		memmove(&tell->cells[kept * tell->group_count], &tell->cells[row * tell->group_count],
			tell->group_count * sizeof(*tell->cells));
		kept++;
	}
	tell->failure_count = kept;
}

void tell_make_table(struct tell *tell)
{
	const struct outcome *outcome = tell->outcome;
	uint32_t most = 0;

	for (uint32_t i = 0; i < outcome->story_count; i++) /* each event is in two rows at most: its node, another */
		most += 2 * outcome->stories[i].event_count;
	tell->failures = tell_room(tell, most + 1, sizeof(*tell->failures));
	tell->cells = tell_room(tell, (size_t)(most + 1) * tell->group_count, sizeof(*tell->cells));
	for (uint32_t i = 0; i < outcome->story_count; i++)
		for (uint32_t j = 0; j < outcome->stories[i].play_count; j++)
			if (outcome->stories[i].plays[j].trouble == NULL)
				add_play(tell, &outcome->stories[i], &outcome->stories[i].plays[j]);
	drop_rows(tell);
}
