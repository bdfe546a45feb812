#include "sim/writing/update/source_edits.h"

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/scenario/read/yaml_tree.h"
#include "sim/writing/fmt/layout.h"

/* ---- offsets ---- */

static bool is_white(char byte)
{
	return byte && strchr(" \t\r\n", byte);
}

static uint32_t line_end(const struct fmt_source *source, uint32_t at)
{
	while (at < source->size && !source_break(source->text + at, source->size - at))
		at++;
	return at;
}

/* The line break of this line, or else of the first. */
static const char *line_break(const struct source_edits *edits, uint32_t at)
{
	const struct fmt_source *source = edits->source;
	const char *end = source->text + line_end(source, line_end(source, at) < source->size ? at : 0);

	return end[0] != '\r' ? "\n" : end[1] == '\n' ? "\r\n" : "\r";
}

/* The index of the first comment that begins at this offset or later. */
static uint32_t comment_from(const struct fmt_source *source, uint32_t at)
{
	uint32_t low = 0, high = source->comment_count;

	while (low < high) {
		const uint32_t middle = low + (high - low) / 2;

		if (source->comments[middle].at.offset < at)
			low = middle + 1;
		else
			high = middle;
	}
	return low;
}

/* The end of the last token before `at`. */
static uint32_t token_end_before(const struct fmt_source *source, uint32_t at)
{
	for (uint32_t comment = comment_from(source, at);; at = source->comments[--comment].at.offset) {
		while (at > 0 && is_white(source->text[at - 1]))
			at--;
		if (!comment || line_end(source, source->comments[comment - 1].at.offset) < at)
			return at;
	}
}

static uint32_t content_end(const struct fmt_source *source, const struct node *node)
{
	if (node->kind == NODE_SCALAR || node->kind == NODE_ALIAS)
		return token_end_before(source, node->end.offset);
	if (node->flow && !node->pair)
		return node->end.offset + 1;
	return content_end(source, node->items[node_width(node) * node->count - 1]);
}

/* After its anchor and tag. */
static uint32_t content_start(const struct fmt_source *source, const struct node *node)
{
	uint32_t at = node->start.offset;

	for (int skipped = 0; skipped < (node->anchor != NULL) + (node->tag != NULL); skipped++) {
		at += (uint32_t)strcspn(source->text + at, " \t\r\n");
		while (is_white(source->text[at]) || source->text[at] == '#')
			at = source->text[at] == '#' ? line_end(source, at) : at + 1;
	}
	return at;
}

/* ---- single edits ---- */

/* The comments in the range follow the text, and the rest of the line then continues at `column`. */
static void propose(struct source_edits *edits, const struct node *node, uint32_t from, uint32_t to, const char *text,
		    uint32_t column)
{
	const struct fmt_source *source = edits->source;
	const uint32_t known = edits->known.count;
	const char *name;
	uint32_t number;

	for (uint32_t i = comment_from(source, from); i < comment_from(source, to); i++)
		text = take_format(edits->reading, "%s %s%s%*s", text, source->comments[i].text,
				   line_break(edits, from), (int)column, "");
	name = take_format(edits->reading, "%p %u %u %s", (const void *)node, from, to, text);
	number = texts_number(&edits->known, name, strlen(name));
	if (number == known) {
		edits->list = doubled(edits->list, known, sizeof *edits->list);
		edits->list[number] = (struct source_edit){node, from, to, number, 0, text};
	}
	edits->list[number].votes++;
	edits->proposed++;
}

static const char *kept_text(struct source_edits *edits, struct text_stream *stream)
{
	const char *text;

	(void)text_close(stream);
	text = take_text(edits->reading, stream->text, stream->size);
	free(stream->text);
	return text;
}

static const char *flow_text(struct source_edits *edits, const struct value_tree *value, struct value_style style)
{
	struct text_stream stream;

	value_print(text_open(&stream), value, style);
	return kept_text(edits, &stream);
}

const char *item_text(struct source_edits *edits, const struct value_tree *item)
{
	struct text_stream stream;

	value_print_item(text_open(&stream), item, true, (struct value_style){0});
	return kept_text(edits, &stream);
}

static bool needs_block(struct source_edits *edits, const struct value_tree *value, size_t column)
{
	return value->kind != VALUE_SET && value->count &&
	       (value->prefers_block ||
		column + strlen(flow_text(edits, value, (struct value_style){0})) > LAYOUT_FILL);
}

