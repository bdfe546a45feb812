#include "sim/world/totem/consensus.h"

#include "sim/world/totem/knet_links.h"

struct departures { /* of the members of a node's ring, as that node sees them */
	uint64_t first_silent_ns, last_silent_ns;
	uint64_t last_leave_ns;
};

static struct departures find_departures(const struct world *world, uint32_t node)
{
	uint32_t slot = node_of(world, node)->ring;
	struct departures found = {.first_silent_ns = NEVER_NS};

	for (uint32_t i = 0; i < ring_of(world, slot)->member_count; i++) {
		uint32_t other = ring_members(world, slot)[i];
		struct knet_contact contact;

		if (other == node)
			continue;
		contact = knet_contact_between(world, node, other);
		if (contact.is_open && node_of(world, other)->ring == slot)
			continue;
		if (contact.ended_by_leave) {
			found.last_leave_ns = later_of(found.last_leave_ns, contact.ended_ns);
			continue;
		}
		found.first_silent_ns = sooner(found.first_silent_ns, contact.ended_ns);
		found.last_silent_ns = later_of(found.last_silent_ns, contact.ended_ns);
	}
	return found;
}

void consensus_note_lost(struct world *world, uint32_t slot, uint32_t component, uint32_t lost_count)
{
	const struct ring_state *ring = ring_of(world, slot);

	for (uint32_t i = 0; !world->knet && i < ring->member_count; i++) {
		const uint32_t member = ring_members(world, slot)[i];
		struct node_state *node = node_of(world, member);

		if (world->component[member] != component || node->ring != slot)
			continue;
		if (node->lost_ns < ring->broken_ns)
			node->lost_ns = ring->broken_ns;
		else if (lost_count > node->lost_count)
			node->lost_ns = state_of(world)->now_ns;
		node->lost_count = lost_count;
	}
}

/*
 * The timeout starts when the token is given up, and with knet again when a member leaves cleanly or a link to another ring comes up.
 * A member that falls silent while it runs has already answered, so the others wait for it until the next timeout as well.
 */
uint64_t consensus_ends_ns(const struct world *world, uint32_t node, const struct totem_times *times)
{
	uint64_t start_ns = ring_of(world, node_of(world, node)->ring)->broken_ns + times->token_ms * SCENARIO_MS;
	uint64_t timeout_ns = times->consensus_ms * SCENARIO_MS, restart_ns;
	struct departures departures = {.last_silent_ns = node_of(world, node)->lost_ns};

	if (!timeout_ns)
		return start_ns;
	if (world->knet) {
		departures = find_departures(world, node);
		restart_ns = later_of(departures.last_leave_ns, knet_met_ns(world, node));
		if (restart_ns > departures.first_silent_ns)
			start_ns = restart_ns;
	}
	if (departures.last_silent_ns <= start_ns)
		return start_ns + timeout_ns;
	return start_ns + ((departures.last_silent_ns - start_ns) / timeout_ns + 2) * timeout_ns;
}

/* A ring last saw its token up to a hold time before a member fell silent, and real daemons are anywhere in that cycle. */
void consensus_widen(const struct world *world, uint32_t node, uint64_t *from_ns, uint64_t *until_ns)
{
	const uint64_t broken_ns = ring_of(world, node_of(world, node)->ring)->broken_ns;
	struct totem_times times;
	uint64_t hold_ns, age_ns, ends_ns;

	if (broken_ns == NEVER_NS)
		return;
	times = daemon_times(world, node);
	hold_ns = times.hold_ms * SCENARIO_MS;
	age_ns = find_departures(world, node).first_silent_ns - broken_ns;
	ends_ns = consensus_ends_ns(world, node, &times);
	if (age_ns > hold_ns || ends_ns <= state_of(world)->now_ns + 1 || ends_ns + age_ns < *from_ns ||
	    ends_ns + age_ns > *until_ns + hold_ns)
		return;
	*from_ns = sooner(*from_ns, ends_ns - 1);
	*until_ns = later_of(*until_ns, ends_ns + 1);
}
