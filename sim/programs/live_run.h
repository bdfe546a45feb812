/*
 * A run with real programs. A child process runs the scenario with the programs, in its own world, and sends their
 * inputs through a pipe. The parent replays these inputs in a second world, with the checker and the reports. So
 * every run also shows that its recording is sufficient.
 */
#ifndef SIM_PROGRAMS_LIVE_RUN_H
#define SIM_PROGRAMS_LIVE_RUN_H

#include "sim/programs/backend.h"
#include "sim/stage/run.h"

struct live_keep { /* --keep; shared by all runs, which record the first failure here */
	const char *directory;
	bool has_run_directories; /* there are several runs, and each gets a subdirectory */
	_Atomic bool has_failed;
	char why[512];
};

struct live_settings {
	bool has_time; /* false: the default of live_time_mode() */
	enum time_mode time;
	uint32_t speed;
	bool programs_allowed;          /* --programs was given, so programs may write to the user's directories */
	uint32_t foreground_program;    /* inherits votesim's stdio; or BACKEND_NO_PROGRAM */
	struct live_keep *keep;         /* NULL: no --keep */
	struct code_counters *counters; /* all runs add their coverage counters here; NULL: they are not read */
};

/* run_options.program_settings must point to a struct live_settings. */
extern const struct run_programs live_programs;

/* "name [variant]", made safe as a directory name. The caller frees it. */
char *live_run_name(const struct scenario *scenario);

/* The mode that was asked for. The default is still time, or running time for Pacemaker on the preload engine. */
enum time_mode live_time_mode(const struct scenario *scenario, const struct live_settings *settings);

#endif
