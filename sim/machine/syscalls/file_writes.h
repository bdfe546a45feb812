/* What the calls that write to a descriptor have in common, for the node's disk and its memory limit. */
#ifndef SIM_MACHINE_SYSCALLS_FILE_WRITES_H
#define SIM_MACHINE_SYSCALLS_FILE_WRITES_H

#include <linux/aio_abi.h>

#include "sim/machine/syscalls/turn.h"

#define AT_FILE_POSITION (-1)

struct file_write {
	long fd, offset; /* or AT_FILE_POSITION */
	uint64_t size;
	long flags; /* of pwritev2() */
};

/* Both return false unless it is a write to a regular file. */
bool describe_write(long number, const long args[6], struct file_write *write);
bool describe_aio_write(const struct iocb *request, struct file_write *write);
/* Resolves the write's offset. Returns the descriptor's flags, with those that the write itself implies. */
long resolve_write(struct file_write *write);

#endif
