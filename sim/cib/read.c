/* Reads a CIB file, and strips its passwords and status. */
#include <stdlib.h>
#include <string.h>

#include "sim/cib/cib_values.h"
#include "sim/cib/cib.h"
#include "sim/cib/element.h"
#include "sim/cib/redact.h"
#include "sim/base/text_file.h"

#define BYTES_MAX (64u << 20)

struct cib_source {
	struct reading *reading;
	struct cib_element *root;
	char *text;
	size_t size;
};

/* Tools may have put messages or other elements before <cib. */
static char *find_cib_tag(char *text, const char *end)
{
	while ((text = memmem(text, (size_t)(end - text), "<cib", 4)) != NULL) {
		if (text + 4 < end && strchr(" \t\r\n/>", text[4]) != NULL)
			return text;
		text += 4;
	}
	return NULL;
}

static void parse_cib(void *context)
{
	struct cib_source *source = context;
	char *end = source->text + source->size, *begin = find_cib_tag(source->text, end), *close = end;

	source->root = begin == NULL ? cib_from_crmsh(source->reading, source->text) : NULL;
	if (source->root != NULL)
		return;
	if (begin == NULL)
		cib_reject_wrong_format(source->reading, source->text, source->size);
	for (char *at = source->text; at < begin; at++)
		if (*at != '\n')
			*at = ' ';
	while ((close = memrchr(begin, '<', (size_t)(close - begin))) != NULL && close > begin)
		if (end - close >= 6 && memcmp(close, "</cib>", 6) == 0) {
			end = close + 6;
			break;
		}
	source->root = xml_read(source->reading, source->text, (size_t)(end - source->text));
}

static void add_ticket(struct reading *reading, struct cib *cib, const struct cib_element *ticket)
{
	cib->tickets = take_doubled(reading, cib->tickets, cib->ticket_count, sizeof(*cib->tickets));
	cib->tickets[cib->ticket_count++] =
		(struct cib_ticket){cib_get(ticket, "id"), cib_is_true(cib_get(ticket, "granted")),
				    cib_is_true(cib_get(ticket, "standby"))};
}

/* The status section keeps each resource's last operation on each node, with its duration. */
static void record_duration(struct reading *reading, struct cib *cib, const struct cib_element *operation)
{
	int32_t ms = cib_number(cib_get(operation, "exec-time"), 0);

	if (ms > 0 && strcmp(cib_get(operation, "rc-code"), "0") == 0)
		cib_record_duration(reading, &cib->durations, &cib->duration_count,
				    (struct cib_op_duration){cib_get(operation->parent, "id"),
							     cib_get(operation, "operation"), (uint32_t)ms});
}

/* Records what is needed from the status section, then empties it: Pacemaker ignores it at startup. */
static void extract_status(struct reading *reading, struct cib *cib)
{
	struct cib_element *status = cib_ensure_child(reading, cib->root, "status");

	cib->has_status = status->first != NULL;
	EACH_ELEMENT(at, status, "ticket_state")
		add_ticket(reading, cib, at);
	EACH_ELEMENT(at, status, "lrm_rsc_op")
		record_duration(reading, cib, at);
	cib_find_primaries(reading, cib);
	cib->saved = cib_add(reading, NULL, "status", status->line);
	while (status->first != NULL)
		cib_move(status->first, cib->saved);
}

/* Checked before crm_verify runs, which takes half a minute for 30000 resources. */
static void check_resource_count(struct reading *reading, const struct cib *cib)
{
	uint32_t count = 0;

	EACH_ELEMENT(at, cib->root, "primitive")
		count++;
	if (count > CIB_RESOURCES_MAX)
		mistake(reading, (struct position){0, 0},
			"this CIB has %u resources, and at most %u can be simulated: remove some similar ones", count,
			CIB_RESOURCES_MAX);
}

struct cib_element *cib_parse_with_passwords(struct reading *reading, const char *path)
{
	struct cib_source source = {.reading = reading};
	const char *error;
	bool ok;

	source.text = file_read(path, BYTES_MAX, false, &source.size, &error);
	if (source.text == NULL)
		mistake(reading, (struct position){0, 0}, "%s", error);
	ok = attempt(reading, parse_cib, &source);
	free(source.text);
	if (!ok)
		mistake_follows(reading);
	if (cib_child(source.root, "configuration") == NULL)
		mistake(reading, (struct position){source.root->line, 0},
			"this CIB has no <configuration>; save it again with cibadmin --query > cib.xml");
	return source.root;
}

void cib_read(struct reading *reading, const char *path, struct cib *cib)
{
	*cib = (struct cib){0};
	cib->root = cib_parse_with_passwords(reading, path);
	(void)cib_redact(reading, cib->root);
	check_resource_count(reading, cib);
	cib->has_new_names = cib_use_old_fencing_names(reading, cib->root);
	extract_status(reading, cib);
	cib_list_plugin_hosts(reading, cib);
	cib_verify(reading, cib);
}
