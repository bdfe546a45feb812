/*
 * Command-line options for real programs: permission to start them, their clock, recording, and --keep.
 *
 * Functions that return int return 0, or print an error and return EXIT_USAGE.
 */
#ifndef SIM_COMMAND_BACKEND_PROGRAM_OPTIONS_H
#define SIM_COMMAND_BACKEND_PROGRAM_OPTIONS_H

#include <stdio.h>

#include "sim/command/backend/code_coverage.h"
#include "sim/command/options.h"
#include "sim/programs/live_run.h"
#include "sim/stage/collect.h"
#include "sim/stage/recorded_run.h"

struct program_options {      /* initialize with PROGRAM_OPTIONS_NONE */
	const char *corosync; /* --real: path of the daemon; NULL: the simulated corosync */
	struct live_settings live;
	bool preempts;      /* --preempt */
	const char *record; /* --record: path; NULL: not given */
	FILE *recording;
	struct live_keep keep;
	struct code_coverage coverage;
};
#define PROGRAM_OPTIONS_NONE                                                       \
	{                                                                          \
		.live = {.speed = 1000, .foreground_program = BACKEND_NO_PROGRAM } \
	}

/* --pacemaker applies to the whole process. */
int parse_pacemaker_option(const char *directory);
int parse_share_option(const char *directory);
/* --real, --programs, --pacemaker, --time, --speed, --record, --keep, --share, --coverage. */
int parse_program_option(struct program_options *options, const struct option_given *given);
/*
 * Scenarios may be untrusted. Without --programs, a scenario that starts programs is an error if its file was named
 * on the command line, and is skipped if it was found in a directory. The command then runs the others, but must end
 * with EXIT_USAGE: a suite that has not run the user's program is not green.
 */
int skip_programs(const struct program_options *options, struct collection *collection, char *const *paths,
		  int path_count);
extern const char programs_skip_reason[];
/* The same for a command that cannot continue with the others: any such scenario gives EXIT_USAGE. */
int refuse_programs(const struct program_options *options, struct collection *collection, char *const *paths,
		    int path_count);
/* Both of these do this for all runs of its collection. */
int apply_preempt_option(const struct program_options *options, struct scenario *scenario);
/* Checks that the users that programs run as exist. */
int check_users(const struct scenario *const *runs, uint32_t count);
int check_user(const char *name); /* for --user; NULL: not given */
/* Lets the run start programs. `options` must outlive the run. */
void enable_programs(const struct program_options *options, struct run_options *run);

/*
 * Makes the run replay a recording instead of starting programs. `run` must outlive the run; free it with
 * recorded_run_free().
 */
int read_recording(const char *path, struct recorded_run *run, struct run_options *options);

/* --record takes a single run. The file is opened before the run and written after it. */
int open_recording(struct program_options *options, const struct scenario *const *runs, uint32_t count);
int write_recording(struct program_options *options, const struct run_result *result, bool has_seed);

/* --keep: creates the directory. It must not contain files of these nodes yet. */
int open_keep_directory(struct program_options *options, const struct scenario *const *runs, uint32_t count);
/* After the last run: reports files that could not be kept. */
int check_kept_files(const struct program_options *options);

#endif
