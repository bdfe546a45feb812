/* Quorum devices that vote by themselves: `cluster: {qnetd: true}`. */
#include "sim/scenario/read/keys/read_qnetd.h"

#include <string.h>

#include "sim/scenario/read/keys/read_clients.h"
#include "sim/scenario/read/keys/read_device.h"

/* ---- is there a server? ---- */

/* A scenario that plays the device itself has none that votes. */
static bool plays_device(const struct tree *steps)
{
	for (uint32_t i = 0; steps != NULL && steps->kind == TREE_LIST && i < steps->count; i++) {
		const struct tree *step = steps->items[i];

		for (uint32_t k = 0; step->kind == TREE_MAP && k < step->count; k++) {
			enum verb verb = verb_by_name(step->items[2 * k]->text);

			if (verb >= VERB_QDEVICE_REGISTER && verb <= VERB_QDEVICE_MASTER_WINS)
				return true;
		}
	}
	return false;
}

static bool names_a_server(const struct conf *conf)
{
	return conf != NULL && conf->config.device_model != NULL && strcmp(conf->config.device_model, "net") == 0;
}

static const struct conf_device *read_settings(struct reader *reader, const struct tree *device)
{
	const struct device_section from = {
		.section = device, .config = reader->scenario->nodes[0].config, .at = device->at};

	return read_device(reader, &from);
}

/* That of a cluster or a reload, which may be NULL; NULL if it has none. */
static const struct tree *device_section_of(const struct tree *settings)
{
	const struct tree *quorum = settings != NULL ? tree_get(settings, "quorum") : NULL;

	return quorum != NULL ? tree_get(quorum, "device") : NULL;
}

/* Those of the first file that has a device. */
static const struct conf_device *find_settings(struct reader *reader, const struct fields *cluster,
					       const struct tree *steps)
{
	const struct tree *device = device_section_of(cluster->map);

	if (reader->scenario->conf != NULL && names_a_server(reader->scenario->conf))
		return &reader->scenario->conf->device;
	for (uint32_t i = 0; device == NULL && steps != NULL && steps->kind == TREE_LIST && i < steps->count; i++)
		device = device_section_of(tree_get(steps->items[i], "reload"));
	if (device == NULL)
		mistake(&reader->reading, field(cluster, "qnetd")->tree->at,
			"qnetd: no quorum device uses it: write quorum: {device: {model: net, votes: 1}}");
	return read_settings(reader, device);
}

void read_qnetd(struct reader *reader, const struct fields *cluster, const struct tree *steps)
{
	const struct field *given = field(cluster, "qnetd");
	struct scenario *scenario = reader->scenario;
	bool is_there = given != NULL ? given->number != 0 : names_a_server(scenario->conf) && !plays_device(steps);

	if (!is_there) {
		if (field(cluster, "quorum") != NULL && tree_get(field(cluster, "quorum")->tree, "device") != NULL)
			scenario->real_device =
				read_settings(reader, tree_get(field(cluster, "quorum")->tree, "device"));
		return;
	}
	if (scenario->node_count > VQ_PROCESSORS_MAX)
		mistake(&reader->reading, cluster->map->at, "qnetd: supports at most %u nodes", VQ_PROCESSORS_MAX);
	scenario->device = find_settings(reader, cluster, steps);
	for (uint32_t node = 0; node < scenario->node_count; node++)
		client_add_device(reader, node, cluster->map->at);
}

/* ---- steps ---- */

void need_qnetd(struct reader *reader, struct position at, const char *what)
{
	if (reader->scenario->device == NULL)
		mistake(&reader->reading, at, "%s: requires corosync-qdevice: add 'qnetd: true' to cluster", what);
}

/* Real devices may ask it, too: then there is something on it when programs run there. */
void need_server(struct reader *reader, struct position at)
{
	const struct scenario *scenario = reader->scenario;

	if (!(reader->names_program_node ? scenario_has_server(scenario) : scenario_has_server_programs(scenario)))
		need_qnetd(reader, at, "qnetd");
}

/* pass, fail, or {says: pass, takes: 2s}. True: it fails. */
static bool read_outcome(struct reader *reader, const struct tree *tree, uint64_t *takes_ns)
{
	static const char *const words[] = {"pass", "fail"};
	const struct tree *says = tree;
	struct fields fields;

	if (tree->kind == TREE_MAP) {
		fields_read(reader, &words_outcome, tree, &fields);
		says = field(&fields, "says")->tree;
		*takes_ns = field_number(&fields, "takes", 0);
	}
	(void)read_text(reader, says, "heuristics");
	return read_word(reader, says, "result", words, 2) == 1;
}

/* On some node, by now or from the start on. */
static bool has_heuristics(const struct reader *reader)
{
	bool any = reader->scenario->device->mode != HEURISTICS_OFF;

	for (uint32_t i = 0; i < reader->scenario->node_count; i++)
		any = any || (reader->devices[i] != NULL && reader->devices[i]->mode != HEURISTICS_OFF);
	return any;
}

void read_heuristics(struct reader *reader, const struct tree *value, struct step *step)
{
	bool seen[NODES_MAX] = {false};
	uint64_t *takes_ns;

	need_qnetd(reader, value->at, "heuristics");
	if (!has_heuristics(reader))
		mistake(&reader->reading, value->at,
			"heuristics: none are configured: give quorum.device.heuristics a mode and a command, as in "
			"{mode: on, exec_ping: ping}");
	expect_map(reader, value, "heuristics", "nodes to pass or fail");
	step->nodes.index = take(&reader->reading, value->count + 1, sizeof(*step->nodes.index));
	step->fails.index = take(&reader->reading, value->count + 1, sizeof(*step->fails.index));
	takes_ns = take(&reader->reading, value->count + 1, sizeof(*takes_ns));
	for (uint32_t i = 0; i < value->count; i++) {
		step->nodes.index[i] = read_key_node(reader, value->items[2 * i], "heuristics", seen);
		if (read_outcome(reader, value->items[2 * i + 1], &takes_ns[i]))
			step->fails.index[step->fails.count++] = step->nodes.index[i];
		if (takes_ns[i] > 0)
			step->takes_ns = takes_ns;
	}
	step->nodes.count = value->count;
}
