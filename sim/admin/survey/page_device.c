#include "sim/admin/survey/page_device.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/conf/conf_values.h"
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
	uint64_t heartbeat_ms = (uint64_t)conf_effective(scenario->nodes[0].config, VQ_KEY_DEVICE_TIMEOUT) * 4 / 5;

	if (conf->connect_timeout_ms)
		return conf->connect_timeout_ms;
	return heartbeat_ms < 1000 ? 1000 : heartbeat_ms > 120000 ? 120000 : heartbeat_ms;
}

bool variant_open(struct cluster_variant *variant, const struct scenario *scenario)
{
	const struct vq_config *config = scenario->nodes[0].config;

	for (uint32_t node = 1; node < scenario->node_count; node++)
		if (scenario->nodes[node].config != config)
			return false;
	*variant =
		(struct cluster_variant){*scenario, *config, allocate(scenario->node_count, sizeof *variant->nodes),
					 allocate(config->node_count + 1u, sizeof *variant->votes)};
	for (uint32_t i = 0; i < config->node_count; i++)
		variant->votes[i] = config->nodes[i];
	for (uint32_t node = 0; node < scenario->node_count; node++) {
		variant->nodes[node] = scenario->nodes[node];
		variant->nodes[node].config = &variant->config;
	}
	variant->config.nodes = variant->votes;
	variant->scenario.nodes = variant->nodes;
	return true;
}

const struct scenario *variant_without_device(struct cluster_variant *variant)
{
	variant->config.given &= ~(uint32_t)VQ_KEY_DEVICE_VOTES;
	variant->config.device_model = NULL;
	variant->config.device_votes = 0;
	variant->scenario.device = NULL;
	return &variant->scenario;
}

void variant_close(struct cluster_variant *variant)
{
	free(variant->votes);
	free(variant->nodes);
}
