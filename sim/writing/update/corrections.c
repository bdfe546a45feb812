/*
 * Walks the file with its aliases expanded. Each function that corrects a node returns false if the node is empty and
 * nothing can be written there: its caller then removes the key.
 */
#include "sim/writing/update/corrections.h"

#include <ctype.h>

#include "sim/base/amount.h"
#include "sim/base/ensure.h"
#include "sim/base/printable.h"
#include "sim/base/text.h"
#include "sim/scenario/expect_keys.h"
#include "sim/scenario/vocabulary.h"
#include "sim/scenario/yaml_tree.h"
#include "sim/writing/update/source_edits.h"

#define NODES_LISTED_MAX 9u /* with more, `all` stands for the usual truth */

struct file_rewrite {
	struct reading reading;
	const char *text, *result;
	const struct scenario *const *runs; /* in the order of the file */
	uint32_t run_count;
	struct observed *observed;
	struct source_edits edits;
	struct value_tree *built; /* owns the values that are put together here */
	struct texts noted;
	FILE *notes;
	bool is_json;        /* the current document */
	enum expect_key key; /* the current one */
};

struct value_slot {              /* a value in the file */
	const struct node *key;  /* where it is named; the node itself in a list */
	const struct node *node; /* never an alias */
	bool in_block;           /* of a mapping */
	const char *label;       /* "callbacks: app" */
};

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

/* An alias is searched only by `is_empty`: removing it loses nothing. */
static bool contains(const struct node *node, bool (*test)(const struct node *node))
{
	if (node->kind == NODE_ALIAS)
		return test == is_empty && contains(node->target, test);
	for (uint32_t i = 0; i < node->count * (node->kind == NODE_MAP ? 2 : 1); i++)
		if (contains(node->items[i], test))
			return true;
	return test(node);
}

static struct value_slot pair_slot(struct file_rewrite *rewrite, struct value_slot map, uint32_t pair)
{
	const struct node *key = resolved(map.node->items[(size_t)2 * pair]);

	return (struct value_slot){key, resolved(map.node->items[2 * pair + 1]), !map.node->flow,
				   *map.label ? take_format(&rewrite->reading, "%s: %s", map.label, key->text)
					      : key->text};
}

static struct value_slot item_slot(struct value_slot list, uint32_t item)
{
	return (struct value_slot){list.node->items[item], resolved(list.node->items[item]), false, list.label};
}

/* The file's spelling stays: 1 or true, ids or names. */
static struct value_style style_of(const struct file_rewrite *rewrite, const struct node *node)
{
	while (node->count)
		node = resolved(node->items[node->kind == NODE_MAP]);
	return (struct value_style){rewrite->is_json,
				    node->kind == NODE_SCALAR && isdigit((unsigned char)*node->text)};
}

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

static void note_left_out(struct file_rewrite *rewrite, const struct node *at, const char *label,
			  const struct value_tree *value)
{
	if (value->unknown)
		note(rewrite, at, "left out:", label, value->unknown);
	for (uint32_t i = 0; !value->unknown && i < value->count; i++)
		if (!value->items[i]->is_optional && value->items[i]->key)
			note_left_out(rewrite, at,
				      take_format(&rewrite->reading, "%s%s%s", label, *label ? ": " : "",
						  value->items[i]->key),
				      value->items[i]);
}

static bool fill(struct file_rewrite *rewrite, struct value_slot slot, const struct value_tree *value,
		 bool prefers_block)
{
	struct value_tree shown = *value;

	shown.is_optional = false;
	note_left_out(rewrite, slot.key, slot.label, value);
	if (!value_is_shown(&shown))
		return slot.node->anchor || !is_empty(slot.node);
	edit_value(&rewrite->edits, slot.node, &shown, style_of(rewrite, slot.node), slot.in_block ? slot.key : NULL,
		   prefers_block);
	return true;
}

/* ---- values ---- */

static bool correct(struct file_rewrite *rewrite, struct value_slot slot, const struct value_tree *written,
		    const struct value_tree *seen);

