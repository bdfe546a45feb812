/* The events of a failure about the word of a request: its request, the faults, and each reading of the states. */
#ifndef SIM_REPORT_WORDS_WORD_HISTORY_H
#define SIM_REPORT_WORDS_WORD_HISTORY_H

#include "sim/stage/run.h"

/* Is it about what became of a request's word, rather than about the command itself? */
bool verdict_follows_word(const struct run_result *result, const struct verdict *verdict);
/* One line for each event before `end`. The caller frees the text. */
char *word_history(const struct run_result *result, const struct verdict *verdict, const struct account_event *end);

#endif
