/*
 * Settings that do nothing or do harm, as `votesim explore` warns of them. What it warns of beside these is advice for a
 * cluster that people rely on, and what scenarios are there to show.
 */
#include <stdio.h>
#include <string.h>

#include "sim/writing/lint/lint.h"
#include "sim/judge/warn_settings.h"
#include "sim/admin/cluster_report/page_settings.h"
#include "sim/scenario/config_version.h"
#include "sim/scenario/node_overrides.h"
#include "sim/conf/conf.h"
#include "sim/conf/conf_values.h"

static bool is_for_scenarios(const char *id)
{
	static const char *const ids[] = {"two-node-off",     "two-node-size", "last-man-votes", "tie-breaker-odd",
					  "tie-breaker-node", "expected-more", "expected-less"};

	for (size_t i = 0; i < sizeof ids / sizeof *ids; i++)
		if (strcmp(ids[i], id) == 0)
			return true;
	return false;
}

static void tell_setting(struct lint *lint, const struct scenario *scenario, const struct probe *probe)
{
	struct page_device device;
	struct classes classes;
	struct page_settings settings;
	char all[sizeof lint->warnings->what] = "";
	size_t size = 0;

	if (!probe_getinfo(probe, 0, &(struct vq_info){0})) /* it has exited, as with an old config_version */
		return;
	device_read(&device, scenario);
	classes_make(&classes, scenario, probe);
	settings_make(&settings, scenario, probe);
	settings_describe(&settings, scenario, &classes, &device, &(struct survive){0}, software_of(scenario, ""));
	classes_free(&classes);
	for (uint32_t i = 0; i < settings.warning_count; i++) {
		const char *says = settings.warnings[i].says;

		if (is_for_scenarios(settings.warnings[i].id) && size + strlen(says) + 2 < sizeof all)
			size += (size_t)snprintf(all + size, sizeof all - size, "%s%s", size ? " " : "", says);
	}
	if (!size)
		return;
	all[size - 1] = 0; /* the last full stop: more follows */
	lint_add(lint, LINT_SETTING, scenario->at, "correct it, or tag the scenario 'setting' if this is intended",
		 "%s: %s", scenario->name, all);
}

/* The tie breaker looks for the lowest id below one that all nodes are above. */
static bool sees_no_node(const struct scenario *scenario, const struct conf_device *device)
{
	if (strcmp(device->algorithm, "lms") != 0 || strcmp(device->tie_breaker, "lowest") != 0)
		return false;
	for (uint32_t i = 0; i < scenario->node_count; i++)
		if (scenario->nodes[i].nodeid < QNETD_ID_UNSEEN)
			return false;
	return true;
}

/* corosync-qdevice ends some of its sentences with a full stop, and some without. */
static int size_of_sentence(const char *words)
{
	size_t size = strlen(words);

	return (int)(size - (size > 0 && words[size - 1] == '.'));
}

static bool wants_same_rules(const struct conf_device *a, const struct conf_device *b)
{
	return strcmp(a->algorithm, b->algorithm) == 0 && strcmp(a->tie_breaker, b->tie_breaker) == 0;
}

/* Of devices that read other settings than most. */
static void lint_own_devices(struct lint *lint, const struct scenario *scenario, const struct step *reload)
{
	const struct conf_device *usual = NULL, *device;
	struct position at = reload != NULL ? reload->at : scenario->at;
	char id[NODE_ROOM];

	for (uint32_t i = 0; i < scenario->node_count; i++) {
		device = scenario_node_device(scenario, i, reload);
		usual = usual != NULL ? usual : device;
		if (!wants_same_rules(usual, device))
			lint_add(lint, LINT_SETTING, at, "give all nodes the same algorithm and tie_breaker",
				 "the quorum server rejects the device of node %s, which conflicts with the others",
				 node_called(scenario, i, id));
		if (device->refusal == NULL || conf_same_settings(device, scenario->device))
			continue;
		lint_add(lint, LINT_SETTING, at,
			 "fix that setting: without its device the node does not get the device's vote",
			 "corosync-qdevice on node %s exits at startup: %.*s", node_called(scenario, i, id),
			 size_of_sentence(device->refusal), device->refusal);
		return;
	}
}

static void lint_devices(struct lint *lint, const struct scenario *scenario)
{
	lint_own_devices(lint, scenario, NULL);
	for (uint32_t i = 0; i < scenario->step_count; i++)
		if (scenario->steps[i].devices != NULL)
			lint_own_devices(lint, scenario, &scenario->steps[i]);
}

/* A bare number counts in milliseconds, as in corosync.conf: conf.c says the same of such a file. */
static void lint_seconds(struct lint *lint, const struct scenario *scenario)
{
	const struct vq_config *config = scenario->nodes[0].config;

	for (const struct conf_key *key = conf_quorum.first; config != NULL && key < conf_quorum.end; key++) {
		if (!key->is_time || !conf_is_set(config, key) || conf_number(key, config) == 0 ||
		    conf_number(key, config) > CONF_SECONDS_LIKELY)
			continue;
		lint_add(lint, LINT_SETTING, scenario->at, "for seconds, add the unit, as in 20s",
			 "%s: %s: %u is in milliseconds", scenario->name, key->name, conf_number(key, config));
	}
	if (scenario->totem.token_ms <= CONF_SECONDS_LIKELY)
		lint_add(lint, LINT_SETTING, scenario->at, "for seconds, add the unit, as in 3s",
			 "%s: token: %u is in milliseconds", scenario->name, scenario->totem.token_ms);
}

