/*
 * Lives give starts, stops and crashes. What they do not explain of the rings is the network: who left a ring and is up
 * was cut off, and who meets in a ring after that is on one network again.
 */
#include "sim/admin/logs/lives_story.h"

#include <stdlib.h>
#include <string.h>

#include "sim/admin/logs/repeated_rings.h"
#include "sim/admin/logs/seen.h"

enum {
	NOTICED_MS = 250,     /* from a healed network to the ring */
	SAME_CAUSE_MS = 1000, /* rings of one split come from causes no further apart */
	MEETS_MS = 10000,     /* a starting node that meets nobody in this time is cut off */
	STEPS_MOST = 9000
};

enum life_event { EVENT_STOP, EVENT_CRASH, EVENT_PAUSE, EVENT_RESUME, EVENT_START, EVENT_RELOAD, EVENT_RING };

struct life_change {
	int64_t ms;
	enum life_event kind;
	uint32_t node; /* index of the member; ring: whose log */
	const struct fact *fact;
	const char *guess;
};

struct lives_teller {
	struct lives_story *story;
	struct members *members;
	uint32_t count;
	struct life_change *events;
	bool *up;          /* and not paused */
	uint32_t *network; /* by member; a number for each part */
	uint32_t networks; /* numbers given so far */
};

static uint32_t index_of(const struct lives_teller *teller, uint32_t nodeid)
{
	return (uint32_t)(members_find(teller->members, nodeid) - teller->members->list);
}

/* ---- events ---- */

static void happens(struct lives_teller *teller, int64_t ms, enum life_event kind, uint32_t node,
		    const struct fact *fact, const char *guess)
{
	teller->events = take_doubled(&teller->members->record->reading, teller->events, teller->count,
				      sizeof *teller->events);
	teller->events[teller->count++] = (struct life_change){ms, kind, node, fact, guess};
}

static int by_time(const void *a, const void *b)
{
	const struct life_change *x = a, *y = b;

	if (x->ms != y->ms)
		return x->ms < y->ms ? -1 : 1;
	if (x->kind != y->kind)
		return x->kind < y->kind ? -1 : 1;
	if (x->kind == EVENT_RING && x->fact->seq != y->fact->seq)
		return x->fact->seq < y->fact->seq ? -1 : 1;
	return x->node < y->node ? -1 : x->node > y->node;
}

static void list_events(struct lives_teller *teller)
{
	for (uint32_t i = 0; i < teller->members->count; i++) {
		const struct member *member = &teller->members->list[i];

		for (uint32_t j = 0; j < member->life_count; j++) {
			const struct life *life = &member->lives[j];

			happens(teller, life->from, EVENT_START, i, life->began, life->began_guess);
			if (life->end != LIFE_GOES_ON)
				happens(teller, life->to, life->end == LIFE_STOPPED ? EVENT_STOP : EVENT_CRASH, i,
					life->ended, life->ended_guess);
		}
		for (uint32_t j = 0; j < member->pause_count; j++) {
			happens(teller, member->pauses[j].from, EVENT_PAUSE, i, member->pauses[j].fact, NULL);
			happens(teller, member->pauses[j].to, EVENT_RESUME, i, member->pauses[j].fact, NULL);
		}
		for (uint32_t j = 0; j < member->count; j++)
			if (member->facts[j].kind == FACT_RELOAD || member->facts[j].kind == FACT_RING)
				happens(teller, member->facts[j].ms,
					member->facts[j].kind == FACT_RING ? EVENT_RING : EVENT_RELOAD, i,
					&member->facts[j], NULL);
	}
	if (teller->count)
		qsort(teller->events, teller->count, sizeof *teller->events, by_time);
}

/* ---- steps ---- */

static void quote(struct told_step *step, const struct fact *fact)
{
	for (uint32_t i = 0; i < step->quote_count; i++)
		if (step->quotes[i] == fact)
			return;
	if (fact && step->quote_count < STORY_QUOTES)
		step->quotes[step->quote_count++] = fact;
}

static struct told_step *last_step(struct lives_teller *teller)
{
	return teller->story->count ? &teller->story->steps[teller->story->count - 1] : NULL;
}

/* In its place by time, after those of the same time. */
static struct told_step *add_step(struct lives_teller *teller, enum verb verb, int64_t ms)
{
	struct lives_story *story = teller->story;
	uint32_t at = story->count;

	if (at == STEPS_MOST)
		mistake(&teller->members->record->reading, (struct position){0},
			"more than %d steps: use a shorter part of the logs, for example with journalctl --since "
			"--until",
			STEPS_MOST);
	story->steps =
		take_doubled(&teller->members->record->reading, story->steps, story->count, sizeof *story->steps);
	for (; at && story->steps[at - 1].ms > ms; at--)
		story->steps[at] = story->steps[at - 1];
	story->steps[at] = (struct told_step){.verb = verb, .ms = ms};
	story->count++;
	return &story->steps[at];
}

