/* A directory of --coverage has only the results of the last command. */
#ifndef SIM_COMMAND_BACKEND_STALE_COVERAGE_H
#define SIM_COMMAND_BACKEND_STALE_COVERAGE_H

/* When the command has opened all its files there: removes those that only an earlier one has written. */
void stale_coverage_remove(const char *directory);

#endif
