/*
 * libcpg's zero-copy messages (cpg_zcb_*), which a client passes in shared memory. The world cannot read files, so
 * this code runs outside it and copies the data into each request on its way in.
 */
#ifndef SIM_WORLD_SERVICES_CPG_MEMORY_H
#define SIM_WORLD_SERVICES_CPG_MEMORY_H

#include <stddef.h>

#include "sim/world/outside.h"

struct cpg_memory;

struct cpg_memory *cpg_memory_create(void);
void cpg_memory_destroy(struct cpg_memory *memory);
/* Releases a connection's shared memory. cpg_memory_fill() does this itself on IN_CLOSE. */
void cpg_memory_release(struct cpg_memory *memory, uint32_t connection);
/* Pass every input through this, in order. A rewritten request is valid until the next call. */
void cpg_memory_fill(struct cpg_memory *memory, struct incoming *incoming);

/* ---- for the world: the rewritten requests ---- */
#define CPG_MEMORY_HEADER 24u /* followed by the message as an ordinary multicast request */
/* The enum vq_error of an allocate or free request. */
int cpg_memory_result(const unsigned char *request, size_t size);

#endif
