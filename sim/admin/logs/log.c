/*
 * A log is read line by line: the lines that matter are kept, and then become facts of their hosts.
 */
#include "sim/admin/logs/log.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/amount.h"
#include "sim/admin/logs/log_entry.h"
#include "sim/admin/logs/log_file.h"
#include "sim/admin/logs/log_tail.h"
#include "sim/admin/logs/pasted_conf.h"
#include "sim/admin/logs/pasted_lines.h"
#include "sim/admin/logs/statement.h"
#include "sim/admin/logs/warning_lines.h"
#include "sim/scenario/read/hints/file_kind.h"
#include "sim/base/printable.h"
#include "sim/cib/redact.h"

#define YEAR_MS (366 * 86400000ll) /* between times without a year: the year they are put into is a leap year */
#define MINUTE_MS 60000ll
#define SCRATCH_MAX (1u << 20)
#define UNKNOWN_LINES_MIN 2u
#define UNKNOWN_PERCENT_MIN 10u
#define WARNINGS_PER_FILE 4096u
#define FOLD_GAP_MS (5 * MINUTE_MS) /* a warning that comes later may belong to another incident */
#define STAMP_LINE_MAX 128u
#define HOUR_MS 3600000ll
#define TIMES "that of corosync with 'timestamp: on', or of journalctl -u corosync -o short-iso-precise"

struct log {
	struct log_record *record;
	const char *path;
	uint32_t nodeid, line;
	unsigned month; /* of the line before */
	int64_t years_ms;
	bool any;        /* a line of corosync's was read */
	const char *cut; /* what the first line says behind a time that is no whole one; NULL: it is whole */
	bool is_conf, has_status;
	bool has_times; /* so a sentence without one is no message */
	struct unknown_lines unknown, unknown_without_prose;
	struct pasted_lines lines;
	struct log_tail tail;
	struct log_tail warnings;  /* apart, so that they push no known message out */
	struct log_tail routine;   /* likewise: the unexplained lines that report no trouble */
	struct log_record scratch; /* for the lists of lines that are only tried */
	const char *host;          /* of the line before */
	int64_t ms;                /* likewise */
	const char *time;          /* likewise, as the line has it */
	int64_t ran_ms;            /* from the last fact to that line */
	const char *heading;       /* the host that the heading of this block names; NULL: none */
	bool may_name_status;      /* the next output of a status command is from that host */
	char first_heading[STAMP_LINE_MAX];
	bool has_several_headings;
	char unit
		[STAMP_LINE_MAX]; /* the heading of systemctl status for a cluster's unit, if the lines are below one */
	uint32_t unit_line;       /* its number, until it is quoted */
	char skipped[STAMP_LINE_MAX]; /* the beginning of the line before, if that was not kept */
};

static void check_form(struct log *log, const struct stamp *stamp)
{
	struct log_record *record = log->record;

	if (!record->is_lenient && record->any &&
	    (record->has_year != stamp->has_year || record->has_zone != stamp->has_zone))
		mistake(&record->reading, (struct position){log->line, 0},
			"expected the same time format in all logs, got a time %s after others; use one format, such "
			"as %s",
			stamp->has_zone   ? "with a zone"
			: stamp->has_year ? "with a year and no zone"
					  : "without a year",
			TIMES);
	record->any = true;
	record->has_year = stamp->has_year;
	record->has_zone = stamp->has_zone;
}

/* Milliseconds since the log's beginning of time: January after December is another year. */
static int64_t time_of(struct log *log, const struct stamp *stamp)
{
	check_form(log, stamp);
	if (!stamp->has_year) {
		if (log->month == 12 && stamp->month < 6)
			log->years_ms += YEAR_MS;
		else if (log->month == 1 && stamp->month == 12)
			log->years_ms -= YEAR_MS; /* a line that came late */
		log->month = stamp->month;
	}
	return stamp->ms + log->years_ms;
}

