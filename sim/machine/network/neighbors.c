/*
 * The neighbor (ARP) cache, with the default times of arp(7). Entries have no timers: their state is worked out when
 * a packet needs them. The kernel's own requests are no packets, and are answered at once or not at all.
 */
#include "sim/base/ensure.h"
#include "sim/machine/network/network_stack.h"

#define REACHABLE_NS (30 * SECOND_NS)
#define PROBE_DELAY_NS (5 * SECOND_NS)
#define PROBING_NS (3 * SECOND_NS)

static struct neighbor_entry *find_entry(const struct network_host *host, const uint8_t address[16])
{
	for (uint32_t i = 0; i < host->neighbor_count; i++)
		if (same_address(host->neighbors[i].address, address))
			return &host->neighbors[i];
	return NULL;
}

static bool holds(const struct node_network *network, uint32_t node, const uint8_t address[16])
{
	return host_answers_for(&network->hosts[node], address) && kernel_runs(network, node);
}

/* UINT64_MAX: no reply comes back. */
static uint64_t round_trip_ns(const struct node_network *network, uint32_t node, uint32_t other)
{
	struct network_way there = network->plan.path(network->plan.ctx, node, other),
			   back = network->plan.path(network->plan.ctx, other, node);

	return there.is_open && back.is_open ? there.latency_ns + back.latency_ns : UINT64_MAX;
}

static void set_reachable(const struct node_network *network, struct neighbor_entry *entry)
{
	entry->stale_ns = network_now_ns(network) + REACHABLE_NS;
	entry->probe_ns = 0;
}

/* Until its probes have failed, a stale entry is used as it is. */
static bool is_usable(const struct node_network *network, uint32_t node, struct neighbor_entry *entry)
{
	uint64_t now_ns = network_now_ns(network);

	if (now_ns < entry->stale_ns)
		return true;
	if (!entry->probe_ns)
		entry->probe_ns = now_ns + PROBE_DELAY_NS;
	if (now_ns >= entry->probe_ns && holds(network, entry->holder, entry->address) &&
	    round_trip_ns(network, node, entry->holder) != UINT64_MAX)
		set_reachable(network, entry);
	return !entry->probe_ns || now_ns < entry->probe_ns + PROBING_NS;
}

/* Of several holders, the first to reply wins. */
static uint32_t broadcast_request(const struct node_network *network, uint32_t node, const uint8_t address[16])
{
	uint32_t holder = NO_NODE;
	uint64_t fastest_ns = UINT64_MAX;

	for (uint32_t other = 0; other < network->host_count; other++) {
		uint64_t reply_ns;

		if (other == node || !holds(network, other, address))
			continue;
		reply_ns = round_trip_ns(network, node, other);
		if (reply_ns < fastest_ns) {
			fastest_ns = reply_ns;
			holder = other;
		} else if (holder == NO_NODE) {
			holder = NEIGHBOR_FILTERED;
		}
	}
	return holder;
}

uint32_t neighbor_resolve(struct node_network *network, uint32_t node, const uint8_t address[16])
{
	struct network_host *host = &network->hosts[node];
	struct neighbor_entry *entry = find_entry(host, address);
	uint32_t holder;

	if (entry && is_usable(network, node, entry))
		return entry->holder;
	if (entry)
		*entry = host->neighbors[--host->neighbor_count];
	holder = broadcast_request(network, node, address);
	if (holder >= network->host_count)
		return holder;
	host->neighbors = reallocate(host->neighbors, host->neighbor_count + 1, sizeof *host->neighbors);
	entry = &host->neighbors[host->neighbor_count++];
	memcpy(entry->address, address, sizeof entry->address);
	entry->holder = holder;
	set_reachable(network, entry);
	return holder;
}

void neighbor_confirm(struct node_network *network, uint32_t node, const uint8_t address[16])
{
	struct neighbor_entry *entry = find_entry(&network->hosts[node], address);

	if (entry)
		set_reachable(network, entry);
}

void neighbor_announced(struct node_network *network, uint32_t node, const uint8_t address[16], uint32_t holder)
{
	struct neighbor_entry *entry = find_entry(&network->hosts[node], address);

	if (!entry || (entry->holder == holder && !entry->probe_ns))
		return;
	entry->holder = holder;
	entry->stale_ns = entry->probe_ns = 0;
}
