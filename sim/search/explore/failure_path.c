/*
 * General words count nodes by class and by whether they are on the quorate side.
 */
#include "sim/search/explore/failure_path.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/search/findings/unique_names.h"

void path_make(struct failure_path *path, uint32_t node_count, uint32_t room)
{
	*path = (struct failure_path){.node_count = node_count, .room = room};
	path->verbs = allocate(room, sizeof *path->verbs);
	path->marks = allocate((size_t)room * node_count, sizeof *path->marks);
}

void path_free(struct failure_path *path)
{
	free(path->verbs);
	free(path->marks);
	memset(path, 0, sizeof *path);
}

void path_copy(struct failure_path *to, const struct failure_path *from)
{
	ALWAYS(from->count <= to->room && from->node_count == to->node_count);
	to->count = from->count;
	memcpy(to->verbs, from->verbs, from->count * sizeof *to->verbs);
	memcpy(to->marks, from->marks, (size_t)from->count * from->node_count * sizeof *to->marks);
}

void path_append(struct failure_path *path, const struct step *step)
{
	uint32_t *marks = path_marks(path, path->count);

	ALWAYS(path->count < path->room);
	memset(marks, 0, path->node_count * sizeof *marks);
	for (uint32_t i = 0; i < step->nodes.count; i++)
		marks[step->nodes.index[i]] = 1;
	for (uint32_t group = 0; group < step->group_count; group++)
		for (uint32_t i = 0; i < step->groups[group].count; i++)
			marks[step->groups[group].index[i]] = group;
	path->verbs[path->count++] = step->verb;
}

void path_drop(struct failure_path *path, uint32_t step)
{
	const size_t later = --path->count - step;

	memmove(&path->verbs[step], &path->verbs[step + 1], later * sizeof *path->verbs);
	memmove(path_marks(path, step), path_marks(path, step + 1), later * path->node_count * sizeof *path->marks);
}

struct step *path_steps(const struct failure_path *path, struct arena *arena)
{
	struct step *steps = arena_take(arena, path->count, sizeof *steps);

	for (uint32_t i = 0; i < path->count; i++)
		steps[i] = event_step(arena, path->verbs[i], path_marks(path, i), path->node_count);
	return steps;
}

/* ---- in general ---- */

enum side { SIDE_WHOLE, SIDE_QUORATE, SIDE_OTHER, SIDE_DOWN, SIDE_COUNT };

static bool is_up(const struct explore_node *node)
{
	return node->component != UINT32_MAX;
}

static bool is_cut(const struct explore_node *nodes, uint32_t count)
{
	uint32_t component = UINT32_MAX;

	for (uint32_t i = 0; i < count; i++) {
		if (!is_up(&nodes[i]))
			continue;
		if (component != UINT32_MAX && nodes[i].component != component)
			return true;
		component = nodes[i].component;
	}
	return false;
}

static enum side side_of(const struct explore_node *node, bool cut)
{
	if (!is_up(node))
		return SIDE_DOWN;
	if (!cut)
		return SIDE_WHOLE;
	return node->quorate ? SIDE_QUORATE : SIDE_OTHER;
}

/* "a node", "2 others", "node 1", "a node of 3 votes" */
static void say_of_class(FILE *to, const struct scenario *scenario, const struct classes *classes, uint32_t number,
			 uint32_t count)
{
	const struct node_class *class = &classes->class[number];

	if (class->size == 1 && classes->count > 1) {
		fprintf(to, "node ");
		put_node(scenario, class->first, NAMES_INSTEAD, to);
		return;
	}
	if (classes->count > 1 && class->breaks_ties)
		fprintf(to, count == 1 ? "one of the tie-breaker nodes" : "%u of the tie-breaker nodes", count);
	else if (classes->count > 1 && classes->equal_votes)
		fprintf(to, count == 1 ? "one of the other nodes" : "%u of the other nodes", count);
	else
		fprintf(to, count == 1 ? "a node" : "%u nodes", count);
	if (!classes->equal_votes)
		fprintf(to, " of %u vote%s", class->votes, class->votes == 1 ? "" : "s");
}

/* Is it one node, told by its id? */
static bool is_named(const struct classes *classes, const uint32_t *marks)
{
	uint32_t count = 0, last = 0;

	for (uint32_t node = 0; node < classes->node_count; node++) {
		count += marks[node] != 0;
		last = marks[node] ? node : last;
	}
	return count == 1 && classes->count > 1 && classes->class[classes->of_node[last]].size == 1;
}

static uint32_t say_nodes(FILE *to, const struct scenario *scenario, const struct classes *classes,
			  const uint32_t *marks, const struct explore_node *before)
{
	static const char *const where[SIDE_COUNT] = {"", " of the quorate side", " of a side without quorum", ""};
	bool cut = is_cut(before, classes->node_count);
	uint32_t total = 0;

	for (uint32_t side = 0; side < SIDE_COUNT; side++) {
		uint32_t there = 0;

		for (uint32_t class = 0; class < classes->count; class ++) {
			uint32_t count = 0;

			for (uint32_t node = 0; node < classes->node_count; node++)
				count += marks[node] && classes->of_node[node] == class &&
					 side_of(&before[node], cut) == side;
			if (!count)
				continue;
			fprintf(to, "%s", total ? " and " : "");
			say_of_class(to, scenario, classes, class, count);
			there += count;
			total += count;
		}
		if (there > 1 || (there && !is_named(classes, marks)))
			fprintf(to, "%s", where[side]);
	}
	return total;
}

