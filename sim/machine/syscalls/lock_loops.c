/*
 * Loops that poll a flag under a lock, as mongod's shutdown does. They make no system call, and a sample (tight_loops.c)
 * would stop them at a random point, with or without the lock. So this library wraps the functions that release or try
 * a lock, and makes the thread wait after one of them. It counts calls, not time, so the run stays deterministic.
 */
#include "sim/machine/syscalls/loaded_objects.h"
#include "sim/machine/syscalls/tight_loops.h"
#include "sim/machine/syscalls/user_memory.h"

#define CALLS_PER_SAMPLE 840 /* a loop with up to eight such calls is always sampled at the same one */
/* In samples. A loop whose state does not change is waiting. */
#define IDLE_FIRST 1000u
#define IDLE_AGAIN 100u
/* One that counts may as well be working, so it gets about as much time as it has taken. */
#define BUSY_SAMPLES 20000u
#define BUSY_NS (250 * MILLISECOND_NS)
#define FRAME_BYTES 512u
#define NEAR_LOCK_BYTES 128u
#define VERSION_IS_HIDDEN 0x8000u

#define WRAPPED(DO)               \
	DO(pthread_mutex_unlock)  \
	DO(pthread_mutex_trylock) \
	DO(pthread_rwlock_unlock) DO(pthread_spin_unlock) DO(mtx_unlock) DO(sem_post) DO(sem_trywait)

struct lock_frame { /* on the program's stack, below its own frames */
	uint64_t registers[6], result;
	const char *lock;
	uint64_t return_address;
};

__attribute__((used, visibility("hidden"))) int32_t calls_to_sample = CALLS_PER_SAMPLE;

/* ---- finding the wrapped functions: dlsym() may allocate, and so take a lock ---- */

static uint32_t gnu_hash(const char *name)
{
	uint32_t hash = 5381;

	for (; *name; name++)
		hash = hash * 33 + (uint8_t)*name;
	return hash;
}

static bool is_default_definition(const struct link_map *object, uint32_t index, const char *name)
{
	const Elf64_Sym *symbol = (const Elf64_Sym *)dynamic_address(object, DT_SYMTAB) + index;
	const uint16_t *versions = dynamic_value(object, DT_VERSYM) ? dynamic_address(object, DT_VERSYM) : NULL;

	return symbol->st_shndx != SHN_UNDEF && ELF64_ST_TYPE(symbol->st_info) == STT_FUNC &&
	       !(versions && versions[index] & VERSION_IS_HIDDEN) &&
	       text_equals((const char *)dynamic_address(object, DT_STRTAB) + symbol->st_name, name);
}

/* The index of its symbol; 0: it has none. */
static uint32_t find_symbol(const struct link_map *object, const char *name)
{
	const bool has_gnu_hash = dynamic_value(object, DT_GNU_HASH);
	const uint32_t *header = dynamic_address(object, has_gnu_hash ? DT_GNU_HASH : DT_HASH), *buckets, *chains;

	if (!has_gnu_hash) {
		for (uint32_t i = 1; dynamic_value(object, DT_HASH) && i < header[1]; i++)
			if (is_default_definition(object, i, name))
				return i;
		return 0;
	}
	buckets = header + 4 + 2 * (size_t)header[2];
	chains = buckets + header[0] - header[1];
	for (uint32_t i = buckets[gnu_hash(name) % header[0]]; i; i = chains[i] & 1 ? 0 : i + 1)
		if (is_default_definition(object, i, name))
			return i;
	return 0;
}

uintptr_t object_function(const struct link_map *object, const char *name)
{
	const uint32_t index = find_symbol(object, name);

	return index ? object->l_addr + ((const Elf64_Sym *)dynamic_address(object, DT_SYMTAB))[index].st_value : 0;
}

__attribute__((used, visibility("hidden"))) uintptr_t find_next_function(const char *name)
{
	bool is_after_us = false;

	for (const struct link_map *object = first_object(); object; object = object->l_next) {
		const uintptr_t function = is_after_us ? object_function(object, name) : 0;

		if (function)
			return function;
		is_after_us |= object->l_ld == _DYNAMIC;
	}
	die("the program calls a function that none of its libraries defines");
}

/* ---- sampling ---- */

