/*
 * usage: refuse dispatch|filter PROGRAM...
 *
 * Runs PROGRAM as if the kernel had no syscall user dispatch; with `filter`, no seccomp filters either.
 */
#include <errno.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <stddef.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>

#define USER_DISPATCH 59

int main(int count, char **arguments)
{
	const unsigned also_refused =
		count > 1 && strcmp(arguments[1], "filter") == 0 ? PR_SET_SECCOMP : USER_DISPATCH;
	struct sock_filter filter[] = {
		BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, nr)),
		BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_prctl, 0, 4),
		BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, args)),
		BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, USER_DISPATCH, 1, 0),
		BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, also_refused, 0, 1),
		BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | EINVAL),
		BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW),
	};
	struct sock_fprog program = {sizeof filter / sizeof *filter, filter};

	if (count < 3 || prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) != 0 ||
	    prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &program) != 0)
		return 2;
	execvp(arguments[2], arguments + 2);
	return 127;
}
