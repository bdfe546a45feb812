/* What to write instead of a value that is none of those expected. */
#include "sim/scenario/read/hints/advice.h"

#include <string.h>
#include <strings.h>

#include "sim/base/amount.h"
#include "sim/base/nearest_word.h"
#include "sim/scenario/vocabulary.h"

#define DIGITS "0123456789"
#define LETTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
#define NODES_SHOWN 16
#define WORDS_SHOWN 10u /* more are no help */
#define SHORT 64u       /* bytes of a value that is shown whole */

static bool is_filler(const char *text, size_t size)
{
	static const char *const words[] = {"and", "node", "nodes"};

	for (size_t i = 0; i < sizeof words / sizeof *words; i++)
		if (strlen(words[i]) == size && strncasecmp(text, words[i], size) == 0)
			return true;
	return false;
}

/* "1, 2, 3", "1 2 3" or "db1, db2 and db3" as a list; NULL: it is none. names: there can be no other text. */
static const char *as_list(struct reading *reading, const char *text, bool names)
{
	const char *of = names || strchr(text, ',') != NULL ? LETTERS DIGITS "-_." : DIGITS, *list = "";
	const bool begins_with_filler = is_filler(text, strspn(text, of));
	uint32_t ids = 0;

	while (*text) {
		size_t size = strspn(text, of), between = strspn(text + size, ", ");

		if (size == 0 || (between == 0 && text[size]))
			return NULL;
		if (!is_filler(text, size))
			list = take_format(reading, "%s%s%.*s", list, ids++ > 0 ? ", " : "", (int)size, text);
		text += size + between;
	}
	return ids > 1 || (ids == 1 && begins_with_filler) ? list : NULL;
}

/* "1-3" as a range; NULL: it is none. */
static const char *as_range(struct reading *reading, const char *text)
{
	const size_t first = strspn(text, DIGITS), between = strspn(text + first, "-.");
	const char *to = text + first + between;
	const size_t last = strspn(to, DIGITS);

	if (first == 0 || first > 4 || between == 0 || between > 3 || last == 0 || last > 4 || to[last])
		return NULL;
	return take_format(reading, "%.*s..%s", (int)first, text, to);
}

/* ---- what is said of nodes: `quorate: true`, `quorate: [1, 2]` ---- */

#define TRUTHS "a mapping of nodes to true or false"

static const char *of_all_nodes(const char *text)
{
	static const struct {
		const char *word, *meant;
	} words[] = {
		{"all", ": write {all: true}"}, {"yes", ": write {all: true}"},     {"none", ": write {all: false}"},
		{"no", ": write {all: false}"}, {"nobody", ": write {all: false}"},
	};

	for (size_t i = 0; i < sizeof words / sizeof *words; i++)
		if (strcasecmp(text, words[i].word) == 0)
			return words[i].meant;
	return "";
}

static const char *of_listed_nodes(struct reading *reading, const struct tree *tree)
{
	const char *list = "";

	for (uint32_t i = 0; i < tree->count; i++) {
		if (tree->items[i]->kind != TREE_SCALAR || tree->items[i]->size > SHORT || i == NODES_SHOWN)
			return "";
		list = take_format(reading, "%s%s%s: true", list, i ? ", " : "", tree->items[i]->text);
	}
	return take_format(reading, ": write {%s}", list);
}

/* ---- other values ----------------------------------------------------------------------------------- */

static bool ends_with(const struct tree *tree, const char *end)
{
	return tree->size > strlen(end) && strcmp(tree->text + tree->size - strlen(end), end) == 0;
}

static const char *for_text(struct reading *reading, const struct tree *tree, const char *what)
{
	const char last = tree->text[tree->size - 1];
	const char *list = NULL;

	if (strcmp(what, TRUTHS) == 0)
		return of_all_nodes(tree->text);
	if (strstr(what, "to lists of nodes") != NULL && !tree->text[strspn(tree->text, DIGITS)])
		return take_format(reading, ": list them, as in [1..%s]", tree->text);
	if (strncmp(what, "a mapping with nodes", 20) == 0 && ends_with(tree, ".conf"))
		return take_format(reading, ": write {corosync_conf: %s}", tree->text);
	if (strstr(what, "list") != NULL && strstr(what, "groups") == NULL)
		list = as_list(reading, tree->text, strstr(what, "nodes") != NULL);
	if (list == NULL && strstr(what, "list") != NULL)
		list = as_range(reading, tree->text);
	if (strcmp(what, "a node's id or name") == 0 && as_range(reading, tree->text) != NULL) /* in a list */
		return take_format(reading, ": write %s", as_range(reading, tree->text));
	if (list != NULL)
		return take_format(reading, ": write [%s]", list);
	if (last == ',' || last == ';')
		return take_format(reading, ": remove the trailing '%c'", last);
	if (strchr(tree->text, '#') != NULL)
		return ": a comment needs a space before its '#'";
	return "";
}

