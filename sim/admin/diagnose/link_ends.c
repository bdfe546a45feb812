#include "sim/admin/diagnose/link_ends.h"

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

void claim_for_ends(struct incident *incident, const struct link_ends *ends, struct claim claim)
{
	incident_add_node(incident, ends->one);
	incident_add_node(incident, ends->other);
	claim.node = ends->one ? ends->one : ends->other;
	claim.peer = ends->one ? ends->other : NULL;
	incident_claim(incident, &claim);
}
