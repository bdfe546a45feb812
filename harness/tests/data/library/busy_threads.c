/*
 * usage: busy_threads STRICT SPINS. Prints whether a step has waited for a thread that needs 30 ms of CPU time. With SPINS,
 * another thread never blocks. Without, the first is kept off the CPU for 1.5 s, as on a loaded host.
 */
#include <pthread.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>
#include <votesim.h>

static atomic_int is_done, must_stop, spins;

/* The parent of vfork() neither runs nor counts as blocked. */
static void stay_off_the_cpu(void)
{
	static const struct timespec delay = {1, 500000000};

	if (vfork() == 0)                                         /* NOLINT */
		_exit((int)syscall(SYS_nanosleep, &delay, NULL)); /* NOLINT */
}

static void *work(void *unused)
{
	struct timespec used;

	if (!spins)
		stay_off_the_cpu();
	do
		clock_gettime(CLOCK_THREAD_CPUTIME_ID, &used);
	while (used.tv_nsec < 30000000);
	is_done = 1;
	return unused;
}

static void *spin(void *unused)
{
	while (spins && !must_stop)
		;
	return unused;
}

int main(int argc, char **argv)
{
	struct votesim *sim;
	pthread_t worker, spinner;

	if (argc != 3)
		return 2;
	sim = votesim_open(*argv[1] == '1' ? "{strict: true, cluster: {nodes: 3}}" : "cluster: {nodes: 3}");
	spins = *argv[2] == '1';
	pthread_create(&spinner, NULL, spin, NULL);
	votesim_step(sim, "start: all");
	pthread_create(&worker, NULL, work, NULL);
	votesim_step(sim, "wait: 10s");
	printf("waited: %d\n%s\n", is_done, votesim_notes(sim));
	must_stop = 1;
	pthread_join(worker, NULL);
	pthread_join(spinner, NULL);
	return votesim_close(sim);
}
