/* Changes to a CIB that people want to try: what would become of it then? */
#ifndef SIM_CIB_WHAT_IF_H
#define SIM_CIB_WHAT_IF_H

#include "sim/cib/cib.h"

#define CIB_MENDS                                                                                            \
	"fencing, interleave, resume, \"property NAME=VALUE\", \"clear RESOURCE\", \"delay NODE=SECONDS\", " \
	"\"monitor RESOURCE=SECONDS\", \"one-way ORDER\", \"without RESOURCE\""
#define CIB_RESUME "resume" /* cib_end_moments(), which comes after cib_rewrite() */

/*
 * Between cib_read() and cib_rewrite(). In words:
 *   fencing                 a device that ends any node, and with two nodes a delay for the first
 *   property NAME=VALUE     an option of the cluster
 *   clear RESOURCE          constraints that a "move" or a "ban" has left
 *   delay NODE=SECONDS      who fences this node waits so long
 *   interleave              copies of clones wait for those on their own node alone
 *   monitor RESOURCE=SECONDS  how often it is looked after
 *   without RESOURCE        it is taken out, with all that names it
 *   one-way ORDER           the constraint of that id does not hold the other way round
 * A mistake when there is nothing of the kind.
 */
void cib_mend(struct reading *reading, struct cib *cib, const char *mend);
/* The device of "fencing": agents of this type are the stand-in's. first: NULL: no node gets a delay. */
void cib_add_fencing(struct reading *reading, struct cib_element *root, const char *first);

#define CIB_OWN_FENCER "fence_votesim"

#endif
