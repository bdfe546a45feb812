/*
 * Walks the file with its aliases expanded. Each function that corrects a node returns false if the node is empty and
 * nothing can be written there: its key is then removed.
 */
#include "sim/writing/update/corrections.h"

#include <ctype.h>

#include "sim/base/amount.h"
#include "sim/base/ensure.h"
#include "sim/base/printable.h"
#include "sim/base/text.h"
#include "sim/scenario/expect_keys.h"
#include "sim/scenario/read/node_groups.h"
#include "sim/scenario/read/stale_names.h"
#include "sim/scenario/read/yaml_tree.h"
#include "sim/scenario/vocabulary.h"
#include "sim/writing/update/kept_claims.h"
#include "sim/writing/update/source_edits.h"
#include "sim/writing/update/subjects.h"
#include "sim/writing/update/value_match.h"

struct file_rewrite {
	struct reading reading;
	const char *text, *result;
	const struct scenario *const *runs; /* in the order of the file */
	uint32_t run_count;
	struct observed *observed; /* NULL: only stale names are dropped */
	const struct stale_name *stale;
	struct source_edits edits;
	struct texts noted;
	FILE *notes;
	bool has_matrix;                  /* the current document */
	bool is_json;                     /* likewise */
	struct node_words words;          /* of that document */
	enum expect_key key;              /* the current one */
	const struct subject_fact *place; /* likewise */
};

struct value_slot {                             /* a value in the file */
	const struct node *key, *node, *parent; /* never an alias; in a list, the key is the node itself */
	const char *label;                      /* "callbacks: app" */
	const struct value_tree *written, *seen;
	struct value_tree *siblings; /* gets the pairs to add beside it; NULL: it cannot be removed either */
};

typedef bool slot_corrector(struct file_rewrite *rewrite, struct value_slot slot);

/* ---- nodes ---- */

static const struct node *resolved(const struct node *node)
{
	return node->kind == NODE_ALIAS ? node->target : node;
}

static struct position start_of(const struct node *node)
{
	return (struct position){node->start.line + 1, node->start.column + 1};
}

static bool is_empty(const struct node *node)
{
	return node->kind == NODE_SCALAR && node->style == SCALAR_PLAIN && amount_is_null(node->text) &&
	       (!node->tag || strcmp(node->tag, "!!null") == 0);
}

/* `expect` and its keys are also filled in if they have only braces. */
static bool is_blank(const struct node *node)
{
	return is_empty(node) || (node->kind == NODE_MAP && !node->count);
}

static bool has_reference(const struct node *node)
{
	for (size_t i = 0; node->kind == NODE_SCALAR && i < node->size; i++)
		if (tree_reference(node->text + i, node->size - i))
			return true;
	return false;
}

static bool is_needed_elsewhere(const struct node *node)
{
	return has_reference(node) || node->anchor;
}

static bool is_others_key(const struct node *node)
{
	return node->kind == NODE_SCALAR && strcmp(node->text, "others") == 0;
}

/* Removing an alias loses nothing, so it is not needed elsewhere. */
static bool contains(const struct node *node, bool (*test)(const struct node *node))
{
	if (node->kind == NODE_ALIAS)
		return test != is_needed_elsewhere && contains(node->target, test);
	for (uint32_t i = 0; i < node->count * node_width(node); i++)
		if (contains(node->items[i], test))
			return true;
	return test(node);
}

static bool must_stay(const struct file_rewrite *rewrite, const struct node *node)
{
	return rewrite->observed && rewrite->observed->only_fills && !is_blank(node) && !contains(node, is_empty);
}

/* Item or pair `index` of a list or mapping. */
static struct value_slot inner_slot(struct file_rewrite *rewrite, struct value_slot slot, uint32_t index)
{
	struct node *const *item = slot.node->items + (size_t)index * node_width(slot.node);

	slot.parent = slot.node;
	slot.key = resolved(item[0]);
	slot.node = resolved(item[node_width(slot.parent) - 1]);
	slot.siblings = NULL;
	if (slot.parent->kind == NODE_MAP)
		slot.label =
			take_format(&rewrite->reading, "%s%s%s", slot.label, *slot.label ? ": " : "", slot.key->text);
	return slot;
}

static const struct node *value_named(const struct node *map, const char *key)
{
	for (size_t i = 0; i < map->count; i++)
		if (strcmp(resolved(map->items[2 * i])->text, key) == 0)
			return resolved(map->items[2 * i + 1]);
	return NULL;
}

/* The spelling of the node, or of its first value, stays: 1 or true, ids or names. */
static struct value_style style_of(const struct file_rewrite *rewrite, const struct node *node)
{
	node = node->count ? resolved(node->items[node_width(node) - 1]) : node;
	return (struct value_style){.is_json = rewrite->is_json,
				    .has_numbers = node->kind == NODE_SCALAR && isdigit((unsigned char)*node->text)};
}

