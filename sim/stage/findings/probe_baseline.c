#include "sim/stage/findings/probe_baseline.h"

#include <fnmatch.h>
#include <stdcountof.h>

#include "sim/base/ensure.h"
#include "sim/base/printable.h"
#include "sim/base/text.h"
#include "sim/judge/rules.h"
#include "sim/stage/findings/finding_ids.h"

#define BASELINE_HEADER "# votesim baseline "
#define BASELINE_FORMAT "2"
#define NOT_A_BASELINE "this is not a baseline: expected the line '" BASELINE_HEADER BASELINE_FORMAT "'"
#define BLANKS " \t\r"

/* ---- entries ---- */

/* A place without situations is a function. */
static const char *key_of_verdict(const struct verdict *verdict, char key[FINDING_ID_BYTES])
{
	memcpy(key, verdict->id, FINDING_ID_BYTES);
	if (verdict->situations)
		key[strcspn(key, ":")] = '\0';
	return key;
}

struct baseline_entry *baseline_add(struct probe_baseline *baseline, const char *scenario, const char *key,
				    const char *id)
{
	baseline->entries = doubled(baseline->entries, baseline->count, sizeof *baseline->entries);
	baseline->entries[baseline->count] =
		(struct baseline_entry){.scenario = text_copy(scenario), .key = text_copy(key), .id = text_copy(id)};
	return &baseline->entries[baseline->count++];
}

void baseline_add_run(struct probe_baseline *baseline, const struct run_result *result)
{
	const uint32_t before = baseline->count;
	char key[FINDING_ID_BYTES];

	for (uint32_t i = 0; i < result->verdict_count; i++)
		if (*result->verdicts[i].id)
			(void)baseline_add(baseline, result->scenario->name,
					   key_of_verdict(&result->verdicts[i], key), result->verdicts[i].id);
	if (baseline->count == before)
		(void)baseline_add(baseline, result->scenario->name, BASELINE_PASSES, "");
}

static int by_scenario_and_key(const struct baseline_entry *one, const struct baseline_entry *other)
{
	const int order = strcmp(one->scenario, other->scenario);

	return order ? order : strcmp(one->key, other->key);
}

static int by_entry_text(const void *left, const void *right)
{
	const struct baseline_entry *one = left, *other = right;
	const int order = by_scenario_and_key(one, other);

	return order ? order : strcmp(one->id, other->id);
}

void baseline_sort(struct probe_baseline *baseline)
{
	if (baseline->count)
		qsort(baseline->entries, baseline->count, sizeof *baseline->entries, by_entry_text);
}

bool baseline_entry_is_run(const struct baseline_entry *entry)
{
	return strcmp(entry->scenario, BASELINE_CHECKED) != 0 && strcmp(entry->scenario, BASELINE_FACT) != 0;
}

static bool has_property(const struct scenario *scenario, const char *key)
{
#define HAS_PROPERTY(name, count, ...) (strcmp(key, #name) == 0 && (count)) ||
	return SCENARIO_CHECKS(SKIP_ROW, HAS_PROPERTY) false;
}

bool baseline_rule_was_checked(const struct run_result *result, const char *id)
{
	const struct scenario *scenario = result->scenario;
	char name[FINDING_ID_BYTES];
	uint32_t rule;

	(void)snprintf(name, sizeof name, "%.*s", (int)strcspn(id, ":"), id);
	rule = check_rule_find(name);
	for (uint32_t i = 0; i < property_id_count; i++)
		if (strcmp(name, property_ids[i].id) == 0)
			return has_property(scenario, property_ids[i].key);
	if (rule == RULE_NO_RESUME) /* to exit is a fix too, after which the rule is never due */
		return scenario->quorum_need_count && scenario->quorum_needs->resumes;
	if (rule == RULE_GIVES_UP || rule == RULE_EXIT_ZERO)
		return scenario->programs->checks_exits;
	return !rule_is_listed(RULE_LIST(RULE_TWO_HOLDERS, RULE_NO_HOLDER, RULE_DISAGREE, RULE_REQUEST_HANGS,
					 RULE_REQUEST_FAILS, RULE_LOST_WRITE, RULE_APPLIED_TWICE, RULE_NO_RESTART),
			       rule) ||
	       result->exercised[rule];
}

int baseline_fact_strength(const char *name, const char *value)
{
	static const char *const facts[][2] = {/* each from its weakest value to its strongest */
					       {"served_by", "one"},      {"served_by", "all"},
					       {"has_requests", "false"}, {"has_requests", FACT_NEWEST},
					       {"has_requests", "true"},  {"keeps", "nothing"},
					       {"keeps", FACT_SNAPSHOTS}, {"keeps", "checked"},
					       {"keeps", "acknowledged"}, {"copies", "any"}};
	const unsigned long number = value[strspn(value, "0123456789")] ? 0 : strtoul(value, NULL, 10);

	if (strcmp(name, "copies") == 0 && number && number <= COPIES_MAX) /* the fewer, the stronger */
		return (int)(countof(facts) + COPIES_MAX - number);
	for (int i = 0; i < (int)countof(facts); i++)
		if (strcmp(facts[i][0], name) == 0 && strcmp(facts[i][1], value) == 0)
			return i;
	return -1;
}

