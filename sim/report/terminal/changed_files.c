/*
 * Polling works for every editor, however it replaces a file, and on every file system. The inputs are the files that
 * votesim has read, and the scenarios below a directory, so that no report or log starts the next run.
 */
#include "sim/report/terminal/changed_files.h"

#include <ftw.h>
#include <libgen.h>
#include <string.h>
#include <sys/stat.h>

#include "sim/base/ensure.h"
#include "sim/base/input_files.h"
#include "sim/base/xxhash.h"
#include "sim/stage/collect.h"

#define OPEN_FILES_MAX 16
#define LOOK_EVERY_MS 200

/* nftw() passes no context, and only one thread watches. */
static struct {
	const struct watched_inputs *inputs;
	struct timespec now;
	uint64_t digest;    /* a sum, so the order of a directory does not count */
	bool is_searched;   /* for scenarios: the directory that is being walked */
	bool has_new_input; /* written since `read_at` */
} poll_state;

static bool is_earlier(struct timespec one, struct timespec other)
{
	return one.tv_sec != other.tv_sec ? one.tv_sec < other.tv_sec : one.tv_nsec < other.tv_nsec;
}

static void add_status(const char *path, const struct stat *status, bool is_input)
{
	const uint64_t facts[] = {(uint64_t)status->st_size, (uint64_t)status->st_mtim.tv_sec,
				  (uint64_t)status->st_mtim.tv_nsec, (uint64_t)status->st_ino};

	if (!S_ISREG(status->st_mode))
		return;
	poll_state.digest += XXH3_64bits_withSeed(facts, sizeof facts, XXH3_64bits(path, strlen(path)));
	/* A file server's clock may be ahead. */
	if (is_input && is_earlier(poll_state.inputs->read_at, status->st_ctim) &&
	    is_earlier(status->st_ctim, poll_state.now))
		poll_state.has_new_input = true;
}

static int add_directory_entry(const char *path, const struct stat *status, int type, struct FTW *where)
{
	const bool is_scenario = poll_state.is_searched && is_scenario_name(path + where->base);

	if (type == FTW_F && (is_scenario || (poll_state.inputs->has_programs && path[where->base] != '.')))
		add_status(path, status, is_scenario);
	return 0;
}

static uint64_t poll_inputs(const struct watched_inputs *inputs)
{
	struct stat status;
	const char *path;

	poll_state.inputs = inputs;
	poll_state.digest = 0;
	poll_state.has_new_input = false;
	(void)clock_gettime(CLOCK_REALTIME, &poll_state.now);
	for (uint32_t i = 0; (path = input_files_get(i)); i++)
		if (stat(path, &status) == 0)
			add_status(path, &status, true);
	for (int i = 0; i < inputs->count; i++) {
		char *copy = text_copy(inputs->paths[i]);

		poll_state.is_searched = stat(copy, &status) == 0 && S_ISDIR(status.st_mode);
		if (poll_state.is_searched || inputs->has_programs)
			(void)nftw(poll_state.is_searched ? copy : dirname(copy), add_directory_entry, OPEN_FILES_MAX,
				   FTW_PHYS);
		free(copy);
	}
	return poll_state.digest;
}

void watch_wait(const struct watched_inputs *inputs)
{
	const struct timespec moment = {.tv_nsec = LOOK_EVERY_MS * 1000000L};
	uint64_t now = poll_inputs(inputs), before;
	bool has_changed = poll_state.has_new_input;

	do {
		before = now;
		nanosleep(&moment, NULL);
		now = poll_inputs(inputs);
		has_changed = has_changed || now != before;
	} while (!has_changed || now != before);
}