/* A step of one node; one more node of the step before when that is the same, and at about the same time. */
static void node_step(struct lives_teller *teller, enum verb verb, const struct life_change *event,
		      int64_t together_ms)
{
	struct told_step *step = last_step(teller);

	if (!step || step->verb != verb || event->ms - together_ms > step->ms || step->guess != event->guess)
		step = add_step(teller, verb, event->ms);
	ids_add(teller->members->record, &step->nodes, teller->members->list[event->node].nodeid);
	step->guess = event->guess;
	quote(step, event->fact);
}

/* Where everyone is now becomes a step. */
static struct told_step *network_step(struct lives_teller *teller, int64_t ms)
{
	uint32_t *network = take(&teller->members->record->reading, teller->members->count, sizeof *network);
	struct told_step *step = add_step(teller, VERB_HEAL, ms);

	memcpy(network, teller->network, teller->members->count * sizeof *network);
	step->network = network;
	for (uint32_t i = 1; i < teller->members->count; i++)
		if (network[i] != network[0])
			step->verb = VERB_PARTITION;
	return step;
}

/* ---- rings ---- */

static bool is_member(const struct lives_teller *teller, const struct fact *ring, uint32_t node)
{
	return ids_have(&ring->list, teller->members->list[node].nodeid);
}

/* Nodes that are down go where the others of their network have gone. */
static void leave_nobody_behind(struct lives_teller *teller, uint32_t from, uint32_t to)
{
	for (uint32_t i = 0; i < teller->members->count; i++)
		if (teller->up[i] && teller->network[i] == from)
			return;
	for (uint32_t i = 0; i < teller->members->count; i++)
		if (teller->network[i] == from)
			teller->network[i] = to;
}

static bool meet_again(struct lives_teller *teller, const struct fact *ring)
{
	uint32_t to = teller->network[index_of(teller, ring->list.list[0])];
	bool moved = false;

	for (uint32_t i = 1; i < ring->list.count; i++) {
		uint32_t node = index_of(teller, ring->list.list[i]), from = teller->network[node];

		if (from == to)
			continue;
		teller->network[node] = to;
		leave_nobody_behind(teller, from, to);
		moved = true;
	}
	return moved;
}

/* A daemon that was not scheduled misses the token, and all others, by itself. */
static bool was_paused(const struct member *member, int64_t ms)
{
	for (uint32_t i = 0; i < member->pause_count; i++)
		if (member->pauses[i].from <= ms && ms <= member->pauses[i].to)
			return true;
	return false;
}

/* Is it down or not scheduled at about that time? In whole seconds rings may stand before what they came of, or behind its end. */
static bool is_away(const struct lives_teller *teller, uint32_t node, const struct fact *ring)
{
	const struct member *member = &teller->members->list[node];

	for (uint32_t i = 0; i < member->life_count; i++)
		if (member->lives[i].end != LIFE_GOES_ON &&
		    member->lives[i].to >= ring->ms - teller->members->blur_ms &&
		    member->lives[i].to <= ring->ms + teller->members->blur_ms)
			return true;
	for (uint32_t i = 0; i < member->pause_count; i++)
		if (member->pauses[i].from <= ring->ms && member->pauses[i].to >= ring->ms - teller->members->blur_ms)
			return true;
	return false;
}

/* Who left, is up, and was on the ring's network until now has been cut off. */
static bool part_of_ring(struct lives_teller *teller, const struct fact *ring)
{
	uint32_t here = teller->network[index_of(teller, ring->list.list[0])];
	bool cut = false;

	for (uint32_t i = 0; i < ring->left.count && !cut; i++) {
		uint32_t node = index_of(teller, ring->left.list[i]);

		cut = teller->up[node] && !is_member(teller, ring, node) && teller->network[node] == here &&
		      !is_away(teller, node, ring);
	}
	if (!cut)
		return false;
	teller->networks++;
	for (uint32_t i = 0; i < ring->list.count; i++)
		teller->network[index_of(teller, ring->list.list[i])] = teller->networks;
	return true;
}

/* The last step, when it is this split and no member of this ring stands in its rings. */
static struct told_step *same_split(struct lives_teller *teller, const struct fact *ring, int64_t ms)
{
	struct told_step *step = last_step(teller);

	if (!step || step->verb != VERB_PARTITION || ms - step->ms > SAME_CAUSE_MS || step->ms - ms > SAME_CAUSE_MS)
		return NULL;
	for (uint32_t i = 0; i < step->quote_count; i++)
		for (uint32_t j = 0; j < ring->list.count; j++)
			if (step->quotes[i]->kind == FACT_RING &&
			    ids_have(&step->quotes[i]->list, ring->list.list[j]))
				return NULL;
	return step;
}

