/* The parts of cib_rewrite(), in their order. */
#ifndef SIM_CIB_REWRITE_H
#define SIM_CIB_REWRITE_H

#include "sim/cib/cib.h"

/* Settings that change every answer, while the file is as the user has it. */
void cib_tell_settings(struct reading *reading, struct cib *cib);
/* Fencing: nodes that no device ends, devices that say of nobody whose they are. */
void cib_tell_fencing(struct reading *reading, struct cib *cib);

/* Remote nodes and guest nodes, and what names them; what runs there is down, as if they were. */
void cib_drop_remotes(struct reading *reading, struct cib *cib);
/* The ids that corosync gives; a mistake when the files have other nodes. */
void cib_name_nodes(struct reading *reading, struct cib *cib, struct cib_node *nodes, uint32_t count);
/* Bundles as clones, units and init scripts as OCF agents. */
void cib_change_resources(struct reading *reading, struct cib *cib);
/* Tickets that are granted stay so; what waits for another stays down. */
void cib_keep_tickets(struct reading *reading, struct cib *cib);
/* What was promoted on one of these nodes is promoted there first: its stand-in is told. */
void cib_keep_primaries(struct reading *reading, const struct cib *cib, const struct cib_node *nodes, uint32_t count);
/* Dates: the cluster's clock shows another time. Alerts: they are programs of the user's. */
void cib_drop_dates(struct reading *reading, struct cib *cib);
/* Is the date_expression true on the day of the file? */
bool cib_date_is_due(struct reading *reading, const struct cib *cib, const struct cib_element *date);
void cib_drop_alerts(struct reading *reading, struct cib *cib);

/* Remove an element, whatever refers to it, and containers that are empty then. */
void cib_remove_all(struct cib *cib, struct cib_element *element);

#endif
