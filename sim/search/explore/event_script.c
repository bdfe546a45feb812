#include "sim/search/explore/event_script.h"

#include "sim/base/ensure.h"
#include "sim/conf/conf.h"

static void add_clients(struct event_script *script)
{
	struct scenario *scenario = &script->scenario;
	struct scenario_client *clients = arena_take(&script->arena, scenario->node_count, sizeof *clients);

	for (uint32_t node = 0; node < scenario->node_count; node++)
		clients[node] =
			(struct scenario_client){.name = scenario->device ? "corosync-qdevice" : EXPLORE_CLIENT,
						 .node = node,
						 .qdevice = scenario->device != NULL,
						 .callbacks = CLIENT_ALL_CALLBACKS};
	scenario->clients = clients;
	scenario->client_count = scenario->node_count;
}

void event_script_open(struct event_script *script, const struct scenario *cluster,
		       const struct probe_service *service, bool has_calls, uint32_t events_max)
{
	struct scenario *scenario = &script->scenario;
	struct index_list all = {0};

	*script = (struct event_script){.scenario = *cluster, .first_event = service && service->lost ? 2 : 1};
	scenario->device = service ? service->device : NULL;
	scenario->client_count = 0;
	if (scenario->device || has_calls)
		add_clients(script);
	scenario->step_count = script->first_event + events_max + 1;
	scenario->steps = script->steps = arena_take(&script->arena, scenario->step_count, sizeof *script->steps);
	for (uint32_t i = 0; i < scenario->step_count; i++)
		script->steps[i] = (struct step){.verb = VERB_NONE, .settle = true};
	all.index = arena_take(&script->arena, scenario->node_count, sizeof *all.index);
	for (; all.count < scenario->node_count; all.count++)
		all.index[all.count] = all.count;
	script->steps[0] = (struct step){.verb = VERB_START, .settle = true, .together = true, .nodes = all};
	if (service && service->lost)
		script->steps[1] = (struct step){.verb = VERB_CRASH, .settle = true, .process = true, .server = true};
}

void event_script_close(struct event_script *script)
{
	arena_free(script->arena.blocks);
}

const struct conf_device *served_device(const struct scenario *scenario)
{
	const char *model = scenario->conf ? scenario->conf->config.device_model : NULL;

	if (scenario->at.line == 0 && model && strcmp(model, "net") == 0)
		return &scenario->conf->device;
	return scenario_is_served(scenario) ? scenario->device : NULL;
}
