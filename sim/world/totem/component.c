/*
 * Who can make a ring together: nodes of one partition, unless single directions
 * of paths are cut there, or not all of them are on the nodelists of the others.
 *
 * What totem makes of those was recorded (harness/conform/truth/BEHAVIOUR.md, 51). Its token
 * goes round the members ascending: a ring goes on as long as that path carries,
 * whoever else is deaf to whom. When it does not, and all that is cut comes from one
 * node which some still hear, they never agree: either that node forms rings alone,
 * again and again, or, if it is the lowest, the others do; the rest are told nothing
 * until it is mended. Nodes that others hear and that hear nobody are clean apart.
 * Anything else divides into those that all hear each other. Which those are is a race,
 * and so is whether the others notice a one-way cut: see look_at_cut().
 */
#include <string.h>

#include "sim/world/totem/knet_links.h"
#include "sim/world/network.h"
#include "sim/world/device_races.h"
#include "sim/world/races.h"

#define SEVERAL (NONE - 1)
#define DIVISIONS_MAX 8u /* of one partition, that CHOOSE_CALLER offers */

/* They are inlined into find(), where sets of one word need no loops. */
#define BY_WORDS static inline __attribute__((always_inline))

/* ---- partitions ---- */

/* True: which files they have read parts none of them. */
BY_WORDS bool find_active(const struct world *world, uint32_t words, uint64_t *active)
{
	uint32_t file = NONE;
	bool alike = true;

	memset(active, 0, words * sizeof *active);
	for (uint32_t node = 0; node < world->node_count; node++) {
		uint32_t own = node_of(world, node)->running_config;

		if (!node_active(world, node))
			continue;
		active[node / 64] |= 1ull << node % 64;
		alike &= (file == NONE || file == own) && node_of(world, node)->off_list != UNLISTED;
		file = own;
	}
	return alike || (!world->links_at && !world->lossy && daemons_agree_on_nodelist(world));
}

/* Takes the first of those that are left, and all of its partition. NULL: none is left. */
BY_WORDS const uint64_t *take_partition(const struct world *world, uint32_t words, uint64_t *left)
{
	uint32_t first = set_next(words, left, 0);
	uint64_t *part = reach_scratch(world, words, SET_COMPONENT);

	if (first == NONE)
		return NULL;
	set_intersect(words, part, left, reach_row(world, words, REACH_GROUP, first));
	set_subtract(words, left, part);
	return part;
}

/* Who hears whom of a partition. */
BY_WORDS void find_hearing(const struct world *world, uint32_t words, const uint64_t *part, bool alike)
{
	EACH_IN(words, part, node)
	{
		uint64_t *sends = reach_row(world, words, REACH_SENDS_NOW, node),
			 *meets = reach_row(world, words, REACH_MUTUAL_NOW, node);

		set_intersect(words, sends, part, reach_row(world, words, REACH_SENDS, node));
		set_intersect(words, meets, part, reach_row(world, words, REACH_MUTUAL, node));
		for (uint32_t other = 0; other < world->node_count && !alike; other++)
			if (set_has(sends, other) && !nodes_list_each_other(world, node, other)) {
				set_assign(sends, other, false);
				set_assign(meets, other, false);
			}
		set_assign(sends, node, true);
		set_assign(meets, node, true);
	}
}

BY_WORDS const uint64_t *heard_by(const struct world *world, uint32_t words, uint32_t node)
{
	return reach_row(world, words, REACH_SENDS_NOW, node);
}

BY_WORDS const uint64_t *met_by(const struct world *world, uint32_t words, uint32_t node)
{
	return reach_row(world, words, REACH_MUTUAL_NOW, node);
}

/* The next of the set, the lowest after the highest; the node itself if it is in it. */
BY_WORDS uint32_t next_round(uint32_t words, const uint64_t *set, uint32_t node)
{
	uint32_t next = set_next(words, set, node);

	return next != NONE ? next : set_next(words, set, 0);
}

/* ---- one that some do not hear ---- */

