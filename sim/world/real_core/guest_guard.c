#include "sim/world/real_core/guest_guard.h"

#include <pthread.h>
#include <sys/mman.h>

#include "sim/base/ensure.h"
#include "sim/base/process_signals.h"
#include "sim/world/real_core/guest_cpu.h"

#define GAP_BYTES (1u << 20) /* inaccessible, at both ends: a large frame must not step over it */
#define STACK_BYTES (2u << 20)
#define SIGNAL_STACK_BYTES (128u << 10)
#define MAPPING_BYTES (SIGNAL_STACK_BYTES + 2 * GAP_BYTES + STACK_BYTES)
/* A sound call takes microseconds. Each tick starts the next, so a stalled virtual machine counts as one. */
#define TICK_NS 100000000
#define TICKS_MAX 5

struct guard_thread {
	void *volatile return_stack; /* NULL outside a call */
	volatile sig_atomic_t ticks, is_ticking, ending;
	struct guard_crash crash;
	char *mapping; /* the signal stack, a gap, the stack, a gap */
	timer_t timer; /* of this thread's CPU time */
	bool has_timer, has_signal_stack;
};

static bool (*handles_fault)(uintptr_t address);
static pthread_key_t thread_key;
static _Thread_local struct guard_thread *this_thread;

/* ---- signals ---- */

static void start_tick(struct guard_thread *thread)
{
	thread->is_ticking = true;
	signals_ticker_start(thread->timer, TICK_NS);
}

static void escape_after_signal(struct guard_thread *thread, enum guard_ending ending, void *context)
{
	thread->ending = (sig_atomic_t)ending;
	thread->crash.instruction = guest_cpu_escape_after_signal(context, thread->return_stack);
	thread->return_stack = NULL;
}

static void on_tick(struct guard_thread *thread, void *context)
{
	thread->is_ticking = false;
	if (!thread->return_stack)
		return;
	if (++thread->ticks < TICKS_MAX)
		start_tick(thread);
	else
		escape_after_signal(thread, GUARD_ENDLESS, context);
}

/* A signal that another process has sent is no fault of the guest. */
static bool on_signal(int signal, siginfo_t *info, void *context)
{
	struct guard_thread *thread = this_thread;
	const uintptr_t address = (uintptr_t)info->si_addr;
	bool is_overflow;

	if (thread && signals_is_tick(signal, info)) {
		on_tick(thread, context);
		return true;
	}
	if (!thread || !thread->return_stack || signal == SIGNALS_TICK || info->si_code == SI_USER)
		return false;
	if (signal == SIGSEGV && handles_fault(address))
		return true;
	is_overflow = address - (uintptr_t)thread->mapping - SIGNAL_STACK_BYTES < GAP_BYTES;
	thread->crash = (struct guard_crash){.signal = signal, .address = address};
	escape_after_signal(thread, is_overflow ? GUARD_STACK_OVERFLOW : GUARD_CRASHED, context);
	return true;
}

void guard_install(bool (*handle_fault)(uintptr_t address))
{
	handles_fault = handle_fault;
	signals_claim(SIGNALS_GUARD, on_signal,
		      (const int[]){SIGSEGV, SIGBUS, SIGFPE, SIGILL, SIGTRAP, SIGNALS_TICK, 0});
}

/* ---- threads ---- */

static void end_thread(void *own)
{
	struct guard_thread *thread = own;

	this_thread = NULL;
	if (thread->has_timer)
		signals_ticker_delete(thread->timer);
	if (thread->has_signal_stack)
		signals_drop_stack();
	munmap(thread->mapping, MAPPING_BYTES);
	free(thread);
}

/* A child process inherits no timer. */
static void after_fork(void)
{
	if (!this_thread)
		return;
	this_thread->has_timer = false;
	this_thread->is_ticking = false;
}

static void prepare_threads(void)
{
	ALWAYS(pthread_key_create(&thread_key, end_thread) == 0);
	ALWAYS(pthread_atfork(NULL, NULL, after_fork) == 0);
}

static char *stack_of(const struct guard_thread *thread)
{
	return thread->mapping + SIGNAL_STACK_BYTES + GAP_BYTES;
}

static struct guard_thread *begin_thread(void)
{
	static pthread_once_t once = PTHREAD_ONCE_INIT;
	struct guard_thread *thread = allocate(1, sizeof *thread);

	pthread_once(&once, prepare_threads);
	thread->mapping = mmap(NULL, MAPPING_BYTES, PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
	ALWAYS_GETS(thread->mapping != MAP_FAILED);
	ALWAYS_GETS(mprotect(thread->mapping, SIGNAL_STACK_BYTES, PROT_READ | PROT_WRITE) == 0);
	ALWAYS_GETS(mprotect(stack_of(thread), STACK_BYTES, PROT_READ | PROT_WRITE) == 0);
	thread->has_signal_stack = signals_use_stack(thread->mapping, SIGNAL_STACK_BYTES);
	pthread_setspecific(thread_key, thread);
	return this_thread = thread;
}

/* ---- calls ---- */

struct guard_entry {
	void (*function)(void *);
	void *argument;
};

/* The timer is checked only now: a tick just before the call would have stopped it. */
static void enter(void *own)
{
	const struct guard_entry *entry = own;

	if (!this_thread->is_ticking)
		start_tick(this_thread);
	entry->function(entry->argument);
	this_thread->return_stack = NULL;
}

enum guard_ending guard_call(void (*function)(void *), void *argument, struct guard_crash *crash)
{
	struct guard_thread *thread = this_thread ? this_thread : begin_thread();

	NEVER(thread->return_stack);
	if (!thread->has_timer)
		thread->timer = signals_ticker_create();
	thread->has_timer = true;
	thread->ticks = 0;
	if (guest_cpu_call(enter, &(struct guard_entry){function, argument}, stack_of(thread) + STACK_BYTES,
			   (void **)(uintptr_t)&thread->return_stack))
		return GUARD_RETURNED;
	*crash = thread->crash;
	return (enum guard_ending)thread->ending;
}

void guard_stop(enum guard_ending ending)
{
	void *return_stack = this_thread->return_stack;

	this_thread->return_stack = NULL;
	this_thread->ending = (sig_atomic_t)ending;
	guest_cpu_escape(return_stack);
	__builtin_unreachable();
}
