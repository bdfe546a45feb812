/* totem.config_version of each corosync.conf in a scenario. */
#ifndef SIM_SCENARIO_CONFIG_VERSION_H
#define SIM_SCENARIO_CONFIG_VERSION_H

#include "sim/scenario/scenario.h"

/* reload: as for scenario_conf(). 0: the file has no version. */
uint64_t config_version_of(const struct scenario *scenario, uint32_t node, uint32_t reload);

/* The same without a node's override, for a caller that goes through all steps in order. */
struct config_version {
	uint64_t version;
	uint32_t reload; /* that has brought it */
};
struct config_version config_version_first(const struct scenario *scenario);
void config_version_advance(const struct scenario *scenario, struct config_version *latest, uint32_t reload);

/* Does the reload leave the node's file as it is? If files have versions, only the nodes in `on` get the new one. */
bool reload_skips_node(const struct scenario *scenario, const struct step *reload, uint32_t node);
/* Does it change the file of a node that it does not tell to reload? */
bool reload_replaces_unread(const struct scenario *scenario, const struct step *reload, uint32_t node);

#endif
