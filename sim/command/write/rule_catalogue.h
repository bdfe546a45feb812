/* Every id that results can name: rules, hazards, warnings, and the other reasons why a run fails. */
#ifndef SIM_COMMAND_WRITE_RULE_CATALOGUE_H
#define SIM_COMMAND_WRITE_RULE_CATALOGUE_H

#include <stdint.h>

#define CATALOGUE_MAX 256u

struct catalogue_entry {
	char id[32];
	const char *kind; /* "rule", "hazard", "defect", "waiver", "warning" or "failure" */
	const char *group;
	const char *description;
	const char *source;  /* NULL: it is votesim's own */
	const char *checked; /* when; NULL unless it is a rule */
	const char *effect;  /* on the result of a run */
	/* Of a waiver or a known defect. */
	char rules[256];
	const char *condition, *expiry, *reason;
	char last_version[16]; /* "": no fix is known */
};

struct rule_catalogue {
	struct catalogue_entry entries[CATALOGUE_MAX]; /* those of a group are adjacent */
	uint32_t count;
};

void rule_catalogue_init(struct rule_catalogue *catalogue);
/* Is this a hazard that the manual numbers, but the checker never reports? */
bool is_unreported_hazard(const char *id);

#endif
