#include "sim/stage/file_guard.h"

#include <limits.h>
#include <stdio.h>
#include <sys/stat.h>

#include "sim/base/input_files.h"
#include "sim/base/whole_file.h"

/* In `--junit /dev/stderr 2>>job.log` the shell has opened the file, and nothing in it is replaced. */
enum file_content file_guard_content(const char *path)
{
	struct stat file;

	return stat(path, &file) == 0 && standard_stream(&file) >= 0 ? CONTENT_OTHER : file_content_of(path);
}

const char *file_guard_refusal(const char *path, enum file_content written)
{
	static char reason[PATH_MAX + 128];
	const char *input = input_files_find(path);
	enum file_content content;

	if (input) {
		(void)snprintf(reason, sizeof reason, "would overwrite %s, which is an input: name another file",
			       input);
		return reason;
	}
	content = file_guard_content(path);
	if (content == CONTENT_OTHER || content == written)
		return NULL;
	(void)snprintf(reason, sizeof reason,
		       "would overwrite %s, which looks like %s: name another file, or remove that one first", path,
		       file_content_name(content));
	return reason;
}
