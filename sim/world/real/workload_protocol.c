#include "sim/world/real/workload_protocol.h"

#include <stdarg.h>
#include <stdcountof.h>
#include <stdio.h>
#include <string.h>

static const char *const kind_names[WORKLOAD_KIND_COUNT] = {
	[WORKLOAD_UNKNOWN] = "unknown", [WORKLOAD_STOPPING] = "stopping",   [WORKLOAD_END] = "end",
	[WORKLOAD_START] = "start",     [WORKLOAD_BLOCKED] = "blocked",     [WORKLOAD_CRASHED] = "crashed",
	[WORKLOAD_AUDITED] = "audited", [WORKLOAD_ERROR] = "error",         [WORKLOAD_WRONG] = "wrong",
	[WORKLOAD_JOINING] = "joining", [WORKLOAD_RING] = "ring",           [WORKLOAD_CONFCHG] = "confchg",
	[WORKLOAD_DELIVER] = "deliver", [WORKLOAD_CORRUPT] = "corrupt",     [WORKLOAD_SENT] = "sent",
	[WORKLOAD_ENDING] = "ending",   [WORKLOAD_GONE] = "gone",           [WORKLOAD_TRACKSTART] = "trackstart",
	[WORKLOAD_TRACKED] = "tracked", [WORKLOAD_UNTRACKED] = "untracked", [WORKLOAD_NODELIST] = "nodelist",
	[WORKLOAD_QUORUM] = "quorum",   [WORKLOAD_QUORATE] = "quorate",
};

enum report_key_type { KEY_NUMBER, KEY_LIST, KEY_WORD, KEY_REST_OF_LINE };

#define KEY(name, type) \
	{#name, type, offsetof(struct workload_report, name), sizeof((struct workload_report *)0)->name}

static const struct report_key {
	const char *name;
	enum report_key_type type;
	size_t offset, size;
} keys[] = {
	KEY(slot, KEY_NUMBER),   KEY(pid, KEY_NUMBER),        KEY(from_nodeid, KEY_NUMBER), KEY(from_pid, KEY_NUMBER),
	KEY(client, KEY_NUMBER), KEY(group, KEY_NUMBER),      KEY(flags, KEY_NUMBER),       KEY(seq, KEY_NUMBER),
	KEY(size, KEY_NUMBER),   KEY(offset, KEY_NUMBER),     KEY(ring_nodeid, KEY_NUMBER), KEY(ring_seq, KEY_NUMBER),
	KEY(members, KEY_LIST),  KEY(left, KEY_LIST),         KEY(joined, KEY_LIST),        KEY(call, KEY_WORD),
	KEY(error, KEY_NUMBER),  KEY(text, KEY_REST_OF_LINE),
};

#define KEY_COUNT countof(keys)

/* ---- formatting ---- */

/* Leaves room for a newline. */
__attribute__((format(printf, 3, 4))) static void append(char *line, size_t *size, const char *format, ...)
{
	const size_t capacity = WORKLOAD_LINE_MAX - 1 - *size;
	va_list arguments;
	int added;

	va_start(arguments, format);
	added = vsnprintf(line + *size, capacity, format, arguments);
	va_end(arguments);
	*size += added >= 0 && (size_t)added < capacity ? (size_t)added : capacity - 1;
}

/* NODEID[/PID[/REASON]],... */
static void append_list(char *line, size_t *size, const char *name, const struct workload_list *list)
{
	for (uint32_t i = 0; i < list->count; i++) {
		const struct workload_address *entry = &list->entries[i];

		if (i == 0)
			append(line, size, " %s=%u", name, entry->nodeid);
		else
			append(line, size, ",%u", entry->nodeid);
		if (entry->pid || entry->reason)
			append(line, size, "/%u", entry->pid);
		if (entry->reason)
			append(line, size, "/%u", entry->reason);
	}
}

size_t workload_report_format(const struct workload_report *report, char line[WORKLOAD_LINE_MAX])
{
	size_t size = 0;

	append(line, &size, "%s", kind_names[report->kind]);
	for (const struct report_key *key = keys; key < keys + KEY_COUNT; key++) {
		const void *value = (const char *)report + key->offset;

		if (key->type == KEY_LIST)
			append_list(line, &size, key->name, value);
		else if (key->type == KEY_NUMBER && *(const uint32_t *)value)
			append(line, &size, " %s=%u", key->name, *(const uint32_t *)value);
		else if (key->type != KEY_NUMBER && *(const char *)value)
			append(line, &size, " %s=%s", key->name, (const char *)value);
	}
	return size;
}

/* ---- parsing ---- */

static uint32_t parse_number(const char **at)
{
	uint32_t number = 0;

	for (; **at >= '0' && **at <= '9'; ++*at)
		number = number * 10 + (uint32_t)(**at - '0');
	return number;
}

static bool skip(const char **at, char expected)
{
	if (**at != expected)
		return false;
	++*at;
	return true;
}

static void parse_list(const char **at, struct workload_list *list)
{
	while (list->count < WORKLOAD_LIST_MAX) {
		struct workload_address *entry = &list->entries[list->count++];

		entry->nodeid = parse_number(at);
		entry->pid = skip(at, '/') ? parse_number(at) : 0;
		entry->reason = skip(at, '/') ? parse_number(at) : 0;
		if (!skip(at, ','))
			return;
	}
}

static bool skip_word(const char **at, const char *word, size_t length)
{
	if (**at != *word || strlen(word) != length || memcmp(*at, word, length) != 0)
		return false;
	*at += length;
	return true;
}

static bool parse_member(const char **at, struct workload_report *report)
{
	const struct report_key *key = keys;
	size_t length = strcspn(*at, "= ");
	void *value;

	while (key < keys + KEY_COUNT && !skip_word(at, key->name, length))
		key++;
	if (key == keys + KEY_COUNT || !skip(at, '='))
		return false;
	value = (char *)report + key->offset;
	if (key->type == KEY_NUMBER) {
		*(uint32_t *)value = parse_number(at);
	} else if (key->type == KEY_LIST) {
		parse_list(at, value);
	} else {
		length = strcspn(*at, key->type == KEY_WORD ? " " : "");
		(void)snprintf(value, key->size, "%.*s", (int)length, *at);
		*at += length;
	}
	return true;
}

void workload_report_parse(struct workload_report *report, const char *line)
{
	const size_t length = strcspn(line, " ");
	uint32_t kind = 0;

	memset(report, 0, offsetof(struct workload_report, members));
	report->members.count = report->left.count = report->joined.count = 0;
	while (kind < WORKLOAD_KIND_COUNT && !skip_word(&line, kind_names[kind], length))
		kind++;
	while (skip(&line, ' '))
		if (!parse_member(&line, report))
			return;
	if (kind < WORKLOAD_KIND_COUNT && !*line && report->slot < WORKLOAD_SLOTS)
		report->kind = (enum workload_report_kind)kind;
}
