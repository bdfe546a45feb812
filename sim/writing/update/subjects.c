#include "sim/writing/update/subjects.h"

#include <string.h>

#include "sim/scenario/expect_keys.h"
#include "sim/writing/update/value_match.h"

#define NODES_LISTED_MAX 9u /* with more, one key stands for the usual value of `quorate` */

static bool are_alike(const struct subject_fact *one, const struct subject_fact *other)
{
	return value_matches(one->seen, other->seen) && value_matches(other->seen, one->seen);
}

/* Without `member`, all are. */
static bool is_in_group_of(const struct subject_fact *fact, const struct subject_fact *member)
{
	return !member || fact == member || (fact->group && member->group && strcmp(fact->group, member->group) == 0);
}

/* A subject that only some runs have cannot be named. */
static bool is_partial(const struct subject_fact *place, const struct subject_fact *fact)
{
	while (place && place->count <= fact->count)
		place = place->next;
	return place != NULL;
}

/* The fact that most of a group are like, if more than half are. NULL: one of them has no value. */
static const struct subject_fact *usual_fact(const struct subject_fact *place, const struct subject_fact *member)
{
	const struct subject_fact *usual = NULL;
	uint32_t lead = 0;

	for (; place; place = place->next) {
		if (!is_in_group_of(place, member))
			continue;
		if (!value_is_shown(place->seen))
			return NULL;
		usual = lead ? usual : place;
		lead = are_alike(usual, place) ? lead + 1 : lead - 1;
	}
	return usual;
}

bool is_wrong_anywhere(const struct subject_fact *place)
{
	while (place && !place->is_wrong)
		place = place->next;
	return place != NULL;
}

bool subjects_differ(const struct subject_fact *place)
{
	return usual_fact(place, NULL) && !value_is_shown(common_value(place));
}

const struct value_tree *common_value(const struct subject_fact *place)
{
	struct value_tree *common = value_copy(place->seen->arena, place->seen);

	while ((place = place->next))
		value_intersect(common, place->seen, "it differs between those that share it");
	return common;
}

static struct value_tree *put_fact(struct value_tree *map, const char *key, const struct subject_fact *fact)
{
	map->prefers_block |= fact->seen->prefers_block;
	return value_put(map, key, value_copy(fact->seen->arena, fact->seen));
}

static void put_subject(struct value_tree *map, const struct subject_fact *place, const struct subject_fact *fact)
{
	struct value_tree *entry = put_fact(map, fact->seen->key, fact);

	if (!entry->unknown && is_partial(place, fact))
		entry->unknown = "not every run has it";
}

const struct subject_fact *split_subjects(const struct subject_fact *place, bool is_empty,
					  struct value_tree *exceptions)
{
	const struct subject_fact *kept = place;

	while (kept && (is_empty || kept->is_wrong))
		kept = kept->next;
	is_empty |= !kept;
	kept = kept ? kept : usual_fact(place, NULL);
	for (const struct subject_fact *fact = place; fact; fact = fact->next)
		if (!kept || (is_empty ? !are_alike(kept, fact) : fact->is_wrong))
			put_subject(exceptions, place, fact);
	return kept;
}

/* The value for the key of the whole group. NULL: each of its subjects is named. */
static const struct subject_fact *fact_for_group(const struct subject_fact *place, const struct subject_fact *first,
						 enum expect_key key)
{
	const struct subject_fact *usual = first->group ? usual_fact(place, first) : NULL;
	const bool is_of_nodes = expect_key_is(key, ABOUT_NODE);
	uint32_t alike = 0, count = 0;
	bool has_partial = false;

	for (const struct subject_fact *fact = place; usual && fact; fact = fact->next) {
		if (!is_in_group_of(fact, first) && !is_of_nodes)
			continue;
		if (!fact->group || fact->is_idle || (is_partial(place, fact) && !are_alike(usual, fact)))
			return NULL;
		has_partial |= is_partial(place, fact);
		alike += are_alike(usual, fact);
		count++;
	}
	if (key == EXPECT_QUORATE && count <= NODES_LISTED_MAX && !has_partial)
		return NULL;
	return alike > 1 || (count == 1 && !is_of_nodes) ? usual : NULL;
}

/* `app` comes before its exceptions, and `others` after them. */
static void put_group(struct value_tree *map, const struct subject_fact *place, const struct subject_fact *first,
		      enum expect_key key, bool allows_others)
{
	const struct subject_fact *usual = fact_for_group(place, first, key);
	const bool is_last = usual && allows_others && expect_key_is(key, ABOUT_NODE);
	const uint32_t count = map->count;

	if (usual && !is_last)
		(void)put_fact(map, first->group, usual);
	for (const struct subject_fact *fact = first; fact; fact = fact->next)
		if (is_in_group_of(fact, first) && !fact->is_idle && (!usual || !are_alike(usual, fact)))
			put_subject(map, place, fact);
	if (is_last)
		(void)put_fact(map, map->count > count ? "others" : "all", usual);
}

struct value_tree *whole_value(const struct subject_fact *place, enum expect_key key, bool allows_others)
{
	struct value_tree *seen = place->seen, *map = value_new(seen->arena, VALUE_FIELDS);

	if (!seen->key) /* `reply: OK` needs no braces */
		return value_copy(seen->arena,
				  key == EXPECT_REPLY && !seen->unknown && seen->count == 1 ? seen->items[0] : seen);
	for (const struct subject_fact *fact = place; fact; fact = fact->next) {
		const struct subject_fact *first = place;

		while (!is_in_group_of(first, fact))
			first = first->next;
		if (first == fact)
			put_group(map, place, fact, key, allows_others);
	}
	return map;
}
