/* Recognizes files that users pass by accident instead of a CIB. */
#ifndef SIM_CIB_WRONG_FORMAT_H
#define SIM_CIB_WRONG_FORMAT_H

#include "sim/base/mistake.h"

/* Reports what the text appears to be, and the command that saves the CIB. */
_Noreturn void cib_reject_wrong_format(struct reading *reading, const char *text, size_t size);

#endif
