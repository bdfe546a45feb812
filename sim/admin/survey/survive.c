/*
 * Sets are bit masks up to SURVIVE_ALL_NODES nodes, beyond they are the first k of an
 * order. Sequences are walked depth first; a state that was met before by another order
 * of the same failures is not gone on from.
 */
#include "sim/admin/survey/survive.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/conf/conf_values.h"

#define ORDERS_MAX 6u
#define MET_MAX 4096u       /* states of one question that are gone on from */
#define THREE_NODES_MAX 40u /* three-way splits are not asked of more nodes */
#define EVERY_COUNT_MAX 64u /* of more nodes not every number of failures is asked */

struct survival_asker {
	struct survive *survive;
	struct survive_row *row;
	const struct classes *classes;
	struct probe *probe;
	uint32_t n, server_node;
	uint64_t late_loss_ns;
	uint32_t *set, *other; /* room for n indices each */
	uint32_t *orders[ORDERS_MAX];
	uint32_t order_count;
	uint32_t *tried, *kept; /* by count of nodes, n + 1 */
	uint32_t lost_count;    /* of row->lost; UINT32_MAX: none yet */
	enum verb verb;         /* of a sequence */
	bool with_time;
	uint64_t (*met)[2];
	uint32_t met_count;
	uint8_t *part; /* of a split */
	struct arena arena;
};

static void do_step(struct survival_asker *asker, struct step step)
{
	step = device_server_follows(step, asker->server_node);
	probe_do(asker->probe, &step);
	asker->survive->tried++;
}

static void happen(struct survival_asker *asker, enum verb verb, uint32_t *nodes, uint32_t count)
{
	const struct step step = {
		.verb = verb,
		.together = verb == VERB_START,
		.nodes = {count, nodes},
		.wait_ns = EVENT_WAIT_NS,
	};

	do_step(asker, step);
}

/* last_man_standing expects a vote of each remaining node, so it can raise quorum above the votes that are left. */
uint64_t survive_late_loss_ns(const struct scenario *scenario)
{
	const struct vq_config *config = scenario->nodes[0].config;

	for (uint32_t node = 0; node < config->node_count && config->last_man_standing; node++)
		if (config->nodes[node].votes == 0)
			return conf_effective(config, VQ_KEY_LAST_MAN_STANDING_WINDOW) * SCENARIO_MS;
	return 0;
}

/* Is some partition quorate for good? */
static bool await_quorum(struct survival_asker *asker)
{
	bool is_quorate = probe_quorate(asker->probe) > 0;

	if (!is_quorate || !asker->late_loss_ns)
		return is_quorate;
	do_step(asker, (struct step){.verb = VERB_WAIT, .wait_ns = asker->late_loss_ns});
	is_quorate = probe_quorate(asker->probe) > 0;
	asker->survive->has_late_loss |= !is_quorate;
	return is_quorate;
}

/* The same, but the next event does not wait for the answer. */
static bool foresee_quorum(struct survival_asker *asker)
{
	struct probe_mark *mark = asker->late_loss_ns ? probe_mark(asker->probe) : NULL;
	bool is_quorate = await_quorum(asker);

	if (mark) {
		probe_return(asker->probe, mark);
		probe_mark_free(mark);
	}
	return is_quorate;
}

/* ---- orders of the nodes ---- */

enum order_by { BY_ID, BY_VOTES, BY_TIE, ORDER_BY_COUNT };

static uint32_t weight_of(const struct classes *classes, uint32_t node, enum order_by by)
{
	const struct node_class *class = &classes->class[classes->of_node[node]];

	return by == BY_VOTES ? class->votes : by == BY_TIE ? class->breaks_ties : 0;
}

/* Insertion keeps those of the same weight in the order of their ids. */
static void fill_order(const struct classes *classes, enum order_by by, bool descending, uint32_t *order)
{
	for (uint32_t i = 0; i < classes->node_count; i++) {
		uint32_t node = descending && by == BY_ID ? classes->node_count - 1 - i : i, at = i;
		uint32_t weight = weight_of(classes, node, by);

		while (at > 0 && (descending ? weight_of(classes, order[at - 1], by) < weight
					     : weight_of(classes, order[at - 1], by) > weight)) {
			order[at] = order[at - 1];
			at--;
		}
		order[at] = node;
	}
}

