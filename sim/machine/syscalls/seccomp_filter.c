#include "sim/machine/syscalls/seccomp_filter.h"

#include <elf.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <stdcountof.h>
#include <sys/prctl.h>

#include "sim/machine/syscalls/dispatch.h"

static void allow_address_range(struct sock_filter *filter, unsigned *count, uint64_t from, uint64_t size)
{
	const uint32_t low = (uint32_t)from, high = (uint32_t)(from >> 32);
	const struct sock_filter range[] = {
		BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, instruction_pointer) + 4),
		BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, high, 0, 4),
		BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, instruction_pointer)),
		BPF_JUMP(BPF_JMP | BPF_JGE | BPF_K, low, 0, 2),
		BPF_JUMP(BPF_JMP | BPF_JGE | BPF_K, low + (uint32_t)size, 1, 0),
		BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW),
	};

	memcpy(filter + *count, range, sizeof range);
	*count += countof(range);
}

/* From the dynamic linker's base to the end of its text. */
static uint64_t linker_text_size(uint64_t linker)
{
	const Elf64_Ehdr *header = (const Elf64_Ehdr *)linker;
	const Elf64_Phdr *segment = (const Elf64_Phdr *)(linker + header->e_phoff);
	uint64_t end = 0;

	for (int i = 0; i < header->e_phnum; i++)
		if (segment[i].p_type == PT_LOAD && segment[i].p_flags & PF_X)
			end = segment[i].p_vaddr + segment[i].p_memsz;
	return end;
}

/* These need no handler, and after exec() libc makes some of them before there is one. */
static void allow_passed_calls(struct sock_filter *filter, unsigned *count)
{
	filter[(*count)++] =
		(struct sock_filter)BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, nr));
	for (uint32_t first = 0, end; first < SYSCALL_NUMBERS; first = end + 1) {
		for (end = first; syscall_is_passed(end); end++)
			;
		if (end == first)
			continue;
		filter[(*count)++] = (struct sock_filter)BPF_JUMP(BPF_JMP | BPF_JGE | BPF_K, first, 0, 2);
		filter[(*count)++] = (struct sock_filter)BPF_JUMP(BPF_JMP | BPF_JGE | BPF_K, end, 1, 0);
		filter[(*count)++] = (struct sock_filter)BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW);
	}
}

void install_filter(uint64_t linker)
{
	struct sock_filter filter[SYSCALL_NUMBERS / 2 * 3 + 16];
	unsigned count = 0;
	struct sock_fprog program = {0, filter};

	allow_passed_calls(filter, &count);
	allow_address_range(filter, &count, (uint64_t)__ehdr_start, (uint64_t)(etext - __ehdr_start));
	allow_address_range(filter, &count, linker, linker_text_size(linker));
	filter[count++] = (struct sock_filter)BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_TRAP);
	program.len = (unsigned short)count;
	K(prctl, PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0);
	if (K(seccomp, SECCOMP_SET_MODE_FILTER, SECCOMP_FILTER_FLAG_SPEC_ALLOW, &program) < 0)
		die("cannot intercept system calls on this host");
}
