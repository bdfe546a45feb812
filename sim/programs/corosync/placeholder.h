/*
 * An idle process named corosync, and its pid file, on each isolated node whose simulated daemon runs. With system call
 * interception the process starts only when a program looks for it, so that other runs do not pay for it.
 */
#ifndef SIM_PROGRAMS_COROSYNC_PLACEHOLDER_H
#define SIM_PROGRAMS_COROSYNC_PLACEHOLDER_H

#include "sim/machine/engine.h"
#include "sim/machine/node_namespaces.h"

struct placeholder_set;

/* The caller frees the result, after it has removed each placeholder. */
struct placeholder_set *placeholders_open(struct engine *engine, const struct machine *machines, uint32_t count);
/* The node's daemon has started. */
void placeholder_add(struct placeholder_set *all, uint32_t node);
/* A clean stop begins. Only that removes the pid file. */
void placeholder_note_stop(struct placeholder_set *all, uint32_t node);
void placeholder_remove(struct placeholder_set *all, uint32_t node);
/* Has a program sent it a signal? */
bool placeholder_was_signalled(const struct placeholder_set *all, uint32_t node);

#endif
