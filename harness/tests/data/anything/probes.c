/* usage: probes NAME [ARGUMENT]. Each probe tries one way out of the simulation, or one source of chance. */
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <sched.h>
#include <setjmp.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/auxv.h>
#include <sys/mman.h>
#include <sys/sendfile.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <termios.h>
#include <time.h>
#include <unistd.h>
#include <x86intrin.h>

static void print_ids(void)
{
	printf("uid %d euid %d gid %d egid %d secure %lu time %ld\n", getuid(), geteuid(), getgid(), getegid(),
	       getauxval(AT_SECURE), (long)time(NULL));
}

static void exec_descriptor(const char *path, int in_memory)
{
	char *const arguments[] = {"probes", "ids", NULL}, *const environment[] = {NULL};
	int fd = open(path, O_RDONLY | O_CLOEXEC);

	if (in_memory) {
		const int copy = memfd_create("copy", MFD_CLOEXEC);

		while (sendfile(copy, fd, NULL, 1 << 20) > 0)
			;
		fd = copy;
	}
	fexecve(fd, arguments, environment);
	perror("fexecve");
}

/* Reading the counter must work wherever SIGSEGV is blocked. */
static void print_counter(int signal)
{
	unsigned cpu;

	(void)signal;
	printf("%llu %llu\n", __rdtsc(), __rdtscp(&cpu));
}

static void *counter_thread(void *unused)
{
	print_counter(0);
	return unused;
}

static void probe_counter(void)
{
	struct sigaction action = {.sa_handler = print_counter};
	const unsigned long long before = __rdtsc();
	pthread_t thread;

	sleep(1);
	printf("%llu MHz\n", (__rdtsc() - before + 500000) / 1000000);
	sigfillset(&action.sa_mask);
	sigaction(SIGUSR1, &action, NULL);
	raise(SIGUSR1);
	sigprocmask(SIG_BLOCK, &action.sa_mask, NULL);
	pthread_create(&thread, NULL, counter_thread, NULL);
	pthread_join(thread, NULL);
}

static sigjmp_buf recovery;

static void on_fault(int signal, siginfo_t *info, void *context)
{
	(void)context;
	printf("signal %d code %d address %p\n", signal, info->si_code, info->si_code > 0 ? info->si_addr : NULL);
	siglongjmp(recovery, 1);
}

static void probe_segv(void)
{
	struct sigaction action = {.sa_sigaction = on_fault, .sa_flags = SA_SIGINFO}, old;
	volatile int *volatile nowhere = (int *)8;
	sigset_t segv, seen;

	sigaction(SIGSEGV, &action, &old);
	printf("default %d\n", old.sa_handler == SIG_DFL);
	if (!sigsetjmp(recovery, 1))
		*nowhere = 1;
	sigemptyset(&segv);
	sigaddset(&segv, SIGSEGV);
	if (!sigsetjmp(recovery, 1)) {
		sigprocmask(SIG_BLOCK, &segv, NULL);
		raise(SIGSEGV);
		sigprocmask(SIG_BLOCK, NULL, &seen);
		printf("blocked %d\n", sigismember(&seen, SIGSEGV));
		sigpending(&seen);
		printf("pending %d\n", sigismember(&seen, SIGSEGV));
		sigprocmask(SIG_UNBLOCK, &segv, NULL);
	}
	sigaction(SIGSEGV, &old, NULL);
	*nowhere = 1;
}

static void probe_cpus(void)
{
	cpu_set_t set;

	sched_getaffinity(0, sizeof set, &set);
	printf("%d CPUs, on %d\n", CPU_COUNT(&set), sched_getcpu());
	CPU_CLR(0, &set);
	sched_setaffinity(0, sizeof set, &set);
	if (fork() == 0) {
		sched_getaffinity(0, sizeof set, &set);
		printf("%d CPU, on %d\n", CPU_COUNT(&set), sched_getcpu());
		exit(0);
	}
	wait(NULL);
	CPU_ZERO(&set);
	CPU_SET(5, &set);
	printf("%s\n", sched_setaffinity(0, sizeof set, &set) ? strerrorname_np(errno) : "accepted");
	printf("%s\n", sched_getaffinity(30000, sizeof set, &set) ? strerrorname_np(errno) : "accepted");
	printf("%s\n", syscall(SYS_sched_getaffinity, 0, sizeof set, 8) < 0 ? strerrorname_np(errno) : "accepted");
}

/* poll(2) finds one byte, but read(2) waits for the second: a wait that votesim does not emulate. */
static void block_in_kernel(void)
{
	const int master = posix_openpt(O_RDWR | O_NOCTTY);
	const int terminal = unlockpt(master) == 0 ? open(ptsname(master), O_RDWR | O_NOCTTY) : -1;
	struct termios settings;
	char bytes[2];

	tcgetattr(terminal, &settings);
	cfmakeraw(&settings);
	settings.c_cc[VMIN] = 2;
	settings.c_cc[VTIME] = 255;
	tcsetattr(terminal, TCSANOW, &settings);
	if (write(master, "x", 1) == 1 && sleep(1) == 0)
		printf("%zd\n", read(terminal, bytes, sizeof bytes));
}

int main(int count, char **arguments)
{
	const char *name = count > 1 ? arguments[1] : "";

	setvbuf(stdout, NULL, _IOLBF, 0);
	if (strcmp(name, "ids") == 0)
		print_ids();
	else if (count > 2 && (strcmp(name, "fexecve") == 0 || strcmp(name, "memfd") == 0))
		exec_descriptor(arguments[2], *name == 'm');
	else if (count > 2 && strcmp(name, "call") == 0)
		printf("%s\n",
		       syscall(strtol(arguments[2], NULL, 0), 0, 0, 0, 0, 0, 0) < 0 ? strerrorname_np(errno) : "ok");
	else if (strcmp(name, "counter") == 0)
		probe_counter();
	else if (strcmp(name, "segv") == 0)
		probe_segv();
	else if (strcmp(name, "cpus") == 0)
		probe_cpus();
	else if (strcmp(name, "block") == 0)
		block_in_kernel();
	else
		return 2;
	return 0;
}