BY_WORDS bool all_hear_all(const struct world *world, uint32_t words, const uint64_t *part)
{
	EACH_IN(words, part, node)
	if (set_lacks_any(words, reach_row(world, words, REACH_SENDS, node), part))
		return false;
	return true;
}

/* The one node that others do not hear; NONE: every node is heard by all; SEVERAL. */
BY_WORDS uint32_t find_unheard(const struct world *world, uint32_t words, const uint64_t *part)
{
	uint32_t found = NONE;

	EACH_IN(words, part, node)
	{
		if (!set_lacks_any(words, heard_by(world, words, node), part))
			continue;
		if (found != NONE)
			return SEVERAL;
		found = node;
	}
	return found;
}

BY_WORDS bool anybody_hears(const struct world *world, uint32_t words, uint32_t node)
{
	EACH_IN(words, heard_by(world, words, node), other)
	if (other != node)
		return true;
	return false;
}

/* Are they all the members of one ring, whose token gets round? */
BY_WORDS bool token_gets_round(const struct world *world, uint32_t words, const uint64_t *part)
{
	uint32_t slot = node_of(world, set_next(words, part, 0))->ring, count = 0;

	EACH_IN(words, part, node)
	{
		if (node_of(world, node)->ring != slot ||
		    !set_has(heard_by(world, words, node), next_round(words, part, node + 1)))
			return false;
		count++;
	}
	return !(ring_of(world, slot)->flags & (RING_FIRST | RING_REFORM)) &&
	       ring_of(world, slot)->member_count == count;
}

BY_WORDS void put_together(struct world *world, uint32_t words, const uint64_t *set, enum pace pace)
{
	uint32_t lowest = set_next(words, set, 0);

	EACH_IN(words, set, node)
	world->component[node] = lowest;
	world->pace[lowest] = (uint8_t)pace;
}

/* They are in no component. */
BY_WORDS void leave_waiting(struct world *world, uint32_t words, const uint64_t *set)
{
	EACH_IN(words, set, node)
	ring_lose_token(world, node_of(world, node)->ring);
}

/* One node is heard by some and not by others. */
BY_WORDS void divide_at(struct world *world, uint32_t words, const uint64_t *part, uint32_t node)
{
	uint64_t *alone = reach_scratch(world, words, SET_CLIQUE), *others = reach_scratch(world, words, SET_REST);

	memset(alone, 0, words * sizeof *alone);
	set_assign(alone, node, true);
	memcpy(others, part, words * sizeof *others);
	set_assign(others, node, false);
	if (set_next(words, part, 0) == node) {
		put_together(world, words, others, PACE_CONSENSUS_AND_TOKEN);
		leave_waiting(world, words, alone);
		return;
	}
	if (node_of(world, node)->cut.sync == SYNC_AS_MODELLED)
		leave_waiting(world, words, others);
	else
		put_together(world, words, others,
			     node_of(world, node)->cut.sync == SYNC_STALLS ? PACE_STALLED : PACE_NONE);
	put_together(world, words, alone,
		     set_next(words, part, node + 1) == NONE ? PACE_CONSENSUS : PACE_CONSENSUS_AND_TOKEN);
}

/* ---- cliques ---- */

/* What disturbs a clique for ever: it hears others, of which none hears it; or some of it reach others that not all of
 * it reach, who call again and again. */
BY_WORDS bool is_disturbed(const struct world *world, uint32_t words, const uint64_t *part, const uint64_t *clique)
{
	bool disturbed = false, heard = false, called = false;

	EACH_IN(words, part, node)
	{
		if (!set_has(clique, node)) {
			disturbed = disturbed || set_overlaps(words, heard_by(world, words, node), clique);
			continue;
		}
		heard = heard || set_lacks_any(words, clique, heard_by(world, words, node));
		called = called || set_lacks_any(words, clique, met_by(world, words, node));
	}
	return (disturbed && !heard) || (called && world->lossy);
}

