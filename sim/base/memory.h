/*
 * What to do when memory runs out: a part of the work is left, and the rest goes on.
 */
#ifndef SIM_BASE_MEMORY_H
#define SIM_BASE_MEMORY_H

#include <stdbool.h>

/* Do a part of the work; false: it was left, because memory ran out in it. What it had taken and has
 * not noted in `ctx` stays taken. It may hold no lock where it asks for memory. Parts may have parts. */
bool memory_lasts(void (*part)(void *ctx), void *ctx);

#endif
