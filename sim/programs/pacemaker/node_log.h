/* A node's log of Pacemaker: each line is told, and what the controller says of itself is known. */
#ifndef SIM_PROGRAMS_PACEMAKER_NODE_LOG_H
#define SIM_PROGRAMS_PACEMAKER_NODE_LOG_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "sim/world/outside.h"

struct node_log;

struct node_log *node_log_open(uint32_t node, void (*tell)(void *ctx, const struct incoming *incoming), void *ctx);
void node_log_close(struct node_log *log);
/* Its Pacemaker begins. */
void node_log_begin(struct node_log *log);
/* Tells what is new: IN_LOG, number 1 for what people want to know. */
void node_log_read(struct node_log *log);
/* Does its controller decide something, or wait to be let in? */
bool node_log_is_busy(const struct node_log *log);
/* The node has come to rest; how often its controller has decided what to do since. */
void node_log_rests(struct node_log *log);
uint32_t node_log_decisions(const struct node_log *log);
/* Does one of its daemons end again and again since then? Then why tells it, with the name of the node. */
bool node_log_ends_again(const struct node_log *log, const char *node, char *why, size_t why_size);

#endif
