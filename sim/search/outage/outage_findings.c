/* What people have to do something about: each kind once, in the shortest story that shows it. */
#include <string.h>

#include "sim/search/outage/outage_analysis.h"

#define BOOT_NS 60000000000u /* after its power is back a node starts its services */

/* What one event of one play shows of one kind of trouble. */
struct trouble_sight {
	const struct outcome_story *story;
	const struct outcome_play *play;
	uint32_t event;
	uint64_t from_ns, until_ns; /* the time that it may show in */
	struct tell_finding *found; /* zeroed; groups has room for all */
};

/* ---- each kind ---- */

static void widen(struct tell_finding *found, uint32_t group, uint64_t from_ns, uint64_t until_ns)
{
	if (found->from_ns == 0 || from_ns < found->from_ns)
		found->from_ns = from_ns;
	if (until_ns > found->until_ns)
		found->until_ns = until_ns;
	found->groups[group] = true;
}

static uint32_t group_with(const struct tell *tell, uint32_t service)
{
	uint32_t group = 0;

	while (group + 1 < tell->group_count && !tell_has(&tell->groups[group], service))
		group++;
	return group;
}

static bool see_twice(const struct tell *tell, const struct trouble_sight *sight)
{
	for (uint32_t i = 0; i < sight->play->twice_count; i++) {
		const struct outcome_twice *twice = &sight->play->twices[i];

		if (twice->from_ns < sight->from_ns || twice->from_ns >= sight->until_ns)
			continue;
		widen(sight->found, group_with(tell, twice->service), twice->from_ns, twice->until_ns);
		sight->found->nodes |= twice->nodes;
	}
	sight->found->lasts = sight->found->until_ns >= sight->until_ns;
	return sight->found->from_ns != 0;
}

/* Nodes without power at a moment; fenced: of these, so many were turned off by others. */
static uint32_t downs_at(const struct outcome_play *play, uint64_t at_ns, uint32_t *fenced)
{
	uint32_t nodes = 0;

	*fenced = 0;
	for (uint32_t i = 0; i < play->down_count; i++) {
		const struct outcome_down *down = &play->downs[i];

		if (down->from_ns > at_ns || (!down->lasts && down->until_ns <= at_ns))
			continue;
		nodes |= 1u << down->node;
		*fenced |= down->fenced ? 1u << down->node : 0;
	}
	return nodes;
}

static uint32_t all_nodes(const struct tell *tell)
{
	return (1u << tell->outcome->node_count) - 1;
}

/* When the first service runs again after a moment when none does. */
static uint64_t back_ns(const struct outcome_play *play, uint64_t from_ns, uint64_t until_ns)
{
	uint64_t first_ns = until_ns;

	for (uint32_t i = 0; i < play->away_count; i++)
		if (!play->aways[i].lasts && play->aways[i].until_ns > from_ns && play->aways[i].until_ns < first_ns)
			first_ns = play->aways[i].until_ns;
	return first_ns;
}

static bool see_duel(const struct tell *tell, const struct trouble_sight *sight)
{
	for (uint32_t i = 0; i < sight->play->down_count; i++) {
		const struct outcome_down *down = &sight->play->downs[i];
		uint32_t fenced;

		if (!down->fenced || down->from_ns < sight->from_ns || down->from_ns >= sight->until_ns ||
		    downs_at(sight->play, down->from_ns, &fenced) != all_nodes(tell) || (fenced & (fenced - 1)) == 0)
			continue;
		for (uint32_t group = 0; group < tell->group_count; group++)
			if (tell->groups[group].home != 0)
				widen(sight->found, group, down->from_ns,
				      back_ns(sight->play, down->from_ns, sight->until_ns));
		if (sight->found->from_ns == 0) { /* nothing ran before, either */
			sight->found->from_ns = down->from_ns;
			sight->found->until_ns = sight->until_ns;
		}
		sight->found->nodes = fenced;
		sight->found->lasts = sight->found->until_ns >= sight->until_ns;
		return true;
	}
	return false;
}

#define AGAIN 3u /* times: once may be the cure, and twice bad luck */

