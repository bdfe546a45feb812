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
 * Anything else is a race in totem (find_cut_outcome()); here it divides into those that
 * all hear each other.
 */
#include <string.h>

#include "sim/world/network.h"

#define SEVERAL (NONE - 1)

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
		alike &= file == NONE || file == own;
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
	leave_waiting(world, words, others);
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

/*
 * Who calls the others first, as they hear it. A lowest node that reaches all sends a commit token, and the first node that
 * misses it gives up its predecessor. Otherwise several time out together, and the lowest is assumed to win.
 */
BY_WORDS uint32_t find_caller(const struct world *world, uint32_t words, const uint64_t *part)
{
	const uint32_t lowest = set_next(words, part, 0);
	const bool commits = !set_lacks_any(words, met_by(world, words, lowest), part);
	uint32_t gap = world->lossy || (commits && world->links_at) ? find_gap(world, words, part) : lowest,
		 caller = gap;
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

/* The caller takes all that reach each other, then the next that is left. */
BY_WORDS void find_cliques(struct world *world, uint32_t words, const uint64_t *part)
{
	uint64_t *left = reach_scratch(world, words, SET_REMAINING);
	uint32_t caller = find_caller(world, words, part);

	memcpy(left, part, words * sizeof *left);
	while (set_next(words, left, 0) != NONE) {
		const uint64_t *clique = take_clique(world, words, left, caller);

		put_together(world, words, clique,
			     is_disturbed(world, words, part, clique) ? PACE_CONSENSUS : PACE_NONE);
	}
}

/* ---- cuts that cannot be foretold ---- */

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

static enum cut_outcome outcome_in(const struct world *world, uint32_t words, const uint64_t *part)
{
	uint32_t unheard;

	find_hearing(world, words, part, true);
	if (!is_intransitive(world, words, part) || token_gets_round(world, words, part))
		return CUT_PREDICTABLE;
	unheard = find_unheard(world, words, part);
	if (unheard == SEVERAL)
		return CUT_UNPREDICTABLE;
	return unheard == set_next(words, part, 0) ? CUT_PREDICTABLE : CUT_ONE_WAY;
}

enum cut_outcome find_cut_outcome(struct world *world)
{
	enum cut_outcome worst = CUT_PREDICTABLE;
	uint32_t words = set_words(world);
	const uint64_t *part;
	uint64_t *left;

	if (!world->links_at)
		return CUT_PREDICTABLE;
	reach_update(world);
	left = reach_scratch(world, words, SET_ACTIVE);
	(void)find_active(world, words, left);
	while ((part = take_partition(world, words, left)) != NULL) {
		enum cut_outcome outcome = outcome_in(world, words, part);

		worst = outcome > worst ? outcome : worst;
	}
	return worst;
}

/* ---- all ---- */

/* True: the same comes of it whatever rings there are. */
BY_WORDS bool divide(struct world *world, uint32_t words, const uint64_t *part, bool alike)
{
	uint32_t unheard;

	if (alike && all_hear_all(world, words, part)) {
		put_together(world, words, part, PACE_NONE);
		return true;
	}
	find_hearing(world, words, part, alike);
	unheard = token_gets_round(world, words, part) ? NONE : find_unheard(world, words, part);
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
