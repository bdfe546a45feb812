/*
 * Steps and facts are gone through once, side by side: what every node said last before the next step begins is what
 * was so when this one ended.
 */
#include "sim/admin/logs/seen.h"

#include <string.h>

#include "sim/admin/logs/repeated_rings.h"

struct node_sight { /* a node as its log has it, so far */
	uint32_t next;
	const struct fact *ring, *view;
	bool synced, silent;
	signed char quorate;
};

struct seen_watcher {
	struct members *members;
	struct node_sight *sights;
	bool *up;                /* and not paused */
	const uint32_t *network; /* NULL: one */
};

/* Was the node quorate when its log began? The first that it says of it is a change. */
static signed char at_first(const struct member *member)
{
	for (uint32_t i = 0; i < member->count; i++) {
		if (member->facts[i].kind == FACT_BOOT)
			return i ? -1 : 0;
		if (member->facts[i].kind == FACT_QUORATE)
			return !member->facts[i].number;
		if (member->facts[i].kind == FACT_FENCED && member->facts[i].name) /* fencing needs quorum */
			return 1;
	}
	return -1;
}

static void take_fact(struct node_sight *sight, const struct fact *fact)
{
	switch (fact->kind) {
	case FACT_BOOT:
		*sight = (struct node_sight){.next = sight->next};
		break;
	case FACT_RING:
		sight->ring = fact;
		sight->synced = sight->silent = false;
		break;
	case FACT_SYNCED:
		sight->synced = true;
		break;
	case FACT_MEMBERS:
		sight->view = fact;
		break;
	case FACT_QUORATE:
		sight->quorate = fact->number != 0;
		break;
	case FACT_SILENCE:
	case FACT_TOKEN:
		sight->silent = true;
		break;
	default:
		break;
	}
}

/* Facts before that moment. */
static void look_until(struct seen_watcher *watcher, int64_t ms)
{
	for (uint32_t i = 0; i < watcher->members->count; i++) {
		const struct member *member = &watcher->members->list[i];
		struct node_sight *sight = &watcher->sights[i];

		while (sight->next < member->count && member->facts[sight->next].ms < ms)
			take_fact(sight, &member->facts[sight->next++]);
	}
}

static void act_on_step(struct seen_watcher *watcher, const struct told_step *step)
{
	if (step->network)
		watcher->network = step->network;
	for (uint32_t i = 0; i < step->nodes.count; i++) {
		uint32_t node =
			(uint32_t)(members_find(watcher->members, step->nodes.list[i]) - watcher->members->list);

		if (step->verb != VERB_RELOAD)
			watcher->up[node] = step->verb == VERB_START || step->verb == VERB_RESUME;
	}
}

/* Has a node the ring of all that it reaches, and is done with it? Without a ring in its log nothing has changed. */
static bool is_settled(const struct seen_watcher *watcher, uint32_t node)
{
	const struct node_sight *sight = &watcher->sights[node];
	const struct member *member = &watcher->members->list[node];
	const struct ids *together = sight->ring ? &sight->ring->list : sight->view ? &sight->view->list : NULL;
	uint32_t expected = 0;

	if (!together)
		return member->facts[0].kind != FACT_BOOT && !sight->silent;
	for (uint32_t i = 0; i < watcher->members->count; i++) {
		bool here = watcher->up[i] && (!watcher->network || watcher->network[i] == watcher->network[node]);

		expected += here;
		if (here && !ids_have(together, watcher->members->list[i].nodeid))
			return false;
	}
	return expected == together->count && (sight->synced || !sight->ring) && !sight->silent;
}

static void note_seen(struct seen_watcher *watcher, struct told_step *step, int64_t until)
{
	const uint32_t count = watcher->members->count;
	struct reading *reading = &watcher->members->record->reading;
	const struct fact **views = take(reading, count, sizeof *views);
	signed char *quorate = take(reading, count, 1);
	bool *up = take(reading, count, sizeof *up);

	step->settled = !step->is_brief;
	step->hurried =
		until != INT64_MAX && step->ms != LOGS_BEGIN_MS && until - step->ms <= watcher->members->blur_ms;
	for (uint32_t i = 0; i < count; i++) {
		bool tells = watcher->up[i] && watcher->members->list[i].has_log;

		up[i] = watcher->up[i];
		views[i] = tells ? watcher->sights[i].view : NULL;
		quorate[i] = tells ? watcher->sights[i].quorate : -1;
		/* who is told nothing because a direction is cut rests */
		if (tells && !is_settled(watcher, i) &&
		    (step->verb != VERB_LINK || ids_have(&step->again_by, watcher->members->list[i].nodeid)))
			step->settled = false;
	}
	step->up = up;
	step->views = views;
	step->quorate = quorate;
}

/* Is the next change of the network, if there is one, that it is whole again? */
static bool is_mended(const struct lives_story *story, uint32_t step)
{
	while (++step < story->count)
		if (story->steps[step].network)
			return story->steps[step].verb == VERB_HEAL;
	return true;
}

void story_see(struct lives_story *story, struct members *members)
{
	struct reading *reading = &members->record->reading;
	struct seen_watcher watcher = {.members = members};

	watcher.sights = take(reading, members->count, sizeof *watcher.sights);
	watcher.up = take(reading, members->count, sizeof *watcher.up);
	for (uint32_t i = 0; i < members->count; i++)
		watcher.sights[i].quorate = at_first(&members->list[i]);
	for (uint32_t i = 0; i < story->count; i++) {
		int64_t until = i + 1 < story->count ? story->steps[i + 1].ms : INT64_MAX;

		act_on_step(&watcher, &story->steps[i]);
		again_note(&story->steps[i], members, watcher.up, until, is_mended(story, i));
		look_until(&watcher, until);
		note_seen(&watcher, &story->steps[i], until);
	}
}