bool baseline_lists(const struct probe_baseline *baseline, const char *scenario, const char *key)
{
	for (uint32_t i = 0; i < baseline->count; i++)
		if (strcmp(baseline->entries[i].scenario, scenario) == 0 &&
		    (!key || strcmp(baseline->entries[i].key, key) == 0))
			return true;
	return false;
}

bool baseline_needs_no_outage(const struct probe_baseline *baseline, const char *scenario)
{
	for (const struct baseline_entry *each = baseline->entries;
	     each && each < baseline->entries + baseline->count; each++)
		if (strcmp(each->scenario, BASELINE_FACT) == 0 && strcmp(each->key, "keeps") == 0 &&
		    strcmp(each->id, keeps_name(KEEPS_NOTHING)) == 0 && baseline->cuts_all_power(scenario))
			return true;
	return false;
}

/* A daemon that no longer starts after a reboot cannot show that it forgets, and so gets the scenarios that were left out. */
bool baseline_lacks_scenario(const struct probe_baseline *baseline, const char *scenario)
{
	return !baseline_needs_no_outage(baseline, scenario) && !baseline_lists(baseline, scenario, NULL);
}

/* Skips the parts of a scenario's name that select a caller: "-caller", "-all-callers", and a number. */
static const char *skip_caller(const char *name)
{
	while (*name == '-') {
		const size_t length = strncmp(name, "-all-callers", 12) == 0 ? 12
				      : strncmp(name, "-caller", 7) == 0     ? 7
									     : 1 + strspn(name + 1, "0123456789");

		if (length == 1 || (name[length] && name[length] != '-'))
			break;
		name += length;
	}
	return name;
}

bool baseline_are_siblings(const char *scenario, const char *other)
{
	for (;; scenario++, other++) {
		scenario = skip_caller(scenario);
		other = skip_caller(other);
		if (*scenario != *other || !*scenario)
			return *scenario == *other;
	}
}

bool baseline_lists_nearby(const struct probe_baseline *baseline, const char *scenario, const char *id)
{
	for (uint32_t i = 0; i < baseline->count; i++)
		if (strcmp(baseline->entries[i].id, id) == 0 &&
		    baseline_are_siblings(baseline->entries[i].scenario, scenario))
			return true;
	return false;
}

bool baseline_accepts(const struct probe_baseline *baseline, const char *scenario, const struct verdict *verdict)
{
	char key[FINDING_ID_BYTES];

	if (baseline->accepts_all)
		return true;
	if (!baseline_lacks_scenario(baseline, scenario))
		return baseline_lists(baseline, scenario, key_of_verdict(verdict, key)) ||
		       baseline_lists_nearby(baseline, scenario, verdict->id);
	for (uint32_t i = 0; i < baseline->count; i++)
		if (*baseline->entries[i].id && baseline_entry_is_run(&baseline->entries[i]) &&
		    finding_id_covers(baseline->entries[i].id, verdict))
			return true;
	return false;
}

void baseline_free(struct probe_baseline *baseline)
{
	for (uint32_t i = 0; i < baseline->count; i++) {
		free(baseline->entries[i].scenario);
		free(baseline->entries[i].key);
		free(baseline->entries[i].id);
		free(baseline->entries[i].above);
		free(baseline->entries[i].beside);
	}
	free(baseline->entries);
	free(baseline->first_comments);
	free(baseline->last_comments);
	*baseline = (struct probe_baseline){0};
}

/* ---- the file ---- */

static char *without_blanks(char *line)
{
	size_t length = strlen(line);

	while (length && strchr(BLANKS, line[length - 1]))
		line[--length] = '\0';
	return line + strspn(line, BLANKS);
}

/* "" at the end of the line. */
static const char *pop_entry_word(char **line)
{
	const char *word = "";

	while (*line && !*word)
		word = strsep(line, BLANKS);
	return word;
}

static const char *check_entry(const struct baseline_entry *entry, bool has_more_words)
{
	const size_t length = strlen(entry->key);
	const bool passes = strcmp(entry->key, BASELINE_PASSES) == 0;

	if (strcmp(entry->scenario, BASELINE_CHECKED) == 0)
		return length && !*entry->id ? NULL : "expected '" BASELINE_CHECKED " ID'";
	if (strcmp(entry->scenario, BASELINE_FACT) == 0)
		return !has_more_words && baseline_fact_strength(entry->key, entry->id) >= 0
			       ? NULL
			       : "expected a fact that probe derives, such as '" BASELINE_FACT " served_by all'";
	if (has_more_words || passes != !*entry->id)
		return "expected 'SCENARIO " BASELINE_PASSES "' or 'SCENARIO RULE ID'";
	if (fnmatch("probe-?*", entry->scenario, 0) != 0)
		return "expected the name of a scenario, which begins with 'probe-'";
	if (!passes && !finding_id_is_valid(entry->id))
		return "no finding can have this id: expected RULE:PLACE, as in the line 'accept' of a finding";
	if (!passes &&
	    (strncmp(entry->id, entry->key, length) != 0 || (entry->id[length] && entry->id[length] != ':')))
		return "the second word must be the rule of the id, or the whole id";
	return NULL;
}

