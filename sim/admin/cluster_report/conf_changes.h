/* The changes to a corosync.conf that the report can recommend: applied to its text, and described. */
#ifndef SIM_ADMIN_CLUSTER_REPORT_CONF_CHANGES_H
#define SIM_ADMIN_CLUSTER_REPORT_CONF_CHANGES_H

#include "sim/scenario/scenario.h"

enum conf_edit {
	REMOVE_EXPECTED_VOTES = 1 << 0,
	REMOVE_WAIT_FOR_ALL = 1 << 1,
	REMOVE_DOWNSCALE = 1 << 2,
	REMOVE_LAST_MAN = 1 << 3,
	REMOVE_TIE_BREAKER = 1 << 4,
	REMOVE_TWO_NODE = 1 << 5,
	REMOVE_DEVICE = 1 << 6,
	SET_ONE_VOTE = 1 << 7,
	SET_FFSPLIT = 1 << 8, /* adds a quorum device if there is none */
	SET_TIMEOUTS = 1 << 9,
};

struct conf_change {
	uint32_t edits;     /* enum conf_edit */
	struct totem totem; /* for SET_TIMEOUTS; consensus gets its default */
};

/* The edits that would alter the scenario's corosync.conf, apart from SET_TIMEOUTS. */
uint32_t conf_possible_edits(const struct scenario *scenario);
/* The caller frees both results. */
char *conf_change_apply(const struct scenario *scenario, const struct conf_change *change);
char *conf_change_describe(const struct scenario *scenario, const struct conf_change *change);

#endif
