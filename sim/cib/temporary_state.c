/* Removes temporary states, such as standby, maintenance and bans, from a rewritten CIB. */
#include <string.h>

#include "sim/cib/cib.h"

bool cib_has_temporary_state(const struct cib *cib)
{
	for (uint32_t i = 0; i < cib->note_count; i++)
		if (cib->notes[i].temporary != NULL)
			return true;
	return false;
}

/* Removes all constraints that depend on the ticket. */
static void drop_ticket(const struct cib *cib, const char *ticket)
{
	EACH_ELEMENT(at, cib->root, "rsc_ticket")
		if (strcmp(cib_get(at, "ticket"), ticket) == 0)
			cib_remove(at);
}

void cib_clear_temporary_state(struct cib *cib)
{
	uint32_t kept = 0;

	for (uint32_t i = 0; i < cib->note_count; i++) {
		const struct cib_note *note = &cib->notes[i];

		if (note->temporary != NULL && cib_is(note->temporary, "rsc_ticket"))
			drop_ticket(cib, note->id);
		else if (note->temporary != NULL)
			cib_remove(note->temporary);
		else
			cib->notes[kept++] = cib->notes[i];
	}
	cib->note_count = kept;
}

void cib_defer_temporary_state(struct cib *cib)
{
	for (uint32_t i = 0; i < cib->note_count; i++)
		if (cib->notes[i].set_command != NULL)
			cib_remove(cib->notes[i].temporary);
}
