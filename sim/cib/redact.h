/* Passwords in a CIB. */
#ifndef SIM_CIB_REDACT_H
#define SIM_CIB_REDACT_H

#include "sim/cib/element.h"

/* Empty the values of all parameters but those that Pacemaker and the stand-ins read, and what describes or addresses. */
void cib_hide(struct cib_element *root);

#endif
