/*
 * The frame of the differential tests: programs that must print the same natively and on a virtual node. Each CASE
 * runs in a process and an empty directory of its own. Arguments select cases by name.
 *
 * A case prints nothing that depends on the host or its load: no pids, addresses or exact times.
 */
#ifndef HARNESS_TESTS_PROGRAMS_DIFFERENTIAL_FRAME_H
#define HARNESS_TESTS_PROGRAMS_DIFFERENTIAL_FRAME_H

#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <ftw.h>
#include <limits.h>
#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/utsname.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#define CASES_MAX 128
#define CASE_SECONDS 20
#define MS 1000000L
#define LONG_MS 10000 /* a timeout that must not expire */
#define NOBODY 65534
#define CLOSED_FD 999
#define TIME(seconds, ns) (&(struct timespec){seconds, ns})

static struct {
	const char *name;
	void (*run)(void);
} cases[CASES_MAX];
static int case_count;
static void *bad;       /* a page that cannot be accessed */
static void *read_only; /* a page of zeros */
static volatile sig_atomic_t caught;
static siginfo_t last_signal;

#define CASE(title)                                                \
	static void case_##title(void);                            \
	__attribute__((constructor)) static void add_##title(void) \
	{                                                          \
		cases[case_count].name = #title;                   \
		cases[case_count++].run = case_##title;            \
	}                                                          \
	static void case_##title(void)

