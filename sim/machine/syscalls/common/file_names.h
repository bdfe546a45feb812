/* What the name of a file shows. This code runs in votesim and inside programs, so it uses no libc. */
#ifndef SIM_MACHINE_SYSCALLS_COMMON_FILE_NAMES_H
#define SIM_MACHINE_SYSCALLS_COMMON_FILE_NAMES_H

/* With any slashes that follow it. */
const char *last_component(const char *path);
bool name_contains(const char *name, const char *part);

/* Is this the last component of a file of gcc, clang, coverage.py, Go or JaCoCo? */
bool names_coverage_data(const char *name);

/* For an absolute path on a node's disk. A write to a log or a pid file says nothing about the data under test. */
bool may_name_data(const char *path);

#endif