static void make_orders(struct survival_asker *asker)
{
	for (uint32_t i = 0; i < 2u * ORDER_BY_COUNT; i++) {
		uint32_t *order = arena_take(&asker->arena, asker->n, sizeof *order);
		bool known = false;

		fill_order(asker->classes, (enum order_by)(i / 2), i % 2, order);
		for (uint32_t k = 0; k < asker->order_count; k++)
			known = known || memcmp(asker->orders[k], order, asker->n * sizeof *order) == 0;
		if (!known)
			asker->orders[asker->order_count++] = order;
	}
}

/* ---- a question's answer ---- */

static void begin_row(struct survival_asker *asker, enum survive_kind kind)
{
	asker->row = &asker->survive->rows[kind];
	asker->row->asked = true;
	asker->row->lost = arena_take(&asker->survive->arena, asker->n, sizeof *asker->row->lost);
	asker->row->fewest_votes_kept = UINT32_MAX;
	asker->lost_count = UINT32_MAX;
	asker->met_count = 0;
	memset(asker->tried, 0, (asker->n + 1) * sizeof *asker->tried);
	memset(asker->kept, 0, (asker->n + 1) * sizeof *asker->kept);
}

static uint32_t votes_of(const struct classes *classes, const uint32_t *nodes, uint32_t count)
{
	uint32_t votes = 0;

	for (uint32_t i = 0; i < count; i++)
		votes += classes_votes(classes, nodes[i]);
	return votes;
}

static void note_votes(struct survive_row *row, uint32_t votes, bool kept)
{
	if (kept && votes < row->fewest_votes_kept)
		row->fewest_votes_kept = votes;
	if (!kept && votes > row->most_votes_lost)
		row->most_votes_lost = votes;
}

/* A way of `count` nodes was tried. The first of the fewest that loses is kept. */
static void note_survival(struct survival_asker *asker, const uint32_t *nodes, uint32_t count, bool kept)
{
	asker->tried[count]++;
	asker->kept[count] += kept;
	note_votes(asker->row,
		   votes_of(asker->classes, asker->orders[0], asker->n) - votes_of(asker->classes, nodes, count),
		   kept);
	if (kept || count >= asker->lost_count)
		return;
	memcpy(asker->row->lost, nodes, count * sizeof *nodes);
	asker->lost_count = asker->row->lost_count = count;
}

static void end_row(struct survival_asker *asker)
{
	bool all = true;

	for (uint32_t k = 1; k < asker->n; k++) {
		all = all && asker->kept[k] == asker->tried[k];
		if (all && asker->tried[k])
			asker->row->always = k;
		if (asker->kept[k])
			asker->row->best = k;
	}
}

/* The fewest that suffice. The example is of the most nodes that do not. */
static void end_return_row(struct survival_asker *asker)
{
	asker->row->always = asker->row->best = asker->n + 1;
	for (uint32_t k = asker->n; k > 0; k--) {
		if (asker->tried[k] && asker->kept[k] < asker->tried[k])
			break;
		if (asker->tried[k])
			asker->row->always = k;
	}
	for (uint32_t k = asker->n; k > 0; k--)
		if (asker->kept[k])
			asker->row->best = k;
}

/* ---- sets ---- */

typedef void set_question(struct survival_asker *asker, uint32_t count);

static uint32_t set_of_mask(struct survival_asker *asker, uint32_t mask)
{
	uint32_t count = 0;

	for (uint32_t node = 0; node < asker->n; node++)
		if (mask >> node & 1)
			asker->set[count++] = node;
	return count;
}

static bool count_is_asked(uint32_t n, uint32_t count)
{
	return n <= EVERY_COUNT_MAX || count <= 2 || count + 1 >= n || (count + 2 >= n / 2 && count <= n / 2 + 2);
}

