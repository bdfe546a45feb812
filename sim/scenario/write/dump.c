/* A scenario as one line of JSON, for programs that are not written in C. */
#include <string.h>

#include "sim/conf/conf.h"
#include "sim/conf/conf_values.h"
#include "sim/conf/totem_options.h"
#include "sim/scenario/write/dump.h"
#include "sim/scenario/write/dump_parts.h"
#include "sim/scenario/read/keys/machine_keys.h"
#include "sim/scenario/program_faults.h"
#include "sim/scenario/read/keys/uidgid_key.h"
#include "sim/scenario/vocabulary.h"
#include "sim/scenario/read/keys/workload_key.h"
#include "sim/scenario/write/write_programs.h"
#include "sim/scenario/write/write_properties.h"
#include "sim/scenario/read/keys/ipc_step.h"

static void dump_nodes(struct dump *dump, const char *key, const struct index_list *nodes)
{
	json_open(&dump->json, key, '[');
	for (uint32_t i = 0; i < nodes->count; i++)
		json_number(&dump->json, NULL, id_of(dump, nodes->index[i]));
	json_close(&dump->json, ']');
}

/* Of a step that may be about the server of quorum devices. */
static void dump_machines(struct dump *dump, const struct step *step)
{
	dump_nodes(dump, "nodes", &step->nodes);
	if (step->server)
		json_bool(&dump->json, "qnetd", true);
}

static void dump_end(struct dump *dump, const char *key, uint32_t node)
{
	if (node == SERVER_INDEX)
		json_text(&dump->json, key, "qnetd");
	else
		json_number(&dump->json, key, id_of(dump, node));
}

static void dump_ring(struct dump *dump, const struct vq_ring_id *ring)
{
	json_open(&dump->json, "ring", '[');
	json_number(&dump->json, NULL, ring->nodeid);
	json_number(&dump->json, NULL, ring->seq);
	json_close(&dump->json, ']');
}

/* ---- configuration ------------------------------------------------------------------- */

static void dump_keys(struct dump *dump, const struct vq_config *config, uint32_t keys)
{
	for (const struct conf_key *key = conf_quorum.first; key < conf_quorum.end; key++)
		if (!(keys & (uint32_t)key->bit))
			continue;
		else if (key->kind == CONF_TEXT)
			json_text(&dump->json, key->name, conf_text(key, config));
		else
			json_number(&dump->json, key->name, conf_number(key, config));
}

static void dump_quorum(struct dump *dump, const struct vq_config *config)
{
	uint32_t device = config->given & conf_device_keys();

	json_open(&dump->json, "quorum", '{');
	dump_keys(dump, config, config->given & ~device);
	if (device) {
		json_open(&dump->json, "device", '{');
		dump_keys(dump, config, device);
		json_close(&dump->json, '}');
	}
	json_close(&dump->json, '}');
}

/* What devices that vote by themselves read. */
static void dump_served(struct dump *dump, const struct conf_device *device)
{
	json_open(&dump->json, "qnetd", '{');
	for (uint32_t i = 0; i < device->setting_count; i++)
		json_text(&dump->json, device->settings[i].key, device->settings[i].text);
	json_close(&dump->json, '}');
}

static void dump_config(struct dump *dump, const char *key, const struct vq_config *config,
			const struct conf_device *device)
{
	if (config == NULL) {
		json_text(&dump->json, key, NULL);
		return;
	}
	json_open(&dump->json, key, '{');
	dump_quorum(dump, config);
	json_open(&dump->json, "nodelist", '[');
	for (uint32_t i = 0; i < config->node_count; i++) {
		json_open(&dump->json, NULL, '{');
		json_number(&dump->json, "nodeid", config->nodes[i].nodeid);
		json_number(&dump->json, "quorum_votes", config->nodes[i].votes);
		json_close(&dump->json, '}');
	}
	json_close(&dump->json, ']');
	if (scenario_is_served(dump->scenario) && !conf_same_settings(device, dump->scenario->device))
		dump_served(dump, device);
	json_close(&dump->json, '}');
}

