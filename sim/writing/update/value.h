/* The value of an expectation as a tree, so that what a file has and what runs show can be compared and printed. */
#ifndef SIM_WRITING_UPDATE_VALUE_H
#define SIM_WRITING_UPDATE_VALUE_H

#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>

enum value_kind {
	VALUE_WORD,
	VALUE_TEXT,   /* a word that may need quotes */
	VALUE_FIELDS, /* a mapping, of which a file has some keys */
	VALUE_SET,    /* a list or a mapping, in any order */
	VALUE_LIST,   /* a callback is an item with a key and fields */
	VALUE_SOME,   /* a list of which any subsequence is true */
};

struct value_tree { /* owns its key, text and items */
	enum value_kind kind;
	char *key;  /* NULL: none */
	char *text; /* of a word or text */
	bool has_number;
	uint64_t number;     /* another spelling */
	uint32_t nodeid;     /* another spelling of the key, in a set */
	bool has_keys;       /* a set that is a mapping */
	bool is_optional;    /* a field that is written only if the file has it */
	const char *unknown; /* why it must not be written; static; NULL: it may */
	uint32_t count;
	struct value_tree **items;
};

/* All append the new value to `parent`, unless that is NULL. */
struct value_tree *value_new(struct value_tree *parent, enum value_kind kind, const char *key, const char *text);
/* name: may be NULL. */
struct value_tree *value_number(struct value_tree *parent, const char *key, uint64_t number, const char *name);
struct value_tree *value_copy(struct value_tree *parent, const struct value_tree *value);
void value_free(struct value_tree *value);
/* Frees the first `count` items. */
void value_shift(struct value_tree *value, uint32_t count);

/* The item with the key and kind of `like`, or NULL. */
struct value_tree *value_find(const struct value_tree *value, const struct value_tree *like);
/* Is all that `claim` says true of `value`? Its optional fields do not count. */
bool value_matches(const struct value_tree *claim, const struct value_tree *value);
/* Makes unknown, for the reason `why`, what `other` does not share. */
void value_intersect(struct value_tree *value, const struct value_tree *other, const char *why);
/* Makes unknown only what is unknown in `other` for this reason. */
void value_mask(struct value_tree *value, const struct value_tree *other, const char *why);

#define VALUE_UNPAIRED UINT32_MAX
/* Pairs the items of two lists in order, so that most agree. Returns an index into `list` for each item of `claims`,
 * which the caller frees. */
uint32_t *value_align(const struct value_tree *claims, const struct value_tree *list);

/* Would value_print() write anything that can be checked? */
bool value_is_shown(const struct value_tree *value);
struct value_style {
	bool is_json;
	bool has_numbers; /* instead of names */
};
void value_print_key(FILE *to, const char *key, struct value_style style);
/* In flow style, without its key. */
void value_print(FILE *to, const struct value_tree *value, struct value_style style);
/* The same with its key, as an item of a list or a mapping. */
void value_print_item(FILE *to, const struct value_tree *item, bool in_list, struct value_style style);
bool value_is_mapping(const struct value_tree *value);

#endif
