/* Observes a run, and notes what each step shows at the places where the file expects something. */
#ifndef SIM_WRITING_UPDATE_STEP_RECORDER_H
#define SIM_WRITING_UPDATE_STEP_RECORDER_H

#include "sim/stage/stage.h"
#include "sim/writing/update/observed.h"
#include "sim/writing/update/pattern_values.h"

struct step_recorder;

/* naming.scenario has the file's expectations; the stage may run it with others. Call before the first step. */
struct step_recorder *step_recorder_open(struct stage *stage, struct node_naming naming, struct observed *observed);
/* Returns how many steps have ended. */
uint32_t step_recorder_close(struct step_recorder *recorder);

#endif
