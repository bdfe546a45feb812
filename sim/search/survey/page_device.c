#include "sim/search/survey/page_device.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/world/qnetd/qnetd_rules.h"
#include "sim/conf/conf.h"

/* A scenario whose devices ask no server: taken to ask one with the defaults. */
void device_read(struct page_device *device, const struct scenario *scenario)
{
	static const struct conf_device usual = {
		.algorithm = "ffsplit", .tie_breaker = "lowest", .keep_active = true};
	const struct conf_device *conf = scenario->device ? scenario->device : &usual;

	if (scenario->conf && scenario->conf->device.algorithm)
		conf = &scenario->conf->device;
	*device = (struct page_device){
		.rules = qnetd_rules_of(scenario, conf),
		.conf = *conf,
	};
	if (scenario->conf && scenario->conf->device.refusal) {
		device->refusal = scenario->conf->device.refusal;
		device->refusal_line = scenario->conf->device.refusal_line;
		device->instead = start_advice(device->refusal);
	}
}

uint32_t device_server_node(const struct scenario *scenario)
{
	const struct conf *conf = scenario->conf;

	for (uint32_t node = 0; conf && conf->has_server_on_node && node < scenario->node_count; node++)
		if (scenario->nodes[node].nodeid == conf->nodes[conf->server_node].nodeid)
			return node;
	return SERVER_ON_NO_NODE;
}

struct step device_server_follows(struct step step, uint32_t node)
{
	step.server |= index_list_has(&step.nodes, node);
	for (uint32_t group = 0; group < step.group_count; group++)
		if (index_list_has(&step.groups[group], node)) {
			step.server = true;
			step.server_group = group;
		}
	return step;
}

uint64_t device_connect_ms(const struct scenario *scenario, const struct conf_device *conf)
{
	const struct vq_config *config = scenario->nodes[0].config;
	uint64_t timeout_ms =
		config->given & VQ_KEY_DEVICE_TIMEOUT ? config->device_timeout_ms : VQ_DEVICE_TIMEOUT_MS;
	uint64_t heartbeat_ms = timeout_ms * 4 / 5;

	if (conf->connect_timeout_ms)
		return conf->connect_timeout_ms;
	return heartbeat_ms < 1000 ? 1000 : heartbeat_ms > 120000 ? 120000 : heartbeat_ms;
}

static bool is_one_file(const struct scenario *scenario)
{
	for (uint32_t node = 1; node < scenario->node_count; node++)
		if (scenario->nodes[node].config != scenario->nodes[0].config)
			return false;
	return true;
}

bool device_take_out(const struct scenario *from, struct scenario *without)
{
	struct vq_config *config;
	struct scenario_node *nodes;

	if (!is_one_file(from))
		return false;
	config = allocate(1, sizeof *config);
	nodes = allocate(from->node_count, sizeof *nodes);
	*config = *from->nodes[0].config;
	config->given &= ~(uint32_t)VQ_KEY_DEVICE_VOTES;
	config->device_model = NULL;
	config->device_votes = 0;
	memcpy(nodes, from->nodes, from->node_count * sizeof *nodes);
	for (uint32_t node = 0; node < from->node_count; node++)
		nodes[node].config = config;
	*without = *from;
	without->nodes = nodes;
	without->device = NULL;
	return true;
}

void device_put_back(struct scenario *without)
{
	free((void *)(uintptr_t)without->nodes[0].config);
	free((void *)(uintptr_t)without->nodes);
}