static _Noreturn void no_time(const struct log *log, uint32_t line, const char *says)
{
	mistake(&log->record->reading, (struct position){line, 0},
		"expected a time before %s, in a format such as %s", says, TIMES);
}

/*
 * Where the time runs backward in a log: up to an hour is summer time that ends, more are files put together with the
 * newer one first.
 */
static struct log_source *source_at(struct log *log, const char *host, int64_t *ms)
{
	struct log_source *source = record_source(log->record, log->path, host, false);
	int64_t last = source->count ? source->facts[source->count - 1].ms : INT64_MIN, back;

	*ms += source->shift_ms;
	back = source->count ? last - *ms : 0;
	if (back > HOUR_MS)
		return record_source(log->record, log->path, host, true);
	if (back > MINUTE_MS && !log->record->has_zone) {
		source->shift_ms += HOUR_MS;
		*ms += HOUR_MS;
	}
	return source;
}

static void add_log_fact(struct log *log, const char *line, const struct log_entry *entry, struct fact *fact)
{
	char shown[PRINTABLE_MAX];
	struct log_source *source;
	struct stamp stamp;

	if (!entry->tag && !log->any) /* fencing alone says nothing about the node's rings */
		return;
	if (!log_entry_stamp(line, entry, &stamp) || stamp.is_uptime) {
		log->cut = quoted(&log->record->reading, entry->tag, strlen(entry->tag));
		if (log->line == 1)
			return;
		no_time(log, log->line, log->cut);
	}
	fact->ms = time_of(log, &stamp);
	if (!fact->words) {
		printable(entry->text, strlen(entry->text), shown);
		fact->words = take_text(&log->record->reading, shown, strlen(shown));
	}
	source = source_at(log, log_entry_host(log->record, line, &stamp, entry), &fact->ms);
	source->given_nodeid = log->nodeid;
	source_add(log->record, source, fact);
	log->any = true;
}

/* A tool's output is that of the node that it names, whichever log it stands in. */
static struct log_source *status_source(struct log *log, const struct fact *fact)
{
	struct log_source *source = record_source(log->record, log->path, STATUS_HOST, false);
	const bool has_only_version = source->count == 1 && source->facts[0].detail == STATUS_CONFIG_VERSION;

	if (source->count &&
	    (fact->detail == STATUS_CONFIG_VERSION || (fact->detail == STATUS_NODE_ID && !has_only_version)))
		source = record_source(log->record, log->path, STATUS_HOST, true);
	source->nodeid = fact->detail == STATUS_NODE_ID ? fact->nodeid : source->nodeid;
	return source;
}

/* A boot mark before any other line belongs to the host and the time of the line after it. */
static void adopt_boot_mark(struct log *log, const char *host, const struct fact *next)
{
	struct log_source *last = log->record->count ? &log->record->sources[log->record->count - 1] : NULL;
	const char *after;

	if (!last || last->path != log->path || *last->host || last->count != 1 ||
	    last->facts[0].kind != FACT_MACHINE_BOOT)
		return;
	last->host = host;
	last->facts[0].ms = next->ms - 1;
	after = last->facts[0].time.after;
	last->facts[0].time = next->time;
	last->facts[0].time.text = "";
	last->facts[0].time.after = after;
}

static struct log_time time_as_written(struct log_record *record, const char *line, const struct stamp *stamp)
{
	return (struct log_time){.text = record_printable(record, line + stamp->start, stamp->size - stamp->start),
				 .zone_ms = stamp->zone_ms,
				 .has_year = stamp->has_year,
				 .has_zone = stamp->has_zone,
				 .is_uptime = stamp->is_uptime};
}

