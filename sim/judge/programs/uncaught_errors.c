#include "sim/judge/programs/uncaught_errors.h"

#include <fnmatch.h>
#include <stdcountof.h>
#include <string.h>

#include "sim/world/program_event.h"

#define EXIT_LAG_NS (1000 * SCENARIO_MS)

/* A traceback begins at the frame that has caught the exception. So one that a program logs begins further down. */
static const struct error_form {
	const char *pattern;
	bool is_traceback; /* the pattern is its first frame */
	uint32_t status;   /* with which a process must exit; 0: it may end just one thread */
} error_forms[] = {
	{"* File *, in <module>", true, 1},
	{"* File *, in _run_module_as_main", true, 1},
	{"* File *, in _bootstrap_inner", true, 0},
	{"thread '*panicked at *", false, 0},
	{"panic: *", false, 2},
	{"fatal error: *", false, 2},
};

static void continue_error(struct uncaught_error *error, const char *line)
{
	const bool is_frame = error_forms[error->form_plus_one - 1].is_traceback && *line == ' ';

	if (!is_frame || strstr(line, " File \""))
		copy_quote(error->quotes[!is_frame], sizeof *error->quotes, line + strspn(line, " "), ", line ");
	error->is_complete = !is_frame;
}

static void read_error_line(struct uncaught_error *error, const struct observation *line)
{
	if (error->form_plus_one && !error->is_complete) {
		continue_error(error, line->text);
		return;
	}
	for (uint32_t i = 0; i < countof(error_forms); i++)
		if (error_forms[i].is_traceback == error->follows_header &&
		    fnmatch(error_forms[i].pattern, line->text, 0) == 0) {
			*error = (struct uncaught_error){line->time_ns, error->exit_ns, error->exit_status,
							 .form_plus_one = (uint16_t)(i + 1)};
			copy_quote(error->quotes[0], sizeof *error->quotes, line->text + strspn(line->text, " "),
				   ", line ");
		}
	error->follows_header = strstr(line->text, "Traceback (most recent call last):") != NULL;
}

const char *uncaught_error_follow(struct uncaught_error *error, const struct observation *seen)
{
	const struct program_event *event = seen->data;
	const struct error_form *form;

	if (seen->time_ns - error->time_ns > EXIT_LAG_NS)
		error->form_plus_one = 0;
	if (event->kind == PROGRAM_PRINTS)
		read_error_line(error, seen);
	if ((event->kind == PROGRAM_LOSES_PROCESS || event->kind == PROGRAM_FIRST_EXITS) && event->status) {
		error->exit_ns = seen->time_ns;
		error->exit_status = event->status;
	}
	if (!error->form_plus_one)
		return NULL;
	form = &error_forms[error->form_plus_one - 1];
	/* Behind a pipe, the exit precedes the lines. */
	if (!(error->is_complete || event->kind == PROGRAM_FIRST_EXITS) ||
	    (form->status && (error->exit_status != form->status || error->exit_ns < error->time_ns)))
		return NULL;
	error->form_plus_one = 0;
	return form->is_traceback ? "an uncaught exception" : "a panic";
}

bool is_go_stack_line(const char *line, bool follows_stack)
{
	static const char *const frames[] = {"", "*(*)", "created by *", "*/*:[0-9]*"};

	for (size_t i = 0; follows_stack && i < countof(frames); i++)
		if (fnmatch(frames[i], line, 0) == 0)
			return true;
	return *line == 'g' && fnmatch("goroutine [0-9]*]:", line, 0) == 0;
}