static void dump_overrides(struct dump *dump, const struct node_overrides *own)
{
	json_open(&dump->json, "overrides", '{');
	if (own->authkey)
		json_text(&dump->json, "authkey", own->authkey);
	if (own->cluster_name)
		json_text(&dump->json, "cluster_name", own->cluster_name);
	if (own->has_config_version)
		json_number(&dump->json, "config_version", own->config_version);
	json_close(&dump->json, '}');
}

static void dump_cluster(struct dump *dump)
{
	const struct scenario *scenario = dump->scenario;

	json_open(&dump->json, "cluster", '{');
	if (scenario->version == VQ_VERSION_NEXT)
		json_text(&dump->json, "corosync", "next");
	json_number(&dump->json, "capacity", scenario->capacity);
	json_open(&dump->json, "nodes", '[');
	for (uint32_t i = 0; i < scenario->node_count; i++) {
		json_open(&dump->json, NULL, '{');
		json_number(&dump->json, "nodeid", scenario->nodes[i].nodeid);
		if (scenario->nodes[i].name)
			json_text(&dump->json, "name", scenario->nodes[i].name);
		json_bool(&dump->json, "later", scenario->nodes[i].later.line != 0);
		if (scenario->nodes[i].stored_expected_votes)
			json_number(&dump->json, "stored_expected_votes", scenario->nodes[i].stored_expected_votes);
		if (scenario->nodes[i].overrides)
			dump_overrides(dump, scenario->nodes[i].overrides);
		dump_config(dump, "config", scenario->nodes[i].config, scenario_node_device(scenario, i, NULL));
		json_close(&dump->json, '}');
	}
	json_close(&dump->json, ']');
	if (scenario_is_served(scenario))
		dump_served(dump, scenario->device);
	json_open(&dump->json, "quirks_off", '[');
	for (int i = 0; i < VQ_QUIRK_COUNT; i++)
		if (scenario->quirks_off >> i & 1u)
			json_text(&dump->json, NULL, vq_quirk_name((enum vq_quirk)i));
	json_close(&dump->json, ']');
	json_close(&dump->json, '}');
}

static void dump_clients(struct dump *dump)
{
	json_open(&dump->json, "clients", '[');
	for (uint32_t i = 0; i < dump->scenario->client_count; i++) {
		const struct scenario_client *client = &dump->scenario->clients[i];

		if (client->real &&
		    client->library == LIBRARY_QUORUM) /* stored searches have a digest of this list */
			continue;
		json_open(&dump->json, NULL, '{');
		dump_client(dump, i);
		json_text(&dump->json, "dispatch", client->manual ? "manual" : "auto");
		json_open(&dump->json, "callbacks", '[');
		for (uint32_t k = 0; k < names_callbacks.count; k++)
			if (client->callbacks >> names_callbacks.list[k].value & 1u)
				json_text(&dump->json, NULL, names_callbacks.list[k].name);
		json_close(&dump->json, ']');
		json_number(&dump->json, "slow_ns", client->slow_ns);
		if (client->library == LIBRARY_QUORUM) {
			json_text(&dump->json, "library", client_library_name(client->library));
			json_number(&dump->json, "model", client->model);
		}
		json_text(&dump->json, "in_callback",
			  client->in_callback == VERB_NONE ? "none" : verb_name(client->in_callback));
		json_close(&dump->json, '}');
	}
	json_close(&dump->json, ']');
}

static void dump_choices(struct dump *dump)
{
	json_open(&dump->json, "choices", '[');
	for (uint32_t i = 0; i < dump->scenario->choice_count; i++) {
		const struct choice_made *made = &dump->scenario->choices[i];

		json_open(&dump->json, NULL, '{');
		json_text(&dump->json, "what", words_choices.words[made->kind].name);
		if (made->number == CHOICE_ALL)
			json_text(&dump->json, "number", "all");
		else
			json_number(&dump->json, "number", made->number);
		json_number(&dump->json, "picked", made->picked);
		json_close(&dump->json, '}');
	}
	json_close(&dump->json, ']');
}

