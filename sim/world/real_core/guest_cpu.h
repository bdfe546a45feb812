/* All that depends on the processor. Except on x86-64 and arm64, nothing but guest_cpu_machine() is called. */
#ifndef SIM_WORLD_REAL_CORE_GUEST_CPU_H
#define SIM_WORLD_REAL_CORE_GUEST_CPU_H

#include <stdint.h>
#include <unistd.h>

#ifdef __aarch64__ /* its kernels have pages of 4, 16 or 64 KiB */
#define GUEST_PAGE ((uint32_t)getpagesize())
#define GUEST_PAGE_MAX 65536u
#else
#define GUEST_PAGE 4096u
#define GUEST_PAGE_MAX GUEST_PAGE
#endif

/* The ELF machine number of this processor; 0: it is not supported. */
uint16_t guest_cpu_machine(void);

enum guest_relocation { RELOCATE_UNKNOWN, RELOCATE_NOTHING, RELOCATE_BASE, RELOCATE_SYMBOL, RELOCATE_COPY };
enum guest_relocation guest_cpu_relocation(uint32_t elf_type);
/* The ELF type of RELOCATE_BASE. */
uint32_t guest_cpu_base_relocation(void);

/* Calls the function on another stack, and stores the stack pointer to return to. False: it escaped. */
bool guest_cpu_call(void (*function)(void *), void *argument, void *stack_top, void **return_stack);
/* Ends that call at once. */
void guest_cpu_escape(void *return_stack);
/* The same once the signal handler returns. Returns the address of the interrupted instruction. */
uintptr_t guest_cpu_escape_after_signal(void *signal_context, void *return_stack);

#endif
