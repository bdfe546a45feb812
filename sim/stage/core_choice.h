/* Which votequorum the simulated daemons run: the built-in core (NULL), or that of a corosync executable. */
#ifndef SIM_STAGE_CORE_CHOICE_H
#define SIM_STAGE_CORE_CHOICE_H

#include <limits.h>

#include "sim/scenario/scenario.h"
#include "sim/world/real_core/real_core.h"

#define CORE_ERROR_MAX (PATH_MAX + REAL_CORE_ERROR_MAX)

/*
 * Loads a program or a build directory, or for NULL the installed corosync. A file is loaded once, and stays until the
 * process ends. Returns NULL with the reason in `error`.
 */
struct real_core_build *core_load(const char *given, char error[CORE_ERROR_MAX]);

/* --real-core holds for the whole process: also for the scenarios that a search generates or shrinks. */
void core_choose_default(struct real_core_build *build, const char *given);
struct real_core_build *core_default(void);
/* The argument that was given for the default; NULL: none was. */
const char *core_default_argument(void);
/* With --against: the build that each verdict is compared with (baseline.h); NULL: none. */
void core_choose_other(struct real_core_build *build);
struct real_core_build *core_other(void);

/* Why this build cannot run the scenario, with the position in `at`; NULL: it can. */
const char *core_obstacle(const struct real_core_build *build, const struct scenario *scenario, struct position *at);

/* For results: "built-in" or "real", and the version of corosync that it models or is. */
const char *core_kind(const struct real_core_build *build);
const char *core_version(const struct real_core_build *build);

#endif
