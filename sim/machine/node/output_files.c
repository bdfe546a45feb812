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
static struct run_outcomes {     /* in memory that the runs share */
	_Atomic int spool_error; /* an errno */
	_Atomic bool has_collected_counters, has_discarded_counters;
} * outcomes;
static const char *current_run = "";

static void create_spool(void)
{
	const char *directory = getenv("TMPDIR");

	spool = open(directory ? directory : "/tmp", O_TMPFILE | O_RDWR | O_CLOEXEC, 0600);
	if (spool < 0)
		spool = memfd_create("votesim-outputs", MFD_CLOEXEC);
	ALWAYS_GETS(fcntl(spool, F_SETFL, O_APPEND) == 0);
}

static void map_outcomes(void)
{
	outcomes = mmap(NULL, sizeof *outcomes, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
	ALWAYS_GETS(outcomes != MAP_FAILED);
}

void output_files_open(bool has_private_files)
{
	static pthread_once_t outcomes_once = PTHREAD_ONCE_INIT, spool_once = PTHREAD_ONCE_INIT;

	pthread_once(&outcomes_once, map_outcomes);
	if (has_private_files)
		pthread_once(&spool_once, create_spool);
}

/* ---- in a run's process ---- */

void output_files_begin_run(const char *name)
{
	current_run = name;
}

/* In one call, because parallel runs append too. */
static void append_part(struct output_header *header, const char *path, void *content)
{
	const struct iovec pieces[] = {{header, sizeof *header},
				       {(void *)(uintptr_t)path, header->path_size},
				       {(void *)(uintptr_t)current_run, header->run_size},
				       {content, header->size}};
	const ssize_t size = writev(spool, pieces, sizeof pieces / sizeof *pieces);

	if (size != (ssize_t)(sizeof *header + header->path_size + header->run_size + header->size))
		outcomes->spool_error = size < 0 ? errno : ENOSPC;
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
	if ((!run_file_is_log(kind) && kind != RUN_FILE_OUTPUT) || status.st_size <= offset) {
		append_part(&header, path, NULL);
		return;
	}
	header.size = (size_t)(status.st_size - offset);
	fd = open(copy, O_RDONLY | O_CLOEXEC);
	content = fd < 0 ? MAP_FAILED : mmap(NULL, (size_t)status.st_size, PROT_READ, MAP_PRIVATE, fd, 0);
	if (content == MAP_FAILED) {
		outcomes->spool_error = errno;
	} else {
		append_part(&header, path, content + offset);
		munmap(content, (size_t)status.st_size);
	}
	close(fd);
}

void output_files_add_uses(const struct file_journal *journal)
{
	struct output_header header = {RUN_FILE_USES, .path_size = 1, .run_size = strlen(current_run) + 1};
	uint64_t *names;
	size_t count = 0;

	if (spool < 0)
		return;
	names = allocate(JOURNAL_NAMES, sizeof *names);
	for (uint32_t i = 0; i < JOURNAL_NAMES; i++)
		if (journal->names[i])
			names[count++] = journal->names[i];
	header.size = count * sizeof *names;
	append_part(&header, "", names);
	free(names);
}

void output_files_note_counters(bool are_collected, bool are_discarded)
{
	if (outcomes && are_collected)
		outcomes->has_collected_counters = true;
	if (outcomes && are_discarded)
		outcomes->has_discarded_counters = true;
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

/* `all` begins with the parts of RUN_FILE_USES, because their path is empty. A part with `path` follows them. */
static uint32_t uses_in_all_runs(const struct output_part *all, const char *path)
{
	const uint64_t key = journal_key(path);
	uint64_t uses = 0, name;

	for (; all->header.kind == RUN_FILE_USES; all++)
		for (size_t at = 0; at + sizeof name <= all->header.size; at += sizeof name) {
			memcpy(&name, all->content + at, sizeof name);
			uses |= (name & ~USE_BITS) == key ? name : 0;
		}
	return uses & USE_BITS;
}

/* The kind of a file by the evidence of all runs. `parts` are those with its path. */
static enum run_file_kind final_kind(const struct output_part *all, const struct output_part *parts, size_t count)
{
	enum run_file_kind kind = RUN_FILE_IGNORED;
	struct stat status = {0};
	uint32_t uses;

	for (size_t i = 0; i < count; i++)
		kind = parts[i].header.kind < kind ? parts[i].header.kind : kind;
	if (kind != RUN_FILE_OUTPUT && !run_file_is_log(kind))
		return kind;
	uses = uses_in_all_runs(all, parts->path);
	(void)lstat(parts->path, &status);
	if (journal_role(parts->path, uses) != (kind == RUN_FILE_OUTPUT ? FILE_OUTPUT : FILE_LOG) ||
	    status.st_nlink > 1) /* it may be read under its other name */
		return RUN_FILE_DISCARDED;
	return kind == RUN_FILE_TESTED_LOG && (uses & USE_CONTINUE || count == 1) ? RUN_FILE_LOG : kind;
}

static const struct output_part *longest_part(const struct output_part *parts, size_t count)
{
	const struct output_part *longest = parts;

	for (size_t i = 1; i < count; i++)
		if (parts[i].header.size >= longest->header.size)
			longest = &parts[i];
	return longest;
}

/* All parts have the same path. False: errno. */
static bool write_parts(enum run_file_kind kind, const struct output_part *parts, size_t count)
{
	const bool is_new = access(parts->path, F_OK) != 0;
	bool is_written = true;

	if (!is_new && !run_file_is_log(kind))
		return true;
	if (kind != RUN_FILE_LOG) {
		parts = longest_part(parts, count);
		count = 1;
	}
	(void)tree_make_parents(parts->path);
	if (kind == RUN_FILE_DIRECTORY) {
		is_written = mkdir(parts->path, 0700) == 0;
	} else {
		const int fd =
			open(parts->path, O_WRONLY | O_CREAT | O_APPEND | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC, 0600);
		FILE *to = fd < 0 ? NULL : fdopen(fd, "a");

		for (size_t i = 0; to && is_written && i < count; i++)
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

struct path_list {
	const char *shown[NAMES_SHOWN];
	size_t count;
};

static void list_path(struct path_list *list, const char *path)
{
	if (list->count++ < NAMES_SHOWN)
		list->shown[list->count - 1] = path;
}

static void print_paths(const char *heading, const struct path_list *list)
{
	if (!list->count)
		return;
	fprintf(stderr, "votesim: %s: ", heading);
	for (size_t i = 0; i < list->count && i < NAMES_SHOWN; i++) {
		fputs(i ? ", " : "", stderr);
		put_printable(stderr, list->shown[i]);
	}
	if (list->count > NAMES_SHOWN)
		fprintf(stderr, " and %zu more", list->count - NAMES_SHOWN);
	fputc('\n', stderr);
}

static bool deliver_parts(const struct output_part *parts, size_t count)
{
	struct path_list discarded = {0}, unmerged = {0};
	bool is_ok = true;

	for (size_t first = 0, end = 0; first < count; first = end) {
		const struct output_part *part = &parts[first];
		enum run_file_kind kind;

		while (end < count && strcmp(parts[end].path, part->path) == 0)
			end++;
		kind = final_kind(parts, part, end - first);
		if (kind == RUN_FILE_NOT_RESTORED)
			is_ok = print_output_error(
				part->path,
				"a program has changed it, and it could not be restored for the next run");
		else if (kind == RUN_FILE_DISCARDED)
			list_path(&discarded, part->path);
		else if (kind != RUN_FILE_USES && !write_parts(kind, part, end - first))
			is_ok = print_output_error(part->path, strerror(errno));
		else if (kind == RUN_FILE_TESTED_LOG)
			list_path(&unmerged, part->path);
	}
	print_paths("each run starts with the same files, so changes to these were discarded", &discarded);
	print_paths("a program may read these at its next start, so they have the lines of only one run", &unmerged);
	return is_ok;
}

bool output_files_deliver(void)
{
	static const char failure[] = "cannot keep the programs' logs in the temporary directory (see TMPDIR)";
	struct output_part *parts;
	size_t size, count;
	char *all;
	bool is_ok;

	if (outcomes && outcomes->has_discarded_counters && !outcomes->has_collected_counters)
		fputs("votesim: a program's coverage counters were discarded: use --coverage, or set GCOV_PREFIX=/ "
		      "(gcc) or LLVM_PROFILE_FILE (clang) to get its own files\n",
		      stderr);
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

void output_files_detach(void)
{
	spool = -1;
}
