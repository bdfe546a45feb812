#include "sim/writing/update/subjects.h"

#include <string.h>

#include "sim/scenario/expect_keys.h"
#include "sim/writing/update/value_match.h"

static bool are_alike(const struct subject_fact *one, const struct subject_fact *other)
{
	return values_are_equal(one->seen, other->seen);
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
		if (!is_in_group_of(place, member) || (member && place->is_idle))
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
	struct value_tree *entry = value_put(map, key, value_copy(fact->seen->arena, fact->seen));

	map->prefers_block |= fact->seen->prefers_block;
	entry->nodeid = key == fact->seen->key ? entry->nodeid : 0;
	return entry;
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

/* Do the nodes differ, and is each in a group of nodes that agree? Then the names of the groups say it best. */
static bool differ_by_group(const struct subject_fact *place, const struct node_words *words)
{
	struct value_tree *map = value_new(place->seen->arena, VALUE_FIELDS);
	uint32_t groups = 0;

	if (!words->groups->count || !subjects_differ(place))
		return false;
	for (const struct subject_fact *fact = place; fact; fact = fact->next)
		put_subject(map, place, fact);
	map = shortened(words, map);
	for (uint32_t i = 0; i < map->count; i++)
		for (uint32_t k = 0; k < words->groups->count; k++)
			groups += strcmp(map->items[i]->key, words->groups->items[k]->key) == 0;
	return groups == map->count;
}

/* How the key of a whole group leaves out its subjects that have nothing to check. */
enum idle_subjects { NONE_IDLE, IDLE_RESTARTED, IDLE_AS_EXCEPTIONS, IDLE_NEED_NAMES };

static enum idle_subjects idle_subjects_of(const struct subject_fact *first, const struct subject_fact *usual,
					   enum expect_key key, bool allows_others)
{
	enum idle_subjects idle = NONE_IDLE;

	for (const struct subject_fact *fact = first; fact; fact = fact->next) {
		if (!is_in_group_of(fact, first) || !fact->is_idle)
			continue;
		if (!fact->is_restarted || usual->is_restarted || !allows_others)
			return key == EXPECT_CALLBACKS && usual->seen->count ? IDLE_AS_EXCEPTIONS : IDLE_NEED_NAMES;
		idle = IDLE_RESTARTED;
	}
	return idle;
}

/* The value for the key of the whole group, which also covers nodes that are added later. NULL: each subject is named. */
static const struct subject_fact *fact_for_group(const struct subject_fact *place, const struct subject_fact *first,
						 bool is_of_nodes, const struct node_words *words)
{
	const struct subject_fact *usual = first->group ? usual_fact(place, first) : NULL;
	const bool is_pair = place->next && !place->next->next;

	if (usual && is_of_nodes && (is_pair ? subjects_differ(place) : differ_by_group(place, words)))
		return NULL;
	for (const struct subject_fact *fact = place; usual && fact; fact = fact->next)
		if ((is_of_nodes || is_in_group_of(fact, first)) &&
		    (!fact->group || (is_partial(place, fact) && !are_alike(usual, fact))))
			return NULL;
	return usual;
}

/* `app` comes before its exceptions, and `others` after them. */
static void put_group(struct value_tree *map, const struct subject_fact *place, const struct subject_fact *first,
		      enum expect_key key, const struct node_words *words)
{
	const bool is_of_nodes = expect_key_is(key, ABOUT_NODE);
	const struct subject_fact *usual = fact_for_group(place, first, is_of_nodes, words);
	const enum idle_subjects idle =
		usual ? idle_subjects_of(first, usual, key, words->allows_others) : IDLE_NEED_NAMES;
	const bool is_last = idle == IDLE_RESTARTED || (is_of_nodes && words->allows_others);
	const uint32_t count = map->count;

	usual = idle == IDLE_NEED_NAMES ? NULL : usual;
	if (usual && !is_last)
		(void)put_fact(map, first->group, usual);
	for (const struct subject_fact *fact = first; fact; fact = fact->next) {
		const bool is_covered =
			usual && are_alike(usual, fact) && !(idle == IDLE_RESTARTED && fact->is_restarted);

		if (is_in_group_of(fact, first) && (fact->is_idle ? idle == IDLE_AS_EXCEPTIONS : !is_covered))
			put_subject(map, place, fact);
	}
	if (usual && idle == IDLE_RESTARTED)
		(void)put_fact(map, value_format(map->arena, "%s@others", first->group), usual);
	else if (usual && is_last)
		(void)put_fact(map, map->count > count ? "others" : "all", usual);
}

struct value_tree *whole_value(const struct subject_fact *place, enum expect_key key, const struct node_words *words)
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
			put_group(map, place, fact, key, words);
	}
	if ((key == EXPECT_QUORATE || key == EXPECT_MEMBERS) && map->count == 1 &&
	    strcmp(map->items[0]->key, "all") == 0)
		return map->items[0];
	return map;
}
