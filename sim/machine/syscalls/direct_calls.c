#include "sim/machine/syscalls/direct_calls.h"

#include <sys/mman.h>
#include <sys/socket.h>

#include "sim/machine/syscalls/loaded_objects.h"
#include "sim/machine/syscalls/signals.h"
#include "sim/machine/syscalls/user_memory.h"

#define SITES 128
#define STUB_BYTES 32
#define TRAPS_BEFORE_PATCH 32u /* a patch costs about as much as 20 traps, and most processes are short-lived */
#define MOV_BYTES 5
#define SYSCALL_BYTES 2
#define MOV_TO_EAX 0xb8
#define PREFIX_FOR_R8D 0x41
#define JUMP 0xe9
#define RED_ZONE_BYTES 128

#define TEXT(value) #value
#define TEXT_OF(macro) TEXT(macro)

/* A `syscall` instruction of libc. */
__attribute__((used, visibility("hidden"))) struct call_site {
	uint8_t *end;
	uint32_t number;
	uint16_t traps, is_signal_free;
} call_sites[SITES];
_Static_assert(sizeof(struct call_site) == 16, "the stubs use this size");

/* On the program's stack, below its red zone. */
struct direct_frame {
	uint64_t mask;
	greg_t rax, rcx, r11, rdi, rsi, rdx, r10, r8, r9, rbx, rip;
};
_Static_assert(sizeof(struct direct_frame) == 96 && offsetof(struct thread_data, stack) == 32 &&
		       offsetof(struct thread_data, may_defer_blocking) == 40,
	       "enter_directly uses these offsets");

struct saved_registers { /* only for the backtrace in a core */
	greg_t rbp, r12, r13, r14, r15;
};

static const uint8_t *libc_start, *libc_end;

/*
 * Stub i stands for call_sites[i]. Like the kernel, enter_directly blocks all signals, preserves all registers but
 * %rax, %rcx and %r11, and delivers pending signals on the program's stack. pthread_cancel() unwinds from there.
 */
extern uint8_t call_stubs[] __attribute__((visibility("hidden")));
/* clang-format off */
__asm__(".text\n"
	".hidden call_stubs\n"
	".balign " TEXT_OF(STUB_BYTES) "\n"
	"call_stubs:\n"
	".set .Lsite, 0\n"
	".rept " TEXT_OF(SITES) "\n"
	"mov call_sites+.Lsite(%rip), %rcx\n"
	"mov call_sites+.Lsite+8(%rip), %eax\n"
	"movzwl call_sites+.Lsite+14(%rip), %r11d\n"
	"jmp enter_directly\n"
	".balign " TEXT_OF(STUB_BYTES) "\n"
	".set .Lsite, .Lsite+16\n"
	".endr\n"

	"enter_directly:\n"
	".cfi_startproc\n"
	".cfi_def_cfa %rsp, 0\n"
	".cfi_register %rip, %rcx\n"
	"lea -224(%rsp), %rsp\n"
	".cfi_def_cfa_offset 224\n"
	"mov %rcx, 88(%rsp)\n"
	".cfi_offset %rip, -136\n"
	"mov %rax, 8(%rsp)\n"
	"mov %rdi, 32(%rsp)\n"
	"mov %rsi, 40(%rsp)\n"
	"mov %rdx, 48(%rsp)\n"
	"mov %r10, 56(%rsp)\n"
	"mov %r8, 64(%rsp)\n"
	"mov %r9, 72(%rsp)\n"
	"mov %rbx, 80(%rsp)\n"
	".cfi_offset %rbx, -144\n"
	"and %gs:40, %r11\n"
	"jnz 1f\n"
	"movq $-1, (%rsp)\n"
	"mov %rsp, %rdx\n"
	"mov $14, %eax\n" /* rt_sigprocmask */
	"mov $2, %edi\n"
	"mov %rsp, %rsi\n"
	"mov $8, %r10d\n"
	"syscall\n"
	"mov $0, %r11d\n"

	"1: mov %rsp, %rbx\n"
	".cfi_def_cfa_register %rbx\n"
	"__morestack:\n" /* see intercept.c */
	"mov %gs:32, %rsp\n"
	"push %r15\n" /* struct saved_registers */
	"push %r14\n"
	"push %r13\n"
	"push %r12\n"
	"push %rbp\n"
	"mov %rsp, %rdx\n"
	"sub $264, %rsp\n"
	".irp n, 0,1,2,3,4,5,6,7,8,9,10,11,12,13,14,15\n"
	"movaps %xmm\\n, 16*\\n(%rsp)\n"
	".endr\n"
	"mov %rbx, %rdi\n"
	"mov %r11d, %esi\n"
	"call handle_direct_call\n"
	".irp n, 0,1,2,3,4,5,6,7,8,9,10,11,12,13,14,15\n"
	"movaps 16*\\n(%rsp), %xmm\\n\n"
	".endr\n"
	"mov %rbx, %rsp\n"
	".cfi_def_cfa_register %rsp\n"

	"test %al, %al\n"
	"jz 2f\n"
	"mov $14, %eax\n"
	"mov $2, %edi\n"
	"mov %rsp, %rsi\n"
	"mov $0, %edx\n"
	"mov $8, %r10d\n"
	"syscall\n"
	"2: mov 8(%rsp), %rax\n"
	"mov 16(%rsp), %rcx\n"
	"mov 24(%rsp), %r11\n"
	"mov 32(%rsp), %rdi\n"
	"mov 40(%rsp), %rsi\n"
	"mov 48(%rsp), %rdx\n"
	"mov 56(%rsp), %r10\n"
	"mov 64(%rsp), %r8\n"
	"mov 72(%rsp), %r9\n"
	"mov 80(%rsp), %rbx\n"
	".cfi_restore %rbx\n"
	"lea 88(%rsp), %rsp\n"
	".cfi_def_cfa_offset 136\n"
	"ret $128\n"
	".cfi_endproc\n");
