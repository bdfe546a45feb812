/* What one run shows of a client program: which calls it makes, and when. */
#ifndef SIM_WRITING_PROBE_CLIENT_SURVEY_H
#define SIM_WRITING_PROBE_CLIENT_SURVEY_H

#include "sim/stage/run.h"

/* The run has three phases, each of which ends with a long wait. These are the numbers of their first steps. */
enum survey_phase { SURVEY_STARTUP, SURVEY_CHANGES, SURVEY_RESTART, SURVEY_PHASE_COUNT };
#define SURVEY_CHANGES_STEP 3u
#define SURVEY_RESTART_STEP 7u

#define SURVEY_LIBRARIES 2u
#define SURVEY_LINES 5u
#define SURVEY_LINE_BYTES 200u

struct client_survey {
	uint64_t calls[SURVEY_PHASE_COUNT]
		      [SURVEY_LIBRARIES];     /* a bit for each enum verb; an event counts as dispatch */
	uint64_t busy_ns[SURVEY_PHASE_COUNT]; /* from the phase's start to its last new kind of call */
	struct vq_info info;                  /* of its node, when all nodes run */
	bool is_broken;                       /* it has crashed or looped before anything failed */
	bool has_ended;                       /* during start-up */
	bool is_mute;                         /* it has closed its output */
	bool was_active;                      /* it has taken the role of `needs_quorum` */
	uint32_t status;                      /* of its first process */
	uint32_t line_count;
	char lines[SURVEY_LINES][SURVEY_LINE_BYTES]; /* the last, as a ring */
};

/* For a scenario with one program. It leaves a struct client_survey. */
extern const struct watcher survey_watcher;

/* Why the run shows that the program cannot be probed, with its last lines; NULL if it can. The caller frees it. */
char *survey_obstacle(const struct client_survey *survey, const struct run_result *result);

#endif
