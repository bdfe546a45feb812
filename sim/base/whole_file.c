/*
 * Linux lets a file be written without a name (O_TMPFILE) and gives it one later. Where a
 * file system cannot do that, it is written in /tmp, without a name as well, and copied.
 */
#include "sim/base/whole_file.h"

#include <errno.h>
#include <fcntl.h>
#include <libgen.h>
#include <limits.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/xattr.h>
#include <unistd.h>

#include "sim/base/new_file.h"
#include "sim/base/output_digest.h"
#include "sim/base/process_signals.h"
#include "sim/base/temp_file.h"
#include "sim/base/ensure.h"
#include "sim/base/text.h"

#define ACL "system.posix_acl_access"

static struct whole {
	struct whole *next;
	char *given;      /* the path, as in messages */
	char *path;       /* links followed */
	FILE *file;       /* NULL: closed */
	int descriptor;   /* -1: it has its name, or never gets one */
	int why;          /* errno of what failed first; 0: nothing */
	bool in_its_disk; /* it can be linked to its path */
	bool direct;      /* no regular file */
	bool is_result;   /* whole_file_outdate() */
	bool has_name;
} * files;

static char **made; /* folders, outer ones first */
static uint32_t made_count, made_room;
static char **
	wanted; /* folders that files go into: the disk may lack the room for one, or another program take one away */
static uint32_t wanted_count, wanted_room;

static bool lacks_room(int why)
{
	return why == ENOSPC || why == EDQUOT;
}

/* ---- folders ---- */

/* The last part is not made when it is a file's. */
static int make_parts(char *path, bool last)
{
	for (char *slash = path; *slash;) {
		char end;
		int status;

		slash += 1 + strcspn(slash + 1, "/");
		if (!*slash && !last)
			return 0;
		end = *slash;
		*slash = '\0';
		status = mkdir(path, 0777);
		if (status == 0) {
			made = grown_memory(made, made_count, &made_room, sizeof *made);
			made[made_count] = text_copy(path);
			made_count++;
		}
		*slash = end;
		if (status != 0 && errno != EEXIST)
			return -1;
	}
	return 0;
}

static int make_folders(const char *path, bool last)
{
	char *parts = text_copy(path);
	sigset_t before;
	int status, why;

	signals_hold(&before);
	status = make_parts(parts, last);
	signals_restore(&before);
	why = errno;
	free(parts);
	errno = why;
	return status;
}

static void want(const char *path)
{
	char *folder = text_copy(path);

	for (size_t size = strlen(folder); size > 1 && folder[size - 1] == '/'; size--)
		folder[size - 1] = '\0';
	wanted = grown_memory(wanted, wanted_count, &wanted_room, sizeof *wanted);
	wanted[wanted_count++] = folder;
}

int whole_folder_make(const char *path)
{
	struct stat there;

	if (make_folders(path, true) != 0 && !lacks_room(errno))
		return -1;
	want(path);
	if (stat(path, &there) != 0)
		return errno == ENOENT ? 0 : -1;
	errno = ENOTDIR;
	return S_ISDIR(there.st_mode) ? access(path, W_OK | X_OK) : -1;
}

void whole_folders_undo(void)
{
	for (uint32_t i = made_count; i > 0; i--)
		(void)rmdir(made[i - 1]);
}

/* ---- where a path leads to ---- */

static char *joined_path(const char *folder, const char *name)
{
	return text_format("%s/%s", strcmp(folder, "/") == 0 ? "" : folder, name);
}

/* Will its folder be there once files take their names? */
static bool is_awaited(const char *path)
{
	for (uint32_t i = 0; i < wanted_count; i++) {
		size_t size = strlen(wanted[i]);
		const char *rest = path + size;

		if (strncmp(path, wanted[i], size) == 0 && *rest == '/' && !strchr(rest + strspn(rest, "/"), '/'))
			return true;
	}
	return false;
}

/* Links are followed, and be it to nothing yet. NULL: errno says why. */
static char *target_of(const char *path)
{
	char *target = realpath(path, NULL), *parts, *folder;
	char link[PATH_MAX];
	ssize_t size;

	if (target || errno != ENOENT || !*path)
		return target;
	if (is_awaited(path))
		return text_copy(path);
	if (path[strlen(path) - 1] == '/') {
		errno = EISDIR;
		return NULL;
	}
	parts = text_copy(path);
	folder = realpath(dirname(parts), NULL);
	free(parts);
	if (!folder)
		return NULL;
	size = readlink(path, link, sizeof link - 1);
	link[size > 0 ? size : 0] = '\0';
	target = joined_path(folder, size > 0 ? link : strrchr(path, '/') ? strrchr(path, '/') + 1 : path);
	free(folder);
	if (size <= 0)
		return target;
	folder = target_of(link[0] == '/' ? link : target);
	free(target);
	return folder;
}

