/*
 * A scenario that a command has made, to a file or to standard output.
 */
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "sim/command/commands.h"
#include "sim/command/output.h"
#include "sim/base/printable.h"
#include "sim/base/shell_word.h"

int put_made(const char *path, bool force, const char *text)
{
	FILE *file;

	if (!path || strcmp(path, "-") == 0) {
		fputs(text, stdout);
		return EXIT_HELD;
	}
	if (!force && access(path, F_OK) == 0)
		return input_error("votesim: %s already exists: use --force to overwrite it", path);
	file = output_open(path);
	if (!file)
		return cannot_write(path);
	fputs(text, file);
	if (output_close(file, path) != 0 || output_name_last() != 0) {
		fputs(text, stdout); /* a session that was recorded does not come again */
		return EXIT_USAGE;
	}
	fputs("wrote ", stderr);
	put_printable(stderr, path);
	fputs("; next: ", stderr);
	put_votesim(stderr, "run ");
	put_shell_word(stderr, path);
	fputc('\n', stderr);
	return EXIT_HELD;
}
