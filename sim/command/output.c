/*
 * What is written and cannot be is told here, once.
 */
#include "sim/command/output.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/command/commands.h"
#include "sim/command/interrupt.h"
#include "sim/command/overwrite.h"
#include "sim/command/result_origin.h"
#include "sim/base/ensure.h"
#include "sim/base/input_files.h"
#include "sim/base/log_guard.h"
#include "sim/base/memory.h"
#include "sim/base/printable.h"
#include "sim/base/process_signals.h"
#include "sim/base/whole_file.h"

static FILE *unguarded_stdout, *unguarded_stderr, *guarded[2];
static bool has_ended;
static const char *refusal; /* why the last file was refused, until that is printed */

const char *output_path(const char *path)
{
	static const char *const names[] = {"/dev/stdout", "/dev/fd/1", "/proc/self/fd/1"};

	for (size_t i = 0; i < sizeof names / sizeof *names; i++)
		if (strcmp(path, names[i]) == 0)
			return "-";
	return path;
}

/* A pipeline has the status of its reader, so only the reports can show that the command did not end. */
static void clean_up(int signal_number)
{
	if (signal_number == SIGPIPE)
		whole_files_remove_outdated();
	whole_folders_undo();
}

int output_parent(const char *path)
{
	const char *slash = strrchr(path, '/');
	char parent[PATH_MAX];

	if (!slash || slash == path || !slash[1] || slash - path >= PATH_MAX)
		return 0;
	(void)snprintf(parent, sizeof parent, "%.*s", (int)(slash - path), path);
	if (access(parent, F_OK) == 0 || errno != ENOENT)
		return 0;
	interrupt_cleans(clean_up);
	return whole_folder_make(parent);
}

static bool is_refused(const char *path)
{
	refusal = overwrite_refusal(path);
	errno = EEXIST;
	return refusal != NULL;
}

int cannot_write(const char *path)
{
	const char *why = refusal ? refusal : strerror(errno);

	print_escaped_line(stderr, "votesim: cannot write %s%s%s",
			   strcmp(path, "-") == 0 ? "to standard output" : path, refusal ? ": that " : ": ", why);
	refusal = NULL;
	return EXIT_USAGE;
}

/* The directories come first: until `new` exists, new/../a.yaml leads nowhere. */
FILE *output_open(const char *path)
{
	FILE *file = output_parent(path) == 0 && !is_refused(path) ? whole_file_open(path) : NULL;

	if (file && overwrite_is_report(path))
		whole_file_outdate(file);
	if (file && overwrite_is_result(path))
		result_origin_mark(file);
	interrupt_cleans(clean_up);
	return file;
}

int output_replace(const char *path, const char *text, size_t size, const char *attribute)
{
	FILE *file = output_parent(path) == 0 ? whole_file_with(path, text, size, attribute) : NULL;

	if (file && attribute)
		result_origin_mark(file);
	return file && whole_file_close(file) == 0 ? 0 : cannot_write(path);
}

/* What failed before the last flush has left no errno: one more newline, to what is broken already, asks again. */
static int flush_standard(void)
{
	static bool told;

	if (told)
		return EXIT_USAGE;
	if (fflush(stdout) == 0) {
		if (!ferror(stdout))
			return 0;
		errno = EIO;
		clearerr(stdout);
		if (putchar('\n') != EOF)
			(void)fflush(stdout);
	}
	told = true;
	return cannot_write("-");
}

int output_close(FILE *file, const char *path)
{
	if (file == stdout)
		return flush_standard();
	/* The command may have read the file since it was opened. */
	if (is_refused(path) || (overwrite_is_result(path) && result_origin_keep_other(path) != 0))
		whole_file_fail(file, errno);
	return whole_file_close(file) == 0 ? 0 : cannot_write(path);
}

int output_write(FILE *file, const char *path, void (*write)(void *ctx), void *ctx)
{
	if (memory_lasts(write, ctx))
		return output_close(file, path);
	if (file != stdout) {
		whole_file_fail(file, ENOMEM);
		return output_close(file, path);
	}
	errno = ENOMEM;
	return cannot_write(path);
}

