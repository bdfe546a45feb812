/* What the diagnosis claims about an incident, as an id with arguments. Only claim_text.c turns claims into sentences. */
#ifndef SIM_ADMIN_DIAGNOSE_CLAIM_H
#define SIM_ADMIN_DIAGNOSE_CLAIM_H

#include "sim/admin/diagnose/log_timeline.h"

#define NOTES_MAX 10u

/* incident_cause_names[] has their names in JSON. */
enum incident_cause {
	CAUSE_UNKNOWN,
	CAUSE_CLEAN_STOP,
	CAUSE_CRASH, /* of the machine or the daemon */
	CAUSE_PAUSE,
	CAUSE_NETWORK, /* all links of some nodes */
	CAUSE_ONE_WAY,
	CAUSE_PACKET_LOSS,
	CAUSE_MTU,
	CAUSE_LINK_FAILURE, /* of one link among several */
	CAUSE_LINK_FLAPS,
	CAUSE_TOKEN_LOSS,
	CAUSE_OLD_CONFIG,
	CAUSE_BAD_CONFIG,
	CAUSE_WRONG_KEY,
	CAUSE_NOT_JOINED,
	CAUSE_FENCING,
	CAUSE_FENCE_RACE,
	CAUSE_FENCE_LOOP,
	CAUSE_WATCHDOG,
	CAUSE_SBD,
	CAUSE_DEVICE_LOST,
	CAUSE_NO_QUORUM,
	CAUSE_RUNS_TWICE,
	CAUSE_RESOURCE,
	CAUSE_COUNT
};
#define CAUSE(cause) (1u << (cause))
extern const char *const incident_cause_names[CAUSE_COUNT];

enum confidence { CONFIDENCE_GUESS, CONFIDENCE_LIKELY, CONFIDENCE_CERTAIN };
extern const char *const confidence_names[];

/* A claim's id is one of these, or an enum statement. */
enum claim_id {
	LAST_STATEMENT = STATEMENT_COUNT - 1,
#define VARIANT(id, ...) VARIANT_##id,
#define NOTE(id, ...) NOTE_##id,
#include "sim/admin/diagnose/claim_table.h"
	CLAIM_COUNT
};

struct claim {
	uint32_t id;
	const struct log_node *node, *peer;
	struct ids nodes;
	const char *name, *place; /* taken from a log */
	int64_t ms, other_ms;
	uint32_t n, m, k;
	const struct incident *part; /* that has become part of this incident */
	struct claim *next;
};

/* claim_table.h describes the templates. */
extern const struct claim_row {
	const char *name;
	bool is_variant;
	enum incident_cause cause;
	enum confidence confidence;
	const char *summary, *doubt, *effect, *prevention;
	bool has_part_effects; /* the effects of the claim's part are listed too */
} claim_rows[CLAIM_COUNT];

struct incident_notes {
	uint32_t count;
	const char *texts[NOTES_MAX];
};

struct incident_text {
	const char *summary, *doubt; /* the latter may be NULL */
	struct incident_notes effects, prevention;
};

/* Are the ids equal, and the arguments that this template uses? NULL: all arguments. */
bool claims_agree(const struct claim *one, const struct claim *other, const char *template);
/* Equal for claims that agree in this template. */
uint64_t claim_hash(const struct claim *claim, const char *template);
/* For a template that refers to no incident. */
const char *claim_text(const struct log_timeline *timeline, const struct claim *claim, const char *template);
struct incident_text incident_text(const struct incident *incident);
void notes_add(struct incident_notes *notes, const char *text);

#endif
