/* Errors on the command line and in input files, and other lines that quote users. */
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

#include "sim/base/ensure.h"
#include "sim/base/printable.h"
#include "sim/command/commands.h"
#include "sim/scenario/seed.h"
#include "sim/stage/run.h"

const char *current_command;

int input_error(const char *format, ...)
{
	va_list arguments;

	va_start(arguments, format);
	print_line_with(put_printable_first, stderr, format, arguments);
	va_end(arguments);
	return EXIT_USAGE;
}

int usage_error(const char *format, ...)
{
	va_list arguments;

	fputs("votesim: ", stderr);
	va_start(arguments, format);
	print_line_with(put_printable, stderr, format, arguments);
	va_end(arguments);
	fprintf(stderr, "Try 'votesim%s%s --help'.\n", current_command ? " " : "",
		current_command ? current_command : "");
	return EXIT_USAGE;
}

int take_seed(const char *text, struct run_options *options)
{
	if (seed_is_list(text))
		return usage_error("--seed takes one seed; to run several, use: votesim run --seeds %s", text);
	if (!seed_from_text(text, &options->seed))
		return usage_error("--seed expects a number or a string, not '%s'", text);
	options->has_seed = true;
	return 0;
}

int status_of_run(const struct run_result *result)
{
	return result->not_executed ? EXIT_USAGE : result->failures ? EXIT_FAILED : EXIT_HELD;
}
