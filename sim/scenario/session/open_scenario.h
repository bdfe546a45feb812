/*
 * A scenario that grows step by step. The parser keeps its state between steps, so that appending costs only what the new
 * steps cost. The YAML text grows with it, and positions in messages refer to that text.
 *
 * A long one can forget parsed steps, and those that remain move up. Once it exceeds the limits of a scenario file, it drops
 * its text as well.
 */
#ifndef SIM_SCENARIO_OPEN_SCENARIO_H
#define SIM_SCENARIO_OPEN_SCENARIO_H

#include "sim/scenario/scenario.h"
#include "sim/scenario/session/step_memory.h"
#include "sim/scenario/session/step_text.h"

#define OPEN_SCENARIO_PATH "session.yaml"
/* Every message about that begins so. */
#define TOO_LONG_TO_SAVE "the session exceeds the limits of a scenario file (100,000 steps, 16 MiB)"

struct open_scenario;

enum open_kind {
	OPEN_SIMULATED,
	/*
	 * It may have programs and properties. An append parses the whole text, except that of a plain wait, fault or command.
	 * If that adds a program, the caller has to undo it, and repeat it after open_scenario_recall().
	 */
	OPEN_LIVE,
};

/* `text` needs only a `cluster`. Its steps, if any, are returned in *steps for the caller to append and free. NULL on error. */
struct open_scenario *open_scenario_new(const char *text, enum open_kind kind, char **steps,
					char error[OPEN_ERROR_MAX]);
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
/* The next append parses the whole text again, which brings back forgotten steps. It fails if there is no text. */
void open_scenario_recall(struct open_scenario *open);
/* Between an append and its commit: sets has_reserve and has_ipc, and adds spare clients. False: there are too many. */
bool open_scenario_reserve(struct open_scenario *open);
/* After a commit. `moves` has an entry for each step. A gap is a `wait` with `at`. */
void open_scenario_forget(struct open_scenario *open, const struct step_move *moves);

/* The caller has seen the error of this step's call, so it needs no warning. Counts forgotten steps, too. */
void open_scenario_accept_error(struct open_scenario *open, uint64_t step, int error);
/* Cuts the text back to an earlier open_scenario_size(). An append must follow. */
void open_scenario_truncate(struct open_scenario *open, uint64_t size);
/* Adds a line, such as "expect: {reply: EXIST}", to the last step in the text only. */
void open_scenario_annotate(struct open_scenario *open, const char *line);

const struct scenario *open_scenario_get(const struct open_scenario *open);
/* Does an `expect` wait for the next step without `during`? See concurrent_steps.h. */
bool open_scenario_defers_expect(const struct open_scenario *open);
/* The earliest `at` that such a step may have. */
uint64_t open_scenario_earliest_ns(const struct open_scenario *open);
/* By how much the indexes of the latest steps are lower than in the text. */
uint64_t open_scenario_shift(const struct open_scenario *open);
bool open_scenario_has_gaps(const struct open_scenario *open);
/* Of all text so far, dropped or not. */
uint64_t open_scenario_size(const struct open_scenario *open);
/* A complete scenario file; valid until the next call on `open`. NULL: TOO_LONG_TO_SAVE. */
const char *open_scenario_text(struct open_scenario *open);

#endif
