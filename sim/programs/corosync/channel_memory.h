/* Controls where libqb's server maps the ring buffers of the next connection. */
#ifndef SIM_PROGRAMS_COROSYNC_CHANNEL_MEMORY_H
#define SIM_PROGRAMS_COROSYNC_CHANNEL_MEMORY_H

/* libqb zeroes each new 1 MiB ring buffer, which is ten times faster if the buffer lies within one page table. */
void channel_memory_place(void);

#endif
