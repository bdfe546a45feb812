/*
 * A hash of all events of a run: steps, nodes, rings, messages, timers and callbacks. It is computed from the events
 * themselves, since writing them as text would double the time of a run. The same on every machine.
 */
#ifndef SIM_STAGE_EVENT_HASH_H
#define SIM_STAGE_EVENT_HASH_H

#include "sim/world/observe.h"

struct event_hash;

struct event_hash *event_hash_new(void);
void event_hash_add(struct event_hash *hash, const struct observation *observation);
/* Writes 32 hex digits. The hash also covers that of the trace, which has the clients' replies. */
void event_hash_end(struct event_hash *hash, const char trace_hash[33], char hex[33]);
void event_hash_free(struct event_hash *hash);

#endif
