/* How the preload engine fires a timerfd, which is an eventfd or a named pipe inside the program. */
#ifndef SIM_MACHINE_TIMER_DESCRIPTORS_H
#define SIM_MACHINE_TIMER_DESCRIPTORS_H

#include <stdbool.h>
#include <stdint.h>
#include <sys/types.h>

/* Is pidfd_getfd() allowed? Containers forbid it; timers are then named pipes. */
bool timer_can_write_eventfds(void);

/* Both return false if the timer no longer exists. */
bool timer_write_eventfd(pid_t pid, int remote_fd);
bool timer_write_fifo(uint32_t timer);

#endif
