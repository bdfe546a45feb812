/*
 * The only owner of the process's signal handlers, signal masks, signal stacks and timers. It installs one handler,
 * which offers a signal to each client that has claimed it, and then to whatever was installed before.
 */
#ifndef SIM_BASE_PROCESS_SIGNALS_H
#define SIM_BASE_PROCESS_SIGNALS_H

#include <signal.h>
#include <stddef.h>
#include <time.h>

enum signals_client {                   /* in the order in which a signal is offered */
		      SIGNALS_TSC,      /* a trapped read of the time stamp counter */
		      SIGNALS_GUARD,    /* a crash or an endless loop of a real core */
		      SIGNALS_DEBUGGER, /* the terminal's, while gdb is open */
		      SIGNALS_PROGRAMS, /* the process that runs real programs */
		      SIGNALS_RECORDER, /* record --live */
		      SIGNALS_INTERRUPT,
		      SIGNALS_CLIENT_COUNT
};

/* Runs with signals held. False: the signal is not for this client. */
typedef bool signals_handler(int number, siginfo_t *info, void *context);

/* Adds the signals of a list that ends with 0 to those of the client. A client has one handler. */
void signals_claim(enum signals_client client, signals_handler *handler, const int *numbers);
void signals_release(enum signals_client client);
/* Reinstalls the handler if other code in the process, such as cmocka, has replaced that of SIGSEGV. */
void signals_reclaim(void);
/* Was it ignored before it was claimed, as under nohup? */
bool signals_was_ignored(int number);
/* Ends the process by this signal, so that its parent sees the cause. Async-signal-safe. */
void signals_end_by(int number);

/* For main(): undoes what the parent may have left behind and votesim cannot work with. */
void signals_prepare_process(void);
/* Between fork() and exec(). */
void signals_prepare_exec(void);
/* For the first process of a node. It shares votesim's memory, so it must run no handler. */
void signals_prepare_init(void);

/* ---- of the calling thread; errno is kept ---- */

/* Holds all signals except those of faults, which would kill the process. `before` may be NULL. */
void signals_hold(sigset_t *before);
void signals_restore(const sigset_t *before);
/* Holds none. */
void signals_accept_all(void);
void signals_accept_pipe(void);
/* Holds SIGCHLD for signals_poll_child(), which returns whether one has arrived since its last call. */
void signals_hold_child(void);
bool signals_poll_child(void);
/* Lets handlers run on this stack. False: the thread has one already. */
bool signals_use_stack(void *stack, size_t bytes);
void signals_drop_stack(void);

/* ---- timers ---- */

#define SIGNALS_TICK SIGVTALRM

/* A timer of the calling thread's CPU time. The thread accepts SIGNALS_TICK and faults from now on. */
timer_t signals_ticker_create(void);
/* One tick, after less than a second. Async-signal-safe. */
void signals_ticker_start(timer_t ticker, long delay_ns);
void signals_ticker_delete(timer_t ticker);
bool signals_is_tick(int number, const siginfo_t *info);
/* SIGALRM after this real time. Async-signal-safe. */
void signals_alarm(unsigned seconds);

/* The current mask, without SIGCHLD. */
sigset_t signals_mask_for_tools(void);

#endif
