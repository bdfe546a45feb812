/* futex(2) and its successors, on which the locks of all C libraries and language runtimes are built. */
#include <errno.h>
#include <linux/futex.h>

#include "sim/machine/syscalls/clocks.h"
#include "sim/machine/syscalls/dispatch.h"
#include "sim/machine/syscalls/futex_queue.h"
#include "sim/machine/syscalls/signals.h"
#include "sim/machine/syscalls/user_memory.h"

/* Returns 0, -EFAULT or -EAGAIN. */
static long check_value(const struct futex *futex, uint32_t value)
{
	if (!can_read((void *)futex->word, sizeof value))
		return -EFAULT;
	return *futex->word == value ? 0 : -EAGAIN;
}

/*
 * votesim's corosync, and the kernel when the owner of a robust lock dies, wake a shared futex without this library.
 * Both change its value first.
 */
static bool is_woken(const struct futex *futex, uint32_t value)
{
	return my_slot()->is_woken || (futex_wait_kind(futex) == WAIT_SHARED_FUTEX &&
				       my_slot()->futex == futex->key && check_value(futex, value) == -EAGAIN);
}

/* Returns -EINTR for any signal. */
static long futex_wait(const struct futex *futex, uint32_t value, uint32_t bits, uint64_t until_ns)
{
	long error = check_value(futex, value);
	enum wait_result outcome;

	if (error)
		return error;
	futex_enqueue(futex, 1, bits);
	outcome = AWAIT(is_woken(futex, value), until_ns, futex_wait_kind(futex), "for another thread");
	futex_dequeue();
	return outcome == WAIT_READY ? 0 : outcome == WAIT_TIMEOUT ? -ETIMEDOUT : -EINTR;
}

static long wake_and_requeue(const struct futex *from, const struct futex *to, int wake_count, int move_count)
{
	long woken = futex_wake(from, ALL_BITS, wake_count);

	return woken + futex_requeue(from, to, move_count);
}

/* ---- futex ---- */

/* futex(2) wakes one thread even if it is asked for none. */
static long at_least_one(long count)
{
	return (int)count > 0 ? (int)count : 1;
}

static bool comparison_holds(uint32_t operation, int32_t old)
{
	int32_t operand = (int32_t)(operation << 20) >> 20;

	switch (operation >> 24 & 15) {
	case FUTEX_OP_CMP_EQ:
		return old == operand;
	case FUTEX_OP_CMP_NE:
		return old != operand;
	case FUTEX_OP_CMP_LT:
		return old < operand;
	case FUTEX_OP_CMP_LE:
		return old <= operand;
	case FUTEX_OP_CMP_GT:
		return old > operand;
	default:
		return old >= operand;
	}
}

/* The kernel checks the operation and changes the word. */
static long wake_with_operation(const struct futex *first, const struct futex *second, const long args[6])
{
	int32_t old = can_read((void *)second->word, sizeof old) ? (int32_t)*second->word : 0;
	long result = K(futex, args[0], args[1], 0, 0, args[4], args[5]);

	if (result < 0)
		return result;
	result = futex_wake(first, ALL_BITS, at_least_one(args[2]));
	if (comparison_holds((uint32_t)args[5], old))
		result += futex_wake(second, ALL_BITS, at_least_one(args[3]));
	return result;
}

static long handle_two_futexes(ucontext_t *context, const struct futex *first, const long args[6], uint64_t until_ns)
{
	int command = (int)args[1] & FUTEX_CMD_MASK;
	struct futex second;
	long error = find_futex(args[4], args[1] & FUTEX_PRIVATE_FLAG, &second);

	if (error)
		return error;
	if (command == FUTEX_WAKE_OP)
		return wake_with_operation(first, &second, args);
	if (command == FUTEX_WAIT_REQUEUE_PI)
		return futex_wait_requeue_pi(context, first, (uint32_t)args[2], &second, until_ns);
	if ((int)args[2] < 0 || (int)args[3] < 0 || (command == FUTEX_CMP_REQUEUE_PI && (int)args[2] != 1))
		return -EINVAL;
	error = command == FUTEX_REQUEUE ? 0 : check_value(first, (uint32_t)args[5]);
	if (error)
		return error;
	return command == FUTEX_CMP_REQUEUE_PI ? futex_requeue_pi(first, &second, (int)args[3])
					       : wake_and_requeue(first, &second, (int)args[2], (int)args[3]);
}

/* Also checks that the command exists, and supports the clock. */
static long read_deadline(int operation, const struct __kernel_timespec *timeout, uint64_t *until_ns)
{
	int command = operation & FUTEX_CMD_MASK;
	bool is_realtime = operation & FUTEX_CLOCK_REALTIME;
	long error = 0;

	if (command == FUTEX_WAIT_BITSET || command == FUTEX_WAIT_REQUEUE_PI || command == FUTEX_LOCK_PI2)
		return absolute_deadline(is_realtime ? CLOCK_REALTIME : CLOCK_MONOTONIC, timeout, until_ns);
	if (command == FUTEX_WAIT)
		error = relative_deadline(timeout, until_ns);
	if (command == FUTEX_LOCK_PI)
		error = absolute_deadline(CLOCK_REALTIME, timeout, until_ns);
	return !error && (is_realtime || command == FUTEX_FD || (unsigned)command > FUTEX_LOCK_PI2) ? -ENOSYS : error;
}