/* Who misses the token first, which goes round them ascending until a path does not carry. */
BY_WORDS uint32_t find_gap(const struct world *world, uint32_t words, const uint64_t *part)
{
	EACH_IN(words, part, node)
	{
		uint32_t next = next_round(words, part, node + 1);

		if (!set_has(met_by(world, words, node), next))
			return next;
	}
	return set_next(words, part, 0);
}

/* How many of its calls are lost. */
BY_WORDS uint64_t count_lost(const struct world *world, uint32_t words, const uint64_t *part, uint32_t node)
{
	uint64_t lost_ppm = 0;

	EACH_IN(words, part, other)
	lost_ppm += link_now(world, node, other).loss_ppm;
	return lost_ppm;
}

/* A lowest node that reaches all gets their consent to one ring, whose commit token is then lost at the cut. */
BY_WORDS bool lowest_commits(const struct world *world, uint32_t words, const uint64_t *part)
{
	return !set_lacks_any(words, met_by(world, words, set_next(words, part, 0)), part);
}

BY_WORDS enum pace slipped_pace(const struct world *world, uint32_t words, const uint64_t *part)
{
	return lowest_commits(world, words, part) ? PACE_COMMITS_LOST : PACE_SLIPPED;
}

/*
 * Who calls the others first, as they hear it. A lowest node that reaches all sends a commit token, and the first node that
 * misses it gives up its predecessor. Otherwise several time out together, and the lowest mostly wins.
 */
BY_WORDS uint32_t find_caller(const struct world *world, uint32_t words, const uint64_t *part)
{
	const uint32_t lowest = set_next(words, part, 0);
	const bool commits = lowest_commits(world, words, part);
	const bool has_gap = world->lossy || (commits && world_has_changed_links(world));
	uint32_t gap = has_gap ? find_gap(world, words, part) : lowest, caller = gap;
	uint64_t least =
		world->lossy && world->links_at ? count_lost(world, words, part, gap) : 0; /* else all lose alike */

	for (uint32_t node = gap; (node = next_round(words, part, node + 1)) != gap && least > 0;) {
		uint64_t lost = count_lost(world, words, part, node);

		if (lost < least) {
			least = lost;
			caller = node;
		}
	}
	return caller;
}

/* The first that is left, and all that reach each other, one after the other. */
BY_WORDS const uint64_t *take_clique(const struct world *world, uint32_t words, uint64_t *left, uint32_t caller)
{
	uint64_t *clique = reach_scratch(world, words, SET_CLIQUE), *rest = reach_scratch(world, words, SET_REST);

	memset(clique, 0, words * sizeof *clique);
	memcpy(rest, left, words * sizeof *rest);
	for (uint32_t node; (node = next_round(words, rest, caller)) != NONE;) {
		set_assign(clique, node, true);
		set_intersect(words, rest, rest, met_by(world, words, node));
		set_assign(rest, node, false);
	}
	set_subtract(words, left, clique);
	return clique;
}

/* NONE: the race has its first answer. */
BY_WORDS uint32_t find_chosen_caller(const struct world *world, uint32_t words, const uint64_t *part)
{
	EACH_IN(words, part, node)
	if (node_of(world, node)->cut.calls)
		return node;
	return NONE;
}

/* Does one of them reach a node that they have left out? */
BY_WORDS bool leaves_out(const struct world *world, uint32_t words, const uint64_t *clique)
{
	EACH_IN(words, clique, node)
	if (set_lacks_any(words, clique, met_by(world, words, node)))
		return true;
	return false;
}

/* Each ring that would merge theirs breaks before votequorum's turn in the sync (seed 179 of harness.conform.links). */
static void keep_rings_apart(struct world *world, uint32_t words, const uint64_t *clique)
{
	EACH_IN(words, clique, node)
	{
		uint32_t lowest = set_next(words, clique, 0);

		while (node_of(world, lowest)->ring != node_of(world, node)->ring)
			lowest = set_next(words, clique, lowest + 1);
		world->component[node] = lowest;
		world->pace[lowest] = PACE_NONE;
	}
}

