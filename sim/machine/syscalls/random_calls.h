/* Deterministic random bytes for getrandom(2), /dev/urandom and AT_RANDOM. */
#ifndef SIM_MACHINE_SYSCALLS_RANDOM_CALLS_H
#define SIM_MACHINE_SYSCALLS_RANDOM_CALLS_H

#include <stddef.h>

/* Gives the calling process a new stream, derived from the run's seed. */
void seed_random(void);
long handle_getrandom(void *to, size_t size);

#endif
