/* Errors on the command line. */
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

#include "sim/base/ensure.h"
#include "sim/base/printable.h"
#include "sim/command/commands.h"
#include "sim/scenario/seed.h"
#include "sim/stage/run.h"

const char *current_command;

int usage_error(const char *format, ...)
{
	va_list arguments;
	char *text;

	va_start(arguments, format);
	if (vasprintf(&text, format, arguments) < 0)
		memory_out();
	va_end(arguments);
	fputs("votesim: ", stderr);
	put_printable(stderr, text);
	free(text);
	fprintf(stderr, "\nTry 'votesim%s%s --help'.\n", current_command ? " " : "",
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