/* One node, or two in turn: who comes back ends the other. Counted since the first failure. */
static bool see_again(const struct tell *tell, const struct trouble_sight *sight)
{
	uint32_t times = 0, nodes = 0;

	for (uint32_t i = 0; i < sight->play->down_count; i++) {
		const struct outcome_down *down = &sight->play->downs[i];

		if (!down->fenced || down->from_ns < sight->play->event_ns[0] || down->from_ns >= sight->until_ns)
			continue;
		times++;
		nodes |= 1u << down->node;
		sight->found->lasts = down->from_ns + BOOT_NS > sight->until_ns;
	}
	if (times < AGAIN)
		return false;
	for (uint32_t group = 0; group < tell->group_count; group++)
		if (tell->groups[group].home != 0)
			widen(sight->found, group, sight->play->event_ns[0], sight->until_ns);
	sight->found->nodes = nodes;
	return true;
}

/* Was the node up all the time, and no failure's? */
static bool is_healthy(const struct trouble_sight *sight, uint32_t node, uint64_t from_ns, uint64_t until_ns)
{
	for (uint32_t i = 0; i < sight->play->down_count; i++) {
		const struct outcome_down *down = &sight->play->downs[i];

		if (down->node == node && down->from_ns <= until_ns &&
		    (down->lasts || down->until_ns + BOOT_NS >= from_ns))
			return false;
	}
	return true;
}

/* Nodes that the story cut off; in halves nobody can say which. */
static uint32_t cut_nodes(const struct tell *tell, const struct trouble_sight *sight)
{
	uint32_t nodes = 0;

	for (uint32_t i = 0; i <= sight->event; i++)
		nodes |= sight->story->events[i].kind == OUTAGE_HALVES ? all_nodes(tell)
			 : tell_is_cut(sight->story->events[i].kind)   ? 1u << sight->story->events[i].node
								       : 0;
	return nodes;
}

/* When a node comes back, as after fencing, clones that wait for copies on all nodes restart everywhere. */
static bool see_restart(const struct tell *tell, const struct trouble_sight *sight)
{
	const struct outcome_play *play = sight->play;
	enum outage_kind kind = sight->story->events[sight->event].kind;
	uint32_t cut = cut_nodes(tell, sight);

	if (kind == OUTAGE_SERVICE_FAILS || kind == OUTAGE_STOP_FAILS)
		return false;
	for (uint32_t i = 0; i < play->stay_count; i++)
		for (uint32_t j = 0; j < play->stay_count; j++) {
			const struct outcome_stay *stay = &play->stays[i], *next = &play->stays[j];

			if (tell->outcome->services.services[stay->service].kind != CIB_CLONE || stay->promoted ||
			    stay->until_ns <= sight->from_ns || stay->until_ns >= sight->until_ns ||
			    next->service != stay->service || next->node != stay->node ||
			    next->from_ns < stay->until_ns || next->from_ns >= sight->until_ns ||
			    cut >> stay->node & 1 || !is_healthy(sight, stay->node, stay->until_ns, next->from_ns))
				continue;
			widen(sight->found, group_with(tell, stay->service), stay->until_ns, next->from_ns);
			sight->found->nodes |= 1u << stay->node;
		}
	return sight->found->from_ns != 0;
}

/* Nodes that are up and reach each other at the end of the event. */
static uint32_t nodes_left(const struct tell *tell, const struct trouble_sight *sight)
{
	uint32_t cut = 0, fenced;

	for (uint32_t i = 0; i <= sight->event; i++)
		if (sight->story->events[i].kind == OUTAGE_CUT_OFF)
			cut |= 1u << sight->story->events[i].node;
		else if (sight->story->events[i].kind == OUTAGE_HEAL)
			cut = 0;
	return (uint32_t)__builtin_popcount(all_nodes(tell) & ~cut &
					    ~downs_at(sight->play, sight->until_ns - 1, &fenced));
}

/* A node that starts alone, or whose fencing devices do not answer, cannot know whether the others still run; nor can less
 * than half of them. */
