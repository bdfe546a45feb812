#include "sim/machine/syscalls/futex_queue.h"

#include <errno.h>

#include "sim/machine/syscalls/user_memory.h"

/* A key is the address of a private futex, or one of these flags with what follows it. */
#define KEY_IN_PRIVATE_MEMORY (1ull << 62) /* the address of a futex without FUTEX_PRIVATE_FLAG */
#define KEY_IN_SHARED_MEMORY (1ull << 63)  /* page_backing() and the offset in the page */
#define KEY_VECTOR UINT64_MAX              /* in a slot: see shared.futex_vectors */
#define USER_ADDRESS_END (1ull << 56)

long find_futex(long address, bool is_private, struct futex *futex)
{
	uint64_t backing;

	*futex = (struct futex){(volatile uint32_t *)address, (uint64_t)address};
	if (address % (long)sizeof(uint32_t))
		return -EINVAL;
	if (futex->key >= USER_ADDRESS_END || (!is_private && !can_read((void *)address, sizeof(uint32_t))))
		return -EFAULT;
	if (is_private)
		return 0;
	backing = page_backing(futex->key);
	futex->key = backing == BACKING_PRIVATE
			     ? KEY_IN_PRIVATE_MEMORY | futex->key
			     : KEY_IN_SHARED_MEMORY | (backing * PAGE_BYTES + futex->key % PAGE_BYTES);
	return 0;
}

enum wait_kind futex_wait_kind(const struct futex *futex)
{
	return futex->key < USER_ADDRESS_END ? WAIT_FUTEX : WAIT_SHARED_FUTEX;
}

static uint64_t *vector_of(const struct shared_thread *thread)
{
	return shared->futex_vectors[thread - shared->threads];
}

void futex_enqueue(const struct futex *futexes, uint32_t count, uint32_t bits)
{
	struct shared_thread *thread = my_slot();

	for (uint32_t i = 0; count > 1 && i < count; i++)
		vector_of(thread)[i] = futexes[i].key;
	thread->futex = count > 1 ? KEY_VECTOR : futexes->key;
	thread->futex_count = count;
	thread->futex_index = 0;
	thread->futex_bits = bits;
	thread->futex_order = ++shared->futex_orders;
	thread->is_woken = 0;
}

void futex_dequeue(void)
{
	my_slot()->futex = my_slot()->futex_count = 0;
}

static bool has_unknown_backing(uint64_t key)
{
	return key / PAGE_BYTES == KEY_IN_SHARED_MEMORY / PAGE_BYTES + BACKING_UNKNOWN;
}

/* If a page is unknown, the offset decides: a spurious wake-up is allowed, a lost one is not. */
static bool keys_match(const struct shared_thread *thread, uint64_t its, uint64_t key)
{
	if (its == key)
		return key & KEY_IN_SHARED_MEMORY || thread->pid == my_slot()->pid;
	return (has_unknown_backing(its) || has_unknown_backing(key)) && its % PAGE_BYTES == key % PAGE_BYTES &&
	       its >= USER_ADDRESS_END && key >= USER_ADDRESS_END;
}

/* Where the thread's slot holds that key; NULL: it does not wait for it. */
static uint64_t *find_key(struct shared_thread *thread, uint64_t key)
{
	uint64_t *keys = thread->futex == KEY_VECTOR ? vector_of(thread) : &thread->futex;

	for (uint32_t i = 0; i < thread->futex_count; i++)
		if (keys_match(thread, keys[i], key))
			return &keys[i];
	return NULL;
}

struct shared_thread *futex_first_waiter(const struct futex *futex, uint32_t bits)
{
	struct shared_thread *first = NULL;

	for (uint32_t i = 0; i < shared->slots_used; i++) {
		struct shared_thread *thread = &shared->threads[i];

		if (!thread->futex_count || thread->is_woken || thread->node != node ||
		    !(thread->futex_bits & bits) || !find_key(thread, futex->key))
			continue;
		/* The caller itself is queued while it reports exited threads. */
		if ((atomic_load(&thread->state) == THREAD_BLOCKED || thread == my_slot()) &&
		    (!first || thread->futex_order < first->futex_order))
			first = thread;
	}
	return first;
}

long futex_wake(const struct futex *futex, uint32_t bits, long max_count)
{
	struct shared_thread *thread;
	long woken = 0;

	while (woken < max_count && (thread = futex_first_waiter(futex, bits))) {
		const uint64_t *key = find_key(thread, futex->key);

		if (thread->futex == KEY_VECTOR)
			thread->futex_index = (uint32_t)(key - vector_of(thread));
		thread->is_woken = 1;
		/* It may be another futex, and must then not use up the limit. */
		woken += thread->pid == my_slot()->pid ||
			 !(has_unknown_backing(*key) || has_unknown_backing(futex->key));
	}
	return woken;
}

long futex_requeue(const struct futex *from, const struct futex *to, long max_count)
{
	uint64_t last_order = shared->futex_orders;
	struct shared_thread *thread;
	long moved = 0;

	while (moved < max_count && (thread = futex_first_waiter(from, ALL_BITS)) &&
	       thread->futex_order <= last_order) {
		*find_key(thread, from->key) = to->key;
		thread->futex_order = ++shared->futex_orders;
		moved++;
	}
	return moved;
}

void futex_wake_address(uint64_t address)
{
	struct futex futex;

	for (int is_private = 0; is_private < 2; is_private++)
		if (find_futex((long)address, is_private, &futex) == 0)
			futex_wake(&futex, ALL_BITS, INT32_MAX);
}