static int open_folder_of(const char *path, int flags)
{
	char *parts = text_copy(path);
	int folder = open(dirname(parts), flags | O_CLOEXEC, 0666);
	int why = errno;

	free(parts);
	errno = why;
	return folder;
}

/* ---- opening ---- */

static ssize_t put_into_whole(void *cookie, const char *bytes, size_t size)
{
	struct whole *whole = cookie;
	size_t done = 0;

	while (!whole->why && done < size) {
		ssize_t more = write(whole->descriptor, bytes + done, size - done);

		if (more >= 0)
			done += (size_t)more;
		else if (errno != EINTR)
			whole->why = errno;
	}
	return (ssize_t)done;
}

int standard_stream(const struct stat *file)
{
	struct stat standard;

	for (int stream = STDOUT_FILENO; stream <= STDERR_FILENO; stream++)
		if (fstat(stream, &standard) == 0 && standard.st_dev == file->st_dev &&
		    standard.st_ino == file->st_ino)
			return stream;
	return -1;
}

static int open_direct(struct whole *whole, const struct stat *there)
{
	int stream = standard_stream(there);

	whole->direct = true;
	whole->descriptor = stream >= 0 ? fcntl(stream, F_DUPFD_CLOEXEC, STDERR_FILENO + 1)
					: open(whole->path, O_WRONLY | O_CLOEXEC | O_NOCTTY);
	return whole->descriptor;
}

static int open_elsewhere(void)
{
	sigset_t before;
	FILE *file;
	int descriptor;

	signals_hold(&before); /* it may have a name for a moment */
	file = tmpfile();
	signals_restore(&before);
	if (!file)
		return -1;
	descriptor = fcntl(fileno(file), F_DUPFD_CLOEXEC, STDERR_FILENO + 1);
	(void)fclose(file);
	return descriptor;
}

static bool may_write(const char *path, bool there)
{
	char *parts;
	bool may;

	if (there)
		return access(path, W_OK) == 0;
	parts = text_copy(path);
	may = access(dirname(parts), W_OK | X_OK) == 0;
	free(parts);
	return may || is_awaited(path);
}

/* access(2) lets root write to any directory, even one of /proc. A full disk may have room by the end. */
static bool can_create(const char *path)
{
	char *name = temp_file_name(path, UINT32_MAX);
	const bool is_created = write_new_file(name, "", 0, 0600) && unlink(name) == 0;

	free(name);
	return is_created || errno == EEXIST || lacks_room(errno) || is_awaited(path);
}

static int open_nameless(struct whole *whole, bool there)
{
	if (!may_write(whole->path, there))
		return -1;
	whole->descriptor = open_folder_of(whole->path, O_TMPFILE | O_RDWR);
	whole->in_its_disk = whole->descriptor >= 0;
	if (whole->descriptor < 0 && errno != EMFILE && errno != ENFILE && (there || can_create(whole->path)))
		whole->descriptor = open_elsewhere();
	return whole->descriptor;
}

static void free_whole(struct whole *whole)
{
	int why = errno;

	free(whole->given);
	free(whole->path);
	free(whole);
	errno = why;
}

/* Where it goes is being written now: only one can stay. */
static bool is_open(const char *path)
{
	for (const struct whole *whole = files; whole; whole = whole->next)
		if (whole->file && !whole->direct && strcmp(whole->path, path) == 0)
			return true;
	return false;
}

static int open_whole(struct whole *whole)
{
	struct stat there;

	whole->path = target_of(whole->given);
	if (!whole->path)
		return -1;
	if (stat(whole->path, &there) != 0)
		there.st_mode = 0;
	if (S_ISDIR(there.st_mode)) {
		errno = EISDIR;
		return -1;
	}
	if (there.st_mode && (!S_ISREG(there.st_mode) || standard_stream(&there) >= 0))
		return open_direct(whole, &there);
	if (is_open(whole->path)) {
		errno = EBUSY;
		return -1;
	}
	return open_nameless(whole, there.st_mode != 0);
}

