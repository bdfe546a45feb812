/*
 * The lines of a findings file:
 *
 * findings: the digest of the simulator's rules (other rules would give other findings), then the totals.
 * search: the identity of the search.
 * wanted, done: a range of runs. A search is complete when each wanted run is done in one of its files.
 * error: a run that could not be executed.
 * generation: its first run, its first run that is not purely random, and its end. Only in the file with run 0.
 * finding: the name of its run, numbers, then strings in hexadecimal.
 * sight: a discovery.
 * counters: the path of an instrumented module in hexadecimal, then its coverage counters, summed over the runs.
 * end: without it the file is truncated.
 */
#include "sim/search/swarm/findings_file.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/amount.h"
#include "sim/base/ensure.h"
#include "sim/judge/rules.h"
#include "sim/search/explore/version.h"

#define FIRST_WORD "findings"
#define GENERATION "generation"
#define LAST_LINE "end"
#define NUMBERS 17u
#define LONG_NUMBERS 2u
#define TEXTS 8u

struct finding_fields { /* of a "finding" line */
	uint32_t *numbers[NUMBERS];
	uint64_t *long_numbers[LONG_NUMBERS];
	struct bytes {
		void *at;
		size_t size;
	} texts[TEXTS];
};

static struct finding_fields fields_of(struct swarm_finding *finding)
{
	struct search_finding *what = &finding->found;
	struct verdict *verdict = &what->verdict;

	return (struct finding_fields){
		{&finding->features, &what->kind, &what->rule, &what->hazard, &what->why, &what->refusal,
		 &verdict->kind, &verdict->rule, &verdict->hazard, &verdict->step, &verdict->node, &verdict->client,
		 &verdict->at.line, &verdict->at.column, &verdict->defect, &verdict->check, &verdict->variant},
		{&finding->runs, &verdict->time_ns},
		{{verdict->expected, sizeof verdict->expected},
		 {verdict->came, sizeof verdict->came},
		 {verdict->why, sizeof verdict->why},
		 {verdict->expected_ids, sizeof verdict->expected_ids},
		 {verdict->came_ids, sizeof verdict->came_ids},
		 {verdict->why_ids, sizeof verdict->why_ids},
		 {what->reason, sizeof what->reason},
		 {what->subject, sizeof what->subject}},
	};
}

/* ---- writing ---- */

/* Omits trailing zeros. */
static void write_bytes(const struct bytes *bytes, FILE *to)
{
	const unsigned char *at = bytes->at;
	size_t size = bytes->size;

	while (size && !at[size - 1])
		size--;
	fputs(size ? " " : " -", to);
	for (size_t i = 0; i < size; i++)
		fprintf(to, "%02x", at[i]);
}

/* Lets a campaign know which runs depend on others. */
static void write_generations(enum learning_kind kind, FILE *to)
{
	for (struct generation next = generation_of(kind, 0); next.first < RUN_NUMBER_MAX;
	     next = generation_of(kind, next.end))
		fprintf(to, GENERATION " %" PRIu64 " %" PRIu64 " %" PRIu64 "\n", next.first, next.random_end,
			next.end);
}

static void write_finding(struct swarm_finding finding, FILE *to)
{
	struct finding_fields fields = fields_of(&finding);
	char run[RUN_NAME_SIZE];

	run_name_text(&finding.run, run);
	fprintf(to, "finding %s", run);
	for (uint32_t i = 0; i < NUMBERS && fields.numbers[i]; i++)
		fprintf(to, " %" PRIu32, *fields.numbers[i]);
	for (uint32_t i = 0; i < LONG_NUMBERS; i++)
		fprintf(to, " %" PRIu64, *fields.long_numbers[i]);
	for (uint32_t i = 0; i < TEXTS; i++)
		write_bytes(&fields.texts[i], to);
	fputc('\n', to);
}

static void write_ranges(const char *word, const struct run_ranges *ranges, FILE *to)
{
	for (uint32_t i = 0; i < ranges->count; i++)
		fprintf(to, "%s %" PRIu64 " %" PRIu64 "\n", word, ranges->list[i].first, ranges->list[i].end);
}

static void write_extent(const struct swarm *swarm, FILE *to)
{
	fprintf(to, "search %" PRIu64 "\n", swarm->identity);
	write_ranges("wanted", &swarm->wanted, to);
	write_ranges("done", &swarm->done, to);
	for (uint32_t i = 0; i < swarm->error_count; i++) {
		fprintf(to, "error %" PRIu64, swarm->errors[i].run);
		write_bytes(&(struct bytes){swarm->errors[i].reason, strlen(swarm->errors[i].reason)}, to);
		fputc('\n', to);
	}
}

