#include "sim/machine/node/output_files.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdcountof.h>
#include <stdint.h>
#include <sys/mman.h>
#include <sys/uio.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/printable.h"
#include "sim/base/text.h"
#include "sim/machine/node/overlay_tree.h"
#include "sim/scenario/program.h"

struct output_header { /* followed by the path, the run's name and the content */
	uint32_t mode, uid, gid;
	size_t path_size, run_size, size;
};

struct output_part {
	struct output_header header;
	const char *path, *run, *content;
};

static const char *wanted_logs[PROGRAM_LOGS_MAX + 1];
static int spool = -1;
static struct run_outcomes {     /* in memory that the runs share */
	_Atomic int spool_error; /* an errno */
	_Atomic bool has_error;
	char error[PATH_MAX];
} *outcomes;

void output_files_want_log(const char *log)
{
	size_t count = 0;

	while (wanted_logs[count])
		count++;
	ALWAYS(count < PROGRAM_LOGS_MAX);
	wanted_logs[count] = log;
}

static void create_spool(void)
{
	const char *directory = getenv("TMPDIR");

	spool = open(directory ? directory : "/tmp", O_TMPFILE | O_RDWR | O_CLOEXEC, 0600);
	if (spool < 0)
		spool = memfd_create("votesim-outputs", MFD_CLOEXEC);
	ALWAYS_GETS(fcntl(spool, F_SETFL, O_APPEND) == 0);
}

static void open_once(void)
{
	outcomes = mmap(NULL, sizeof *outcomes, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
	ALWAYS_GETS(outcomes != MAP_FAILED);
	if (*wanted_logs)
		create_spool();
}

void output_files_open(void)
{
	static pthread_once_t once = PTHREAD_ONCE_INIT;

	pthread_once(&once, open_once);
}

/* ---- in a run's process ---- */

bool output_files_wants_log(const char *log)
{
	return text_is_in(log, wanted_logs);
}

/* In one call, because parallel runs append too. */
void output_files_add(const char *run, const char *path, const struct stat *like, const char *bytes, size_t size)
{
	struct output_header header = {
		like->st_mode & ACCESSPERMS, like->st_uid, like->st_gid, strlen(path) + 1, strlen(run) + 1, size};
	const struct iovec pieces[] = {{&header, sizeof header},
				       {(void *)(uintptr_t)path, header.path_size},
				       {(void *)(uintptr_t)run, header.run_size},
				       {(void *)(uintptr_t)bytes, size}};
	const ssize_t written = writev(spool, pieces, countof(pieces));

	ALWAYS(spool >= 0);
	if (written != (ssize_t)(sizeof header + header.path_size + header.run_size + size))
		outcomes->spool_error = written < 0 ? errno : ENOSPC;
}

void output_files_note_error(const char *text)
{
	if (!atomic_exchange(&outcomes->has_error, true))
		(void)snprintf(outcomes->error, sizeof outcomes->error, "%s", text);
}

/* ---- after the last run ---- */

static int compare_parts(const void *left, const void *right)
{
	const struct output_part *one = left, *other = right;
	int order = strcmp(one->path, other->path);

	if (!order)
		order = strcmp(one->run, other->run);
	return order ? order : (one->content > other->content) - (one->content < other->content);
}

/* A run that was killed may have left half a part. The caller frees the list. */
static struct output_part *parse_parts(const char *at, const char *end, size_t *count)
{
	struct output_part *parts = NULL;

	for (*count = 0; (size_t)(end - at) > sizeof parts->header;) {
		struct output_part part = {.path = at + sizeof part.header};
		const struct output_header *header = memcpy(&part.header, at, sizeof part.header);
		const size_t left = (size_t)(end - part.path);

		if (header->path_size > left || header->run_size > left - header->path_size ||
		    header->size > left - header->path_size - header->run_size || !header->path_size)
			break;
		part.run = part.path + header->path_size;
		part.content = part.run + header->run_size;
		at = part.content + header->size;
		parts = doubled(parts, *count, sizeof *parts);
		parts[(*count)++] = part;
	}
	if (parts)
		qsort(parts, *count, sizeof *parts, compare_parts);
	return parts;
}

/* A daemon that has given up root must be able to open its log again. */
static void set_attributes(const struct output_part *part)
{
	(void)chmod(part->path, part->header.mode);
	if (geteuid() == 0)
		(void)!lchown(part->path, part->header.uid, part->header.gid);
}

/* All parts have the same path. A log that is a link or a device has gone elsewhere on the node too. False: errno. */
static bool append_parts(const struct output_part *parts, size_t count)
{
	struct stat status;
	const bool is_new = lstat(parts->path, &status) != 0;
	bool is_written = true;
	FILE *to;

	if (!is_new && !S_ISREG(status.st_mode))
		return true;
	(void)tree_make_parents(parts->path);
	to = fopen(parts->path, "ae");
	if (!to)
		return false;
	for (size_t i = 0; is_written && i < count; i++)
		is_written = fwrite(parts[i].content, 1, parts[i].header.size, to) == parts[i].header.size;
	if (is_new)
		set_attributes(parts);
	return fclose(to) == 0 && is_written;
}

static bool print_output_error(const char *path, const char *problem)
{
	print_escaped_line(stderr, "votesim: %s: %s", path, problem);
	return false;
}

static bool deliver_parts(const struct output_part *parts, size_t count)
{
	bool is_ok = true;

	for (size_t first = 0, end = 0; first < count; first = end) {
		while (end < count && strcmp(parts[end].path, parts[first].path) == 0)
			end++;
		if (!append_parts(&parts[first], end - first))
			is_ok = print_output_error(parts[first].path, strerror(errno));
	}
	return is_ok;
}

static bool deliver_logs(void)
{
	static const char failure[] = "cannot keep the programs' logs in the temporary directory (see TMPDIR)";
	struct output_part *parts;
	size_t size, count;
	char *all;
	bool is_ok;

	if (spool < 0)
		return true;
	if (outcomes->spool_error)
		return print_output_error(failure, strerror(outcomes->spool_error));
	size = (size_t)lseek(spool, 0, SEEK_END);
	all = mmap(NULL, size, PROT_READ, MAP_PRIVATE, spool, 0);
	if (all == MAP_FAILED)
		return !size || print_output_error(failure, strerror(errno));
	parts = parse_parts(all, all + size, &count);
	is_ok = deliver_parts(parts, count);
	free(parts);
	munmap(all, size);
	return is_ok;
}

bool output_files_deliver(void)
{
	if (!outcomes)
		return true;
	if (outcomes->has_error)
		print_escaped_line(stderr, "votesim: %s", outcomes->error);
	return deliver_logs() && !outcomes->has_error;
}