/* Put the question for sets of 1 .. most nodes, small ones first. */
static void each_set(struct survival_asker *asker, uint32_t most, set_question *question)
{
	if (asker->n <= SURVIVE_ALL_NODES) {
		for (uint32_t count = 1; count <= most; count++)
			for (uint32_t mask = 1; mask < 1u << asker->n; mask++)
				if (set_of_mask(asker, mask) == count)
					question(asker, count);
		return;
	}
	asker->row->sampled = true;
	for (uint32_t count = 1; count <= most; count++)
		for (uint32_t i = 0; i < asker->order_count && count_is_asked(asker->n, count); i++) {
			memcpy(asker->set, asker->orders[i], count * sizeof *asker->set);
			question(asker, count);
		}
}

static void crash_at_once(struct survival_asker *asker, uint32_t count)
{
	probe_restart(asker->probe);
	happen(asker, VERB_CRASH, asker->set, count);
	note_survival(asker, asker->set, count, await_quorum(asker));
}

/* If the samples disagree, it depends on the node, and each is asked. */
static void find_fatal_nodes(struct survival_asker *asker)
{
	struct survive *survive = asker->survive;
	const bool depends = asker->n > 1 && asker->kept[1] && asker->kept[1] < asker->tried[1];

	survive->is_fatal = arena_take(&survive->arena, asker->n, sizeof *survive->is_fatal);
	for (uint32_t node = 0; node < asker->n; node++) {
		if (depends) {
			probe_restart(asker->probe);
			happen(asker, VERB_CRASH, &node, 1);
		}
		survive->is_fatal[node] = depends ? !await_quorum(asker) : !asker->kept[1];
		survive->fatal_count += survive->is_fatal[node];
	}
}

static void come_back(struct survival_asker *asker, uint32_t count)
{
	bool quorate;

	for (uint32_t node = 0; node < asker->n; node++)
		asker->other[node] = node;
	probe_restart(asker->probe);
	happen(asker, VERB_CRASH, asker->other, asker->n);
	happen(asker, VERB_START, asker->set, count);
	quorate = probe_quorate(asker->probe) > 0;
	asker->tried[count]++;
	asker->kept[count] += quorate;
	note_votes(asker->row, votes_of(asker->classes, asker->set, count), quorate);
	if (!quorate) {
		memcpy(asker->row->lost, asker->set, count * sizeof *asker->set);
		asker->row->lost_count = count;
	}
}

/* ---- sequences ---- */

static bool met_before(struct survival_asker *asker)
{
	uint64_t hash[2];

	probe_hash(asker->probe, hash);
	for (uint32_t i = 0; i < asker->met_count; i++)
		if (asker->met[i][0] == hash[0] && asker->met[i][1] == hash[1])
			return true;
	if (asker->met_count == MET_MAX) {
		asker->row->sampled = true;
		return true;
	}
	memcpy(asker->met[asker->met_count++], hash, sizeof hash);
	return false;
}

/* One more node fails, set[0 .. count - 1] being down; false: nobody is quorate any more. */
static bool one_more(struct survival_asker *asker, uint32_t count)
{
	bool kept;

	happen(asker, asker->verb, &asker->set[count], 1);
	kept = probe_quorate(asker->probe) > 0;
	if (kept && asker->with_time) {
		happen(asker, VERB_WAIT, NULL, 0);
		kept = probe_quorate(asker->probe) > 0;
	}
	note_survival(asker, asker->set, count + 1, foresee_quorum(asker));
	return kept;
}

static void go_on(struct survival_asker *asker, uint32_t count)
{
	struct probe_mark *mark;

	if (count + 1 >= asker->n || met_before(asker))
		return;
	mark = probe_mark(asker->probe);
	for (uint32_t node = 0; node < asker->n; node++) {
		bool down = false;

		for (uint32_t i = 0; i < count; i++)
			down = down || asker->set[i] == node;
		if (down)
			continue;
		asker->set[count] = node;
		if (one_more(asker, count))
			go_on(asker, count + 1);
		probe_return(asker->probe, mark);
	}
	probe_mark_free(mark);
}

