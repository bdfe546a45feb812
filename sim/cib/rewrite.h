/* The passes of cib_rewrite(). */
#ifndef SIM_CIB_REWRITE_H
#define SIM_CIB_REWRITE_H

#include "sim/cib/cib.h"

/* Notes the settings that affect every result. Must run before resources and dates are rewritten. */
void cib_note_settings(struct reading *reading, struct cib *cib);
void cib_note_constraints(struct reading *reading, struct cib *cib); /* a part of cib_note_settings() */
/* Notes what the status section had recorded, and keeps the node attributes that constraints depend on. */
void cib_note_status(struct reading *reading, struct cib *cib);
bool cib_was_online(const struct cib_element *node_state);
/* Notes the resources that are banned from all nodes but one, or from all. */
void cib_note_locations(struct reading *reading, struct cib *cib);
/* Notes nodes that no device can fence, and devices that are simulated differently. */
void cib_note_fencing(struct reading *reading, struct cib *cib);

/* Removes remote and guest nodes and all references to them, as if they were down. */
void cib_drop_remotes(struct reading *reading, struct cib *cib);
/* Gives the CIB's nodes corosync's ids. It is an input error if the CIB lacks one of them. */
void cib_assign_node_ids(struct reading *reading, struct cib *cib, struct cib_node *nodes, uint32_t count);
/* Turns bundles into clones, and systemd units and init scripts into OCF agents. */
void cib_convert_resources(struct reading *reading, struct cib *cib);
/* Removes the constraints on granted tickets. Resources that need any other ticket stay stopped. */
void cib_freeze_tickets(struct reading *reading, struct cib *cib);
/* Passes each resource's last promoted node to its stub agent, which then prefers that node. */
void cib_keep_primaries(struct reading *reading, const struct cib *cib, const struct cib_node *nodes, uint32_t count);
/* Makes each date_expression constant, because virtual time is unrelated to the calendar. */
void cib_freeze_dates(struct reading *reading, struct cib *cib);
/* Whether the date_expression is true on the day the file was last written. */
bool cib_date_holds(struct reading *reading, const struct cib *cib, const struct cib_element *date);
/* Alert agents are the user's programs, and are never run. */
void cib_drop_alerts(struct reading *reading, struct cib *cib);

/* Removes an element, everything that refers to it, and any container that becomes empty. */
void cib_remove_with_references(struct cib *cib, struct cib_element *element);

#endif
