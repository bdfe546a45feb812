/* Removes possible passwords from a CIB. */
#ifndef SIM_CIB_REDACT_H
#define SIM_CIB_REDACT_H

#include "sim/cib/element.h"

/* Blanks descriptions, alert recipients, and all parameters except those that Pacemaker and the stub agent read. */
void cib_redact(struct cib_element *root);

#endif
