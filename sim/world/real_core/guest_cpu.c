#include "sim/world/real_core/guest_cpu.h"

#include <elf.h>
#include <stdlib.h>

#if defined(__x86_64__) && defined(__LP64__) && defined(__linux__)
#include <ucontext.h>

uint16_t guest_cpu_machine(void)
{
	return EM_X86_64;
}

enum guest_relocation guest_cpu_relocation(uint32_t elf_type)
{
	switch (elf_type) {
	case R_X86_64_NONE:
		return RELOCATE_NOTHING;
	case R_X86_64_RELATIVE:
		return RELOCATE_BASE;
	case R_X86_64_64:
	case R_X86_64_GLOB_DAT:
	case R_X86_64_JUMP_SLOT:
		return RELOCATE_SYMBOL;
	case R_X86_64_COPY:
		return RELOCATE_COPY;
	default:
		return RELOCATE_UNKNOWN;
	}
}

uint32_t guest_cpu_base_relocation(void)
{
	return R_X86_64_RELATIVE;
}

#ifdef __clang__
#define ASSEMBLY __attribute__((naked, noinline, no_profile_instrument_function))
#else
#define ASSEMBLY __attribute__((naked, noipa, no_profile_instrument_function))
#endif
#define IN_REGISTER __attribute__((unused))
#define RESTORE_AND_RETURN "pop %r15; pop %r14; pop %r13; pop %r12; pop %rbx; pop %rbp; ret"

/* swapcontext() would make two system calls for each call. */
ASSEMBLY bool guest_cpu_call(IN_REGISTER void (*function)(void *), IN_REGISTER void *argument,
			     IN_REGISTER void *stack_top, IN_REGISTER void **return_stack)
{
	__asm__("push %rbp; push %rbx; push %r12; push %r13; push %r14; push %r15\n"
		"mov %rsp, (%rcx); mov %rsp, %rbp; mov %rdx, %rsp\n"
		"mov %rdi, %rax; mov %rsi, %rdi; call *%rax\n"
		"mov %rbp, %rsp; mov $1, %eax\n" RESTORE_AND_RETURN);
}

ASSEMBLY void guest_cpu_escape(IN_REGISTER void *return_stack)
{
	__asm__("mov %rdi, %rsp; cld; xor %eax, %eax\n" RESTORE_AND_RETURN);
}

uintptr_t guest_cpu_escape_after_signal(void *signal_context, void *return_stack)
{
	greg_t *registers = ((ucontext_t *)signal_context)->uc_mcontext.gregs;
	const uintptr_t interrupted = (uintptr_t)registers[REG_RIP];

	registers[REG_RIP] = (greg_t)(uintptr_t)guest_cpu_escape;
	registers[REG_RDI] = (greg_t)(uintptr_t)return_stack;
	return interrupted;
}

#else

uint16_t guest_cpu_machine(void)
{
	return 0;
}

enum guest_relocation guest_cpu_relocation(uint32_t elf_type)
{
	(void)elf_type;
	abort();
}

uint32_t guest_cpu_base_relocation(void)
{
	abort();
}

bool guest_cpu_call(void (*function)(void *), void *argument, void *stack_top, void **return_stack)
{
	(void)function, (void)argument, (void)stack_top, (void)return_stack;
	abort();
}

void guest_cpu_escape(void *return_stack)
{
	(void)return_stack;
	abort();
}

uintptr_t guest_cpu_escape_after_signal(void *signal_context, void *return_stack)
{
	(void)signal_context, (void)return_stack;
	abort();
}

#endif
