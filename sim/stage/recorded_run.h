/*
 * A recording: the scenario, the seed and the inputs of a run with real programs. `votesim run` and
 * `votesim replay` accept it in place of a scenario, and start no program.
 *
 *   votesim recording 1
 *   rules DIGEST          of the votesim that wrote it; not needed for a replay
 *   seed N | no seed
 *   scenario BYTES        followed by that many bytes of YAML and a newline
 *   daemons real          the real corosync ran on every node
 *   begins PROGRAM WHEN STEP      for each program that no step of the scenario starts
 *   input QUERY STEPS TIME KIND NODE PROGRAM CONNECTION SERVICE NUMBER BYTES      followed by the data and a newline
 *   ...
 *   end COUNT             of inputs
 *
 * STEPS counts the steps that had begun, and is one more after the end of the last. recorded_inputs.h describes how a votesim
 * with different timing replays the inputs. The other columns are the members of struct incoming.
 */
#ifndef SIM_STAGE_RECORDED_RUN_H
#define SIM_STAGE_RECORDED_RUN_H

#include <stdio.h>

#include "sim/stage/run.h"

/* Returns NULL, or why the scenario cannot be written as YAML. */
const char *recorded_run_write(const struct run_result *result, bool has_seed, FILE *to);

struct recorded_run { /* must not be moved while its scenario is in use */
	struct scenario_set set;
	struct inputs inputs;
	bool has_seed;
	uint64_t seed;
};

/* Does the file start with a recording's first line? */
bool recorded_run_detect(const char *path);
/* The recording's scenario as YAML, or NULL. The caller frees it. */
char *recorded_run_scenario(const char *path, size_t *size);
/* Returns 0 if a replay delivers all inputs; otherwise -1, with the message "FILE: what is wrong". */
int recorded_run_read(const char *path, struct recorded_run *run, char *message, size_t message_size);
void recorded_run_free(struct recorded_run *run);

#endif