/*
 * The caller takes all that reach each other, then the next that is left. A node that is left out hears the first message of
 * the caller's new ring, and its join can break that ring before the sync has ended, at each consensus timeout. If the timer of
 * one side expires first, that of the other starts again: the late side slips by a round, in which the early one ends its sync.
 */
BY_WORDS void find_cliques(struct world *world, uint32_t words, const uint64_t *part)
{
	uint64_t *left = reach_scratch(world, words, SET_REMAINING);
	const uint32_t chosen = find_chosen_caller(world, words, part);
	const uint32_t caller = chosen != NONE ? chosen : find_caller(world, words, part);
	const enum cut_sync sync = chosen != NONE ? node_of(world, chosen)->cut.sync : SYNC_AS_MODELLED;
	const enum pace late = sync == SYNC_STALLS ? PACE_STALLED : slipped_pace(world, words, part);
	uint32_t contested = 0;

	memcpy(left, part, words * sizeof *left);
	while (set_next(words, left, 0) != NONE) {
		const uint64_t *clique = take_clique(world, words, left, caller);

		if (sync == SYNC_NEVER_BEGINS && leaves_out(world, words, clique))
			keep_rings_apart(world, words, clique);
		else if (sync != SYNC_AS_MODELLED && leaves_out(world, words, clique))
			put_together(world, words, clique,
				     (contested++ != 0) == (sync == SYNC_OF_OTHERS_SLIPS) ? late : PACE_CONSENSUS);
		else
			put_together(world, words, clique,
				     is_disturbed(world, words, part, clique) ? PACE_CONSENSUS : PACE_NONE);
	}
}

/* ---- the races of a cut ---- */

/* Does some node reach two that do not reach each other? */
static bool is_intransitive(const struct world *world, uint32_t words, const uint64_t *part)
{
	EACH_IN(words, part, node)
	for (uint32_t other = 0; other < node; other++)
		if (set_has(met_by(world, words, node), other) &&
		    !set_equals(words, met_by(world, words, node), met_by(world, words, other)))
			return true;
	return false;
}

static uint64_t digest_set(uint64_t digest, uint32_t words, const uint64_t *set)
{
	for (uint32_t i = 0; i < words; i++) {
		digest ^= set[i];
		digest = rng_next(&digest);
	}
	return digest;
}

static uint16_t count_set(uint32_t words, const uint64_t *set)
{
	uint32_t count = 0;

	for (uint32_t i = 0; i < words; i++)
		count += (uint32_t)__builtin_popcountll(set[i]);
	return (uint16_t)count;
}

static uint64_t digest_division(const struct world *world, uint32_t words, const uint64_t *part, uint32_t caller)
{
	uint64_t *left = reach_scratch(world, words, SET_REMAINING), digest = 0;

	memcpy(left, part, words * sizeof *left);
	while (set_next(words, left, 0) != NONE) {
		const uint64_t *clique = take_clique(world, words, left, caller);

		if (leaves_out(world, words, clique))
			digest = digest_set(digest, words, clique);
	}
	return digest;
}

/* One caller for each division, beginning with the usual one. Returns DIVISIONS_MAX + 1 if there are more. */
static uint32_t list_callers(const struct world *world, uint32_t words, const uint64_t *part, uint32_t *callers)
{
	const uint32_t usual = find_caller(world, words, part);
	uint64_t digests[DIVISIONS_MAX];
	uint32_t count = 0, node = usual;

	do {
		const uint64_t digest = digest_division(world, words, part, node);
		uint32_t i = 0;

		while (i < count && digests[i] != digest)
			i++;
		if (i == DIVISIONS_MAX)
			return DIVISIONS_MAX + 1;
		if (i == count) {
			digests[count] = digest;
			callers[count++] = node;
		}
	} while ((node = next_round(words, part, node + 1)) != usual);
	return count;
}

static bool has_one_way_path(const struct world *world, uint32_t words, const uint64_t *part)
{
	EACH_IN(words, part, node)
	if (!set_equals(words, heard_by(world, words, node), met_by(world, words, node)))
		return true;
	return false;
}