/* ---- what steps do ------------------------------------------------------------------- */

static void dump_poll_ring(struct dump *dump, const struct step *step)
{
	if (step->ring_given)
		dump_ring(dump, &step->request.ring);
	else
		json_text(&dump->json, "ring", step->ring_stale ? "stale" : "current");
}

/* What a call takes, by its vocabulary: options of the client stand with the clients. */
static void dump_call(struct dump *dump, const struct step *step)
{
	const struct vocabulary *words = words_call(step->verb);
	const struct vq_request *request = &step->request;

	dump_client(dump, step->client);
	for (uint32_t i = 0; i < words->count; i++) {
		const char *name = words->words[i].name;

		if (strcmp(name, "of") == 0)
			json_number(&dump->json, name, request->nodeid);
		else if (strcmp(name, "votes") == 0)
			json_number(&dump->json, name, request->votes);
		else if (strcmp(name, "context") == 0)
			json_number(&dump->json, name,
				    step->verb == VERB_CONTEXT_SET ? step->context : request->context);
		else if (strcmp(name, "flags") == 0)
			json_number(&dump->json, name, request->flags);
		else if (strcmp(name, "name") == 0)
			json_text(&dump->json, name, request->name);
		else if (strcmp(name, "new_name") == 0)
			json_text(&dump->json, name, request->new_name);
		else if (strcmp(name, "cast_vote") == 0)
			json_number(&dump->json, name, request->cast_vote);
		else if (strcmp(name, "allow") == 0)
			json_number(&dump->json, name, request->allow);
		else if (strcmp(name, "ring") == 0)
			dump_poll_ring(dump, step);
		else if (strcmp(name, "type") == 0)
			json_number(&dump->json, name, step->dispatch_type);
	}
	dump_extra_info(dump, step->extra);
}

static void dump_groups(struct dump *dump, const struct step *step)
{
	json_open(&dump->json, "groups", '[');
	for (uint32_t i = 0; i < step->group_count; i++)
		dump_nodes(dump, NULL, &step->groups[i]);
	json_close(&dump->json, ']');
	if (step->server)
		json_number(&dump->json, "qnetd_in_group", step->server_group);
	if (step->server_groups == NULL)
		return;
	json_open(&dump->json, "qnetd_in_groups", '[');
	for (uint32_t i = 0; i < step->group_count; i++)
		if (group_has_server(step, i))
			json_number(&dump->json, NULL, i);
	json_close(&dump->json, ']');
}

static void dump_link(struct dump *dump, const struct step *step)
{
	if (step->group_count) {
		dump_groups(dump, step);
		json_bool(&dump->json, "both_ways", step->both_ways);
	} else {
		dump_end(dump, "from", step->link_from);
		dump_end(dump, "to", step->link_to);
	}
	if (step->link_has_number)
		json_number(&dump->json, "number", step->link_number);
	if (step->link_has_mtu)
		json_number(&dump->json, "mtu", step->link_mtu);
	if (step->link_has_loss)
		json_number(&dump->json, "loss_ppm", step->link_loss_ppm);
	if (step->link_has_latency)
		json_number(&dump->json, "latency_ns", step->link_latency_ns);
	if (step->link_has_up)
		json_bool(&dump->json, "up", step->link_up);
}

