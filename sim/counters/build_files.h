/* Finds the files from which a module was built, also if its tree has moved. The caller frees the paths. */
#ifndef SIM_COUNTERS_BUILD_FILES_H
#define SIM_COUNTERS_BUILD_FILES_H

#include "sim/counters/counter_layout.h"

/*
 * A recorded path may be wrong, because the tree has moved or -ffile-prefix-map has cut its start. This is the longest
 * end of the path that exists below a parent directory of the module. NULL: there is none.
 */
char *build_file_locate(const char *module, const char *path);
/* The object's .gcno file. NULL: see `why`. */
char *build_file_notes(const char *module, const struct gcov_object *object, char *why, size_t why_size);

#endif
