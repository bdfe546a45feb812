/* Runs the compilers' tools on the host: gcov, llvm-cov, addr2line. */
#ifndef SIM_COUNTERS_HOST_TOOL_H
#define SIM_COUNTERS_HOST_TOOL_H

#include <limits.h>
#include <stddef.h>
#include <stdint.h>

/* The program in the environment variable if that is set, else NAME-MAJOR, else NAME. False: it is not installed. */
bool host_tool_find(const char *variable, const char *name, uint32_t major, char path[PATH_MAX]);
/* The major version that --version prints; 0: none. */
uint32_t host_tool_major(const char *path);
/* Returns its standard output, which the caller frees. NULL: it failed, and `why` has the first line of its errors. */
char *host_tool_run(const char *const *arguments, char *why, size_t why_size);

#endif
