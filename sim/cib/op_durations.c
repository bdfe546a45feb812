/* Collects the durations of resource operations, from CIBs and logs. */
#include <string.h>

#include "sim/base/text.h"
#include "sim/cib/cib_values.h"

static bool is_timed(const char *action)
{
	static const char *const actions[] = {"start", "stop", "promote", "demote", NULL};

	return text_is_in(action, actions);
}

size_t cib_base_id_length(const char *resource)
{
	const char *colon = strrchr(resource, ':');

	if (colon == NULL || colon == resource || colon[1] == '\0' ||
	    colon[1 + strspn(colon + 1, "0123456789")] != '\0')
		return strlen(resource);
	return (size_t)(colon - resource);
}

void cib_record_duration(struct reading *reading, struct cib_op_duration **durations, uint32_t *count,
			 struct cib_op_duration duration)
{
	size_t length = cib_base_id_length(duration.resource);

	if (!is_timed(duration.action))
		return;
	for (uint32_t i = 0; i < *count; i++) {
		struct cib_op_duration *known = &(*durations)[i];

		if (strlen(known->resource) != length || memcmp(known->resource, duration.resource, length) != 0 ||
		    strcmp(known->action, duration.action) != 0)
			continue;
		known->ms = duration.ms > known->ms ? duration.ms : known->ms;
		return;
	}
	duration.resource = take_text(reading, duration.resource, length);
	duration.action = take_text(reading, duration.action, strlen(duration.action));
	*durations = take_doubled(reading, *durations, *count, sizeof **durations);
	(*durations)[(*count)++] = duration;
}
