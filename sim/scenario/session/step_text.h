/* The steps that a session is given, as text: parsed, and written again as items of `steps` with another timing. */
#ifndef SIM_SCENARIO_STEP_TEXT_H
#define SIM_SCENARIO_STEP_TEXT_H

#include <stdint.h>
#include <stdio.h>

#define OPEN_ERROR_MAX 2048u

struct reading;
struct tree;

/* Replaces the `at`, `after` and `settle` of the first of some steps. */
struct step_timing {
	bool has_wait; /* a `wait` step is inserted before it */
	uint64_t wait_ns;
	bool has_at, has_after;
	uint64_t time_ns; /* of either */
	bool settle;
};

/* The caller frees its arena. */
struct reading step_text_reading(const char *path, char error[OPEN_ERROR_MAX]);
/* One YAML document; NULL on error. */
struct tree *step_text_parse(struct reading *reading, const char *text);
/* One step or a list of steps; `timing` may be NULL. The caller frees the text. */
char *step_text_format(const struct tree *steps, const struct step_timing *timing);
/* The lines that follow a step without timing. */
void step_text_write_timing(FILE *to, const struct step_timing *timing);

#endif