static void write_counters(struct module_counters *module, FILE *to)
{
	fputs("counters", to);
	write_bytes(&(struct bytes){module->path, strlen(module->path)}, to);
	for (uint64_t i = 0; i < module->count; i++)
		fprintf(to, " %" PRIu64, module->values[i]);
	fputc('\n', to);
}

void findings_write(const struct swarm *swarm, FILE *to)
{
	fprintf(to, FIRST_WORD " %.*s %" PRIu64 " %" PRIu64 " %" PRIu64 " %" PRIu64, (int)sizeof version_here.rules,
		version_here.rules, swarm->runs, swarm->totals.events, swarm->totals.callbacks,
		swarm->totals.virtual_ns);
	for (uint32_t i = 0; i < check_rule_count; i++)
		fprintf(to, " %" PRIu64, swarm->totals.exercised[i]);
	fputc('\n', to);
	write_extent(swarm, to);
	if (swarm->generations != LEARNING_NONE)
		write_generations(swarm->generations, to);
	for (uint32_t i = 0; i < swarm->finding_count; i++)
		write_finding(swarm->findings[i], to);
	for (uint32_t i = 0; i < swarm->discoveries.count; i++)
		fprintf(to, "sight %" PRIu32 " %" PRIu32 " %" PRIu64 "\n", swarm->discoveries.list[i].signature,
			swarm->discoveries.list[i].events, swarm->discoveries.list[i].run);
	for (uint32_t i = 0; i < swarm->counters.module_count; i++)
		write_counters(swarm->counters.modules[i], to);
	fputs(LAST_LINE "\n", to);
}

/* ---- reading ---- */

static bool next_number(char **line, uint64_t max, uint64_t *number)
{
	char *word = strsep(line, " ");

	return word && parse_number(word, 0, max, number);
}

static bool add_number(char **line, uint64_t *sum)
{
	uint64_t number;

	if (!next_number(line, UINT64_MAX - *sum, &number))
		return false;
	*sum += number;
	return true;
}

static bool next_bytes(char **line, const struct bytes *bytes)
{
	static const char digits[] = "0123456789abcdef";
	const char *word = strsep(line, " "), *high, *low;
	unsigned char *at = bytes->at;

	if (!word || strlen(word) > 2 * bytes->size)
		return false;
	if (strcmp(word, "-") == 0)
		return true;
	for (; *word; word += 2) {
		high = strchr(digits, word[0]);
		low = word[1] ? strchr(digits, word[1]) : NULL;
		if (!high || !low)
			return false;
		*at++ = (unsigned char)((high - digits) << 4 | (low - digits));
	}
	return true;
}

static bool parse_finding(char *line, struct swarm *swarm)
{
	struct swarm_finding finding = {0};
	struct finding_fields fields = fields_of(&finding);
	const char *run = strsep(&line, " ");
	uint64_t number;

	if (!run || !run_name_parse(run, &finding.run))
		return false;
	for (uint32_t i = 0; i < NUMBERS && fields.numbers[i]; i++) {
		if (!next_number(&line, UINT32_MAX, &number))
			return false;
		*fields.numbers[i] = (uint32_t)number;
	}
	for (uint32_t i = 0; i < LONG_NUMBERS; i++)
		if (!next_number(&line, UINT64_MAX, fields.long_numbers[i]))
			return false;
	for (uint32_t i = 0; i < TEXTS; i++)
		if (!next_bytes(&line, &fields.texts[i]))
			return false;
	if (line || (finding.found.rule != UINT32_MAX && finding.found.rule >= check_rule_count) ||
	    finding.found.verdict.defect >= corosync_defect_count)
		return false;
	swarm_add(swarm, &finding);
	return true;
}

static bool parse_discovery(char *line, struct discoveries *discoveries)
{
	uint64_t signature, events, run;

	if (!next_number(&line, SIGNATURE_COUNT - 1, &signature) || !next_number(&line, RUN_EVENTS_MAX, &events) ||
	    !next_number(&line, RUN_NUMBER_MAX, &run) || line)
		return false;
	discoveries_add(discoveries, (struct discovery){(uint32_t)signature, (uint32_t)events, run});
	return true;
}

