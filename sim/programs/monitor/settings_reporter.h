/* Part of the monitor (daemon_client.c): reports the daemon's settings in force, and then each change of them. */
#ifndef SIM_PROGRAMS_MONITOR_SETTINGS_REPORTER_H
#define SIM_PROGRAMS_MONITOR_SETTINGS_REPORTER_H

/* Starts a thread, because cmap calls block during a sync. */
void settings_reporter_start(void);

#endif