SYSCALL_HANDLER(sys_futex)
{
	int command = (int)args[1] & FUTEX_CMD_MASK;
	uint32_t bits = command == FUTEX_WAIT_BITSET || command == FUTEX_WAKE_BITSET ? (uint32_t)args[5] : ALL_BITS;
	uint64_t until_ns = SHARED_NEVER;
	struct futex futex;
	long result = read_deadline((int)args[1], (const void *)args[3], &until_ns);

	if (!result)
		result = bits ? find_futex(args[0], args[1] & FUTEX_PRIVATE_FLAG, &futex) : -EINVAL;
	if (result)
		return result;
	switch (command) {
	case FUTEX_WAIT:
	case FUTEX_WAIT_BITSET:
		result = futex_wait(&futex, (uint32_t)args[2], bits, until_ns);
		return result == -EINTR && !args[3] ? restart_or_eintr(context, number) : result;
	case FUTEX_WAKE:
	case FUTEX_WAKE_BITSET:
		return futex_wake(&futex, bits, at_least_one(args[2]));
	case FUTEX_LOCK_PI:
	case FUTEX_LOCK_PI2:
		return futex_lock_pi(context, &futex, until_ns);
	case FUTEX_TRYLOCK_PI:
		return futex_trylock_pi(&futex);
	case FUTEX_UNLOCK_PI:
		return futex_unlock_pi(&futex);
	default:
		return handle_two_futexes(context, &futex, args, until_ns);
	}
}

/* ---- futex_waitv, futex_wait, futex_wake and futex_requeue ---- */

#define FLAG_32_BITS 2u

struct futex_entry { /* struct futex_waitv */
	uint64_t value, address;
	uint32_t flags, reserved;
};

static long find_entry(const struct futex_entry *entry, struct futex *futex)
{
	if ((entry->flags & ~FUTEX_PRIVATE_FLAG) != FLAG_32_BITS || entry->reserved || entry->value > UINT32_MAX)
		return -EINVAL;
	return find_futex((long)entry->address, entry->flags & FUTEX_PRIVATE_FLAG, futex);
}

static long find_entries(const struct futex_entry *entries, uint32_t count, struct futex *futexes)
{
	long error = 0;

	for (uint32_t i = 0; i < count && !error; i++)
		error = can_read(&entries[i], sizeof *entries) ? find_entry(&entries[i], &futexes[i]) : -EFAULT;
	return error;
}

static long deadline_on_clock(long timeout, long clock, uint64_t *until_ns)
{
	if (timeout && (clockid_t)clock != CLOCK_REALTIME && (clockid_t)clock != CLOCK_MONOTONIC)
		return -EINVAL;
	return absolute_deadline((clockid_t)clock, (const void *)timeout, until_ns);
}

SYSCALL_HANDLER(sys_futex_waitv)
{
	const struct futex_entry *entries = (const void *)args[0];
	uint32_t count = (uint32_t)args[1];
	struct futex futexes[SHARED_FUTEX_VECTOR];
	enum wait_result outcome;
	uint64_t until_ns = SHARED_NEVER;
	long error;

	if ((uint32_t)args[2] || !count || count > SHARED_FUTEX_VECTOR || !entries)
		return -EINVAL;
	error = deadline_on_clock(args[3], args[4], &until_ns);
	if (!error)
		error = find_entries(entries, count, futexes);
	for (uint32_t i = 0; i < count && !error; i++)
		error = check_value(&futexes[i], (uint32_t)entries[i].value);
	if (error)
		return error;
	futex_enqueue(futexes, count, ALL_BITS);
	outcome = AWAIT(my_slot()->is_woken, until_ns, WAIT_FUTEX, "for another thread");
	futex_dequeue();
	if (outcome == WAIT_READY)
		return my_slot()->futex_index;
	return outcome == WAIT_TIMEOUT ? -ETIMEDOUT : restart_or_eintr(context, number);
}

static bool is_valid_mask(long mask)
{
	return mask > 0 && mask <= UINT32_MAX;
}

SYSCALL_HANDLER(sys_futex_wait)
{
	struct futex_entry entry = {(uint64_t)args[1], (uint64_t)args[0], (uint32_t)args[3], 0};
	uint64_t until_ns = SHARED_NEVER;
	struct futex futex;
	long result = is_valid_mask(args[2]) ? deadline_on_clock(args[4], args[5], &until_ns) : -EINVAL;

	if (!result)
		result = find_entry(&entry, &futex);
	if (!result)
		result = futex_wait(&futex, (uint32_t)entry.value, (uint32_t)args[2], until_ns);
	return result == -EINTR && !args[4] ? restart_or_eintr(context, number) : result;
}

SYSCALL_HANDLER(sys_futex_wake)
{
	struct futex_entry entry = {0, (uint64_t)args[0], (uint32_t)args[3], 0};
	struct futex futex;
	long error = is_valid_mask(args[1]) ? find_entry(&entry, &futex) : -EINVAL;

	return error || !(int)args[2] ? error : futex_wake(&futex, (uint32_t)args[1], at_least_one(args[2]));
}

SYSCALL_HANDLER(sys_futex_requeue)
{
	const struct futex_entry *entries = (const void *)args[0];
	struct futex futexes[2];
	long error = (uint32_t)args[1] || !entries ? -EINVAL : find_entries(entries, 2, futexes);

	if (!error)
		error = (int)args[2] < 0 || (int)args[3] < 0 ? -EINVAL
							     : check_value(futexes, (uint32_t)entries->value);
	return error ? error : wake_and_requeue(&futexes[0], &futexes[1], (int)args[2], (int)args[3]);
}