int output_folder(const char *path)
{
	interrupt_cleans(clean_up);
	if (whole_folder_make(path) == 0)
		return 0;
	return input_error("votesim: cannot write to directory %s: %s", path, strerror(errno));
}

/* ---- the end ---- */

static void tell_unnamed(const char *path)
{
	(void)cannot_write(path);
}

static int name_files(void)
{
	return whole_files_name(tell_unnamed) ? 0 : EXIT_USAGE;
}

int output_name(void)
{
	whole_files_drop();
	return name_files();
}

int output_name_last(void)
{
	if (!whole_files_wait())
		return 0;
	signals_hold(NULL); /* all is done but for a last word */
	return name_files();
}

int output_name_results(void)
{
	const int status = output_name_last();

	signals_accept_pipe(); /* The summary follows, and its reader may leave. */
	return status;
}

/*
 * A library that is loaded later may keep the guarded streams, and flush them at exit. libstdc++ does, which libxml2
 * brings along. Exit handlers run in reverse order, so this one follows those of such a library.
 */
static void close_guarded_streams(void)
{
	if (!has_ended) /* after an internal error, other threads may still print */
		return;
	(void)fclose(guarded[0]);
	(void)fclose(guarded[1]);
}

int output_end(int status)
{
	if (flush_standard() != 0)
		status = EXIT_USAGE;
	if (output_name_last() != 0)
		status = EXIT_USAGE;
	if (status >= EXIT_USAGE)
		whole_folders_undo();
	input_files_end();
	(void)fflush(guarded[0]);
	stdout = unguarded_stdout;
	stderr = unguarded_stderr;
	has_ended = true;
	return status;
}

void output_unguard(void)
{
	if (unguarded_stdout && fflush(stdout) == 0)
		stdout = unguarded_stdout;
}

void output_unguard_terminal(void)
{
	output_unguard();
	stderr = unguarded_stderr;
}

void output_begin(void)
{
	for (int stream = STDIN_FILENO; stream <= STDERR_FILENO; stream++)
		if (fcntl(stream, F_GETFD) < 0) /* what is opened takes its number, and fails when it is used */
			(void)open("/dev/null", stream == STDIN_FILENO ? O_WRONLY : O_RDONLY);
	input_files_begin();
	guarded[0] = log_guard_open(STDOUT_FILENO, isatty(STDOUT_FILENO) ? _IOLBF : _IOFBF);
	guarded[1] = log_guard_open(STDERR_FILENO, _IONBF);
	if (!guarded[0] || !guarded[1])
		memory_out();
	unguarded_stdout = stdout;
	unguarded_stderr = stderr;
	stdout = guarded[0];
	stderr = guarded[1];
	ALWAYS_GETS(atexit(close_guarded_streams) == 0);
}

/* ---- what was there before ---- */

static bool is_older(const char *folder, const char *name, const char *prefix)
{
	const char *end = strrchr(name, '.');
	char path[PATH_MAX];

	return strncmp(name, prefix, strlen(prefix)) == 0 && end && strcmp(end, ".yaml") == 0 &&
	       snprintf(path, sizeof path, "%s/%s", folder, name) < PATH_MAX && !whole_file_is_mine(path);
}

void output_tell_older(const char *path, const char *prefix)
{
	struct dirent **entries;
	int count = scandir(path, &entries, NULL, alphasort), older = 0;
	char first[PATH_MAX] = "";

	for (int i = 0; i < count; i++) {
		if (is_older(path, entries[i]->d_name, prefix) && older++ == 0)
			snprintf(first, sizeof first, "%s%s%s", path, path[strlen(path) - 1] == '/' ? "" : "/",
				 entries[i]->d_name);
		free(entries[i]);
	}
	if (count >= 0)
		free(entries);
	if (!older)
		return;
	fputs("votesim: left over from an earlier search: ", stderr);
	put_printable(stderr, first);
	if (older > 1)
		fprintf(stderr, " and %d more", older - 1);
	fputc('\n', stderr);
}
