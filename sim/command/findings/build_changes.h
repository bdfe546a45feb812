/* --real-core --against: what is new, gone or unchanged in the changed build. For run, swarm and explore alike. */
#ifndef SIM_COMMAND_FINDINGS_BUILD_CHANGES_H
#define SIM_COMMAND_FINDINGS_BUILD_CHANGES_H

#include "sim/base/json_text.h"
#include "sim/command/backend/real_core_option.h"
#include "sim/judge/known_ids.h"
#include "sim/search/explore/search_finding.h"

enum build_change_state { STATE_UNCHANGED, STATE_GONE, STATE_NEW, STATE_COUNT }; /* in the order of the report */

struct build_change {
	enum build_change_state state;
	struct search_finding found;
	uint64_t count;      /* of the runs or sequences that show it */
	uint64_t gone_count; /* of those in which only the base build has an unchanged finding */
	const void *example; /* the caller's: the one of least `size` */
	uint64_t size;
	const void *counted[CHANGED_BUILD + 1]; /* the latest examples, which may show it again */
	/* The caller sets these from the example. All are owned. */
	char *headline;
	char *scenario; /* as YAML; NULL: there is none, or `command` runs an existing file */
	char *command;  /* with a scenario: what comes between "votesim" and its path */
};

struct build_changes {
	const char *unit; /* "run" or "sequence" */
	const struct known_ids *known;
	uint32_t count;
	struct build_change *list;
};

struct change_example {
	enum compared_build build; /* that has it; VERDICT_IS_NEW says that the other does not */
	const struct search_finding *found;
	uint64_t count;
	const void *example;
	uint64_t size;
};

/* Returns the entry if this is its best example so far, else NULL. */
struct build_change *build_changes_add(struct build_changes *changes, struct change_example example);
/* The build whose run shows its example. */
enum compared_build build_change_side(const struct build_change *change);
/* Lists the entries, and saves their scenarios if `directory` is not NULL. 0, or EXIT_USAGE if one was not saved. */
int build_changes_print(const struct build_changes *changes, const char *directory);
/* The keys "builds" and "changes". */
void build_changes_write_json(const struct build_changes *changes, struct json *json);
/* Is there a new violation that --known does not accept? */
bool build_changes_fail(const struct build_changes *changes);
void build_changes_free(struct build_changes *changes);

#endif
