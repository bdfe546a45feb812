/* What /proc and /sys say of the machine is the story's: how long it runs, that it has nothing else to do, how large it is.
 * Programs go by that: Pacemaker does as many things at once as there are processors, twice. */
#ifndef SIM_MACHINE_NODE_PROC_FILES_H
#define SIM_MACHINE_NODE_PROC_FILES_H

#include <stdbool.h>
#include <stdint.h>

/* Once a run: the files, in a new folder. False: errno. */
bool proc_prepare(const char *folder);
/* In a node's mount namespace: they take the place of the machine's, where that is allowed. */
void proc_place(const char *root);
/* So much of the story is over. */
void proc_set_time(uint64_t now_ns);

#endif