/* A number or a truth in quotes is a text. */
static bool needs_no_quotes(const struct tree *tree)
{
	uint64_t number;
	bool value;

	return tree->text_only &&
	       (amount_integer(tree->text, &number) != AMOUNT_NONE || amount_is_bool(tree->text, &value));
}

const char *advice_for(struct reading *reading, const struct tree *tree, const char *what)
{
	const char *variable =
		tree->kind == TREE_SCALAR && strstr(tree->text, "{{") ? strstr(tree->text, "matrix.") : NULL;

	if (variable != NULL) {
		variable += strlen("matrix.");
		return take_format(reading, ": write \"${%.*s}\"", (int)strspn(variable, LETTERS DIGITS "_-."),
				   variable);
	}
	if (tree->kind == TREE_SCALAR && tree->size > 0 && strstr(what, "list of substrings") != NULL)
		return ": put it in brackets";
	if (tree->kind == TREE_SCALAR && needs_no_quotes(tree))
		return ": remove the quotes";
	if (tree->kind == TREE_SCALAR && !tree->text_only && tree->size > 0 && tree->size < SHORT)
		return for_text(reading, tree, what);
	if (tree->kind == TREE_MAP && strncmp(what, "a list of groups", 16) == 0)
		return ": list the groups without names, or define the names under cluster.groups";
	if (tree->kind == TREE_MAP && tree->count == 1 && tree->items[1]->kind == TREE_SCALAR &&
	    tree->items[1]->size < SHORT && strncmp(what, "all, a node", 11) == 0 &&
	    strncmp(tree->items[0]->text, "node", 4) == 0)
		return take_format(reading, ": write just %s", tree->items[1]->text);
	if (tree->kind == TREE_LIST && tree->count > 0 && tree->items[0]->kind == TREE_SCALAR &&
	    strcmp(what, TRUTHS) == 0)
		return of_listed_nodes(reading, tree);
	if (tree->kind == TREE_LIST && tree->count > 0 && tree->items[0]->kind == TREE_MAP &&
	    strncmp(what, "a mapping", 9) == 0)
		return ": remove the dashes or the brackets";
	return "";
}

bool is_common_key(const char *key)
{
	const struct vocabulary *const mappings[] = {
		&words_scenario, &words_step,    &words_expect, &words_quorum, &words_cluster,
		&words_totem,    &words_network, &words_net,    &words_link,   words_call(VERB_TRACKSTART)};

	for (size_t i = 0; i < sizeof mappings / sizeof *mappings; i++)
		if (vocabulary_has(mappings[i], canonical_key(mappings[i], key)))
			return true;
	return false;
}

const char *advice_key(struct reading *reading, const char *key)
{
	const size_t size = strspn(key, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-");
	const char *rest = key + size + strspn(key + size, " "), *word = take_text(reading, key, size);

	if (size == 0 || *rest == '\0')
		return NULL;
	if (strcmp(rest, ":") == 0)
		return take_format(reading, "extra colon after '%s'", word);
	if (*rest == ':')
		return take_format(reading, "missing space after the colon of '%s'", word);
	if (*rest == '=')
		return take_format(reading, "write '%s: ' instead of '='", word);
	if (*rest == '{' || *rest == '[' || (key[size] == ' ' && is_common_key(word)))
		return take_format(reading, "missing colon after '%s'", word);
	return NULL;
}

const char *advice_choices(struct reading *reading, const char *const *words, uint32_t count)
{
	const uint32_t shown = count <= WORDS_SHOWN ? count : WORDS_SHOWN / 2 + 1;
	const char *list = take_owned(reading, joined_words(words, shown, ", ", ", "));

	if (shown < count)
		return take_format(reading, "expected one of %s and %u more: see 'votesim help KEY'", list,
				   count - shown);
	return take_format(reading, count == 1 ? "expected '%s'" : "expected one of %s", list);
}

uint32_t repair_word(struct reading *reading, struct position at, const char *what, const char *text,
		     const char *const *words, uint32_t count)
{
	const char *near = nearest_typo(text, words, count);
	const char *found = quoted(reading, text, strlen(text));
	uint32_t index = 0;

	if (near == NULL)
		mistake(reading, at, "unknown %s %s: %s", what, found, advice_choices(reading, words, count));
	mistake_repaired(reading, at, "unknown %s %s: did you mean '%s'?", what, found, near);
	while (words[index] != near)
		index++;
	return index;
}

void mistake_word(struct reading *reading, struct position at, const char *what, const char *text,
		  const char *const *words, uint32_t count)
{
	(void)repair_word(reading, at, what, text, words, count);
	mistake_follows(reading);
}
