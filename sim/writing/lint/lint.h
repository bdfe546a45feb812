/*
 * What is legal in a scenario but likely wrong: an expectation that nothing can
 * break, a fault that changes nothing, a tracker that nobody reads.
 */
#ifndef SIM_WRITING_LINT_LINT_H
#define SIM_WRITING_LINT_LINT_H

#include "sim/base/text_set.h"
#include "sim/stage/run.h"

enum lint_check {
	LINT_NO_DESCRIPTION,
	LINT_NAME_TWICE,
	LINT_EXPECTS_NOTHING,
	LINT_REPEATED,
	LINT_UNREAD_TRACKER,
	LINT_UNUSED_CLIENT,
	LINT_IDLE_STEP,
	LINT_INERT_FAULT,
	LINT_VACUOUS,
	LINT_OF_RUN, /* the first of the warnings that `run` prints too, in the order of enum warning_kind */
	LINT_SETTING = LINT_OF_RUN + WARNING_SETTING - 1, /* lint finds more of these than `run` */
	LINT_CHECK_COUNT = LINT_OF_RUN + WARNING_COUNT - 1
};

static inline enum lint_check lint_check_of(enum warning_kind warning)
{
	return (enum lint_check)(LINT_OF_RUN + (int)warning - 1);
}

/* "no-description", ...: stable */
const char *lint_id(enum lint_check check);

struct lint_warning {
	enum lint_check check;
	struct position at;
	char what[1024];
	char instead[512]; /* what to do instead */
};

struct lint {
	uint32_t count;
	struct lint_warning *warnings; /* owned */
	struct texts places;           /* the check and position of each */
};

bool lint_has(const struct lint *lint, enum lint_check check, struct position at);

/* Same check, same place: told once. */
#if defined(__GNUC__)
__attribute__((format(printf, 5, 6)))
#endif
void lint_add(struct lint *lint, enum lint_check check, struct position at, const char *instead, const char *what,
	      ...);

/* All that can be told of one run of a scenario, sorted by place; result: its run. */
void lint_scenario(struct lint *lint, const struct scenario *scenario, const struct run_result *result);
/* Leave what `other` has, too: what holds in one variant of a matrix only is no fault of the text. */
void lint_keep_common(struct lint *lint, const struct lint *other);
void lint_free(struct lint *lint);

/* The parts of lint_scenario(). */
void lint_expectations(struct lint *lint, const struct scenario *scenario);
void lint_clients(struct lint *lint, const struct scenario *scenario);
void lint_steps(struct lint *lint, const struct scenario *scenario);
void lint_settings(struct lint *lint, const struct scenario *scenario);
/* What corosync or its quorum device make of the settings without a run: nothing that anybody means. */
void lint_unmeant(struct lint *lint, const struct scenario *scenario);
void lint_result(struct lint *lint, const struct scenario *scenario, const struct run_result *result);

#endif
