/* The steps of timeline_build() that have files of their own. */
#ifndef SIM_ADMIN_DIAGNOSE_TIMELINE_STEPS_H
#define SIM_ADMIN_DIAGNOSE_TIMELINE_STEPS_H

#include "sim/admin/diagnose/log_timeline.h"

#define CLOCK_TOLERANCE_MS (2 * SECOND_MS)

/* Makes the times of the facts comparable, whatever format each log has. */
void timeline_unify_times(struct log_timeline *timeline);
/* Shifts the events of each node to the clock of one. They must be sorted before, and again afterwards. */
void timeline_align_clocks(struct log_timeline *timeline);
void timeline_infer_timeouts(struct log_timeline *timeline);
void timeline_complete_merged_rings(struct log_record *record); /* before rings_finish() */
void timeline_complete_split_rings(struct log_record *record);  /* after it */
void timeline_drop_transient_changes(struct log_record *record, struct log_source *source); /* after it */
void timeline_identify_hosts(struct log_timeline *timeline);
void timeline_find_states(struct log_timeline *timeline);

/* Returns the node with this id or name, which is added if there is none. */
struct log_node *timeline_add_node(struct log_timeline *timeline, uint32_t nodeid, const char *name);

#endif
