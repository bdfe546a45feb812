/*
 * Changes to the text of a scenario file that keep its other bytes, and all comments.
 *
 * Each use of a node, by an alias or directly, proposes its own edits. An edit is made only if all uses propose it.
 */
#ifndef SIM_WRITING_UPDATE_SOURCE_EDITS_H
#define SIM_WRITING_UPDATE_SOURCE_EDITS_H

#include "sim/base/text_set.h"
#include "sim/scenario/write/value_tree.h"
#include "sim/writing/fmt/source.h"

struct source_edit {
	const struct node *node;
	uint32_t from, to, number, votes;
	const char *text;
};

struct source_edits { /* the reading has the texts; the caller frees `known` and `list` */
	struct reading *reading;
	const struct fmt_source *source;
	uint32_t proposed; /* so far, also by several uses */
	struct texts known;
	struct source_edit *list; /* by number in `known` */
};

/* Replaces a value or fills in an empty one. Below `key`, which may be NULL, a long value becomes a block. */
void edit_value(struct source_edits *edits, const struct node *node, const struct value_tree *value,
		struct value_style style, const struct node *key);

/* In the memory of the reading. */
const char *item_text(struct source_edits *edits, const struct value_tree *item);

struct item_edit {
	bool is_removed;
	struct value_tree *before; /* its items are inserted */
};
/* One for each item or pair of the node, and one for its end. They change nothing yet. */
struct item_edit *new_item_edits(struct source_edits *edits, const struct node *node);
void edit_items(struct source_edits *edits, const struct node *node, const struct item_edit *items,
		struct value_style style);

static inline bool edit_is_agreed(const struct source_edit *edit)
{
	return edit->votes >= edit->node->uses;
}
/* The new text, in the reading's memory. Sorts the list. */
const char *edits_apply(struct source_edits *edits);

#endif