/* A line without a time belongs to the host of the line before, unless it names one. */
static void add_pasted_fact(struct log *log, const char *line, const struct log_entry *entry, struct fact *fact)
{
	struct log_record *record = log->record;
	struct log_source *source;
	struct stamp stamp = {0};
	bool has_time = log_entry_stamp(line, entry, &stamp);
	const char *host = log_entry_host(record, line, &stamp, entry);

	if (*host)
		log->heading = NULL;
	else if (log->heading)
		host = log->heading;
	log->ms = fact->ms = has_time ? time_of(log, &stamp) : log->ms + 1;
	log->host = has_time || *host || !log->host ? host : log->host;
	fact->time = time_as_written(record, line, &stamp);
	if (!has_time && fact->kind == FACT_MACHINE_BOOT) {
		fact->time.after = log->time;
		fact->time.ran_ms = log->ran_ms;
	}
	log->time = has_time ? fact->time.text : NULL;
	log->ran_ms = 0;
	if (fact->kind != FACT_ADDRESS)
		fact->words = record_printable(record, entry->text, strlen(entry->text));
	if (fact->detail == STATUS_NODE_ID && log->may_name_status) {
		fact->name = log->heading;
		log->may_name_status = false;
	}
	if (has_time)
		adopt_boot_mark(log, host, fact);
	source = fact->kind == FACT_STATUS ? status_source(log, fact)
					   : record_source(record, log->path, log->host, false);
	source->given_nodeid = log->nodeid;
	source_add(record, source, fact);
	log->any = true;
}

static void add_warning(struct log *log, const struct kept_line *line)
{
	struct log_record *record = log->record;
	struct log_warning *warning = take(&record->reading, 1, sizeof *warning);
	struct stamp stamp = {0};
	struct log_entry entry;
	struct fact fact;
	const char *host, *words, *program;
	size_t size;
	bool has_time;

	(void)log_entry_parse(record, line->text, &entry, &fact);
	(void)warning_parse(line->text, &entry, &fact, warning);
	warning_weigh(line->text, warning);
	program = warning_program(line->text, &entry, &size);
	has_time = log_entry_stamp(line->text, &entry, &stamp);
	host = log_entry_host(record, line->text, &stamp, &entry);
	words = entry.tag || !program
			? warning->fact.words
			: take_format(&record->reading, "%.*s: %s", (int)size, program, warning->fact.words);
	warning->line = record_quote(record, line->text, strlen(line->text), QUOTE_MAX);
	warning->fact = (struct fact){.ms = has_time ? time_of(log, &stamp) : log->ms,
				      .path = log->path,
				      .line = line->number,
				      .words = record_printable(record, words, strlen(words)),
				      .time = time_as_written(record, line->text, &stamp)};
	warning->host = *host ? host : log->heading;
	warning->count = line->repeats + 1;
	record->recognized_lines +=
		warning->weight == WEIGHT_EXPECTED && !warning->is_recognized ? warning->count : 0;
	warning->span_ms = line->last_ms - line->first_ms;
	warning->next = record->warnings;
	record->warnings = warning;
	record->warning_count++;
}

/* systemctl status: that a unit of the cluster does not run, or is not started at boot, is quoted with its heading. */
static void keep_unit_status(struct log *log, const char *line, uint32_t number)
{
	if (strstr(line, ".service - ")) {
		(void)snprintf(log->unit, sizeof log->unit, "%s", warning_names_unit(line) ? line : "");
		log->unit_line = number;
	} else if (*log->unit && (strstr(line, ".service; disabled") || strstr(line, "Loaded: masked") ||
				  (strstr(line, "Active: ") && !strstr(line, "Active: active")))) {
		if (log->unit_line)
			log_tail_add(&log->routine, log->unit, log->unit_line);
		log_tail_add(&log->routine, line, number);
		log->unit_line = 0;
	}
}

