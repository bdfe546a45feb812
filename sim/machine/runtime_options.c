#include "sim/machine/runtime_options.h"

#include <stdlib.h>
#include <unistd.h>

#include "sim/base/text.h"
#include "sim/machine/node_namespaces.h"
#include "sim/machine/preload/shared_page.h"
#include "sim/machine/syscalls/counter_files.h"

/* votesim reads the reports in this form. LeakSanitizer stops the process with ptrace(), which would hang. */
#define REQUIRED "print_summary=1:color=never:log_exe_name=1:detect_leaks=0:stack_trace_format=\"#%n %o %m\""

/* Later options win: the user's override the defaults, but not what is required. */
static void set_options(const char *variable, const char *defaults, const char *required, const char *log_prefix)
{
	const char *own = getenv(variable) ? getenv(variable) : "";
	/* votesim symbolizes reports outside the run. Only suppressions need the names of functions earlier. */
	char *value = text_format("symbolize=%d:%s:%s:%s:%s:log_path=%s%s", strstr(own, "suppressions=") != NULL,
				  defaults, own, required, REQUIRED, log_prefix, variable);

	setenv(variable, value, 1);
	free(value);
}

static bool collects_counters(void)
{
	char *path = text_format("%s/" COUNTER_DIRECTORY, nodes_run_directory());
	bool exists = access(path, F_OK) == 0;

	free(path);
	return exists;
}

/*
 * Without GOMAXPROCS, many Go daemons look for the host's CPU quota in /proc/self/mountinfo. The ids there vary
 * between runs, and parsing them changes the order of the daemon's maps.
 */
static void set_go_cpu_count(void)
{
	char *count = text_format("%u", NODE_CPU_COUNT);

	setenv("GOMAXPROCS", count, 0);
	free(count);
}

/* The runtimes' own files would land in the build tree, and gcov would add an old file to the counters. */
static void divert_counters(uint32_t node, bool overrides_user, bool is_intercepted)
{
	/* Any user can write to the second sink, and it is removed after the run. */
	char *sink = is_intercepted
			     ? text_format(GCOV_SINK "/.discarded-%u", node)
			     : text_format("%s/" SANITIZER_DIRECTORY "/.discarded-%u", nodes_run_directory(), node);
	char *profile = text_format("%s/default.profraw", sink);

	setenv("GCOV_PREFIX", sink, overrides_user);
	setenv("LLVM_PROFILE_FILE", profile, overrides_user);
	free(profile);
	free(sink);
}

void runtime_options_set(uint32_t node, enum process_origin origin, bool is_intercepted)
{
	const bool is_corosync = origin != ORIGIN_PROGRAM;
	char *log_prefix = text_format("%s/" SANITIZER_DIRECTORY "/%u-%d-", nodes_run_directory(), node, origin);

	/* corosync's own handler of SIGSEGV would hide the stack. */
	set_options("ASAN_OPTIONS", is_corosync ? "allow_user_segv_handler=0" : "", "verify_asan_link_order=0",
		    log_prefix);
	set_options("UBSAN_OPTIONS", "print_stacktrace=1", "report_error_type=1", log_prefix);
	set_options("TSAN_OPTIONS", "", "", log_prefix);
	free(log_prefix);
	divert_counters(node, is_corosync || collects_counters(), is_intercepted);
	if (is_intercepted && !is_corosync)
		set_go_cpu_count();
}
