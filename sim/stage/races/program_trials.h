/*
 * Runs real programs in the outcomes of a scenario's races. Such a run costs a hundred times as much as the simulator alone.
 *
 * 1. The simulator finds the outcomes without the programs.
 * 2. The programs run once for each distinct course. An outcome with a single other answer is also distinct if only its times
 *    differ, as at the ends of a window.
 * 3. That is sound only if the programs change neither the course nor its races, so each run is compared with its trial. A
 *    program may fence a node, for example, or its line may come near a deadline. All trials then run with the programs.
 */
#ifndef SIM_STAGE_RACES_PROGRAM_TRIALS_H
#define SIM_STAGE_RACES_PROGRAM_TRIALS_H

#include "sim/stage/races/race_trials.h"

/* Does the simulator alone take this course, with the choices of the run that has taken it? */
bool course_needs_no_programs(const struct rerun_setup *setup, struct choice choice, struct course course);

/*
 * Stores the indexes of the outcomes that step 2 runs, and returns their number. Those beyond the limit lower `unrun_step`.
 * has_default: the programs have run in the first outcome already.
 */
uint32_t program_trials_pick(struct race_trials *trials, bool has_default, uint32_t picked[PROGRAM_TRIALS_MAX]);

/* All three steps. needs_programs: the comparison has already failed. The result is that of race_trials_run(). */
struct race_trials *program_trials_run(const struct rerun_setup *setup, struct race_log *log,
				       struct program_runner runner, bool has_default, bool needs_programs);

#endif
