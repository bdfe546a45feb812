/* An option may name only a directory. Other tools use the same names as the results in it, such as index.html. */
#ifndef SIM_COMMAND_OWN_RESULTS_H
#define SIM_COMMAND_OWN_RESULTS_H

/* Has the file the name of such a result, and a content that no version of votesim writes? */
bool is_foreign_result(const char *path);

#endif
