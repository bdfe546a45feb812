#include "sim/programs/instrumented/debug_request.h"

#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/mman.h>

#include "sim/base/amount.h"
#include "sim/base/ensure.h"
#include "sim/base/printable.h"
#include "sim/base/process_signals.h"
#include "sim/base/text.h"

struct debug_outcome {
	atomic_bool is_reached;
	atomic_int open_debuggers; /* only of DEBUG_OPENED */
	char reason[512];
};

static struct debug_request requested;
static bool is_request_suspended;
static struct debug_outcome *outcomes; /* by enum debug_progress; shared with the processes of all runs */

static void print_about_variable(const char *variable, const char *value, const char *message)
{
	(void)fprintf(stderr, "votesim: %s=", variable);
	put_printable(stderr, value);
	put_printable(stderr, message);
	(void)fputc('\n', stderr);
}

static bool read_debug_time(const char *text, bool has_name)
{
	const char *unit, *error = NULL;

	if (amount_duration(text, &requested.time_ns, &unit) != AMOUNT_OK)
		error = ": expected a virtual time with a unit, such as 8.5s or 1500ms";
	else if (!has_name)
		error = ": name the program too, as in " DEBUGGED_PROGRAM_VARIABLE "=app@1";
	if (error)
		print_about_variable(DEBUG_TIME_VARIABLE, text, error);
	return !error;
}

/* The terminal signals gdb and all of votesim's processes. As with system(3), only gdb reacts. */
static bool leave_to_debugger(int, siginfo_t *, void *)
{
	return atomic_load(&outcomes[DEBUG_OPENED].open_debuggers) > 0;
}

void debug_request_count_debugger(int change)
{
	atomic_fetch_add(&outcomes[DEBUG_OPENED].open_debuggers, change);
}

bool debug_request_read(void)
{
	const char *name = getenv(DEBUGGED_PROGRAM_VARIABLE), *time = getenv(DEBUG_TIME_VARIABLE);

	requested.time_ns = UINT64_MAX;
	if (time && *time && !read_debug_time(time, name && *name))
		return false;
	if (!name || !*name)
		return true;
	requested.name = text_copy(name);
	outcomes = mmap(NULL, (DEBUG_OPENED + 1) * sizeof *outcomes, PROT_READ | PROT_WRITE,
			MAP_SHARED | MAP_ANONYMOUS, -1, 0);
	ALWAYS_GETS(outcomes != MAP_FAILED);
	debug_request_note(DEBUG_NO_RUN, "this command has started no program");
	signals_claim(SIGNALS_DEBUGGER, leave_to_debugger, (const int[]){SIGINT, SIGQUIT, 0});
	unsetenv(DEBUGGED_PROGRAM_VARIABLE);
	unsetenv(DEBUG_TIME_VARIABLE);
	return true;
}

void debug_request_suspend(bool is_suspended)
{
	is_request_suspended = is_suspended;
}

const struct debug_request *debug_request_get(void)
{
	return requested.name && !is_request_suspended ? &requested : NULL;
}

void debug_request_note(enum debug_progress progress, const char *reason)
{
	if (!atomic_exchange(&outcomes[progress].is_reached, true))
		(void)snprintf(outcomes[progress].reason, sizeof outcomes->reason, " has opened no debugger: %s",
			       reason);
}

void debug_request_report(void)
{
	uint32_t progress = DEBUG_OPENED;

	while (outcomes && !atomic_load(&outcomes[progress].is_reached))
		progress--;
	if (progress != DEBUG_OPENED)
		print_about_variable(DEBUGGED_PROGRAM_VARIABLE, requested.name, outcomes[progress].reason);
}
