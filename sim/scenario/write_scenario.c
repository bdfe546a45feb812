/*
 * A scenario as YAML. The corosync.conf of each node is said as the reader takes it:
 * what all have alike for the cluster, the rest beside the node.
 */
#include "sim/scenario/write_scenario.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/conf/conf.h"
#include "sim/conf/build_settings.h"
#include "sim/conf/conf_values.h"
#include "sim/conf/knet_settings.h"
#include "sim/conf/totem_options.h"
#include "sim/scenario/read/keys/machine_keys.h"
#include "sim/scenario/read/keys/uidgid_key.h"
#include "sim/scenario/vocabulary.h"
#include "sim/scenario/write/write_expect.h"
#include "sim/scenario/read/keys/workload_key.h"
#include "sim/scenario/write/write_programs.h"
#include "sim/scenario/write/write_properties.h"
#include "sim/scenario/write/writer.h"

/* ---- corosync.conf ------------------------------------------------------------------- */

/* The keys of `wanted`, each of which is given. */
static void write_keys(struct scenario_writer *writing, const struct vq_config *config, uint32_t wanted)
{
	for (const struct conf_key *key = conf_quorum.first; key < conf_quorum.end; key++)
		if (!(wanted & (uint32_t)key->bit))
			continue;
		else if (key->kind == CONF_TEXT)
			yaml_text(&writing->yaml, key->name, conf_text(key, config) ? conf_text(key, config) : "");
		else if (key->is_time)
			yaml_duration(&writing->yaml, key->name, conf_number(key, config) * SCENARIO_MS);
		else
			yaml_number(&writing->yaml, key->name, conf_number(key, config));
}

struct settings_written {                 /* what corosync-qdevice reads */
	const struct conf_device *device; /* NULL: nothing of it */
	const struct conf_device *beside; /* what all have, where a node has its own; NULL: this is that */
	bool are_new;                     /* that there are none must be said, too */
};

static bool is_given_beside(const struct settings_written *written, const struct conf_setting *setting)
{
	const char *beside = written->beside != NULL ? conf_device_setting(written->beside, setting->key) : NULL;

	return beside != NULL && strcmp(beside, setting->text) == 0;
}

/* Those of net or heuristics; their keys are sorted. */
static void write_settings(struct scenario_writer *writing, const struct settings_written *written,
			   const char *section)
{
	const struct conf_device *device = written->device;
	size_t size = strlen(section);
	bool any = false;

	for (uint32_t i = 0; device != NULL && i < device->setting_count; i++) {
		const struct conf_setting *setting = &device->settings[i];

		if (strncmp(setting->key, section, size) != 0 || setting->key[size] != '.' ||
		    is_given_beside(written, setting))
			continue;
		if (!any)
			yaml_open(&writing->yaml, section, '{');
		any = true;
		if (setting->text[strspn(setting->text, "0123456789")] == '\0' && setting->text[0] != '\0')
			yaml_word(&writing->yaml, setting->key + size + 1, setting->text);
		else
			yaml_text(&writing->yaml, setting->key + size + 1, setting->text);
	}
	if (any)
		yaml_close(&writing->yaml, '}');
}

static void write_quorum(struct scenario_writer *writing, const struct vq_config *config, uint32_t wanted,
			 const struct settings_written *settings)
{
	const uint32_t device = wanted & conf_device_keys(), last = wanted & VQ_KEY_AUTO_TIE_BREAKER_NODE;

	yaml_open(&writing->yaml, "quorum", '{');
	write_keys(writing, config, wanted & ~device & ~last);
	write_keys(writing, config, last);
	if (device || (settings->device != NULL && settings->beside != NULL)) {
		yaml_open(&writing->yaml, "device", '{');
		write_keys(writing, config, device);
		write_settings(writing, settings, "net");
		write_settings(writing, settings, "heuristics");
		if (settings->are_new && settings->device != NULL && settings->device->setting_count == 0) {
			yaml_open(&writing->yaml, "net", '{');
			yaml_close(&writing->yaml, '}');
		}
		yaml_close(&writing->yaml, '}');
	}
	yaml_close(&writing->yaml, '}');
}

