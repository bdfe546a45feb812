/* Adds what this process does to the report ring, if it belongs to a program of the scenario. All preserve errno. */
#ifndef SIM_MACHINE_PRELOAD_PRELOAD_REPORTS_H
#define SIM_MACHINE_PRELOAD_PRELOAD_REPORTS_H

#include <sys/types.h>

#include "sim/machine/preload/report_ring.h"

void report_process(enum process_action action, uint32_t value);
/* After a write to this descriptor, whatever it is. */
void report_write(int fd);
/* After a message to the program's log socket. */
void report_message(void);
/* Is it connected to the program's log? */
bool is_log_socket(int fd);
/* After a record for the spool of its log files. */
void report_spooled(void);

static inline ssize_t report_if_written(int fd, ssize_t result)
{
	if (result > 0)
		report_write(fd);
	return result;
}

#endif
