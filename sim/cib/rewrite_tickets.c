/*
 * Tickets of clusters that span sites. They are no part of a configuration: who grants them (booth, or people) is not
 * simulated, and a cluster that starts anew has none. So a ticket that is granted stays so.
 */
#include <string.h>

#include "sim/cib/cib_values.h"
#include "sim/cib/rewrite.h"

static bool is_granted(const struct cib *cib, const char *ticket)
{
	for (uint32_t i = 0; i < cib->ticket_count; i++)
		if (cib->tickets[i].granted && !cib->tickets[i].standby && strcmp(cib->tickets[i].id, ticket) == 0)
			return true;
	return !cib->has_status;
}

static struct cib_note ticket_note(struct reading *reading, const struct cib *cib, struct cib_element *constraint)
{
	const char *ticket = cib_get(constraint, "ticket");
	struct cib_note note = {.kind = CIB_CHANGED, .code = "ticket", .id = ticket, .line = constraint->line};

	if (is_granted(cib, ticket)) {
		note.text =
			take_format(reading,
				    "The ticket %s counts as granted at all times%s. After a power loss yours may "
				    "have to be granted again.",
				    ticket, cib->has_status ? "" : ": the file does not say whether it is");
		return note;
	}
	note.kind = CIB_SETTING;
	note.temporary = constraint;
	note.text = take_format(reading,
				"The ticket %s was not granted when the file was saved: what needs it stays "
				"down.",
				ticket);
	note.pcs = note.crmsh =
		take_format(reading, "crm_ticket --ticket %s --grant --force", cib_shell_word(reading, ticket));
	return note;
}

/* Several constraints may name one ticket. */
static bool is_told(const struct cib *cib, const char *ticket)
{
	for (uint32_t i = 0; i < cib->note_count; i++)
		if (strcmp(cib->notes[i].code, "ticket") == 0 && strcmp(cib->notes[i].id, ticket) == 0)
			return true;
	return false;
}

void cib_freeze_tickets(struct reading *reading, struct cib *cib)
{
	struct cib_element *next;

	for (struct cib_element *at = cib->root; at != NULL; at = next) {
		next = cib_walk(at, cib->root);
		if (!cib_is(at, "rsc_ticket"))
			continue;
		if (!is_told(cib, cib_get(at, "ticket")))
			cib_note(reading, cib, ticket_note(reading, cib, at));
		if (!is_granted(cib, cib_get(at, "ticket")))
			continue;
		next = cib_walk_past(at, cib->root);
		cib_remove(at);
	}
}
