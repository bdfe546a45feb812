/*
 * Real programs on the command line: whether a scenario may start any, and their clock.
 */
#ifndef SIM_COMMAND_PROGRAM_OPTIONS_H
#define SIM_COMMAND_PROGRAM_OPTIONS_H

#include <stdbool.h>
#include <stdio.h>

#include "sim/command/options.h"
#include "sim/programs/live_run.h"
#include "sim/stage/collect.h"
#include "sim/stage/recorded_run.h"

struct program_options { /* begin with PROGRAM_OPTIONS_NONE */
	const char *corosync; /* the real one on every node; NULL: votesim's own */
	struct live_settings live;
	const char *record; /* path of a file for `votesim replay`; NULL: none */
	FILE *recording;
	struct live_keep keep;
};
#define PROGRAM_OPTIONS_NONE                                                       \
	{                                                                          \
		.live = {.speed = 1000, .foreground_program = BACKEND_NO_PROGRAM } \
	}

/* --pacemaker: for the whole process. 0 or EXIT_USAGE, told. */
int parse_pacemaker_option(const char *folder);
/* --real, --programs, --pacemaker, --time, --speed, --record, --keep. 0 or EXIT_USAGE, told. */
int parse_program_option(struct program_options *options, const struct option_given *given);
/* Files may come from others: one that starts programs is refused while nobody has allowed that, and one that only
 * stands in a folder is left out. 0 or EXIT_USAGE; both are told. */
int refuse_programs(const struct program_options *options, struct collection *collection, char *const *paths,
		    int path_count);
/* Are all users there that programs run as? 0 or EXIT_USAGE, told. */
int check_users(const struct scenario *const *runs, uint32_t count);
int check_user(const char *name); /* of --user; NULL: it was not given */
/* Hand them to a run; options outlives that. */
void enable_programs(const struct program_options *options, struct run_options *run);

/* A recorded run instead: its programs do what they did once, and none is started. run outlives the run's end;
 * recorded_run_free() ends it. 0 or EXIT_USAGE, told. */
int read_recording(const char *path, struct recorded_run *run, struct run_options *options);

/* --record: its file is opened before a run and written after it; there is one run. 0 or EXIT_USAGE, told. */
int open_recording(struct program_options *options, const struct scenario *const *runs, uint32_t count);
int write_recording(struct program_options *options, const struct run_result *result, bool has_seed);

/* --keep: its folder has nothing of these nodes yet. 0 or EXIT_USAGE, told. */
int open_keep_directory(struct program_options *options, const struct scenario *const *runs, uint32_t count);
/* After the last run: is all there? 0 or EXIT_USAGE, told. */
int check_kept_files(const struct program_options *options);

#endif
