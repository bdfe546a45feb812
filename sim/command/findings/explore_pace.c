/*
 * The rest of a depth is told from its states that are still to be gone on from; of the
 * depths below it nobody knows, so they are guessed to grow as the last one did.
 */
#include "sim/command/findings/explore_pace.h"

#include <sys/resource.h>

#include "sim/base/host_clock.h"

#define BETWEEN_S 0.2
#define KEEP_EVERY_S 10.0

static double now_s(void)
{
	return (double)host_clock_ms(CLOCK_MONOTONIC) / 1000;
}

void pace_begin(struct explore_pace *pace)
{
	pace->began_s = now_s();
	pace->told_s = 0;
	pace->kept_s = pace->began_s;
}

bool pace_keep_now(struct explore_pace *pace)
{
	double now = now_s();

	if (now - pace->kept_s < KEEP_EVERY_S)
		return false;
	pace->kept_s = now;
	return true;
}

double pace_seconds(const struct explore_pace *pace)
{
	return now_s() - pace->began_s;
}

/* States that are still to be gone on from, this depth's and, by their growth so far, those below. */
static double states_left(const struct explore_options *options, const struct explore_progress *progress)
{
	double left = (double)(progress->level_states - progress->level_done);
	double growth = (double)progress->next_level_states / (double)progress->level_done;
	double next = (double)progress->level_states * growth;

	for (uint32_t depth = progress->depth + 1; depth <= options->depth && next >= 1; depth++) {
		left += next;
		next *= growth;
	}
	return left;
}

/* One line, whatever the terminal's width: what goes beyond it is not wrapped. */
static void put_line(const char *line)
{
	fprintf(stderr, "\r\033[K\033[?7l%s\033[?7h", line);
}

void pace_tell(struct explore_pace *pace, const struct explore_options *options,
	       const struct explore_progress *progress)
{
	double now = now_s(), seconds = now - pace->began_s, gone_on = 0;
	char runs[40] = "", left[60] = "", line[300];

	if (now - pace->told_s < BETWEEN_S || seconds <= 0 || (progress->level_done == 0 && progress->runs == 0))
		return;
	pace->told_s = now;
	if (progress->runs)
		snprintf(runs, sizeof runs, ", %llu runs", (unsigned long long)progress->runs);
	if (progress->level_done) {
		gone_on = (double)(progress->states - progress->next_level_states - progress->level_states +
				   progress->level_done);
		snprintf(left, sizeof left, ", about %.0f s left",
			 states_left(options, progress) * seconds / gone_on);
	}
	snprintf(line, sizeof line, "depth %u: %llu%%, %llu states, %llu events, %.0f/s%s%s", progress->depth,
		 (unsigned long long)(100 * progress->level_done / progress->level_states),
		 (unsigned long long)progress->states, (unsigned long long)progress->transitions,
		 (double)progress->transitions / seconds, runs, left);
	put_line(line);
}

/* Linux says it by itself; getrusage() also counts what started this program. */
static uint64_t peak_bytes(const struct rusage *usage)
{
	unsigned long long kib = (unsigned long long)usage->ru_maxrss;
	FILE *file = fopen("/proc/self/status", "r");
	char line[256];

	while (file && fgets(line, sizeof line, file))
		if (sscanf(line, "VmHWM: %llu", &kib) == 1)
			break;
	if (file)
		fclose(file);
	return kib * 1024;
}

void pace_write_stats(const struct explore_pace *pace, const struct explore_options *options,
		      const struct exploration *exploration, FILE *file)
{
	const struct explore_interleavings *interleavings = &exploration->interleavings;
	double seconds = pace_seconds(pace), cpu_s;
	struct rusage usage = {0};

	getrusage(RUSAGE_SELF, &usage);
	cpu_s = (double)(usage.ru_utime.tv_sec + usage.ru_stime.tv_sec) +
		(double)(usage.ru_utime.tv_usec + usage.ru_stime.tv_usec) / 1e6;
	fprintf(file,
		"{\"depth\": %u, \"jobs\": %u, \"exhausted\": %s, \"cut\": %s, \"states\": %llu, \"transitions\": "
		"%llu, "
		"\"simulated\": %llu, \"dropped\": %llu, \"runs\": %llu, \"ways\": %llu, \"runs_of_one_event\": %u, "
		"\"events_cut\": "
		"%llu, "
		"\"runs_dropped\": %llu, \"departures\": %d, \"findings\": %u, \"state_bytes\": %llu, "
		"\"bytes_a_state\": "
		"%.1f, "
		"\"peak_bytes\": %llu, \"seconds\": %.3f, \"cpu_seconds\": %.3f, \"transitions_a_cpu_second\": %.0f, "
		"\"simulated_a_cpu_second\": %.0f}\n",
		exploration->depth_done, options->jobs ? options->jobs : 1, exploration->exhausted ? "true" : "false",
		exploration->cut ? "true" : "false", (unsigned long long)exploration->states,
		(unsigned long long)exploration->transitions, (unsigned long long)exploration->simulated,
		(unsigned long long)exploration->dropped, (unsigned long long)interleavings->runs,
		(unsigned long long)interleavings->ways, interleavings->most, (unsigned long long)interleavings->cut,
		(unsigned long long)interleavings->dropped, interleavings->cut ? (int)interleavings->complete : -1,
		exploration->finding_count, (unsigned long long)exploration->state_bytes,
		(double)exploration->state_bytes / (double)exploration->states,
		(unsigned long long)peak_bytes(&usage), seconds, cpu_s, (double)exploration->transitions / cpu_s,
		(double)exploration->simulated / cpu_s);
}
