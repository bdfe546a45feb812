/* Descriptions of failures and findings, and the advice for them. All strings live in the analysis's arena. */
#ifndef SIM_ADMIN_OUTAGE_OUTAGE_TEXT_H
#define SIM_ADMIN_OUTAGE_OUTAGE_TEXT_H

#include "sim/admin/outage/outage_analysis.h"

#define SERVICES_NAMED 4u /* a longer list is shortened */

/* Appends to a list: "a", "a and b", "a, b and c". `word` is "and" or "or". */
const char *append_item(struct outage_analysis *analysis, const char *text, const char *item, bool last,
			const char *word);
/* Rounds up from 0.45 s, so that x.5 s rounds the same in Pacemaker versions that differ by a few milliseconds. */
uint64_t whole_seconds(uint64_t ns);
/* "9 s", "7 to 12 s" */
const char *describe_seconds(struct outage_analysis *analysis, uint64_t min_ns, uint64_t max_ns);
/* "alfa", "alfa and bravo"; `word` is "and" or "or" */
const char *describe_nodes(struct outage_analysis *analysis, uint32_t nodes, const char *word);
/* "alfa | bravo charlie" */
const char *describe_split(struct outage_analysis *analysis, uint32_t partition);
/* "a, b and c"; a long list is shortened. */
const char *join_names(struct outage_analysis *analysis, const char *const *names, uint32_t count);
/* "fs", "disk (promoted role)": a promotable service counts as up only where it is promoted. */
const char *describe_service(struct outage_analysis *analysis, uint32_t service);
/* "fs, db and ip" */
const char *describe_services(struct outage_analysis *analysis, const struct outage_group *group);
/* A group as the subject of a sentence. */
const char *describe_group_name(struct outage_analysis *analysis, const struct outage_group *group);
/* The services that never ran; a long list is shortened. */
const char *describe_idle(struct outage_analysis *analysis);

/* A row of the impact table: its stable id, and its label. */
const char *impact_row_id(struct outage_analysis *analysis, const struct outage_failure *failure);
const char *describe_failure(struct outage_analysis *analysis, const struct outage_failure *failure);
/* "down 9 s, then on bravo" */
const char *describe_impact(struct outage_analysis *analysis, const struct impact_cell *cell);
bool impact_is_bad(const struct impact_cell *cell);
/* Whether the group stays on a node on which a clone has failed or lost connectivity. */
bool impact_does_not_move(const struct impact_cell *cell);

/* "alfa crashes" */
const char *describe_outage_event(struct outage_analysis *analysis, const struct outage_event *event);
/* The events that led to a finding: "the network between the two nodes fails" */
const char *describe_cause(struct outage_analysis *analysis, const struct outage_finding *finding);
/* "fs and ip run on alfa and bravo at the same time, for 121 s" */
const char *describe_problem(struct outage_analysis *analysis, const struct outage_finding *finding);
/* A sentence, after a space, if random fencing delays decide whether the finding occurs; else "". */
const char *describe_chance(const struct outage_analysis *analysis, const struct outage_finding *finding);
const char *outage_problem_id(enum outage_problem problem);

/* corosync's complaint about corosync.conf, or NULL. */
const char *describe_conf_warning(struct outage_analysis *analysis);
/* crm_verify's warnings and errors, one per line; "" if there are none. */
const char *describe_crm_verify(struct outage_analysis *analysis);

/* Sentences on what is real in the simulation and what is not. */
#define LIMITATION_COUNT 4u
const char *describe_limitation(struct outage_analysis *analysis, uint32_t number);

/* ---- advice ---- */

#define ADVICE_MAX 4u
#define ADVICE_CHANGES_MAX (2 * ADVICE_MAX)
/* The cause of a finding, and perhaps a change that cures it. */
struct outage_advice {
	const char *text;                            /* the cause */
	const char *query;                           /* a command that only reads, or NULL */
	const char *setting;                         /* sentences that name the change; NULL: there is none */
	const char *changes[ADVICE_CHANGES_MAX + 1]; /* the same as arguments of --try; NULL-terminated */
};
/* Fills `list` with the changes to try, the most likely first, and then one entry without a change. Returns their number. */
uint32_t advice_candidates(struct outage_analysis *analysis, const struct outage_finding *finding,
			   struct outage_advice *list);
/* All changes of the list at once. */
struct outage_advice advice_combine(struct outage_analysis *analysis, const struct outage_advice *list,
				    uint32_t count);
/* It has a change only if a trial has shown that this helps. */
struct outage_advice advice_selected(struct outage_analysis *analysis, const struct outage_finding *finding);
/* The effect of the selected change, or NULL. */
const char *describe_trial(struct outage_analysis *analysis, const struct outage_finding *finding);
/* A sentence on why no change is recommended although there are candidates, or NULL. */
const char *describe_lack_of_advice(struct outage_analysis *analysis, const struct outage_finding *finding);
bool analysis_recommends(const struct outage_analysis *analysis);

bool has_random_fencing_delay(const struct outcome *outcome);
/* A note that a random fencing delay decides which node survives a split; NULL if there is no such delay. */
const char *describe_random_delay(struct outage_analysis *analysis);
/* A note on the fixed delay that favors the node which survived the splits, or on the lack of one; or NULL. */
const char *describe_fixed_delay(struct outage_analysis *analysis);
/* Why no device can fence one of these nodes, or NULL. */
const char *why_unfenced(const struct outcome *outcome, uint32_t nodes);
/* The nodes that only their own BMC can fence, which may lose power together with them. */
uint32_t nodes_with_only_a_bmc(const struct outcome *outcome);
/* Sentences on why the nodes that remain after the finding's event have no quorum. */
const char *describe_missing_quorum(struct outage_analysis *analysis, const struct outage_finding *finding);
/* The same for nodes that sbd has reset. */
const char *describe_watchdog_reset(struct outage_analysis *analysis, const struct outage_finding *finding);
/* Appends to a comma-separated list, which may be "". */
const char *append_name(struct outage_analysis *analysis, const char *names, const char *name);
/* Appends a sentence if expected_votes exceeds the votes of the nodes. */
const char *append_surplus_votes(struct outage_analysis *analysis, const char *text);

#endif
