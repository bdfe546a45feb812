/* Files that people have and that are no CIB. */
#ifndef SIM_CIB_WRONG_FORMAT_H
#define SIM_CIB_WRONG_FORMAT_H

#include "sim/base/mistake.h"

/* Tell what the text is, and the command that gives the CIB. */
_Noreturn void foreign_refuse(struct reading *reading, const char *text, size_t size);

#endif
