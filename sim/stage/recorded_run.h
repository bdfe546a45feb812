/*
 * A run with real programs in a file: the scenario, the seed, and all that the programs did. `votesim run` and
 * `votesim replay` take it as they take a scenario, and start no program.
 *
 *   votesim recording 1
 *   rules DIGEST          of the votesim that wrote it; not needed for a replay
 *   seed N | no seed
 *   scenario BYTES        and so many bytes of YAML, then a line end
 *   daemons real                 the real corosync ran on every node
 *   begins PROGRAM WHEN STEP      for each that no step of the scenario starts
 *   input QUESTION STEPS TIME KIND NODE PROGRAM CONNECTION SERVICE NUMBER BYTES      and so many bytes, then a line end
 *   ...
 *   end COUNT             of inputs
 *
 * STEPS counts the steps that had begun, and is one more after the end of the last. recorded_inputs.h has how a votesim
 * with other timing replays the inputs.
 */
#ifndef SIM_STAGE_RECORDED_RUN_H
#define SIM_STAGE_RECORDED_RUN_H

#include <stdio.h>

#include "sim/stage/run.h"

/* NULL, or why the scenario cannot be said in its own language. */
const char *recorded_run_write(const struct run_result *result, bool has_seed, FILE *to);

struct recorded_run { /* where its scenario is stays as long as this */
	struct scenario_set set;
	struct inputs inputs;
	bool has_seed;
	uint64_t seed;
};

/* Does the file begin as such a one? */
bool is_recorded_run(const char *path);
/* Its scenario as text; NULL: there is none. The caller frees it. */
char *recorded_run_scenario(const char *path, size_t *size);
/* 0: a run with its inputs delivers all of them. Else -1, with one message: "FILE: what is wrong". */
int recorded_run_read(const char *path, struct recorded_run *run, char *message, size_t message_size);
void recorded_run_free(struct recorded_run *run);

#endif