static void add_idle_setting(void *lint, const struct weakness *weakness)
{
	lint_add(lint, LINT_SETTING, weakness->at, weakness->fix, "%s", weakness->what);
}

static void lint_overrides(struct lint *lint, const struct scenario *scenario)
{
	char id[NODE_ROOM];

	for (uint32_t node = 0; node < scenario->node_count; node++) {
		const struct node_overrides *own = scenario->nodes[node].overrides;

		if (!override_without_effect(scenario, node) && own && scenario->has_islands &&
		    scenario->nodes[node].island)
			lint_add(lint, LINT_SETTING, own->at, island_reason(scenario, node),
				 "node %s cannot join the cluster", node_called(scenario, node, id));
	}
}

/* versions: of each node's file at this step. A step that expects `members` says what it intends. */
static void lint_start_with_old_file(struct lint *lint, const struct scenario *scenario, const struct step *step,
				     const uint64_t *versions)
{
	uint64_t highest = 0;
	char id[NODE_ROOM];

	for (uint32_t node = 0; node < scenario->node_count; node++)
		highest = versions[node] > highest ? versions[node] : highest;
	for (const uint32_t *node = step->nodes.index; node < step->nodes.index + step->nodes.count; node++)
		if (versions[*node] && versions[*node] < highest && !step->expect.members_count)
			lint_add(lint, LINT_SETTING, step->at,
				 "unless that is intended, give it the new file first: list it in a reload's 'on'",
				 "node %s starts with config_version %llu, and exits when it meets a node with %llu",
				 node_called(scenario, *node, id), (unsigned long long)versions[*node],
				 (unsigned long long)highest);
}

static void lint_old_files(struct lint *lint, const struct scenario *scenario)
{
	struct config_version latest = config_version_first(scenario);
	uint64_t versions[NODES_MAX];

	for (uint32_t node = 0; node < scenario->node_count; node++)
		versions[node] = config_version_of(scenario, node, 0);
	for (uint32_t i = 0; i < scenario->step_count; i++) {
		const struct step *step = &scenario->steps[i];

		if ((step->verb == VERB_START || step->verb == VERB_RESTART) && step->nodes.count)
			lint_start_with_old_file(lint, scenario, step, versions);
		if (step->verb != VERB_RELOAD || step->refused != RELOAD_TAKEN)
			continue;
		config_version_advance(scenario, &latest, i + 1);
		for (uint32_t node = 0; node < scenario->node_count; node++)
			if (!reload_skips_node(scenario, step, node))
				versions[node] = latest.version;
	}
}

void lint_unmeant(struct lint *lint, const struct scenario *scenario)
{
	const struct conf_device *device = scenario_is_served(scenario) ? scenario->device : NULL;
	const struct conf *conf = scenario->conf;
	struct position at = scenario->at;

	if (conf != NULL && !conf->has_quorum && scenario->refusal == NULL)
		lint_add(lint, LINT_SETTING, at, "add 'provider: corosync_votequorum' to its quorum section",
			 "with this corosync.conf corosync runs without votequorum");
	if (conf == NULL)
		lint_seconds(lint, scenario);
	for (uint32_t i = 0; conf != NULL && i < conf->remark_count; i++)
		if (conf->remark[i].weighs && scenario->refusal == NULL)
			lint_add(lint, LINT_SETTING, at, conf->remark[i].text,
				 "line %u of the corosync.conf is probably a mistake", conf->remark[i].line);
	idle_settings_find(scenario, add_idle_setting, lint);
	lint_overrides(lint, scenario);
	lint_old_files(lint, scenario);
	if (device != NULL && sees_no_node(scenario, device))
		lint_add(lint, LINT_SETTING, at, "write tie_breaker: highest, or give the nodes small ids",
			 "after an even split neither partition stays quorate: the lms algorithm with tie_breaker: "
			 "lowest considers only ids below %u, and all node ids are larger",
			 QNETD_ID_UNSEEN);
	if (device != NULL)
		lint_devices(lint, scenario);
	if (device == NULL || device->refusal == NULL)
		return;
	if (conf == NULL && device->refusal_line != 0) /* else the line of another file */
		at = (struct position){device->refusal_line, 1};
	lint_add(lint, LINT_SETTING, at, "fix that setting: without the device no node gets its vote",
		 "corosync-qdevice exits at startup: %.*s", size_of_sentence(device->refusal), device->refusal);
}

void lint_settings(struct lint *lint, const struct scenario *scenario)
{
	struct probe *probe = probe_create(scenario, 1);
	uint32_t node;

	lint_unmeant(lint, scenario);
	if (!probe_refusal(probe, &node))
		tell_setting(lint, scenario, probe);
	probe_destroy(probe);
}
