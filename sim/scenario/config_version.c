#include "sim/scenario/config_version.h"

#include <string.h>

#include "sim/conf/conf.h"
#include "sim/conf/conf_values.h"
#include "sim/conf/totem_options.h"

static bool is_same_value(const struct conf_key *key, const struct vq_config *one, const struct vq_config *other)
{
	if (conf_is_set(one, key) != conf_is_set(other, key))
		return false;
	if (!conf_is_set(one, key))
		return true;
	return key->kind == CONF_TEXT ? strcmp(conf_text(key, one), conf_text(key, other)) == 0
				      : conf_number(key, one) == conf_number(key, other);
}

static bool is_same_config(const struct vq_config *one, const struct vq_config *other)
{
	if (one == other || !one || !other)
		return one == other;
	for (const struct conf_key *key = conf_quorum.first; key < conf_quorum.end; key++)
		if (!is_same_value(key, one, other))
			return false;
	return one->node_count == other->node_count &&
	       (one->nodes == other->nodes ||
		memcmp(one->nodes, other->nodes, one->node_count * sizeof *one->nodes) == 0);
}

static bool changes_files(const struct scenario *scenario, uint32_t before, uint32_t reload)
{
	for (uint32_t node = 0; node < scenario->node_count; node++) {
		const struct corosync_conf old = scenario_conf(scenario, node, before),
					   new = scenario_conf(scenario, node, reload);

		if (memcmp(old.totem, new.totem, sizeof *old.totem) != 0 || old.device != new.device ||
		    !is_same_config(old.config, new.config))
			return true;
	}
	return false;
}

/* A step's totem section stays with the later reloads that have none. */
static bool sets_version(const struct scenario *scenario, uint32_t before, uint32_t reload)
{
	const struct totem *old = scenario_conf(scenario, 0, before).totem,
			   *new = scenario_conf(scenario, 0, reload).totem;

	return totem_has_option(new, TOTEM_CONFIG_VERSION) && memcmp(old, new, sizeof *old) != 0;
}

void config_version_advance(const struct scenario *scenario, struct config_version *latest, uint32_t reload)
{
	const struct step *step = &scenario->steps[reload - 1];

	if (step->verb != VERB_RELOAD || step->refused != RELOAD_TAKEN)
		return;
	if (step->totem && sets_version(scenario, latest->reload, reload))
		latest->version = step->totem->options[TOTEM_CONFIG_VERSION];
	else if (latest->version && changes_files(scenario, latest->reload, reload))
		latest->version++;
	latest->reload = reload;
}

struct config_version config_version_first(const struct scenario *scenario)
{
	if (totem_has_option(&scenario->totem, TOTEM_CONFIG_VERSION))
		return (struct config_version){scenario->totem.options[TOTEM_CONFIG_VERSION], 0};
	return (struct config_version){scenario->conf ? scenario->conf->config_version : 0, 0};
}

uint64_t config_version_of(const struct scenario *scenario, uint32_t node, uint32_t reload)
{
	const struct node_overrides *own = scenario->nodes[node].overrides;
	struct config_version latest = config_version_first(scenario);

	if (!reload && own && own->has_config_version)
		return own->config_version;
	for (uint32_t i = 1; i <= reload; i++)
		config_version_advance(scenario, &latest, i);
	return latest.version;
}

static bool has_file_before(const struct scenario *scenario, const struct step *reload, uint32_t node)
{
	for (const struct step *step = scenario->steps; scenario->nodes[node].later.line && step < reload; step++)
		if (step->verb == VERB_RELOAD && step->refused == RELOAD_TAKEN && step->configs[node])
			return true;
	return !scenario->nodes[node].later.line;
}

bool reload_skips_node(const struct scenario *scenario, const struct step *reload, uint32_t node)
{
	return !index_list_has(&reload->nodes, node) && has_file_before(scenario, reload, node) &&
	       config_version_of(scenario, node, 1 + (uint32_t)(reload - scenario->steps)) != 0;
}

bool reload_replaces_unread(const struct scenario *scenario, const struct step *reload, uint32_t node)
{
	const uint32_t file = 1 + (uint32_t)(reload - scenario->steps);
	uint32_t before = file - 1;

	if (index_list_has(&reload->nodes, node) || !has_file_before(scenario, reload, node) ||
	    reload_skips_node(scenario, reload, node))
		return false;
	while (before && (scenario->steps[before - 1].verb != VERB_RELOAD || scenario->steps[before - 1].refused))
		before--;
	return changes_files(scenario, before, file);
}
