#include "sim/writing/update/short_values.h"

#include <string.h>

#include "sim/writing/update/value_match.h"

/* The fewest nodes for which a range is easier to read than its ids. */
#define RANGE_IN_LIST 4u
#define RANGE_OF_WORDS 3u /* as a key, instead of a `true` for each */
#define RANGE_OF_LISTS 2u

bool set_has_node(const struct value_tree *set, uint64_t nodeid)
{
	for (uint32_t i = 0; i < set->count; i++)
		if (set->items[i]->number == nodeid)
			return true;
	return false;
}

/* The largest group that has the first of these nodes, and none beyond them. NULL: there is none. */
static const struct value_tree *largest_group(const struct node_words *words, const struct value_tree *nodes)
{
	const struct value_tree *largest = NULL;

	for (uint32_t i = 0; i < words->groups->count; i++) {
		const struct value_tree *group = words->groups->items[i];
		bool fits =
			set_has_node(group, nodes->items[0]->number) && (!largest || group->count > largest->count);

		for (uint32_t k = 0; fits && k < group->count; k++)
			fits = set_has_node(nodes, group->items[k]->number);
		largest = fits ? group : largest;
	}
	return largest;
}

/* How many of the first nodes are spelled as consecutive ids. */
static uint32_t range_length(const struct value_tree *nodes)
{
	uint32_t length = 0;

	while (length < nodes->count && nodes->items[length]->number == nodes->items[0]->number + length &&
	       !nodes->items[length]->text[strspn(nodes->items[length]->text, "0123456789")])
		length++;
	return length;
}

/* Removes the first node, with as many others as one word can stand for, and returns that word. */
static struct value_tree *pop_nodes(const struct node_words *words, struct value_tree *nodes, uint32_t least_range,
				    uint32_t least_group)
{
	const struct value_tree *group = largest_group(words, nodes);
	const uint32_t length = range_length(nodes) >= least_range ? range_length(nodes) : 1;
	const bool uses_group = group && group->count >= length && group->count >= least_group;
	struct value_tree *word = nodes->items[0];
	uint32_t kept = 0;

	if (uses_group)
		word = value_name(nodes->arena, group->key);
	else if (length > 1)
		word = value_word(nodes->arena, VALUE_WORD,
				  value_format(nodes->arena, "%s..%s", word->text, nodes->items[length - 1]->text));
	for (uint32_t i = 0; i < nodes->count; i++)
		if (uses_group ? !set_has_node(group, nodes->items[i]->number) : i >= length)
			nodes->items[kept++] = nodes->items[i];
	nodes->count = kept;
	return word;
}

/* The length of "app@" in a key; 0 for that of a node. */
static int prefix_length(const char *key)
{
	return strchr(key, '@') ? (int)strcspn(key, "@") + 1 : 0;
}

/* Adds entry `first` of a mapping to `to`, for all nodes that have its value, and marks their entries. */
static void join_entries(const struct node_words *words, const struct value_tree *map, uint32_t first,
			 bool *is_joined, struct value_tree *to)
{
	const struct value_tree *entry = map->items[first];
	const int prefix = prefix_length(entry->key);
	struct value_tree *nodes = value_new(map->arena, VALUE_SET);

	for (uint32_t i = first; i < map->count; i++) {
		const struct value_tree *other = map->items[i];

		if (!other->nodeid || strncmp(entry->key, other->key, (size_t)prefix) != 0 ||
		    !values_are_equal(entry, other))
			continue;
		is_joined[i] = true;
		(void)value_put(nodes, NULL, value_number(map->arena, other->nodeid, other->key + prefix));
	}
	while (nodes->count) {
		const char *word = pop_nodes(words, nodes, entry->count ? RANGE_OF_LISTS : RANGE_OF_WORDS, 1)->text;

		(void)value_put(to, value_format(map->arena, "%.*s%s", prefix, entry->key, word),
				shortened(words, entry));
	}
}

struct value_tree *shortened(const struct node_words *words, const struct value_tree *value)
{
	struct value_tree *copy = value_new(value->arena, value->kind);
	bool *is_joined = value_memory(value->arena, (size_t)value->count + 1, sizeof *is_joined);

	*copy = *value;
	copy->count = 0;
	if (value_is_node_list(value)) {
		for (struct value_tree *nodes = value_copy(value->arena, value); nodes->count;)
			(void)value_put(copy, NULL, pop_nodes(words, nodes, RANGE_IN_LIST, 2));
		return copy;
	}
	for (uint32_t i = 0; i < value->count; i++) {
		const struct value_tree *item = value->items[i];

		if (value->kind != VALUE_FIELDS || !item->nodeid || !value_is_shown(item))
			(void)value_put(copy, item->key, shortened(words, item));
		else if (!is_joined[i])
			join_entries(words, value, i, is_joined, copy);
	}
	return copy;
}
