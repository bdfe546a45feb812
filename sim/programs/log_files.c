#include "sim/programs/log_files.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/machine/node/output_files.h"
#include "sim/machine/preload/log_spool.h"
#include "sim/machine/syscalls/common/file_journal.h"
#include "sim/scenario/program.h"

_Static_assert(PROGRAM_LOGS_MAX <= LOG_SPOOL_FILES, "the spool must hold each path");

struct log_files {
	int spool;
	off_t offset; /* of the next record */
	struct process_output outputs[LOG_SPOOL_FILES];
	const char *run;
	const struct machine *machine;
	struct delivered_log { /* see output_files.h */
		char *path;    /* NULL: the lines stay on the node */
		struct stat status;
	} delivered[LOG_SPOOL_FILES];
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

struct log_files *log_files_open(const char *const *paths, const struct process_plan *plan, const char *run,
				 const struct machine *machine)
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
	logs->run = run;
	logs->machine = machine;
	for (uint32_t i = 0; file_journal && i < header.count; i++) {
		journal_note_log(header.paths[i]);
		if (output_files_wants_log(paths[i]) && shared_directories_contain(header.paths[i]) &&
		    !shared_directories_write_through(header.paths[i]))
			logs->delivered[i].path = text_copy(header.paths[i]);
	}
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
	for (uint32_t i = 0; i < LOG_SPOOL_FILES; i++) {
		free(logs->outputs[i].line);
		free(logs->delivered[i].path);
	}
	free(logs);
}

static void deliver_bytes(struct log_files *logs, struct delivered_log *log, const char *bytes, size_t size)
{
	if (!log->status.st_mode) {
		char *on_node = logs->machine->init_pid
					? text_format("/proc/%d/root%s", (int)logs->machine->init_pid, log->path)
					: text_copy(log->path);

		if (stat(on_node, &log->status) != 0) /* the program has already rotated it */
			log->status = (struct stat){.st_mode = S_IFREG | S_IRUSR | S_IWUSR};
		free(on_node);
	}
	output_files_add(logs->run, log->path, &log->status, bytes, size);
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
		if (logs->delivered[record.file].path)
			deliver_bytes(logs, &logs->delivered[record.file], bytes, (size_t)size);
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
