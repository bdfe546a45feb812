/*
 * A scenario that grows step by step. The parser keeps its state between steps, so that appending costs only what the new
 * steps cost. The YAML text grows with it, and positions in messages refer to that text.
 */
#ifndef SIM_SCENARIO_OPEN_SCENARIO_H
#define SIM_SCENARIO_OPEN_SCENARIO_H

#include "sim/scenario/scenario.h"
#include "sim/scenario/step_text.h"

#define OPEN_SCENARIO_PATH "session.yaml"

struct open_scenario;

/* `text` needs only a `cluster`. Its steps, if any, are returned in *steps for the caller to append and free. NULL on error. */
struct open_scenario *open_scenario_new(const char *text, char **steps, char error[OPEN_ERROR_MAX]);
void open_scenario_free(struct open_scenario *open);

/*
 * Appends one step or a list of steps; `timing` may be NULL. On error nothing changes. Otherwise commit or undo must follow.
 * A step that adds nodes renumbers them, and open_scenario_get() then returns another scenario; the previous one stays valid
 * until the commit.
 */
bool open_scenario_append(struct open_scenario *open, const char *steps, const struct step_timing *timing,
			  char error[OPEN_ERROR_MAX]);
void open_scenario_commit(struct open_scenario *open);
void open_scenario_undo(struct open_scenario *open);
/* Adds a line, such as "expect: {reply: EXIST}", to the last step in the text only. */
void open_scenario_annotate(struct open_scenario *open, const char *line);

const struct scenario *open_scenario_get(const struct open_scenario *open);
/* A complete scenario file; valid until the next call on `open`. */
const char *open_scenario_text(struct open_scenario *open);

#endif
