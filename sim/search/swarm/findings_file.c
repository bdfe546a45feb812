/*
 * The lines of a findings file:
 *
 * findings: the digest of the simulator's rules, or "merged" if other builds have contributed; then the totals.
 * format: its number. Files without one are described in findings_releases.h.
 * rule: the id of a rule, and how often it was exercised.
 * sometimes: the index of a condition of the scenario's `sometimes`, and in how many runs it was true.
 * fault: the id of a kind of injected fault, and how many runs had it.
 * search: the identity of the search.
 * wanted, done: a range of runs. A search is complete when each wanted run is done in one of its files.
 * error: a run that could not be executed.
 * generation: its first run, its first run that is not purely random, and its end. Only in the file with run 0.
 * finding: the name of its run, then the fields of fields_of(), with strings in hexadecimal; on a real core, then
 * the verdict's comparison.
 * sight: a discovery.
 * counters: the path of an instrumented module in hexadecimal, then its coverage counters, summed over the runs.
 * stops: the same path, then the fields of each struct code_stop. Since 2.0.0.
 * end: without it the file is truncated.
 */
#include "sim/search/swarm/findings_file.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/amount.h"
#include "sim/base/ensure.h"
#include "sim/base/xxhash.h"
#include "sim/judge/rules.h"
#include "sim/search/explore/version.h"
#include "sim/search/swarm/findings_releases.h"
#include "sim/search/swarm/inject_kinds.h"

#define FIRST_WORD "findings"
#define GENERATION "generation"
#define LAST_LINE "end"
#define MERGED "merged"
#define NO_ID "-"
#define FORMAT 3u
#define FORMAT_OF_VERSION_1 2u /* the same lines, but its runs had another default transport */
#define NUMBERS 17u
#define TEXTS 8u
#define DIGEST_SIZE sizeof version_here.rules

_Static_assert(FINDING_NOT_RECOVERED == 8 && VERDICT_EXPECTATION == 3 && WHY_UNKNOWN == 10 &&
		       FEATURE_ONE_WAY == 1 << 11 && VERDICT_IN_BUILT_IN == 2 && INJECT_FAILING_DISK == 25,
	       "findings files store these values: add new ones at the end");

enum field_type {
	FIELD_NUMBER,
	FIELD_RULE,    /* its id */
	FIELD_DEFECT,  /* its id */
	FIELD_CHECK,   /* REFERENCE_MODEL_ID, or a number that has a meaning only in the finding's origin */
	FIELD_VARIANT, /* such a number */
};

struct finding_fields { /* of a "finding" line; its runs, time and origin come between the two lists */
	struct number_field {
		uint32_t *at;
		enum field_type type;
	} numbers[NUMBERS];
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
		{{&finding->features, FIELD_NUMBER},
		 {&what->kind, FIELD_NUMBER},
		 {&what->rule, FIELD_RULE},
		 {&what->hazard, FIELD_NUMBER},
		 {&what->why, FIELD_NUMBER},
		 {&what->refusal, FIELD_NUMBER},
		 {&verdict->kind, FIELD_NUMBER},
		 {&verdict->rule, FIELD_RULE},
		 {&verdict->hazard, FIELD_NUMBER},
		 {&verdict->step, FIELD_NUMBER},
		 {&verdict->node, FIELD_NUMBER},
		 {&verdict->client, FIELD_NUMBER},
		 {&verdict->at.line, FIELD_NUMBER},
		 {&verdict->at.column, FIELD_NUMBER},
		 {&verdict->defect, FIELD_DEFECT},
		 {&verdict->check, FIELD_CHECK},
		 {&verdict->variant, FIELD_VARIANT}},
		{{verdict->expected, sizeof verdict->expected - 1},
		 {verdict->came, sizeof verdict->came - 1},
		 {verdict->why, sizeof verdict->why - 1},
		 {verdict->expected_ids, sizeof verdict->expected_ids},
		 {verdict->came_ids, sizeof verdict->came_ids},
		 {verdict->why_ids, sizeof verdict->why_ids},
		 {what->reason, sizeof what->reason - 1},
		 {what->subject, sizeof what->subject - 1}},
	};
}

