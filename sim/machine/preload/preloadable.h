/* Does a program take a library that is loaded before it? For votesim and the library itself. */
#ifndef SIM_MACHINE_PRELOAD_PRELOADABLE_H
#define SIM_MACHINE_PRELOAD_PRELOADABLE_H

#include <stdbool.h>

/* Where it does not take one: why, as in "./agent WHY". NULL: it does, or cannot be run at all. */
const char *preload_obstacle(const char *path);
/* The same for a name that is looked up in PATH when it has no slash. */
const char *preload_obstacle_in_path(const char *name);

#endif
