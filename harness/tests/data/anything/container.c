/*
 * usage: container docker|podman PROGRAM...
 *
 * Imitates a default seccomp profile. Both refuse sethostname() and ADDR_NO_RANDOMIZE; Docker's also refuses namespaces.
 */
#define _GNU_SOURCE
#include <errno.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <sched.h>
#include <stddef.h>
#include <string.h>
#include <sys/personality.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>

#define NAMESPACES (CLONE_NEWUSER | CLONE_NEWNS | CLONE_NEWPID | CLONE_NEWNET | CLONE_NEWUTS | CLONE_NEWIPC)

/* Adds a filter for one call, by a comparison of its first argument. */
static void deny(unsigned call, unsigned short comparison, unsigned operand)
{
	struct sock_filter filter[] = {
		BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, nr)),
		BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, call, 0, 2),
		BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, args)),
		BPF_JUMP(BPF_JMP | comparison | BPF_K, operand, 1, 0),
		BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW),
		BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | EPERM),
	};

	if (prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER,
		  &(struct sock_fprog){sizeof filter / sizeof *filter, filter}) != 0)
		_exit(2);
}

int main(int count, char **arguments)
{
	if (count < 3 || prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) != 0)
		return 2;
	deny(SYS_sethostname, BPF_JGE, 0);
	deny(SYS_personality, BPF_JEQ, ADDR_NO_RANDOMIZE);
	if (strcmp(arguments[1], "docker") == 0) {
		deny(SYS_unshare, BPF_JSET, NAMESPACES);
		deny(SYS_clone, BPF_JSET, NAMESPACES);
	}
	execvp(arguments[2], arguments + 2);
	return 127;
}