static const char *who_is_silent(const struct lives_teller *teller, const struct fact *ring)
{
	for (uint32_t i = 0; i < ring->left.count; i++) {
		const struct member *member = members_find(teller->members, ring->left.list[i]);

		if (member->has_log || ids_have(&ring->list, member->nodeid))
			continue;
		if (ring->list.count == 1 && ring->failed.count > 1)
			return "this node was cut off; that all others crashed at once is less likely, and their "
			       "logs "
			       "would show it";
		return "a node without a log left and returned: it was cut off, not crashed, because its "
		       "ring sequence number shows no restart";
	}
	return NULL;
}

static const struct fact *told_silence(const struct member *member, const struct fact *ring)
{
	for (const struct fact *fact = ring; fact > member->facts && fact[-1].kind != FACT_RING; fact--)
		if (fact[-1].kind == FACT_SILENCE || fact[-1].kind == FACT_TOKEN)
			return &fact[-1];
	return NULL;
}

/* ---- a lost token, after which the same ring forms again ---- */

/* NULL: the token was not lost, or rings keep forming, which no single fault explains. */
static const struct fact *lost_token(const struct member *member, const struct fact *ring)
{
	const struct fact *fact = ring, *lost = NULL;

	if (ring->joined.count || ring->left.count || ring->list.count < 2 || ring_is_restless(member, ring))
		return NULL;
	while (fact > member->facts && (--fact)->kind != FACT_RING)
		if (fact->kind == FACT_TOKEN || fact->kind == FACT_LOST)
			lost = fact;
	return lost;
}

/* A pause of some node that ended while the token was missing. */
static void find_logged_pause(const struct lives_teller *teller, const struct fact *ring, int64_t cause,
			      struct life_change *pause)
{
	for (uint32_t i = 0; i < teller->members->count; i++) {
		const struct member *member = &teller->members->list[i];

		for (uint32_t j = 0;
		     teller->up[i] && j < member->count && member->facts[j].ms <= ring->ms + teller->members->blur_ms;
		     j++)
			if (member->facts[j].kind == FACT_NOT_SCHEDULED && member->facts[j].ms > cause)
				*pause = (struct life_change){.node = i, .fact = &member->facts[j]};
	}
}

/* The shortest fault that loses the token and no node is a pause of just over the token timeout. */
static void add_short_pause(struct lives_teller *teller, const struct member *member, const struct fact *ring,
			    int64_t cause)
{
	const struct fact *lost = lost_token(member, ring);
	struct life_change pause = {
		.fact = lost,
		.guess = "the token was lost, and no node left; the logs do not show why. A short pause of any\n"
			 "node, or a short outage, does that"};
	int64_t duration_ms = (int64_t)teller->members->token_ms + NOTICED_MS;

	if (!lost || !teller->members->token_ms || last_step(teller)->ms >= cause - SAME_CAUSE_MS)
		return;
	for (uint32_t i = 0; i < teller->members->count; i++) {
		if (teller->up[i] != is_member(teller, ring, i))
			return;
		if (teller->up[i] && (!teller->up[pause.node] || teller->members->list[pause.node].has_log ||
				      !teller->members->list[i].has_log))
			pause.node = i;
	}
	find_logged_pause(teller, ring, cause, &pause);
	pause.ms = cause;
	if (!pause.guess && pause.fact->number > duration_ms)
		duration_ms = pause.fact->number < ring->ms - cause ? pause.fact->number : ring->ms - cause;
	node_step(teller, VERB_PAUSE, &pause, 0);
	last_step(teller)->is_brief = true;
	node_step(teller, VERB_RESUME,
		  &(struct life_change){.ms = cause + duration_ms, .node = pause.node, .fact = ring}, 0);
}

static void on_ring(struct lives_teller *teller, const struct life_change *event)
{
	const struct member *member = &teller->members->list[event->node];
	const struct fact *ring = event->fact;
	int64_t cause = ring_cause_ms(teller->members, member, ring);
	bool met, parted;
	struct told_step *step;

	if (!ring->list.count)
		return;
	met = meet_again(teller, ring);
	parted = !was_paused(member, cause) && part_of_ring(teller, ring);
	if (!met && !parted) {
		step = same_split(teller, ring, cause);
		if (step && ring->left.count)
			quote(step, ring);
		add_short_pause(teller, member, ring, cause);
		return;
	}
	step = parted ? same_split(teller, ring, cause) : NULL;
	if (step) {
		uint32_t *network = take(&teller->members->record->reading, teller->members->count, sizeof *network);

		memcpy(network, teller->network, teller->members->count * sizeof *network);
		step->network = network;
	} else {
		step = network_step(teller, parted ? cause : ring->ms - NOTICED_MS);
		quote(step, parted ? told_silence(member, ring) : NULL);
	}
	step->guess = parted ? who_is_silent(teller, ring) : NULL;
	quote(step, ring);
}

