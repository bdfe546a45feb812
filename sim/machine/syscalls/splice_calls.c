/* splice(2), tee(2), vmsplice(2) and sendfile(2), tried without blocking like the calls of stream_io.c. */
#include <errno.h>
#include <fcntl.h>

#include "sim/machine/syscalls/descriptors.h"
#include "sim/machine/syscalls/dispatch.h"
#include "sim/machine/syscalls/signals.h"
#include "sim/machine/syscalls/sockets.h"

/*
 * The kernel puts spliced pages into few large buffers. One that holds a carrier's sentinel stays charged in full, and
 * must be small enough for the carrier to become writable again.
 */
#define CARRIER_SPLICE_BYTES 32768

static bool can_block(long fd)
{
	return fd >= 0 && descriptor_kind(fd) != DESCRIPTOR_FILE;
}

/* Whether the kernel would go on to ask the sockets. */
static bool are_valid(long number, const long ends[2])
{
	const enum descriptor_kind from = descriptor_kind(ends[0]);

	if (number == SYS_sendfile ? from != DESCRIPTOR_FILE
				   : from != DESCRIPTOR_PIPE && descriptor_kind(ends[1]) != DESCRIPTOR_PIPE)
		return false;
	return (K(fcntl, ends[0], F_GETFL) & O_ACCMODE) != O_WRONLY &&
	       (K(fcntl, ends[1], F_GETFL) & O_ACCMODE) != O_RDONLY;
}

/* SPLICE_F_NONBLOCK does not cover sockets, and sendfile() has no flags: both ends get O_NONBLOCK for the attempt. */
static long try_transfer(long number, const long args[6], const long ends[2], bool has_sent)
{
	const bool has_sockets = number == SYS_splice || number == SYS_sendfile;
	const int size_index = number == SYS_splice ? 4 : 3;
	long flags[2], limited[6], result;

	result = has_sockets && args[size_index] && are_valid(number, ends)
			 ? socket_splice_error(ends[0], ends[1], has_sent)
			 : 0;
	if (result)
		return result;
	memcpy(limited, args, sizeof limited);
	if (number == SYS_vmsplice)
		limited[3] |= SPLICE_F_NONBLOCK;
	else if (has_sockets && mark_kind(descriptor_mark(ends[1])) == SOCKET_TCP &&
		 args[size_index] > CARRIER_SPLICE_BYTES)
		limited[size_index] = CARRIER_SPLICE_BYTES;
	for (int i = 0; i < 2; i++)
		flags[i] = can_block(ends[i]) ? K(fcntl, ends[i], F_GETFL) : -1;
	for (int i = 0; i < 2; i++)
		if (flags[i] >= 0)
			K(fcntl, ends[i], F_SETFL, flags[i] | O_NONBLOCK);
	result = kernel_call(number, limited[0], limited[1], limited[2], limited[3], limited[4], limited[5]);
	for (int i = 0; i < 2; i++)
		if (flags[i] >= 0)
			K(fcntl, ends[i], F_SETFL, flags[i]);
	return result;
}

static bool may_wait(long number, const long args[6], const long ends[2])
{
	long flags = number == SYS_splice ? args[5] : number == SYS_sendfile ? 0 : args[3];

	if (flags & SPLICE_F_NONBLOCK)
		return false;
	return number == SYS_vmsplice ||
	       !((can_block(ends[0]) && is_nonblocking(ends[0])) || (can_block(ends[1]) && is_nonblocking(ends[1])));
}

/* Returns -EINTR for any signal. */
static long transfer(long number, const long args[6], const long ends[2], bool has_sent)
{
	long result = 0;

	if (AWAIT((result = try_transfer(number, args, ends, has_sent)) != -EAGAIN,
		  may_wait(number, args, ends) ? SHARED_NEVER : 0, WAIT_ANYTHING,
		  "for a pipe or socket") == WAIT_SIGNAL)
		return -EINTR;
	if (result <= 0)
		return result;
	wake_node();
	if (number != SYS_vmsplice) {
		socket_was_read(ends[0], result);
		socket_was_written(ends[1]);
		descriptor_written(ends[1]);
	}
	return result;
}

/* Also tee() and vmsplice(). */
SYSCALL_HANDLER(sys_splice)
{
	const long ends[2] = {(int)args[0], number == SYS_splice ? (int)args[2]
					    : number == SYS_tee  ? (int)args[1]
								 : -1};
	long result = transfer(number, args, ends, false);

	return result == -EINTR ? restart_or_eintr(context, number) : result;
}

/* To a blocking socket it sends everything; to a pipe, what fits. */
SYSCALL_HANDLER(sys_sendfile)
{
	const long ends[2] = {(int)args[1], (int)args[0]};
	long rest[6] = {args[0], args[1], args[2], args[3]}, done = 0, result;

	while ((result = transfer(number, rest, ends, done)) > 0) {
		done += result;
		rest[3] -= result;
		if (!rest[3] || !is_socket_descriptor(ends[1]))
			break;
	}
	return done ? done : result == -EINTR ? restart_or_eintr(context, number) : result;
}
