#include "sim/stage/selection.h"

#include <errno.h>
#include <fnmatch.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/nearest_word.h"
#include "sim/base/printable.h"
#include "sim/base/text.h"
#include "sim/stage/races/outcome_names.h"

#define CANDIDATES_SHOWN 8u

const char selection_skip_reason[] = "it has a tag that --skip-tag leaves out";

/* ---- matching ---- */

/* As fnmatch(), but brackets are plain text: they are part of the names of a matrix's runs. */
static bool matches_glob(const char *pattern, const char *text)
{
	char *escaped = allocate(2 * strlen(pattern) + 1, 1), *to = escaped;
	bool matches;

	for (; *pattern; pattern++) {
		if (*pattern == '[' || *pattern == '\\')
			*to++ = '\\';
		*to++ = *pattern;
	}
	matches = fnmatch(escaped, text, 0) == 0;
	free(escaped);
	return matches;
}

static char *full_name(const struct scenario *scenario)
{
	return text_format(*scenario->variant ? "%s [%s]" : "%s%s", scenario->name, scenario->variant);
}

char *selection_name(const struct scenario *scenario)
{
	char *name = full_name(scenario), *printable = printable_copy(name);

	free(name);
	return printable;
}

static bool has_name(const struct scenario *scenario, const char *pattern, bool is_glob)
{
	char *name = full_name(scenario), *printable = printable_copy(name);
	bool matches = is_glob ? matches_glob(pattern, scenario->name) || matches_glob(pattern, name)
			       : strcmp(pattern, scenario->name) == 0 || strcmp(pattern, name) == 0 ||
					 strcmp(pattern, printable) == 0;

	free(printable);
	free(name);
	return matches;
}

/* A name that itself has a wildcard means that scenario alone. False: the pattern matches nothing. */
static bool mark_name(const struct collection *collection, const char *pattern, bool *marks)
{
	bool any = false;

	for (int is_glob = 0; is_glob <= 1 && !any; is_glob++)
		for (uint32_t i = 0; i < collection->run_count; i++)
			if (has_name(collection->runs[i], pattern, is_glob))
				any = marks[i] = true;
	return any;
}

static bool mark_tag(const struct collection *collection, const char *pattern, bool *marks)
{
	bool any = false;

	for (uint32_t i = 0; i < collection->run_count; i++)
		for (uint32_t k = 0; k < collection->runs[i]->tag_count; k++)
			if (matches_glob(pattern, collection->runs[i]->tags[k]))
				any = marks[i] = true;
	return any;
}

/* "name [seed 7]" gives "name", and "name [n=2, seed 7]" gives "name [n=2]"; NULL if there is no seed. */
static char *split_seed(const char *pattern, uint64_t *seed)
{
	const char *number = strrchr(pattern, ' ');
	const size_t word = strlen(SEED_VARIANT);
	size_t length;
	char *end;

	if (!number || (size_t)(++number - pattern) < word + 2 || *number < '0' || *number > '9' ||
	    strncmp(number - word, SEED_VARIANT, word) != 0)
		return NULL;
	errno = 0;
	*seed = strtoull(number, &end, 10);
	length = (size_t)(number - pattern) - word - 2;
	if (errno || strcmp(end, "]") != 0 ||
	    (strncmp(pattern + length, " [", 2) != 0 && strncmp(pattern + length, ", ", 2) != 0))
		return NULL;
	return text_format("%.*s%s", (int)length, pattern, pattern[length] == ',' ? "]" : "");
}

static bool mark_seeded_name(struct collection *collection, const char *pattern, bool *marks)
{
	uint64_t seed = 0;
	char *name = split_seed(pattern, &seed);
	bool *matched = allocate(collection->run_count, sizeof *matched);
	const bool any = name && mark_name(collection, name, matched);

	for (uint32_t i = 0; i < collection->run_count; i++) {
		if (!matched[i])
			continue;
		marks[i] = true;
		collection->named_seeds = doubled(collection->named_seeds, collection->named_seed_count,
						  sizeof *collection->named_seeds);
		collection->named_seeds[collection->named_seed_count++] =
			(struct named_seed){.scenario = collection->runs[i], .seed = seed};
	}
	free(matched);
	free(name);
	return any;
}

