/*
 * The kernel's asynchronous I/O. io_submit() returns only when its requests have completed, one after the other, so
 * neither their order nor their time depends on the host's disk.
 */
#include <errno.h>
#include <linux/aio_abi.h>
#include <poll.h>

#include "sim/machine/syscalls/clocks.h"
#include "sim/machine/syscalls/descriptors.h"
#include "sim/machine/syscalls/disk_calls.h"
#include "sim/machine/syscalls/memory_calls.h"
#include "sim/machine/syscalls/dispatch.h"
#include "sim/machine/syscalls/signals.h"
#include "sim/machine/syscalls/user_memory.h"

#define COMPLETION_POLL_NS 20000
#define EVENTFD_TIMEOUT_MS 1000

struct completion_ring { /* struct aio_ring: a context's id is its address */
	uint32_t id, size, head;
	volatile uint32_t tail;
};

static long submit_one(const struct completion_ring *ring, struct iocb *const *entry)
{
	const struct __kernel_timespec interval = {0, COMPLETION_POLL_NS};
	uint32_t tail = ring->tail;
	long result = K(io_submit, ring, 1, entry);
	const struct iocb *request = result == 1 ? *entry : NULL;

	if (!request || request->aio_lio_opcode == IOCB_CMD_POLL)
		return result;
	while (ring->tail == tail)
		K(nanosleep, &interval, 0);
	if (request->aio_flags & IOCB_FLAG_RESFD) { /* it is signalled just after the ring */
		K(poll, (&(struct pollfd){(int)request->aio_resfd, POLLIN, 0}), 1, EVENTFD_TIMEOUT_MS);
		wake_node();
	}
	if (request->aio_lio_opcode == IOCB_CMD_PWRITE || request->aio_lio_opcode == IOCB_CMD_PWRITEV)
		descriptor_written(request->aio_fildes);
	return result;
}

/* The disk's errors fail the submission, not the request. */
static long submit_to_disk(const struct completion_ring *ring, struct iocb *const *entry)
{
	struct file_write write;
	long result;

	if (!can_read(entry, sizeof(struct iocb *)) || !can_read(*entry, sizeof **entry))
		return submit_one(ring, entry);
	if (describe_aio_write(*entry, &write) && !memory_admits_write(&write))
		return -ENOSPC;
	if (!shared->disks.is_used)
		return submit_one(ring, entry);
	result = disk_before_aio(*entry);
	if (result == 0)
		result = submit_one(ring, entry);
	if (result == 1)
		(void)disk_after_aio(*entry);
	return result;
}

SYSCALL_HANDLER(sys_io_submit)
{
	long result = K(io_submit, args[0], args[1] < 0 ? args[1] : 0, 0), submitted = 0;

	while (result >= 0 && submitted < args[1] &&
	       (result = submit_to_disk((const void *)args[0], (struct iocb *const *)args[2] + submitted)) == 1)
		submitted++;
	wake_image();
	return submitted ? submitted : result;
}

/* Adds the completed events to the `count` collected so far. True: they are enough, or `count` is now an error. */
static bool collect_events(const long args[6], long *count)
{
	const struct __kernel_timespec zero = {0};
	long result = K(io_getevents, args[0], *count ? 0 : args[1], args[2] - *count,
			(struct io_event *)args[3] + *count, &zero);

	if (result >= 0 || !*count)
		*count += result;
	return result < 0 || *count >= args[1];
}

/* Also io_pgetevents(). */
SYSCALL_HANDLER(sys_io_getevents)
{
	const uint64_t *mask = NULL;
	uint64_t until_ns, saved = thread_data()->blocked;
	enum wait_result outcome;
	long count = 0, error = relative_deadline((const void *)args[4], &until_ns);

	if (error == -EINVAL) { /* the kernel does not check this timeout */
		until_ns = now_ns();
		error = 0;
	}
	if (!error && number != SYS_io_getevents)
		error = read_mask_argument((const void *)args[5], &mask);
	if (error)
		return error;
	if (mask)
		thread_data()->blocked = *mask;
	outcome = AWAIT(collect_events(args, &count), until_ns, WAIT_INPUT, "for asynchronous I/O");
	thread_data()->blocked = saved;
	return outcome == WAIT_SIGNAL && !count ? eintr_with_mask(context, mask) : count;
}
