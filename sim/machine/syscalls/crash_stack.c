#include "sim/machine/syscalls/crash_stack.h"

#include <sys/mman.h>

#include "sim/machine/syscalls/turn.h"

/* The program's handlers with SA_ONSTACK run on it too. A frame at its top must not seem to be near another stack. */
#define CRASH_STACK_BYTES (CRASH_HANDLER_STACK_MAX + 0x10000u)

static void *crash_stacks[SHARED_THREADS];

static void **crash_stack_of(const struct shared_thread *thread)
{
	return &crash_stacks[thread - shared->threads];
}

void crash_stack_map(const struct shared_thread *thread)
{
	long address;

	if (my_slot()->program_plus_one - 1 >= shared->crash.program_count || *crash_stack_of(thread))
		return;
	address = K(mmap, 0, CRASH_STACK_BYTES, PROT_READ | PROT_WRITE,
		    MAP_PRIVATE | MAP_ANONYMOUS | MAP_STACK | MAP_NORESERVE, -1, 0);
	if (address > 0)
		*crash_stack_of(thread) = (void *)address;
}

stack_t crash_stack(void)
{
	void *const base = thread_data()->spawned ? NULL : *crash_stack_of(my_slot());

	return base ? (stack_t){.ss_sp = base, .ss_size = CRASH_STACK_BYTES} : (stack_t){.ss_flags = SS_DISABLE};
}

void crash_stack_install(void)
{
	const stack_t stack = crash_stack();

	if (stack.ss_sp)
		K(sigaltstack, &stack, 0);
}

void crash_stack_inherit(const struct shared_thread *parent)
{
	void *const unused = *crash_stack_of(my_slot());

	*crash_stack_of(my_slot()) = *crash_stack_of(parent);
	*crash_stack_of(parent) = unused;
}