/* ---- errors ---- */

struct candidates {
	char **words; /* owned, and distinct */
	uint32_t count;
};

static bool is_candidate(const struct candidates *candidates, const char *word)
{
	for (uint32_t i = 0; i < candidates->count; i++)
		if (strcmp(candidates->words[i], word) == 0)
			return true;
	return false;
}

static void add_candidate(struct candidates *candidates, const char *word)
{
	if (is_candidate(candidates, word))
		return;
	candidates->words = doubled(candidates->words, candidates->count, sizeof *candidates->words);
	candidates->words[candidates->count++] = text_copy(word);
}

static void free_candidates(struct candidates *candidates)
{
	for (uint32_t i = 0; i < candidates->count; i++)
		free(candidates->words[i]);
	free(candidates->words);
}

/* The runs of the scenario, if only the variant in `pattern` is wrong; otherwise all scenarios. */
static struct candidates name_candidates(const struct collection *collection, const char *pattern)
{
	struct candidates names = {0};

	for (uint32_t i = 0; i < collection->run_count; i++) {
		const struct scenario *run = collection->runs[i];
		const size_t length = strlen(run->name);

		if (strncmp(pattern, run->name, length) == 0 && strncmp(pattern + length, " [", 2) == 0) {
			char *name = full_name(run);

			add_candidate(&names, name);
			free(name);
		}
	}
	if (names.count)
		return names;
	for (uint32_t i = 0; i < collection->run_count; i++)
		add_candidate(&names, collection->runs[i]->name);
	return names;
}

/* marks: the runs to consider; NULL: all. */
static struct candidates tag_candidates(const struct collection *collection, const bool *marks)
{
	struct candidates tags = {0};

	for (uint32_t i = 0; i < collection->run_count; i++)
		for (uint32_t k = 0; (!marks || marks[i]) && k < collection->runs[i]->tag_count; k++)
			add_candidate(&tags, collection->runs[i]->tags[k]);
	return tags;
}

/* The nearest candidate, or else the first few of them; the caller frees it. */
static char *suggestion(const struct candidates *candidates, const char *pattern, const char *plural)
{
	const char *const *words = (const char *const *)candidates->words;
	const char *nearest = pattern ? nearest_word(pattern, words, candidates->count) : NULL;
	const uint32_t shown = candidates->count < CANDIDATES_SHOWN ? candidates->count : CANDIDATES_SHOWN;
	char *list = shown ? joined_words(words, shown, "', '", "', '") : NULL, *text;

	if (nearest)
		text = text_format("did you mean '%s'?", nearest);
	else if (!list)
		text = text_format("they have no %s", plural);
	else if (shown < candidates->count)
		text = text_format("their %s are '%s' and %u more", plural, list, candidates->count - shown);
	else
		text = text_format("their %s are '%s'", plural, list);
	free(list);
	return text;
}

static void report_no_match(struct collection *collection, const char *path, const char *pattern, bool is_tag)
{
	struct candidates names = name_candidates(collection, pattern), tags = tag_candidates(collection, NULL);
	char *hint;

	if (is_candidate(is_tag ? &names : &tags, pattern))
		hint = text_copy(is_tag ? "it is a scenario's name, which --only selects"
					: "it is a tag, which votesim run --tag selects");
	else
		hint = is_tag ? suggestion(&tags, pattern, "tags") : suggestion(&names, pattern, "names");
	fputs("votesim: ", stderr);
	collection_error(collection, path, "no scenario %s '%s' in the given files: %s", is_tag ? "tagged" : "named",
			 pattern, hint);
	free(hint);
	free_candidates(&tags);
	free_candidates(&names);
}

static void report_disjoint(struct collection *collection, const char *path, const bool *named)
{
	struct candidates tags = tag_candidates(collection, named);
	char *hint = suggestion(&tags, NULL, "tags");

	fputs("votesim: ", stderr);
	collection_error(collection, path, "none of the runs that --only selects has a tag that --tag selects: %s",
			 hint);
	free(hint);
	free_candidates(&tags);
}

/* ---- selecting ---- */