/* clang-format on */

static bool may_raise_sigpipe(const struct direct_frame *frame)
{
	return (frame->rax == SYS_sendto && !(frame->r10 & MSG_NOSIGNAL)) ||
	       (frame->rax == SYS_sendmsg && !(frame->rdx & MSG_NOSIGNAL));
}

/* True: signals are blocked, and frame->mask is the mask to restore. */
__attribute__((used, visibility("hidden"))) bool handle_direct_call(struct direct_frame *frame, bool defers_blocking,
								    const struct saved_registers *saved)
{
	struct thread_data *data = thread_data();
	bool has_blocked;
	ucontext_t context;
	greg_t *registers = context.uc_mcontext.gregs;

	registers[REG_RAX] = frame->rax;
	registers[REG_RDI] = frame->rdi;
	registers[REG_RSI] = frame->rsi;
	registers[REG_RDX] = frame->rdx;
	registers[REG_R10] = frame->r10;
	registers[REG_R8] = frame->r8;
	registers[REG_R9] = frame->r9;
	registers[REG_RIP] = registers[REG_RCX] = frame->rip;
	registers[REG_R11] = 0;
	registers[REG_RSP] = (greg_t)(frame + 1) + RED_ZONE_BYTES;
	registers[REG_RBX] = frame->rbx;
	registers[REG_RBP] = saved->rbp;
	registers[REG_R12] = saved->r12;
	registers[REG_R13] = saved->r13;
	registers[REG_R14] = saved->r14;
	registers[REG_R15] = saved->r15;
	*program_mask(&context) = defers_blocking ? data->blocked : frame->mask;
	data->deferred_mask = defers_blocking ? program_mask(&context) : NULL;
	if (may_raise_sigpipe(frame))
		finish_deferred_blocking();
	handle_call(&context);
	has_blocked = !data->deferred_mask;
	data->deferred_mask = NULL;
	frame->mask = *program_mask(&context);
	frame->rax = registers[REG_RAX];
	frame->rcx = registers[REG_RCX];
	frame->r11 = registers[REG_R11];
	frame->rip = registers[REG_RIP];
	return has_blocked;
}

