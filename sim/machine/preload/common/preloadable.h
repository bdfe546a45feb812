/*
 * Does LD_PRELOAD work for a program? It does not for static, setuid or foreign ones. Linked into both votesim and
 * the library.
 */
#ifndef SIM_MACHINE_PRELOAD_COMMON_PRELOADABLE_H
#define SIM_MACHINE_PRELOAD_COMMON_PRELOADABLE_H

/* Why it does not, as a phrase that follows the program's name. NULL: it works, or the program cannot run at all. */
const char *preload_obstacle(const char *path);
/* The same, but a name without a slash is looked up in PATH. */
const char *preload_obstacle_in_path(const char *name);

#endif
