/*
 * Where the rule one-token gets its facts. Up to corosync 3.1.8, stats.srp.orf_token_tx counts the tokens that a daemon
 * has started. Later it counts each one that is sent, and only totem's debug messages show a start. votesim turns those
 * on for a workload, and passes on only the two that the rule needs.
 */
#ifndef SIM_WORLD_REAL_TOKEN_LOG_H
#define SIM_WORLD_REAL_TOKEN_LOG_H

#include "sim/scenario/scenario.h"

enum token_feature { /* a further bit of scenario.daemon_features */
		     DAEMON_NEEDS_TOKEN_LOG = 0x10000,
};

/* Frees the text of a node's corosync.conf, and returns it with the logging section that the scenario needs, if any. */
char *token_log_extend_conf(const struct scenario *scenario, char *text, size_t *size);
/* Is this a debug message that only that section has caused, and that no rule needs? */
bool token_log_hides(const struct scenario *scenario, const char *line);

#endif