static bool same_list(const struct vq_config *a, const struct vq_config *b)
{
	if (a->node_count != b->node_count)
		return false;
	for (uint32_t i = 0; i < a->node_count; i++)
		if (a->nodes[i].nodeid != b->nodes[i].nodeid || a->nodes[i].votes != b->nodes[i].votes)
			return false;
	return true;
}

/* ---- nodes, with what only they have -------------------------------------------------- */

struct own_part { /* of a node's file */
	const struct vq_config *config;
	uint32_t keys;
	struct settings_written settings;
};

/* `known`: its name alone says which node it is. */
static void write_node(struct scenario_writer *writing, uint32_t nodeid, uint32_t votes, const struct own_part *part,
		       bool known)
{
	bool own = part->keys || part->settings.device != NULL;
	int node = scenario_node_index(writing->scenario, nodeid);
	const struct scenario_node *known_node = node >= 0 ? &writing->scenario->nodes[node] : NULL;
	const char *name = known_node != NULL && known_node->called != NULL ? known_node->name : NULL;

	if (votes == 1 && !own && (name == NULL || known)) {
		char id[NODE_ROOM];

		yaml_word(&writing->yaml, NULL, name != NULL ? name : nodeid_called(writing->scenario, nodeid, id));
		return;
	}
	yaml_open(&writing->yaml, NULL, '{');
	if (name == NULL || !known)
		yaml_number(&writing->yaml, "nodeid", nodeid);
	if (name != NULL)
		yaml_word(&writing->yaml, "name", name);
	if (votes != 1)
		yaml_number(&writing->yaml, "quorum_votes", votes);
	if (own)
		write_quorum(writing, part->config, part->keys, &part->settings);
	yaml_close(&writing->yaml, '}');
}

/* The files of a moment: all have the same nodelist, or none. */
struct files {
	const struct vq_config *const *config; /* by node; NULL: it has none */
	const struct vq_config *list;          /* one that has the nodelist; NULL: nobody has a file */
	uint32_t common;                       /* keys that all have alike */
	const struct conf_device *usual;       /* what most devices read; NULL: there are none */
	const struct step *reload;             /* that they come with; NULL: they are there at the start */
};

/* With `qnetd: false`, a program may be the corosync-qdevice that reads them. */
static bool has_device_settings(const struct scenario *scenario)
{
	return scenario_is_served(scenario) || (scenario->real_device && scenario->real_device->setting_count);
}

static struct files files_of(struct scenario_writer *writing, const struct vq_config *const *config,
			     const struct step *reload)
{
	struct files files = {.config = config, .reload = reload};

	for (uint32_t i = 0; i < writing->scenario->node_count; i++) {
		if (config[i] == NULL)
			continue;
		if (files.list == NULL) {
			files.list = config[i];
			files.common = config[i]->given;
		}
		if (!same_list(files.list, config[i]))
			writing->problem = "the nodelists of its nodes differ";
		files.common &= conf_equal_keys(files.list, config[i]);
		if (has_device_settings(writing->scenario) && files.usual == NULL)
			files.usual = scenario_node_device(writing->scenario, i, reload);
	}
	return files;
}

static uint32_t own_keys(const struct files *files, uint32_t node)
{
	return files->config[node] != NULL ? files->config[node]->given & ~files->common : 0;
}

/* A setting that all others have cannot be left out for one. */
static struct own_part own_part(struct scenario_writer *writing, const struct files *files, uint32_t node)
{
	struct own_part part = {.config = files->config[node], .keys = own_keys(files, node)};
	const struct conf_device *device;

	if (files->usual == NULL || files->config[node] == NULL)
		return part;
	device = scenario_node_device(writing->scenario, node, files->reload);
	if (conf_same_settings(device, files->usual))
		return part;
	part.settings = (struct settings_written){.device = device, .beside = files->usual};
	for (uint32_t i = 0; i < files->usual->setting_count; i++)
		if (conf_device_setting(device, files->usual->settings[i].key) == NULL)
			writing->problem = "the quorum devices of its nodes differ";
	return part;
}

static bool has_own_part(struct scenario_writer *writing, const struct files *files, uint32_t node)
{
	const struct own_part part = own_part(writing, files, node);

	return part.keys || part.settings.device != NULL;
}

