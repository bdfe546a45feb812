/* Which Pacemaker installation runs on virtual nodes: the host's, or the one in --pacemaker DIR. */
#ifndef SIM_CIB_PACEMAKER_INSTALL_H
#define SIM_CIB_PACEMAKER_INSTALL_H

#include <stddef.h>
#include <stdint.h>

/* Selects a root file system or a tree of unpacked packages, for the whole process. */
bool pacemaker_set_root(const char *directory, char *error, size_t error_size);
/* NULL for the host's installation. */
const char *pacemaker_root(void);

#define PACEMAKER_ARGV_MAX 12u

/* The environment and command line to run one of its tools with its own libraries. All arrays end with NULL. */
#define PACEMAKER_ENV_MAX 2u
void pacemaker_tool_env(const char *env[PACEMAKER_ENV_MAX + 1]);
void pacemaker_tool_argv(const char *const arguments[], const char *argv[PACEMAKER_ARGV_MAX]);
/* Its schema directory. */
const char *pacemaker_schemas(void);

#endif