/* ---- notes and edits ---- */

static void note(struct file_rewrite *rewrite, const struct node *node, const char *what, const char *label,
		 const char *why)
{
	const char *line = take_format(&rewrite->reading, "%s:%u:%u: %s %s: %s", rewrite->reading.path,
				       start_of(node).line, start_of(node).column, what, label, why);
	const uint32_t known = rewrite->noted.count;

	if (texts_number(&rewrite->noted, line, strlen(line)) != known)
		return;
	put_printable_first(rewrite->notes, line);
	(void)fputc('\n', rewrite->notes);
}

static bool leave_alone(struct file_rewrite *rewrite, struct value_slot slot, const char *why)
{
	note(rewrite, slot.key, "not updated:", slot.label, why);
	return true;
}

/* Instances such as app@1 and app@2 share one note. */
static bool are_left_out_together(const struct value_tree *one, const struct value_tree *other)
{
	return one->unknown && one->unknown == other->unknown && other->key && strchr(other->key, '@');
}

static void note_left_out(struct file_rewrite *rewrite, const struct node *at, const char *label,
			  const struct value_tree *value)
{
	if (value->unknown)
		note(rewrite, at, "left out:", label, value->unknown);
	for (uint32_t i = 0; !value->unknown && i < value->count; i++) {
		const struct value_tree *item = value->items[i];
		const char *inner;

		if (item->is_alternative || !item->key)
			continue;
		inner = take_format(&rewrite->reading, "%s%s%s", label, *label ? ": " : "", item->key);
		while (i + 1 < value->count && are_left_out_together(item, value->items[i + 1]))
			inner = take_format(&rewrite->reading, "%s, %s", inner, value->items[++i]->key);
		note_left_out(rewrite, at, inner, item);
	}
}

/* Item `index` of the lines or callbacks that the file expects. */
static void note_dropped(struct file_rewrite *rewrite, struct value_slot slot, const struct node *at, uint32_t index)
{
	note(rewrite, at, "dropped:",
	     take_format(&rewrite->reading, "%s: %s", slot.label,
			 item_text(&rewrite->edits, slot.written->items[index])),
	     slot.seen->kind == VALUE_SOME ? "some seeds, or outcomes of a race, do not have it there"
					   : "the run does not have it there");
}

static bool fill(struct file_rewrite *rewrite, struct value_slot slot, const struct value_tree *value)
{
	note_left_out(rewrite, slot.key, slot.label, value);
	if (!value_is_shown(value))
		return slot.node->anchor || !is_blank(slot.node);
	edit_value(&rewrite->edits, slot.node, shortened(&rewrite->words, value), style_of(rewrite, slot.node),
		   slot.parent->kind == NODE_MAP && !slot.parent->flow ? slot.key : NULL);
	return true;
}

static bool change_items(struct file_rewrite *rewrite, struct value_slot slot, struct item_edit *items)
{
	for (uint32_t i = 0; i < slot.node->count * node_width(slot.node); i++)
		if (items[i / node_width(slot.node)].is_removed && contains(slot.node->items[i], is_needed_elsewhere))
			return leave_alone(rewrite, slot,
					   rewrite->has_matrix
						   ? "that would remove an anchor, or a value of the matrix"
						   : "that would remove an anchor, or a variable");
	for (uint32_t i = 0; i <= slot.node->count; i++) {
		note_left_out(rewrite, slot.key, slot.label, items[i].before);
		if (items[i].is_removed && slot.node->kind == NODE_LIST && slot.seen->kind != VALUE_SET)
			note_dropped(rewrite, slot, slot.node->items[i], i);
		items[i].before = shortened(&rewrite->words, items[i].before);
	}
	edit_items(&rewrite->edits, slot.node, items, style_of(rewrite, slot.node));
	return true;
}

/* Also those of the mappings that it merges. If fewer than `least` pairs would remain, the mapping counts as empty. */
static bool correct_pairs(struct file_rewrite *rewrite, struct value_slot slot, slot_corrector *correct_pair,
			  uint32_t least)
{
	struct item_edit *items = new_item_edits(&rewrite->edits, slot.node);
	uint32_t removed = 0, added = 0;

	for (uint32_t i = 0; i < slot.node->count; i++) {
		struct value_slot pair = inner_slot(rewrite, slot, i);

		if (strcmp(pair.key->text, "<<") != 0) {
			pair.siblings = items[is_others_key(pair.key) ? i : i + 1].before;
			items[i].is_removed = !correct_pair(rewrite, pair);
			removed += items[i].is_removed;
			added += value_is_shown(pair.siblings);
			continue;
		}
		pair.label = slot.label;
		if (pair.node->kind == NODE_MAP)
			(void)correct_pairs(rewrite, pair, correct_pair, 0);
		for (uint32_t k = 0; pair.node->kind == NODE_LIST && k < pair.node->count; k++)
			(void)correct_pairs(rewrite, inner_slot(rewrite, pair, k), correct_pair, 0);
	}
	if (!removed || slot.node->count - removed + added >= least)
		return change_items(rewrite, slot, items);
	for (uint32_t i = 0; i <= slot.node->count; i++)
		note_left_out(rewrite, slot.key, slot.label, items[i].before);
	return contains(slot.node, is_needed_elsewhere);
}

