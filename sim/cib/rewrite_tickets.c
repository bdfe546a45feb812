/*
 * Tickets of multi-site clusters. They are state, not configuration, so a newly started cluster has none, and neither
 * booth nor an administrator is simulated. A ticket that was granted therefore counts as always granted.
 */
#include <string.h>

#include "sim/cib/cib_values.h"
#include "sim/cib/rewrite.h"

static struct cib_ticket state_of(const struct cib *cib, const char *ticket)
{
	for (uint32_t i = 0; i < cib->ticket_count; i++)
		if (strcmp(cib->tickets[i].id, ticket) == 0)
			return cib->tickets[i];
	return (struct cib_ticket){ticket, !cib->has_status, false};
}

static bool is_granted(const struct cib *cib, const char *ticket)
{
	return state_of(cib, ticket).granted && !state_of(cib, ticket).standby;
}

static void note_ticket(struct reading *reading, struct cib *cib, struct cib_element *constraint)
{
	const char *ticket = cib_get(constraint, "ticket");
	bool granted = state_of(cib, ticket).granted;
	struct cib_note *note;

	if (is_granted(cib, ticket)) {
		cib_note(reading, cib, CIB_CHANGED, "ticket", ticket, constraint->line,
			 "Ticket %s is treated as always granted%s. In a real cluster it may have to be "
			 "granted again after a power loss.",
			 ticket, cib->has_status ? "" : ", because the file does not record its state");
		return;
	}
	note = cib_note(reading, cib, CIB_SETTING, "ticket", ticket, constraint->line,
			"Ticket %s was %s when the file was saved: what depends on it is not started or promoted.",
			ticket, granted ? "in standby" : "not granted");
	note->temporary = constraint;
}

/* Several constraints may name one ticket. */
static bool has_note(const struct cib *cib, const char *ticket)
{
	for (uint32_t i = 0; i < cib->note_count; i++)
		if (strcmp(cib->notes[i].code, "ticket") == 0 && strcmp(cib->notes[i].id, ticket) == 0)
			return true;
	return false;
}

void cib_freeze_tickets(struct reading *reading, struct cib *cib)
{
	EACH_ELEMENT(at, cib->root, "rsc_ticket") {
		if (!has_note(cib, cib_get(at, "ticket")))
			note_ticket(reading, cib, at);
		if (is_granted(cib, cib_get(at, "ticket")))
			cib_remove(at);
	}
}
