/* Settings that change what a real cluster does, and that simulated daemons ignore. */
#ifndef SIM_CONF_UNSIMULATED_H
#define SIM_CONF_UNSIMULATED_H

#include "sim/conf/conf_map.h"
#include "sim/conf/totem.h"

#define UNSIMULATED_MAX 8u

struct unsimulated {
	uint32_t count;
	struct unsimulated_setting {
		uint32_t line;        /* in the corosync.conf; 0: none is to blame */
		bool is_of_scenario;  /* the scenario's `totem` sets it */
		bool changes_results; /* even on a faultless network */
		char text[320];
	} settings[UNSIMULATED_MAX];
};

struct unsimulated_cluster {
	const struct conf_map *map; /* NULL: there is no corosync.conf */
	const struct totem *totem;  /* its options take precedence */
	uint32_t nodelist_count;
	bool has_knet, is_corosync2;
};

void unsimulated_find(const struct unsimulated_cluster *cluster, struct unsimulated *found);

/* Whether daemons that start with this corosync.conf use totem's heartbeats. map may be NULL. */
bool unsimulated_has_heartbeats(const struct conf_map *map, const struct totem *totem, uint32_t nodelist_count);

/* A defect of corosync: see "A reload with totem's heartbeats" in defects.md. */
#define HEARTBEAT_RELOAD_WARNING \
	"With heartbeat_failures_allowed, a reload that raises token can make rings form again and again."

#endif
