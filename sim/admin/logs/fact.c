/*
 * Lists that grow in the record's memory.
 */
#include "sim/admin/logs/fact.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/printable.h"

#define IDS_MAX 4096u
#define SOURCES_MAX 4096u

const char *record_quote(struct log_record *record, const char *text, size_t size, size_t max)
{
	size_t cut = utf8_cut(text, size, max);
	char shown[4 * QUOTE_MAX + 4], *printed;

	(void)snprintf(shown, sizeof shown, "%.*s%s", (int)cut, text, cut < size ? "..." : "");
	printed = printable_copy(shown);
	(void)snprintf(shown, sizeof shown, "%s", printed);
	free(printed);
	return take_text(&record->reading, shown, strlen(shown));
}

uint64_t hash_ids(uint64_t hash, const struct ids *ids)
{
	for (uint32_t i = 0; i < ids->count; i++)
		hash = hash_more(hash, ids->list[i]);
	return hash;
}

bool ids_have(const struct ids *ids, uint32_t id)
{
	for (uint32_t i = 0; i < ids->count; i++)
		if (ids->list[i] == id)
			return true;
	return false;
}

bool ids_equal(const struct ids *one, const struct ids *other)
{
	return one->count == other->count &&
	       (!one->count || memcmp(one->list, other->list, one->count * sizeof *one->list) == 0);
}

bool is_same_name(const char *one, const char *other)
{
	return one && other ? strcmp(one, other) == 0 : one == other;
}

void ids_add(struct log_record *record, struct ids *ids, uint32_t id)
{
	uint32_t at = ids->count;

	if (ids_have(ids, id))
		return;
	if (at == IDS_MAX)
		mistake(&record->reading, (struct position){0}, "more than %u nodes", IDS_MAX);
	ids->list = take_doubled(&record->reading, ids->list, at, sizeof *ids->list);
	for (; at && ids->list[at - 1] > id; at--)
		ids->list[at] = ids->list[at - 1];
	ids->list[at] = id;
	ids->count++;
}

struct ids ids_without(struct log_record *record, const struct ids *from, const struct ids *less)
{
	struct ids rest = {0};

	for (uint32_t i = 0; i < from->count; i++)
		if (!ids_have(less, from->list[i]))
			ids_add(record, &rest, from->list[i]);
	return rest;
}

struct log_source *record_source(struct log_record *record, const char *path, const char *host, bool anew)
{
	for (uint32_t i = record->count; i-- > 0 && !anew;)
		if (strcmp(record->sources[i].path, path) == 0 && strcmp(record->sources[i].host, host) == 0)
			return &record->sources[i];
	if (record->count == SOURCES_MAX)
		mistake(&record->reading, (struct position){0}, "more than %u hosts", SOURCES_MAX);
	record->sources = take_doubled(&record->reading, record->sources, record->count, sizeof *record->sources);
	record->sources[record->count] = (struct log_source){.path = path, .host = host};
	return &record->sources[record->count++];
}

struct fact *source_add(struct log_record *record, struct log_source *source, const struct fact *fact)
{
	source->facts = take_doubled(&record->reading, source->facts, source->count, sizeof *source->facts);
	source->facts[source->count] = *fact;
	return &source->facts[source->count++];
}