/* Those that were told first are told always: programs rely on them. */
static void dump_totem(struct dump *dump, const struct totem *totem)
{
	const struct conf_key *told_always = conf_totem.first + 5;

	json_open(&dump->json, "totem", '{');
	for (const struct conf_key *key = conf_totem.first; key < conf_totem.end; key++) {
		uint32_t value = conf_number(key, totem);
		char name[64];

		(void)snprintf(name, sizeof name, "%s%s", key->name, key->is_time ? "_ms" : "");
		if (value || key < told_always)
			json_number(&dump->json, name, value);
	}
	json_text(&dump->json, "transport", totem_transport_names[scenario_transport(dump->scenario)]);
	for (uint32_t i = 0; i < TOTEM_OPTION_COUNT; i++)
		if (totem_has_option(totem, i) && totem_option_word(totem, i))
			json_text(&dump->json, totem_option_keys[i].name, totem_option_word(totem, i));
		else if (totem_has_option(totem, i))
			json_number(&dump->json, totem_option_keys[i].name, totem->options[i]);
	json_close(&dump->json, '}');
}

static void dump_reload(struct dump *dump, const struct step *step)
{
	char key[16];

	if (step->refused != RELOAD_TAKEN)
		json_text(&dump->json, "refused", refused_reload_name(step->refused));
	dump_nodes(dump, "on", &step->nodes);
	if (step->totem != NULL)
		dump_totem(dump, step->totem);
	if (step->file_links)
		json_number(&dump->json, "links", step->file_links);
	json_open(&dump->json, "configs", '{');
	for (uint32_t i = 0; i < dump->scenario->node_count; i++)
		dump_config(dump, id_key(dump, i, key), step->configs[i],
			    scenario_node_device(dump->scenario, i, step));
	json_close(&dump->json, '}');
}

static void dump_fault(struct dump *dump, const struct step *step)
{
	if (step->fault_programs.count)
		json_text(&dump->json, "program", range_name(dump->scenario->programs, step->fault_programs));
	else
		dump_client(dump, step->client);
	if (step->fault_has_library)
		json_text(&dump->json, "library", client_library_name(step->fault_library));
	json_text(&dump->json, "call", fault_call_name(step) ? fault_call_name(step) : "any");
	if (step->fault_delay_ns)
		json_number(&dump->json, "delay_ns", step->fault_delay_ns);
	else
		json_text(&dump->json, "error", vq_error_name(step->fault_error));
	if (step->fault_repeats)
		json_number(&dump->json, "times", step->fault_repeats + 1);
	if (step->fault_for_ns)
		json_number(&dump->json, "duration_ns", step->fault_for_ns);
	if (step->fault_nth)
		json_number(&dump->json, "nth", step->fault_nth);
}

static void dump_ipc(struct dump *dump, const struct step *step)
{
	const struct ipc_step *ipc = step->ipc;
	char *request = ipc_request_text(ipc->request, ipc->size);

	json_number(&dump->json, "node", dump->scenario->nodes[step->nodes.index[0]].nodeid);
	json_number(&dump->json, "connection", ipc->connection);
	if (ipc->action == IPC_OPEN)
		json_text(&dump->json, "open", ipc_service_name(ipc->service));
	else if (ipc->action == IPC_SEND)
		json_text(&dump->json, "send", request);
	else
		json_bool(&dump->json, "close", true);
	free(request);
}

static void dump_injected(struct dump *dump, const struct step *step)
{
	const struct injected *injected = step->injected;
	const struct vq_message *message = &injected->message;

	json_number(&dump->json, "node", dump->scenario->nodes[step->nodes.index[0]].nodeid);
	json_number(&dump->json, "kind", message->kind);
	json_number(&dump->json, "about", message->about);
	json_number(&dump->json, "votes", message->votes);
	json_number(&dump->json, "expected_votes", message->expected_votes);
	json_number(&dump->json, "flags", message->flags);
	json_number(&dump->json, "cut", injected->cut);
	if (message->name != NULL)
		json_text(&dump->json, "name", message->name);
	if (message->new_name != NULL)
		json_text(&dump->json, "new_name", message->new_name);
	if (injected->more != NULL)
		json_text(&dump->json, "more", injected->more);
}

