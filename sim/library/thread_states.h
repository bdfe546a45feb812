#ifndef SIM_LIBRARY_THREAD_STATES_H
#define SIM_LIBRARY_THREAD_STATES_H

#include <stdbool.h>
#include <sys/types.h>

/* Are all other threads of the process blocked in the kernel, apart from those for which is_known() holds? */
bool other_threads_sleep(bool (*is_known)(pid_t thread));

#endif
