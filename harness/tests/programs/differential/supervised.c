/* What test suites do around their tests: a supervisor with a watchdog, checkpoints in shared memory, /proc, other users. */
#include "frame.h"

#include <linux/capability.h>
#include <linux/futex.h>
#include <sched.h>
#include <spawn.h>
#include <sys/timerfd.h>

static void reset_watchdog(int number)
{
	(void)number;
	alarm(10);
	caught++;
}

static void pass_checkpoint(uint32_t *checkpoint, long waiters)
{
	while ((waiters -= RAW(futex, checkpoint, FUTEX_WAKE, INT_MAX)) > 0)
		usleep(1000);
}

static void run_test(const char *path)
{
	uint32_t *memory = mmap(NULL, 4096, PROT_READ | PROT_WRITE, MAP_SHARED, open(path, O_RDWR), 0);

	unlink(path);
	kill(getppid(), SIGUSR1);
	if (can_become_nobody())
		setuid(NOBODY);
	for (int i = 0; i < 4; i++)
		CHILD(if (RAW(futex, memory, FUTEX_WAIT, 0, TIME(10, 0)) == 0)
			      __atomic_add_fetch(memory + 1, 1, __ATOMIC_SEQ_CST));
	pass_checkpoint(memory, 4);
	while (wait(NULL) > 0)
		;
}

CASE(supervisor_and_checkpoints)
{
	char path[] = "/dev/shm/differential-XXXXXX";
	int fd = mkstemp(path);
	uint32_t *memory;

	fchmod(fd, 0666);
	ftruncate(fd, 4096);
	memory = mmap(NULL, 4096, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
	signal(SIGUSR1, reset_watchdog);
	alarm(10);
	SHOW(reap(CHILD(run_test(path))));
	SHOW(caught);
	SHOW(memory[1]);
}

CASE(user_time_in_proc_grows)
{
	char text[512] = "";
	long ticks = 0;

	while (!ticks) {
		int fd = open("/proc/self/stat", O_RDONLY);

		read(fd, text, sizeof text - 1);
		close(fd);
		sscanf(strrchr(text, ')'), ") %*c %*d %*d %*d %*d %*d %*u %*u %*u %*u %*u %ld", &ticks);
	}
	SHOW(clock_ns(CLOCK_PROCESS_CPUTIME_ID) >= 5 * MS);
}

CASE(a_process_that_has_spun_can_sleep)
{
	pid_t child = CHILD(for (int i = 0; i < 10; i++) sched_yield(); pause());

	await_state(child, 'S');
	kill(child, SIGTERM);
	SHOW(reap(child));
}

CASE(the_scheduling_policy_is_the_default)
{
	uint32_t attributes[14] = {0};

	SHOW(sched_getscheduler(0));
	SHOW(sched_getscheduler(-1));
	SHOW(RAW(sched_getattr, 0, attributes, sizeof attributes, 0));
	SHOW(attributes[1]);
}

CASE(a_woken_process_sleeps_again_only_after_it_has_run)
{
	volatile int *rounds = shared_page();
	pid_t child;
	char text[512] = "", path[32];

	catch_signal(SIGUSR1, 0);
	child = CHILD(for (;; ++*rounds) pause());
	snprintf(path, sizeof path, "/proc/%d/stat", child);
	await_state(child, 'S');
	kill(child, SIGUSR1);
	read(open(path, O_RDONLY), text, sizeof text - 1);
	SHOW(strrchr(text, ')')[2] != 'S' || *rounds == 1);
}

CASE(a_spawned_program_has_its_own_mask)
{
	pid_t child;

	posix_spawnp(&child, "sh", NULL, NULL, (char *[]){"sh", "-c", "trap 'exit 7' SYS; kill -SYS $$", NULL},
		     environ);
	SHOW(reap(child));
}

/* Prints only errors, because a host may forbid time namespaces. */
CASE(time_namespaces)
{
	static const char offsets[] = "monotonic 1000 0\nboottime -1 0\n";
	int own = open("/proc/self/ns/time", O_RDONLY), fd;
	int64_t start = clock_ns(CLOCK_MONOTONIC), boot = clock_ns(CLOCK_BOOTTIME);

	if (unshare(CLONE_NEWTIME) != 0)
		return;
	fd = open("/proc/self/timens_offsets", O_WRONLY);
	if (write(fd, offsets, sizeof offsets - 1) < 0)
		perror("timens_offsets");
	if (fork()) {
		if (reap(-1) || clock_ns(CLOCK_MONOTONIC) - start > 100000 * MS)
			printf("the parent's clock has moved, or the child has failed\n");
		return;
	}
	if ((clock_ns(CLOCK_MONOTONIC) - start) / (100000 * MS) != 10 || clock_ns(CLOCK_BOOTTIME) < boot - 1000 * MS)
		printf("wrong offsets\n");
	clock_nanosleep(CLOCK_MONOTONIC, TIMER_ABSTIME, in_ms(CLOCK_MONOTONIC, 1), NULL);
	fd = timerfd_create(CLOCK_BOOTTIME, 0);
	timerfd_settime(fd, TFD_TIMER_ABSTIME, &(struct itimerspec){.it_value = *in_ms(CLOCK_BOOTTIME, 1)}, NULL);
	read(fd, &boot, sizeof boot);
	if (setns(own, CLONE_NEWTIME) == 0 && clock_ns(CLOCK_MONOTONIC) - start > 100000 * MS)
		printf("the offset has stayed\n");
}

static long write_oom_score(const char *text)
{
	return write(open("/proc/self/oom_score_adj", O_WRONLY), text, strlen(text));
}

static long read_oom_score(void)
{
	char text[16] = "";

	read(open("/proc/self/oom_score_adj", O_RDONLY), text, sizeof text - 1);
	return strtol(text, NULL, 10);
}

static bool has_capability(int capability)
{
	struct __user_cap_data_struct sets[2] = {0};

	RAW(capget, (&(struct __user_cap_header_struct){_LINUX_CAPABILITY_VERSION_3, 0}), sets);
	return sets[0].effective >> capability & 1;
}

/* In a user namespace, the kernel itself refuses a lower score despite the capability. */
CASE(the_oom_score_can_be_lowered_with_the_capability)
{
	SHOW(write_oom_score("1001"));
	SHOW(write_oom_score("x"));
	SHOW(write_oom_score("1000\n"));
	SHOW(reap(CHILD(SHOW(read_oom_score()))));
	if (getenv("VOTESIM_NODE") && has_capability(CAP_SYS_RESOURCE) &&
	    (write_oom_score("-1000") != 5 || read_oom_score() != -1000))
		printf("it was not lowered\n");
}
