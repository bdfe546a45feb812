/* States of the moment: what somebody has set for a while, and a cluster would do without. */
#include <string.h>

#include "sim/cib/cib.h"

bool cib_has_moments(const struct cib *cib)
{
	for (uint32_t i = 0; i < cib->note_count; i++)
		if (cib->notes[i].moment != NULL)
			return true;
	return false;
}

/* All constraints that wait for the ticket. */
static void drop_ticket(const struct cib *cib, const char *ticket)
{
	struct cib_element *next;

	for (struct cib_element *at = cib->root; at != NULL; at = next) {
		next = cib_behind(at, cib->root);
		if (!cib_is(at, "rsc_ticket"))
			next = cib_following(at, cib->root);
		else if (strcmp(cib_get(at, "ticket"), ticket) == 0)
			cib_remove(at);
	}
}

void cib_end_moments(struct cib *cib)
{
	uint32_t kept = 0;

	for (uint32_t i = 0; i < cib->note_count; i++) {
		const struct cib_note *note = &cib->notes[i];

		if (note->moment != NULL && cib_is(note->moment, "rsc_ticket"))
			drop_ticket(cib, note->id);
		else if (note->moment != NULL)
			cib_remove(note->moment);
		else
			cib->notes[kept++] = cib->notes[i];
	}
	cib->note_count = kept;
}

void cib_put_off_moments(struct cib *cib)
{
	for (uint32_t i = 0; i < cib->note_count; i++)
		if (cib->notes[i].later != NULL)
			cib_remove(cib->notes[i].moment);
}