static const struct value_tree *field_named(const struct value_tree *fields, const char *key, const struct node *node)
{
	for (uint32_t i = 0; i < fields->count; i++)
		if (strcmp(fields->items[i]->key, key) == 0 &&
		    (strcmp(key, "nodes") != 0 ||
		     (fields->items[i]->kind == VALUE_LIST) == (node->kind == NODE_LIST)))
			return fields->items[i];
	return NULL;
}

struct item_edits {
	struct item_edit *list;
	uint32_t count, kept_count;
};

static struct item_edits begin_item_edits(struct file_rewrite *rewrite, size_t capacity)
{
	return (struct item_edits){.list = take(&rewrite->reading, capacity, sizeof(struct item_edit))};
}

static void keep_item(struct item_edits *items, bool is_kept)
{
	items->list[items->count++] = (struct item_edit){is_kept ? ITEM_KEPT : ITEM_REMOVED, NULL};
	items->kept_count += is_kept;
}

static void add_new_item(struct item_edits *items, const struct value_tree *value)
{
	items->list[items->count++] = (struct item_edit){ITEM_ADDED, value};
	items->kept_count++;
}

static void end_item_edits(struct file_rewrite *rewrite, struct value_slot slot, const struct item_edits *items,
			   bool has_style)
{
	const uint32_t width = slot.node->kind == NODE_MAP ? 2 : 1;
	struct value_style style = style_of(rewrite, slot.node);
	bool has_changes = false;

	for (uint32_t i = 0, index = 0; i < items->count; index += items->list[i++].kind != ITEM_ADDED) {
		has_changes = has_changes || items->list[i].kind != ITEM_KEPT;
		for (uint32_t k = 0; items->list[i].kind == ITEM_REMOVED && k < width; k++)
			if (contains(slot.node->items[width * index + k], is_needed_elsewhere)) {
				(void)leave_alone(rewrite, slot,
						  "that would remove an anchor, or a value of the matrix");
				return;
			}
	}
	style.has_numbers = style.has_numbers && has_style;
	if (has_changes && !slot.node->pair)
		edit_items(&rewrite->edits, slot.node, items->list, items->count, style);
}

/* For `<<`: the mappings that it merges. */
static uint32_t merged_count(struct value_slot slot)
{
	return strcmp(slot.key->text, "<<") != 0 ? 0 : slot.node->kind == NODE_LIST ? slot.node->count : 1;
}

static struct value_slot merged_slot(struct value_slot merge, uint32_t index, const char *label)
{
	merge = merge.node->kind == NODE_LIST ? item_slot(merge, index) : merge;
	merge.label = label;
	return merge;
}

static bool correct_fields(struct file_rewrite *rewrite, struct value_slot slot, const struct value_tree *written,
			   const struct value_tree *seen)
{
	struct item_edits items = begin_item_edits(rewrite, slot.node->count);

	if (slot.node->kind == NODE_SCALAR) /* reply: OK */
		return correct(rewrite, slot, written->items[0], seen->items[0]);
	for (uint32_t i = 0; i < slot.node->count; i++) {
		const bool is_list = slot.node->kind == NODE_LIST; /* ring: [1, 8] */
		const struct value_slot field = is_list ? item_slot(slot, i) : pair_slot(rewrite, slot, i);
		const char *key = is_list ? seen->items[i]->key : field.key->text;
		const struct value_tree *was = field_named(written, key, field.node),
					*is = field_named(seen, key, field.node);

		for (uint32_t k = 0; !is_list && k < merged_count(field); k++)
			(void)correct_fields(rewrite, merged_slot(field, k, slot.label), written, seen);
		if (was && !is)
			(void)leave_alone(rewrite, field, "the run has no such value");
		keep_item(&items, !is || correct(rewrite, field, was, is) || is_list);
	}
	end_item_edits(rewrite, slot, &items, false);
	return true;
}

/* `nodelist` and `nodelist:` have no fields. */
static void correct_callback(struct file_rewrite *rewrite, struct value_slot slot, const struct value_tree *written,
			     const struct value_tree *seen)
{
	if (slot.node->kind == NODE_MAP && !is_empty(resolved(slot.node->items[1])))
		(void)correct(rewrite, pair_slot(rewrite, slot, 0), written, seen);
}

