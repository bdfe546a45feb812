#include "sim/scenario/write/value_tree.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdarg.h>

#include "sim/base/amount.h"
#include "sim/base/ensure.h"
#include "sim/base/json_text.h"
#include "sim/base/yaml_text.h"
#include "sim/scenario/line_text.h"

void *value_memory(struct arena *arena, size_t count, size_t size)
{
	void *memory = arena_alloc(arena, count, size);

	if (!memory)
		memory_out();
	return memory;
}

const char *value_format(struct arena *arena, const char *format, ...)
{
	va_list arguments;
	size_t size;
	char *text;

	va_start(arguments, format);
	size = (size_t)vsnprintf(NULL, 0, format, arguments) + 1;
	va_end(arguments);
	text = value_memory(arena, size, 1);
	va_start(arguments, format);
	(void)vsnprintf(text, size, format, arguments);
	va_end(arguments);
	return text;
}

struct value_tree *value_word(struct arena *arena, enum value_kind kind, const char *text)
{
	struct value_tree *value = value_memory(arena, 1, sizeof *value);

	*value = (struct value_tree){.kind = kind, .text = text, .is_mapping = kind == VALUE_FIELDS, .arena = arena};
	return value;
}

struct value_tree *value_new(struct arena *arena, enum value_kind kind)
{
	return value_word(arena, kind, "");
}

struct value_tree *value_number(struct arena *arena, uint64_t number, const char *name)
{
	struct value_tree *value =
		value_word(arena, VALUE_WORD, name ? name : value_format(arena, "%" PRIu64, number));

	value->has_number = true;
	value->number = number;
	return value;
}

struct value_tree *value_truth(struct arena *arena, bool truth)
{
	return value_number(arena, truth, truth ? "true" : "false");
}

struct value_tree *value_put(struct value_tree *parent, const char *key, struct value_tree *item)
{
	const size_t count = parent->count, size = sizeof(struct value_tree *);

	if (!(count & (count - 1))) { /* the capacity is a power of two */
		void *items = value_memory(parent->arena, count ? 2 * count : 1, size);

		parent->items = count ? memcpy(items, (void *)parent->items, count * size) : items;
	}
	item->key = key;
	return parent->items[parent->count++] = item;
}

struct value_tree *value_copy(struct arena *arena, const struct value_tree *value)
{
	struct value_tree *copy = value_memory(arena, 1, sizeof *copy);

	*copy = *value;
	copy->arena = arena;
	copy->count = 0;
	if (arena != value->arena) {
		copy->key = value->key ? value_format(arena, "%s", value->key) : NULL;
		copy->text = value_format(arena, "%s", value->text);
	}
	for (uint32_t i = 0; i < value->count; i++) {
		struct value_tree *item = value_copy(arena, value->items[i]);

		(void)value_put(copy, item->key, item);
	}
	return copy;
}

/* ---- printing ---- */

bool value_is_shown(const struct value_tree *value)
{
	if (value->unknown)
		return false;
	for (uint32_t i = 0; value->kind == VALUE_FIELDS && i < value->count; i++)
		if (!value->items[i]->is_alternative && value_is_shown(value->items[i]))
			return true;
	return value->kind != VALUE_FIELDS && (value->kind != VALUE_SOME || value->count);
}

static void print_text(FILE *to, const char *text, bool is_plain, struct value_style style)
{
	if (style.is_json)
		json_text(&(struct json){.to = to}, NULL, text);
	else if (is_plain)
		(void)fputs(text, to);
	else
		yaml_put_text(text, to);
}

/* Would YAML read this name as a number or a boolean? */
static bool looks_like_value(const char *name)
{
	char *end;

	(void)strtod(name, &end);
	return (!*end && !isalpha((unsigned char)*name)) || amount_is_bool(name, &(bool){false});
}

struct value_tree *value_name(struct arena *arena, const char *name)
{
	return value_word(arena, looks_like_value(name) ? VALUE_TEXT : VALUE_WORD, name);
}

bool is_plain_key(const char *text)
{
	const char *at = text;

	while (isalnum((unsigned char)*at) || (*at && strchr("@._-", *at)))
		at++;
	return !*at && *text != '@' && !amount_is_null(text);
}

void value_print_key(FILE *to, const struct value_tree *item, struct value_style style)
{
	const bool is_id = !item->has_text_key && !item->key[strspn(item->key, "0123456789")];

	print_text(to, item->key,
		   is_plain_key(item->key) && (is_id || !looks_like_value(item->key)) &&
			   !(style.is_verbose && item->has_text_key),
		   style);
	(void)fputc(':', to);
}

void value_print_item(FILE *to, const struct value_tree *item, bool in_list, struct value_style style)
{
	const bool is_callback = in_list && item->key,
		   has_braces = is_callback && (style.is_json || style.is_verbose);

	if (is_callback && !style.is_verbose && !value_is_shown(item)) {
		print_text(to, item->key, true, style);
		return;
	}
	(void)fputs(has_braces ? "{" : "", to);
	if (item->key) {
		value_print_key(to, item, style);
		(void)fputc(' ', to);
	}
	value_print(to, item, style);
	(void)fputs(has_braces ? "}" : "", to);
}

static bool is_json_literal(const struct value_tree *word)
{
	return word->has_number && (!word->text[strspn(word->text, "0123456789")] ||
				    strcmp(word->text, word->number ? "true" : "false") == 0);
}

void value_print(FILE *to, const struct value_tree *value, struct value_style style)
{
	const char *separator = "";

	if (value->has_number && style.has_numbers) {
		(void)fprintf(to, "%" PRIu64, value->number);
	} else if (value->kind == VALUE_WORD && is_json_literal(value)) {
		(void)fputs(value->text, to);
	} else if (value->kind == VALUE_LINE && style.is_json) {
		dump_line_text(&(struct json){.to = to}, NULL, value->text);
	} else if (value->kind == VALUE_LINE) {
		write_line_text(&(struct yaml){.to = to}, NULL, value->text);
	} else if (value->kind == VALUE_WORD || value->kind == VALUE_TEXT) {
		print_text(to, value->text, value->kind == VALUE_WORD, style);
	} else {
		(void)fputc(value->is_mapping ? '{' : '[', to);
		for (uint32_t i = 0; i < value->count; i++) {
			if (value->is_mapping &&
			    (value->items[i]->is_alternative || !value_is_shown(value->items[i])))
				continue;
			(void)fputs(separator, to);
			value_print_item(to, value->items[i], !value->is_mapping, style);
			separator = ", ";
		}
		(void)fputc(value->is_mapping ? '}' : ']', to);
	}
}