/* Prints the expression and its value, or the error if that is -1. Returns the value. */
#define SHOW(call) show(#call, (errno = 0, (long)(call)), true)
/* The same, but hides a value that may differ, such as a pid. */
#define TRY(call) show(#call, (errno = 0, (long)(call)), false)
/* A raw system call. Unused arguments are 0. */
#define RAW(...) RAW_ALL(__VA_ARGS__, 0, 0, 0, 0, 0, 0, 0)
#define RAW_ALL(name, a, b, c, d, e, f, ...) \
	syscall(SYS_##name, (long)(a), (long)(b), (long)(c), (long)(d), (long)(e), (long)(f))

/* Runs the statements in a child, and returns its pid. */
#define CHILD(...)                     \
	({                             \
		pid_t child_ = fork(); \
		if (!child_) {         \
			__VA_ARGS__;   \
			_exit(0);      \
		}                      \
		child_;                \
	})
/* The same, but they run when the caller's main thread has blocked. */
#define WHEN_BLOCKED(...) CHILD(await_state(getppid(), 'S'); __VA_ARGS__)
/* Shows a call that blocks until a child has run the statements. The child stays, so that its exit cannot end the call. */
#define SHOW_BLOCKED(call, ...)                                     \
	do {                                                        \
		pid_t helper_ = WHEN_BLOCKED(__VA_ARGS__; pause()); \
		long result_ = (errno = 0, (long)(call));           \
		int error_ = errno;                                 \
		kill(helper_, SIGKILL);                             \
		reap(helper_);                                      \
		errno = error_;                                     \
		show(#call, result_, true);                         \
	} while (0)
/* Shows a call that gets SIGUSR1 while it blocks. */
#define INTERRUPTED(call) SHOW_BLOCKED(call, kill(getppid(), SIGUSR1))

static inline long show(const char *call, long result, bool with_value)
{
	if (result == -1 && errno)
		printf("%s: %s\n", call, strerrorname_np(errno));
	else if (with_value)
		printf("%s: %ld\n", call, result);
	else
		printf("%s: succeeds\n", call);
	return result;
}

static inline int64_t clock_ns(clockid_t clock)
{
	struct timespec now = {0};

	clock_gettime(clock, &now);
	return now.tv_sec * 1000 * MS + now.tv_nsec;
}

/* What the clock will show in so many milliseconds. Valid until the next call. */
static inline struct timespec *in_ms(clockid_t clock, long ms)
{
	static __thread struct timespec time;
	int64_t ns = clock_ns(clock) + ms * MS;

	time = (struct timespec){ns / (1000 * MS), ns % (1000 * MS)};
	return &time;
}

/* Waits until /proc shows that state for a process or thread, or it has exited. */
static inline void await_state(pid_t id, char state)
{
	char path[64], text[512];

	snprintf(path, sizeof path, "/proc/%d/task/%d/stat", id, id);
	for (;;) {
		int fd;
		ssize_t size;

		usleep(1000);
		fd = open(path, O_RDONLY);
		size = read(fd, text, sizeof text - 1);
		close(fd);
		if (size <= 0)
			return;
		text[size] = '\0';
		if (strrchr(text, ')')[2] == state || strrchr(text, ')')[2] == 'Z')
			return;
	}
}

static inline void count_signal(int number, siginfo_t *info, void *context)
{
	(void)number, (void)context;
	last_signal = *info;
	caught++;
}

/* Counts the signal in `caught`. */
static inline void catch_signal(int number, int flags)
{
	sigaction(number, &(struct sigaction){.sa_sigaction = count_signal, .sa_flags = SA_SIGINFO | flags}, NULL);
}

/* Valid until the next call. 0: the empty set. */
static inline sigset_t *only(int number)
{
	static __thread sigset_t set;

	sigemptyset(&set);
	if (number)
		sigaddset(&set, number);
	return &set;
}

/* Waits for a child. Returns its exit status, or 128 plus the signal that killed it. */
static inline int reap(pid_t child)
{
	int status = 0;

	while (waitpid(child, &status, 0) < 0 && errno == EINTR)
		;
	return WIFSIGNALED(status) ? 128 + WTERMSIG(status) : WEXITSTATUS(status);
}

static inline void *shared_page(void)
{
	return mmap(NULL, 4096, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
}

/* On a node that an ordinary user has started, root is the only user. */
static inline bool can_become_nobody(void)
{
	char text[256] = "";
	int fd = open("/proc/self/uid_map", O_RDONLY);
	const char *count = read(fd, text, sizeof text - 1) > 0 ? strrchr(text, ' ') : NULL;

	close(fd);
	return geteuid() == 0 && count && strtol(count, NULL, 10) > NOBODY;
}

static inline bool kernel_is_at_least(long major, long minor)
{
	struct utsname system;
	char *rest;

	uname(&system);
	major -= strtol(system.release, &rest, 10);
	return major < 0 || (!major && strtol(rest + 1, NULL, 10) >= minor);
}

static int remove_entry(const char *path, const struct stat *info, int type, struct FTW *place)
{
	(void)info, (void)type, (void)place;
	return remove(path);
}

/* False: it did not end normally. */
static bool run_case(int index)
{
	char directory[] = "/tmp/differential-XXXXXX";
	pid_t child;
	int status;

	printf("== %s\n", cases[index].name);
	if (!mkdtemp(directory))
		return false;
	child = CHILD(setpgid(0, 0); signal(SIGALRM, SIG_DFL); if (chdir(directory) == 0) cases[index].run());
	alarm(CASE_SECONDS);
	if (waitid(P_PID, (id_t)child, &(siginfo_t){0}, WEXITED | WNOWAIT) != 0)
		printf("timed out\n");
	alarm(0);
	kill(-child, SIGKILL);
	status = reap(child);
	if (status)
		printf("ended with status %d\n", status);
	nftw(directory, remove_entry, 8, FTW_DEPTH | FTW_PHYS);
	return !status;
}

int main(int count, char **arguments)
{
	bool all_ended = true;

	setvbuf(stdout, NULL, _IOLBF, 0);
	setrlimit(RLIMIT_CORE, &(struct rlimit){0, 0});
	for (int number = 1; number < SIGRTMIN; number++)
		signal(number, SIG_DFL);
	sigprocmask(SIG_SETMASK, only(0), NULL);
	closefrom(3);
	catch_signal(SIGALRM, 0);
	bad = mmap(NULL, 4096, PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
	read_only = mmap(NULL, 4096, PROT_READ, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
	for (int i = 0; i < case_count; i++) {
		bool is_selected = count == 1;

		for (int a = 1; a < count; a++)
			is_selected |= strcmp(arguments[a], cases[i].name) == 0;
		if (is_selected)
			all_ended &= run_case(i);
	}
	printf("== end\n");
	return !all_ended;
}

#endif
