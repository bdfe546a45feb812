/* Thread slots, and the futex handshake by which votesim grants a turn and the thread returns it. */
#include "sim/machine/syscalls/turn.h"

#include <linux/futex.h>
#include <sys/mman.h>

#include "sim/machine/syscalls/counter_files.h"
#include "sim/machine/syscalls/futex_queue.h"
#include "sim/machine/syscalls/handlers.h"
#include "sim/machine/syscalls/handoff.h"
#include "sim/machine/syscalls/signals.h"
#include "sim/machine/syscalls/timers.h"
#include "sim/machine/syscalls/wakeups.h"

#define STACK_BYTES (64u << 10)

struct shared *shared;
uint32_t node;

/* The memory is reused by the slot's next thread. */
static struct thread_data *data_by_slot[SHARED_THREADS];
static bool has_slot;

/* 0 during program start. */
static uint32_t current_image(void)
{
	return has_slot ? my_slot()->image : 0;
}

struct shared_thread *alloc_thread_slot(uint32_t pid)
{
	for (uint32_t i = 0; i < SHARED_THREADS; i++) {
		struct shared_thread *thread = &shared->threads[i];
		uint32_t expected = THREAD_FREE;

		if (!atomic_compare_exchange_strong(&thread->state, &expected, THREAD_RESERVED))
			continue;
		memset((char *)thread + offsetof(struct shared_thread, has_turn), 0,
		       sizeof *thread - offsetof(struct shared_thread, has_turn));
		thread->node = node;
		thread->pid = pid;
		thread->kind = WAIT_ANYTHING;
		thread->must_recheck = 1;
		thread->cpu = atomic_load(&shared->cpu);
		thread->image = current_image();
		thread->process_bit = has_slot ? my_slot()->process_bit : 0;
		thread->program_plus_one = has_slot ? my_slot()->program_plus_one : 0;
		thread->command_plus_one = has_slot ? my_slot()->command_plus_one : 0;
		thread->blocks_sigsys = has_slot && my_slot()->blocks_sigsys;
		thread->can_be_sampled = has_slot;
		thread->lineage = has_slot ? my_slot()->lineage : 0;
		thread->excluded_cpus = has_slot ? my_slot()->excluded_cpus : 0;
		thread->oom_score = has_slot ? my_slot()->oom_score : 0;
		thread->least_oom_score = has_slot ? my_slot()->least_oom_score : 0;
		if (has_slot && !my_slot()->priority.resets_on_fork)
			thread->priority = my_slot()->priority;
		thread->started_ns = now_ns();
		if (shared->slots_used <= i)
			shared->slots_used = i + 1;
		atomic_store(&thread->state, THREAD_NEW);
		return thread;
	}
	die("more than 4096 threads on virtual nodes at once");
}

struct shared_thread *alloc_process_slot(uint32_t pid)
{
	struct shared_thread *thread = alloc_thread_slot(pid);

	thread->process_bit = 1ull << shared->processes++ % 64;
	thread->lineage |= thread->process_bit;
	return thread;
}

struct thread_data *map_thread_data(const struct shared_thread *thread)
{
	struct thread_data **data = &data_by_slot[thread - shared->threads];
	long memory;

