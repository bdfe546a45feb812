/* What the user's programs have received over many runs, of all that corosync can send for their flags and calls. */
#ifndef SIM_REPORT_COVERAGE_PROGRAM_COVERAGE_H
#define SIM_REPORT_COVERAGE_PROGRAM_COVERAGE_H

#include <stdio.h>

#include "sim/base/json_document.h"
#include "sim/base/json_text.h"
#include "sim/report/coverage/program_observer.h"

#define PROGRAM_COVERAGE_UNIT "callbacks, node states and errors"

struct covered_program {         /* all instances, in all scenarios that run the same executable under this name */
	char *name, *executable; /* owned */
	bool is_declared;        /* a scenario of the user has run it under this name; probe chooses its own */
	struct program_cells cells;
};

struct program_coverage {
	struct covered_program *programs; /* owned: those that have connected, in the order of their first run */
	uint32_t count;
	bool is_probe;         /* the scenarios are probe's own */
	bool has_candidates;   /* some run on the simulated corosync had a named program */
	bool has_real_daemons; /* some run on real daemons had one; its calls cannot be observed */
};

/* `cells` has an element for each of the scenario's programs. */
void program_coverage_add(struct program_coverage *coverage, const struct scenario *scenario,
			  const struct program_cells *cells);
void program_coverage_free(struct program_coverage *coverage);
struct coverage_share program_coverage_share(const struct program_cells *cells);
/* The behaviours of one VQ_TRACK_* flag, in the least covered program that uses it. Empty if none does. */
struct coverage_share program_coverage_of_flag(const struct program_coverage *coverage, uint32_t flag);
/* There must be one. */
const struct covered_program *least_covered_program(const struct program_coverage *coverage);
/* How to cover more of them, as a sentence. The caller frees it. */
char *program_coverage_remedy(const struct program_coverage *coverage);
/* Prints nothing if no scenario has a program. A brief report has only the first gaps. */
void program_coverage_print(FILE *to, const struct program_coverage *coverage, bool is_brief);
/* The key `programs` of coverage.json, if any has connected. */
void program_coverage_json(struct json *json, const struct program_coverage *coverage);
/* Adds the programs of a coverage.json. */
void program_coverage_read(struct program_coverage *coverage, struct json_document *json);
/* After all are read: adds each probed program to the only declared one with its executable, if there is one. */
void program_coverage_join_probed(struct program_coverage *coverage);

#endif