static bool is_listed(const struct vq_config *list, uint32_t nodeid)
{
	for (uint32_t i = 0; i < list->node_count; i++)
		if (list->nodes[i].nodeid == nodeid)
			return true;
	return false;
}

/* Is it, in a list that begins the scenario, the node that a name alone would be there? In a reload all but new nodes are
 * known. */
static bool is_known(const struct scenario_writer *writing, uint32_t nodeid, bool begins, uint32_t *highest)
{
	int node = scenario_node_index(writing->scenario, nodeid);
	bool next = nodeid == *highest + 1;

	*highest = nodeid > *highest ? nodeid : *highest;
	return begins ? next : node >= 0 && writing->scenario->nodes[node].later.line == 0;
}

/* The list of a file; without one, the nodes that are there. */
static void write_nodes(struct scenario_writer *writing, const struct files *files, bool begins)
{
	const struct vq_config *list = files->list;
	uint32_t highest = 0;

	yaml_open(&writing->yaml, "nodes", '[');
	for (uint32_t i = 0; i < list->node_count; i++) {
		uint32_t nodeid = list->nodes[i].nodeid;
		int node = scenario_node_index(writing->scenario, nodeid);
		struct own_part own;

		ALWAYS(node >= 0);
		own = own_part(writing, files, (uint32_t)node);
		write_node(writing, nodeid, list->nodes[i].votes, &own, is_known(writing, nodeid, begins, &highest));
	}
	for (uint32_t i = 0; i < writing->scenario->node_count; i++) {
		uint32_t nodeid = id_of(writing, i);
		const struct own_part own = own_part(writing, files, i);
		bool listed = is_listed(list, nodeid);

		if (list->node_count == 0 && files->config[i] != NULL)
			write_node(writing, nodeid, 1, &own, is_known(writing, nodeid, begins, &highest));
		else if (!listed && own.keys)
			writing->problem = "a node that is not in the nodelist has per-node keys";
	}
	yaml_close(&writing->yaml, ']');
}

/* ---- what stands before the steps ------------------------------------------------------ */

static void write_quirks(struct scenario_writer *writing)
{
	uint32_t off = writing->scenario->quirks_off;

	if (!off)
		return;
	fputs("  ", writing->yaml.to);
	writing->yaml.comma = false;
	yaml_open(&writing->yaml, "quirks", '{');
	for (uint32_t i = 0; i < VQ_QUIRK_COUNT; i++)
		if (off >> i & 1u)
			yaml_bool(&writing->yaml, vq_quirk_name((enum vq_quirk)i), false);
	yaml_close(&writing->yaml, '}');
	fputc('\n', writing->yaml.to);
}

static bool is_counted(struct scenario_writer *writing, const struct files *files)
{
	const struct vq_config *list = files->list;

	for (uint32_t i = 0; i < writing->scenario->node_count; i++) {
		bool plain = files->config[i] != NULL && !has_own_part(writing, files, i) &&
			     id_of(writing, i) == i + 1 && writing->scenario->nodes[i].called == NULL;

		if (!plain || (list->node_count && (i >= list->node_count || list->nodes[i].nodeid != i + 1 ||
						    list->nodes[i].votes != 1)))
			return false;
	}
	return true;
}

static void begin_line(struct scenario_writer *writing, const char *key)
{
	writing->yaml.comma = false;
	yaml_open(&writing->yaml, key, '{');
}

static void end_line(struct scenario_writer *writing)
{
	yaml_close(&writing->yaml, '}');
	fputc('\n', writing->yaml.to);
}

static void write_stored(struct scenario_writer *writing)
{
	const struct scenario *scenario = writing->scenario;
	char id[NODE_ROOM];
	bool any = false;

	for (uint32_t i = 0; i < scenario->node_count; i++) {
		if (!scenario->nodes[i].stored_expected_votes)
			continue;
		if (!any) {
			fputs("  ", writing->yaml.to);
			begin_line(writing, "stored_expected_votes");
		}
		any = true;
		yaml_number(&writing->yaml, node_called(scenario, i, id), scenario->nodes[i].stored_expected_votes);
	}
	if (any)
		end_line(writing);
}