/* Does a one-way path have a way back through other nodes? Then a token may go round where messages do not. */
static bool has_detour(const struct world *world, uint32_t words, const uint64_t *part)
{
	uint64_t *unreached = reach_scratch(world, words, SET_CLIQUE),
		 *unvisited = reach_scratch(world, words, SET_REST);

	EACH_IN(words, part, from)
	{
		memcpy(unreached, part, words * sizeof *part);
		memcpy(unvisited, part, words * sizeof *part);
		for (uint32_t node = from; node != NONE;) {
			if (set_has(heard_by(world, words, node), from) &&
			    !set_has(heard_by(world, words, from), node))
				return true;
			set_subtract(words, unreached, heard_by(world, words, node));
			set_assign(unvisited, node, false);
			node = set_next(words, unvisited, 0);
			while (node != NONE && set_has(unreached, node))
				node = set_next(words, unvisited, node + 1);
		}
	}
	return false;
}

static bool share_ring(const struct world *world, uint32_t words, const uint64_t *part)
{
	EACH_IN(words, part, node)
	if (node_of(world, node)->ring != node_of(world, set_next(words, part, 0))->ring)
		return false;
	return true;
}

/* Does each node reach its successor? Then real daemons may agree on a ring of all, despite the cut. */
static bool has_token_path(const struct world *world, uint32_t words, const uint64_t *part)
{
	EACH_IN(words, part, node)
	if (!set_has(heard_by(world, words, node), next_round(words, part, node + 1)))
		return false;
	return true;
}

/* Are they on one ring, whose token the cut stops? Otherwise a ring has to form across a cut that was there before. */
static bool stops_token(const struct world *world, uint32_t words, const uint64_t *part)
{
	return !has_token_path(world, words, part) && share_ring(world, words, part);
}

static enum cut_kind kind_of_cut(const struct world *world, uint32_t words, const uint64_t *part, uint32_t unheard)
{
	if (unheard == NONE)
		return CUT_NONE;
	if (!is_intransitive(world, words, part))
		return !has_one_way_path(world, words, part) ? CUT_NONE
		       : has_detour(world, words, part)      ? CUT_TANGLED
							     : CUT_RESTLESS;
	if (!has_one_way_path(world, words, part))
		return world->lossy ? CUT_TANGLED : CUT_PARTIAL;
	if (unheard == SEVERAL || world->lossy || !stops_token(world, words, part))
		return CUT_TANGLED;
	return unheard == set_next(words, part, 0) ? CUT_RESTLESS : CUT_ONE_WAY;
}

/* Never 0. */
static uint16_t shape_of_cut(const struct world *world, uint32_t words, const uint64_t *part)
{
	uint64_t digest = 0;

	EACH_IN(words, part, node)
	digest = digest_set(digest + node, words, heard_by(world, words, node));
	return (uint16_t)(digest % UINT16_MAX + 1);
}

static void ask_about_cut(struct world *world, uint32_t words, const uint64_t *part, enum cut_kind kind,
			  uint32_t unheard)
{
	static const uint8_t syncs[2][2] = {{SYNC_AS_MODELLED, SYNC_STALLS}, {SYNC_SLIPS, SYNC_OF_OTHERS_SLIPS}};
	uint32_t callers[DIVISIONS_MAX], count, divided, answer, caller;

	if (kind == CUT_ONE_WAY)
		node_of(world, unheard)->cut.sync = (uint8_t)race_ask(world, DOUBT_ONE_WAY_CUT, CHOOSE_ONE_WAY, 3);
	if (kind != CUT_PARTIAL)
		return;
	count = list_callers(world, words, part, callers);
	/* When rings meet across the cut, a sync can also stall for so long that the quorum devices time out. */
	if (count > DIVISIONS_MAX || has_token_path(world, words, part) ||
	    (world->server_links_at && !share_ring(world, words, part)))
		node_of(world, callers[0])->cut.kind = CUT_TANGLED;
	count = count < DIVISIONS_MAX ? count : DIVISIONS_MAX;
	divided = (slip_loses_device(world, callers[0], slipped_pace(world, words, part)) ? 4 : 2) * count;
	answer = race_ask(world, DOUBT_PARTIAL_CUT, CHOOSE_CALLER,
			  divided + (!world->server_links_at && !share_ring(world, words, part)));
	caller = callers[answer / 2 % count];
	node_of(world, caller)->cut.calls = answer != 0;
	node_of(world, caller)->cut.sync =
		answer == divided ? SYNC_NEVER_BEGINS : syncs[answer / 2 / count][answer % 2];
}