static void print_block(struct source_edits *edits, FILE *to, const struct value_tree *value, const char *eol,
			int indent)
{
	const struct value_style style = {0};

	for (uint32_t i = 0; i < value->count; i++) {
		const struct value_tree *item = value->items[i];
		const bool in_list = !value->is_mapping;

		if (!in_list && (item->is_alternative || !value_is_shown(item)))
			continue;
		(void)fprintf(to, "%s%*s%s", eol, indent, "", in_list ? "- " : "");
		if (in_list || !needs_block(edits, item, (size_t)indent + strlen(item->key) + 2)) {
			value_print_item(to, item, in_list, style);
			continue;
		}
		value_print_key(to, item, style);
		print_block(edits, to, item, eol, indent + 2);
	}
}

void edit_value(struct source_edits *edits, const struct node *node, const struct value_tree *value,
		struct value_style style, const struct node *key)
{
	const struct fmt_source *source = edits->source;
	const char *text = flow_text(edits, value, style);
	const bool is_block = key && needs_block(edits, value, node->end.column + 1);
	uint32_t end = content_end(source, node);
	struct text_stream stream;

	if (node->count && !node->flow) {
		propose(edits, node, token_end_before(source, node->items[0]->begin.offset), end,
			take_format(edits->reading, " %s", text), 0);
	} else if (node->raw) {
		propose(edits, node, content_start(source, node), end, text, (uint32_t)node->block_column + 2);
	} else if (node->flow && (node->count || !is_block)) {
		propose(edits, node, content_start(source, node), end, text, node->start.column);
	} else if (is_block) {
		if (node->flow)
			propose(edits, node, token_end_before(source, content_start(source, node)), end, "", 0);
		end = line_end(source, end);
		print_block(edits, text_open(&stream), value, line_break(edits, end), (int)key->start.column + 2);
		propose(edits, node, end, end, kept_text(edits, &stream), 0);
	} else {
		const bool has_colon = source->text[end - 1] == ':' || node->anchor || node->tag;

		propose(edits, node, end, end, take_format(edits->reading, "%s %s", has_colon ? "" : ":", text), 0);
		if (has_colon && source->text[end] == ' ' && source->text[end + 1] != '#')
			propose(edits, node, end, end + 1, "", 0);
	}
}

/* ---- the items of lists and mappings ---- */

struct item_extent {
	struct source_place start;
	uint32_t end;
	bool begins_line;
};

static struct item_extent extent_of(const struct fmt_source *source, const struct node *node, uint32_t item)
{
	const uint32_t width = node_width(node);
	const struct source_place start = node->items[(size_t)width * item]->begin;

	return (struct item_extent){start, content_end(source, node->items[width * item + width - 1]),
				    strspn(source->text + source->lines[start.line], " ") >= start.column};
}

/*
 * Removes the lines of an item of a block, except for their comments. Each goes with the line break before it, because
 * other edits append to the end of a line.
 */
static void remove_lines(struct source_edits *edits, const struct node *node, struct item_extent item)
{
	const struct fmt_source *source = edits->source;

	for (uint32_t line = item.start.line; line < source->line_count && source->lines[line] < item.end; line++) {
		const uint32_t at = source->lines[line], comment = comment_from(source, at),
			       first = at + (uint32_t)strspn(source->text + at, " ");

		if (comment == comment_from(source, line_end(source, at)))
			propose(edits, node, line_end(source, source->lines[line - 1]), line_end(source, at), "", 0);
		else if (first < source->comments[comment].at.offset)
			propose(edits, node, first, source->comments[comment].at.offset, "", 0);
	}
}

static void remove_item(struct source_edits *edits, const struct node *node, uint32_t index, bool follows_kept)
{
	const struct item_extent item = extent_of(edits->source, node, index);
	const char *last = edits->source->text + item.end - 1;
	const bool has_blank = strncmp(last, ": ,", 3) == 0 || strncmp(last, ": }", 3) == 0;

	if (!node->flow && item.begins_line)
		remove_lines(edits, node, item);
	else if (follows_kept)
		propose(edits, node, extent_of(edits->source, node, index - 1).end, item.end + has_blank, "",
			item.start.column);
	else
		propose(edits, node, item.start.offset,
			index + 1 < node->count ? extent_of(edits->source, node, index + 1).start.offset
			: node->flow            ? node->end.offset
						: item.end,
			"", item.start.column);
}

