/* What Pacemaker's own crm_verify says to a CIB. */
#ifndef SIM_CIB_VERIFY_H
#define SIM_CIB_VERIFY_H

#include "sim/cib/cib.h"

/* A mistake when Pacemaker would not start with the CIB. Passwords must be hidden by now: it may repeat what it reads. */
void cib_verify(struct reading *reading, struct cib *cib);

#endif