static void correct_list(struct file_rewrite *rewrite, struct value_slot slot, const struct value_tree *written,
			 const struct value_tree *seen)
{
	struct item_edits items = begin_item_edits(rewrite, (size_t)written->count + seen->count);
	uint32_t *pairs = value_align(written, seen), next = 0;

	for (uint32_t i = 0; i <= written->count; i++) {
		const uint32_t paired = i < written->count ? pairs[i] : seen->count;

		for (; paired != VALUE_UNPAIRED && next < paired; next++) {
			add_new_item(&items, seen->items[next]);
			if (seen->items[next]->key)
				note_left_out(rewrite, slot.key, slot.label, seen->items[next]);
		}
		if (i < written->count)
			keep_item(&items, paired != VALUE_UNPAIRED);
		if (i < written->count && paired != VALUE_UNPAIRED && seen->items[next++]->key)
			correct_callback(rewrite, item_slot(slot, i), written->items[i], seen->items[paired]);
	}
	free(pairs);
	end_item_edits(rewrite, slot, &items, false);
}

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

/* A new item comes before the first written one that is greater. */
static void correct_set(struct file_rewrite *rewrite, struct value_slot slot, const struct value_tree *written,
			const struct value_tree *seen)
{
	struct item_edits items = begin_item_edits(rewrite, (size_t)slot.node->count + seen->count);
	const uint32_t width = slot.node->kind == NODE_MAP ? 2 : 1;
	bool *is_written = take(&rewrite->reading, seen->count, sizeof *is_written);

	for (size_t i = 0; i < slot.node->count; i++) {
		const uint32_t found = find_in_set(seen, resolved(slot.node->items[width * i]));

		if (found != VALUE_UNPAIRED)
			is_written[found] = true;
	}
	for (uint32_t i = 0, next = 0; i <= slot.node->count; i++) {
		const bool is_end = i == slot.node->count;
		const uint32_t found =
			is_end ? seen->count : find_in_set(seen, resolved(slot.node->items[(size_t)width * i]));

		for (; found != VALUE_UNPAIRED && next < found; next++)
			if (!is_written[next])
				add_new_item(&items, seen->items[next]);
		if (!is_end)
			keep_item(&items, found != VALUE_UNPAIRED);
		if (!is_end && found != VALUE_UNPAIRED && width == 2)
			(void)correct(rewrite, pair_slot(rewrite, slot, i), value_find(written, seen->items[found]),
				      seen->items[found]);
	}
	end_item_edits(rewrite, slot, &items, true);
}

/* written: NULL if it has no value that can be compared. */
static bool correct(struct file_rewrite *rewrite, struct value_slot slot, const struct value_tree *written,
		    const struct value_tree *seen)
{
	const bool is_scalar = slot.node->kind == NODE_SCALAR;
	struct value_tree one;

	if (is_empty(slot.node))
		return fill(rewrite, slot, seen, false);
	if (has_reference(slot.node) || (written && value_matches(written, seen) && !contains(slot.node, is_empty)))
		return true;
	if (seen->unknown)
		return leave_alone(rewrite, slot, seen->unknown);
	if (seen->kind == VALUE_FIELDS)
		return !written || correct_fields(rewrite, slot, written, seen);
	if (is_scalar) {
		one = seen->count == 1 && !seen->has_number ? *seen->items[0]
							    : *seen; /* a list may be its only item */
		return fill(rewrite, slot, &one, false);
	}
	if (written && seen->kind == VALUE_SET)
		correct_set(rewrite, slot, written, seen);
	else if (written)
		correct_list(rewrite, slot, written, seen);
	return true;
}

/* ---- subjects ---- */