/* Inserts items after the kept item `previous`; first of all if that is node->count. */
static void add_items(struct source_edits *edits, const struct node *node, const struct value_tree *added,
		      uint32_t previous, bool is_last, struct value_style style)
{
	const struct fmt_source *source = edits->source;
	const bool is_first = previous == node->count, in_list = node->kind == NODE_LIST;
	const struct item_extent beside = node->count ? extent_of(source, node, is_first ? 0 : previous)
						      : (struct item_extent){.start = node->end};
	const char *separator = node->flow ? ", "
					   : take_format(edits->reading, "%s%*s", line_break(edits, beside.end),
							 (int)beside.start.column, "");
	uint32_t at = is_first ? beside.start.offset : beside.end;
	struct text_stream stream;
	FILE *to = text_open(&stream);

	if (!node->flow && (!is_first || beside.begins_line)) /* at the end of a line, so that its comment stays */
		at = line_end(source, is_first ? source->lines[beside.start.line - 1] : at);
	for (uint32_t i = 0; i < added->count; i++) {
		(void)fputs(i || at != beside.start.offset ? separator : "", to);
		(void)fputs(in_list && !node->flow ? "- " : "", to);
		if (!node->flow && !in_list && added->items[i]->prefers_block) {
			value_print_key(to, added->items[i], style);
			print_block(edits, to, added->items[i], line_break(edits, beside.end),
				    (int)beside.start.column + 2);
		} else {
			value_print_item(to, added->items[i], in_list, style);
		}
	}
	(void)fputs(at == beside.start.offset && !is_last ? separator : "", to);
	propose(edits, node, at, at, kept_text(edits, &stream), 0);
}

struct item_edit *new_item_edits(struct source_edits *edits, const struct node *node)
{
	struct item_edit *items = take(edits->reading, (size_t)node->count + 1, sizeof *items);

	for (uint32_t i = 0; i <= node->count; i++)
		items[i].before = value_new(&edits->reading->arena, VALUE_FIELDS);
	return items;
}

void edit_items(struct source_edits *edits, const struct node *node, const struct item_edit *items,
		struct value_style style)
{
	struct value_tree *added = value_new(&edits->reading->arena, VALUE_LIST); /* since the last kept item */
	uint32_t previous = node->count;

	for (uint32_t i = 0; !node->pair && i <= node->count; i++) {
		for (uint32_t k = 0; k < items[i].before->count; k++) {
			struct value_tree *item = items[i].before->items[k];

			if (node->kind == NODE_LIST || value_is_shown(item))
				(void)value_put(added, item->key, item);
		}
		if (items[i].is_removed) {
			remove_item(edits, node, i, previous < node->count);
			continue;
		}
		if (added->count) {
			add_items(edits, node, added, previous, i == node->count, style);
		} else if (i == node->count && previous == node->count && !node->flow) { /* a block cannot be empty */
			const uint32_t at = token_end_before(edits->source, node->items[0]->begin.offset);

			propose(edits, node, at, at, node->kind == NODE_LIST ? " []" : " {}", 0);
		}
		added = added->count ? value_new(added->arena, VALUE_LIST) : added;
		previous = i;
	}
}

/* ---- the result ---- */

static int compare_edits(const void *one, const void *other)
{
	const struct source_edit *x = one, *y = other;

	if (x->from != y->from)
		return x->from < y->from ? -1 : 1;
	if (x->to != y->to)
		return x->to < y->to ? -1 : 1;
	return (x->number > y->number) - (x->number < y->number);
}

const char *edits_apply(struct source_edits *edits)
{
	const struct fmt_source *source = edits->source;
	struct text text = {.reading = edits->reading};
	uint32_t done = 0;

	if (edits->known.count)
		qsort(edits->list, edits->known.count, sizeof *edits->list, compare_edits);
	for (uint32_t i = 0; i < edits->known.count; i++) {
		const struct source_edit *edit = &edits->list[i];

		if (!edit_is_agreed(edit))
			continue;
		if (edit->from > done)
			text_put(&text, source->text + done, edit->from - done);
		text_word(&text, edit->text);
		done = edit->to > done ? edit->to : done;
	}
	text_put(&text, source->text + done, source->size - done);
	return tree_show_references(edits->reading, text.bytes, text.size, NULL);
}
