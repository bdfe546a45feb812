/* The settings of a corosync.conf on which nodes must agree to exchange packets. */
#ifndef SIM_CONF_CONF_PEERS_H
#define SIM_CONF_CONF_PEERS_H

#include "sim/conf/conf.h"

#define PEER_SETTINGS_MAX 19u /* three of the cluster, and two for each of knet's links */

struct peer_setting {
	char key[32], value[32];
	bool is_of_link; /* a difference affects only that link */
};

struct conf_crypto {
	const char *cipher, *hash; /* either may be "none" */
};

/* What is in force with the earliest of these versions. From 3.2.0 on, knet is encrypted unless the file says no. */
struct conf_crypto conf_crypto(const struct conf_map *map, uint32_t versions);
/* With corosync 3's defaults, in an order that is the same for all files. Returns their number. */
uint32_t conf_peer_settings(const struct conf *conf, struct peer_setting settings[PEER_SETTINGS_MAX]);
/* Does corosync need its authkey? corosync 2 does unless the file says otherwise. */
bool conf_uses_key(const struct conf *conf, bool as_corosync2);
/* As it is written; NULL: the file has none for that node and link. */
const char *conf_node_address(const struct conf *conf, uint32_t nodeid, uint32_t link);
/* The totem keys that the files write differently, in alphabetical order: the one after `after` (""), or NULL. */
const char *conf_next_totem_difference(const struct conf *a, const struct conf *b, const char *after);
/* Whether both files had a totem.key, and not the same. Their made-up keys do not show that. */
bool conf_keys_differ(const struct conf *a, const struct conf *b);

/* False also if one is a host name, which may resolve to the other. */
bool conf_addresses_differ(const char *one, const char *other);
/* Is it certain that no link joins this node, if it has one of the files, and nodes that have the other? */
bool conf_cuts_off(const struct conf *a, const struct conf *b, uint32_t nodeid);

#endif
