/* How the steps wait for the sender of requests. A step with a time of its own never does. */
#ifndef SIM_WORLD_REAL_SENDER_WAITS_H
#define SIM_WORLD_REAL_SENDER_WAITS_H

#include "sim/world/participant.h"

/* A step other than the first is about to begin. True: it must wait for the setup, or for its round of requests. */
bool sender_delays_step(struct world *world);
/* Prolongs a `wait` whose time is up while a check is in progress. */
void sender_prolong_wait(struct world *world);

#endif
