/*
 * A run with real programs. A process of its own plays the scenario with them, in a world of its own, and says what
 * they did; the run itself plays from that, with judge and reports. So each run is also the proof that what is
 * recorded of it suffices.
 */
#ifndef SIM_PROGRAMS_LIVE_RUN_H
#define SIM_PROGRAMS_LIVE_RUN_H

#include "sim/programs/backend.h"
#include "sim/stage/run.h"

struct live_keep { /* what nodes wrote; filled by the runs */
	const char *directory;
	bool has_run_directories; /* there are several: each has a folder in it */
	_Atomic bool has_failed;
	char why[512];
};

struct live_settings {
	bool has_time; /* false: still */
	enum time_mode time;
	uint32_t speed;
	bool programs_allowed;       /* by the user: they may write to the user's directories */
	uint32_t foreground_program; /* the program that has votesim's own input and output; BACKEND_NO_PROGRAM */
	struct live_keep *keep;      /* NULL: nothing is kept */
};

/* Their settings: a struct live_settings. */
extern const struct run_programs live_programs;

/* "name [variant]", as the name of a folder; to be freed. */
char *live_run_name(const struct scenario *scenario);

/* What a scenario's programs go by when nothing else is asked for. */
enum time_mode live_time_mode(const struct scenario *scenario, const struct live_settings *settings);

#endif