static void ask_in_turn(struct survival_asker *asker, enum survive_kind kind, enum verb verb, bool with_time)
{
	if (asker->n > SURVIVE_TURN_NODES_MAX)
		return;
	begin_row(asker, kind);
	asker->verb = verb;
	asker->with_time = with_time;
	probe_restart(asker->probe);
	if (asker->n <= SURVIVE_ALL_NODES) {
		go_on(asker, 0);
		end_row(asker);
		return;
	}
	asker->row->sampled = true;
	for (uint32_t i = 0; i < asker->order_count; i++) {
		uint32_t count = 0;

		probe_restart(asker->probe);
		memcpy(asker->set, asker->orders[i], asker->n * sizeof *asker->set);
		while (count + 1 < asker->n && one_more(asker, count))
			count++;
	}
	end_row(asker);
}

static void ask_rolling_restart(struct survival_asker *asker)
{
	bool kept = true;

	asker->survive->rolling_lost = UINT32_MAX;
	probe_restart(asker->probe);
	for (uint32_t node = 0; node < asker->n && node < SURVIVE_TURN_NODES_MAX && kept; node++) {
		asker->other[0] = node;
		happen(asker, VERB_STOP, asker->other, 1);
		kept = foresee_quorum(asker);
		happen(asker, VERB_START, asker->other, 1);
		kept = kept && probe_quorate(asker->probe) > 0;
		if (!kept)
			asker->survive->rolling_lost = node;
	}
}

/* ---- splits ---- */

const struct survive_split *survive_find_split(const struct survive *survive, const uint32_t *parts,
					       uint32_t part_count)
{
	for (uint32_t i = 0; i < survive->split_count; i++)
		if (survive->splits[i].part_count == part_count &&
		    memcmp(survive->splits[i].parts, parts, part_count * sizeof *parts) == 0)
			return &survive->splits[i];
	return NULL;
}

const struct survive_split *survive_won_tie(const struct survive *survive)
{
	for (uint32_t i = 0; i < survive->split_count; i++) {
		const struct survive_split *split = &survive->splits[i];

		if (split->part_count == 2 && split->parts[0] == split->parts[1] && split->wins[0] == split->tried)
			return split;
	}
	return NULL;
}

static struct survive_split *split_of(struct survival_asker *asker, const uint32_t *parts, uint32_t part_count)
{
	struct survive *survive = asker->survive;
	const struct survive_split *known = survive_find_split(survive, parts, part_count);
	struct survive_split *split;

	if (known)
		return &survive->splits[known - survive->splits];
	survive->splits = doubled(survive->splits, survive->split_count, sizeof *survive->splits);
	split = &survive->splits[survive->split_count++];
	memset(split, 0, sizeof *split);
	split->part_count = part_count;
	memcpy(split->parts, parts, part_count * sizeof *parts);
	split->in_every = arena_take(&survive->arena, asker->n, sizeof *split->in_every);
	memset(split->in_every, true, asker->n * sizeof *split->in_every);
	split->lost_in = arena_take(&survive->arena, asker->n, sizeof *split->lost_in);
	return split;
}

/* Votes of each part, and the same sorted, the largest first. */
static void weigh_parts(const struct classes *classes, const struct step *split, uint32_t votes[3],
			uint32_t sorted[3])
{
	for (uint32_t i = 0; i < split->group_count; i++) {
		uint32_t at = i;

		votes[i] = votes_of(classes, split->groups[i].index, split->groups[i].count);
		for (; at > 0 && sorted[at - 1] < votes[i]; at--)
			sorted[at] = sorted[at - 1];
		sorted[at] = votes[i];
	}
}

bool survive_some_split_like(const struct survive *survive, const struct classes *classes, const struct step *step)
{
	const struct survive_split *split;
	uint32_t votes[3], sorted[3];

	if (step->group_count > 3)
		return false;
	weigh_parts(classes, step, votes, sorted);
	split = survive_find_split(survive, sorted, step->group_count);
	return split && split->none < split->tried;
}

/* The first of its kind is kept. */
static void keep_example(const struct survival_asker *asker, uint8_t **example)
{
	if (*example)
		return;
	*example = arena_take(&asker->survive->arena, asker->n, 1);
	memcpy(*example, asker->part, asker->n);
}