static void write_node_overrides(struct scenario_writer *writing)
{
	const struct scenario *scenario = writing->scenario;
	char id[NODE_ROOM];
	bool any = false;

	for (uint32_t i = 0; i < scenario->node_count; i++) {
		const struct node_overrides *own = scenario->nodes[i].overrides;

		if (!own)
			continue;
		if (!any) {
			fputs("  ", writing->yaml.to);
			begin_line(writing, "overrides");
		}
		any = true;
		yaml_open(&writing->yaml, node_called(scenario, i, id), '{');
		if (own->authkey)
			yaml_text(&writing->yaml, "authkey", own->authkey);
		if (own->cluster_name)
			yaml_text(&writing->yaml, "cluster_name", own->cluster_name);
		if (own->has_config_version)
			yaml_number(&writing->yaml, "config_version", own->config_version);
		yaml_close(&writing->yaml, '}');
	}
	if (any)
		end_line(writing);
}

static bool reload_adds_device(struct scenario_writer *writing)
{
	for (uint32_t i = 0; i < writing->scenario->step_count; i++) {
		const struct step *step = &writing->scenario->steps[i];

		if (step->verb == VERB_RELOAD && files_of(writing, step->configs, step).common & VQ_KEY_DEVICE_MODEL)
			return true;
	}
	return false;
}

static void write_cluster(struct scenario_writer *writing)
{
	const struct scenario *scenario = writing->scenario;
	const struct vq_config *config[4096];
	FILE *to = writing->yaml.to;
	struct files files;

	ALWAYS(scenario->node_count <= 4096);
	for (uint32_t i = 0; i < scenario->node_count; i++)
		config[i] = scenario->nodes[i].later.line ? NULL : scenario->nodes[i].config;
	files = files_of(writing, config, NULL);
	fputs("cluster:\n  ", to);
	if (scenario->version == VQ_VERSION_NEXT)
		fputs("corosync: 3.2.0\n  ", to);
	writing->yaml.comma = false;
	if (writing->conf_path) {
		yaml_text(&writing->yaml, "corosync_conf", writing->conf_path);
		fprintf(to, "\n%s",
			scenario_is_served(scenario) || !files.list->device_model ? "" : "  qnetd: false\n");
		write_stored(writing);
		write_node_overrides(writing);
		return;
	}
	if (is_counted(writing, &files))
		yaml_number(&writing->yaml, "nodes", scenario->node_count);
	else
		write_nodes(writing, &files, true);
	if (scenario->capacity != VQ_PROCESSORS_MAX && scenario->capacity != 0)
		fprintf(to, "\n  capacity: %u", scenario->capacity);
	if (scenario->link_count)
		fprintf(to, "\n  links: %u", scenario->link_count);
	if (files.list->node_count == 0)
		fputs("\n  nodelist: false", to);
	if (files.common) {
		fputs("\n  ", to);
		writing->yaml.comma = false;
		write_quorum(writing, files.list, files.common, &(struct settings_written){.device = files.usual});
	}
	if (scenario_is_served(scenario)) {
		fputs("\n  qnetd: true", to);
		if ((!(files.common & VQ_KEY_DEVICE_MODEL) && !reload_adds_device(writing)) ||
		    (scenario->conf != NULL && scenario->device->refusal != NULL))
			writing->problem = "its quorum device";
	}
	fputc('\n', to);
	write_stored(writing);
	write_node_overrides(writing);
	write_quirks(writing);
}

static void write_totem_keys(struct scenario_writer *writing, const struct totem *totem, const struct totem *base,
			     bool times)
{
	for (const struct conf_key *key = conf_totem.first; key < conf_totem.end; key++) {
		uint32_t value = conf_number(key, totem);

		if (value == conf_number(key, base) || key->is_time != times)
			continue;
		if (times)
			yaml_duration(&writing->yaml, key->name, value * SCENARIO_MS);
		else
			yaml_number(&writing->yaml, key->name, value);
	}
}

static void write_totem_option(struct scenario_writer *writing, const struct totem *totem, enum totem_option option)
{
	const struct totem_option_key *key = &totem_option_keys[option];

	if (key->words)
		yaml_text(&writing->yaml, key->name, totem_option_word(totem, option));
	else if (key->is_time)
		yaml_duration(&writing->yaml, key->name, totem->options[option] * SCENARIO_MS);
	else
		yaml_number(&writing->yaml, key->name, totem->options[option]);
}

