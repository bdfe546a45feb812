/* Signal handlers of the scenario's programs, their crashes and their exits. */
#ifndef SIM_MACHINE_PRELOAD_PRELOAD_SIGNALS_H
#define SIM_MACHINE_PRELOAD_PRELOAD_SIGNALS_H

/* Called at program start. */
void watch_process(void);
/* A stack overflow can only be handled on another stack. */
void add_signal_stack(void);
void remove_signal_stack(void);
/* Did the handler that last ran in this thread lack SA_RESTART? */
bool last_handler_interrupts(void);

#endif
