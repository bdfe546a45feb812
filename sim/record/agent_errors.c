#include "sim/record/agent_errors.h"

#include <string.h>

#define FENCE_AGENT "fence_"
#define LEVEL "ERROR: "

struct substring {
	const char *text; /* NULL: there is none */
	size_t size;
};

/* A line may be cut before `close`. */
static struct substring between(const char *text, const char *open, const char *close)
{
	const char *begin = strstr(text, open), *end;

	if (!begin)
		return (struct substring){0};
	begin += strlen(open);
	end = *close ? strstr(begin, close) : NULL;
	return (struct substring){begin, end ? (size_t)(end - begin) : strlen(begin)};
}

static struct substring exit_reason(const char *text)
{
	const struct substring result = between(text, "Unexpected result (", ") was recorded");
	const char *colon = result.text ? memchr(result.text, ':', result.size) : NULL;
	struct substring reason = between(text, "exitreason='", "',");

	if (colon && colon[1] == ' ')
		return (struct substring){colon + 2, result.size - (size_t)(colon + 2 - result.text)};
	if (!reason.text && strstr(text, " returned '"))
		reason = between(text, "' (", ") at ");
	reason.size -= reason.size && reason.text[reason.size - 1] == '\'' && !reason.text[reason.size];
	return reason.size == strlen("none") && memcmp(reason.text, "none", reason.size) == 0 ? (struct substring){0}
											      : reason;
}

static bool is_fence_error(struct substring message)
{
	static const char *const signs[] = {"ERROR", "Error", "Failed", "Unable", "imed out"};

	if (memmem(message.text, message.size, "'-h'", 4))
		return false;
	for (size_t i = 0; i < sizeof signs / sizeof *signs; i++)
		if (memmem(message.text, message.size, signs[i], strlen(signs[i])))
			return true;
	return false;
}

static struct substring fence_error(const struct log_entry *entry)
{
	struct substring message;
	const char *level;

	if (strstr(entry->source, FENCE_AGENT)) {
		message = (struct substring){entry->text, strlen(entry->text)};
	} else if ((strstr(entry->source, "fenced") || strstr(entry->source, "stonith")) &&
		   strstr(entry->text, FENCE_AGENT)) {
		message = between(entry->text, "stderr: [ ", " ]");
		message = message.text ? message : between(entry->text, "error output [ ", " ]");
	} else {
		return (struct substring){0};
	}
	if (!message.text || !is_fence_error(message))
		return (struct substring){0};
	level = memmem(message.text, message.size, LEVEL, strlen(LEVEL)); /* which follows a time */
	level = level ? level + strlen(LEVEL) : message.text;
	return (struct substring){level, message.size - (size_t)(level - message.text)};
}

void agent_error_parse(struct log_record *record, const struct log_entry *entry, struct fact *fact)
{
	struct substring reason = {0}, resource = {0};

	if (fact->kind) {
		reason = fact->place ? exit_reason(entry->text) : reason;
	} else if (entry->program && entry->program[strcspn(entry->program, "( ")] == '(') { /* AGENT(RESOURCE) */
		resource = between(entry->program, "(", ")");
		reason = between(entry->text, LEVEL, "");
	} else if (entry->program) {
		reason = fence_error(entry);
	}
	reason.size -= reason.size && reason.text[reason.size - 1] == '.';
	if (!reason.size)
		return;
	fact->kind = fact->kind ? fact->kind : FACT_AGENT_ERROR;
	fact->reason = record_printable(record, reason.text, reason.size);
	if (resource.size)
		fact->name = record_printable(record, resource.text, resource.size);
}