struct path_part {     /* of a split: the nodes in it that are up */
	uint32_t size; /* their votes, where those are equal their number */
	uint32_t nodes;
	uint32_t told; /* of them by their ids: those that may break ties, or are singled out */
};

static bool is_told(const struct classes *classes, uint32_t node)
{
	const struct node_class *class = &classes->class[classes->of_node[node]];

	return class->breaks_ties || class->singled_out;
}

static struct path_part part_of(const struct classes *classes, const uint32_t *marks, uint32_t mark,
				const struct explore_node *before)
{
	struct path_part part = {0};

	for (uint32_t node = 0; node < classes->node_count; node++) {
		if (marks[node] != mark || !is_up(&before[node]))
			continue;
		part.size += classes->equal_votes ? 1 : classes_votes(classes, node);
		part.nodes++;
		part.told += is_told(classes, node);
	}
	return part;
}

/* " (with nodes 1 3)" */
static void say_told(FILE *to, const struct scenario *scenario, const struct classes *classes, const uint32_t *marks,
		     uint32_t mark, const struct explore_node *before)
{
	struct path_part part = part_of(classes, marks, mark, before);

	if (part.told == 0)
		return;
	fprintf(to, part.nodes > part.told ? " (with node%s" : " (node%s", part.told > 1 ? "s" : "");
	for (uint32_t node = 0; node < classes->node_count; node++)
		if (marks[node] == mark && is_up(&before[node]) && is_told(classes, node)) {
			fprintf(to, " ");
			put_node(scenario, node, NAMES_INSTEAD, to);
		}
	fprintf(to, ")");
}

static uint32_t count_live_parts(const struct classes *classes, const uint32_t *marks,
				 const struct explore_node *before)
{
	uint32_t count = 0;

	for (uint32_t mark = 0; mark < classes->node_count; mark++)
		count += part_of(classes, marks, mark, before).nodes > 0;
	return count;
}

/* The largest first. */
static void say_parts(FILE *to, const struct scenario *scenario, const struct classes *classes, const uint32_t *marks,
		      const struct explore_node *before)
{
	uint32_t below = UINT32_MAX, said = 0;

	while (below > 0) {
		uint32_t most = 0;

		for (uint32_t mark = 0; mark < classes->node_count; mark++) {
			struct path_part part = part_of(classes, marks, mark, before);

			most = part.size < below && part.size > most ? part.size : most;
		}
		for (uint32_t mark = 0; mark < classes->node_count; mark++) {
			struct path_part part = part_of(classes, marks, mark, before);

			if (part.nodes == 0 || part.size != most)
				continue;
			fprintf(to, "%s%u", said++ ? " | " : " ", part.size);
			say_told(to, scenario, classes, marks, mark, before);
		}
		below = most;
	}
	if (!classes->equal_votes)
		fprintf(to, " votes");
}

void path_general(FILE *to, const struct scenario *scenario, const struct classes *classes, enum verb verb,
		  const uint32_t *marks, const struct explore_node *before)
{
	uint32_t count;

	switch (verb) {
	case VERB_CRASH:
		count = say_nodes(to, scenario, classes, marks, before);
		fprintf(to, "%s", count == 1 ? " crashes" : " crash at once");
		break;
	case VERB_STOP:
		count = say_nodes(to, scenario, classes, marks, before);
		fprintf(to, "%s", count == 1 ? " is stopped cleanly" : " are stopped cleanly");
		break;
	case VERB_START:
		count = say_nodes(to, scenario, classes, marks, before);
		fprintf(to, "%s", count == 1 ? " starts again" : " start again");
		break;
	case VERB_PARTITION:
		if (count_live_parts(classes, marks, before) == 1) {
			fputs(is_cut(before, classes->node_count) ? "the network heals except for nodes that are down"
								  : "the network cuts off nodes that are down",
			      to);
			break;
		}
		fputs(is_cut(before, classes->node_count) ? "the network splits differently," : "the network splits",
		      to);
		say_parts(to, scenario, classes, marks, before);
		break;
	case VERB_HEAL:
		fprintf(to, "the network heals");
		break;
	default:
		fprintf(to, "a minute passes");
	}
}

/* ---- signatures ---- */

static uint64_t mix_step(uint64_t hash, uint64_t value)
{
	hash = (hash ^ value) * 0x9e3779b97f4a7c15ull;
	return hash ^ hash >> 29;
}

/* Of the nodes that bear a mark: how many of each class on each side. */
static uint64_t marked(const struct classes *classes, const uint32_t *marks, uint32_t mark,
		       const struct explore_node *before, bool cut)
{
	uint64_t sum = 0;

	for (uint32_t node = 0; node < classes->node_count; node++)
		if (marks[node] == mark)
			sum += mix_step(mix_step(7, classes->of_node[node]), side_of(&before[node], cut));
	return sum;
}

uint64_t path_signature(const struct classes *classes, enum verb verb, const uint32_t *marks,
			const struct explore_node *before)
{
	bool cut = is_cut(before, classes->node_count);
	uint64_t hash = mix_step(1, verb), sum = 0;

	if (verb == VERB_HEAL || verb == VERB_WAIT)
		return hash;
	if (verb != VERB_PARTITION)
		return mix_step(hash, marked(classes, marks, 1, before, cut));
	for (uint32_t part = 0; part < classes->node_count; part++) {
		uint64_t of_part = marked(classes, marks, part, before, cut);

		sum += of_part ? mix_step(3, of_part) : 0;
	}
	return mix_step(hash, sum);
}
