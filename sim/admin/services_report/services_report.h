/* The report of `votesim explore --cib`, in each of its formats. Strings and lists live in the analysis's arena. */
#ifndef SIM_ADMIN_SERVICES_REPORT_SERVICES_REPORT_H
#define SIM_ADMIN_SERVICES_REPORT_SERVICES_REPORT_H

#include "sim/admin/document/document.h"
#include "sim/admin/outage/outage_text.h"

/* ---- documents; the caller frees them with doc_free() ---- */

struct doc_node *services_document(struct outage_analysis *analysis);
/* For a terminal: the summary and the recommendations. `without` is as below, or NULL. */
struct doc_node *services_brief(struct outage_analysis *current, struct outage_analysis *without);
/* For a CIB with temporary states: a summary with them, then the full report without them. */
struct doc_node *services_document_resumed(struct outage_analysis *current, struct outage_analysis *without);
/* For --try: before and after. `changes` lists the arguments of --try. */
struct doc_node *services_comparison(struct outage_analysis *now, struct outage_analysis *changed,
				     const char *changes);

void services_add_impact(struct outage_analysis *analysis, struct doc_node *doc, const char *heading);
/* For each group that moves back to a returning node: the settings behind that. */
void services_add_failback_causes(struct outage_analysis *analysis, struct doc_node *section);
/* The text of one cell. */
const char *impact_text(struct outage_analysis *analysis, uint32_t row, uint32_t group);

/* ---- other formats; `changed` is NULL unless a second search was run ---- */

void services_json(struct outage_analysis *now, struct outage_analysis *changed, const char *changes, FILE *file);
void services_html(struct outage_analysis *now, struct outage_analysis *changed, const char *changes, FILE *file);

/* ---- what the formats share ---- */

struct summary_line {
	bool bad;
	const char *text;
};
struct summary_line *services_summary(struct outage_analysis *analysis, uint32_t *count);
/* A finding in one sentence: "RESOURCES CAN RUN TWICE: when ..." */
const char *services_headline(struct outage_analysis *analysis, const struct outage_finding *finding);

struct timeline_entry {
	uint64_t ns;
	const char *text;
};
/* The events around a finding, sorted by time. */
struct timeline_entry *services_timeline(struct outage_analysis *analysis, const struct outage_finding *finding,
					 uint32_t *count);

/* The command that previews the advice with --try, or NULL. */
const char *services_try_command(struct outage_analysis *analysis, const struct outage_advice *advice);
/* The command that runs the finding's saved scenario, or NULL. */
const char *services_test_command(struct outage_analysis *analysis, const struct outage_finding *finding);

/* ---- --save ---- */

/* Without ".yaml". NULL if nothing can fix the finding, since its test would always fail. */
const char *services_scenario_name(struct outage_analysis *analysis, const struct outage_finding *finding);
/* A scenario that fails until the finding is fixed. */
void services_write_finding(struct outage_analysis *analysis, const struct outage_finding *finding, FILE *file);
/* Passing scenarios for the failures that the cluster survived. */
void services_write_survived(struct outage_analysis *analysis, FILE *file);
uint32_t services_count_survived(const struct outage_analysis *analysis);

#endif