static void keep_warning(struct log *log, const char *line, const struct log_entry *entry, const struct fact *fact,
			 uint32_t number)
{
	struct log_warning warning;
	struct stamp stamp = {0};

	if (!warning_parse(line, entry, fact, &warning))
		return;
	(void)log_entry_stamp(line, entry, &stamp);
	for (const char *host = log_entry_host(&log->scratch, line, &stamp, entry); *host; host++)
		warning.shape = warning.shape * 31 + (unsigned char)*host;
	warning.shape = hash_more(warning.shape, warning.weight);
	if (log_tail_fold(&log->routine, warning.shape, stamp.ms, INT64_MAX) ||
	    log_tail_fold(&log->warnings, warning.shape, stamp.ms, FOLD_GAP_MS))
		return;
	warning_weigh(line, &warning);
	log_tail_add_foldable(warning.weight >= WEIGHT_SUSPECT || warning.is_recognized ? &log->warnings
											: &log->routine,
			      line, number, warning.shape, stamp.ms);
}

static const char *check_start(void *ctx, const char *text, size_t size)
{
	struct log *log = ctx;

	log->is_conf = looks_like_corosync_conf(text, size);
	return NULL;
}

/* Without a host and a reliable time, it cannot be placed among the events. */
static void keep_dmesg_line(struct log *log, const char *line, uint32_t number)
{
	const char *text = log_entry_dmesg_symptom(&log->scratch, line);
	struct dmesg_line *kept = &log->record->dmesg;

	if (!text)
		return;
	*kept = (struct dmesg_line){.path = log->path, .number = number};
	memcpy(kept->text, text, strnlen(text, sizeof kept->text - 1));
}

/* Whatever the last line before a boot mark says, its time shows how long the machine ran. */
static void keep_last_line(struct log *log, const char *line, const struct fact *fact, uint32_t number)
{
	size_t size = fact->kind ? 0 : strnlen(line, sizeof log->skipped - 1);

	if (fact->kind == FACT_MACHINE_BOOT && *line == '-' && *log->skipped)
		log_tail_add(&log->tail, log->skipped, number - 1);
	memcpy(log->skipped, line, size);
	log->skipped[size] = '\0';
}

static void keep_heading(struct log *log, const char *line, uint32_t number)
{
	if (!*log->first_heading)
		memcpy(log->first_heading, line, strnlen(line, sizeof log->first_heading - 1));
	log->has_several_headings |= strncmp(log->first_heading, line, sizeof log->first_heading - 1) != 0;
	log_tail_add(&log->tail, line, number);
}

/* A heading, or the line before a boot mark. A plain word above all the lines is more likely a title than a host. */
static void note_other_line(struct log *log, const char *line, const struct log_entry *entry)
{
	struct stamp stamp;
	size_t size;
	const char *host = log_entry_heading(line, &size);

	if (host && (log->has_several_headings || strpbrk(line, "@0123456789") || strstr(line, " # "))) {
		log->heading = record_printable(log->record, host, size);
		log->may_name_status = !strstr(line, "ssh");
	}
	if (!stamp_read(line, strlen(line), &stamp))
		return;
	host = log_entry_host(log->record, line, &stamp, entry);
	if (*host && (log->heading || (log->host && strcmp(host, log->host) != 0))) {
		log->heading = NULL;
		log->host = host;
		log->ms = time_of(log, &stamp);
	}
	log->ran_ms = time_of(log, &stamp) - log->ms;
	log->time = record_printable(log->record, line + stamp.start, stamp.size - stamp.start);
}

static void count_line(struct unknown_lines *lines, bool is_unknown, uint32_t number)
{
	lines->total++;
	if (is_unknown && !lines->count++)
		lines->first = number;
}

/* "TDH <5a>": the later lines of a network driver's report of a hang. */
static bool is_register_dump(const char *line)
{
	const char *value = strrchr(line, '<');

	return value && strcmp(value + 1 + strspn(value + 1, "0123456789abcdef"), ">") == 0;
}

static bool is_typed_command(const char *line)
{
	return (*line == '#' || *line == '$') && line[1] == ' ' && line[2] >= 'a' && line[2] <= 'z';
}