static void dump_verb(struct dump *dump, const struct step *step)
{
	switch (step->verb) {
	case VERB_NONE:
	case VERB_HEAL:
		break;
	case VERB_PARTITION:
		dump_groups(dump, step);
		break;
	case VERB_LINK:
		dump_link(dump, step);
		break;
	case VERB_RELOAD:
		dump_reload(dump, step);
		break;
	case VERB_WAIT:
		json_number(&dump->json, "duration_ns", step->wait_ns);
		break;
	case VERB_FAULT:
		dump_fault(dump, step);
		break;
	case VERB_KILL:
		dump_client(dump, step->client);
		break;
	case VERB_IPC:
		dump_ipc(dump, step);
		break;
	case VERB_INJECT:
		dump_injected(dump, step);
		break;
	case VERB_START:
		dump_machines(dump, step);
		json_bool(&dump->json, "together", step->together);
		break;
	case VERB_STOP:
	case VERB_CRASH:
		dump_machines(dump, step);
		json_bool(&dump->json, "wipe", step->wipe);
		dump_machine_fault(&dump->json, step);
		if (step->packet)
			json_number(&dump->json, "packet", step->packet);
		if (step->from_new_ring)
			json_bool(&dump->json, "from_new_ring", true);
		if (step->via)
			json_text(&dump->json, "via", stop_method_names[step->via]);
		if (step->has_killer)
			json_number(&dump->json, "by", dump->scenario->nodes[step->killer].nodeid);
		break;
	case VERB_DISK:
	case VERB_CLOCK:
		dump_nodes(dump, "nodes", &step->nodes);
		dump_machine_fault(&dump->json, step);
		break;
	case VERB_RESTART:
		dump_nodes(dump, "nodes", &step->nodes);
		if (step->has_down)
			json_number(&dump->json, "down_ns", step->down_ns);
		break;
	case VERB_PAUSE:
	case VERB_RESUME:
	case VERB_CANCEL_WAIT_FOR_ALL:
	case VERB_QDEVICE_START:
	case VERB_QDEVICE_STOP:
	case VERB_QDEVICE_KILL:
	case VERB_QDEVICE_PAUSE:
	case VERB_QDEVICE_RESUME:
		dump_machines(dump, step);
		if (step->disables)
			json_bool(&dump->json, "disable", true);
		break;
	case VERB_RUN:
	case VERB_SIGNAL:
		dump_program_step(&dump->json, step);
		break;
	case VERB_HEURISTICS:
		dump_nodes(dump, "nodes", &step->nodes);
		dump_nodes(dump, "fails", &step->fails);
		if (step->takes_ns == NULL)
			break;
		json_open(&dump->json, "takes_ns", '[');
		for (uint32_t i = 0; i < step->nodes.count; i++)
			json_number(&dump->json, NULL, step->takes_ns[i]);
		json_close(&dump->json, ']');
		break;
	default:
		dump_call(dump, step);
	}
}

/* ---- what steps expect ---------------------------------------------------------------- */

static void dump_state(struct dump *dump, const char *key, const struct expectation *always)
{
	if (always == NULL)
		return;
	json_open(&dump->json, key, '{');
	dump_expected(dump, always);
	json_close(&dump->json, '}');
}

static void dump_sometimes(struct dump *dump, const struct sometimes *sometimes)
{
	if (sometimes == NULL)
		return;
	json_open(&dump->json, "sometimes", '[');
	for (uint32_t i = 0; i < sometimes->count; i++) {
		dump_state(dump, NULL, sometimes->conditions[i].state);
		if (sometimes->conditions[i].state != NULL)
			continue;
		json_open(&dump->json, NULL, '{');
		dump_line_pattern(&dump->json, &sometimes->conditions[i].line);
		json_close(&dump->json, '}');
	}
	json_close(&dump->json, ']');
}

static void dump_expect(struct dump *dump, const struct expectation *expect)
{
	if (expect->at.line == 0)
		return;
	json_open(&dump->json, "expect", '{');
	dump_expected(dump, expect);
	dump_state(dump, "always", expect->always);
	if (expect->within_at.line)
		json_number(&dump->json, "within_ns", expect->within_ns);
	json_close(&dump->json, '}');
}

