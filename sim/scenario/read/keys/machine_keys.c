#include "sim/scenario/read/keys/machine_keys.h"

#include <fnmatch.h>
#include <inttypes.h>
#include <stdlib.h>

#include "sim/base/amount.h"
#include "sim/scenario/read/reader.h"

#define VALUE_SIZE (DURATION_TEXT + 1)
#define FAULT_KEYS_MAX 3
#define PPM_PER_PERCENT 10000u
#define MEBIBYTE (1ull << 20)
#define GIBIBYTE (1ull << 30)
#define MEMORY_MIN_BYTES (16 * MEBIBYTE)
#define MEMORY_MAX_BYTES (1024 * GIBIBYTE)
/* These leave room for jumps of a clock, which counts nanoseconds since 1970 in 63 bits. */
#define YEAR_MIN 1980u
#define YEAR_MAX 2199u

/* ---- parsing ---- */

static uint32_t read_one_of(struct reader *reader, const struct tree *tree, const char *key, const char *what,
			    const char *const *names, uint32_t count)
{
	const char *text = read_text(reader, tree, key);

	for (uint32_t i = 0; i < count; i++)
		if (strcmp(text, names[i]) == 0)
			return i;
	expected(reader, tree, key, what);
}

enum unsynced read_unsynced(struct reader *reader, const struct fields *fields)
{
	const struct field *given = field(fields, "unsynced");

	if (!given)
		return UNSYNCED_NOT_GIVEN;
	return UNSYNCED_KEPT + read_one_of(reader, given->tree, "unsynced", "lost, some or kept",
					   unsynced_names + UNSYNCED_KEPT, UNSYNCED_COUNT - UNSYNCED_KEPT);
}

static uint64_t read_writeback(struct reader *reader, const struct tree *tree)
{
	uint64_t writeback_ns;

	if (tree->kind == TREE_SCALAR && strcmp(tree->text, "never") == 0)
		return WRITEBACK_NEVER;
	if (tree->kind != TREE_SCALAR || tree->text[0] < '0' || tree->text[0] > '9')
		expected(reader, tree, "writeback", "a duration such as 30s, or never");
	writeback_ns = read_duration(reader, tree, "writeback");
	if (!writeback_ns)
		mistake(&reader->reading, tree->at,
			"writeback: 0 would lose nothing: write 'unsynced: kept', or a duration such as 30s");
	return writeback_ns;
}

static uint64_t read_memory(struct reader *reader, const struct tree *tree)
{
	const char *text = tree->kind == TREE_SCALAR ? tree->text : "";
	const char *unit = text + strspn(text, "0123456789");
	const uint64_t unit_bytes = strcmp(unit, "M") == 0 ? MEBIBYTE : strcmp(unit, "G") == 0 ? GIBIBYTE : 0;
	const uint64_t count = strtoull(text, NULL, 10);

	if (!unit_bytes || count > MEMORY_MAX_BYTES / unit_bytes || count * unit_bytes < MEMORY_MIN_BYTES)
		expected(reader, tree, "memory", "a whole number of M or G, from 16M to 1024G");
	return count * unit_bytes;
}

static uint32_t read_date(struct reader *reader, const struct tree *tree)
{
	const char *text = tree->kind == TREE_SCALAR ? tree->text : "";
	uint32_t year = 0, month = 0, day = 0;

	if (fnmatch("[0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9]", text, 0) == 0) {
		year = (uint32_t)strtoul(text, NULL, 10);
		month = (uint32_t)strtoul(text + strlen("YYYY-"), NULL, 10);
		day = (uint32_t)strtoul(text + strlen("YYYY-MM-"), NULL, 10);
	}
	if (year < YEAR_MIN || year > YEAR_MAX || day < 1 || day > days_in_month(year, month))
		expected(reader, tree, "date", "a date such as 2027-06-01, in the years 1980 to 2199");
	return year * 10000 + month * 100 + day;
}

void read_cluster_machines(struct reader *reader, const struct fields *fields)
{
	const struct field *writeback = field(fields, "writeback"), *memory = field(fields, "memory");
	const struct field *date = field(fields, "date");

	reader->scenario->unsynced = read_unsynced(reader, fields);
	reader->scenario->writeback_ns = writeback ? read_writeback(reader, writeback->tree) : 0;
	reader->scenario->memory_bytes = memory ? read_memory(reader, memory->tree) : 0;
	reader->scenario->date = date ? read_date(reader, date->tree) : 0;
}