static bool parse_counters(char *line, struct code_counters *counters)
{
	struct module_counters *module;
	uint64_t count = 0;
	bool is_valid;

	for (const char *at = line; at && *at; at++)
		count += *at == ' ';
	module = module_counters_new("", count);
	is_valid = next_bytes(&line, &(struct bytes){module->path, sizeof module->path - 1}) && *module->path;
	for (uint64_t i = 0; is_valid && i < count; i++)
		is_valid = next_number(&line, UINT64_MAX, &module->values[i]);
	if (is_valid)
		code_counters_add(counters, module);
	free(module);
	return is_valid;
}

static bool parse_totals(char *line, struct swarm *swarm)
{
	const char *rules = strsep(&line, " ");
	struct find_totals *totals = &swarm->totals;

	if (!rules || strlen(rules) > sizeof version_here.rules ||
	    strncmp(rules, version_here.rules, sizeof version_here.rules) != 0 || !add_number(&line, &swarm->runs) ||
	    !add_number(&line, &totals->events) || !add_number(&line, &totals->callbacks) ||
	    !add_number(&line, &totals->virtual_ns))
		return false;
	for (uint32_t i = 0; i < check_rule_count; i++)
		if (!add_number(&line, &totals->exercised[i]))
			return false;
	return !line;
}

static bool parse_range(char *line, struct run_ranges *ranges)
{
	uint64_t first, end;

	if (!next_number(&line, UINT64_MAX, &first) || !next_number(&line, UINT64_MAX, &end) || line)
		return false;
	run_ranges_add(ranges, first, end);
	return true;
}

static bool parse_error(char *line, struct swarm *swarm)
{
	struct swarm_error error = {0};

	if (!next_number(&line, UINT64_MAX, &error.run) ||
	    !next_bytes(&line, &(struct bytes){error.reason, sizeof error.reason - 1}) || line)
		return false;
	swarm_add_error(swarm, &error);
	return true;
}

static bool parse_entry(const char *word, char *line, struct swarm *swarm)
{
	if (strcmp(word, GENERATION) == 0)
		return true; /* computed, not read */
	if (strcmp(word, "wanted") == 0)
		return parse_range(line, &swarm->wanted);
	if (strcmp(word, "done") == 0)
		return parse_range(line, &swarm->done);
	if (strcmp(word, "error") == 0)
		return parse_error(line, swarm);
	if (strcmp(word, "sight") == 0)
		return parse_discovery(line, &swarm->discoveries);
	if (strcmp(word, "counters") == 0)
		return parse_counters(line, &swarm->counters);
	return strcmp(word, "finding") == 0 && parse_finding(line, swarm);
}

/* A run that failed in one file may be done in another. */
static void drop_errors_of_done_runs(struct swarm *swarm)
{
	uint32_t count = 0;

	for (uint32_t i = 0; i < swarm->error_count; i++)
		if (!run_ranges_contain(&swarm->done, swarm->errors[i].run))
			swarm->errors[count++] = swarm->errors[i];
	swarm->error_count = count;
}

uint32_t findings_read(char *text, struct swarm *swarm, bool *is_mixed)
{
	bool is_open = false, is_valid = true, has_identity = false;
	uint32_t number = 0;

	memset(swarm, 0, sizeof *swarm);
	swarm->counters = CODE_COUNTERS_EMPTY;
	*is_mixed = false;
	swarm->totals.exercised = allocate(check_rule_count, sizeof(uint64_t));
	while (is_valid && text && *text) {
		char *line = strsep(&text, "\n"), *word = strsep(&line, " ");
		uint64_t identity = 0;

		number++;
		if (!is_open) {
			is_valid = is_open = strcmp(word, FIRST_WORD) == 0 && parse_totals(line, swarm);
		} else if (strcmp(word, LAST_LINE) == 0 && !line) {
			is_open = false;
		} else if (strcmp(word, "search") == 0) {
			is_valid = next_number(&line, UINT64_MAX, &identity) && !line;
			*is_mixed = is_valid && has_identity && identity != swarm->identity;
			is_valid = is_valid && !*is_mixed;
			swarm->identity = identity;
			has_identity = true;
		} else {
			is_valid = parse_entry(word, line, swarm);
		}
	}
	discoveries_merge(&swarm->discoveries, &(struct discoveries){0});
	drop_errors_of_done_runs(swarm);
	return is_valid && !is_open && number ? 0 : number ? number : 1;
}