static bool must_wait(const struct tell *tell, const struct trouble_sight *sight)
{
	sight->found->lacks_quorum =
		tell->outcome->node_count > 2 && 2 * nodes_left(tell, sight) <= tell->outcome->node_count;
	if (sight->found->lacks_quorum)
		return true;
	for (uint32_t i = 0; i <= sight->event; i++)
		if (sight->story->events[i].kind == OUTAGE_ONE_BACK ||
		    sight->story->events[i].kind == OUTAGE_FENCING_SILENT)
			return true;
	return false;
}

/* All that ran is down, nobody starts it again, and a node is there to do so. */
static bool see_nowhere(const struct tell *tell, const struct trouble_sight *sight)
{
	enum outage_kind kind = sight->story->events[sight->event].kind;
	uint32_t fenced, down = downs_at(sight->play, sight->until_ns - 1, &fenced);

	if (kind == OUTAGE_POWER_LOSS || (down == all_nodes(tell) && fenced == 0))
		return false;
	if (kind == OUTAGE_RETURN && downs_at(sight->play, sight->from_ns - 1, &fenced) == all_nodes(tell))
		return false; /* that is a power loss with one node back, which has a story of its own */
	for (uint32_t group = 0; group < tell->group_count; group++) {
		struct tell_cell cell = {0};

		tell_add(tell, sight->story, sight->play, sight->event, group, &cell);
		if (tell->groups[group].home == 0 || cell.nowhere + cell.partly == 0)
			continue;
		widen(sight->found, group, sight->from_ns, sight->until_ns);
		sight->found->lasts = true;
	}
	sight->found->waits = must_wait(tell, sight);
	return sight->found->lasts;
}

/* Was it off for a while, and the other one wrote on alone? No replication helps then. */
static bool has_missed_writes(const struct trouble_sight *sight, const struct outcome_stale *stale)
{
	uint32_t fenced;

	for (uint32_t i = 0; i < sight->play->down_count; i++) {
		const struct outcome_down *down = &sight->play->downs[i];

		if (down->node == stale->node && !down->lasts && down->from_ns >= sight->from_ns &&
		    down->until_ns <= stale->from_ns &&
		    !(downs_at(sight->play, down->until_ns, &fenced) >> stale->newer & 1))
			return true;
	}
	return false;
}

static bool see_stale(const struct tell *tell, const struct trouble_sight *sight)
{
	uint32_t fenced;

	for (uint32_t i = 0; i < sight->play->stale_count; i++) {
		const struct outcome_stale *stale = &sight->play->stales[i];

		if (stale->from_ns < sight->from_ns || stale->from_ns >= sight->until_ns)
			continue;
		widen(sight->found, group_with(tell, stale->service), stale->from_ns, sight->until_ns);
		sight->found->nodes |= 1u << stale->node;
		/* It wrote until it was turned off, and whether others have that is a matter of replication. */
		sight->found->waits = tell_is_cut(sight->story->events[sight->event].kind) &&
				      downs_at(sight->play, stale->from_ns, &fenced) >> stale->newer & 1 &&
				      !has_missed_writes(sight, stale);
	}
	return sight->found->from_ns != 0;
}

static bool see_trouble(const struct tell *tell, enum tell_trouble trouble, const struct trouble_sight *sight)
{
	switch (trouble) {
	case TELL_TWICE:
		return see_twice(tell, sight);
	case TELL_DUEL:
		return see_duel(tell, sight);
	case TELL_AGAIN:
		return see_again(tell, sight);
	case TELL_NOWHERE:
		return see_nowhere(tell, sight);
	case TELL_RESTART:
		return see_restart(tell, sight);
	default:
		return see_stale(tell, sight);
	}
}

/* ---- the same once more ---- */

/* Failures that come to the same for who has to do something about them. */
static enum outage_kind cause_of(enum outage_kind kind)
{
	return tell_is_cut(kind) ? OUTAGE_CUT_OFF : kind;
}

static bool has_cause(const struct outcome_story *story, enum outage_kind cause)
{
	for (uint32_t i = 0; i < story->event_count; i++)
		if (cause_of(story->events[i].kind) == cause)
			return true;
	return false;
}