/* What is added has the fields that the file has chosen for its kind; a list of bare names stays one. */
static void choose_fields(struct value_tree *seen, const struct value_tree *written)
{
	bool has_fields = !written->count;

	for (uint32_t i = 0; seen->kind == VALUE_FIELDS && i < seen->count; i++) {
		const struct value_tree *chosen = value_find(written, seen->items[i]);

		seen->items[i]->is_optional = !chosen || chosen->is_optional;
		if (chosen && chosen->kind == VALUE_FIELDS)
			choose_fields(seen->items[i], chosen);
	}
	for (uint32_t i = 0; i < written->count; i++)
		has_fields = has_fields || written->items[i]->count;
	for (uint32_t i = 0; seen->kind == VALUE_LIST && i < seen->count; i++)
		if (seen->items[i]->key && (!has_fields || value_find(written, seen->items[i])))
			choose_fields(seen->items[i],
				      has_fields ? value_find(written, seen->items[i]) : written->items[0]);
}

static bool are_alike(const struct subject_fact *one, const struct subject_fact *other)
{
	return value_matches(one->seen, other->seen) && value_matches(other->seen, one->seen);
}

static bool is_in_group(const struct subject_fact *fact, const char *group)
{
	return !group || (fact->group && strcmp(fact->group, group) == 0);
}

/* The fact that most of a group are like, if more than half are. NULL: one of them has no value. */
static const struct subject_fact *usual_fact(const struct expect_place *place, const char *group, uint32_t *alike,
					     uint32_t *all)
{
	const struct subject_fact *usual = NULL;
	uint32_t lead = 0;

	*alike = *all = 0;
	for (uint32_t i = 0; i < place->count; i++) {
		if (!is_in_group(place->facts[i], group))
			continue;
		if (!value_is_shown(place->facts[i]->seen))
			return NULL;
		usual = lead ? usual : place->facts[i];
		lead = are_alike(usual, place->facts[i]) ? lead + 1 : lead - 1;
	}
	for (uint32_t i = 0; usual && i < place->count; i++) {
		*all += is_in_group(place->facts[i], group);
		*alike += is_in_group(place->facts[i], group) && are_alike(usual, place->facts[i]);
	}
	return usual;
}

/* A subject that only some runs have cannot be named. */
static bool is_partial(const struct expect_place *place, const struct subject_fact *fact)
{
	for (uint32_t i = 0; i < place->count; i++)
		if (place->facts[i]->count > fact->count)
			return true;
	return false;
}

static struct value_tree *add_entry_value(struct value_tree *map, const char *key, const struct value_tree *value)
{
	struct value_tree *entry = value_copy(map, value);

	free(entry->key);
	entry->key = text_copy(key);
	return entry;
}

static const struct value_tree *add_subject(struct value_tree *map, const struct expect_place *place,
					    const struct subject_fact *fact)
{
	struct value_tree *entry = add_entry_value(map, fact->subject, fact->seen);

	if (!entry->unknown && is_partial(place, fact))
		entry->unknown = "not every run has it";
	return entry;
}

/* NULL: each subject of this fact's group is named by itself. */
static const struct subject_fact *fact_for_group(const struct expect_place *place, const struct subject_fact *fact)
{
	const bool is_all = fact->group && strcmp(fact->group, "all") == 0;
	bool is_needed = fact->seen->kind != VALUE_WORD || !is_all || place->count > NODES_LISTED_MAX;
	uint32_t alike, all;
	const struct subject_fact *usual = fact->group ? usual_fact(place, fact->group, &alike, &all) : NULL;

	for (uint32_t i = 0; usual && i < place->count; i++) {
		const struct subject_fact *other = place->facts[i];

		if ((is_all && !other->group) || (is_in_group(other, fact->group) && other->is_idle) ||
		    (is_in_group(other, fact->group) && is_partial(place, other) && !are_alike(usual, other)))
			return NULL;
		is_needed = is_needed || is_partial(place, other);
	}
	return usual && is_needed && (alike > 1 || (all == 1 && !is_all)) ? usual : NULL;
}

/* The value of a whole key: a mapping by subject, if it has any. */
static struct value_tree *whole_value(struct file_rewrite *rewrite, const struct expect_place *place)
{
	struct value_tree *map = value_new(rewrite->built, VALUE_FIELDS, NULL, NULL);
	const struct subject_fact *usual = NULL;

