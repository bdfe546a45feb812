/*
 * Loops like `while (!flag);`, which wait for a signal or another thread without any system call. votesim samples a
 * thread that computes for long. If it stays within a few instructions, and its registers and stack frame do not
 * change, it is made to wait. Such a loop does the same however often it runs, so the moment at which it is sampled
 * does not affect the run.
 */
#include "sim/machine/syscalls/tight_loops.h"

#include "sim/machine/syscalls/cpu_time.h"
#include "sim/machine/syscalls/signals.h"
#include "sim/machine/syscalls/timers.h"
#include "sim/machine/syscalls/user_memory.h"

#define LOOP_BYTES 64u
#define SAMPLES_NEEDED 6u
#define SAMPLES_AFTER_WAIT 2u
#define RESUME_FLAG 0x10000 /* in RFLAGS; the CPU clears it when it has executed an instruction */
#define RED_ZONE_BYTES 128u
#define FRAME_BYTES 512u
/* The wait is a fraction of the loop's duration so far. */
#define WAIT_DIVISOR 8u
#define WAIT_MIN_NS 100000u
#define WAIT_MAX_NS SECOND_NS

/* Linker symbols: the start of this library, and the end of its text. */
extern char __ehdr_start[] __attribute__((visibility("hidden"))), etext[] __attribute__((visibility("hidden")));

uint64_t add_to_hash(uint64_t hash, const void *bytes, size_t size)
{
	for (size_t i = 0; i < size; i++)
		hash = (hash ^ ((const uint8_t *)bytes)[i]) * 0x100000001b3ull;
	return hash;
}

/* Everything but the instruction pointer and the flags. */
static uint64_t hash_state(const mcontext_t *machine)
{
	const char *frame = (const char *)machine->gregs[REG_RSP] - RED_ZONE_BYTES;
	uint64_t hash = add_to_hash(1, machine->gregs, REG_RIP * sizeof(greg_t));

	hash = add_to_hash(hash, machine->fpregs->_st, sizeof machine->fpregs->_st);
	hash = add_to_hash(hash, machine->fpregs->_xmm, sizeof machine->fpregs->_xmm);
	return can_read(frame, FRAME_BYTES) ? add_to_hash(hash, frame, FRAME_BYTES) : hash;
}

uint64_t count_activity(void)
{
	return my_slot()->thread_time.user_ns + my_slot()->thread_time.system_ns + thread_data()->clock_reads;
}

/* A loop may have two states, because it can load two variables into one register. */
static bool is_in_tight_loop(struct loop_samples *samples, const mcontext_t *machine)
{
	uint64_t address = (uint64_t)machine->gregs[REG_RIP], state = hash_state(machine);
	bool is_same_loop =
		address - samples->address + LOOP_BYTES < 2 * LOOP_BYTES && samples->activity == count_activity();

	if (is_same_loop && !samples->states[1] && state != samples->states[0])
		samples->states[1] = state;
	if (!is_same_loop || (state != samples->states[0] && state != samples->states[1])) {
		samples->address = address;
		samples->states[0] = state;
		samples->states[1] = samples->count = 0;
	}
	return ++samples->count >= SAMPLES_NEEDED;
}

static void wait_in_loop(struct loop_samples *samples)
{
	uint64_t start_ns = now_ns(), wait_ns, timer_ns = cpu_time_to_next_timer_ns();

	if (samples->resumed_ns != start_ns)
		samples->since_ns = start_ns;
	wait_ns = (start_ns - samples->since_ns) / WAIT_DIVISOR;
	wait_ns = wait_ns < WAIT_MIN_NS ? WAIT_MIN_NS : wait_ns > WAIT_MAX_NS ? WAIT_MAX_NS : wait_ns;
	my_slot()->tight_loop_ns = start_ns - samples->since_ns;
	yield_turn(after_ns(wait_ns < timer_ns ? wait_ns : timer_ns), WAIT_TIME, "in a loop");
	my_slot()->tight_loop_ns = 0;
	charge_cpu_time(now_ns() - start_ns, 0);
	samples->resumed_ns = now_ns();
	samples->count = SAMPLES_NEEDED - SAMPLES_AFTER_WAIT;
}

/* A thread that has lost its turn still uses CPU time, and gets the signals of its timers. */
static void serve_preempted(struct loop_samples *samples)
{
	uint64_t used_ns = samples->preempted_ns ? now_ns() - samples->preempted_ns : 0;

	if (!samples->preempted_ns)
		samples->preempted_ns = now_ns();
	if (next_timer_ns() > now_ns() && cpu_time_to_next_timer_ns() > used_ns)
		return;
	samples->preempted_ns = my_slot()->is_preempted = 0;
	yield_turn(now_ns(), WAIT_TIME, "for its turn");
	charge_cpu_time(used_ns, 0);
}

void sample_thread(ucontext_t *context)
{
	const char *at = (const char *)context->uc_mcontext.gregs[REG_RIP];
	greg_t *flags = &context->uc_mcontext.gregs[REG_EFL];
	struct loop_samples *samples;

	if ((at >= __ehdr_start && at < etext) || thread_data()->spawned)
		return;
	samples = &thread_data()->samples;
	if (*flags & RESUME_FLAG) /* it has not run since the last sample */
		return;
	*flags |= RESUME_FLAG;
	thread_data()->context = context;
	note_kernel_mask(*program_mask(context));
	my_slot()->signal_due_ns = time_to_next_signal_ns();
	if (my_slot()->is_preempted) {
		serve_preempted(samples);
	} else if (is_in_tight_loop(samples, &context->uc_mcontext)) {
		my_slot()->has_tight_loop = 1;
		wait_in_loop(samples);
	}
	if (!my_slot()->is_preempted)
		(void)pending_signal(); /* one that stops or ends the process does so now */
	samples->activity = count_activity();
	thread_data()->context = NULL;
}

void wait_outside_call(uint64_t duration_ns)
{
	const uint64_t mask = block_signals();

	if (duration_ns == LOOP_WAIT)
		wait_in_loop(&thread_data()->samples);
	else
		yield_turn(after_ns(duration_ns), WAIT_TIME, "in a loop");
	(void)pending_signal();
	restore_signals(mask);
}

/* ---- spin locks: the commonest such loop, which needs no sampling ---- */

/* Missing where glibc before 2.34 loads libpthread later. A sanitizer sees the lock through it. */
extern int program_spin_trylock(volatile int *lock) __asm__("pthread_spin_trylock") __attribute__((weak));

static bool try_spin_lock(volatile int *lock)
{
	const int glibc_unlocked = 1;

	return program_spin_trylock ? program_spin_trylock(lock) == 0
				    : __sync_bool_compare_and_swap(lock, glibc_unlocked, 0);
}

__attribute__((visibility("default"))) int pthread_spin_lock(volatile int *lock)
{
	while (!try_spin_lock(lock))
		if (shared)
			wait_outside_call(LOOP_WAIT);
	return 0;
}