/* All that led to the finding? */
static bool has_causes(const struct tell *tell, const struct outcome_story *story, const struct tell_finding *finding)
{
	for (uint32_t i = 0; i <= finding->event; i++)
		if (!has_cause(story, cause_of(tell->outcome->stories[finding->story].events[i].kind)))
			return false;
	return true;
}

/* What waits for people does so wherever it ran. */
static bool covers(const struct tell *tell, const struct tell_finding *finding, const struct tell_finding *found)
{
	if (finding->waits && found->waits)
		return true;
	for (uint32_t group = 0; group < tell->group_count; group++)
		if (found->groups[group] && !finding->groups[group])
			return false;
	return true;
}

/* Does it follow from the other? Who runs twice writes twice; and where all nodes end each other nothing runs. */
static bool trouble_follows(enum tell_trouble trouble, enum tell_trouble from)
{
	return trouble == from || ((from == TELL_DUEL || from == TELL_AGAIN) && trouble == TELL_NOWHERE) ||
	       (from == TELL_DUEL && trouble == TELL_AGAIN) || (from == TELL_TWICE && trouble == TELL_STALE);
}

/* Found already, by a part of this story? */
static struct tell_finding *finding_known(const struct tell *tell, const struct outcome_story *story,
					  const struct tell_finding *found)
{
	for (uint32_t i = 0; i < tell->finding_count; i++) {
		struct tell_finding *finding = &tell->findings[i];

		if (found->trouble == TELL_RESTART && finding->trouble == TELL_RESTART)
			return finding; /* whatever brings the node back */
		if (trouble_follows(found->trouble, finding->trouble) && finding->waits <= found->waits &&
		    has_causes(tell, story, finding) && covers(tell, finding, found))
			return finding;
	}
	return NULL;
}

/* ---- all stories ---- */

static void look_for_trouble(struct tell *tell, enum tell_trouble trouble, uint32_t story, uint32_t play,
			     uint32_t event)
{
	const struct outcome_story *told = &tell->outcome->stories[story];
	struct tell_finding *found = &tell->findings[tell->finding_count], *same;
	bool *groups = tell_room(tell, tell->group_count, sizeof(*groups));
	const struct trouble_sight sight = {told,
					    &told->plays[play],
					    event,
					    told->plays[play].event_ns[event],
					    tell_until(told, &told->plays[play], event),
					    found};

	*found = (struct tell_finding){
		.trouble = trouble, .groups = groups, .story = story, .play = play, .event = event};
	if (!see_trouble(tell, trouble, &sight))
		return;
	same = finding_known(tell, told, found);
	if (same != NULL && trouble == TELL_STALE)
		same->loses = true;
	if (same == NULL) {
		found->seen = 1;
		tell->finding_count++;
	} else if (same->story == story) {
		same->seen += same->trouble == trouble && same->event == event && same->play != play;
	} else {
		same->more += play == 0 && same->trouble == trouble;
	}
}

/* A short cut and its end are one failure. */
static void look_through(struct tell *tell, enum tell_trouble trouble, uint32_t story, uint32_t play)
{
	const struct outcome_story *told = &tell->outcome->stories[story];

	if (told->plays[play].trouble != NULL)
		return;
	for (uint32_t event = 0; event < told->event_count; event++)
		if (event == 0 || told->events[event - 1].kind != OUTAGE_SHORT_CUT)
			look_for_trouble(tell, trouble, story, play, event);
}

static uint32_t whole_plays(const struct outcome_story *story)
{
	uint32_t whole = 0;

	for (uint32_t i = 0; i < story->play_count; i++)
		whole += story->plays[i].trouble == NULL;
	return whole;
}

/* The worst first; the rest in the order of the stories. */
void tell_make_findings(struct tell *tell)
{
	const struct outcome *outcome = tell->outcome;
	uint32_t most = 1;

	for (uint32_t i = 0; i < outcome->story_count; i++)
		most += outcome->stories[i].event_count * outcome->stories[i].play_count * TELL_TROUBLE_COUNT;
	tell->findings = tell_room(tell, most, sizeof(*tell->findings));
	for (enum tell_trouble trouble = 0; trouble < TELL_TROUBLE_COUNT; trouble++)
		for (uint32_t i = 0; i < outcome->story_count; i++)
			for (uint32_t j = 0; j < outcome->stories[i].play_count; j++)
				look_through(tell, trouble, i, j);
	for (uint32_t i = 0; i < tell->finding_count; i++)
		tell->findings[i].of = whole_plays(&outcome->stories[tell->findings[i].story]);
}

