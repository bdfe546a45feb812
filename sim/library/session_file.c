#include "sim/library/session_file.h"

#include <errno.h>
#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/base/input_files.h"
#include "sim/base/output_digest.h"
#include "sim/base/text.h"
#include "sim/base/text_set.h"
#include "sim/base/whole_file.h"
#include "sim/base/xxhash.h"
#include "sim/scenario/session/open_scenario.h"
#include "sim/stage/file_guard.h"

#define ATTRIBUTE "user.votesim.session"

static struct texts saved_digests; /* of the sessions that this process has saved */

/* ---- what may be replaced ---- */

/* The parser reads each corosync.conf of the session, which makes it an input. */
static void add_inputs(const char *text)
{
	char message[OPEN_ERROR_MAX];
	struct scenario_set set;

	if (scenario_parse(text, strlen(text), OPEN_SCENARIO_PATH, &set, message, sizeof message) == 0)
		scenario_free(&set);
}

/* A file without the attribute may have been edited, unless this process has saved the same text. */
static bool is_saved_session(const char *path, const char *text)
{
	char digest[OUTPUT_DIGEST_SIZE];
	enum output_mark mark;
	size_t size;
	char *content = output_digest_read(path, ATTRIBUTE, &size, &mark);
	bool is_saved;

	if (!content)
		return false;
	output_digest(content, size, digest);
	is_saved = mark == OUTPUT_UNCHANGED || strcmp(content, text) == 0 ||
		   texts_contain(&saved_digests, digest, sizeof digest);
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

const char *session_file_save(const char *text, const char *path)
{
	const char *refusal = find_refusal(text, path);
	char digest[OUTPUT_DIGEST_SIZE];

	if (refusal)
		return refusal;
	if (whole_file_write(path, text, strlen(text), ATTRIBUTE) != 0)
		return strerror(errno);
	output_digest(text, strlen(text), digest);
	(void)texts_number(&saved_digests, digest, sizeof digest);
	return NULL;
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

const char *session_file_save_in(const char *text, const char *directory)
{
	char *path = text_format("%s/session-%016" PRIx64 ".yaml", directory,
				 (uint64_t)XXH3_128bits(text, strlen(text)).low64);
	const char *problem;

	make_parents(path);
	problem = session_file_save(text, path);
	free(path);
	return problem;
}
