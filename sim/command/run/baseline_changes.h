/* How a probe differs from its baseline: in what it has checked, and in what has failed. */
#ifndef SIM_COMMAND_RUN_BASELINE_CHANGES_H
#define SIM_COMMAND_RUN_BASELINE_CHANGES_H

#include "sim/command/run/baseline_option.h"

/*
 * After all selected runs. Adds the lines of the file to the account, because each of them asks for a check. Returns
 * NULL, or a message if the program has made probe check less than the file records; the caller frees it.
 */
char *baseline_compare(struct baseline_option *option, struct check_account *account);
void baseline_print_changes(const struct baseline_option *option, FILE *to);

#endif
