/* How a program's library (disk_calls.c) reports changes of files to votesim (../disk/). Part of the shared state. */
#ifndef SIM_MACHINE_SYSCALLS_DISK_PROTOCOL_H
#define SIM_MACHINE_SYSCALLS_DISK_PROTOCOL_H

#include <stdint.h>

#include "sim/machine/preload/power_state.h"

#define DISK_NAME_SIZE 256u
#define DISK_WHOLE_FILE UINT64_MAX

/* Each comment lists the members of struct disk_request that the kind uses. */
enum disk_request_kind {
	DISK_LOCATE,         /* fd: only answers whether it is on the node's disk */
	DISK_LOCATE_MAPPING, /* offset, size: the same for any file that is mapped at these addresses */
	DISK_WRITE,          /* fd, offset, size: before they are written */
	DISK_MAP,            /* fd, offset, size: from now on they may be written through a mapping */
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

enum disk_request_flag { DISK_FAILS = 1, DISK_DATA_ONLY = 2, DISK_EXCHANGES = 4, DISK_IS_DONE = 8 };

struct disk_request {
	uint32_t kind; /* enum disk_request_kind */
	uint32_t flags;
	int32_t fd, to_fd; /* of the caller */
	uint64_t offset, size;
	char name[DISK_NAME_SIZE], to_name[DISK_NAME_SIZE];
};

struct disk_condition {
	uint64_t flush_ns; /* how long a flush takes */
	uint32_t is_full;
	uint32_t error; /* 0, EIO or EROFS */
};

struct shared_disks {
	uint32_t is_used;            /* 0: the scenario has no disk faults, so nothing is reported */
	_Atomic uint32_t is_pending; /* a futex */
	uint32_t slot;               /* of the caller */
	uint32_t is_on_disk;         /* the answer */
	struct disk_request request;
	struct disk_condition conditions[POWER_NODES];
};

#endif