static void count_unknown_line(struct log *log, const char *line, const struct log_entry *entry, uint32_t number)
{
	bool is_unknown = entry->is_unknown && !log_entry_is_unit_status(line) && !is_register_dump(line) &&
			  !is_typed_command(line);
	struct stamp stamp;

	log->has_times = log->has_times || (!entry->is_unknown && stamp_read(line, strlen(line), &stamp));
	count_line(&log->unknown, is_unknown, number);
	count_line(&log->unknown_without_prose, is_unknown && !log_entry_is_prose(line), number);
}

/* Makes no mistake, so that the file is closed again. */
static void keep_line(struct log *log, const char *line, uint32_t number)
{
	struct log_entry entry;
	struct stamp stamp;
	struct fact fact;
	bool is_fact = log_entry_parse(&log->scratch, line, &entry, &fact);
	struct pasted_conf *conf = log->record->pasted_conf;
	size_t size;

	if (conf && (entry.is_unknown || conf->depth) && pasted_conf_add(conf, log->path, line, number))
		return;
	if (entry.is_unknown && log->scratch.is_lenient && log_entry_heading(line, &size)) {
		keep_heading(log, line, number);
		return;
	}
	log->record->line_count += *line != '\0';
	log->record->recognized_lines += is_fact;
	log->record->truncated_lines += entry.is_truncated;
	keep_last_line(log, line, &fact, number);
	if (is_fact && !(log->scratch.is_lenient && log_entry_stamp(line, &entry, &stamp) &&
			 log_tail_is_flood(&log->tail, &fact, stamp.ms)))
		log_tail_add(&log->tail, line, number);
	if (!fact.kind)
		keep_dmesg_line(log, line, number);
	if (log->scratch.is_lenient && !*entry.source && log_entry_is_unit_status(line))
		keep_unit_status(log, line, number);
	else if (log->scratch.is_lenient)
		keep_warning(log, line, &entry, &fact, number);
	log->has_status |= fact.kind == FACT_STATUS;
	if (*line)
		count_unknown_line(log, line, &entry, number);
	if (log->scratch.reading.arena.total > SCRATCH_MAX) {
		arena_free(log->scratch.reading.arena.blocks);
		log->scratch.reading.arena = (struct arena){0};
	}
}

/* Every line passes here once it is whole, so nothing that is kept or quoted has a password. */
static void keep_redacted_line(void *ctx, const char *line, uint32_t number)
{
	char *redacted = cib_redact_log_line(line);

	keep_line(ctx, redacted ? redacted : line, number);
	free(redacted);
}

static void add_line(void *ctx, char *line)
{
	pasted_lines_add(&((struct log *)ctx)->lines, line);
}

/* Adds the unexplained lines before line `end` in their order, on which the years of their times depend. */
static void add_warnings(struct log *log, uint32_t added[2], uint32_t end)
{
	const struct log_tail *const tails[] = {&log->warnings, &log->routine};

	for (;;) {
		uint32_t next[2], first;

		for (uint32_t i = 0; i < 2; i++)
			next[i] = added[i] < tails[i]->count ? log_tail_line(tails[i], added[i])->number : UINT32_MAX;
		first = next[1] < next[0];
		if (next[first] >= end)
			return;
		add_warning(log, log_tail_line(tails[first], added[first]++));
	}
}

static void add_kept_lines(void *ctx)
{
	struct log *log = ctx;
	struct log_record *record = log->record;
	uint32_t added[2] = {0};

	if (log->tail.dropped && !record->is_lenient)
		mistake(&record->reading, (struct position){0},
			"has more than %u messages about the cluster: pass a part of it", LOG_MESSAGES_MAX);
	record->dropped_lines += log->tail.dropped + log->warnings.dropped + log->routine.dropped;
	for (uint32_t i = 0; i < log->tail.count; i++) {
		const struct kept_line *line = log_tail_line(&log->tail, i);
		struct log_entry entry;
		struct fact fact;

		add_warnings(log, added, line->number);
		if (!log_entry_parse(record, line->text, &entry, &fact)) {
			note_other_line(log, line->text, &entry);
			continue;
		}
		fact.path = log->path;
		fact.line = log->line = line->number;
		(record->is_lenient ? add_pasted_fact : add_log_fact)(log, line->text, &entry, &fact);
	}
	add_warnings(log, added, UINT32_MAX);
}

