/* What only the process itself can see of a program: a crash, and with `client_rules` a connection to a missing corosync. */
#ifndef SIM_MACHINE_SYSCALLS_CLIENT_WATCH_H
#define SIM_MACHINE_SYSCALLS_CLIENT_WATCH_H

#include "sim/machine/syscalls/signals.h"

/* At the start of each executable. */
void client_watch_start(void);
/* The process is about to be killed by this signal. */
void client_watch_note_crash(int number);
/* True: the action stood in for the default one, which is restored, and the caller lets the signal kill the process. */
bool client_watch_take_crash(int number, const struct kernel_sigaction *action);
/* Runs the program's own handler of such a signal. If that exits, the program has crashed all the same. */
void client_watch_call_handler(void *handler, int number, siginfo_t *info, void *context);
void client_watch_note_exit(const ucontext_t *context);
/* Changes an action that the program sets into the one for the kernel; and back. */
void client_watch_wrap_action(int number, struct kernel_sigaction *action);
void client_watch_unwrap_action(struct kernel_sigaction *action);
/* After a connect() to that socket of corosync. May yield the turn. */
void client_watch_note_connect(const char *service, long result);
/* Does the caller's program have `client_rules`? */
bool client_watch_has_rules(void);

#endif
