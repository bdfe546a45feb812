/* The option --known: rules, known defects of corosync, warnings and hazards that do not count as failures. */
#ifndef SIM_JUDGE_KNOWN_IDS_H
#define SIM_JUDGE_KNOWN_IDS_H

#include <stdio.h>

#include "sim/judge/check.h"
#include "sim/judge/rules.h"

#define REFERENCE_MODEL_ID "reference-model" /* accepts every difference from it, under whichever rule */

#define KNOWN_FINDINGS_MAX 256u

struct known_ids {
	const char *findings[KNOWN_FINDINGS_MAX]; /* RULE:PLACE, which sim/stage/findings/finding_ids.h applies */
	uint32_t finding_count;
	const struct probe_baseline *baseline; /* applied with those; may be NULL */
	bool differences;
	bool is_of_project; /* the user lists them in votesim.yaml, and has no option */
	bool rules[RULE_COUNT];
	uint64_t defects; /* a bit for each index into corosync_defects */
	uint32_t hazards; /* a bit for each number; such a hazard stays one, as if the scenario had its tag */
};

/* What accepts the id: the option, or the key of the project. `known` may be NULL. The caller frees it. */
char *known_ids_advice(const struct known_ids *known, const char *id);
/* The id that a misspelt one may stand for. NULL: none is similar. */
const char *known_ids_nearest(const char *id, bool only_rules);
/* False: no rule, defect or hazard has this id. *nearest is then a similar one, or NULL. */
bool known_ids_add(struct known_ids *known, const char *id, const char **nearest);
/* Its index in `findings`; UINT32_MAX: it is not there. */
uint32_t known_ids_find(const struct known_ids *known, const char *id);
/* `known` may be NULL. */
bool known_ids_accept(const struct known_ids *known, const struct verdict *verdict);
/* The id by which `known` accepts the verdict. NULL: it does not. */
const char *known_ids_reason(const struct known_ids *known, const struct verdict *verdict);
/* " --known ID" for each, for a command that reproduces a result. `known` may be NULL. */
void known_ids_print(const struct known_ids *known, FILE *to);
/* The most specific id that accepts the verdict. NULL: it is neither a violation of a rule nor a warning. */
const char *known_id_of(const struct verdict *verdict);
/* The failure of a run in which a rule was violated and no daemon completed a sync. No id accepts it. */
struct verdict verdict_of_nothing_checked(const struct scenario *scenario, uint64_t now_ns);
/* Is the verdict explained by a defect that no version of corosync has fixed? */
bool verdict_is_in_every_corosync(const struct verdict *verdict);

static inline bool verdict_is_crash_of_command(const struct verdict *verdict)
{
	return verdict->rule == RULE_CLIENT_CRASH && verdict->command_plus_one;
}

/* Some kinds of lost-write have an id of their own, also outside probe. NULL: the verdict is of none of them. */
const char *loss_id_of(const struct verdict *verdict);
bool is_loss_id(const char *id);

#endif
