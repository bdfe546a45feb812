/* The value of an expectation as a tree, which is printed as YAML or JSON, and which `run --update` compares. */
#ifndef SIM_SCENARIO_VALUE_TREE_H
#define SIM_SCENARIO_VALUE_TREE_H

#include <stdint.h>
#include <stdio.h>

#include "sim/base/arena.h"

enum value_kind {
	VALUE_WORD,
	VALUE_TEXT,   /* a word that may need quotes */
	VALUE_LINE,   /* a substring or a regex: see line_text.h */
	VALUE_FIELDS, /* a mapping, of which a file has some keys */
	VALUE_SET,    /* a list or a mapping, in any order */
	VALUE_LIST,   /* a callback is an item with a key and fields */
	VALUE_SOME,   /* a list of which any subsequence is true */
};

struct value_tree {
	enum value_kind kind;
	uint32_t nodeid;     /* of the node that the key is about; 0: none */
	const char *key;     /* NULL: none */
	const char *text;    /* of a word or text; otherwise "" */
	uint64_t number;     /* another spelling of the value, if has_number */
	const char *unknown; /* why it must not be printed; static; NULL: it may */
	bool has_number;
	bool is_mapping;
	bool has_text_key;   /* its key is a name that the user has chosen, and not a node's */
	bool is_alternative; /* to another field, so it is not printed with it */
	bool prefers_block;
	uint32_t count;
	struct value_tree **items;
	struct arena *arena;
};

/* Zeroed memory, never NULL. */
void *value_memory(struct arena *arena, size_t count, size_t size);
__attribute__((format(printf, 2, 3))) const char *value_format(struct arena *arena, const char *format, ...);

struct value_tree *value_new(struct arena *arena, enum value_kind kind);
/* `text` and `name` must outlive the value. Without a name, it is spelled in digits. */
struct value_tree *value_word(struct arena *arena, enum value_kind kind, const char *text);
struct value_tree *value_number(struct arena *arena, uint64_t number, const char *name);
/* Of a node or a group. */
struct value_tree *value_name(struct arena *arena, const char *name);
struct value_tree *value_truth(struct arena *arena, bool truth);
struct value_tree *value_copy(struct arena *arena, const struct value_tree *value);
/* Appends `item`, gives it this key, and returns it. */
struct value_tree *value_put(struct value_tree *parent, const char *key, struct value_tree *item);

struct value_style {
	bool is_json;
	bool is_verbose;  /* {quorum: {}} instead of quorum, and "app@1" in quotes */
	bool has_numbers; /* instead of names */
};

/* Has it only the characters of a node, a range or "app@3"? */
bool is_plain_key(const char *text);
/* Would value_print() write anything that can be checked? */
bool value_is_shown(const struct value_tree *value);
/* In flow style, without its key. */
void value_print(FILE *to, const struct value_tree *value, struct value_style style);
void value_print_key(FILE *to, const struct value_tree *item, struct value_style style);
/* Both, as an item of a list or a mapping. */
void value_print_item(FILE *to, const struct value_tree *item, bool in_list, struct value_style style);

#endif
