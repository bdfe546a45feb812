#include "sim/scenario/line_text.h"

#include <string.h>

#include "sim/scenario/read/reader.h"

const char *read_line_text(struct reader *reader, const struct tree *tree, const char *key)
{
	const char *expression, *error;
	struct fields fields;
	size_t offset;

	if (tree->kind != TREE_MAP || !tree_get(tree, "regex"))
		return read_one_line(reader, tree, key);
	fields_read(reader, &words_regex, tree, &fields);
	tree = field(&fields, "regex")->tree;
	expression = read_one_line(reader, tree, "regex");
	if (!*expression)
		mistake(&reader->reading, tree->at, "regex: the expression is empty: for an empty line, write '^$'");
	error = regex_check(expression, &offset);
	if (error)
		mistake(&reader->reading, tree->at, "regex: at byte %zu: %s", offset + 1, error);
	return take_format(&reader->reading, "%c%s", LINE_REGEX_MARK, expression);
}

void write_line_text(struct yaml *yaml, const char *key, const char *text)
{
	if (!line_text_regex(text)) {
		yaml_text(yaml, key, text);
		return;
	}
	yaml_open(yaml, key, '{');
	yaml_text(yaml, "regex", line_text_regex(text));
	yaml_close(yaml, '}');
}

void dump_line_text(struct json *json, const char *key, const char *text)
{
	if (!text || !line_text_regex(text)) {
		json_text(json, key, text);
		return;
	}
	json_open(json, key, '{');
	json_text(json, "regex", line_text_regex(text));
	json_close(json, '}');
}

/* NULL: the line does not begin with the text. */
static const char *skip_substring(const char *line, const char *text)
{
	for (; *text; text++, line++) {
		if (*text == ' ' && (*line == ' ' || *line == '\t')) {
			line += strspn(line, " \t") - 1;
			text += strspn(text, " ") - 1;
		} else if (*text != *line) {
			return NULL;
		}
	}
	return line;
}

bool line_find(const char *line, const char *text, struct text_span *match)
{
	const char *start = line, *end;

	if (line_text_regex(text))
		return regex_find(line_text_regex(text), line, match);
	while (!(end = skip_substring(start, text)) && *start)
		start += *start == ' ' || *start == '\t' ? strspn(start, " \t") : 1;
	if (end && match)
		*match = (struct text_span){(size_t)(start - line), (size_t)(end - line)};
	return end != NULL;
}

bool line_contains(const char *line, const char *text)
{
	return line_find(line, text, NULL);
}

const char *line_after(const char *line, const char *text)
{
	struct text_span match;

	return line_find(line, text, &match) ? line + match.end : NULL;
}

const char *line_between(const char *line, const char *text, const char *until, size_t *length)
{
	const char *rest = line_after(line, text);
	const size_t blanks = rest ? strspn(rest, " \t\r") : 0;
	struct text_span end;

	if (!rest)
		return NULL;
	if (until && line_find(rest, until, &end) && end.start < blanks && end.end > blanks)
		*length = 0; /* as in "leader: at 12:00" */
	else
		*length = until && line_find(rest + blanks, until, &end) ? end.start : strlen(rest + blanks);
	return rest + blanks;
}

size_t line_text_length(const char *line, const char *text)
{
	struct text_span match;

	return line_text_regex(text) && line_find(line, text, &match) ? match.end - match.start : strlen(text);
}

const char *line_longest_text(const char *line, struct text_list list)
{
	const char *longest = NULL;

	for (uint32_t i = 0; i < list.count; i++)
		if (line_contains(line, list.texts[i]) &&
		    (!longest || line_text_length(line, list.texts[i]) > line_text_length(line, longest)))
			longest = list.texts[i];
	return longest;
}

static bool is_word_byte(char byte)
{
	return ((byte | 32) >= 'a' && (byte | 32) <= 'z') || (byte >= '0' && byte <= '9') || byte == '_';
}

static bool splits_word(const char *line, size_t at)
{
	return at && is_word_byte(line[at - 1]) && is_word_byte(line[at]);
}

bool line_has_only_inside_word(const char *line, const char *text, struct text_span *word)
{
	struct text_span match;

	if (!*text || line_text_regex(text) || !line_find(line, text, word))
		return false;
	for (size_t from = 0; line_find(line + from, text, &match); from += match.end)
		if (!splits_word(line, from + match.start) && !splits_word(line, from + match.end))
			return false;
	while (splits_word(line, word->start))
		word->start--;
	while (splits_word(line, word->end))
		word->end++;
	return true;
}
