/*
 * Measures the programs that have `client_rules`, and reports to the checker (sim/judge/programs/client_rules.c) what it cannot
 * see in their calls. The reports are log lines, so recordings have them. The functions do nothing with a NULL monitor.
 */
#ifndef SIM_PROGRAMS_CLIENT_MONITOR_H
#define SIM_PROGRAMS_CLIENT_MONITOR_H

#include "sim/programs/backend.h"

struct client_monitor;

/* Sets backend.clients, unless no program has `client_rules`. False: `why` has the error. */
bool client_monitor_open(struct backend *backend, char *why, size_t why_size);
void client_monitor_close(struct client_monitor *monitor);
void client_monitor_observe(struct client_monitor *monitor, const struct observation *observation);
/* Kills a program that loops without a pause: simulating that to the end would take minutes. True: it has. */
bool client_monitor_collect(struct client_monitor *monitor);
/* The same for a process that has computed until it was preempted. False: its program has no `client_rules`. */
bool client_monitor_kill_runaway(struct client_monitor *monitor, pid_t pid);
/* Threads may move the clock up to this time before the monitor has to collect again. */
uint64_t client_monitor_limit_ns(const struct client_monitor *monitor);
/* Before the programs that have outlived SIGTERM are killed. */
void client_monitor_report_survivors(struct client_monitor *monitor);

#endif