	if (!*data) {
		memory = K(mmap, 0, STACK_BYTES, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
		if (memory < 0 && memory > -4096)
			die("cannot allocate memory for a thread");
		*data = (struct thread_data *)memory;
	}
	return *data;
}

void attach_slot(struct shared_thread *thread)
{
	struct thread_data *data = map_thread_data(thread);

	*data = (struct thread_data){.self = data, .thread = thread, .stack = (char *)data + STACK_BYTES};
	K(arch_prctl, 0x1001 /* ARCH_SET_GS */, data);
	has_slot = true;
}

void wake_process(uint32_t pid)
{
	for (uint32_t i = 0; i < shared->slots_used; i++)
		if (shared->threads[i].node == node && (!pid || shared->threads[i].pid == pid))
			shared->threads[i].must_recheck = 1;
}

void wake_image(void)
{
	for (uint32_t i = 0; i < shared->slots_used; i++)
		if (shared->threads[i].node == node && shared->threads[i].image == my_slot()->image &&
		    waits_for_input(&shared->threads[i]))
			shared->threads[i].may_have_input = 1;
}

void wake_descendants(uint64_t process_bit)
{
	for (uint32_t i = 0; i < shared->slots_used; i++)
		if (is_process_or_descendant(&shared->threads[i], node, process_bit) &&
		    waits_for_input(&shared->threads[i]))
			shared->threads[i].may_have_input = 1;
}

void ring_doorbell(void)
{
	atomic_fetch_add(&shared->doorbell, 1);
	if (atomic_load(&shared->scheduler_sleeps))
		K(futex, &shared->doorbell, FUTEX_WAKE, 1);
}

void await_scheduler(_Atomic uint32_t *is_pending)
{
	atomic_store(is_pending, 1);
	ring_doorbell();
	while (atomic_load(is_pending))
		K(futex, is_pending, FUTEX_WAIT, 1);
}

uint32_t caller_slot_index(void)
{
	return (uint32_t)((thread_data()->spawned ? thread_data()->spawned : my_slot()) - shared->threads);
}

void end_turn(enum thread_state state)
{
	atomic_store(&my_slot()->state, state);
	ring_doorbell();
}

/* Does the work of CLONE_CHILD_CLEARTID for this process's exited threads. */
static void notify_joiners(void)
{
	for (uint32_t i = 0; i < shared->slots_used; i++) {
		struct shared_thread *thread = &shared->threads[i];

		if (thread->node != node || thread->pid != my_slot()->pid ||
		    atomic_load(&thread->state) != THREAD_EXITED)
			continue;
		while (thread->tid != thread->pid && K(tgkill, thread->pid, thread->tid, 0) == 0)
			K(sched_yield); /* until it has left /proc, too */
		if (thread->clear_tid) {
			*(volatile uint32_t *)thread->clear_tid = 0;
			futex_wake_address(thread->clear_tid);
		}
		shared->exited_threads[node]--;
		atomic_store(&thread->state, THREAD_FREE);
	}
}

/* See ../cpu_pinning.h. */
static void follow_cpu_pinning(struct shared_thread *thread)
{
	uint32_t cpu = atomic_load(&shared->cpu);
	uint8_t set[128] = {0};

	if (cpu)
		set[(cpu - 1) / 8 % sizeof set] = (uint8_t)(1 << (cpu - 1) % 8);
	else
		memset(set, 0xff, sizeof set);
	K(sched_setaffinity, 0, sizeof set, set);
	thread->cpu = cpu;
}

void acquire_turn(void)
{
	struct shared_thread *thread = my_slot();

	while (!atomic_load(&thread->has_turn))
		K(futex, &thread->has_turn, FUTEX_WAIT, 0);
	atomic_store(&thread->has_turn, 0);
	counter_files_note_resume();
	thread->held_until_point = 0;
	thread_data()->calls = thread_data()->clock_reads = thread_data()->points_left = 0;
	if (thread->cpu != atomic_load(&shared->cpu))
		follow_cpu_pinning(thread);
	if (shared->exited_threads[node])
		notify_joiners();
	if (has_expired_timer())
		fire_timers();
}

void yield_turn(uint64_t until_ns, enum wait_kind kind, const char *reason)
{
	struct shared_thread *thread = my_slot();
	uint64_t timer_ns = next_timer_ns();

	finish_deferred_blocking();
	thread_data()->may_defer_blocking = false;
	until_ns = due_ns(until_ns);
	thread->until_ns = virtual_time_ns(&shared->boots[node], timer_ns < until_ns ? timer_ns : until_ns);
	thread->kind = kind;
	thread->blocked = thread_data()->blocked;
	text_append(thread->wait_reason, thread->wait_reason + sizeof thread->wait_reason, reason);
	cancel_needless_wakeups();
	counter_files_note_stop(0);
	if (!handoff_turn())
		end_turn(THREAD_BLOCKED);
	acquire_turn();
	thread->epoll = 0;
}