void read_disk(struct reader *reader, const struct tree *value, struct step *step)
{
	const struct field *slow, *full, *error;
	struct fields fields;

	expect_map(reader, value, "disk", "a node and a fault, as in {node: 2, slow: 5s}");
	fields_read(reader, &words_disk, value, &fields);
	slow = field(&fields, "slow");
	full = field(&fields, "full");
	error = field(&fields, "error");
	if (!slow && !full && !error)
		mistake(&reader->reading, value->at,
			"disk: needs 'slow', 'full' or 'error', as in {node: 2, slow: 5s}");
	step->nodes = field(&fields, "node")->nodes;
	step->disk = (struct disk_fault){.has_slow = slow != NULL,
					 .has_full = full != NULL,
					 .has_error = error != NULL,
					 .is_full = full && full->number,
					 .slow_ns = slow ? slow->number : 0};
	if (error)
		step->disk.error = read_one_of(reader, error->tree, "error", "EIO, EROFS or none", disk_error_names,
					       DISK_ERROR_COUNT);
}

/* Removes a leading + or - from the copy of a scalar, and returns 1 or -1. */
static int strip_sign(struct tree *copy)
{
	const int sign = copy->kind == TREE_SCALAR && copy->text[0] == '-' ? -1 : 1;

	if (copy->kind == TREE_SCALAR && (sign < 0 || copy->text[0] == '+') && copy->text[1] >= '0' &&
	    copy->text[1] <= '9') {
		copy->text++;
		copy->size--;
	}
	return sign;
}

static int64_t read_jump(struct reader *reader, const struct tree *tree)
{
	struct tree amount = *tree;
	const int sign = strip_sign(&amount);
	const uint64_t jump_ns = read_duration(reader, &amount, "jump");

	if (!jump_ns)
		mistake(&reader->reading, tree->at, "jump: 0 changes nothing: write a duration such as 30s or -30s");
	return sign * (int64_t)jump_ns;
}

/* A bare number is refused: 1 could mean 1% or 100%. */
static int32_t read_drift(struct reader *reader, const struct tree *tree)
{
	struct tree amount = *tree;
	const int sign = strip_sign(&amount);
	uint32_t ppm = 0;

	if (amount.kind != TREE_SCALAR || amount_ratio(amount.text, &ppm) != AMOUNT_OK ||
	    (ppm && !strchr(amount.text, '%')) || sign * (int32_t)ppm < DRIFT_MIN_PPM)
		expected(reader, tree, "drift", "a percentage from -90% to 100%, in steps of 0.0001%");
	return sign * (int32_t)ppm;
}

void read_clock(struct reader *reader, const struct tree *value, struct step *step)
{
	const struct field *jump, *drift;
	struct fields fields;

	expect_map(reader, value, "clock", "a node and a fault, as in {node: 2, jump: -30s}");
	fields_read(reader, &words_clock, value, &fields);
	jump = field(&fields, "jump");
	drift = field(&fields, "drift");
	if (!jump && !drift)
		mistake(&reader->reading, value->at, "clock: needs 'jump' or 'drift', as in {node: 2, jump: -30s}");
	step->nodes = field(&fields, "node")->nodes;
	step->clock = (struct clock_fault){.jump_ns = jump ? read_jump(reader, jump->tree) : 0,
					   .has_drift = drift != NULL,
					   .drift_ppm = drift ? read_drift(reader, drift->tree) : 0};
}

void read_machine_settings(struct reader *reader, const struct tree *document)
{
	const struct tree *preempt = tree_get(document, "preempt"), *inherit = tree_get(document, "inherit_env");

	if (preempt)
		reader->scenario->preemption = read_bool(reader, preempt, "preempt") ? PREEMPT_ON : PREEMPT_OFF;
	reader->scenario->has_clean_environment = inherit && !read_bool(reader, inherit, "inherit_env");
}

/* ---- writing ---- */

struct fault_keys { /* as a scenario spells them */
	uint32_t count;
	const char *names[FAULT_KEYS_MAX];
	char values[FAULT_KEYS_MAX][VALUE_SIZE];
};

static void add_key(struct fault_keys *keys, const char *name, bool is_negative, const char *value)
{
	keys->names[keys->count] = name;
	(void)snprintf(keys->values[keys->count++], VALUE_SIZE, "%s%s", is_negative ? "-" : "", value);
}

static void add_duration(struct fault_keys *keys, const char *name, int64_t duration_ns)
{
	char text[DURATION_TEXT];

	duration_text((uint64_t)imaxabs(duration_ns), text);
	add_key(keys, name, duration_ns < 0, text);
}

static void add_drift(struct fault_keys *keys, int32_t drift_ppm)
{
	const uint32_t ppm = (uint32_t)imaxabs(drift_ppm);
	char text[DURATION_TEXT];
	int length = snprintf(text, sizeof text, "%u.%04u", ppm / PPM_PER_PERCENT, ppm % PPM_PER_PERCENT);

	while (text[length - 1] == '0')
		length--;
	memcpy(text + length - (text[length - 1] == '.'), "%", 2);
	add_key(keys, "drift", drift_ppm < 0, text);
}

