#include "sim/machine/link_faults.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/scenario/network_address.h"
#include "sim/scenario/stepwise.h"

#define IPV4_UDP_HEADER_BYTES 28u
#define IPV6_UDP_HEADER_BYTES 48u

struct link_fault { /* of one direction of one link */
	uint64_t latency_ns, last_ns;
	uint32_t loss_ppm;
	uint32_t mtu; /* 0: no limit */
	bool has_latency, has_loss, is_down;
};

struct link_faults {
	uint32_t node_count, link_count;
	const struct step *step;           /* that is being applied */
	struct network_address *addresses; /* by node, then link */
	struct link_fault faults[];        /* by sender, receiver, then link */
};

static size_t fault_count(uint32_t nodes, uint32_t links)
{
	return (size_t)nodes * nodes * links;
}

static size_t fault_index(const struct link_faults *faults, uint32_t from, uint32_t to, uint32_t link)
{
	return ((size_t)from * faults->node_count + to) * faults->link_count + link;
}

struct link_faults *link_faults_open(const struct scenario *scenario)
{
	uint32_t nodes = scenario->node_count, links = network_links(scenario);
	struct link_faults *faults;
	bool is_needed = scenario_is_stepwise(scenario);

	for (uint32_t i = 0; i < scenario->step_count; i++)
		is_needed |= link_needs_real_daemons(&scenario->steps[i]) || scenario->steps[i].link_has_number;
	if (!is_needed)
		return NULL;
	faults = allocate(1, sizeof *faults + fault_count(nodes, links) * sizeof *faults->faults);
	faults->node_count = nodes;
	faults->link_count = links;
	faults->addresses = allocate((size_t)nodes * links, sizeof *faults->addresses);
	for (uint32_t i = 0; i < nodes * links; i++)
		faults->addresses[i] = network_address_of(scenario, i / links, i % links);
	return faults;
}

void link_faults_close(struct link_faults *faults)
{
	if (faults)
		free(faults->addresses);
	free(faults);
}

static void change_fault(struct link_fault *fault, const struct step *step)
{
	if (step->link_has_mtu)
		fault->mtu = step->link_mtu;
	if (step->link_has_up)
		fault->is_down = !step->link_up;
	if (step->link_has_loss) {
		fault->has_loss = true;
		fault->loss_ppm = step->link_loss_ppm;
	}
	if (step->link_has_latency) {
		fault->has_latency = true;
		fault->latency_ns = step->link_latency_ns;
	}
}

static void change_direction(void *ctx, uint32_t from, uint32_t to)
{
	struct link_faults *faults = ctx;
	const struct step *step = faults->step;

	if (from >= faults->node_count || to >= faults->node_count) /* the quorum server */
		return;
	for (uint32_t link = 0; link < faults->link_count; link++)
		if (!step->link_has_number || step->link_number == link)
			change_fault(&faults->faults[fault_index(faults, from, to, link)], step);
}

void link_faults_step_begins(struct link_faults *faults, const struct step *step)
{
	if (!faults)
		return;
	faults->step = step;
	if (step->verb == VERB_LINK)
		link_each_way(step, change_direction, faults);
	if (step->verb == VERB_HEAL)
		memset(faults->faults, 0,
		       fault_count(faults->node_count, faults->link_count) * sizeof *faults->faults);
}

static bool is_address(const struct network_address *known, const uint8_t address[16])
{
	return known->is_ipv6 ? memcmp(known->bytes, address, 16) == 0 : memcmp(known->bytes, address + 12, 4) == 0;
}

void link_faults_apply(struct link_faults *faults, uint32_t from, uint32_t to, const uint8_t address[16], size_t size,
		       struct network_way *path)
{
	const struct network_address *addresses;
	struct link_fault *fault;
	uint32_t link;

	if (!faults || from >= faults->node_count || to >= faults->node_count)
		return;
	addresses = &faults->addresses[(size_t)to * faults->link_count];
	for (link = faults->link_count - 1; link && !is_address(&addresses[link], address);)
		link--;
	fault = &faults->faults[fault_index(faults, from, to, link)];
	size += addresses[link].is_ipv6 ? IPV6_UDP_HEADER_BYTES : IPV4_UDP_HEADER_BYTES;
	if (from == to)
		*path = (struct network_way){.is_open = true};
	if (fault->is_down)
		path->is_open = false;
	if (fault->has_loss)
		path->loss_ppm = fault->loss_ppm;
	if (fault->mtu && size > fault->mtu) /* as a loss, which is reported to the checker */
		path->loss_ppm = 1000000;
	if (fault->has_latency)
		path->latency_ns = fault->latency_ns;
	if (fault->has_latency && faults->link_count > 1)
		path->last_ns = &fault->last_ns;
}