/* In a lossy world, chance takes paths down for a moment. Only those that a step has cut count. */
static bool has_cut_path(const struct world *world, uint32_t words, const uint64_t *part)
{
	EACH_IN(words, part, node)
	for (uint32_t other = 0; other < world->node_count; other++)
		if (set_has(part, other) && link_cut(world, node, other))
			return true;
	return false;
}

/*
 * Asks the race of a partition's cut when that has changed; the answer stays in effect until then. Paths that are closed only
 * for a moment, by knet or by another race, change nothing. unheard: NONE if the token gets round.
 */
static void look_at_cut(struct world *world, uint32_t words, const uint64_t *part, uint32_t unheard)
{
	uint16_t shape;
	enum cut_kind kind;
	bool has_changed = false;

	if (state_of(world)->races.dropped || (world->knet && knet_links_block_any(world))) {
		reach_forget_components(world);
		return;
	}
	kind = kind_of_cut(world, words, part,
			   world->lossy && unheard != NONE && !has_cut_path(world, words, part) ? NONE : unheard);
	shape = kind == CUT_NONE ? 0 : shape_of_cut(world, words, part);
	EACH_IN(words, part, node)
	has_changed |= node_of(world, node)->cut.shape != shape;
	if (!has_changed)
		return;
	EACH_IN(words, part, node)
	{
		struct node_cut *cut = &node_of(world, node)->cut;
		const uint16_t heard = count_set(words, unheard == NONE ? part : heard_by(world, words, node));

		if (heard < cut->heard && !world->lossy)
			race_may_drop(world, DOUBT_INTERRUPTED_RINGS, ANY_NODE, false);
		*cut = (struct node_cut){.shape = shape, .heard = shape ? heard : 0, .kind = (uint8_t)kind};
	}
	ask_about_cut(world, words, part, kind, unheard);
}

/* ---- all ---- */

/* True: the same comes of it whatever rings there are. */
BY_WORDS bool divide(struct world *world, uint32_t words, const uint64_t *part, bool alike)
{
	uint32_t unheard;

	if (alike && all_hear_all(world, words, part)) {
		if (world->links_at)
			look_at_cut(world, words, part, NONE);
		put_together(world, words, part, PACE_NONE);
		return true;
	}
	find_hearing(world, words, part, alike);
	unheard = token_gets_round(world, words, part) ? NONE : find_unheard(world, words, part);
	if (world->links_at)
		look_at_cut(world, words, part, unheard);
	if (unheard == NONE)
		put_together(world, words, part, PACE_NONE);
	else if (unheard != SEVERAL && anybody_hears(world, words, unheard))
		divide_at(world, words, part, unheard);
	else
		find_cliques(world, words, part);
	return false;
}

/* Nothing where the same nodes are active as last time, and all that was found then stays so. */
BY_WORDS void find(struct world *world, uint32_t words)
{
	uint64_t *left = reach_scratch(world, words, SET_ACTIVE), *settled = reach_scratch(world, words, SET_CACHED);
	bool alike = find_active(world, words, left), again = false;
	const uint64_t *part;

	if (alike && set_equals(words, left, settled) && set_next(words, left, 0) != NONE)
		return;
	memcpy(settled, left, words * sizeof *left);
	memset(world->component, 0xff, world->node_count * sizeof *world->component);
	while ((part = take_partition(world, words, left)) != NULL)
		again = !divide(world, words, part, alike) || again;
	if (again)
		reach_forget_components(world);
}

void find_components(struct world *world)
{
	reach_update(world);
	if (set_words(world) == 1)
		find(world, 1);
	else
		find(world, set_words(world));
}
