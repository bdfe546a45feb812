/* Replaces sim/machine and sim/programs in `make MACHINE=0`: all that the other modules use of them. */
#include <stdio.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/machine/node/shared_directories.h"
#include "sim/machine/node/users.h"
#include "sim/machine/tsc_matching.h"
#include "sim/machine/turns.h"
#include "sim/programs/corosync/daemon_process.h"
#include "sim/programs/instrumented/debug_request.h"
#include "sim/programs/instrumented/symbolizer.h"
#include "sim/programs/live_run.h"
#include "sim/programs/session_backend.h"

const char *live_programs_left_out(void)
{
	return "this votesim was built with MACHINE=0, so it has no virtual nodes: build it again without that";
}

static void *open_nothing(const struct scenario *, const struct run_options *, struct inputs *, struct outside *,
			  char *why, size_t why_size)
{
	(void)fail_with(why, why_size, "%s", live_programs_left_out());
	return NULL;
}

const struct run_programs live_programs = {.open = open_nothing};

void live_programs_deliver_log(const char *)
{
}

bool live_programs_finish(void)
{
	return true;
}

bool debug_request_read(void)
{
	return true;
}

void debug_request_suspend(bool)
{
}

void debug_request_report(void)
{
}

char *symbolizer_source_at(const char *, uint64_t)
{
	return NULL;
}

char *symbolizer_full_source(const char *)
{
	return NULL;
}

bool session_backend_open(struct session_backend *, const struct scenario *, const struct live_settings *,
			  const char *, char *why, size_t why_size)
{
	return fail_with(why, why_size, "%s", live_programs_left_out());
}

const char *turns_unavailable(void)
{
	return live_programs_left_out();
}

const char *shared_directories_add(const char *)
{
	return live_programs_left_out();
}

const char *shared_directories_given(uint32_t)
{
	return NULL;
}

/* ---- for runs that are about to start: open_nothing() then refuses them ---- */

bool live_will_intercept(const struct scenario *, const struct live_settings *)
{
	return false;
}

char *live_keep_path(const struct live_keep *keep, const struct scenario *, uint32_t)
{
	return text_copy(keep->directory);
}

bool node_user_exists(const char *)
{
	return true;
}

char *node_user_suggestion(const char *)
{
	return NULL;
}

void daemon_build_find(struct daemon_build *build, const struct daemons_plan *plan)
{
	build->plan = plan;
}

bool daemon_build_has_client_libraries(const struct daemon_build *)
{
	return false;
}

bool daemon_build_open_library(const struct daemon_build *, const char *, struct elf_file *)
{
	return false;
}

bool daemon_build_has_extra_info(const struct daemon_build *)
{
	return false;
}

void tsc_stop_matching(void)
{
}