/* Most lines of a tool's output say nothing, and are not missed. */
static void note_unknown_lines(struct log *log)
{
	const struct unknown_lines *unknown = log->has_times ? &log->unknown_without_prose : &log->unknown;

	if (log->has_status || unknown->count < UNKNOWN_LINES_MIN || unknown->count <= log->record->unknown.count ||
	    (uint64_t)unknown->count * 100 < (uint64_t)unknown->total * UNKNOWN_PERCENT_MIN)
		return;
	log->record->unknown = *unknown;
	log->record->unknown.path = log->path;
}

/* Reads `text`, or the file if that is NULL. Returns NULL, or why it cannot be read. */
static const char *read_log(struct log *log, char *text, size_t size)
{
	const struct log_file_reader reader = {log, check_start, add_line};
	struct log_record *record = log->record;
	const char *why;
	bool is_added;

	log->scratch = (struct log_record){.reading = record->reading, .is_lenient = record->is_lenient};
	log->scratch.reading.arena = (struct arena){0};
	log_tail_open(&log->tail, record->is_lenient ? record->lines_per_file : LOG_MESSAGES_MAX);
	log_tail_open(&log->warnings, WARNINGS_PER_FILE);
	log_tail_open(&log->routine, WARNINGS_PER_FILE);
	pasted_lines_open(&log->lines, keep_redacted_line, log);
	why = text ? log_text_read(text, size, &reader) : log_file_read(log->path, &reader);
	pasted_lines_flush(&log->lines);
	record->truncated_lines += log->lines.cut_paragraphs;
	note_unknown_lines(log);
	arena_free(log->scratch.reading.arena.blocks);
	is_added = why || attempt(&record->reading, add_kept_lines, log);
	log_tail_close(&log->tail);
	log_tail_close(&log->warnings);
	log_tail_close(&log->routine);
	if (!is_added)
		mistake_follows(&record->reading);
	return why;
}

void log_parse(struct log_record *record, const char *path, uint32_t nodeid, char *text, size_t size)
{
	struct log log = {.record = record, .path = path, .nodeid = nodeid};
	const char *const before = record->reading.path, *why;

	record->reading.path = path;
	why = read_log(&log, text, size);
	if (why)
		mistake(&record->reading, (struct position){0}, "%s", why);
	if (!log.any && log.cut)
		no_time(&log, 1, log.cut);
	if (!log.any && (log.is_conf || !record->is_lenient))
		mistake(&record->reading, (struct position){0}, "%s",
			log.is_conf ? "is a corosync.conf, not a log: pass it as --conf FILE"
				    : "contains no corosync messages about the cluster's membership; votesim "
				      "diagnose explains others");
	record->reading.path = before;
}

bool log_try(struct log_record *record, const char *path)
{
	struct log log = {.record = record, .path = path};

	record->reading.path = path;
	return read_log(&log, NULL, 0) == NULL;
}

void log_read_argument(struct log_record *record, const char *argument)
{
	const char *equals = strchr(argument, '=');
	uint64_t nodeid = 0;

	if (equals && strspn(argument, "0123456789") == (size_t)(equals - argument)) {
		if (!parse_number(take_text(&record->reading, argument, (size_t)(equals - argument)), 1, UINT32_MAX,
				  &nodeid)) {
			record->reading.path = argument;
			mistake(&record->reading, (struct position){0}, "a node id must be 1 to 4294967295");
		}
		argument = equals + 1;
	}
	log_parse(record, argument, (uint32_t)nodeid, NULL, 0);
	record->reading.path = argument;
}
