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

#elif defined(__AARCH64EL__) && defined(__LP64__) && defined(__linux__)
#include <ucontext.h>

#define PSTATE_BRANCH_TYPE 0xc00ull

uint16_t guest_cpu_machine(void)
{
	return EM_AARCH64;
}

enum guest_relocation guest_cpu_relocation(uint32_t elf_type)
{
	switch (elf_type) {
	case R_AARCH64_NONE:
		return RELOCATE_NOTHING;
	case R_AARCH64_RELATIVE:
		return RELOCATE_BASE;
	case R_AARCH64_ABS64:
	case R_AARCH64_GLOB_DAT:
	case R_AARCH64_JUMP_SLOT:
		return RELOCATE_SYMBOL;
	case R_AARCH64_COPY:
		return RELOCATE_COPY;
	default:
		return RELOCATE_UNKNOWN;
	}
}

uint32_t guest_cpu_base_relocation(void)
{
	return R_AARCH64_RELATIVE;
}

/*
 * gcc has no naked functions here. As all registers are declared clobbered, the compiler saves those that an escape
 * loses. The return stack holds the address at which an escape continues, and the frame pointer.
 */
__attribute__((noinline)) bool guest_cpu_call(void (*function)(void *), void *argument, void *stack_top,
					      void **return_stack)
{
	register void *x0 __asm__("x0") = argument;
	register void (*x1)(void *) __asm__("x1") = function;
	register void *x2 __asm__("x2") = stack_top;
	register void **x3 __asm__("x3") = return_stack;

	__asm__ volatile("adr x4, 1f; stp x4, x29, [sp, #-16]!\n"
			 "mov x19, sp; str x19, [x3]; mov sp, x2; blr x1\n"
			 "mov sp, x19; mov x0, #1\n"
			 "1: ldp x4, x29, [sp], #16"
			 : "+r"(x0), "+r"(x1), "+r"(x2), "+r"(x3)
			 :
			 : "x4", "x5", "x6", "x7", "x8", "x9", "x10", "x11", "x12", "x13", "x14", "x15", "x16", "x17",
			   "x18", "x19", "x20", "x21", "x22", "x23", "x24", "x25", "x26", "x27", "x28", "x30", "v0",
			   "v1", "v2", "v3", "v4", "v5", "v6", "v7", "v8", "v9", "v10", "v11", "v12", "v13", "v14",
			   "v15", "v16", "v17", "v18", "v19", "v20", "v21", "v22", "v23", "v24", "v25", "v26", "v27",
			   "v28", "v29", "v30", "v31", "cc", "memory");
	return x0 != NULL;
}

void guest_cpu_escape(void *return_stack)
{
	__asm__ volatile("mov sp, %0; ldr x1, [sp]; mov x0, #0; ret x1" : : "r"(return_stack) : "memory");
	__builtin_unreachable();
}

uintptr_t guest_cpu_escape_after_signal(void *signal_context, void *return_stack)
{
	mcontext_t *registers = &((ucontext_t *)signal_context)->uc_mcontext;
	const uintptr_t interrupted = (uintptr_t)registers->pc;

	registers->sp = (uintptr_t)return_stack;
	registers->pc = *(const uintptr_t *)return_stack;
	registers->regs[0] = 0;
	registers->pstate &= ~PSTATE_BRANCH_TYPE; /* after a wild call, BTI would demand a landing pad there */
	return interrupted;
}

#else

uint16_t guest_cpu_machine(void)
{
	return 0;
}

enum guest_relocation guest_cpu_relocation(uint32_t)
{
	abort();
}

uint32_t guest_cpu_base_relocation(void)
{
	abort();
}

bool guest_cpu_call(void (*function)(void *), void *, void *, void **)
{
	(void)function;
	abort();
}

void guest_cpu_escape(void *)
{
	abort();
}

uintptr_t guest_cpu_escape_after_signal(void *, void *)
{
	abort();
}

#endif
