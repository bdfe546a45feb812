#include "sim/counters/host_tool.h"

#include <ctype.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/subprocess.h"
#include "sim/base/text.h"
#include "sim/base/program_lookup.h"
#include "sim/machine/tsc_matching.h"

bool host_tool_find(const char *variable, const char *name, uint32_t major, char path[PATH_MAX])
{
	const char *chosen = variable ? getenv(variable) : NULL;
	char versioned[64];

	if (chosen && *chosen)
		return program_lookup(chosen, X_OK, path) && access(path, X_OK) == 0;
	(void)snprintf(versioned, sizeof versioned, "%s-%u", name, major);
	return program_lookup(versioned, X_OK, path) || program_lookup(name, X_OK, path);
}

/* "gcov (Debian 12.2.0-14) 12.2.0", "Debian LLVM version 14.0.6" */
uint32_t host_tool_major(const char *path)
{
	char why[8], *text = host_tool_run((const char *const[]){path, "--version", NULL}, why, sizeof why);
	uint32_t major = 0;

	for (char *at = text; at && *at && !major; at++) {
		char *end;
		unsigned long number = strtoul(at, &end, 10);

		if (*at == ' ' && isdigit((unsigned char)at[1]) && *end == '.')
			major = (uint32_t)number;
	}
	free(text);
	return major;
}

static char *read_and_close(int fd)
{
	off_t size = lseek(fd, 0, SEEK_END);
	char *text = allocate((size_t)(size > 0 ? size : 0) + 1, 1);

	if (size > 0)
		(void)!pread(fd, text, (size_t)size, 0);
	close(fd);
	return text;
}

/* The output goes to files in memory: runs that other threads fork meanwhile would keep a pipe open. */
char *host_tool_run(const char *const *arguments, char *why, size_t why_size)
{
	int out = memfd_create("output", MFD_CLOEXEC), err = memfd_create("errors", MFD_CLOEXEC), status, error;
	const struct subprocess tool = {.arguments = arguments, .streams = {SUBPROCESS_DEV_NULL, out, err}};
	char *output, *errors;
	pid_t pid;

	ALWAYS_GETS(out >= 0 && err >= 0);
	tsc_stop_matching();
	error = subprocess_start(&tool, &pid);
	status = error ? -1 : subprocess_wait(pid);
	output = read_and_close(out);
	errors = read_and_close(err);
	if (status != 0) {
		errors[strcspn(errors, "\n")] = '\0';
		(void)fail_with(why, why_size, "%s failed: %s", basename(arguments[0]),
				error     ? strerror(error)
				: *errors ? errors
					  : "it gave no reason");
		free(output);
		output = NULL;
	}
	free(errors);
	return output;
}
