#include "sim/record/log_entry.h"

#include <string.h>

#include "sim/record/says.h"
#include "sim/record/symptoms.h"

#define SUBSYSTEM_MAX 7u

/* "[TOTEM ] text": the first word in brackets that is one of corosync's. */
static bool find_subsystem(const char *line, struct log_entry *entry)
{
	for (const char *open = strchr(line, '['); open; open = strchr(open + 1, '[')) {
		size_t size = open[1] >= 'A' && open[1] <= 'Z' ? strcspn(open + 1, "] ") : 0;
		const char *close = open + 1 + size;

		close += strspn(close, " ");
		if (*close != ']' || !size || size > SUBSYSTEM_MAX)
			continue;
		memcpy(entry->source, open + 1, size);
		entry->source[size] = '\0';
		if (!says_subsystem(entry->source) && strcmp(entry->source, "CMAP") != 0)
			continue;
		entry->tag = open;
		entry->text = close + 1 + strspn(close + 1, " ");
		return true;
	}
	return false;
}

static const char *next_word(const char *at)
{
	at += strcspn(at, " \t");
	return at + strspn(at, " \t");
}

/* Behind the time there may be its zone ("UTC") and, in older logs of Pacemaker, "[PID]". */
static const char *host_word(const char *after_stamp)
{
	const char *at = next_word(after_stamp);
	size_t capitals = strspn(at, "ABCDEFGHIJKLMNOPQRSTUVWXYZ");

	if (*at == '[' || (capitals >= 3 && capitals <= 4 && at[capitals] == ' ' && at[capitals - 1] == 'T') ||
	    strncmp(at, "UTC ", 4) == 0)
		at = next_word(at);
	return at;
}

static bool is_program(const char *host, const char *program, struct log_entry *entry)
{
	size_t size = strcspn(program, "[: \t");

	size = size < sizeof entry->source ? size : sizeof entry->source - 1;
	memcpy(entry->source, program, size);
	entry->source[size] = '\0';
	entry->tag = NULL;
	entry->text = next_word(program);
	entry->host = host;
	return symptom_source_is_known(entry->source);
}

static bool ends_with_colon(const char *word)
{
	size_t size = strcspn(word, " \t");

	return size && word[size - 1] == ':';
}

/* "sbd[12]: text" or "HOST sbd[12]: text" */
static bool find_program_without_time(const char *line, struct log_entry *entry)
{
	return (ends_with_colon(line) && is_program(NULL, line, entry)) ||
	       (ends_with_colon(next_word(line)) && is_program(line, next_word(line), entry));
}

static bool is_boot_mark(const char *line)
{
	return strncmp(line, "-- Boot ", 8) == 0 || strncmp(line, "-- Reboot --", 12) == 0;
}

/* What people paste between the lines of a log. */
static void parse_without_time(struct log_record *record, const char *line, struct log_entry *entry,
			       struct fact *fact)
{
	if (find_program_without_time(line, entry)) {
		symptom_parse(record, entry->source, entry->text, fact);
		return;
	}
	*entry = (struct log_entry){.text = line + strspn(line, "* ")};
	if (is_boot_mark(line))
		fact->kind = FACT_MACHINE_BOOT;
	else
		symptom_parse(record, SYMPTOM_TOOL, entry->text, fact);
}

bool log_entry_stands_alone(const char *line, const char *before)
{
	struct log_entry entry;

	return is_boot_mark(line) || (find_subsystem(line, &entry) && find_subsystem(before, &entry));
}

bool log_entry_parse(struct log_record *record, const char *line, struct log_entry *entry, struct fact *fact)
{
	struct stamp stamp;

	*fact = (struct fact){0};
	if (find_subsystem(line, entry)) {
		symptom_parse(record, entry->source, entry->text, fact);
		if (!record->is_lenient) /* the step quotes the line, which tells why the node stops */
			*fact = (struct fact){.kind = fact->kind == FACT_OLD_CONFIG ? FACT_STOPPING : FACT_NONE};
		if (!fact->kind && says_subsystem(entry->source))
			says(record, entry->source, entry->text, fact);
	} else if (stamp_read(line, strlen(line), &stamp)) {
		const char *host = host_word(line + stamp.size);

		/* journalctl --no-hostname prints the program right after the time. */
		if (ends_with_colon(host) ? is_program(NULL, host, entry) : is_program(host, next_word(host), entry))
			symptom_parse(record, entry->source, entry->text, fact);
		if (!record->is_lenient && fact->kind != FACT_FENCED)
			fact->kind = FACT_NONE;
	} else if (record->is_lenient) {
		parse_without_time(record, line, entry, fact);
	}
	return fact->kind != FACT_NONE;
}

bool log_entry_stamp(const char *line, const struct log_entry *entry, struct stamp *stamp)
{
	return stamp_read(line, (size_t)((entry->tag ? entry->tag : entry->text) - line), stamp);
}

/* The word before " corosync": in corosync's own format "[PID] HOST corosync", in syslog's "HOST corosync[PID]:". */
static const char *corosync_host(const char *from, const char *to, size_t *size)
{
	const char *name = NULL, *begin;

	for (const char *at = from; at + 9 <= to; at++)
		if (memcmp(at, " corosync", 9) == 0)
			name = at;
	for (begin = name; name && begin > from && begin[-1] != ' '; begin--)
		;
	*size = name ? (size_t)(name - begin) : 0;
	return name ? begin : "";
}

const char *log_entry_host(struct log_record *record, const char *after_stamp, const struct log_entry *entry)
{
	size_t size;
	const char *host = entry->tag    ? corosync_host(after_stamp, entry->tag, &size)
			   : entry->host ? entry->host
					 : "";

	return record_printable(record, host, entry->tag ? size : strcspn(host, " \t"));
}
