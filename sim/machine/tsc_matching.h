/*
 * Programs run with RDTSC trapped (syscalls/tsc.h). If the scheduler does not, the kernel rewrites a control register at
 * each switch between the two, which costs microseconds in a virtual machine. So while turns follow each other, the
 * scheduler traps the instruction too. Its own first read of the clock undoes that.
 */
#ifndef SIM_MACHINE_TSC_MATCHING_H
#define SIM_MACHINE_TSC_MATCHING_H

/* Call before each turn. */
void tsc_match_programs(void);
/* Call before creating a process: it would inherit the trap, and crash in the dynamic linker. */
void tsc_stop_matching(void);

#endif
