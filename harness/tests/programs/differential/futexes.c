/* Futexes, between threads and between processes. */
#include "frame.h"

#include <linux/futex.h>

#define SYS_futex_wake2 454
#define SYS_futex_wait2 455
#define SYS_futex_requeue2 456
#define SIZE_32 2

static uint32_t *word;

/* Returns when a new child waits on the futex. It exits with the call's errno. */
static pid_t waiter(uint32_t *address, uint32_t bits)
{
	pid_t child = CHILD(_exit(RAW(futex, address, FUTEX_WAIT_BITSET, *address, NULL, 0, bits) ? errno : 0));

	await_state(child, 'S');
	return child;
}

CASE(arguments)
{
	word = shared_page();
	for (int private = 0; private <= FUTEX_PRIVATE_FLAG; private += FUTEX_PRIVATE_FLAG) {
		SHOW(RAW(futex, word, FUTEX_WAIT | private, 1));
		SHOW(RAW(futex, word, FUTEX_WAIT | private, 0, TIME(0, 1000)));
		SHOW(RAW(futex, word, FUTEX_WAIT | private, 0, TIME(0, -1)));
		SHOW(RAW(futex, word, FUTEX_WAIT | private, 0, bad));
		SHOW(RAW(futex, bad, FUTEX_WAIT | private, 0));
		SHOW(RAW(futex, NULL, FUTEX_WAIT | private, 0));
		SHOW(RAW(futex, (char *)word + 1, FUTEX_WAIT | private, 0));
		SHOW(RAW(futex, bad, FUTEX_WAKE | private, 1));
		SHOW(RAW(futex, -4, FUTEX_WAKE | private, 1));
		SHOW(RAW(futex, word, FUTEX_WAKE | private, 1));
		SHOW(RAW(futex, word, FUTEX_WAKE | private | FUTEX_CLOCK_REALTIME, 1));
		SHOW(RAW(futex, word, FUTEX_WAIT_BITSET | private, 0, NULL, 0, 0));
		SHOW(RAW(futex, word, FUTEX_WAKE_BITSET | private, 1, NULL, 0, 0));
		SHOW(RAW(futex, word, FUTEX_WAIT_BITSET | private, 0, in_ms(CLOCK_MONOTONIC, 1), 0, 1));
		SHOW(RAW(futex, word, FUTEX_WAIT_BITSET | private | FUTEX_CLOCK_REALTIME, 0, in_ms(CLOCK_REALTIME, 1),
			 0, 1));
		SHOW(RAW(futex, word, FUTEX_CMP_REQUEUE | private, -1, 1, word + 1, 0));
		SHOW(RAW(futex, word, FUTEX_CMP_REQUEUE | private, 1, -1, word + 1, 0));
		SHOW(RAW(futex, word, FUTEX_CMP_REQUEUE | private, 1, 1, word + 1, 5));
		SHOW(RAW(futex, word, FUTEX_WAKE_OP | private, 1, 1, read_only, 0));
		SHOW(RAW(futex, word, FUTEX_WAKE_OP | private, 1, 1, word + 1, 7 << 28));
		SHOW(RAW(futex, word, FUTEX_FD | private));
		SHOW(RAW(futex, word, 77 | private));
	}
}

CASE(wake_counts_and_order)
{
	uint32_t *other = shared_page();
	pid_t children[6];

	word = shared_page();
	waiter(other, ~0u);
	for (int i = 0; i < 6; i++)
		children[i] = waiter(word, 1u << i);
	SHOW(RAW(futex, word, FUTEX_WAKE_PRIVATE, 9));
	SHOW(RAW(futex, word, FUTEX_WAKE, 1));
	SHOW(wait(NULL) == children[0]);
	SHOW(RAW(futex, word, FUTEX_WAKE_BITSET, 9, NULL, 0, 8));
	SHOW(wait(NULL) == children[3]);
	SHOW(RAW(futex, word, FUTEX_WAKE, 0));
	SHOW(RAW(futex, word, FUTEX_WAKE, INT_MAX));
	SHOW(RAW(futex, other, FUTEX_WAKE, INT_MAX));
}

