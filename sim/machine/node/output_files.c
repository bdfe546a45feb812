#include "sim/machine/node/output_files.h"

#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <stdint.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/uio.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/printable.h"
#include "sim/base/text.h"
#include "sim/machine/node/overlay_tree.h"

#define NAMES_SHOWN 3u

struct output_header { /* followed by the path, the run's name and the content */
	enum run_file_kind kind;
	uint32_t mode, uid, gid;
	size_t path_size, run_size, size;
};

struct output_part {
	struct output_header header;
	const char *path, *run, *content;
};

static int spool = -1;
static _Atomic int *spool_error; /* an errno, in memory that the runs share */
static const char *current_run = "";

static void create_spool(void)
{
	const char *directory = getenv("TMPDIR");

	spool = open(directory ? directory : "/tmp", O_TMPFILE | O_RDWR | O_CLOEXEC, 0600);
	if (spool < 0)
		spool = memfd_create("votesim-outputs", MFD_CLOEXEC);
	spool_error = mmap(NULL, sizeof *spool_error, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
	ALWAYS_GETS(fcntl(spool, F_SETFL, O_APPEND) == 0 && spool_error != MAP_FAILED);
}

void output_files_open(void)
{
	static pthread_once_t once = PTHREAD_ONCE_INIT;

	pthread_once(&once, create_spool);
}

/* ---- in a run's process ---- */

void output_files_begin_run(const char *name)
{
	current_run = name;
}

/* In one call, because parallel runs append too. */
static void append_part(struct output_header *header, const char *path, char *content)
{
	const struct iovec pieces[] = {{header, sizeof *header},
				       {(void *)(uintptr_t)path, header->path_size},
				       {(void *)(uintptr_t)current_run, header->run_size},
				       {content, header->size}};
	const ssize_t size = writev(spool, pieces, sizeof pieces / sizeof *pieces);

	if (size != (ssize_t)(sizeof *header + header->path_size + header->run_size + header->size))
		*spool_error = size < 0 ? errno : ENOSPC;
}

void output_files_add(enum run_file_kind kind, const char *path, const char *copy, off_t offset)
{
	struct output_header header;
	struct stat status = {0};
	char *content;
	int fd;

	if (spool < 0 || kind == RUN_FILE_IGNORED || (copy && lstat(copy, &status) != 0))
		return;
	header = (struct output_header){
		kind, status.st_mode & 0777, status.st_uid, status.st_gid, strlen(path) + 1, strlen(current_run) + 1,
		0};
	if ((kind != RUN_FILE_LOG && kind != RUN_FILE_OUTPUT) || status.st_size <= offset) {
		append_part(&header, path, NULL);
		return;
	}
	header.size = (size_t)(status.st_size - offset);
	fd = open(copy, O_RDONLY | O_CLOEXEC);
	content = fd < 0 ? MAP_FAILED : mmap(NULL, (size_t)status.st_size, PROT_READ, MAP_PRIVATE, fd, 0);
	if (content == MAP_FAILED) {
		*spool_error = errno;
	} else {
		append_part(&header, path, content + offset);
		munmap(content, (size_t)status.st_size);
	}
	close(fd);
}

/* ---- after the last run ---- */

static int compare_parts(const void *left, const void *right)
{
	const struct output_part *one = left, *other = right;
	int order = strcmp(one->path, other->path);

	if (!order)
		order = (int)one->header.kind - (int)other->header.kind;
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

		if (header->kind >= RUN_FILE_IGNORED || header->path_size > left ||
		    header->run_size > left - header->path_size ||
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

/* All parts have the same path. False: errno. */
static bool write_parts(const struct output_part *parts, size_t count)
{
	const bool is_log = parts->header.kind == RUN_FILE_LOG, is_new = access(parts->path, F_OK) != 0;
	bool is_written = true;

	if (!is_new && !is_log)
		return true;
	(void)tree_make_parents(parts->path);
	if (parts->header.kind == RUN_FILE_DIRECTORY) {
		is_written = mkdir(parts->path, 0700) == 0;
	} else {
		const int fd =
			open(parts->path, O_WRONLY | O_CREAT | O_APPEND | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC, 0600);
		FILE *to = fd < 0 ? NULL : fdopen(fd, "a");

		for (size_t i = is_log ? 0 : count - 1; to && is_written && i < count; i++)
			is_written = fwrite(parts[i].content, 1, parts[i].header.size, to) == parts[i].header.size;
		is_written = to && fclose(to) == 0 && is_written;
	}
	if (is_written && is_new)
		set_attributes(parts);
	return is_written;
}

static bool print_output_error(const char *path, const char *problem)
{
	fputs("votesim: ", stderr);
	put_printable(stderr, path);
	fprintf(stderr, ": %s\n", problem);
	return false;
}

static void print_discarded(const char *const paths[NAMES_SHOWN], size_t count)
{
	fputs("votesim: each run starts with the same files, so changes to these were discarded: ", stderr);
	for (size_t i = 0; i < count && i < NAMES_SHOWN; i++) {
		fputs(i ? ", " : "", stderr);
		put_printable(stderr, paths[i]);
	}
	if (count > NAMES_SHOWN)
		fprintf(stderr, " and %zu more", count - NAMES_SHOWN);
	fputc('\n', stderr);
}

static bool deliver_parts(const struct output_part *parts, size_t count)
{
	const char *discarded[NAMES_SHOWN];
	size_t discarded_count = 0;
	bool is_ok = true;

	for (size_t first = 0, end = 0; first < count; first = end) {
		const struct output_part *part = &parts[first];

		while (end < count && strcmp(parts[end].path, part->path) == 0)
			end++;
		if (part->header.kind == RUN_FILE_NOT_RESTORED) {
			is_ok = print_output_error(
				part->path,
				"a program has changed it, and it could not be restored for the next run");
		} else if (part->header.kind == RUN_FILE_DISCARDED) {
			if (discarded_count++ < NAMES_SHOWN)
				discarded[discarded_count - 1] = part->path;
		} else if (!write_parts(part, end - first)) {
			is_ok = print_output_error(part->path, strerror(errno));
		}
	}
	if (discarded_count)
		print_discarded(discarded, discarded_count);
	return is_ok;
}

bool output_files_deliver(void)
{
	static const char failure[] = "cannot keep the programs' logs in the temporary directory (see TMPDIR)";
	struct output_part *parts;
	size_t size, count;
	char *all;
	bool is_ok;

	if (spool < 0)
		return true;
	if (*spool_error)
		return print_output_error(failure, strerror(*spool_error));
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

void output_files_detach(void)
{
	spool = -1;
}
