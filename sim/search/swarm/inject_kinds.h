/* The kinds of faults that a search injects into a scenario: their names, and when each is ruled out. */
#ifndef SIM_SEARCH_SWARM_INJECT_KINDS_H
#define SIM_SEARCH_SWARM_INJECT_KINDS_H

#include "sim/search/swarm/inject.h"

#define KIND_BIT(kind) (1u << INJECT_##kind)

/* For reports and findings files. NULL: it counts as the kind before it. */
extern const char *const inject_kind_ids[INJECT_KIND_COUNT];

struct kind_obstacle {
	uint32_t kinds;
	bool applies;
	const char *reason;
};

/* The reason of the first row that applies to the kind; NULL if none does. */
const char *inject_first_obstacle(const struct kind_obstacle *obstacles, size_t count, enum inject_kind kind);
bool inject_has_step(const struct scenario *scenario, enum verb verb);
/* Reports mention the operators' events only for a scenario with `client_rules`. */
bool inject_is_reported(const struct inject_target *target, enum inject_kind kind);
/* Why no run of the search can have this kind; NULL if one can. */
const char *inject_obstacle(const struct inject_target *target, enum inject_kind kind);
/* Bit mask of the kinds in the plan, of whose faults only the first `count` are considered. */
uint32_t inject_plan_kinds(const struct inject_target *target, const struct inject_plan *plan, uint32_t count);
/* The same kinds as causes of a finding: those that a program can hardly tell apart become one. */
uint32_t inject_causes(uint32_t kinds);
/* Their ids, separated by commas. The caller frees it. */
char *inject_kinds_text(uint32_t kinds);

#endif