/* ---- values ---- */

static slot_corrector correct_value;

static bool correct_to(struct file_rewrite *rewrite, struct value_slot slot, const struct value_tree *written,
		       const struct value_tree *seen)
{
	slot.written = written;
	slot.seen = seen;
	return correct_value(rewrite, slot);
}

/* `nodes` is a list or a mapping. */
static const struct value_tree *field_in(const struct value_tree *fields, struct value_slot slot)
{
	for (uint32_t i = 0; fields && i < fields->count; i++)
		if (strcmp(fields->items[i]->key, slot.key->text) == 0 &&
		    (strcmp(slot.key->text, "nodes") != 0 ||
		     fields->items[i]->is_mapping != (slot.node->kind == NODE_LIST)))
			return fields->items[i];
	return NULL;
}

static bool correct_field(struct file_rewrite *rewrite, struct value_slot slot)
{
	const struct value_tree *written = field_in(slot.written, slot), *seen = field_in(slot.seen, slot);
	const struct value_tree missing = {.text = "", .unknown = "the run has no such value"};

	return !written || correct_to(rewrite, slot, written, seen ? seen : &missing);
}

static bool correct_unknown(struct file_rewrite *rewrite, struct value_slot slot, const char *why)
{
	if (rewrite->observed->only_fills || !slot.siblings || !fact_yields_to(rewrite->place, why) ||
	    contains(slot.node, is_needed_elsewhere))
		return leave_alone(rewrite, slot, why);
	note(rewrite, slot.key, "dropped:", slot.label, why);
	return false;
}

static bool correct_fields(struct file_rewrite *rewrite, struct value_slot slot)
{
	if (slot.node->kind == NODE_MAP)
		return correct_pairs(rewrite, slot, correct_field, slot.siblings != NULL);
	if (slot.node->kind == NODE_SCALAR) /* reply: OK */
		return correct_to(rewrite, slot, slot.written->items[0], slot.seen->items[0]);
	for (uint32_t i = 0; i < slot.node->count; i++)
		if (slot.seen->items[i]->unknown && !contains(slot.node, is_empty))
			return correct_unknown(rewrite, slot, slot.seen->items[i]->unknown);
	for (uint32_t i = 0; i < slot.node->count; i++) /* ring: [1, 8] */
		(void)correct_to(rewrite, inner_slot(rewrite, slot, i), slot.written->items[i], slot.seen->items[i]);
	return true;
}

/* The index of the item that a node or flag in the file means. */
static uint32_t find_in_set(const struct value_tree *set, const struct node *name)
{
	uint64_t number;
	const bool is_number = name->kind == NODE_SCALAR && amount_integer(name->text, &number) == AMOUNT_OK;

	for (uint32_t i = 0; name->kind == NODE_SCALAR && i < set->count; i++) {
		const struct value_tree *item = set->items[i];

		if (is_number ? number == (item->key ? item->nodeid : item->number)
			      : strcmp(name->text, item->key ? item->key : item->text) == 0)
			return i;
	}
	return VALUE_UNPAIRED;
}

/* Of a list or set. A new item comes before the first written one that it precedes in the run. */
static bool correct_items(struct file_rewrite *rewrite, struct value_slot slot)
{
	const struct value_tree *seen = slot.seen;
	const uint32_t count = slot.node->count;
	struct item_edit *items = new_item_edits(&rewrite->edits, slot.node);
	uint32_t *pairs = seen->kind == VALUE_SET ? allocate(count, sizeof *pairs) : value_align(slot.written, seen);
	bool *is_paired = take(&rewrite->reading, seen->count, sizeof *is_paired);

	for (uint32_t i = 0; i < count; i++) {
		const struct value_slot item = inner_slot(rewrite, slot, i);

		pairs[i] = seen->kind == VALUE_SET ? find_in_set(seen, item.key) : pairs[i];
		items[i].is_removed = pairs[i] == VALUE_UNPAIRED;
		if (items[i].is_removed)
			continue;
		is_paired[pairs[i]] = true;
		if (slot.node->kind == NODE_MAP) /* a node's state */
			(void)correct_to(rewrite, item, slot.written->items[i], seen->items[pairs[i]]);
		else if (item.node->kind == NODE_MAP && seen->items[pairs[i]]->kind != VALUE_LINE &&
			 !is_empty(resolved(item.node->items[1]))) /* a callback's fields */
			(void)correct_to(rewrite, inner_slot(rewrite, item, 0), slot.written->items[i],
					 seen->items[pairs[i]]);
	}
	if (rewrite->observed->only_fills) {
		free(pairs);
		return true;
	}
	for (uint32_t i = 0, next = 0; i <= count; i++) {
		*items[i].before = *seen; /* a part of it, of the same kind */
		items[i].before->count = 0;
		for (; !items[i].is_removed && next < (i < count ? pairs[i] : seen->count); next++)
			if (!is_paired[next])
				(void)value_put(items[i].before, seen->items[next]->key, seen->items[next]);
	}
	free(pairs);
	return change_items(rewrite, slot, items);
}

