/*
 * The file of `probe --baseline`: the accepted findings, by scenario. After its header, each line is
 * "SCENARIO passes" or "SCENARIO RULE[:FUNCTION] ID".
 */
#ifndef SIM_STAGE_FINDINGS_PROBE_BASELINE_H
#define SIM_STAGE_FINDINGS_PROBE_BASELINE_H

#include <stdio.h>

#include "sim/stage/run.h"

#define BASELINE_PASSES "passes"

struct baseline_entry { /* owns its texts */
	char *scenario;
	char *key;            /* RULE[:FUNCTION], or BASELINE_PASSES */
	char *id;             /* "" if it passes */
	char *above, *beside; /* the user's comments: whole lines, and the end of its own line; or NULL */
};

struct probe_baseline { /* all zero: empty */
	struct baseline_entry *entries;
	uint32_t count;
	char *first_comments, *last_comments; /* around all entries; or NULL */
	bool accepts_all;                     /* during --update */
};

/* Changes `text`, which ends with a NUL after `size`. Returns NULL, or what is wrong in line `*number`. */
const char *baseline_parse(struct probe_baseline *baseline, char *text, size_t size, uint32_t *number);
/* With the comments of `earlier`. Both must be sorted. */
void baseline_write(FILE *to, const struct probe_baseline *baseline, const struct probe_baseline *earlier);
/* Copies the texts. */
struct baseline_entry *baseline_add(struct probe_baseline *baseline, const char *scenario, const char *key,
				    const char *id);
void baseline_add_run(struct probe_baseline *baseline, const struct run_result *result);
void baseline_sort(struct probe_baseline *baseline);
/* `key` NULL: any. */
bool baseline_lists(const struct probe_baseline *baseline, const char *scenario, const char *key);
/* In a listed scenario, it accepts the listed keys. In any other, it accepts its ids as --known does. */
bool baseline_accepts(const struct probe_baseline *baseline, const char *scenario, const struct verdict *verdict);
void baseline_free(struct probe_baseline *baseline);

#endif