static void note_split(struct survival_asker *asker, struct survive_split *split, const uint32_t votes[3])
{
	const struct explore_node *nodes = probe_nodes(asker->probe);
	bool on[3] = {false, false, false};
	uint32_t winner = 0, winners = 0, rank = 0;

	for (uint32_t node = 0; node < asker->n; node++)
		on[asker->part[node]] = on[asker->part[node]] || nodes[node].quorate;
	for (uint32_t i = 0; i < split->part_count; i++) {
		winners += on[i];
		winner = on[i] ? i : winner;
	}
	split->tried++;
	split->none += winners == 0;
	split->split += winners > 1;
	if (winners != 1)
		keep_example(asker, winners ? &split->several : &split->lost);
	while (winners == 1 && split->parts[rank] != votes[winner])
		rank++;
	split->wins[rank] += winners == 1;
	for (uint32_t node = 0; node < asker->n && winners; node++)
		split->in_every[node] = split->in_every[node] && on[asker->part[node]];
	for (uint32_t node = 0; node < asker->n; node++)
		for (uint32_t i = 0; i < split->part_count; i++)
			if (split->parts[i] == votes[asker->part[node]] && (winners != 1 || !on[asker->part[node]]))
				split->lost_in[node] |= (uint8_t)(1u << i);
}

struct step survive_split_step(const uint8_t *part_of, uint32_t node_count, uint32_t part_count,
			       struct index_list groups[3], uint32_t *index)
{
	for (uint32_t part = 0; part < part_count; index += groups[part++].count) {
		groups[part] = (struct index_list){0, index};
		for (uint32_t node = 0; node < node_count; node++)
			if (part_of[node] == part)
				index[groups[part].count++] = node;
	}
	return (struct step){.verb = VERB_PARTITION, .group_count = part_count, .groups = groups};
}

static void try_split(struct survival_asker *asker, uint32_t part_count)
{
	struct index_list groups[3];
	uint32_t votes[3] = {0}, sorted[3];
	const struct step step = survive_split_step(asker->part, asker->n, part_count, groups, asker->other);

	weigh_parts(asker->classes, &step, votes, sorted);
	probe_restart(asker->probe);
	do_step(asker, step);
	await_quorum(asker);
	note_split(asker, split_of(asker, sorted, part_count), votes);
}

static void each_split(struct survival_asker *asker, uint32_t node, uint32_t used, uint32_t part_count)
{
	if (node == asker->n) {
		if (used == part_count)
			try_split(asker, part_count);
		return;
	}
	for (uint32_t part = 0; part <= used && part < part_count; part++) {
		asker->part[node] = (uint8_t)part;
		each_split(asker, node + 1, part == used ? used + 1 : used, part_count);
	}
}

/* The first `first` of an order, the next `second`, the rest. */
static void split_order(struct survival_asker *asker, const uint32_t *order, uint32_t first, uint32_t second)
{
	for (uint32_t i = 0; i < asker->n; i++)
		asker->part[order[i]] = i < first ? 0 : i < first + second ? 1 : 2;
	try_split(asker, first + second < asker->n ? 3 : 2);
}

/* The orders keep neighbors together. To single out the node that wins a tie, any two must be apart in some split. */
static void rotate_halves(struct survival_asker *asker)
{
	for (uint32_t shift = 1; shift < asker->n / 2; shift++) {
		for (uint32_t node = 0; node < asker->n; node++)
			asker->part[node] = (node + shift) % asker->n >= asker->n / 2;
		try_split(asker, 2);
	}
}

static void sample_splits(struct survival_asker *asker)
{
	asker->survive->splits_sampled = true;
	for (uint32_t i = 0; i < asker->order_count; i++)
		for (uint32_t first = 1; first <= asker->n / 2; first++) {
			if (count_is_asked(asker->n, first))
				split_order(asker, asker->orders[i], first, asker->n - first);
			for (uint32_t second = first; asker->n <= THREE_NODES_MAX && first + 2 * second <= asker->n;
			     second++)
				split_order(asker, asker->orders[i], first, second);
		}
	if (survive_won_tie(asker->survive))
		rotate_halves(asker);
}

