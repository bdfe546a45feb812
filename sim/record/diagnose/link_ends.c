#include "sim/record/diagnose/link_ends.h"

void add_failed_link(const struct log_timeline *timeline, struct link_ends *ends, struct log_event *down)
{
	const struct log_node *peer = timeline_node(timeline, down->fact->nodeid);

	if (!ends->first)
		*ends = (struct link_ends){.one = down->node, .other = peer, .first = down};
	ends->links |= down->fact->kind == FACT_UNREACHABLE ? UINT32_MAX : LINK_BIT(down);
	if (ends->one != down->node && ends->one != peer)
		ends->one = NULL;
	if (ends->other != down->node && ends->other != peer)
		ends->other = NULL;
}

const char *name_ends(struct diagnosis *diagnosis, struct incident *incident, const struct link_ends *ends)
{
	const struct log_timeline *timeline = &diagnosis->timeline;

	incident_add_node(diagnosis, incident, ends->one);
	incident_add_node(diagnosis, incident, ends->other);
	if (ends->one && ends->other)
		return diagnosis_text(diagnosis, "between %s and %s", timeline_label(timeline, ends->one),
				      timeline_label(timeline, ends->other));
	if (ends->one || ends->other)
		return diagnosis_text(diagnosis, "of %s",
				      timeline_label(timeline, ends->one ? ends->one : ends->other));
	return "of several nodes";
}
