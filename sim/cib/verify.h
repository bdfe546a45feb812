/* Checks a CIB with Pacemaker's crm_verify. */
#ifndef SIM_CIB_VERIFY_H
#define SIM_CIB_VERIFY_H

#include "sim/cib/cib.h"

/* Fills cib->verdict; an input error if Pacemaker would reject the CIB. Redact first: crm_verify may echo values. */
void cib_verify(struct reading *reading, struct cib *cib);

#endif