static int by_sizes(const void *one, const void *other)
{
	const struct survive_split *a = one, *b = other;

	for (uint32_t i = 0; i < a->part_count && a->part_count == b->part_count; i++)
		if (a->parts[i] != b->parts[i])
			return a->parts[i] > b->parts[i] ? -1 : 1;
	return (int)a->part_count - (int)b->part_count;
}

static void ask_splits(struct survival_asker *asker)
{
	if (asker->n > SURVIVE_ALL_NODES) {
		sample_splits(asker);
	} else {
		each_split(asker, 0, 0, 2);
		each_split(asker, 0, 0, 3);
	}
	if (asker->survive->split_count)
		qsort(asker->survive->splits, asker->survive->split_count, sizeof *asker->survive->splits, by_sizes);
}

/* ---- all of it ---- */

static void begin_survival(struct survival_asker *asker)
{
	asker->set = arena_take(&asker->arena, asker->n, sizeof *asker->set);
	asker->other = arena_take(&asker->arena, asker->n, sizeof *asker->other);
	asker->tried = arena_take(&asker->arena, asker->n + 1, sizeof *asker->tried);
	asker->kept = arena_take(&asker->arena, asker->n + 1, sizeof *asker->kept);
	asker->met = arena_take(&asker->arena, MET_MAX, sizeof *asker->met);
	asker->part = arena_take(&asker->arena, asker->n, 1);
	make_orders(asker);
}

void survive_ask(struct survive *survive, const struct scenario *scenario, const struct classes *classes,
		 struct probe *probe, uint32_t server_node)
{
	struct survival_asker asker = {.survive = survive,
				       .classes = classes,
				       .probe = probe,
				       .n = scenario->node_count,
				       .server_node = server_node,
				       .late_loss_ns = survive_late_loss_ns(scenario)};

	memset(survive, 0, sizeof *survive);
	begin_survival(&asker);
	begin_row(&asker, SURVIVE_CRASH_AT_ONCE);
	each_set(&asker, asker.n - 1, crash_at_once);
	end_row(&asker);
	find_fatal_nodes(&asker);
	ask_in_turn(&asker, SURVIVE_CRASH_IN_TURN, VERB_CRASH, false);
	ask_in_turn(&asker, SURVIVE_CRASH_WITH_TIME, VERB_CRASH, true);
	ask_in_turn(&asker, SURVIVE_STOP_IN_TURN, VERB_STOP, false);
	ask_in_turn(&asker, SURVIVE_STOP_WITH_TIME, VERB_STOP, true);
	begin_row(&asker, SURVIVE_RETURN);
	each_set(&asker, asker.n, come_back);
	end_return_row(&asker);
	ask_rolling_restart(&asker);
	ask_splits(&asker);
	arena_free(asker.arena.blocks);
}

void survive_free(struct survive *survive)
{
	free(survive->splits);
	arena_free(survive->arena.blocks);
	memset(survive, 0, sizeof *survive);
}

uint32_t survive_steps_max(uint32_t node_count)
{
	return 2 * node_count + 4;
}

uint32_t survive_best_count(const struct survive *survive)
{
	uint32_t best = 0;

	for (uint32_t kind = 0; kind < SURVIVE_RETURN; kind++)
		best = survive->rows[kind].best > best ? survive->rows[kind].best : best;
	return best;
}

uint32_t survive_count(const struct survive *survive)
{
	uint32_t count = survive->rows[SURVIVE_CRASH_AT_ONCE].always;

	for (uint32_t kind = 0; kind < SURVIVE_RETURN; kind++)
		if (survive->rows[kind].asked && survive->rows[kind].always < count)
			count = survive->rows[kind].always;
	return count;
}

bool survive_needs_time(const struct survive *survive)
{
	const struct survive_row *rows = survive->rows;

	return rows[SURVIVE_CRASH_IN_TURN].asked &&
	       rows[SURVIVE_CRASH_IN_TURN].always > rows[SURVIVE_CRASH_AT_ONCE].always;
}

const struct survive_split *survive_lost_split(const struct survive *survive)
{
	for (uint32_t i = 0; i < survive->split_count; i++)
		if (survive->splits[i].part_count == 2 && survive->splits[i].none >= survive->splits[i].tried)
			return &survive->splits[i];
	return NULL;
}
