/* A certificate, a licence or a token that is valid on the host may not be so on the nodes' date. */
#ifndef SIM_REPORT_WORDS_DATE_HINT_H
#define SIM_REPORT_WORDS_DATE_HINT_H

#include "sim/scenario/scenario.h"

#define DATE_HINT_SIZE 128

/* Does a program's line suggest that the date is the cause of a failure? */
bool mentions_validity(const char *line);
/* Names the nodes' date, and the key that sets it. Returns `text`. */
const char *date_hint(const struct scenario *scenario, char text[DATE_HINT_SIZE]);

#endif