/* ---- starts ---- */

/* The network that a node is on when it starts: that of the first ring with others that it is seen in. */
static uint32_t starts_on(struct lives_teller *teller, const struct life_change *start)
{
	const uint32_t nodeid = teller->members->list[start->node].nodeid;
	bool others = false;

	for (uint32_t i = 0; i < teller->members->count; i++)
		others = others ||
			 (teller->up[i] && i != start->node && teller->network[i] == teller->network[start->node]);
	for (const struct life_change *event = start + 1; event < teller->events + teller->count; event++) {
		const struct fact *ring = event->fact;

		if (event->ms > start->ms + MEETS_MS)
			break;
		if (event->node == start->node && (event->kind == EVENT_STOP || event->kind == EVENT_CRASH))
			return teller->network[start->node];
		if (event->kind != EVENT_RING || !ids_have(&ring->list, nodeid))
			continue;
		for (uint32_t i = 0; i < ring->list.count; i++) {
			uint32_t other = index_of(teller, ring->list.list[i]);

			if (other != start->node && teller->up[other])
				return teller->network[other];
		}
	}
	if (others && start->ms + MEETS_MS < teller->members->end_ms)
		return ++teller->networks;
	return teller->network[start->node];
}

static void on_start(struct lives_teller *teller, const struct life_change *event)
{
	uint32_t network = event->ms == LOGS_BEGIN_MS ? 0 : starts_on(teller, event);

	if (network != teller->network[event->node]) {
		teller->network[event->node] = network;
		quote(network_step(teller, event->ms), event->fact);
	}
	teller->up[event->node] = true;
	node_step(teller, VERB_START, event, NOTICED_MS);
}

/* ---- the beginning ---- */

/* Where logs begin with the cluster up, the first ring of each says who was together before it. */
static void first_networks(struct lives_teller *teller)
{
	const uint32_t count = teller->members->count;
	bool any = false;

	for (uint32_t i = 0; i < count; i++) {
		const struct member *member = &teller->members->list[i];
		const struct fact *ring = NULL;

		for (uint32_t j = 0; j < member->count && !ring && teller->up[i]; j++)
			ring = member->facts[j].kind == FACT_RING ? &member->facts[j] : NULL;
		if (!ring || ring->ms < member->lives[0].from || member->facts[0].kind == FACT_BOOT)
			continue;
		for (uint32_t j = 0; j < ring->joined.count; j++) {
			uint32_t other = index_of(teller, ring->joined.list[j]);

			if (teller->up[other] && !ids_have(&ring->left, ring->joined.list[j]) &&
			    teller->network[other] == teller->network[i]) {
				teller->network[other] = ++teller->networks;
				any = true;
			}
		}
	}
	if (any)
		network_step(teller, LOGS_BEGIN_MS)->guess =
			"the network is already partitioned when the logs start: the first rings show the partitions";
}

static void on_reload(struct lives_teller *teller, const struct life_change *event)
{
	struct told_step *step = last_step(teller);

	if (!step || step->verb != VERB_RELOAD || event->ms - step->ms > SAME_CAUSE_MS ||
	    step->quotes[0]->nodeid != event->fact->nodeid ||
	    ids_have(&step->nodes, teller->members->list[event->node].nodeid))
		step = add_step(teller, VERB_RELOAD, event->ms);
	ids_add(teller->members->record, &step->nodes, teller->members->list[event->node].nodeid);
	quote(step, event->fact);
}

static void on_event(struct lives_teller *teller, const struct life_change *event)
{
	static const enum verb verbs[] = {VERB_STOP, VERB_CRASH, VERB_PAUSE, VERB_RESUME};

	if (event->kind == EVENT_RING) {
		on_ring(teller, event);
	} else if (event->kind == EVENT_START) {
		on_start(teller, event);
	} else if (event->kind == EVENT_RELOAD) {
		on_reload(teller, event);
	} else {
		teller->up[event->node] = event->kind == EVENT_RESUME;
		node_step(teller, verbs[event->kind], event, 100);
	}
}

void story_tell(struct lives_story *story, struct members *members)
{
	struct lives_teller teller = {.story = story, .members = members};
	uint32_t i = 0;

	*story = (struct lives_story){0};
	teller.up = take(&members->record->reading, members->count, sizeof *teller.up);
	teller.network = take(&members->record->reading, members->count, sizeof *teller.network);
	list_events(&teller);
	for (; i < teller.count && teller.events[i].ms == LOGS_BEGIN_MS; i++)
		on_event(&teller, &teller.events[i]);
	first_networks(&teller);
	for (; i < teller.count; i++)
		on_event(&teller, &teller.events[i]);
	story_see(story, members);
}