/* Omits the timeouts that are the same in `base`. */
static void write_totem(struct scenario_writer *writing, const struct totem *totem, const struct totem *base)
{
	yaml_open(&writing->yaml, "totem", '{');
	if (totem->transport)
		yaml_word(&writing->yaml, "transport", totem_transport_names[totem->transport]);
	write_totem_keys(writing, totem, base, true);
	write_totem_keys(writing, totem, base, false);
	for (uint32_t i = 0; i < TOTEM_OPTION_COUNT; i++)
		if (totem_has_option(totem, i))
			write_totem_option(writing, totem, i);
	yaml_close(&writing->yaml, '}');
}

/* A corosync.conf that the scenario refers to names the transport. */
static void write_totem_line(struct scenario_writer *writing)
{
	const struct scenario *scenario = writing->scenario;
	const bool stays_as_given =
		writing->conf_path || (writing->is_identity && !(scenario->conf && scenario_has_knet(scenario)));
	const struct totem usual = writing->conf_path ? scenario->conf->totem : TOTEM_DEFAULTS;
	const struct totem totem = stays_as_given ? scenario->totem : scenario_standalone_totem(scenario);

	if (memcmp(&totem, &usual, sizeof usual) == 0)
		return;
	writing->yaml.comma = false;
	write_totem(writing, &totem, &usual);
	fputc('\n', writing->yaml.to);
}

static void write_network(struct scenario_writer *writing)
{
	const struct network *network = &writing->scenario->network;

	if (network->latency_ns == 100000 && !network->jitter_ns && !network->loss_ppm)
		return;
	begin_line(writing, "network");
	if (network->latency_ns != 100000)
		yaml_duration(&writing->yaml, "latency", network->latency_ns);
	if (network->jitter_ns)
		yaml_duration(&writing->yaml, "jitter", network->jitter_ns);
	if (network->loss_ppm)
		yaml_ratio(&writing->yaml, "loss", network->loss_ppm);
	end_line(writing);
}

static void write_choices(struct scenario_writer *writing)
{
	const struct scenario *scenario = writing->scenario;

	if (!scenario->has_choices)
		return;
	begin_line(writing, "choices");
	for (uint32_t i = 0; i < scenario->choice_count; i++) {
		const struct choice_made *made = &scenario->choices[i];
		char number[16];

		if (i == 0 || scenario->choices[i - 1].kind != made->kind)
			yaml_open(&writing->yaml, words_choices.words[made->kind].name, '{');
		(void)snprintf(number, sizeof number, "%u", made->number);
		yaml_number(&writing->yaml, made->number == CHOICE_ALL ? "all" : number, made->picked);
		if (i + 1 == scenario->choice_count || scenario->choices[i + 1].kind != made->kind)
			yaml_close(&writing->yaml, '}');
	}
	end_line(writing);
}

static void write_head(struct scenario_writer *writing)
{
	const struct scenario *scenario = writing->scenario;
	FILE *to = writing->yaml.to;

	fputs("scenario: ", to);
	yaml_put_text(scenario->name, to);
	if (scenario->description[0]) {
		fputs("\ndescription: ", to);
		yaml_put_text(scenario->description, to);
	}
	fputc('\n', to);
	for (uint32_t i = 0; i < scenario->tag_count + scenario->inherited.count; i++) {
		fputs(i ? ", " : "tags: [", to);
		yaml_put_text(i < scenario->tag_count ? scenario->tags[i]
						      : scenario->inherited.texts[i - scenario->tag_count],
			      to);
	}
	fputs(scenario->tag_count + scenario->inherited.count ? "]\n" : "", to);
	for (uint32_t i = 0; i < scenario->finding_count; i++) {
		fputs(i ? ", " : "findings: [", to);
		yaml_put_text(scenario->findings[i].rule, to);
	}
	fputs(scenario->finding_count ? "]\n" : "", to);
	if (scenario->simulated_only) {
		fputs("simulated_only: ", to);
		yaml_put_text(scenario->simulated_only, to);
		fputc('\n', to);
	}
	fputs(scenario->strict ? "strict: true\n" : "", to);
	if (scenario->has_seed)
		fprintf(to, "seed: %llu\n", (unsigned long long)scenario->seed);
	write_machine_settings(scenario, to);
	write_choices(writing);
	write_cluster(writing);
	write_cluster_machines(scenario, to);
	write_uidgid(&writing->yaml, scenario->uidgid);
	write_totem_line(writing);
	write_network(writing);
	write_workload(&writing->yaml, &scenario->workload);
	write_programs(&writing->yaml, scenario);
	if (scenario->step_count && scenario->steps[0].always_after) {
		writing->yaml.comma = false;
		write_always(&writing->yaml, scenario, scenario->steps[0].always_after);
		fputc('\n', to);
	}
	write_properties(&writing->yaml, scenario);
}

