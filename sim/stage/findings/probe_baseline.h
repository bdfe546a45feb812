/*
 * The file of `probe --baseline`: what probe has checked, and the accepted findings. After its header, each line is
 * "checked ID", "fact NAME VALUE", "SCENARIO passes" or "SCENARIO RULE[:FUNCTION] ID". Format 1 lacks the first two.
 */
#ifndef SIM_STAGE_FINDINGS_PROBE_BASELINE_H
#define SIM_STAGE_FINDINGS_PROBE_BASELINE_H

#include <stdio.h>

#include "sim/stage/run.h"

#define BASELINE_PASSES "passes"
/* These take the place of a scenario. */
#define BASELINE_CHECKED "checked"
#define BASELINE_FACT "fact"
/* Values of facts that no key of a scenario has. */
#define FACT_NEWEST "newest"       /* has_requests: up to a bound */
#define FACT_SNAPSHOTS "snapshots" /* keeps: like `checked`, but only after a longer wait */

struct baseline_entry { /* owns its texts */
	char *scenario;
	char *key;            /* RULE[:FUNCTION], or BASELINE_PASSES */
	char *id;             /* "" if it passes */
	char *above, *beside; /* the user's comments: whole lines, and the end of its own line; or NULL */
	uint32_t conflict;    /* the line that begins the merge conflict which it is in; 0: there is none */
};

struct probe_baseline { /* all zero: empty */
	struct baseline_entry *entries;
	uint32_t count;
	char *first_comments, *last_comments; /* around all entries; or NULL */
	bool accepts_all;                     /* during --update, which also resolves merge conflicts */
	/* From probe's table of situations. Must be set before any question about a scenario that is not listed. */
	bool (*cuts_all_power)(const char *scenario);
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
/* Is it about a scenario? */
bool baseline_entry_is_run(const struct baseline_entry *entry);
/* Has the run checked the rule of this id, so that it would have shown the finding? */
bool baseline_rule_was_checked(const struct run_result *result, const char *id);
/* Higher for a value with which probe checks more; -1: the fact cannot have this value. */
int baseline_fact_strength(const char *name, const char *value);
/* `key` NULL: any. */
bool baseline_lists(const struct probe_baseline *baseline, const char *scenario, const char *key);
/* Is the scenario new? One that is listed is not, nor one that a fact of the file has left out. */
bool baseline_lacks_scenario(const struct probe_baseline *baseline, const char *scenario);
/* Does the scenario cut the power of all nodes, while the baseline says that the daemon keeps nothing? */
bool baseline_needs_no_outage(const struct probe_baseline *baseline, const char *scenario);
/* Do the two scenarios differ at most in which call or caller of a function they hit? An added call changes that number. */
bool baseline_are_siblings(const char *scenario, const char *other);
/* Does it list this id in the scenario, or in one of its siblings? */
bool baseline_lists_nearby(const struct probe_baseline *baseline, const char *scenario, const char *id);
/* In a new scenario, it accepts its ids as --known does. In any other, it accepts the listed keys, and its siblings' ids. */
bool baseline_accepts(const struct probe_baseline *baseline, const char *scenario, const struct verdict *verdict);
void baseline_free(struct probe_baseline *baseline);

#endif