static void select_outcome(struct collection *collection, const bool *marks, const char *outcome)
{
	for (uint32_t i = 0; i < collection->run_count; i++)
		if (marks[i]) /* The collection owns the scenario. */
			outcome_select((struct scenario *)(uintptr_t)collection->runs[i], outcome,
				       &collection->outcomes);
}

static void mark_names(const struct selection *selection, struct collection *collection, const char *path,
		       bool *marks)
{
	const bool all_read = collection->mistakes == 0;
	bool *unseeded = allocate(collection->run_count, sizeof *unseeded);
	const char *outcome = NULL;

	for (uint32_t i = 0; i < selection->name_count; i++) {
		const char *name = outcome_split(selection->names[i], &collection->outcomes, &outcome);

		if (outcome && (selection->name_count > 1 || selection->keeps_variants)) {
			fputs("votesim: ", stderr);
			collection_error(collection, path,
					 "'%s' selects one outcome of a race: use it without --update and without "
					 "another --only",
					 selection->names[i]);
			outcome = NULL;
		} else if (!mark_name(collection, name, unseeded) &&
			   !(selection->accepts_seeds && mark_seeded_name(collection, name, marks)) && all_read)
			report_no_match(collection, path, name, false);
	}
	for (uint32_t i = 0; i < collection->run_count; i++) {
		marks[i] = marks[i] || unseeded[i] || !selection->name_count;
		for (uint32_t k = 0; unseeded[i] && k < collection->named_seed_count; k++)
			if (collection->named_seeds[k].scenario == collection->runs[i])
				collection->named_seeds[k].is_additional = true;
	}
	if (outcome)
		select_outcome(collection, marks, outcome);
	free(unseeded);
}

static bool are_variants(const struct scenario *one, const struct scenario *other)
{
	return one->path == other->path && one->at.line == other->at.line;
}

static void mark_variants(const struct collection *collection, bool *marks)
{
	for (uint32_t i = 1; i < collection->run_count; i++)
		marks[i] = marks[i] || (marks[i - 1] && are_variants(collection->runs[i - 1], collection->runs[i]));
	for (uint32_t i = collection->run_count; i-- > 1;)
		marks[i - 1] =
			marks[i - 1] || (marks[i] && are_variants(collection->runs[i - 1], collection->runs[i]));
}

/* A tag that nothing has is no error: the same job may run on directories with and without it. */
static void skip_tagged(const struct selection *selection, struct collection *collection)
{
	bool *tagged = allocate(collection->run_count, sizeof *tagged);
	uint32_t kept = 0;

	for (uint32_t i = 0; i < selection->skipped_tag_count; i++)
		(void)mark_tag(collection, selection->skipped_tags[i], tagged);
	for (uint32_t i = 0; i < collection->run_count; i++)
		if (tagged[i])
			collection_skip(collection, collection->runs[i], selection_skip_reason);
		else
			collection->runs[kept++] = collection->runs[i];
	collection->run_count = kept;
	free(tagged);
}

void selection_apply(const struct selection *selection, struct collection *collection, const char *path)
{
	const bool all_read = collection->mistakes == 0;
	bool *named = allocate(collection->run_count, sizeof *named);
	bool *tagged = allocate(collection->run_count, sizeof *tagged);
	uint32_t kept = 0;

	mark_names(selection, collection, path, named);
	for (uint32_t i = 0; i < selection->tag_count; i++)
		if (!mark_tag(collection, selection->tags[i], tagged) && all_read)
			report_no_match(collection, path, selection->tags[i], true);
	for (uint32_t i = 0; i < collection->run_count; i++)
		tagged[i] = named[i] && (tagged[i] || !selection->tag_count);
	if (selection->keeps_variants)
		mark_variants(collection, tagged);
	for (uint32_t i = 0; i < collection->run_count; i++)
		if (tagged[i])
			collection->runs[kept++] = collection->runs[i];
	if (!kept && collection->run_count && !collection->mistakes)
		report_disjoint(collection, path, named);
	collection->run_count = kept;
	skip_tagged(selection, collection);
	collection->bad_selection = all_read && collection->mistakes;
	free(tagged);
	free(named);
}
