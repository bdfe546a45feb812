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
	bool has_time; /* false: the scenario's default */
	enum time_mode time;
	uint32_t speed;
	bool programs_allowed;          /* --programs was given, so the nodes get the user's directories */
	uint32_t foreground_program;    /* inherits votesim's stdio; or BACKEND_NO_PROGRAM */
	struct live_keep *keep;         /* NULL: no --keep */
	struct code_counters *counters; /* all runs add their coverage counters here; NULL: they are not read */
	bool samples_programs;          /* each step ends with the reports of sim/world/program_sample.h */
	pid_t session_owner;            /* the process that drives a session; 0: this is none */
};

/* run_options.program_settings must point to a struct live_settings. */
extern const struct run_programs live_programs;

/* Before the first run: the user's file will get the lines that all runs write to this file of `log`. */
void live_programs_deliver_log(const char *log);
/* After the last run: waits for its processes to end, and writes those logs. False: it has printed an error. */
bool live_programs_finish(void);

/* Why this build cannot start programs; NULL: it can. */
const char *live_programs_left_out(void);

/* Where --keep puts the files of this node. The caller frees it. */
char *live_keep_path(const struct live_keep *keep, const struct scenario *scenario, uint32_t node);

/* Will the system call engine run this scenario? */
bool live_will_intercept(const struct scenario *scenario, const struct live_settings *settings);

#endif