uint32_t tell_count_mendable(const struct tell *tell)
{
	uint32_t count = 0;

	for (uint32_t i = 0; i < tell->finding_count; i++)
		count += tell_is_mendable(&tell->findings[i]);
	return count;
}

uint32_t tell_count_errors(const struct tell *tell, const char **reason)
{
	uint32_t count = 0;

	for (uint32_t i = 0; i < tell->outcome->story_count; i++) {
		const struct outcome_story *story = &tell->outcome->stories[i];

		for (uint32_t j = 0; j < story->play_count; j++)
			if (story->plays[j].not_executed && count++ == 0)
				*reason = story->plays[j].trouble;
	}
	return count;
}

const struct outcome_play *tell_endless(const struct tell *tell, const struct outcome_story **story)
{
	for (uint32_t i = 0; i < tell->outcome->story_count; i++) {
		*story = &tell->outcome->stories[i];
		for (uint32_t j = 0; j < (*story)->play_count; j++)
			if ((*story)->plays[j].trouble != NULL && (*story)->plays[j].end_ns != 0 &&
			    !(*story)->plays[j].not_executed)
				return &(*story)->plays[j];
	}
	return NULL;
}

/* ---- who ends whom ---- */

static uint32_t fenced_after(const struct outcome_story *story, const struct outcome_play *play)
{
	uint64_t until_ns = tell_until(story, play, 0);
	uint32_t nodes = 0;

	for (uint32_t i = 0; i < play->down_count; i++)
		if (play->downs[i].fenced && play->downs[i].from_ns >= play->event_ns[0] &&
		    play->downs[i].from_ns < until_ns)
			nodes |= 1u << play->downs[i].node;
	return nodes;
}

static void add_shot(struct tell *tell, const struct outcome_story *story, const struct outcome_play *play)
{
	const struct outage_event *cut = &story->events[0];
	uint32_t part = cut->kind == OUTAGE_CUT_OFF ? 1u << cut->node : cut->part;
	uint32_t fenced = fenced_after(story, play), i = 0;

	part = part & 1 ? part : all_nodes(tell) & ~part;
	while (i < tell->shot_count && (tell->shots[i].part != part || tell->shots[i].fenced != fenced ||
					(tell->shots[i].kind == OUTAGE_SHORT_CUT) != (cut->kind == OUTAGE_SHORT_CUT)))
		i++;
	if (i == tell->shot_count)
		tell->shots[tell->shot_count++] =
			(struct tell_shot){.kind = cut->kind, .part = part, .fenced = fenced};
	tell->shots[i].seen++;
}

/* Of each split, what came of it in how many plays; nothing where nobody can end anybody. */
void tell_make_shots(struct tell *tell)
{
	const struct outcome *outcome = tell->outcome;

	tell->shots = tell_room(tell, tell->plays + 1, sizeof(*tell->shots));
	if (!outcome->fences)
		return;
	for (uint32_t i = 0; i < outcome->story_count; i++) {
		const struct outcome_story *story = &outcome->stories[i];

		for (uint32_t j = 0; j < story->play_count; j++)
			if (story->event_count != 0 && tell_is_cut(story->events[0].kind) &&
			    story->plays[j].trouble == NULL)
				add_shot(tell, story, &story->plays[j]);
	}
	for (uint32_t i = 0; i < tell->shot_count; i++)
		for (uint32_t j = 0; j < tell->shot_count; j++)
			if (tell->shots[j].part == tell->shots[i].part &&
			    (tell->shots[j].kind == OUTAGE_SHORT_CUT) == (tell->shots[i].kind == OUTAGE_SHORT_CUT))
				tell->shots[i].of += tell->shots[j].seen;
}
