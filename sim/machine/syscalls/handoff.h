/*
 * A thread that blocks passes the turn directly to the next one, if the scheduler would do nothing else. That halves the
 * context switches. The order of turns is the same either way, so the scheduler may end handoffs at any moment.
 */
#ifndef SIM_MACHINE_SYSCALLS_HANDOFF_H
#define SIM_MACHINE_SYSCALLS_HANDOFF_H

/* After each system call. After any but a wait, votesim must look for output before the clock moves. */
void handoff_note_call(void);
/* Blocks the calling thread, and gives the turn to the next, which may be itself. False: the scheduler must do that. */
bool handoff_turn(void);

#endif
