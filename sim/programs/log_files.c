#include "sim/programs/log_files.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/machine/preload/log_spool.h"
#include "sim/scenario/program.h"

_Static_assert(PROGRAM_LOGS_MAX <= LOG_SPOOL_FILES, "the spool must hold each path");

struct log_files {
	int spool;
	off_t offset; /* of the next record */
	struct process_output outputs[LOG_SPOOL_FILES];
};

static bool resolve_log_path(char resolved[LOG_SPOOL_PATH_BYTES], const char *path, const struct process_plan *plan)
{
	const char *own = plan->directory ? plan->directory : ".";
	char *start = *own == '/' || !plan->base_directory ? text_copy(own)
							   : text_format("%s/%s", plan->base_directory, own);
	char *real = realpath(start, NULL); /* NULL: the directory exists only on the node */
	const int length = *path == '/'
				   ? snprintf(resolved, LOG_SPOOL_PATH_BYTES, "%s", path)
				   : snprintf(resolved, LOG_SPOOL_PATH_BYTES, "%s/%s", real ? real : start, path);

	free(real);
	free(start);
	errno = ENAMETOOLONG;
	return length < (int)LOG_SPOOL_PATH_BYTES;
}

struct log_files *log_files_open(const char *const *paths, const struct process_plan *plan)
{
	struct log_spool_header header = {0};
	struct log_files *logs;
	char *path;

	for (; paths[header.count]; header.count++) {
		ALWAYS(header.count < LOG_SPOOL_FILES);
		if (!resolve_log_path(header.paths[header.count], paths[header.count], plan))
			return NULL;
	}
	logs = allocate(1, sizeof *logs);
	logs->offset = sizeof header;
	for (uint32_t i = 0; i < LOG_SPOOL_FILES; i++)
		logs->outputs[i].line_max = plan->line_max;
	path = text_format("%s/" LOG_SPOOL_NAME "%u", nodes_run_directory(), plan->program_plus_one - 1);
	(void)unlink(path);
	logs->spool = open(path, O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
	free(path);
	/* The program may change to any user. */
	if (logs->spool >= 0 && fchmod(logs->spool, 0666) == 0 &&
	    write(logs->spool, &header, sizeof header) == (ssize_t)sizeof header)
		return logs;
	log_files_close(logs);
	return NULL;
}

void log_files_close(struct log_files *logs)
{
	if (!logs)
		return;
	if (logs->spool >= 0)
		close(logs->spool);
	for (uint32_t i = 0; i < LOG_SPOOL_FILES; i++)
		free(logs->outputs[i].line);
	free(logs);
}

bool log_files_receive(struct log_files *logs, process_line_fn *on_line, void *ctx)
{
	struct log_spool_record record;
	char bytes[16384];
	off_t end;

	if (!logs || pread(logs->spool, &record, sizeof record, logs->offset) != (ssize_t)sizeof record ||
	    record.file >= LOG_SPOOL_FILES)
		return false;
	end = logs->offset + (off_t)sizeof record + record.size;
	if (lseek(logs->spool, 0, SEEK_END) < end) /* it is still being written */
		return false;
	for (size_t rest = record.size; rest;) {
		const ssize_t size =
			pread(logs->spool, bytes, rest < sizeof bytes ? rest : sizeof bytes, end - (off_t)rest);

		if (size <= 0)
			break;
		process_split_lines(&logs->outputs[record.file], STREAM_OF_LOG_FILES, bytes, (size_t)size, on_line,
				    ctx);
		rest -= (size_t)size;
	}
	logs->offset = end;
	return true;
}

void log_files_flush(struct log_files *logs, process_line_fn *on_line, void *ctx)
{
	for (uint32_t i = 0; logs && i < LOG_SPOOL_FILES; i++)
		if (logs->outputs[i].size)
			process_split_lines(&logs->outputs[i], 1, "\n", 1, on_line, ctx);
}

bool log_files_are_used(const struct log_files *logs)
{
	return logs && logs->offset > (off_t)sizeof(struct log_spool_header);
}