static void name_all(void);

/* What waits for its name keeps a descriptor: of very many files the first have to take theirs early. */
static int open_at_last(struct whole *whole)
{
	int descriptor = open_whole(whole);

	if (descriptor >= 0 || (errno != EMFILE && errno != ENFILE) || !whole_files_wait())
		return descriptor;
	name_all();
	free(whole->path);
	whole->path = NULL;
	return open_whole(whole);
}

FILE *whole_file_open(const char *path)
{
	const cookie_io_functions_t functions = {.write = put_into_whole};
	struct whole *whole = allocate(1, sizeof *whole), **at = &files;

	whole->given = text_copy(path);
	if (open_at_last(whole) < 0) {
		free_whole(whole);
		return NULL;
	}
	whole->file = fopencookie(whole, "w", functions);
	if (!whole->file)
		memory_out();
	if (whole->direct)
		setvbuf(whole->file, NULL, _IOLBF, 0);
	while (*at)
		at = &(*at)->next;
	*at = whole;
	return whole->file;
}

/* ---- closing ---- */

static struct whole **place_of(const FILE *file)
{
	struct whole **at = &files;

	while (*at && (*at)->file != file)
		at = &(*at)->next;
	ALWAYS(*at != NULL);
	return at;
}

static void drop_whole(struct whole **at)
{
	struct whole *whole = *at;

	*at = whole->next;
	if (whole->descriptor >= 0)
		(void)close(whole->descriptor);
	free_whole(whole);
}

/* Of several that were written to one path the last stays. */
static void drop_earlier(const struct whole *last)
{
	for (struct whole **at = &files; *at;)
		if (*at != last && !(*at)->file && strcmp((*at)->path, last->path) == 0)
			drop_whole(at);
		else
			at = &(*at)->next;
}

/* What is good and there is given up for bytes that are on their way to the disk: a loss of power soon after leaves
 * one or the other. To wait for the disk would cost a run more than all else. */
static void send_to_disk(const struct whole *whole)
{
	struct stat there;

	if (whole->in_its_disk && stat(whole->path, &there) == 0)
		MAYBE(sync_file_range(whole->descriptor, 0, 0, SYNC_FILE_RANGE_WRITE) == 0);
}

void whole_file_fail(FILE *file, int why)
{
	(*place_of(file))->why = why;
}

void whole_file_outdate(FILE *file)
{
	(*place_of(file))->is_result = true;
}

void whole_files_remove_outdated(void)
{
	for (const struct whole *whole = files; whole; whole = whole->next)
		if (whole->is_result && !whole->direct && whole->descriptor >= 0)
			(void)unlink(whole->path);
}

int whole_file_close(FILE *file)
{
	struct whole **at = place_of(file), *whole = *at;
	int why;

	if (fclose(file) != 0 && !whole->why)
		whole->why = errno;
	whole->file = NULL;
	if (!whole->why && !whole->direct) {
		send_to_disk(whole);
		drop_earlier(whole);
		return 0;
	}
	why = whole->why;
	drop_whole(at);
	errno = why;
	return why ? -1 : 0;
}

/* ---- names ---- */

/* By the descriptor; who lacks the right to do that goes by /proc. */
static int link_to(int descriptor, const char *path)
{
	char name[32];

	if (linkat(descriptor, "", AT_FDCWD, path, AT_EMPTY_PATH) == 0)
		return 0;
	if (errno == EEXIST)
		return -1;
	snprintf(name, sizeof name, "/proc/self/fd/%d", descriptor);
	return linkat(AT_FDCWD, name, AT_FDCWD, path, AT_SYMLINK_FOLLOW);
}

static int copy_descriptor(int from, int to)
{
	static char bytes[1u << 16];
	off_t at = 0;
	ssize_t size;

	while ((size = pread(from, bytes, sizeof bytes, at)) > 0)
		for (ssize_t done = 0; done < size;) {
			ssize_t more = pwrite(to, bytes + done, (size_t)(size - done), at);

			if (more < 0)
				return -1;
			done += more;
			at += more;
		}
	return size < 0 || ftruncate(to, at) != 0 ? -1 : fdatasync(to);
}