	if (!place)
		return map;
	if (!*place->facts[0]->subject) {
		const struct value_tree *seen = place->facts[0]->seen;
		uint32_t usual_count = 0;

		for (uint32_t i = 0; i < seen->count; i++)
			usual_count += !seen->items[i]->is_optional;
		return value_copy(rewrite->built, rewrite->key == EXPECT_REPLY && !seen->unknown && usual_count == 1
							  ? seen->items[0]
							  : seen);
	}
	for (uint32_t i = 0; i < place->count; i++) {
		const struct subject_fact *fact = place->facts[i];

		if (!usual || !is_in_group(fact, usual->group)) {
			usual = fact_for_group(place, fact);
			if (usual &&
			    !value_find(map, &(struct value_tree){.kind = usual->seen->kind, .key = usual->group}))
				(void)add_entry_value(map, usual->group, usual->seen);
		}
		if (!fact->is_idle && (!usual || !are_alike(usual, fact)))
			(void)add_subject(map, place, fact);
	}
	return map;
}

static bool fill_key(struct file_rewrite *rewrite, struct value_slot slot, const struct expect_place *place)
{
	const struct value_tree *value = whole_value(rewrite, place);

	if (value->kind == VALUE_FIELDS && !value->count && !value->unknown)
		note(rewrite, slot.key, "left out:", slot.label, "there is nothing to check in this step");
	return fill(rewrite, slot, value, false);
}

static bool is_wrong_anywhere(const struct expect_place *place)
{
	for (uint32_t i = 0; i < place->count; i++)
		if (place->facts[i]->is_wrong)
			return true;
	return false;
}

/* `exceptions` gets the subjects that need a key of their own. NULL: there is no place for one. */
static bool correct_place(struct file_rewrite *rewrite, struct value_slot slot, const struct expect_place *place,
			  struct value_tree *exceptions)
{
	const bool has_empty = contains(slot.node, is_empty);
	const uint32_t proposed = rewrite->edits.proposed;
	const struct subject_fact *usual;
	struct value_tree *common;
	uint32_t alike, all;

	if (!place || (!has_empty && !is_wrong_anywhere(place)))
		return true;
	for (uint32_t i = 0; i < place->count && !is_empty(slot.node); i++)
		choose_fields(place->facts[i]->seen, place->facts[i]->written);
	if (!exceptions || place->count == 1 || slot.node->uses > slot.key->uses || has_reference(slot.key) ||
	    contains(slot.node, has_reference)) {
		common = value_copy(rewrite->built, place->facts[0]->seen);
		for (uint32_t i = 1; i < place->count; i++)
			value_intersect(common, place->facts[i]->seen, "it differs between those that share it");
		if (!correct(rewrite, slot, place->facts[0]->written, common))
			return false;
		return rewrite->edits.proposed != proposed || !contains(slot.node, has_reference) ||
		       leave_alone(rewrite, slot, "it has a value of the matrix");
	}
	usual = usual_fact(place, NULL, &alike, &all);
	for (uint32_t i = place->count; i-- > 0 && !is_empty(slot.node);)
		if (has_empty ? !usual : !place->facts[i]->is_wrong || !usual)
			usual = place->facts[i];
	for (uint32_t i = 0; i < place->count; i++) {
		const struct subject_fact *fact = place->facts[i];

		if (!usual || (!has_empty && !usual->is_wrong ? fact->is_wrong : !are_alike(usual, fact)))
			(void)add_subject(exceptions, place, fact);
	}
	return usual && ((!has_empty && !usual->is_wrong) || correct(rewrite, slot, usual->written, usual->seen));
}

static const struct expect_place *place_of_node(const struct file_rewrite *rewrite, const struct node *node)
{
	return observed_at(rewrite->observed, rewrite->key, start_of(node));
}

static const struct expect_place *place_of_entry(const struct file_rewrite *rewrite, struct value_slot entry)
{
	const bool is_at_value = rewrite->key == EXPECT_INFO || rewrite->key == EXPECT_OUTPUT;

	return place_of_node(rewrite, is_at_value && !is_empty(entry.node) ? entry.node : entry.key);
}