/* These use no signal mask, and raise no signal except for may_raise_sigpipe(). */
static bool is_signal_free(greg_t number)
{
	switch (number) {
	case SYS_epoll_wait:
	case SYS_poll:
	case SYS_futex:
	case SYS_sendto:
	case SYS_sendmsg:
	case SYS_recvfrom:
	case SYS_recvmsg:
	case SYS_getpid:
	case SYS_socket:
	case SYS_setsockopt:
	case SYS_epoll_ctl:
	case SYS_chown:
	case SYS_chmod:
	case SYS_newfstatat:
	case SYS_brk:
	case SYS_mmap:
	case SYS_munmap:
		return true;
	default:
		return false;
	}
}

/* The handlers of these need no more of a context than handle_direct_call() has. */
static bool can_be_direct(greg_t number)
{
	switch (number) {
	case SYS_epoll_pwait:
	case SYS_ppoll:
	case SYS_pselect6:
	case SYS_clock_nanosleep:
	case SYS_write:
	case SYS_writev:
	case SYS_readv:
	case SYS_connect:
	case SYS_fcntl:
	case SYS_close:
	case SYS_openat:
	case SYS_ftruncate:
	case SYS_unlinkat:
	case SYS_rt_sigprocmask:
		return true;
	default:
		return is_signal_free(number);
	}
}

/* NULL: the table is full. */
static struct call_site *find_site(uint8_t *end, uint32_t number)
{
	for (struct call_site *site = call_sites; site < call_sites + SITES; site++) {
		if (!site->end)
			*site = (struct call_site){end, number, 0, is_signal_free(number)};
		if (site->end == end)
			return site;
	}
	return NULL;
}

/* A thread that has lost its turn still runs, and might execute half of a patch. */
static bool has_preempted_thread(void)
{
	for (uint32_t i = 0; i < shared->slots_used; i++)
		if (shared->threads[i].is_preempted && shared->threads[i].node == node &&
		    shared->threads[i].pid == my_slot()->pid)
			return true;
	return false;
}

static void patch(const struct call_site *site)
{
	uint8_t *mov = site->end - SYSCALL_BYTES - MOV_BYTES;
	int64_t distance = call_stubs + (site - call_sites) * STUB_BYTES - (mov + MOV_BYTES);
	int32_t offset = (int32_t)distance;
	uintptr_t page = (uintptr_t)mov / PAGE_BYTES * PAGE_BYTES;
	size_t size = (uintptr_t)site->end - page;

	if (mov[-1] == PREFIX_FOR_R8D || mov[0] != MOV_TO_EAX || memcmp(mov + 1, &site->number, 4) != 0)
		return;
	if (offset != distance || has_preempted_thread() ||
	    K(mprotect, page, size, PROT_READ | PROT_WRITE | PROT_EXEC) != 0)
		return;
	mov[0] = JUMP;
	memcpy(mov + 1, &offset, sizeof offset);
	K(mprotect, page, size, PROT_READ | PROT_EXEC);
}

void direct_calls_count(const ucontext_t *context)
{
	uint8_t *end = (uint8_t *)context->uc_mcontext.gregs[REG_RIP];
	greg_t number = context->uc_mcontext.gregs[REG_RAX];
	struct call_site *site;

	if (end < libc_start || end >= libc_end || !can_be_direct(number) || thread_data()->spawned ||
	    my_slot()->is_preempted)
		return;
	site = find_site(end, (uint32_t)number);
	if (site && ++site->traps == TRAPS_BEFORE_PATCH)
		patch(site);
}

void direct_calls_start(void)
{
	for (const struct link_map *object = first_object(); object; object = object->l_next) {
		if (!object_has_name(object, "libc.so"))
			continue;
		libc_start = (const uint8_t *)object->l_addr;
		libc_end = (const uint8_t *)object->l_ld; /* the dynamic section follows the text */
	}
}