/* ---- reload --------------------------------------------------------------------------- */

/* All that have a file, ascending: who reloads when nothing is said. */
static bool is_everybody(const struct scenario_writer *writing, const struct step *step)
{
	uint32_t place = 0;

	for (uint32_t i = 0; i < writing->scenario->node_count; i++) {
		if (step->configs[i] == NULL)
			continue;
		if (place == step->nodes.count || step->nodes.index[place++] != i)
			return false;
	}
	return place == step->nodes.count;
}

void write_reload(struct scenario_writer *writing, const struct step *step)
{
	struct files files = files_of(writing, step->configs, step);
	bool has_new = files.usual != NULL && !conf_same_settings(files.usual, scenario_device(writing->scenario));

	yaml_open(&writing->yaml, "reload", '{');
	write_quorum(writing, files.list, files.common, &(struct settings_written){files.usual, NULL, has_new});
	if (files.list->node_count)
		write_nodes(writing, &files, false);
	else
		for (uint32_t i = 0; i < writing->scenario->node_count; i++)
			if (has_own_part(writing, &files, i))
				writing->problem = "a reload without a nodelist, combined with per-node keys";
	if (step->totem != NULL && step->refused == RELOAD_TAKEN)
		write_totem(writing, step->totem, &TOTEM_DEFAULTS);
	if (step->file_links)
		yaml_number(&writing->yaml, "links", step->file_links);
	if (step->refused != RELOAD_TAKEN)
		yaml_word(&writing->yaml, "refused", refused_reload_name(step->refused));
	if (!is_everybody(writing, step))
		write_ids(writing, "on", &step->nodes, false);
	yaml_close(&writing->yaml, '}');
}

/* ---- the whole ------------------------------------------------------------------------ */

/* Lines as comments. */
static void put_comment(const char *text, const char *indent, FILE *to)
{
	while (text != NULL && *text) {
		size_t size = strcspn(text, "\n");

		fprintf(to, "%s#%s%.*s\n", indent, size ? " " : "", (int)size, text);
		text += size + (text[size] == '\n');
	}
}

const char *scenario_write(const struct scenario *scenario, const struct write_notes *notes, FILE *to)
{
	struct scenario_writer writing = {.yaml = {to, false},
					  .scenario = scenario,
					  .key_a_line = notes && notes->key_a_line,
					  .is_identity = notes && notes->is_identity,
					  .indent = 2};
	char conf_path[PATH_MAX];
	bool has_words = notes && (notes->before_step || notes->after_step);

	if (((notes && notes->names_conf && scenario->daemons && scenario->conf) ||
	     scenario_has_build_settings(scenario)) &&
	    realpath(scenario->conf->path, conf_path))
		writing.conf_path = conf_path;
	if (notes && notes->conf_path)
		writing.conf_path = notes->conf_path;
	if (notes)
		put_comment(notes->head, "", to);
	write_head(&writing);
	fputs("steps:\n", to);
	if (!has_words)
		write_steps(&writing, 0, scenario->step_count, NULL);
	for (uint32_t i = 0; has_words && i < scenario->step_count; i++) {
		if (notes->before_step)
			put_comment(notes->before_step[i], "  ", to);
		write_step(&writing, &scenario->steps[i]);
		if (notes->after_step)
			put_comment(notes->after_step[i], "    ", to);
	}
	return writing.problem;
}

bool scenario_has_build_settings(const struct scenario *scenario)
{
	return scenario->conf && scenario->conf->path && conf_has_build_settings(&scenario->conf->map);
}
