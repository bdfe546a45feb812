#include "sim/machine/syscalls/hardware.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/rseq.h>
#include <sys/statfs.h>
#include <sys/sysinfo.h>

#include "sim/machine/preload/host_name.h"
#include "sim/machine/syscalls/dispatch.h"
#include "sim/machine/syscalls/memory_calls.h"

#define ALL_CPUS ((1u << NODE_CPU_COUNT) - 1)
#define GLIBC_RSEQ_SIGNATURE 0x53053053
#define GLIBC_RSEQ_BYTES 32u /* the least that it registers */

/* From glibc 2.35 on. NOLINTBEGIN(bugprone-reserved-identifier) */
extern const ptrdiff_t __rseq_offset __attribute__((weak));
extern const unsigned __rseq_size __attribute__((weak));
/* NOLINTEND(bugprone-reserved-identifier) */

void unregister_rseq(void)
{
	char *thread_pointer;
	struct rseq *area;

	if (!&__rseq_size || !__rseq_size)
		return;
	__asm__("mov %%fs:0, %0" : "=r"(thread_pointer));
	area = (struct rseq *)(thread_pointer + __rseq_offset);
	if (K(rseq, area, __rseq_size < GLIBC_RSEQ_BYTES ? GLIBC_RSEQ_BYTES : __rseq_size, RSEQ_FLAG_UNREGISTER,
	      GLIBC_RSEQ_SIGNATURE) == 0)
		area->cpu_id = (uint32_t)RSEQ_CPU_ID_REGISTRATION_FAILED; /* so new threads do not register */
}

/* ---- CPUs ---- */

unsigned current_cpu(void)
{
	return (unsigned)__builtin_ctz(ALL_CPUS & ~my_slot()->excluded_cpus);
}

struct shared_thread *find_thread(uint32_t tid)
{
	if (!tid)
		return thread_data()->spawned ? thread_data()->spawned : my_slot();
	for (uint32_t i = 0; i < shared->slots_used; i++) {
		struct shared_thread *thread = &shared->threads[i];

		if (thread->node == node && thread->tid == tid && atomic_load(&thread->state) != THREAD_FREE)
			return thread;
	}
	return NULL;
}

long sys_sched_getaffinity(ucontext_t *, long, const long args[6])
{
	const struct shared_thread *thread = find_thread((uint32_t)args[0]);
	uint64_t *mask = (uint64_t *)args[2];

	if (!(uint32_t)args[1] || args[1] % sizeof *mask)
		return -EINVAL;
	if (!thread && K(sched_getscheduler, args[0]) < 0)
		return -ESRCH;
	if (K(rt_sigpending, mask, sizeof *mask) != 0) /* probes the pointer */
		return -EFAULT;
	*mask = ALL_CPUS & ~(thread ? thread->excluded_cpus : 0);
	return sizeof *mask;
}

/* Only the mask changes: votesim decides where threads really run. */
long sys_sched_setaffinity(ucontext_t *, long, const long args[6])
{
	struct shared_thread *thread = find_thread((uint32_t)args[0]);
	const uint8_t *mask = (const uint8_t *)args[2];

	if (K(sched_setaffinity, -1, args[1], mask) == -EFAULT) /* it reads the mask before it looks for the thread */
		return -EFAULT;
	if (!thread && K(sched_getscheduler, args[0]) < 0)
		return -ESRCH;
	if (thread && thread->pid != my_slot()->pid && K(kill, thread->pid, 0) == -EPERM)
		return -EPERM;
	if (!(uint32_t)args[1] || !(*mask & ALL_CPUS))
		return -EINVAL;
	if (thread)
		thread->excluded_cpus = ALL_CPUS & ~*mask;
	return 0;
}

long sys_getcpu(ucontext_t *context, long number, const long args[6])
{
	long result = pass_to_kernel(context, number, args);

	if (result == 0 && args[0])
		*(unsigned *)args[0] = current_cpu();
	if (result == 0 && args[1])
		*(unsigned *)args[1] = 0;
	return result;
}

/* ---- memory and disk ---- */

long sys_sysinfo(ucontext_t *context, long number, const long args[6])
{
	long result = pass_to_kernel(context, number, args);

	if (result == 0)
		*(struct sysinfo *)args[0] = (struct sysinfo){.uptime = (long)(uptime_ns() / SECOND_NS),
							      .totalram = shared->memory.total_bytes,
							      .freeram = NODE_FREE_BYTES(shared->memory.total_bytes),
							      .procs = 1,
							      .mem_unit = 1};
	return result;
}

static bool is_of_run(const struct statfs *status)
{
	struct statfs run = {0};

	return status->f_blocks == shared->memory.store_blocks ||
	       (K(statfs, RUN_DIRECTORY, &run) == 0 && status->f_blocks == run.f_blocks &&
		status->f_files == run.f_files);
}

/* The node's files are in a tmpfs, which is larger than the memory limit. Other file systems show as they are. */
long sys_statfs(ucontext_t *context, long number, const long args[6])
{
	const long result = pass_to_kernel(context, number, args);
	struct statfs *status = (struct statfs *)args[1];

	if (result != 0 || shared->is_unisolated || !is_of_run(status))
		return result;
	status->f_blocks = shared->memory.total_bytes / (uint64_t)status->f_bsize;
	status->f_bfree = status->f_bavail = memory_file_space() / (uint64_t)status->f_bsize;
	status->f_files = status->f_blocks;
	status->f_ffree = status->f_files / 4 * 3;
	status->f_fsid = (fsid_t){0};
	return 0;
}

/* ---- the host name ---- */

SYSCALL_HANDLER(sys_uname)
{
	struct utsname *names = (struct utsname *)args[0];
	const long result = pass_to_kernel(context, number, args);
	const long fd = result == 0 ? K(openat, AT_FDCWD, HOST_NAME_FILE, O_RDONLY | O_CLOEXEC) : -1;
	char line[sizeof names->nodename] = "";

	if (fd >= 0) {
		replace_node_name(names, line, K(read, fd, line, sizeof line));
		K(close, fd);
	}
	return result;
}
