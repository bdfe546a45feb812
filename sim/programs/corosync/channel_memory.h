/* Where libqb's server maps the channels of the next connection. */
#ifndef SIM_PROGRAMS_COROSYNC_CHANNEL_MEMORY_H
#define SIM_PROGRAMS_COROSYNC_CHANNEL_MEMORY_H

/* It clears a channel, a megabyte, as it makes it: that takes a tenth of the time where one page table has all of it. */
void channel_memory_place(void);

#endif
