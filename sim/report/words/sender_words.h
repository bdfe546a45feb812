/* The commands of `requests` and `agree` in reports. */
#ifndef SIM_REPORT_WORDS_SENDER_WORDS_H
#define SIM_REPORT_WORDS_SENDER_WORDS_H

#include <stdio.h>

#include "sim/judge/check.h"

/* Prints an OBSERVE_SENDER. False: it is not worth a line. */
bool print_sender_event(const struct scenario *scenario, const struct observation *seen, FILE *to);
/* The faults and repairs that may explain the verdict. The caller frees the text. */
char *faults_before_verdict(const struct scenario *scenario, const struct verdict *verdict);

#endif
