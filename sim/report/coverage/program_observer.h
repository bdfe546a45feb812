/* Counts what each real program of a run has met: the events that it has read, and the errors of its calls. */
#ifndef SIM_REPORT_COVERAGE_PROGRAM_OBSERVER_H
#define SIM_REPORT_COVERAGE_PROGRAM_OBSERVER_H

#include "sim/report/coverage/flag_behaviours.h"
#include "sim/scenario/program_faults.h"
#include "sim/world/observe.h"

#define PROGRAM_LIBRARY_COUNT 2u
#define PROGRAM_CALL_COUNT (VERB_GETQUORATE - VERB_INITIALIZE + 1u)

struct program_cell {
	uint32_t applies; /* not 0: the program uses this flag, or makes this call */
	uint32_t count;
};

struct program_cells {
	struct library_cells {
		struct program_cell behaviours[FLAG_BEHAVIOUR_COUNT];
		struct program_cell errors[PROGRAM_CALL_COUNT][DOCUMENTED_ERROR_COUNT]; /* from VERB_INITIALIZE on */
	} libraries[PROGRAM_LIBRARY_COUNT];
};

struct program_observer;

/* `cells` has a zeroed element for each of the scenario's programs. */
struct program_observer *program_observer_new(const struct scenario *scenario, struct program_cells *cells);
void program_observe(struct program_observer *observer, const struct observation *seen);
void program_observer_free(struct program_observer *observer);

#endif