static bool correct_value(struct file_rewrite *rewrite, struct value_slot slot)
{
	const struct value_tree *seen = slot.seen;

	if (is_empty(slot.node))
		return fill(rewrite, slot, seen);
	if (must_stay(rewrite, slot.node) || (value_matches(slot.written, seen) && !contains(slot.node, is_empty)))
		return true;
	if (has_reference(slot.node)) /* A variable has the same value in all runs, so a single one can replace it. */
		return rewrite->has_matrix || seen->unknown || seen->count || slot.written->count ||
		       fill(rewrite, slot, seen);
	if (seen->unknown)
		return correct_unknown(rewrite, slot, seen->unknown);
	if (slot.node->kind == (seen->kind == VALUE_SET ? NODE_MAP : NODE_LIST) &&
	    slot.node->count != slot.written->count)
		return true; /* `<<` has merged or overridden it */
	if (seen->kind == VALUE_FIELDS)
		return correct_fields(rewrite, slot);
	if (slot.node->kind == NODE_SCALAR && slot.written->kind == VALUE_LIST &&
	    (!seen->count || !value_matches(slot.written->items[0], seen->items[0])))
		note_dropped(rewrite, slot, slot.node, 0);
	if (slot.node->kind == NODE_SCALAR) /* one line, or one node of a resource, needs no brackets */
		return fill(rewrite, slot,
			    seen->count == 1 && expect_key_is(rewrite->key, COMPARES_OTHER) ? seen->items[0] : seen);
	return correct_items(rewrite, slot);
}

/* ---- subjects ---- */

/* An expectation is either at its key or at its value. */
static const struct subject_fact *place_of(const struct file_rewrite *rewrite, struct value_slot slot)
{
	const struct subject_fact *place = observed_at(rewrite->observed, rewrite->key, start_of(slot.key));

	return place ? place : observed_at(rewrite->observed, rewrite->key, start_of(slot.node));
}

static bool is_for_the_rest(const struct node *key, const struct subject_fact *place)
{
	return is_others_key(key) || (place->group && strcmp(key->text, place->group) == 0);
}

/* `exceptions` gets the subjects that need a key of their own. NULL: there is no place for one. */
static bool correct_place(struct file_rewrite *rewrite, struct value_slot slot, struct value_tree *exceptions)
{
	const struct subject_fact *place = place_of(rewrite, slot), *kept;
	const bool has_empty = contains(slot.node, is_empty), is_of_matrix = contains(slot.node, has_reference);
	const uint32_t proposed = rewrite->edits.proposed;

	rewrite->place = place;
	if (!place || must_stay(rewrite, slot.node) || (!has_empty && !is_wrong_anywhere(place)))
		return true;
	for (const struct subject_fact *fact = place; fact; fact = fact->next)
		if (fact->lacks_line)
			return leave_alone(rewrite, slot, fact->seen->unknown);
	if (!exceptions || !place->next || slot.node->uses > slot.key->uses || has_reference(slot.key) ||
	    is_of_matrix)
		return correct_to(rewrite, slot, place->written, common_value(place)) &&
		       (rewrite->edits.proposed != proposed || !is_of_matrix ||
			leave_alone(rewrite, slot,
				    rewrite->has_matrix ? "it has a value of the matrix"
							: "it has a variable: correct that under 'vars'"));
	kept = split_subjects(place, has_empty, exceptions);
	for (uint32_t i = 0; !is_for_the_rest(slot.key, place) && i < exceptions->count; i++)
		exceptions->items[i]->nodeid = 0; /* only a single node takes precedence over a group */
	if (kept)
		return (!has_empty && !kept->is_wrong) || correct_to(rewrite, slot, kept->written, kept->seen);
	return !is_empty(slot.node);
}