CASE(a_file_is_one_futex_at_any_address)
{
	int fd = open("file", O_CREAT | O_RDWR, 0600);
	uint32_t *whole, *second;

	ftruncate(fd, 8192);
	whole = mmap(NULL, 8192, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
	second = mmap(NULL, 4096, PROT_READ, MAP_SHARED, fd, 4096);
	waiter(whole + 1024, ~0u);
	SHOW(RAW(futex, whole, FUTEX_WAKE, 1));
	TRY(mmap(whole, 4096, PROT_READ, MAP_SHARED | MAP_FIXED, fd, 4096));
	SHOW(RAW(futex, whole, FUTEX_WAKE, 1));
	waiter(whole + 1024, ~0u);
	SHOW(RAW(futex, second, FUTEX_WAKE, 1));
}

CASE(requeue_and_wake_op)
{
	word = shared_page();
	for (int i = 0; i < 8; i++)
		waiter(word, ~0u);
	SHOW(RAW(futex, word, FUTEX_CMP_REQUEUE, 1, 2, word + 1, 0));
	SHOW(RAW(futex, word, FUTEX_REQUEUE, 0, 1, word + 1));
	SHOW(RAW(futex, word, FUTEX_WAKE_OP, 1, 1, word + 1, FUTEX_OP(FUTEX_OP_ADD, 3, FUTEX_OP_CMP_NE, 0)));
	SHOW(RAW(futex, word, FUTEX_WAKE_OP, 1, 2, word + 1, FUTEX_OP(FUTEX_OP_OR, 4, FUTEX_OP_CMP_GT, -1)));
	SHOW(word[1]);
	SHOW(RAW(futex, word, FUTEX_WAKE, 9));
	SHOW(RAW(futex, word + 1, FUTEX_WAKE, 9));
}

CASE(signals)
{
	word = shared_page();
	catch_signal(SIGUSR1, 0);
	INTERRUPTED(RAW(futex, word, FUTEX_WAIT, 0));
	catch_signal(SIGUSR1, SA_RESTART);
	INTERRUPTED(RAW(futex, word, FUTEX_WAIT, 0, TIME(100, 0)));
	SHOW_BLOCKED(RAW(futex, word, FUTEX_WAIT, 0), kill(getppid(), SIGUSR1);
		     while (!RAW(futex, word, FUTEX_WAKE, 1)) usleep(1000));
}

CASE(priority_inheritance)
{
	pid_t child;

	word = shared_page();
	SHOW(RAW(futex, word, FUTEX_UNLOCK_PI));
	SHOW(RAW(futex, read_only, FUTEX_LOCK_PI));
	SHOW(RAW(futex, word, FUTEX_LOCK_PI));
	SHOW(RAW(futex, word, FUTEX_LOCK_PI));
	reap(CHILD(SHOW(RAW(futex, word, FUTEX_TRYLOCK_PI));
		   SHOW(RAW(futex, word, FUTEX_LOCK_PI, 0, in_ms(CLOCK_REALTIME, 2)));
		   SHOW(RAW(futex, word, FUTEX_UNLOCK_PI))));
	child = CHILD(RAW(futex, word, FUTEX_LOCK_PI2); raise(SIGSTOP);
		      _exit((int)RAW(futex, word, FUTEX_UNLOCK_PI)));
	await_state(child, 'S');
	SHOW(*word == ((uint32_t)gettid() | FUTEX_WAITERS));
	SHOW(RAW(futex, word, FUTEX_UNLOCK_PI));
	waitpid(child, NULL, WUNTRACED);
	SHOW((*word & FUTEX_TID_MASK) == (uint32_t)child);
	kill(child, SIGCONT);
	SHOW(reap(child));
	SHOW(*word);
	*word = (uint32_t)child;
	SHOW(RAW(futex, word, FUTEX_LOCK_PI));

	*word = 0;
	for (int i = 0; i < 2; i++)
		await_state(CHILD(_exit(RAW(futex, word, FUTEX_WAIT_REQUEUE_PI, 0, NULL, word + 1) ||
					RAW(futex, word + 1, FUTEX_UNLOCK_PI))),
			    'S');
	SHOW(RAW(futex, word, FUTEX_CMP_REQUEUE_PI, 2, 1, word + 1, 0));
	SHOW(RAW(futex, word, FUTEX_CMP_REQUEUE_PI, 1, 1, word + 1, 0));
	SHOW(reap(-1) + reap(-1));
}

CASE(robust_mutexes)
{
	for (int protocol = PTHREAD_PRIO_NONE; protocol <= PTHREAD_PRIO_INHERIT; protocol++) {
		pthread_mutex_t *mutex = shared_page();
		pthread_mutexattr_t attributes;
		pid_t owner;

		pthread_mutexattr_init(&attributes);
		pthread_mutexattr_setpshared(&attributes, PTHREAD_PROCESS_SHARED);
		pthread_mutexattr_setrobust(&attributes, PTHREAD_MUTEX_ROBUST);
		pthread_mutexattr_setprotocol(&attributes, protocol);
		pthread_mutex_init(mutex, &attributes);
		owner = CHILD(pthread_mutex_lock(mutex); pause());
		await_state(owner, 'S');
		SHOW_BLOCKED(pthread_mutex_lock(mutex), kill(owner, SIGKILL));
		SHOW(pthread_mutex_consistent(mutex) || pthread_mutex_unlock(mutex));
	}
}

CASE(waitv)
{
	struct futex_waitv entries[3] = {{0}};

	word = shared_page();
	for (int i = 0; i < 3; i++)
		entries[i] = (struct futex_waitv){.uaddr = (uintptr_t)(word + i), .flags = SIZE_32};
	SHOW(RAW(futex_waitv, entries, 0));
	SHOW(RAW(futex_waitv, entries, 129));
	SHOW(RAW(futex_waitv, entries, 3, 1));
	SHOW(RAW(futex_waitv, NULL, 1));
	SHOW(RAW(futex_waitv, bad, 1));
	SHOW(RAW(futex_waitv, read_only, 1));
	SHOW(RAW(futex_waitv, entries, 3, 0, TIME(0, 0), CLOCK_TAI));
	SHOW(RAW(futex_waitv, entries, 3, 0, in_ms(CLOCK_REALTIME, 2), CLOCK_REALTIME));
	SHOW(RAW(futex_waitv, entries, 1, 0, in_ms(CLOCK_MONOTONIC, 2), CLOCK_MONOTONIC));
	SHOW_BLOCKED(RAW(futex_waitv, entries, 3), RAW(futex, word + 2, FUTEX_WAKE, 1));
	entries[1].val = 1;
	SHOW(RAW(futex_waitv, entries, 3));
	entries[1].uaddr = 0;
	SHOW(RAW(futex_waitv, entries, 3));
	entries[1].uaddr = 1;
	SHOW(RAW(futex_waitv, entries, 3));
}

CASE(separate_calls)
{
	struct futex_waitv pair[2] = {{.flags = SIZE_32}, {.flags = SIZE_32}};

	word = shared_page();
	if (!kernel_is_at_least(6, 7))
		return;
	pair[0].uaddr = (uintptr_t)word;
	pair[1].uaddr = (uintptr_t)(word + 1);
	SHOW(RAW(futex_wait2, word, 0, 1, 0));
	SHOW(RAW(futex_wait2, word, 0, 0, SIZE_32));
	SHOW(RAW(futex_wait2, word, 1, 1, SIZE_32));
	SHOW(RAW(futex_wait2, word, 0, 1, SIZE_32, in_ms(CLOCK_MONOTONIC, 2), CLOCK_MONOTONIC));
	SHOW_BLOCKED(RAW(futex_wait2, word, 0, 1, SIZE_32), RAW(futex_wake2, word, 1, 1, SIZE_32));
	waiter(word, ~0u);
	SHOW(RAW(futex_wake2, word, 1, 0, SIZE_32));
	SHOW(RAW(futex_requeue2, pair, 0, 0, 1));
	SHOW(RAW(futex_wake2, word + 1, 1, 9, SIZE_32));
}

static void *set_later(void *flag)
{
	usleep(2000);
	*(volatile int *)flag = 1;
	return NULL;
}

CASE(a_busy_loop_lets_other_threads_run)
{
	volatile int flag = 0;
	pthread_t thread;

	pthread_create(&thread, NULL, set_later, (void *)&flag);
	while (!flag)
		;
	SHOW(pthread_join(thread, NULL));
}

CASE(a_plain_waiter_cannot_be_requeued_to_a_lock)
{
	uint32_t *words = shared_page();
	pid_t child = CHILD(SHOW(RAW(futex, words, FUTEX_WAIT, 0)));

	await_state(child, 'S');
	SHOW(RAW(futex, words, FUTEX_CMP_REQUEUE_PI, 1, 0, words + 1, 0));
	TRY(reap(RAW(futex, words, FUTEX_WAKE, 1) == 1 ? child : -1));
}

static pthread_spinlock_t spin_lock;
static int increments;

static void *increment_slowly(void *unused)
{
	for (int i = 0; i < 10; i++) {
		int before;

		pthread_spin_lock(&spin_lock);
		before = increments;
		usleep(100);
		increments = before + 1;
		pthread_spin_unlock(&spin_lock);
	}
	return unused;
}

CASE(contended_spin_lock)
{
	pthread_t threads[3];

	pthread_spin_init(&spin_lock, PTHREAD_PROCESS_PRIVATE);
	for (int i = 0; i < 3; i++)
		pthread_create(&threads[i], NULL, increment_slowly, NULL);
	for (int i = 0; i < 3; i++)
		pthread_join(threads[i], NULL);
	SHOW(increments);
}
