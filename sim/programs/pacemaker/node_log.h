/* Follows a node's Pacemaker log: forwards each line, and tracks the controller's state. */
#ifndef SIM_PROGRAMS_PACEMAKER_NODE_LOG_H
#define SIM_PROGRAMS_PACEMAKER_NODE_LOG_H

#include <stddef.h>
#include <stdint.h>

#include "sim/world/outside.h"

struct node_log;

struct node_log *node_log_open(uint32_t node, bool has_real_agents,
			       void (*emit)(void *ctx, const struct incoming *incoming), void *ctx);
void node_log_close(struct node_log *log);
/* Call when Pacemaker starts on the node. */
void node_log_restart(struct node_log *log);
/* Emits each new line as IN_LOG, and flags those that matter to users. */
void node_log_read(struct node_log *log);
/* Whether the controller is in a transition, an election or a join. */
bool node_log_is_busy(const struct node_log *log);
/* The counters cover the time since the node last became busy or idle: transitions, and daemon exits. */
void node_log_reset_counters(struct node_log *log);
uint32_t node_log_transitions(const struct node_log *log);
/* Whether a daemon is in a respawn loop. If so, `error` describes it, using `node` as the node's name. */
bool node_log_has_respawn_loop(const struct node_log *log, const char *node, char *error, size_t error_size);

#endif
