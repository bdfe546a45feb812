/* Counts what each real program of a run has met: the events that it has read, and the errors of its calls. */
#ifndef SIM_REPORT_COVERAGE_PROGRAM_OBSERVER_H
#define SIM_REPORT_COVERAGE_PROGRAM_OBSERVER_H

#include "sim/report/coverage/flag_behaviours.h"
#include "sim/report/coverage/flag_observer.h"
#include "sim/scenario/program_faults.h"
#include "sim/world/program_event.h"

/* The cells of one library: one for each flag behaviour, each state of a node, and each documented error of each call. */
#define NODE_STATE_COUNT 3u
#define FIRST_STATE_CELL FLAG_BEHAVIOUR_COUNT
#define FIRST_ERROR_CELL (FIRST_STATE_CELL + NODE_STATE_COUNT)
#define LIBRARY_CELL_COUNT (FIRST_ERROR_CELL + (VERB_GETQUORATE - VERB_INITIALIZE + 1u) * DOCUMENTED_ERROR_COUNT)
#define PROGRAM_CELL_COUNT (CLIENT_LIBRARY_COUNT * LIBRARY_CELL_COUNT)

struct program_cells {
	struct program_cell {
		uint32_t applies; /* not 0: the program uses this flag, or makes this call */
		uint32_t count;
	} list[PROGRAM_CELL_COUNT];
};

/* By enum flag_outcome. NULL: it does not apply to programs. */
extern const char *const outcomes_as_read[OUTCOME_COUNT];

struct program_observer;

/* `cells` has a zeroed element for each of the scenario's programs. */
struct program_observer *program_observer_new(const struct scenario *scenario, struct program_cells *cells);
/* For an observation of a program's connection to this node. */
void program_observe(struct program_observer *observer, const struct flag_node *node, const struct observation *seen);
/* For an observation about an instance of a program. */
void program_observe_instance(struct program_observer *observer, const struct observation *seen);
void program_observer_free(struct program_observer *observer);

#endif
