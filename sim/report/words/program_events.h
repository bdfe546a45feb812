/* The text of a program's account (sim/stage/program_account.h). */
#ifndef SIM_REPORT_WORDS_PROGRAM_EVENTS_H
#define SIM_REPORT_WORDS_PROGRAM_EVENTS_H

#include <stdio.h>

#include "sim/stage/program_account.h"

/* What follows the program's name, such as "reads 2 callbacks". It is printable, and the caller frees it. */
char *program_event_text(const struct scenario *scenario, const struct observation *event);
/* The same after the name, and shortened for a failure's `events`. */
char *account_event_text(const struct scenario *scenario, const struct account_event *event);
/* "8.580 s" */
void print_event_time(uint64_t time_ns, FILE *to);
/* The whole sentence. */
void print_program_event(const struct scenario *scenario, const struct observation *event, FILE *to);
bool program_event_has_stack(const struct observation *event);
/* The frames of a LOG_STACK, one on each line; the caller frees them. NULL: it is another event. */
char *program_event_stack(const struct observation *event);

#endif