/* Would a key such as `others` cover the subjects of this entry, if that were removed? */
static bool is_exception(struct file_rewrite *rewrite, struct value_slot entry)
{
	const char *group = place_of(rewrite, entry)->group;

	for (uint32_t i = 0; group && strcmp(group, entry.key->text) != 0 && i < entry.parent->count; i++) {
		const struct value_slot other =
			inner_slot(rewrite, (struct value_slot){.node = entry.parent, .label = ""}, i);
		const struct subject_fact *place = place_of(rewrite, other);

		if (other.key != entry.key && place && place->group && strcmp(place->group, group) == 0 &&
		    strcmp(place->written->key, other.key->text) != 0)
			return true;
	}
	return false;
}

static bool loses_claims(const struct file_rewrite *rewrite, struct value_slot slot)
{
	const struct subject_fact *fact = place_of(rewrite, slot);

	while (fact && !fact_loses_claim(fact))
		fact = fact->next;
	return fact && !contains(slot.node, is_empty) && !contains(slot.node, is_needed_elsewhere);
}

/* A key for several subjects cannot leave one out: neither its own, nor one whose exception is dropped. */
static bool needs_single_subjects(struct file_rewrite *rewrite, struct value_slot entry)
{
	const struct subject_fact *place = place_of(rewrite, entry);

	if (!place || !place->written->key || strcmp(place->written->key, entry.key->text) == 0 ||
	    is_needed_elsewhere(entry.key) || contains(entry.node, is_needed_elsewhere))
		return false;
	for (uint32_t i = 0; i < entry.parent->count; i++) {
		const struct value_slot other =
			inner_slot(rewrite, (struct value_slot){.node = entry.parent, .label = ""}, i);
		const char *group = loses_claims(rewrite, other) ? place_of(rewrite, other)->group : NULL;

		if (other.key != entry.key && group && place->group && strcmp(group, place->group) == 0)
			return true;
	}
	return place->next && loses_claims(rewrite, entry);
}

/* Adds each subject of the slot to `map`, but those whose claims are dropped. */
static void name_single_subjects(struct file_rewrite *rewrite, struct value_slot slot, struct value_tree *map)
{
	for (const struct subject_fact *fact = place_of(rewrite, slot); fact; fact = fact->next) {
		const bool takes_seen = contains(slot.node, is_empty) || fact_loses_claim(fact) ||
					(fact->is_wrong && !fact->seen->unknown);

		if (takes_seen && fact->seen->unknown)
			note(rewrite, slot.key, "dropped:",
			     take_format(&rewrite->reading, "%s: %s", expect_key_name(rewrite->key), fact->seen->key),
			     fact->seen->unknown);
		else if (!fact->is_idle)
			value_put(map, fact->seen->key,
				  value_copy(map->arena, takes_seen ? fact->seen : fact->written))
				->nodeid = fact->seen->nodeid;
	}
}

/* Is it `app@3: []`, which only leaves a client out of `app`, while `app` gives way to single clients? */
static bool is_needless_exception(struct file_rewrite *rewrite, struct value_slot entry)
{
	const size_t length = strcspn(entry.key->text, "@");

	if ((rewrite->key != EXPECT_CALLBACKS_INCLUDE && rewrite->key != EXPECT_CALLBACKS_LAST) ||
	    entry.node->kind != NODE_LIST || entry.node->count || !entry.key->text[length])
		return false;
	for (uint32_t i = 0; i < entry.parent->count; i++) {
		const struct value_slot other =
			inner_slot(rewrite, (struct value_slot){.node = entry.parent, .label = ""}, i);

		if (strncmp(other.key->text, entry.key->text, length) == 0 && !other.key->text[length])
			return needs_single_subjects(rewrite, other);
	}
	return false;
}

/* Of a mapping by node, client, program or resource. `refused: {1: }` is complete. */
static bool correct_entry(struct file_rewrite *rewrite, struct value_slot slot)
{
	if (must_stay(rewrite, slot.node))
		return true;
	if (is_needless_exception(rewrite, slot))
		return false;
	if (needs_single_subjects(rewrite, slot) && !rewrite->observed->only_fills) {
		name_single_subjects(rewrite, slot, slot.siblings);
		return false;
	}
	if (rewrite->key != EXPECT_INFO || slot.node->kind != NODE_LIST)
		return (rewrite->key == EXPECT_REFUSED && is_empty(slot.node)) ||
		       correct_place(rewrite, slot, slot.siblings) ||
		       (!loses_claims(rewrite, slot) && is_exception(rewrite, slot));
	for (uint32_t i = 0; i < slot.node->count; i++)
		(void)correct_place(rewrite, inner_slot(rewrite, slot, i), NULL);
	return true;
}

/* ---- expectations ---- */