static const char *parse_baseline_entry(struct probe_baseline *baseline, char *line, uint32_t conflict)
{
	char *words = strsep(&line, "#");
	const char *scenario = pop_entry_word(&words), *key = pop_entry_word(&words), *id = pop_entry_word(&words);
	struct baseline_entry *entry = baseline_add(baseline, scenario, key, id);

	entry->conflict = conflict;
	entry->beside = line ? text_copy(line) : NULL;
	entry->above = baseline->last_comments;
	baseline->last_comments = NULL;
	return check_entry(entry, *pop_entry_word(&words) != '\0');
}

static void append_comment_line(char **comments, const char *line)
{
	char *longer = text_format("%s%s\n", *comments ? *comments : "", line);

	free(*comments);
	*comments = longer;
}

/* NULL: the line is not the header. */
static const char *format_in_header(const char *line)
{
	if (strncmp(line, BASELINE_HEADER, strlen(BASELINE_HEADER)) != 0)
		return NULL;
	line += strlen(BASELINE_HEADER);
	return line[strspn(line, "0123456789")] ? NULL : line;
}

struct merge_conflict {
	uint32_t line;   /* of its first marker; 0: there is none */
	bool is_in_base; /* the lines of the common ancestor, which both sides have replaced */
};

/* Follows git's markers. True: the line is one, or is not part of either side. */
static bool skip_in_conflict(struct merge_conflict *conflict, const char *line, uint32_t number)
{
	const bool is_marker = *line && strchr("<|=>", *line) && strspn(line, (char[]){*line, '\0'}) >= 7;

	if (!is_marker || (*line != '<' && !conflict->line))
		return conflict->is_in_base;
	conflict->line = *line == '<' ? number : *line == '>' ? 0 : conflict->line;
	conflict->is_in_base = *line == '|';
	return true;
}

const char *baseline_parse(struct probe_baseline *baseline, char *text, size_t size, uint32_t *number)
{
	const bool is_binary = strlen(text) != size;
	const char *error = NULL;
	struct merge_conflict conflict = {0};
	bool has_header = false;

	text += utf8_mark(text, size);
	for (*number = 0; text && !error; ++*number) {
		char *line = without_blanks(strsep(&text, "\n"));
		const char *format = format_in_header(line);

		if (!text && is_binary)
			error = "expected text, not binary data";
		else if (skip_in_conflict(&conflict, line, *number + 1))
			error = baseline->accepts_all
					? NULL
					: "this is a merge conflict: run probe with --update to resolve it";
		else if (format && strcmp(format, BASELINE_FORMAT) != 0 && strcmp(format, "1") != 0)
			error = "this votesim reads only formats 1 and " BASELINE_FORMAT
				": use the version that wrote the file";
		else if (format)
			has_header = true;
		else if (*line == '#')
			append_comment_line(baseline->count ? &baseline->last_comments : &baseline->first_comments,
					    line);
		else if (*line)
			error = has_header ? parse_baseline_entry(baseline, line, conflict.line) : NOT_A_BASELINE;
	}
	baseline_sort(baseline);
	if (error || has_header)
		return error;
	*number = 1;
	return NOT_A_BASELINE;
}

static void write_comment_lines(FILE *to, const char *comments)
{
	fputs(comments ? comments : "", to);
}

/* Lines of comment keep their place in the order. A comment beside an entry is removed with that entry. */
void baseline_write(FILE *to, const struct probe_baseline *baseline, const struct probe_baseline *earlier)
{
	uint32_t next = 0;

	fputs(BASELINE_HEADER BASELINE_FORMAT "\n", to);
	write_comment_lines(to, earlier->first_comments);
	for (uint32_t i = 0; i < baseline->count; i++) {
		const struct baseline_entry *entry = &baseline->entries[i];
		const char *beside = NULL;

		if (i && by_entry_text(entry - 1, entry) == 0)
			continue;
		for (; next < earlier->count && by_entry_text(&earlier->entries[next], entry) <= 0; next++) {
			write_comment_lines(to, earlier->entries[next].above);
			if (!beside && by_entry_text(&earlier->entries[next], entry) == 0)
				beside = earlier->entries[next].beside;
		}
		fprintf(to, "%s %s%s%s%s%s\n", entry->scenario, entry->key, *entry->id ? " " : "", entry->id,
			beside ? " #" : "", beside ? beside : "");
	}
	for (; next < earlier->count; next++)
		write_comment_lines(to, earlier->entries[next].above);
	write_comment_lines(to, earlier->last_comments);
}