static struct fault_keys keys_of(const struct step *step)
{
	struct fault_keys keys = {0};

	if (step->unsynced)
		add_key(&keys, "unsynced", false, unsynced_names[step->unsynced]);
	if (step->disk.has_slow)
		add_duration(&keys, "slow", (int64_t)step->disk.slow_ns);
	if (step->disk.has_full)
		add_key(&keys, "full", false, step->disk.is_full ? "true" : "false");
	if (step->disk.has_error)
		add_key(&keys, "error", false, disk_error_names[step->disk.error]);
	if (step->clock.jump_ns)
		add_duration(&keys, "jump", step->clock.jump_ns);
	if (step->clock.has_drift)
		add_drift(&keys, step->clock.drift_ppm);
	return keys;
}

void write_machine_fault(struct yaml *yaml, const struct step *step)
{
	const struct fault_keys keys = keys_of(step);

	for (uint32_t i = 0; i < keys.count; i++)
		yaml_word(yaml, keys.names[i], keys.values[i]);
}

void print_machine_fault(const struct step *step, FILE *to)
{
	const struct fault_keys keys = keys_of(step);

	for (uint32_t i = 0; i < keys.count; i++)
		(void)fprintf(to, "%s %s %s", i ? "," : "", keys.names[i], keys.values[i]);
}

void dump_machine_fault(struct json *json, const struct step *step)
{
	if (step->unsynced)
		json_text(json, "unsynced", unsynced_names[step->unsynced]);
	if (step->disk.has_slow)
		json_number(json, "slow_ns", step->disk.slow_ns);
	if (step->disk.has_full)
		json_bool(json, "full", step->disk.is_full);
	if (step->disk.has_error)
		json_text(json, "error", disk_error_names[step->disk.error]);
	if (step->clock.jump_ns)
		json_number(json, step->clock.jump_ns > 0 ? "jump_forward_ns" : "jump_back_ns",
			    (uint64_t)imaxabs(step->clock.jump_ns));
	if (step->clock.has_drift)
		json_number(json, "rate_ppm", (uint32_t)(CLOCK_RATE_ONE_PPM + step->clock.drift_ppm));
}

const char *memory_text(uint64_t bytes, char text[MEMORY_TEXT_SIZE])
{
	if (bytes && bytes % GIBIBYTE == 0)
		(void)snprintf(text, MEMORY_TEXT_SIZE, "%" PRIu64 "G", (uint64_t)(bytes / GIBIBYTE));
	else
		(void)snprintf(text, MEMORY_TEXT_SIZE, "%" PRIu64 "M",
			       (uint64_t)(bytes / MEBIBYTE + (bytes % MEBIBYTE != 0)));
	return text;
}

void write_cluster_machines(const struct scenario *scenario, FILE *to)
{
	char writeback[DURATION_TEXT] = "never", memory[MEMORY_TEXT_SIZE], date[DATE_TEXT_SIZE];

	if (scenario->unsynced)
		(void)fprintf(to, "  unsynced: %s\n", unsynced_names[scenario->unsynced]);
	if (scenario->writeback_ns != WRITEBACK_NEVER)
		duration_text(scenario->writeback_ns, writeback);
	if (scenario->writeback_ns)
		(void)fprintf(to, "  writeback: %s\n", writeback);
	if (scenario->memory_bytes)
		(void)fprintf(to, "  memory: %s\n", memory_text(scenario->memory_bytes, memory));
	if (scenario->date)
		(void)fprintf(to, "  date: %s\n", scenario_date_text(scenario, date));
}

void write_machine_settings(const struct scenario *scenario, FILE *to)
{
	if (scenario->preemption)
		(void)fprintf(to, "preempt: %s\n", scenario_preempts(scenario) ? "true" : "false");
	if (scenario->has_clean_environment)
		(void)fputs("inherit_env: false\n", to);
}

void dump_machine_settings(struct json *json, const struct scenario *scenario)
{
	char date[DATE_TEXT_SIZE];

	if (scenario->unsynced)
		json_text(json, "unsynced", unsynced_names[scenario->unsynced]);
	if (scenario->writeback_ns)
		json_number(json, "writeback_ns", scenario_writeback_ns(scenario));
	if (scenario->memory_bytes)
		json_number(json, "memory_bytes", scenario->memory_bytes);
	if (scenario->date)
		json_text(json, "date", scenario_date_text(scenario, date));
	if (scenario->preemption)
		json_bool(json, "preempt", scenario_preempts(scenario));
	if (scenario->has_clean_environment)
		json_bool(json, "inherit_env", false);
}