/* ---- the whole ------------------------------------------------------------------------- */

static void dump_steps(struct dump *dump)
{
	char number[STEP_NUMBER_MAX];

	json_open(&dump->json, "steps", '[');
	for (uint32_t i = 0; i < dump->scenario->step_count; i++) {
		const struct step *step = &dump->scenario->steps[i];

		json_open(&dump->json, NULL, '{');
		json_text(&dump->json, "verb", step_verb_name(step));
		dump_at(dump, step->at);
		if (dump->scenario->has_repeats)
			json_text(&dump->json, "number", step_number(dump->scenario, i, number));
		if (step->name != NULL)
			json_text(&dump->json, "step_name", step->name);
		json_bool(&dump->json, "settle", step->settle);
		if (step->has_at)
			json_number(&dump->json, "at_ns", step->at_ns);
		if (step->has_after)
			json_number(&dump->json, "after_ns", step->after_ns);
		if (step->input)
			json_text(&dump->json, "input", step->input);
		if (step->during)
			json_bool(&dump->json, "during", true);
		if (step->for_ns)
			json_number(&dump->json, "for_ns", step->for_ns);
		dump_verb(dump, step);
		dump_located(&dump->json, step->located);
		dump_expect(dump, &step->expect);
		json_close(&dump->json, '}');
	}
	json_close(&dump->json, ']');
}

static void dump_surroundings(struct dump *dump)
{
	const struct scenario *scenario = dump->scenario;

	dump_totem(dump, &scenario->totem);
	if (scenario->link_count)
		json_number(&dump->json, "links", scenario->link_count);
	json_open(&dump->json, "network", '{');
	json_number(&dump->json, "latency_ns", scenario->network.latency_ns);
	json_number(&dump->json, "jitter_ns", scenario->network.jitter_ns);
	json_number(&dump->json, "loss_ppm", scenario->network.loss_ppm);
	json_close(&dump->json, '}');
}

int scenario_dump_json(const struct scenario *scenario, FILE *to)
{
	struct dump dump = {{to, false}, scenario};

	json_open(&dump.json, NULL, '{');
	json_text(&dump.json, "scenario", scenario->name);
	json_text(&dump.json, "variant", scenario->variant);
	json_text(&dump.json, "path", scenario->path);
	dump_at(&dump, scenario->at);
	json_text(&dump.json, "description", scenario->description);
	if (scenario->simulated_only)
		json_text(&dump.json, "simulated_only", scenario->simulated_only);
	if (scenario->strict)
		json_bool(&dump.json, "strict", true);
	json_open(&dump.json, "tags", '[');
	for (uint32_t i = 0; i < scenario->tag_count; i++)
		json_text(&dump.json, NULL, scenario->tags[i]);
	json_close(&dump.json, ']');
	json_open(&dump.json, "findings", '[');
	for (uint32_t i = 0; i < scenario->finding_count; i++)
		json_text(&dump.json, NULL, scenario->findings[i].rule);
	json_close(&dump.json, ']');
	if (scenario->has_seed)
		json_number(&dump.json, "seed", scenario->seed);
	if (scenario->has_choices)
		dump_choices(&dump);
	dump_cluster(&dump);
	dump_surroundings(&dump);
	dump_machine_settings(&dump.json, scenario);
	dump_uidgid(&dump.json, scenario->uidgid);
	dump_workload(&dump.json, &scenario->workload);
	dump_programs(&dump.json, scenario);
	dump_clients(&dump);
	dump_state(&dump, "always", scenario->step_count ? scenario->steps[0].always_after : NULL);
	dump_program_properties(&dump.json, scenario);
	dump_sometimes(&dump, scenario_sometimes(scenario));
	dump_steps(&dump);
	json_close(&dump.json, '}');
	fputc('\n', to);
	return ferror(to) ? -1 : 0;
}
