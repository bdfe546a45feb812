/* What-if changes to a CIB: the arguments of `votesim services --try`. */
#ifndef SIM_CIB_WHAT_IF_H
#define SIM_CIB_WHAT_IF_H

#include "sim/cib/cib.h"

#define CIB_CHANGES_USAGE                                                                                  \
	"fencing, interleave, resume, wait_for_all, \"property NAME=VALUE\", \"clear RESOURCE\", \"delay " \
	"NODE=SECONDS\", "                                                                                 \
	"\"monitor RESOURCE=SECONDS\", \"one-way ORDER\", \"unstandby NODE\", \"without RESOURCE\""
#define CIB_WAIT_FOR_ALL "wait_for_all" /* a change to corosync.conf, which is the caller's to make */
#define CIB_RESUME "resume"             /* handled by cib_clear_temporary_state(), after cib_rewrite() */

/*
 * Applies one change. Call it between cib_read() and cib_rewrite(). An unknown change or id is an input error.
 *   fencing                   add a device that fences any node; with two nodes, delay fencing of the first
 *   property NAME=VALUE       set a cluster property
 *   clear RESOURCE            remove the constraints left by a "move" or "ban"
 *   delay NODE=SECONDS        delay fencing of this node
 *   interleave                set interleave=true on every clone
 *   monitor RESOURCE=SECONDS  add a recurring monitor
 *   without RESOURCE          remove the resource and all references to it
 *   one-way ORDER             set symmetrical=false on an ordering constraint
 *   unstandby NODE            end the node's permanent standby
 */
void cib_apply_change(struct reading *reading, struct cib *cib, const char *change);
/* Enables fencing and adds a stub device. Fencing of the node `first` is delayed, unless it is NULL. */
void cib_add_fencing(struct reading *reading, struct cib_element *root, const char *first);

#define CIB_STUB_FENCE_AGENT "fence_votesim"

#endif