static uint64_t origin_here(void)
{
	return XXH3_64bits(version_here.rules, DIGEST_SIZE);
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

static void write_field(struct number_field field, FILE *to)
{
	const uint32_t value = *field.at;

	if (field.type == FIELD_RULE)
		fprintf(to, " %s", value < check_rule_count ? check_rules[value].id : NO_ID);
	else if (field.type == FIELD_DEFECT)
		fprintf(to, " %s", value ? corosync_defects[value].id : NO_ID);
	else if (field.type == FIELD_CHECK && value == CHECK_REFERENCE_MODEL)
		fputs(" " REFERENCE_MODEL_ID, to);
	else
		fprintf(to, " %" PRIu32, value);
}

static void write_finding(struct swarm_finding finding, FILE *to)
{
	struct finding_fields fields = fields_of(&finding);
	char run[RUN_NAME_SIZE];

	run_name_text(&finding.run, run);
	fprintf(to, "finding %s", run);
	for (uint32_t i = 0; i < NUMBERS; i++)
		write_field(fields.numbers[i], to);
	fprintf(to, " %" PRIu64 " %" PRIu64 " %" PRIu64, finding.runs, finding.found.verdict.time_ns,
		finding.origin ? finding.origin : origin_here());
	for (uint32_t i = 0; i < TEXTS; i++)
		write_bytes(&fields.texts[i], to);
	if (finding.found.verdict.comparison)
		fprintf(to, " %" PRIu32, finding.found.verdict.comparison);
	fputc('\n', to);
}

static void write_ranges(const char *word, const struct run_ranges *ranges, FILE *to)
{
	for (uint32_t i = 0; i < ranges->count; i++)
		fprintf(to, "%s %" PRIu64 " %" PRIu64 "\n", word, ranges->list[i].first, ranges->list[i].end);
}

static void write_extent(const struct swarm *swarm, FILE *to)
{
	fputs("search", to);
	for (uint32_t i = 0; i < swarm->identity.count; i++)
		fprintf(to, " %" PRIu64, swarm->identity.digests[i]);
	fputc('\n', to);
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
	if (!module->stop_count)
		return;
	fputs("stops", to);
	write_bytes(&(struct bytes){module->path, strlen(module->path)}, to);
	for (const struct code_stop *stop = module_stops(module); stop < module_stops(module) + module->stop_count;
	     stop++)
		fprintf(to, " %" PRIu64 " %" PRIu64 " %" PRIu64 " %" PRIu64, stop->address, stop->function,
			stop->function_size, stop->times);
	fputc('\n', to);
}

void findings_write(const struct swarm *swarm, FILE *to)
{
	fprintf(to, FIRST_WORD " %.*s %" PRIu64 " %" PRIu64 " %" PRIu64 " %" PRIu64 "\nformat %u\n", (int)DIGEST_SIZE,
		swarm->has_other_builds ? MERGED : version_here.rules, swarm->runs, swarm->totals.events,
		swarm->totals.callbacks, swarm->totals.virtual_ns, FORMAT);
	for (uint32_t i = 0; i < check_rule_count; i++)
		if (swarm->totals.exercised[i])
			fprintf(to, "rule %s %" PRIu64 "\n", check_rules[i].id, swarm->totals.exercised[i]);
	for (uint32_t i = 0; i < SOMETIMES_MAX; i++)
		if (swarm->totals.sometimes.runs[i])
			fprintf(to, "sometimes %u %" PRIu64 "\n", i, swarm->totals.sometimes.runs[i]);
	for (uint32_t i = 0; i < INJECT_KIND_COUNT; i++)
		if (swarm->fault_runs[i])
			fprintf(to, "fault %s %" PRIu64 "\n", inject_kind_ids[i], swarm->fault_runs[i]);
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

struct findings_reader {
	struct swarm *swarm;
	const struct search_identity *wanted;
	struct findings_error error;
	/* Of the current one of the concatenated files: */
	const struct findings_release *release; /* NULL: it has a format number */
	uint64_t origin;
	bool is_open, has_format, has_identity, is_of_version_1;
	struct swarm part; /* only its runs, totals, counters and findings, until its last line */
};

static bool refuse(struct findings_reader *reader, enum findings_problem problem)
{
	reader->error.problem = problem;
	return false;
}

static bool refuse_unknown(struct findings_reader *reader, const char *what, const char *name)
{
	(void)snprintf(reader->error.unknown, sizeof reader->error.unknown, "%s %s", what, name);
	return refuse(reader, FINDINGS_NEWER);
}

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

static bool find_rule(struct findings_reader *reader, const char *id, uint32_t *rule)
{
	*rule = check_rule_find(id);
	return *rule < check_rule_count || refuse_unknown(reader, "the rule", id);
}

static bool find_defect(struct findings_reader *reader, const char *id, uint32_t *defect)
{
	*defect = corosync_defect_find(id);
	return *defect || strcmp(id, WITHDRAWN_DEFECT_ID) == 0 || refuse_unknown(reader, "the known defect", id);
}

/* Another build's number must not be taken for the one check that has a meaning in reports. */
static uint32_t opaque_check(uint64_t number)
{
	return number == CHECK_REFERENCE_MODEL ? UINT32_MAX : (uint32_t)number;
}

static bool next_field(struct findings_reader *reader, char **line, struct number_field field)
{
	const char *word = strsep(line, " ");
	uint64_t number;

	if (!word || !*word)
		return false;
	if (field.type == FIELD_RULE) {
		*field.at = UINT32_MAX;
		return strcmp(word, NO_ID) == 0 || find_rule(reader, word, field.at);
	}
	if (field.type == FIELD_DEFECT)
		return strcmp(word, NO_ID) == 0 || find_defect(reader, word, field.at);
	if (field.type == FIELD_CHECK && strcmp(word, REFERENCE_MODEL_ID) == 0) {
		*field.at = CHECK_REFERENCE_MODEL;
		return true;
	}
	if (!parse_number(word, 0, UINT32_MAX, &number))
		return false;
	*field.at = field.type == FIELD_CHECK ? opaque_check(number) : (uint32_t)number;
	return true;
}

static bool next_released_field(struct findings_reader *reader, char **line, struct number_field field)
{
	const struct findings_release *release = reader->release;
	char id[FINDINGS_ID_SIZE];
	uint64_t number;

	if (!release->has_variants && (field.type == FIELD_CHECK || field.type == FIELD_VARIANT))
		return true;
	if (!next_number(line, UINT32_MAX, &number))
		return false;
	*field.at = (uint32_t)number;
	if (field.type == FIELD_RULE && number != UINT32_MAX)
		return findings_release_id(release->rules, number, id) && find_rule(reader, id, field.at);
	if (field.type == FIELD_DEFECT && number)
		return findings_release_id(release->defects, number - 1, id) && find_defect(reader, id, field.at);
	if (field.type == FIELD_CHECK)
		*field.at = number == release->reference_model ? CHECK_REFERENCE_MODEL : opaque_check(number);
	return true;
}

/* Reports use these as indices. */
static bool is_in_range(const struct search_finding *found)
{
	const bool needs_rule = found->kind == FINDING_VIOLATION || found->kind == FINDING_HAZARD;

	return found->why < WHY_COUNT && !(needs_rule && found->rule == UINT32_MAX) &&
	       !(found->verdict.kind == VERDICT_BREACH && found->verdict.rule == UINT32_MAX);
}

static bool parse_finding(struct findings_reader *reader, char *line)
{
	struct swarm_finding finding = {.origin = reader->origin};
	struct finding_fields fields = fields_of(&finding);
	const char *run = strsep(&line, " ");
	uint64_t comparison = 0;

	if (!run || !run_name_parse(run, &finding.run))
		return false;
	finding.run.is_of_version_1 |= reader->is_of_version_1;
	for (uint32_t i = 0; i < NUMBERS; i++)
		if (!(reader->release ? next_released_field : next_field)(reader, &line, fields.numbers[i]))
			return false;
	if (!next_number(&line, UINT64_MAX, &finding.runs) ||
	    !next_number(&line, UINT64_MAX, &finding.found.verdict.time_ns) ||
	    (!reader->release && !next_number(&line, UINT64_MAX, &finding.origin)))
		return false;
	for (uint32_t i = 0; i < TEXTS; i++)
		if (!next_bytes(&line, &fields.texts[i]))
			return false;
	if (line && !next_number(&line, VERDICT_OF_REAL_CORE | VERDICT_IN_BUILT_IN, &comparison))
		return false;
	finding.found.verdict.comparison = (uint32_t)comparison;
	if (line || !is_in_range(&finding.found))
		return false;
	if (reader->release && !reader->release->has_variants)
		finding.found.verdict.variant = findings_release_variant(&finding.found);
	if (finding.origin == origin_here())
		finding.origin = 0;
	swarm_add(&reader->part, &finding);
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

/* They follow the counters of their module. */
static bool parse_stops(char *line, struct code_counters *counters)
{
	struct module_counters **module = counters->modules, **end = module + counters->module_count;
	char path[PATH_MAX] = "";
	struct code_stop stop;

	if (!module || !next_bytes(&line, &(struct bytes){path, sizeof path - 1}))
		return false;
	while (module < end && strcmp((*module)->path, path) != 0)
		module++;
	while (module < end && next_number(&line, UINT32_MAX, &stop.address) &&
	       next_number(&line, UINT32_MAX, &stop.function) &&
	       next_number(&line, UINT32_MAX, &stop.function_size) && next_number(&line, UINT64_MAX, &stop.times)) {
		module_counters_add_stop(module, stop);
		if (!line)
			return true;
	}
	return false;
}

static bool add_exercised(struct findings_reader *reader, const char *id, char **line)
{
	uint32_t rule;

	return id && find_rule(reader, id, &rule) && add_number(line, &reader->part.totals.exercised[rule]);
}

/* Without a format number, the line continues with a count for each rule of its release. */
static bool parse_totals(struct findings_reader *reader, char *line)
{
	const char *digest = strsep(&line, " ");
	struct swarm *swarm = &reader->part;
	char id[FINDINGS_ID_SIZE];

	swarm_init(swarm);
	if (!digest || !add_number(&line, &swarm->runs) || !add_number(&line, &swarm->totals.events) ||
	    !add_number(&line, &swarm->totals.callbacks) || !add_number(&line, &swarm->totals.virtual_ns))
		return false;
	reader->origin = XXH3_64bits(digest, strlen(digest));
	reader->swarm->has_other_builds |= reader->origin != origin_here();
	reader->release = line ? findings_release_find(digest) : NULL;
	reader->is_open = true;
	reader->has_format = reader->has_identity = false;
	reader->is_of_version_1 = reader->release != NULL;
	if (!line)
		return true;
	if (!reader->release)
		return refuse(reader, FINDINGS_UNRELEASED);
	for (uint32_t i = 0; findings_release_id(reader->release->rules, i, id); i++)
		if (!add_exercised(reader, id, &line))
			return false;
	return !line;
}

static bool parse_format(struct findings_reader *reader, const char *line)
{
	uint64_t format;

	if (!line || !parse_number(line, FORMAT_OF_VERSION_1, UINT64_MAX, &format))
		return false;
	reader->has_format = true;
	reader->is_of_version_1 = format == FORMAT_OF_VERSION_1;
	return format <= FORMAT || refuse_unknown(reader, "format", line);
}

static bool share_a_digest(const struct search_identity *one, const struct search_identity *other)
{
	for (uint32_t i = 0; i < one->count; i++)
		for (uint32_t k = 0; k < other->count; k++)
			if (one->digests[i] == other->digests[k])
				return true;
	return false;
}

static bool parse_identity(struct findings_reader *reader, char *line)
{
	struct swarm *swarm = reader->swarm;
	const struct search_identity *known = reader->wanted ? reader->wanted : &swarm->identity;
	struct search_identity identity = {0};

	while (line && identity.count < IDENTITY_DIGESTS_MAX)
		if (!next_number(&line, UINT64_MAX, &identity.digests[identity.count++]))
			return false;
	if (line || !identity.count)
		return false;
	if (known->count &&
	    !(swarm->has_other_builds ? share_a_digest(known, &identity) : known->digests[0] == identity.digests[0]))
		return refuse(reader, swarm->identity.count ? FINDINGS_MIXED : FINDINGS_OTHER_SEARCH);
	/* Whatever the order of the files, the merged one has the same identity. */
	if (identity.count > swarm->identity.count ||
	    (identity.count == swarm->identity.count &&
	     memcmp(identity.digests, swarm->identity.digests, sizeof identity.digests) < 0))
		swarm->identity = identity;
	reader->has_identity = true;
	return true;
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

static bool parse_sometimes(char *line, struct sometimes_tally *tally)
{
	uint64_t index;

	return next_number(&line, SOMETIMES_MAX - 1, &index) && add_number(&line, &tally->runs[index]) && !line;
}

static bool parse_fault(struct findings_reader *reader, char *line)
{
	const char *id = strsep(&line, " ");

	for (uint32_t i = 0; id && i < INJECT_KIND_COUNT; i++)
		if (inject_kind_ids[i] && strcmp(inject_kind_ids[i], id) == 0)
			return add_number(&line, &reader->part.fault_runs[i]) && !line;
	return id && refuse_unknown(reader, "the kind of fault", id);
}

/* Another build of votesim may draw another run for the same number. */
static struct run_ranges *runs_of_origin(struct swarm *swarm, uint64_t origin)
{
	for (uint32_t i = 0; i < swarm->origin_count; i++)
		if (swarm->origins[i].digest == origin)
			return &swarm->origins[i].done;
	swarm->origins = doubled(swarm->origins, swarm->origin_count, sizeof *swarm->origins);
	swarm->origins[swarm->origin_count] = (struct swarm_origin){.digest = origin};
	return &swarm->origins[swarm->origin_count++].done;
}

/* A file whose runs are all known adds only the findings that are new: a run with real programs may differ. */
static void add_part(struct swarm *swarm, struct swarm *part, uint64_t origin)
{
	struct run_ranges *known = runs_of_origin(swarm, origin);
	uint64_t first;
	const uint64_t new_runs = run_ranges_missing(&part->done, known, &first);
	const uint64_t shared = run_ranges_missing(&part->done, &(struct run_ranges){0}, &first) - new_runs;

	if (new_runs || !shared) {
		swarm_merge(swarm, part);
		code_counters_merge(&swarm->counters, &part->counters);
		swarm->shared_runs += shared;
		swarm->runs += part->runs > shared ? part->runs - shared : 0;
	}
	for (uint32_t i = 0; i < part->finding_count; i++)
		if (!swarm_look_up(swarm, &part->findings[i]))
			swarm_add(swarm, &part->findings[i]);
	for (uint32_t i = 0; i < part->done.count; i++) {
		run_ranges_add(known, part->done.list[i].first, part->done.list[i].end);
		run_ranges_add(&swarm->done, part->done.list[i].first, part->done.list[i].end);
	}
	swarm_free(part);
}

static bool parse_line(struct findings_reader *reader, char *line)
{
	const char *word = strsep(&line, " ");
	struct swarm *swarm = reader->swarm;

	if (!reader->is_open)
		return strcmp(word, FIRST_WORD) == 0 && parse_totals(reader, line);
	if (!reader->release && !reader->has_format)
		return strcmp(word, "format") == 0 && parse_format(reader, line);
	if (strcmp(word, LAST_LINE) == 0) {
		reader->is_open = false;
		add_part(swarm, &reader->part, reader->origin);
		return !line && reader->has_identity;
	}
	if (strcmp(word, "rule") == 0) {
		const char *id = strsep(&line, " ");

		return add_exercised(reader, id, &line) && !line;
	}
	if (strcmp(word, "sometimes") == 0)
		return parse_sometimes(line, &reader->part.totals.sometimes);
	if (strcmp(word, "fault") == 0)
		return parse_fault(reader, line);
	if (strcmp(word, "search") == 0)
		return parse_identity(reader, line);
	if (strcmp(word, GENERATION) == 0)
		return true; /* computed, not read */
	if (strcmp(word, "wanted") == 0)
		return parse_range(line, &swarm->wanted);
	if (strcmp(word, "done") == 0)
		return parse_range(line, &reader->part.done);
	if (strcmp(word, "error") == 0)
		return parse_error(line, swarm);
	if (strcmp(word, "sight") == 0)
		return parse_discovery(line, &swarm->discoveries);
	if (strcmp(word, "counters") == 0)
		return parse_counters(line, &reader->part.counters);
	if (strcmp(word, "stops") == 0)
		return parse_stops(line, &reader->part.counters);
	return strcmp(word, "finding") == 0 && parse_finding(reader, line);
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

struct findings_error findings_read(char *text, const struct search_identity *wanted, struct swarm *swarm)
{
	struct findings_reader reader = {.swarm = swarm, .wanted = wanted, .error.problem = FINDINGS_DAMAGED};
	bool is_valid;

	if (!swarm->totals.exercised)
		swarm_init(swarm);
	do {
		reader.error.line++;
		is_valid = parse_line(&reader, strsep(&text, "\n"));
	} while (is_valid && text && *text);
	swarm_free(&reader.part);
	discoveries_merge(&swarm->discoveries, &(struct discoveries){0});
	drop_errors_of_done_runs(swarm);
	if (is_valid && !reader.is_open)
		reader.error.problem = FINDINGS_VALID;
	return reader.error;
}