/* Would a key such as `others` cover the subjects of this entry, if that were removed? */
static bool is_exception(struct file_rewrite *rewrite, struct value_slot map, struct value_slot entry)
{
	const char *group = place_of_entry(rewrite, entry)->facts[0]->group;

	for (uint32_t i = 0; group && strcmp(group, entry.key->text) != 0 && i < map.node->count; i++) {
		const struct value_slot other = pair_slot(rewrite, map, i);
		const struct expect_place *place = place_of_entry(rewrite, other);

		if (other.key != entry.key && place && is_in_group(place->facts[0], group) &&
		    strcmp(place->facts[0]->subject, other.key->text) != 0)
			return true;
	}
	return false;
}

/* A mapping by node, client, program or resource. */
static bool correct_entries(struct file_rewrite *rewrite, struct value_slot slot)
{
	struct value_tree *exceptions = value_new(rewrite->built, VALUE_FIELDS, NULL, NULL);
	uint32_t *ends = take(&rewrite->reading, slot.node->count, sizeof *ends);
	bool *is_kept = take(&rewrite->reading, slot.node->count, sizeof *is_kept);
	struct item_edits items;

	for (uint32_t i = 0; i < slot.node->count; i++) {
		const struct value_slot entry = pair_slot(rewrite, slot, i);
		const bool is_info_list = rewrite->key == EXPECT_INFO && entry.node->kind == NODE_LIST;

		for (uint32_t k = 0; k < merged_count(entry); k++)
			(void)correct_entries(rewrite, merged_slot(entry, k, slot.label));
		for (uint32_t k = 0; is_info_list && k < entry.node->count; k++)
			(void)correct_place(rewrite, item_slot(entry, k),
					    place_of_entry(rewrite, item_slot(entry, k)), NULL);
		is_kept[i] = is_info_list || merged_count(entry) ||
			     (rewrite->key == EXPECT_REFUSED && is_empty(entry.node)) ||
			     correct_place(rewrite, entry, place_of_entry(rewrite, entry), exceptions) ||
			     is_exception(rewrite, slot, entry);
		ends[i] = exceptions->count;
	}
	note_left_out(rewrite, slot.key, slot.label, exceptions);
	items = begin_item_edits(rewrite, (size_t)slot.node->count + exceptions->count);
	for (uint32_t i = 0, next = 0; i < slot.node->count; i++) {
		keep_item(&items, is_kept[i]);
		for (; next < ends[i]; next++)
			if (value_is_shown(exceptions->items[next]))
				add_new_item(&items, exceptions->items[next]);
	}
	if (items.count && !items.kept_count && !contains(slot.node, is_needed_elsewhere))
		return false;
	end_item_edits(rewrite, slot, &items, rewrite->key == EXPECT_QUORATE);
	return true;
}

/* ---- expectations ---- */

static bool correct_key(struct file_rewrite *rewrite, struct value_slot slot)
{
	const struct expect_place *place = place_of_node(rewrite, is_empty(slot.node) ? slot.key : slot.node);
	uint32_t alike, all;

	if (is_empty(slot.node))
		return fill_key(rewrite, slot, place);
	if (slot.node->kind == NODE_MAP && rewrite->key != EXPECT_REPLY)
		return correct_entries(rewrite, slot);
	if (place && rewrite->key == EXPECT_SPLIT_BRAIN && is_wrong_anywhere(place) &&
	    !place->facts[0]->written->number)
		return leave_alone(rewrite, slot,
				   "'false' forbids a split brain: write 'true' yourself if you accept it");
	if (place && place->count > 1 && is_wrong_anywhere(place) && !has_reference(slot.node) &&
	    usual_fact(place, NULL, &alike, &all) && alike < all) /* quorate: true */
		return fill_key(rewrite, slot, place);
	return correct_place(rewrite, slot, place, NULL);
}