/* Data tends to lie next to its lock. */
static uint64_t hash_state(const struct lock_frame *frame)
{
	const char *near = frame->lock - NEAR_LOCK_BYTES;
	const uint64_t hash = add_to_hash(1, frame, can_read(frame, FRAME_BYTES) ? FRAME_BYTES : sizeof *frame);

	return can_read(near, 2 * NEAR_LOCK_BYTES) ? add_to_hash(hash, near, 2 * NEAR_LOCK_BYTES) : hash;
}

/* Can anything but the loop itself end it? */
static bool has_other_thread(void)
{
	for (uint32_t i = 0; i < shared->slots_used; i++) {
		const struct shared_thread *thread = &shared->threads[i];
		const uint32_t state = atomic_load(&thread->state);

		if (thread->node == node && thread->pid == my_slot()->pid &&
		    (state == THREAD_BLOCKED || state == THREAD_NEW))
			return true;
	}
	return false;
}

/* Returns how long the thread must wait; 0: not at all. */
static uint64_t check_sample(struct lock_samples *samples, const struct lock_frame *frame)
{
	const uint64_t place = frame->return_address ^ (uint64_t)frame->lock << 16;
	uint64_t state;

	if (samples->activity != count_activity() || (samples->same_places && samples->place != place))
		*samples = (struct lock_samples){.activity = count_activity()};
	samples->place = place;
	if (++samples->same_places < IDLE_FIRST - IDLE_AGAIN && !samples->has_waited)
		return 0;
	state = hash_state(frame);
	samples->same_states = state == samples->state ? samples->same_states + 1 : 0;
	samples->state = state;
	if (samples->same_states == IDLE_AGAIN)
		return LOOP_WAIT;
	return samples->same_places % BUSY_SAMPLES == 0 && has_other_thread() ? BUSY_NS : 0;
}

__attribute__((used, visibility("hidden"))) void sample_lock_call(const struct lock_frame *frame)
{
	uint64_t wait_ns;

	calls_to_sample = CALLS_PER_SAMPLE;
	if (!shared || thread_data()->spawned || my_slot()->is_preempted)
		return;
	wait_ns = check_sample(&thread_data()->lock_samples, frame);
	if (!wait_ns)
		return;
	wait_outside_call(wait_ns);
	thread_data()->lock_samples = (struct lock_samples){.activity = count_activity(), .has_waited = true};
	calls_to_sample = CALLS_PER_SAMPLE + 1; /* next time at another call: at this one it may hold a second lock */
}

/* ---- the wrappers: in assembly, so that the frame holds the caller's registers, and nothing stale ---- */

/* clang-format off */
#define PUSH(name) "push %" #name "\n.cfi_adjust_cfa_offset 8\n"
#define POP(name) "pop %" #name "\n.cfi_adjust_cfa_offset -8\n"
#define WRAPPER(name)                                \
	".local next_" #name "\n"                    \
	".comm next_" #name ", 8, 8\n"               \
	".globl " #name "\n"                         \
	".type " #name ", @function\n"               \
	".balign 32\n"                               \
	#name ":\n"                                  \
	".cfi_startproc\n"                           \
	PUSH(rdi)                                    \
	"mov next_" #name "(%rip), %rax\n"           \
	"test %rax, %rax\n"                          \
	"jz 2f\n"                                    \
	"1: call *%rax\n"                            \
	"decl calls_to_sample(%rip)\n"               \
	"jle sample_and_return\n"                    \
	POP(rdi)                                     \
	"ret\n"                                      \
	".cfi_adjust_cfa_offset 8\n"                 \
	"2: lea 3f(%rip), %rdi\n"                    \
	"call find_next_function\n"                  \
	"mov %rax, next_" #name "(%rip)\n"           \
	"mov (%rsp), %rdi\n"                         \
	"jmp 1b\n"                                   \
	".cfi_endproc\n"                             \
	".size " #name ", . - " #name "\n"           \
	"3: .asciz \"" #name "\"\n"

__asm__(".text\n"
	WRAPPED(WRAPPER)
	"sample_and_return:\n"
	".cfi_startproc\n"
	".cfi_def_cfa_offset 16\n"
	"mov %eax, %eax\n"
	PUSH(rax) PUSH(rbx) PUSH(rbp) PUSH(r12) PUSH(r13) PUSH(r14) PUSH(r15)
	"mov %rsp, %rdi\n"
	PUSH(rax)
	"call sample_lock_call\n"
	POP(rax)
	"add $56, %rsp\n"
	".cfi_adjust_cfa_offset -56\n"
	POP(rdi)
	"ret\n"
	".cfi_endproc\n");
/* clang-format on */