static bool fill_key(struct file_rewrite *rewrite, struct value_slot slot, const struct subject_fact *place)
{
	const struct value_tree *value = place ? whole_value(place, rewrite->key, &rewrite->words) : NULL;

	if (value && (value->kind != VALUE_FIELDS || value->count || value->unknown))
		return fill(rewrite, slot, value);
	note(rewrite, slot.key, "left out:", slot.label, "there is nothing to check in this step");
	return slot.node->anchor || !is_blank(slot.node);
}

/* `map` may be NULL. */
static bool has_entry_for(struct file_rewrite *rewrite, const struct node *map, enum expect_key key,
			  const char *client)
{
	for (uint32_t i = 0; map && i < map->count * node_width(map); i++)
		for (const struct subject_fact *fact =
			     observed_at(rewrite->observed, key, start_of(resolved(map->items[i])));
		     fact; fact = fact->next)
			if (strcmp(fact->written->key, client) == 0)
				return true;
	return false;
}

struct substitute_list { /* copies of the facts of exact lists, whose `seen` is the value of `key` */
	enum expect_key key;
	const struct node *existing; /* that key's mapping in the file; may be NULL */
	struct subject_fact *first, **end;
};

static void collect_substitutes(struct file_rewrite *rewrite, struct value_slot slot, struct substitute_list *list)
{
	const bool is_removed =
		is_blank(slot.node) || (loses_claims(rewrite, slot) && !must_stay(rewrite, slot.node));

	for (const struct subject_fact *fact = place_of(rewrite, slot); fact; fact = fact->next) {
		const struct value_tree *value = is_removed && (is_blank(slot.node) || fact_loses_claim(fact))
							 ? substitute_for_callbacks(fact, list->key)
							 : NULL;
		struct subject_fact *copy = *list->end = take(&rewrite->reading, 1, sizeof *copy);
		struct arena *arena = &rewrite->reading.arena;

		*copy = *fact;
		copy->next = NULL;
		copy->is_idle = !value || has_entry_for(rewrite, list->existing, list->key, fact->written->key);
		copy->seen = copy->is_idle ? value_new(arena, VALUE_LIST) : value_copy(arena, value);
		copy->seen->key = fact->seen->key;
		copy->seen->has_text_key = fact->seen->has_text_key;
		copy->seen->nodeid = fact->seen->nodeid;
		list->end = &copy->next;
	}
}

/* Adds `key` to `keys`, or extends it in the file, for the clients whose `callbacks` in this slot it replaces. */
static void add_substitute_key(struct file_rewrite *rewrite, struct value_slot slot, enum expect_key key,
			       struct value_tree *keys)
{
	const struct node *existing = value_named(slot.parent, expect_key_name(key));
	struct substitute_list list = {key, existing, .end = &list.first};
	struct value_tree *clients;
	struct item_edit *items;

	if (is_blank(slot.node))
		collect_substitutes(rewrite, slot, &list);
	for (uint32_t i = 0; slot.node->kind == NODE_MAP && i < slot.node->count; i++)
		collect_substitutes(rewrite, inner_slot(rewrite, slot, i), &list);
	for (struct subject_fact *fact = list.first; fact; fact = fact->next)
		if (existing || (!is_blank(slot.node) && !value_named(slot.node, fact->group)))
			fact->group = NULL;
	if (!list.first)
		return;
	clients =
		whole_value(list.first, EXPECT_CALLBACKS, &rewrite->words); /* `app@3: []` leaves one out here too */
	if (clients->count && !existing) {
		(void)value_put(keys, expect_key_name(key), clients);
	} else if (clients->count && !is_blank(existing)) {
		items = new_item_edits(&rewrite->edits, existing);
		items[existing->count].before = shortened(&rewrite->words, clients);
		edit_items(&rewrite->edits, existing, items, style_of(rewrite, existing));
	}
}

static void add_substitutes(struct file_rewrite *rewrite, struct value_slot slot, struct value_tree *keys)
{
	add_substitute_key(rewrite, slot, EXPECT_CALLBACKS_INCLUDE, keys);
	add_substitute_key(rewrite, slot, EXPECT_CALLBACKS_LAST, keys);
}

/* For one value that stands for all nodes, as in `quorate: true`. */
static bool keep_decided_subjects(struct file_rewrite *rewrite, struct value_slot slot)
{
	struct value_tree *map = value_new(&rewrite->reading.arena, VALUE_FIELDS);

	name_single_subjects(rewrite, slot, map);
	return value_is_shown(map) && fill(rewrite, slot, map);
}

