/* The cost of a unit test, and of long sessions. Prints one JSON line. */
#include <stdio.h>
#include <time.h>

#include "core/votequorum.h"
#include "sim/base/ensure.h"
#include "sim/library/corosync_abi.h"
#include "sim/library/votesim.h"

#define TESTS 500

static double now_s(void)
{
	struct timespec now;

	clock_gettime(CLOCK_MONOTONIC, &now);
	return (double)now.tv_sec + (double)now.tv_nsec / 1e9;
}

/* A tracking client dispatches after each step. */
static double session_s(unsigned steps)
{
	const double start_s = now_s();
	struct votesim *sim = votesim_open("cluster: {nodes: 3}");
	uint64_t handle;

	ALWAYS(votesim_step(sim, "start: all") == VOTESIM_OK);
	ALWAYS(votequorum_initialize(&handle, NULL) == VQ_OK &&
	       votequorum_trackstart(handle, 7, VQ_TRACK_CHANGES) == VQ_OK);
	for (unsigned i = 0; i < steps; i++) {
		ALWAYS(votesim_step(sim, i % 2 ? "heal: all" : "partition: [[1, 2], [3]]") == VOTESIM_OK);
		ALWAYS(votequorum_dispatch(handle, VQ_DISPATCH_ALL) == VQ_OK);
	}
	ALWAYS(votequorum_finalize(handle) == VQ_OK && votesim_close(sim) == VOTESIM_OK);
	return now_s() - start_s;
}

int main(void)
{
	double tests_s = 0;

	for (unsigned i = 0; i < TESTS; i++)
		tests_s += session_s(1);
	printf("{\"test_ms\": %.4f, \"steps_1000_s\": %.5f, ", 1000 * tests_s / TESTS, session_s(1000));
	printf("\"steps_10000_s\": %.5f}\n", session_s(10000));
	return 0;
}
