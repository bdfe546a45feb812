/* What a run of a file (live_run.c) and a live session (session_backend.c) must do alike. */
#ifndef SIM_PROGRAMS_LIVE_SETUP_H
#define SIM_PROGRAMS_LIVE_SETUP_H

#include "sim/programs/instrumented/sanitizer_report.h"
#include "sim/programs/live_run.h"

/* Before the first backend is opened, in its process or in the parent. Thread-safe. */
void live_prepare_process(void);
/* The mode that was asked for. The default is still time, or running time for Pacemaker on the preload engine. */
enum time_mode live_time_mode(const struct scenario *scenario, const struct live_settings *settings);
/* Without keep_directory. `marks` must outlive the backend. */
struct backend_plan live_backend_plan(const struct scenario *scenario, const struct run_options *options,
				      const char *namespace_error, struct choice_marks *marks);
/* Adds source positions to a stack or a sanitizer's report. Returns the input's new data for the caller to free, or NULL. */
char *live_rewrite_input(struct incoming *input, struct texts *sanitizer_places);

#endif