static bool correct_key(struct file_rewrite *rewrite, struct value_slot slot)
{
	const struct subject_fact *place;

	rewrite->key = expect_key_named(canonical_key(&words_expect, slot.key->text));
	if (!expect_key_is_updated(rewrite->key) || must_stay(rewrite, slot.node))
		return true;
	if (rewrite->key == EXPECT_CALLBACKS)
		add_substitutes(rewrite, slot, slot.siblings);
	if (slot.node->kind == NODE_MAP && slot.node->count && rewrite->key != EXPECT_REPLY)
		return correct_pairs(rewrite, slot, correct_entry, 1);
	place = place_of(rewrite, slot);
	if (is_blank(slot.node))
		return fill_key(rewrite, slot, place);
	if (rewrite->key == EXPECT_SPLIT_BRAIN && is_wrong_anywhere(place) && !place->written->number)
		return leave_alone(rewrite, slot,
				   "'false' forbids a split brain: write 'true' yourself if you accept it");
	if (place && place->next && loses_claims(rewrite, slot))
		return keep_decided_subjects(rewrite, slot);
	if (is_wrong_anywhere(place) && !contains(slot.node, has_reference) &&
	    subjects_differ(place)) /* quorate: true */
		return fill_key(rewrite, slot, place);
	return correct_place(rewrite, slot, NULL);
}

static bool correct_expect(struct file_rewrite *rewrite, struct value_slot slot)
{
	struct value_tree *keys = value_new(&rewrite->reading.arena, VALUE_FIELDS);

	if (!is_blank(slot.node))
		return slot.node->kind != NODE_MAP ||
		       correct_pairs(rewrite, slot, correct_key, value_named(slot.node, "within") ? 2 : 1);
	keys->prefers_block = true;
	for (rewrite->key = 0; rewrite->key < EXPECT_KEY_COUNT; rewrite->key++) {
		const struct subject_fact *place = place_of(rewrite, slot);

		if (place && (place->next || !place->is_idle))
			(void)value_put(keys, expect_key_name(rewrite->key),
					whole_value(place, rewrite->key, &rewrite->words));
		if (rewrite->key == EXPECT_CALLBACKS)
			add_substitutes(rewrite, slot, keys);
	}
	return !keys->count || fill(rewrite, slot, keys);
}

/* ---- stale names ---- */

/* Returns false if the node is to be removed. */
static bool replace_if_stale(struct file_rewrite *rewrite, const char *label, const struct node *node)
{
	const struct stale_name *stale = stale_name_at(rewrite->stale, start_of(node));
	struct arena *arena = &rewrite->reading.arena;
	const struct value_tree *replacement;

	if (!stale || has_reference(node))
		return true;
	label = take_format(&rewrite->reading, "%s: %s", label, node->kind == NODE_SCALAR ? node->text : "this item");
	if (!stale->replacement) {
		note(rewrite, node, "dropped:", label, stale->why);
		return false;
	}
	note(rewrite, node, "dropped:", label,
	     take_format(&rewrite->reading, "%s; %s takes its place", stale->why, stale->replacement));
	replacement = strcmp(stale->replacement, "[]") == 0
			      ? value_new(arena, VALUE_SET)
			      : value_word(arena, is_plain_key(stale->replacement) ? VALUE_WORD : VALUE_TEXT,
					   stale->replacement);
	edit_value(&rewrite->edits, node, replacement, (struct value_style){.is_json = rewrite->is_json}, NULL);
	return true;
}

static bool drop_stale(struct file_rewrite *rewrite, struct value_slot slot)
{
	struct item_edit *items;

	if (slot.node->kind == NODE_SCALAR)
		return slot.node == slot.key || !slot.node->raw || replace_if_stale(rewrite, slot.label, slot.node);
	items = new_item_edits(&rewrite->edits, slot.node);
	for (uint32_t i = 0; i < slot.node->count; i++) {
		const struct value_slot item = inner_slot(rewrite, slot, i);

		items[i].is_removed = !replace_if_stale(rewrite, slot.label, item.key) || !drop_stale(rewrite, item);
	}
	edit_items(&rewrite->edits, slot.node, items, style_of(rewrite, slot.node));
	return true;
}

/* ---- documents ---- */

static bool has_verb(const struct node *step)
{
	for (size_t i = 0; i < step->count; i++) {
		const char *name = canonical_key(&words_step, resolved(step->items[2 * i])->text);

		if (strcmp(name, "expect") != 0 && (verb_by_name(name) != VERB_COUNT || strcmp(name, "repeat") == 0))
			return true;
	}
	return false;
}

