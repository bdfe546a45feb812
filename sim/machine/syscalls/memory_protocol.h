/* How a program's library (memory_calls.c) asks votesim (../memory/) for memory. Part of the shared state. */
#ifndef SIM_MACHINE_SYSCALLS_MEMORY_PROTOCOL_H
#define SIM_MACHINE_SYSCALLS_MEMORY_PROTOCOL_H

#include <stdatomic.h>
#include <stdint.h>

#include "sim/machine/preload/power_state.h"

/* More than programs can touch between two of votesim's samples. */
#define MEMORY_MARGIN_BYTES (512ll << 20)

enum memory_request_kind : uint32_t {
	MEMORY_TOUCH,     /* the caller has touched more than was spare; the answer may be SIGKILL */
	MEMORY_ALLOCATE,  /* before it maps `size` bytes */
	MEMORY_WRITE,     /* before it adds them to a file */
	MEMORY_NO_INODES, /* after a call that may have failed for that reason */
	MEMORY_SPACE,     /* the answer is `size`: how much the node's files can still grow, beside no program */
};

struct shared_node_memory {
	_Atomic int64_t spare;     /* bytes that the node can still take without a request */
	_Atomic uint32_t is_tight; /* each call is checked; otherwise `spare` misses the latest page faults */
	uint32_t may_have_changed; /* the programs' memory, since votesim measured it */
	uint64_t touched;          /* at most so much was added to it since; counted while is_tight */
};

struct shared_memory {
	uint64_t total_bytes;        /* of each node */
	uint64_t store_blocks;       /* f_blocks of each node's tmpfs; 0: nodes have none */
	_Atomic uint32_t is_pending; /* a futex */
	uint32_t slot;               /* of the caller */
	enum memory_request_kind kind;
	uint32_t is_granted; /* the answer */
	uint64_t size;
	uint64_t segment_bytes; /* the node's System V shared memory, which votesim sees only while it is attached */
	struct shared_node_memory nodes[POWER_NODES];
};

#endif
