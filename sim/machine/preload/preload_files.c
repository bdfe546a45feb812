/* Functions that name files, for ../syscalls/common/file_journal.h. */
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/time.h>
#include <unistd.h>
#include <utime.h>

#include "sim/machine/preload/preload_thread.h"
#include "sim/machine/syscalls/common/directory_lift.h"
#include "sim/machine/syscalls/common/file_journal.h"

void attach_file_journal(void)
{
	const char *node = getenv(ENV_NODE_INDEX);
	char path[PATH_MAX];
	void *journal;
	int fd;

	(void)snprintf(path, sizeof path, "%s/" JOURNAL_FILE, run_directory);
	fd = open(path, O_RDWR | O_CLOEXEC);
	if (fd < 0)
		return;
	journal = mmap(NULL, sizeof *file_journal, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
	close(fd);
	if (journal == MAP_FAILED)
		return;
	(void)madvise(journal, sizeof *file_journal, MADV_NOHUGEPAGE);
	journal_attach(journal, run_directory, node ? (uint32_t)strtoul(node, NULL, 10) : 0);
}

/* volatile: libc declares that no path is NULL, but Rust passes one to find out whether statx() exists. */
static const char *note_path(int dirfd, const char *volatile path, uint32_t uses, char *buffer)
{
	return path ? journal_note(dirfd, path, uses, buffer) : NULL;
}

#define NOTED_AT(dirfd, path, uses) \
	(file_journal ? note_path(dirfd, path, uses, (char[JOURNAL_PATH_SIZE]){""}) : path)
#define NOTED(path, uses) NOTED_AT(AT_FDCWD, path, uses)
#define NOTED_FD(fd, uses) (!file_journal || journal_note_descriptor(fd, uses) ? (fd) : -1)
#define FORWARD(type, name, parameters, ...)    \
	EXPORT type name parameters;            \
	EXPORT type name parameters             \
	{                                       \
		return REAL(name)(__VA_ARGS__); \
	}

/* ---- opening ---- */

/* The optional mode argument of open(2). */
#define MODE(flags)                                      \
	({                                               \
		mode_t mode_ = 0;                        \
		if ((flags) & (O_CREAT | O_TMPFILE)) {   \
			va_list values_;                 \
			va_start(values_, flags);        \
			mode_ = va_arg(values_, mode_t); \
			va_end(values_);                 \
		}                                        \
		mode_;                                   \
	})

#define OPEN(name)                                                                                          \
	EXPORT int name(const char *path, int flags, ...)                                                   \
	{                                                                                                   \
		mode_t mode = MODE(flags);                                                                  \
                                                                                                            \
		return is_random(path) ? open_random(flags)                                                 \
				       : REAL(name)(NOTED(path, journal_uses_of_open(flags)), flags, mode); \
	}
#define OPENAT(name)                                                                                                 \
	EXPORT int name(int dirfd, const char *path, int flags, ...)                                                 \
	{                                                                                                            \
		mode_t mode = MODE(flags);                                                                           \
                                                                                                                     \
		return is_random(path)                                                                               \
			       ? open_random(flags)                                                                  \
			       : REAL(name)(dirfd, NOTED_AT(dirfd, path, journal_uses_of_open(flags)), flags, mode); \
	}

OPEN(open)
OPEN(open64)
OPENAT(openat)
OPENAT(openat64)

static uint32_t uses_of_mode(const char *mode)
{
	const int access = strchr(mode, '+') ? O_RDWR : *mode == 'r' ? O_RDONLY : O_WRONLY;
	const int creation = *mode == 'r' ? 0 : O_CREAT | (*mode == 'a' ? O_APPEND : O_TRUNC);

	return journal_uses_of_open(access | creation | (strchr(mode, 'x') ? O_EXCL : 0));
}

#define TEMPORARY(name, parameters, ...)                \
	EXPORT int name parameters                      \
	{                                               \
		const int fd = REAL(name)(__VA_ARGS__); \
                                                        \
		if (fd >= 0 && file_journal)            \
			journal_note_created(path);     \
		return fd;                              \
	}

/* clang-format off */
FORWARD(int, __open_2, (const char *path, int flags), NOTED(path, journal_uses_of_open(flags)), flags)
FORWARD(int, __open64_2, (const char *path, int flags), NOTED(path, journal_uses_of_open(flags)), flags)
FORWARD(int, __openat_2, (int at, const char *path, int flags), at, NOTED_AT(at, path, journal_uses_of_open(flags)), flags)
FORWARD(int, __openat64_2, (int at, const char *path, int flags), at, NOTED_AT(at, path, journal_uses_of_open(flags)), flags)
FORWARD(int, creat, (const char *path, mode_t mode), NOTED(path, USE_WRITE), mode)
FORWARD(int, creat64, (const char *path, mode_t mode), NOTED(path, USE_WRITE), mode)
FORWARD(FILE *, fopen, (const char *path, const char *mode), NOTED(path, uses_of_mode(mode)), mode)
FORWARD(FILE *, fopen64, (const char *path, const char *mode), NOTED(path, uses_of_mode(mode)), mode)
FORWARD(FILE *, freopen, (const char *path, const char *mode, FILE *file), NOTED(path, uses_of_mode(mode)), mode, file)
FORWARD(FILE *, freopen64, (const char *path, const char *mode, FILE *file), NOTED(path, uses_of_mode(mode)), mode, file)
TEMPORARY(mkstemp, (char *path), path)
TEMPORARY(mkstemp64, (char *path), path)
TEMPORARY(mkostemp, (char *path, int flags), path, flags)
TEMPORARY(mkostemp64, (char *path, int flags), path, flags)
TEMPORARY(mkstemps, (char *path, int suffix), path, suffix)
TEMPORARY(mkstemps64, (char *path, int suffix), path, suffix)
TEMPORARY(mkostemps, (char *path, int suffix, int flags), path, suffix, flags)
TEMPORARY(mkostemps64, (char *path, int suffix, int flags), path, suffix, flags)

/* ---- truncating ---- */

FORWARD(int, truncate, (const char *path, off_t size), NOTED(path, USE_WRITE), size)
FORWARD(int, truncate64, (const char *path, off64_t size), NOTED(path, USE_WRITE), size)
FORWARD(int, ftruncate, (int fd, off_t size), NOTED_FD(fd, USE_WRITE), size)
FORWARD(int, ftruncate64, (int fd, off64_t size), NOTED_FD(fd, USE_WRITE), size)

/* ---- setting attributes ---- */

FORWARD(int, chmod, (const char *path, mode_t mode), NOTED(path, USE_ATTRIBUTES), mode)
FORWARD(int, fchmod, (int fd, mode_t mode), NOTED_FD(fd, USE_ATTRIBUTES), mode)
FORWARD(int, fchmodat, (int at, const char *path, mode_t mode, int flags), at, NOTED_AT(at, path, USE_ATTRIBUTES), mode, flags)
FORWARD(int, chown, (const char *path, uid_t user, gid_t group), NOTED(path, USE_ATTRIBUTES), user, group)
FORWARD(int, lchown, (const char *path, uid_t user, gid_t group), NOTED(path, USE_ATTRIBUTES), user, group)
FORWARD(int, fchown, (int fd, uid_t user, gid_t group), NOTED_FD(fd, USE_ATTRIBUTES), user, group)
FORWARD(int, fchownat, (int at, const char *path, uid_t user, gid_t group, int flags),
	at, NOTED_AT(at, path, USE_ATTRIBUTES), user, group, flags)
FORWARD(int, utime, (const char *path, const struct utimbuf *times), NOTED(path, USE_ATTRIBUTES), times)
FORWARD(int, utimes, (const char *path, const struct timeval times[2]), NOTED(path, USE_ATTRIBUTES), times)
FORWARD(int, futimens, (int fd, const struct timespec times[2]), NOTED_FD(fd, USE_ATTRIBUTES), times)
FORWARD(int, utimensat, (int at, const char *path, const struct timespec times[2], int flags),
	at, NOTED_AT(at, path, USE_ATTRIBUTES), times, flags)

/* ---- testing ---- */

FORWARD(int, access, (const char *path, int mode), NOTED(path, USE_TEST), mode)
FORWARD(int, faccessat, (int at, const char *path, int mode, int flags), at, NOTED_AT(at, path, USE_TEST), mode, flags)
FORWARD(int, statx, (int at, const char *path, int flags, unsigned mask, struct statx *to),
	at, NOTED_AT(at, path, USE_TEST), flags, mask, to)
FORWARD(int, stat, (const char *path, struct stat *to), NOTED(path, USE_TEST), to)
FORWARD(int, stat64, (const char *path, struct stat64 *to), NOTED(path, USE_TEST), to)
FORWARD(int, lstat, (const char *path, struct stat *to), NOTED(path, USE_TEST), to)
FORWARD(int, lstat64, (const char *path, struct stat64 *to), NOTED(path, USE_TEST), to)

/* ---- changing directories ---- */

FORWARD(int, mkdir, (const char *path, mode_t mode), NOTED(path, USE_CLAIM), mode)
FORWARD(int, mkdirat, (int at, const char *path, mode_t mode), at, NOTED_AT(at, path, USE_CLAIM), mode)
FORWARD(int, mkfifo, (const char *path, mode_t mode), NOTED(path, USE_CLAIM), mode)
FORWARD(int, mkfifoat, (int at, const char *path, mode_t mode), at, NOTED_AT(at, path, USE_CLAIM), mode)
FORWARD(int, link, (const char *from, const char *to), NOTED(from, USE_WRITE), NOTED(to, USE_CLAIM))
FORWARD(int, linkat, (int from_at, const char *from, int to_at, const char *to, int flags),
	from_at, NOTED_AT(from_at, from, USE_WRITE), to_at, NOTED_AT(to_at, to, USE_CLAIM), flags)
FORWARD(int, symlink, (const char *from, const char *to), from, NOTED(to, USE_CLAIM))
FORWARD(int, symlinkat, (const char *from, int at, const char *to), from, at, NOTED_AT(at, to, USE_CLAIM))
FORWARD(int, unlink, (const char *path), NOTED(path, USE_UNLINK))
FORWARD(int, unlinkat, (int at, const char *path, int flags), at, NOTED_AT(at, path, USE_UNLINK), flags)
FORWARD(int, remove, (const char *path), NOTED(path, USE_UNLINK))
FORWARD(int, rmdir, (const char *path), NOTED(path, USE_UNLINK))
/* clang-format on */

EXPORT int renameat2(int from_at, const char *from, int to_at, const char *to, unsigned flags)
{
	const struct path_at source = {from_at, NOTED_AT(from_at, from, USES_OF_OLD_NAME)};
	const struct path_at target = {to_at, NOTED_AT(to_at, to, USES_OF_NEW_NAME)};
	const int result = REAL(renameat2)(from_at, source.path, to_at, target.path, flags);

	if (result == 0 || errno != EXDEV || !directory_needs_lift(source, target) ||
	    !directory_lift(source, target, flags))
		return result;
	return REAL(renameat2)(from_at, source.path, to_at, target.path, flags);
}

EXPORT int renameat(int from_at, const char *from, int to_at, const char *to)
{
	return renameat2(from_at, from, to_at, to, 0);
}

EXPORT int rename(const char *from, const char *to)
{
	return renameat2(AT_FDCWD, from, AT_FDCWD, to, 0);
}

EXPORT char *mkdtemp(char *path)
{
	char *const created = REAL(mkdtemp)(path);

	if (created && file_journal)
		journal_note_created(created);
	return created;
}

EXPORT int bind(int fd, __CONST_SOCKADDR_ARG address, socklen_t size)
{
	if (file_journal && address.__sockaddr__)
		journal_note_bind(address.__sockaddr__, size);
	return REAL(bind)(fd, address, size);
}
