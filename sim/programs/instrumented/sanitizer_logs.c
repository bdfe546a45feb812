#include "sim/programs/instrumented/sanitizer_logs.h"

#include <dirent.h>
#include <fcntl.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/base/text_set.h"
#include "sim/machine/node_namespaces.h"
#include "sim/machine/runtime_options.h"
#include "sim/programs/instrumented/sanitizer_report.h"

#define REPORT_BYTES_MAX (256u << 10)
#define LOGS_OPEN_MAX 256u /* then the oldest is closed */

struct sanitizer_log {
	int fd;
	uint32_t node;
	enum process_origin origin;
	char program[64];
	char *text; /* what has been read of the next report */
	size_t size;
};

struct sanitizer_logs {
	char *path;
	int directory;
	struct stat empty; /* the directory without files */
	uint32_t node_count;
	struct sanitizer_log open[LOGS_OPEN_MAX];
	uint32_t count;
	struct texts misaligned; /* places in corosync */
	void (*emit)(void *ctx, const struct incoming *input);
	void *ctx;
};

struct sanitizer_logs *sanitizer_logs_open(uint32_t node_count, void (*emit)(void *ctx, const struct incoming *input),
					   void *ctx)
{
	struct sanitizer_logs *logs = allocate(1, sizeof *logs);

	logs->path = text_format("%s/" SANITIZER_DIRECTORY, nodes_run_directory());
	logs->node_count = node_count;
	logs->emit = emit;
	logs->ctx = ctx;
	(void)mkdir(logs->path, 0700);
	logs->directory = open(logs->path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	if (logs->directory >= 0 && fchmod(logs->directory, 01777) == 0 && fstat(logs->directory, &logs->empty) == 0)
		return logs;
	sanitizer_logs_close(logs);
	return NULL;
}

static void close_log(struct sanitizer_log *log)
{
	close(log->fd);
	free(log->text);
}

void sanitizer_logs_close(struct sanitizer_logs *logs)
{
	if (!logs)
		return;
	for (uint32_t i = 0; i < logs->count; i++)
		close_log(&logs->open[i]);
	if (logs->directory >= 0)
		close(logs->directory);
	texts_free(&logs->misaligned);
	free(logs->path);
	free(logs);
}

/* ---- reports ---- */

/* corosync has hundreds of these in every daemon, so each place is logged once, without its stack. */
static void handle_misalignment(struct sanitizer_logs *logs, const struct sanitizer_log *log, const char *place)
{
	const uint32_t known = logs->misaligned.count;
	const size_t size = strcspn(place, " ");
	char *path, *text;

	if (texts_number(&logs->misaligned, place, size) < known)
		return;
	path = text_format("%.*s", (int)size, place);
	text = text_format("misaligned access at %s", basename(path));
	logs->emit(logs->ctx, &(struct incoming){.kind = IN_LOG,
						 .node = log->node,
						 .is_notable = LOG_MISALIGNED,
						 .data = text,
						 .size = strlen(text)});
	free(text);
	free(path);
}

/* `summary` is the report's last line: "SUMMARY: UndefinedBehaviorSanitizer: misaligned-pointer-use FILE:LINE:COLUMN in" */
static void handle_report(struct sanitizer_logs *logs, const struct sanitizer_log *log, const char *report,
			  const char *summary)
{
	static const char misaligned[] = ": misaligned-pointer-use ";
	const char *place = log->origin != ORIGIN_PROGRAM ? strstr(summary, misaligned) : NULL;
	char *text;

	if (place) {
		handle_misalignment(logs, log, place + sizeof misaligned - 1);
		return;
	}
	text = text_format("%s\n%s", log->program, report);
	logs->emit(logs->ctx, &(struct incoming){.kind = IN_LOG,
						 .node = log->node,
						 .is_notable = LOG_SANITIZER |
							       (log->origin == ORIGIN_DAEMON ? LOG_OF_COROSYNC : 0),
						 .data = text,
						 .size = strlen(text)});
	free(text);
}

/* The runtime gave up, for example over a file of suppressions. Without this the user would see only an exit status. */
static void handle_other_line(struct sanitizer_logs *logs, const struct sanitizer_log *log, const char *line)
{
	char *scrubbed, *why;

	if (strstr(line, "WARNING") || (!strstr(line, "failed") && !strstr(line, "cannot proceed")))
		return;
	scrubbed = sanitizer_scrub(line);
	why = text_format("a sanitizer cannot run: %s", scrubbed);
	logs->emit(logs->ctx, &(struct incoming){.kind = IN_LOST,
						 .node = log->node,
						 .lost_reason = LOST_ERROR,
						 .data = why,
						 .size = strlen(why)});
	free(why);
	free(scrubbed);
}

/* Returns how many bytes it has consumed: all whole lines, except those of an incomplete report. */
static size_t split_reports(struct sanitizer_logs *logs, const struct sanitizer_log *log)
{
	char *report = NULL, *line = log->text;

	for (char *end; (end = strchr(line, '\n')); line = end + 1) {
		*end = '\0';
		if (!report && sanitizer_report_begins(line))
			report = line;
		if (!report) {
			handle_other_line(logs, log, line);
		} else if (strncmp(line, SANITIZER_SUMMARY, strlen(SANITIZER_SUMMARY)) == 0) {
			handle_report(logs, log, report, line);
			report = NULL;
		}
		*end = '\n';
	}
	return (size_t)((report ? report : line) - log->text);
}

static void read_log(struct sanitizer_logs *logs, struct sanitizer_log *log)
{
	char chunk[16384];

	for (ssize_t size; (size = read(log->fd, chunk, sizeof chunk)) > 0;) {
		size_t consumed;

		if (log->size > REPORT_BYTES_MAX)
			log->size = 0;
		log->text = reallocate(log->text, log->size + (size_t)size + 1, 1);
		memcpy(log->text + log->size, chunk, (size_t)size);
		log->size += (size_t)size;
		log->text[log->size] = '\0';
		consumed = split_reports(logs, log);
		log->size -= consumed;
		memmove(log->text, log->text + consumed, log->size + 1);
	}
}

/* ---- files ---- */

/* The name is removed at once: after a reboot another process has the same pid, and would truncate the file. */
static void open_log(struct sanitizer_logs *logs, const char *name)
{
	int fd = openat(logs->directory, name, O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK);
	const char *program = strchr(name, '.'), *pid = strrchr(name, '.');
	struct sanitizer_log *log;
	char *end;
	unsigned long node = strtoul(name, &end, 10);

	(void)unlinkat(logs->directory, name, 0);
	if (fd < 0)
		return;
	if (*end != '-' || node >= logs->node_count || !program) {
		close(fd);
		return;
	}
	if (logs->count == LOGS_OPEN_MAX) {
		read_log(logs, &logs->open[0]);
		close_log(&logs->open[0]);
		memmove(logs->open, logs->open + 1, --logs->count * sizeof *logs->open);
	}
	log = &logs->open[logs->count++];
	*log = (struct sanitizer_log){
		.fd = fd, .node = (uint32_t)node, .origin = (enum process_origin)(end[1] - '0')};
	(void)snprintf(log->program, sizeof log->program, "%.*s", (int)(pid - program) - 1, program + 1);
}

/* One cheap call, since this is asked after every event. A tmpfs shows each entry in the size, others in the time. */
static bool has_changed(const struct sanitizer_logs *logs)
{
	struct stat now;

	return fstat(logs->directory, &now) != 0 || now.st_size != logs->empty.st_size ||
	       now.st_mtim.tv_sec != logs->empty.st_mtim.tv_sec || now.st_mtim.tv_nsec != logs->empty.st_mtim.tv_nsec;
}

void sanitizer_logs_collect(struct sanitizer_logs *logs)
{
	struct dirent **entries;
	int count = has_changed(logs) ? scandir(logs->path, &entries, NULL, versionsort) : -1;

	for (int i = 0; i < count; i++) {
		if (*entries[i]->d_name != '.')
			open_log(logs, entries[i]->d_name);
		free(entries[i]);
	}
	if (count >= 0)
		free(entries);
	for (uint32_t i = 0; i < logs->count; i++)
		read_log(logs, &logs->open[i]);
}
