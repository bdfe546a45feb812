/* How long actions of resources took, as CIBs and logs tell. */
#include <string.h>

#include "sim/cib/cib_values.h"

static bool is_timed(const char *action)
{
	static const char *const actions[] = {"start", "stop", "promote", "demote"};

	for (size_t i = 0; i < sizeof actions / sizeof *actions; i++)
		if (strcmp(actions[i], action) == 0)
			return true;
	return false;
}

size_t cib_base_id_length(const char *resource)
{
	const char *colon = strrchr(resource, ':');

	if (colon == NULL || colon == resource || colon[1] == '\0' ||
	    colon[1 + strspn(colon + 1, "0123456789")] != '\0')
		return strlen(resource);
	return (size_t)(colon - resource);
}

void cib_record_duration(struct reading *reading, struct cib_op_duration **deeds, uint32_t *count,
			 struct cib_op_duration deed)
{
	size_t length = cib_base_id_length(deed.resource);

	if (!is_timed(deed.action))
		return;
	for (uint32_t i = 0; i < *count; i++) {
		struct cib_op_duration *known = &(*deeds)[i];

		if (strlen(known->resource) != length || memcmp(known->resource, deed.resource, length) != 0 ||
		    strcmp(known->action, deed.action) != 0)
			continue;
		known->ms = deed.ms > known->ms ? deed.ms : known->ms;
		return;
	}
	deed.resource = take_text(reading, deed.resource, length);
	deed.action = take_text(reading, deed.action, strlen(deed.action));
	*deeds = cib_grow(reading, *deeds, *count, sizeof **deeds);
	(*deeds)[(*count)++] = deed;
}