/* Any mapping may be a step: the places of what was observed tell. */
static bool correct_steps(struct file_rewrite *rewrite, struct value_slot slot)
{
	const char *name = slot.siblings ? canonical_key(&words_step, slot.key->text) : "";

	slot.label = "";
	if (strcmp(name, "expect") == 0) {
		if ((rewrite->observed ? correct_expect : drop_stale)(rewrite, slot))
			return true;
		slot.label = "this step";
		return !has_verb(slot.parent) &&
		       leave_alone(rewrite, slot, "it would check nothing: remove it by hand");
	}
	if (strcmp(name, "matrix") == 0 || strcmp(name, "vars") == 0)
		return true;
	if (slot.node->kind == NODE_MAP)
		return correct_pairs(rewrite, slot, correct_steps, 0);
	for (uint32_t i = 0; slot.node->kind == NODE_LIST && i < slot.node->count; i++)
		(void)correct_steps(rewrite, inner_slot(rewrite, slot, i));
	return true;
}

/* Returns false if one of them is not a node, or depends on the variant. */
static bool add_group_members(struct value_tree *group, const struct scenario *scenario, const struct node *members)
{
	const int node = members->kind == NODE_SCALAR ? scenario_find_node(scenario, members->text) : -1;
	uint32_t first = 0, last = 0;

	for (uint32_t i = 0; i < members->count; i++)
		if (!add_group_members(group, scenario, resolved(members->items[i])))
			return false;
	if (node >= 0)
		first = last = scenario->nodes[node].nodeid;
	else if (members->kind != NODE_SCALAR || !parse_node_range(members->text, &first, &last))
		return members->kind == NODE_LIST;
	for (uint64_t id = first; id <= last; id++)
		(void)value_put(group, NULL, value_number(group->arena, id, NULL));
	return true;
}

static struct node_words words_of_cluster(struct arena *arena, const struct scenario *scenario,
					  const struct node *cluster)
{
	const struct node *groups = cluster ? value_named(cluster, "groups") : NULL;
	const struct node_words words = {value_new(arena, VALUE_FIELDS),
					 cluster && !contains(cluster, is_others_key) &&
						 scenario_find_node(scenario, "others") < 0};

	for (size_t i = 0; groups && i < groups->count; i++) {
		const struct node *name = resolved(groups->items[2 * i]);
		struct value_tree *group = value_new(arena, VALUE_SET);

		if (is_plain_key(name->text) &&
		    add_group_members(group, scenario, resolved(groups->items[2 * i + 1])))
			(void)value_put(words.groups, name->text, group);
	}
	return words;
}

static void rewrite_documents(void *ctx)
{
	struct file_rewrite *rewrite = ctx;
	const struct fmt_source *source = source_read(&rewrite->reading, rewrite->text, strlen(rewrite->text));

	rewrite->edits = (struct source_edits){.reading = &rewrite->reading, .source = source};
	for (uint32_t i = 0, run = 0; i < source->document_count; i++) {
		const struct node *root = source->documents[i].root;
		const uint32_t first = run;

		while (run < rewrite->run_count && rewrite->runs[run]->at.line == start_of(root).line)
			run++;
		if (run == first)
			continue;
		rewrite->words =
			words_of_cluster(&rewrite->reading.arena, rewrite->runs[first], value_named(root, "cluster"));
		rewrite->has_matrix = strchr(rewrite->runs[first]->variant, '=') != NULL;
		rewrite->is_json = root->flow && root->items[0]->style == SCALAR_DOUBLE;
		(void)correct_steps(rewrite, (struct value_slot){.key = root, .node = root});
	}
	rewrite->result = edits_apply(&rewrite->edits);
	for (uint32_t i = 0; i < rewrite->edits.known.count; i++)
		if (!edit_is_agreed(&rewrite->edits.list[i]))
			note(rewrite, rewrite->edits.list[i].node, "not updated:", "this value",
			     "an alias also uses it where another value is needed");
}

char *rewrite_expectations(const struct scenario_set *set, const struct scenario *const *runs, uint32_t run_count,
			   struct observed *observed, FILE *notes)
{
	const char *path = set->scenarios->path, *text = set->text;
	const size_t mark = utf8_mark(text, strlen(text));
	char message[2048], *result = NULL;
	struct file_rewrite rewrite = {
		.reading = {.path = path, .variant = "", .message = message, .message_size = sizeof message},
		.text = text + mark,
		.runs = runs,
		.run_count = run_count,
		.observed = observed,
		.stale = set->stale,
		.notes = notes,
	};

	if (attempt(&rewrite.reading, rewrite_documents, &rewrite)) {
		result = text_format("%.*s%s", (int)mark, text, rewrite.result);
	} else {
		put_printable_first(notes, message);
		(void)fputc('\n', notes);
	}
	texts_free(&rewrite.edits.known);
	free(rewrite.edits.list);
	texts_free(&rewrite.noted);
	arena_free(rewrite.reading.arena.blocks);
	return result;
}

char *drop_stale_names(const struct scenario_set *set, const struct scenario *const *runs, uint32_t run_count,
		       FILE *notes)
{
	return rewrite_expectations(set, runs, run_count, NULL, notes);
}
