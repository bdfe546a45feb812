#include "sim/library/session_file.h"

#include <errno.h>
#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/xattr.h>
#include <unistd.h>

#include "sim/base/input_files.h"
#include "sim/base/output_digest.h"
#include "sim/base/text.h"
#include "sim/base/xxhash.h"
#include "sim/scenario/open_scenario.h"
#include "sim/stage/file_guard.h"

#define ATTRIBUTE "user.votesim.session"
#define DEFAULT_NAME "scenario: session\n"

/* ---- what may be replaced ---- */

/* The parser reads each corosync.conf of the session, which makes it an input. */
static void add_inputs(const char *text)
{
	char message[OPEN_ERROR_MAX];
	struct scenario_set set;

	if (scenario_parse(text, strlen(text), OPEN_SCENARIO_PATH, &set, message, sizeof message) == 0)
		scenario_free(&set);
}

/*
 * For a file without the attribute, such as a copy or one of release 1.0.1. A session has no comments, and either the
 * default name or, when a test runs again, the same keys before `steps` as now.
 */
static bool looks_saved(const char *content, const char *text)
{
	const char *steps = strstr(text, "\nsteps:\n");

	if (*content == '#' || strstr(content, "\n#") || strstr(content, "  #"))
		return false;
	return strncmp(content, DEFAULT_NAME, strlen(DEFAULT_NAME)) == 0 ||
	       (steps && strncmp(content, text, (size_t)(steps - text) + strlen("\nsteps:\n")) == 0);
}

static bool is_saved_session(const char *path, const char *text)
{
	enum output_mark mark;
	size_t size;
	char *content = output_digest_read(path, ATTRIBUTE, &size, &mark);
	const bool is_saved = content && (mark == OUTPUT_UNCHANGED || strcmp(content, text) == 0 ||
					  (mark == OUTPUT_UNMARKED && looks_saved(content, text)));

	free(content);
	return is_saved;
}

static const char *find_refusal(const char *text, const char *path)
{
	const char *refusal;
	bool is_replaceable;

	if (access(path, F_OK) != 0)
		return NULL;
	is_replaceable = file_guard_content(path) == CONTENT_SCENARIO && is_saved_session(path, text);
	input_files_begin();
	add_inputs(text);
	refusal = file_guard_refusal(path, is_replaceable ? CONTENT_SCENARIO : CONTENT_OTHER);
	input_files_end();
	errno = EEXIST;
	return refusal;
}

/* ---- writing ---- */

static bool write_file(const char *text, const char *path, const char *mode)
{
	FILE *file = fopen(path, mode);
	char digest[OUTPUT_DIGEST_SIZE];
	bool is_written;

	if (!file)
		return false;
	output_digest(text, strlen(text), digest);
	(void)fsetxattr(fileno(file), ATTRIBUTE, digest, strlen(digest), 0); /* not every file system has them */
	is_written = fputs(text, file) >= 0;
	return fclose(file) == 0 && is_written;
}

const char *session_file_save(const char *text, const char *path)
{
	const char *refusal = find_refusal(text, path);

	return refusal || write_file(text, path, "we") ? refusal : strerror(errno);
}

/* An error shows when the file is opened. */
static void make_parents(char *path)
{
	for (char *slash = path; (slash = strchr(slash + 1, '/'));) {
		*slash = '\0';
		(void)mkdir(path, 0777);
		*slash = '/';
	}
}

/* Tests that run in parallel may save the same session, hence the temporary file. */
static bool write_atomically(const char *text, const char *path)
{
	char *temporary = text_format("%s.%d", path, (int)getpid());
	bool is_written;
	int error;

	(void)unlink(temporary); /* left by a killed process with the same id */
	is_written = write_file(text, temporary, "wxe") && rename(temporary, path) == 0;
	error = errno;
	if (!is_written)
		(void)unlink(temporary);
	free(temporary);
	errno = error;
	return is_written;
}

const char *session_file_save_in(const char *text, const char *directory)
{
	char *path = text_format("%s/session-%016" PRIx64 ".yaml", directory,
				 (uint64_t)XXH3_128bits(text, strlen(text)).low64);
	const char *problem;

	make_parents(path);
	problem = find_refusal(text, path);
	if (!problem && !write_atomically(text, path))
		problem = strerror(errno);
	free(path);
	return problem;
}
