/* --against: what is new, gone, rarer or more frequent in the changed build, and its report. For run, swarm and explore. */
#ifndef SIM_COMMAND_FINDINGS_BUILD_CHANGES_H
#define SIM_COMMAND_FINDINGS_BUILD_CHANGES_H

#include "sim/base/json_text.h"
#include "sim/command/backend/real_core_option.h"
#include "sim/judge/known_ids.h"
#include "sim/search/findings/search_finding.h"

enum case_group { IN_BOTH, ONLY_IN_BASE, ONLY_IN_CHANGED, CASE_GROUPS };

/* The runs or sequences of one group that show a finding or behaviour. */
struct change_cases {
	uint64_t count;
	bool fails;
	const void *latest; /* example, which may show it again */
	/* The best example: one that fails, and of these the one of least size. */
	const void *example;
	uint64_t size;
	struct search_finding found;
	/* The caller sets these from that example. All are owned. */
	char *headline;
	char *scenario; /* as YAML; NULL: there is none, or `command` runs an existing file */
	char *command;  /* with a scenario: what comes between "votesim" and its path */
};

struct build_change {
	struct search_finding found; /* identifies it */
	bool is_behaviour;
	struct change_cases cases[CASE_GROUPS];
};

struct build_changes {
	const char *unit;                       /* "run" or "sequence" */
	const char *daemons[CHANGED_BUILD + 1]; /* with --real; NULL: the builds are those of --real-core */
	const struct known_ids *known;
	const char *directory; /* for the scenarios; may be NULL */
	bool lists_all;
	bool is_of_scenarios; /* they state behaviours, so a new one fails. In a search only a new finding does. */
	uint32_t count;
	struct build_change *list;
};

struct change_example {
	enum compared_build build; /* that has it; VERDICT_IS_NEW says that the other does not */
	const struct search_finding *found;
	bool fails; /* the command without --against */
	uint64_t count;
	const void *example;
	uint64_t size;
	bool is_strict, fails_built_in; /* of a run */
};

/* Does it fail the comparison? */
bool change_example_fails(const struct build_changes *changes, const struct change_example *example);
/* Returns its group if this is the best example so far, else NULL. */
struct change_cases *build_changes_add(struct build_changes *changes, struct change_example example);
/* After the last example, if the changed build has never formed a ring. Then nothing that it did is accepted. */
void build_changes_add_nothing_checked(struct build_changes *changes);
/* The group whose example the report shows. CASE_GROUPS: the entry is only counted. */
enum case_group build_change_shown(const struct build_changes *changes, const struct build_change *change);
/* With real daemons it names the library function that the step calls, which may be at fault. The caller frees it. */
char *change_headline(const struct scenario *scenario, const struct search_finding *found);
/* extent: what was compared, such as "300 runs". Returns 0, or EXIT_USAGE if a scenario was not saved. */
int build_changes_print(const struct build_changes *changes, const char *extent);
/* The keys "builds" and "changes". */
void build_changes_write_json(const struct build_changes *changes, struct json *json);
bool build_changes_fail(const struct build_changes *changes);
void build_changes_free(struct build_changes *changes);

#endif
