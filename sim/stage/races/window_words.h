/* What the warning `undecided` says of a time window. */
#ifndef SIM_STAGE_WINDOW_WORDS_H
#define SIM_STAGE_WINDOW_WORDS_H

#include "sim/scenario/scenario.h"
#include "sim/world/race_watcher.h"

#define WINDOW_ADVICE_MAX 160U

/* A sentence that names the event and its window, followed by a space. */
void window_describe(const struct scenario *scenario, const struct window_note *window, enum doubt doubt, char *text,
		     size_t size);
/* The deadline or wait that is safe. Returns `advice`. */
const char *window_advise(const struct scenario *scenario, const struct window_note *window,
			  char advice[WINDOW_ADVICE_MAX]);

#endif