static bool fill_expect(struct file_rewrite *rewrite, struct value_slot slot)
{
	struct value_tree *keys = value_new(rewrite->built, VALUE_FIELDS, NULL, NULL);

	for (rewrite->key = 0; rewrite->key < EXPECT_KEY_COUNT; rewrite->key++)
		if (place_of_node(rewrite, slot.key))
			(void)add_entry_value(keys, expect_key_name(rewrite->key),
					      whole_value(rewrite, place_of_node(rewrite, slot.key)));
	return !keys->count || fill(rewrite, slot, keys, true);
}

static bool correct_expect(struct file_rewrite *rewrite, struct value_slot slot)
{
	struct item_edits items = begin_item_edits(rewrite, slot.node->count);
	uint32_t limit_count = 0;

	slot.label = "";
	if (is_empty(slot.node))
		return fill_expect(rewrite, slot);
	for (uint32_t i = 0; slot.node->kind == NODE_MAP && i < slot.node->count; i++) {
		const struct value_slot pair = pair_slot(rewrite, slot, i);
		const char *name = canonical_key(&words_expect, pair.key->text);

		for (uint32_t k = 0; k < merged_count(pair); k++)
			(void)correct_expect(rewrite, merged_slot(pair, k, ""));
		rewrite->key = expect_key_named(name);
		keep_item(&items, !expect_key_is_updated(rewrite->key) || correct_key(rewrite, pair));
		limit_count += strcmp(name, "within") == 0;
	}
	if (items.kept_count > limit_count)
		end_item_edits(rewrite, slot, &items, false);
	return items.kept_count > limit_count || !items.count || slot.node->anchor;
}

/* Any mapping may be a step: the places of what was observed tell. */
static void correct_steps(struct file_rewrite *rewrite, struct value_slot slot)
{
	struct item_edits items = begin_item_edits(rewrite, slot.node->count);
	bool has_verb = false;

	for (uint32_t i = 0; i < slot.node->count; i++) {
		const struct value_slot inner =
			slot.node->kind == NODE_MAP ? pair_slot(rewrite, slot, i) : item_slot(slot, i);
		const char *name = slot.node->kind == NODE_MAP ? canonical_key(&words_step, inner.key->text) : "";
		const bool is_expect = strcmp(name, "expect") == 0;

		if (!is_expect && inner.node->count && strcmp(name, "matrix") != 0)
			correct_steps(rewrite, inner);
		has_verb =
			has_verb || (!is_expect && (verb_by_name(name) != VERB_COUNT || strcmp(name, "repeat") == 0));
		keep_item(&items, !is_expect || correct_expect(rewrite, inner));
	}
	if (has_verb)
		end_item_edits(rewrite, slot, &items, false);
}

static void rewrite_documents(void *ctx)
{
	struct file_rewrite *rewrite = ctx;
	const struct fmt_source *source = source_read(&rewrite->reading, rewrite->text, strlen(rewrite->text));
	size_t size;

	rewrite->edits = (struct source_edits){.reading = &rewrite->reading, .source = source};
	for (uint32_t i = 0, run = 0; i < source->document_count; i++) {
		const struct node *root = source->documents[i].root;
		const uint32_t first = run;

		while (run < rewrite->run_count && rewrite->runs[run]->at.line == start_of(root).line)
			run++;
		if (run == first)
			continue;
		rewrite->is_json = root->flow && root->items[0]->style == SCALAR_DOUBLE;
		correct_steps(rewrite, (struct value_slot){root, root, false, ""});
	}
	rewrite->result = edits_apply(&rewrite->edits, &size);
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
		.built = value_new(NULL, VALUE_LIST, NULL, NULL),
		.notes = notes,
	};

	if (attempt(&rewrite.reading, rewrite_documents, &rewrite)) {
		result = text_format("%.*s%s", (int)mark, text, rewrite.result);
	} else {
		put_printable_first(notes, message);
		(void)fputc('\n', notes);
	}
	edits_free(&rewrite.edits);
	value_free(rewrite.built);
	texts_free(&rewrite.noted);
	arena_free(rewrite.reading.arena.blocks);
	return result;
}
