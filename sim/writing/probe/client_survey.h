/* What one run shows of a client program: which calls it makes, and when. */
#ifndef SIM_WRITING_PROBE_CLIENT_SURVEY_H
#define SIM_WRITING_PROBE_CLIENT_SURVEY_H

#include "sim/scenario/program_faults.h"
#include "sim/stage/run.h"

/* The second phase begins when a step stops another node, and the third when one kills the program's corosync. */
enum survey_phase { SURVEY_STARTUP, SURVEY_CHANGES, SURVEY_RESTART, SURVEY_PHASE_COUNT };

struct client_survey {
	uint64_t calls[SURVEY_PHASE_COUNT][CLIENT_LIBRARY_COUNT]; /* a bit for each verb; an event is a dispatch */
	uint64_t busy_ns[SURVEY_PHASE_COUNT]; /* from the phase's start to its last new kind of call */
	struct vq_info info;                  /* of its node, when all nodes run */
	bool is_broken;                       /* it has crashed or looped before anything failed */
};

/* Runs a scenario with one program. NULL, or why the program cannot be probed, which the caller frees. */
char *client_survey_run(const struct scenario *scenario, const struct run_options *options,
			struct client_survey *survey);

#endif