/* The owner's and his permissions. Who may not give files away keeps the new one. */
static void take_after(int descriptor, const char *path, const struct stat *old)
{
	char acl[4096];
	ssize_t size = getxattr(path, ACL, acl, sizeof acl);

	if (fchown(descriptor, old->st_uid, old->st_gid) != 0)
		MAYBE(fchown(descriptor, (uid_t)-1, old->st_gid) == 0);
	MAYBE(fchmod(descriptor, old->st_mode & 0777) == 0);
	if (size > 0)
		MAYBE(fsetxattr(descriptor, ACL, acl, (size_t)size, 0) == 0);
}

/* A file of that name, held; -1: there is one, or none can be made. */
static int open_held(const char *path)
{
	int descriptor = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0666);
	struct stat file;

	if (descriptor < 0)
		return -1;
	temp_file_lock(descriptor);
	if (fstat(descriptor, &file) == 0 && file.st_nlink > 0)
		return descriptor;
	(void)close(descriptor); /* it was taken for one that a killed program had left */
	errno = EEXIST;
	return -1;
}

/* old: what it will take the place of; NULL: nothing. The descriptor of the copy, to be closed once it has its name. */
static int copy_as(const struct whole *whole, const char *path, const struct stat *old)
{
	int descriptor = open_held(path), why;

	if (descriptor < 0)
		return -1;
	if (old)
		take_after(descriptor, whole->path, old);
	if (copy_descriptor(whole->descriptor, descriptor) == 0)
		return descriptor;
	why = errno;
	(void)close(descriptor);
	(void)unlink(path);
	errno = why;
	return -1;
}

/* copy: the descriptor that holds it, to be closed once it has its name; -1: that of `whole` does. */
static int put_beside(const struct whole *whole, const char *path, const struct stat *old, int *copy)
{
	*copy = -1;
	if (whole->in_its_disk) {
		if (old)
			take_after(whole->descriptor, whole->path, old);
		temp_file_lock(whole->descriptor);
		if (link_to(whole->descriptor, path) == 0)
			return 0;
		if (errno == EEXIST || lacks_room(errno))
			return -1;
	}
	*copy = copy_as(whole, path, old);
	return *copy < 0 ? -1 : 0;
}

/* By a name beside it, which stays only when the program is killed right here: the next one takes it away. */
static int replace_file(const struct whole *whole, const struct stat *old)
{
	int status = -1, why;

	errno = EEXIST;
	for (uint32_t i = 0; status != 0 && errno == EEXIST; i++) {
		char *beside = temp_file_name(whole->path, i);
		int copy;

		status = put_beside(whole, beside, old, &copy);
		why = errno;
		if (status == 0 && rename(beside, whole->path) != 0) {
			why = errno == EEXIST ? ENOTEMPTY : errno;
			status = -1;
			(void)unlink(beside);
		}
		if (copy >= 0)
			(void)close(copy);
		free(beside);
		errno = why;
	}
	return status;
}

/* The file that is there gets new contents, once the disk has room for them. */
static int write_over(const struct whole *whole)
{
	int to = open(whole->path, O_WRONLY | O_CLOEXEC), why;
	struct stat old, new;

	if (to < 0)
		return -1;
	why = fstat(to, &old) != 0 || fstat(whole->descriptor, &new) != 0 ? errno : 0;
	if (!why && new.st_size > old.st_size) {
		why = posix_fallocate(to, 0, new.st_size);
		if (why)
			MAYBE(ftruncate(to, old.st_size) == 0);
	}
	if (!why && copy_descriptor(whole->descriptor, to) != 0)
		why = errno;
	if (close(to) != 0 && !why)
		why = errno;
	errno = why;
	return why ? -1 : 0;
}

/* A folder in which nothing new may be made, a file of others there, or one that is mounted. */
static bool only_in_place(int why)
{
	return why == EACCES || why == EPERM || why == EROFS || why == EBUSY;
}

static int put_in_place(const struct whole *whole)
{
	struct stat old;

	if (whole->in_its_disk && link_to(whole->descriptor, whole->path) == 0)
		return 0;
	if (stat(whole->path, &old) != 0)
		return replace_file(whole, NULL);
	if (old.st_nlink == 1) {
		int status = replace_file(whole, &old);

		if (status == 0 || !only_in_place(errno))
			return status;
	}
	return write_over(whole);
}

