/* Places of threads in the shared page, and turns: taken when votesim gives them, given back to wait. */
#include "sim/machine/syscalls/turn.h"

#include <linux/futex.h>
#include <sys/mman.h>

#include "sim/machine/syscalls/futexes.h"
#include "sim/machine/syscalls/timer_calls.h"

#define STACK_BYTES (64u << 10)

struct shared *shared;
uint32_t node;

/* By place; a place's memory stays for the next thread there. */
static struct own *owns[SHARED_THREADS];
static bool has_own;

/* 0: a program begins. */
static uint32_t own_image(void)
{
	return has_own ? me()->image : 0;
}

struct shared_thread *new_thread(uint32_t pid)
{
	for (uint32_t i = 0; i < SHARED_THREADS; i++) {
		struct shared_thread *thread = &shared->threads[i];
		uint32_t free = THREAD_FREE;

		if (!atomic_compare_exchange_strong(&thread->state, &free, THREAD_RESERVED))
			continue;
		memset((char *)thread + offsetof(struct shared_thread, has_turn), 0,
		       sizeof *thread - offsetof(struct shared_thread, has_turn));
		thread->node = node;
		thread->pid = pid;
		thread->kind = WAIT_ANYTHING;
		thread->must_recheck = 1;
		thread->cpu = atomic_load(&shared->cpu);
		thread->image = own_image();
		thread->process_bit = has_own ? me()->process_bit : 0;
		thread->lineage = has_own ? me()->lineage : 0;
		if (shared->slots_used <= i)
			shared->slots_used = i + 1;
		atomic_store(&thread->state, THREAD_NEW);
		return thread;
	}
	die("more than 4096 threads on virtual nodes at once");
}

struct shared_thread *new_process(uint32_t pid)
{
	struct shared_thread *thread = new_thread(pid);

	thread->process_bit = 1ull << shared->processes++ % 64;
	thread->lineage |= thread->process_bit;
	return thread;
}

void become(struct shared_thread *thread)
{
	struct own **place = &owns[thread - shared->threads];
	long memory;

	if (!*place) {
		memory = K(mmap, 0, STACK_BYTES, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
		if (memory < 0 && memory > -4096)
			die("no memory for a thread");
		*place = (struct own *)memory;
	}
	**place = (struct own){.self = *place, .thread = thread, .stack = (char *)*place + STACK_BYTES};
	K(arch_prctl, 0x1001 /* ARCH_SET_GS */, *place);
	has_own = true;
}

void stir_process(uint32_t pid)
{
	for (uint32_t i = 0; i < shared->slots_used; i++)
		if (shared->threads[i].node == node && (!pid || shared->threads[i].pid == pid))
			shared->threads[i].must_recheck = 1;
}

void stir_image(void)
{
	for (uint32_t i = 0; i < shared->slots_used; i++)
		if (shared->threads[i].node == node && shared->threads[i].image == me()->image &&
		    waits_for_input(&shared->threads[i]))
			shared->threads[i].must_recheck = 1;
}

void stir_heirs(uint64_t process_bit)
{
	for (uint32_t i = 0; i < shared->slots_used; i++)
		if (is_process_or_descendant(&shared->threads[i], node, process_bit) &&
		    waits_for_input(&shared->threads[i]))
			shared->threads[i].must_recheck = 1;
}

void ring_bell(void)
{
	atomic_fetch_add(&shared->doorbell, 1);
	if (atomic_load(&shared->scheduler_sleeps))
		K(futex, &shared->doorbell, FUTEX_WAKE, 1);
}

void end_turn(enum thread_state state)
{
	atomic_store(&me()->state, state);
	ring_bell();
}

/* Threads of ours that the kernel has ended: now whoever joins them may hear of it. */
static void tell_ends(void)
{
	for (uint32_t i = 0; i < shared->slots_used; i++) {
		struct shared_thread *thread = &shared->threads[i];

		if (thread->node != node || thread->pid != me()->pid || atomic_load(&thread->state) != THREAD_EXITED)
			continue;
		if (thread->clear_tid) {
			*(volatile uint32_t *)thread->clear_tid = 0;
			futex_wake(thread->clear_tid, false, ALL_BITS, UINT32_MAX);
			futex_wake(thread->clear_tid, true, ALL_BITS, UINT32_MAX);
		}
		shared->exited_threads[node]--;
		atomic_store(&thread->state, THREAD_FREE);
	}
}

/* See cpu_pinning.h. */
static void follow(struct shared_thread *thread)
{
	uint32_t which = atomic_load(&shared->cpu);
	uint8_t set[128] = {0};

	if (which)
		set[(which - 1) / 8 % sizeof set] = (uint8_t)(1 << (which - 1) % 8);
	else
		memset(set, 0xff, sizeof set);
	K(sched_setaffinity, 0, sizeof set, set);
	thread->cpu = which;
}

void take_turn(void)
{
	struct shared_thread *thread = me();

	while (!atomic_load(&thread->has_turn))
		K(futex, &thread->has_turn, FUTEX_WAIT, 0);
	atomic_store(&thread->has_turn, 0);
	own()->calls = own()->looks = 0;
	if (thread->cpu != atomic_load(&shared->cpu))
		follow(thread);
	if (shared->exited_threads[node])
		tell_ends();
	if (next_timer_ns() <= now_ns())
		fire_timers();
}

void give_turn(uint64_t until_ns, enum wait_kind kind, const char *what)
{
	struct shared_thread *thread = me();
	uint64_t timer_ns = next_timer_ns();

	thread->until_ns = timer_ns < until_ns ? timer_ns : until_ns;
	thread->kind = kind;
	text_add(thread->wait_reason, thread->wait_reason + sizeof thread->wait_reason, what);
	end_turn(THREAD_BLOCKED);
	take_turn();
}
