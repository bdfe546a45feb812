/*
 * Messages that a program of libcpg hands over in memory that it shares with corosync (cpg_zcb_*). The world has no
 * files, so what such requests speak of is put into them on their way to it.
 */
#ifndef SIM_WORLD_SERVICES_CPG_MEMORY_H
#define SIM_WORLD_SERVICES_CPG_MEMORY_H

#include <stddef.h>

#include "sim/world/outside.h"

struct cpg_memory;

struct cpg_memory *cpg_memory_create(void);
void cpg_memory_destroy(struct cpg_memory *memory);
/* The connection is gone: what its program shared is, too. cpg_memory_fill() sees that by itself where it is told. */
void cpg_memory_end(struct cpg_memory *memory, uint32_t connection);
/* Hand it all that comes from programs, in order. A request that it changes is valid until the next call. */
void cpg_memory_fill(struct cpg_memory *memory, struct incoming *incoming);

/* ---- for the world: requests as they were filled ---- */
#define CPG_MEMORY_HEAD 24u /* behind it: the message, as a plain request */
/* Of one that shares memory, or ends that: what came of it (enum vq_error). */
int cpg_memory_result(const unsigned char *request, size_t size);

#endif