/* A folder may have been taken away, as by another program that had made it and was interrupted. */
static int name(struct whole *whole)
{
	int status = put_in_place(whole), why;

	if (status != 0 && errno == ENOENT && make_folders(whole->path, false) == 0)
		status = put_in_place(whole);
	why = errno;
	(void)close(whole->descriptor);
	whole->descriptor = -1;
	whole->has_name = status == 0;
	errno = why;
	return status;
}

static bool waits_for_end(const struct whole *whole)
{
	return !whole->file && whole->descriptor >= 0;
}

int whole_file_close_named(FILE *file)
{
	struct whole *whole = *place_of(file), **at = &files;
	bool direct = whole->direct;
	sigset_t before;
	int status;

	if (whole_file_close(file) != 0)
		return -1;
	if (direct)
		return 0;
	if (access(whole->path, F_OK) == 0) /* reading the directory for each new file would be quadratic */
		temp_file_remove_stale(whole->path);
	signals_hold(&before);
	status = name(whole);
	signals_restore(&before);
	while (*at != whole)
		at = &(*at)->next;
	drop_whole(at);
	return status;
}

void whole_file_set_attribute(FILE *file, const char *attribute, const char *value)
{
	if (!(*place_of(file))->direct)
		MAYBE(fsetxattr((*place_of(file))->descriptor, attribute, value, strlen(value), 0) == 0);
}

FILE *whole_file_with(const char *path, const char *text, size_t size, const char *attribute)
{
	FILE *file = whole_file_open(path);
	char digest[OUTPUT_DIGEST_SIZE];

	if (!file)
		return NULL;
	fwrite(text, 1, size, file);
	if (attribute) {
		output_digest(text, size, digest);
		whole_file_set_attribute(file, attribute, digest);
	}
	return file;
}

int whole_file_write(const char *path, const char *text, size_t size, const char *attribute)
{
	FILE *file = whole_file_with(path, text, size, attribute);

	return file ? whole_file_close_named(file) : -1;
}

static bool same_folder(const char *path, const char *other)
{
	size_t size = (size_t)(strrchr(path, '/') - path) + 1;

	return strncmp(path, other, size) == 0 && !strchr(other + size, '/');
}

/* Each folder once, as long as its files were opened one after the other. */
static void tidy(void)
{
	const struct whole *last = NULL;

	for (const struct whole *whole = files; whole; whole = whole->next) {
		if (!waits_for_end(whole) || (last && same_folder(last->path, whole->path)))
			continue;
		temp_file_remove_stale(whole->path);
		last = whole;
	}
}

static void name_all(void)
{
	sigset_t before;

	tidy();
	signals_hold(&before);
	for (struct whole *whole = files; whole; whole = whole->next)
		if (waits_for_end(whole) && name(whole) != 0)
			whole->why = errno;
	signals_restore(&before);
}

bool whole_files_wait(void)
{
	for (const struct whole *whole = files; whole; whole = whole->next)
		if (waits_for_end(whole) || whole->why)
			return true;
	return false;
}

bool whole_files_name(void (*cannot)(const char *path))
{
	bool all = true;

	name_all();
	for (struct whole *whole = files; whole; whole = whole->next) {
		if (whole->file || !whole->why)
			continue;
		errno = whole->why;
		cannot(whole->given);
		whole->why = 0;
		all = false;
	}
	return all;
}

void whole_files_drop(void)
{
	for (struct whole **at = &files; *at;)
		if ((*at)->file) {
			(void)fclose((*at)->file);
			drop_whole(at);
		} else {
			at = &(*at)->next;
		}
}

bool whole_file_is_mine(const char *path)
{
	char *target = target_of(path);
	bool is = false;

	for (const struct whole *whole = files; whole && target && !is; whole = whole->next)
		is = strcmp(whole->path, target) == 0;
	free(target);
	return is;
}

bool whole_file_has_name(const char *path)
{
	for (const struct whole *whole = files; whole; whole = whole->next)
		if (whole->has_name && strcmp(whole->given, path) == 0)
			return true;
	return false;
}

bool whole_file_is_direct(FILE *file)
{
	return (*place_of(file))->direct;
}

/* What is open still is flushed after this. */
__attribute__((destructor)) static void forget(void)
{
	for (struct whole **at = &files; *at;)
		if ((*at)->file)
			at = &(*at)->next;
		else
			drop_whole(at);
	while (made_count)
		free(made[--made_count]);
	free(made);
	made = NULL;
	while (wanted_count)
		free(wanted[--wanted_count]);
	free(wanted);
	wanted = NULL;
}
