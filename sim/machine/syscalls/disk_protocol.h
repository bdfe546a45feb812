/* How a program's library (disk_calls.c) reports changes of files to votesim (../disk/). Part of the shared state. */
#ifndef SIM_MACHINE_SYSCALLS_DISK_PROTOCOL_H
#define SIM_MACHINE_SYSCALLS_DISK_PROTOCOL_H

#include <stdint.h>

#include "sim/machine/preload/power_state.h"

#define DISK_NAME_SIZE 256u
#define DISK_WHOLE_FILE UINT64_MAX
#define DISK_MEMORY_MOUNTS 8u

/* Each comment lists the members of struct disk_request that the kind uses. */
enum disk_request_kind : uint32_t {
	DISK_LOCATE,         /* fd, flags: only answers whether it is on the node's disk */
	DISK_LOCATE_MAPPING, /* offset, size: the same for any file that is mapped at these addresses */
	DISK_NEEDS_SPACE,    /* fd, offset, size: answers whether writing them would allocate a block */
	DISK_WRITE,          /* fd, offset, size: before they are written */
	DISK_PUNCH,          /* likewise, before they become a hole */
	DISK_RESERVE,        /* fd, offset, size: they have been preallocated */
	DISK_MAP,            /* fd, offset, size: from now on they may be written through a mapping */
	DISK_REMAP,          /* offset, size: addresses that have become writable */
	DISK_FLUSH,          /* fd, offset, size, flags */
	DISK_FLUSH_MAPPING,  /* offset, size: addresses; flags */
	DISK_SYNC,           /* flags */
	DISK_COMMIT,         /* after a change that cannot be undone */
	/* Before a change of metadata. DISK_FINISH follows it, unless it has the flag DISK_IS_DONE. */
	DISK_CREATE,     /* fd, name: a directory, and the name in it */
	DISK_REMOVE,     /* likewise */
	DISK_RENAME,     /* likewise; to_fd, to_name, flags */
	DISK_RESIZE,     /* fd, size */
	DISK_ATTRIBUTES, /* fd: its mode or owner */
	DISK_FINISH,     /* flags */
};

enum disk_request_flag {
	DISK_FAILS = 1,
	DISK_DATA_ONLY = 2,
	DISK_EXCHANGES = 4,
	DISK_IS_DONE = 8,
	DISK_ONLY_LOOKS = 16
};

struct disk_request {
	enum disk_request_kind kind;
	uint32_t flags;
	int32_t fd, to_fd; /* of the caller */
	uint64_t offset, size;
	char name[DISK_NAME_SIZE], to_name[DISK_NAME_SIZE];
};

struct disk_condition {
	uint64_t flush_ns; /* how long a flush takes */
	uint32_t is_full;
	uint32_t error;   /* 0, EIO or EROFS */
	uint32_t changes; /* counts the steps that have set it */
};

static inline bool disk_is_healthy(const struct disk_condition *condition)
{
	return !condition->flush_ns && !condition->is_full && !condition->error;
}

/* What lets the programs of a node with a healthy disk leave out requests, each of which costs two context switches. */
struct disk_shortcuts {
	uint32_t memory_mounts[DISK_MEMORY_MOUNTS]; /* ids of mounts such as /dev/shm; 0: no further one is known */
	/*
	 * After one append to a file, further ones tell votesim nothing new, until anything else happens to the disk.
	 * That changes the epoch, or is due at until_ns. Epoch 0: a power loss needs to know where each write ended.
	 */
	uint32_t epoch;
	uint64_t until_ns;
};

struct shared_disks {
	uint32_t is_used;            /* 0: no disk can fail or lose anything, so nothing is reported */
	_Atomic uint32_t is_pending; /* a futex */
	uint32_t slot;               /* of the caller */
	uint32_t answer;             /* unless the kind says otherwise: whether the file is on the node's disk */
	struct disk_request request;
	struct disk_condition conditions[POWER_NODES];
	struct disk_shortcuts shortcuts[POWER_NODES];
};

#endif
