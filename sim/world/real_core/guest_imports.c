/*
 * What a guest may import; all else is denied. Only functions that touch nothing but their arguments are the host's
 * own. No import reaches a file, the host's clock or the network.
 */
#include <ctype.h>
#include <errno.h>
#include <fcntl.h>
#include <stdarg.h>
#include <stdcountof.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/time.h>
#include <syslog.h>
#include <time.h>

#include "sim/world/real_core/guest.h"
#include "sim/world/real_core/guest_guard.h"
#include "sim/world/real_core/guest_map.h"
#include "sim/world/real_core/guest_text.h"

#define VOTES_FILE "/ev_tracking"
#define VOTES_FD 100
#define LOG_CALLS_MAX 1000000u /* in one call; ends a loop at the same place on every machine */
#define LOG_LINE_MAX 512u

static long succeed(void)
{
	return 0;
}

static void *any_object(void)
{
	return running_guest->build->denied + running_guest->build->symbol_count + GUEST_DAEMON_SLOTS;
}

/* ---- starting and ending ---- */

static void start_main(int (*main_function)(int, char **, char **))
{
	running_guest->call.main = main_function;
	guest_finish();
}

static int next_option(void)
{
	const int option = running_guest->call.option;

	running_guest->call.option = -1;
	return option;
}

static void exit_process(int status)
{
	guest_fail("it exits with status %d", status);
}

static void abort_process(void)
{
	guest_fail("it calls abort()");
}

static void fail_assertion(const char *condition, const char *file, unsigned line, const char *function)
{
	running_guest->call.log_calls = 0; /* this place is exact */
	guest_fail("%s:%u: %s: Assertion `%s' failed", basename(file), line, function, condition);
}

static void fail_stack_check(void)
{
	guest_fail("stack smashing detected");
}

/* ---- its corosync.conf: the only stream, and closing it ends the boot ---- */

static void *open_stream(void)
{
	errno = ENOENT;
	return running_guest->call.file ? any_object() : NULL;
}

static int is_at_end(void)
{
	return !*running_guest->call.file;
}

static char *read_line(char *line, int size)
{
	const char *rest = running_guest->call.file;
	size_t length = strcspn(rest, "\n");

	length += rest[length] == '\n';
	length = length < (size_t)size ? length : (size_t)size - 1;
	running_guest->call.file += length;
	*(char *)mempcpy(line, rest, length) = '\0';
	return length ? line : NULL;
}

static char *read_line_checked(char *line, size_t, int size)
{
	return read_line(line, size);
}

/* ---- the file of expected_votes_tracking ---- */

static bool is_votes_file(const char *path)
{
	const char *name = strrchr(path, '/');

	errno = ENOENT;
	return name && strcmp(name, VOTES_FILE) == 0;
}

static int open_file(const char *path, int flags)
{
	struct guest_state *state = &running_guest->state;

	state->has_stored_votes |= flags & O_CREAT && is_votes_file(path);
	if (!is_votes_file(path) || !state->has_stored_votes)
		return -1;
	state->is_file_open = true;
	state->is_file_read = false;
	return VOTES_FD;
}

static int create_file(const char *path)
{
	return open_file(path, O_CREAT);
}

static bool is_open(int fd)
{
	errno = EBADF;
	return fd == VOTES_FD && running_guest->state.is_file_open;
}

static ssize_t read_file(int fd, void *bytes, size_t size)
{
	struct guest_state *state = &running_guest->state;

	if (!is_open(fd))
		return -1;
	if (state->is_file_read || size < sizeof state->stored_votes)
		return 0;
	state->is_file_read = true;
	memcpy(bytes, &state->stored_votes, sizeof state->stored_votes);
	return sizeof state->stored_votes;
}

static ssize_t write_file(int fd, const void *bytes, size_t size)
{
	struct guest_state *state = &running_guest->state;

	if (!is_open(fd))
		return -1;
	if (!state->is_file_read && size == sizeof state->stored_votes &&
	    memcmp(&state->stored_votes, bytes, size) != 0) {
		memcpy(&state->stored_votes, bytes, size);
		(void)guest_output(OUTPUT_STORED, 0, state->stored_votes, 0);
	}
	state->is_file_read = true;
	return (ssize_t)size;
}

static long seek_file(int fd, long offset, int whence)
{
	if (!is_open(fd))
		return -1;
	running_guest->state.is_file_read = offset != 0 || whence != SEEK_SET;
	return offset;
}

static int flush_file(int fd)
{
	return is_open(fd) ? 0 : -1;
}

static int close_file(int fd)
{
	const int result = flush_file(fd);

	running_guest->state.is_file_open &= result != 0;
	return result;
}

/* ---- clocks: each shows the virtual time ---- */

static time_t read_seconds(time_t *seconds)
{
	const time_t now = (time_t)(guest_now_ns() / 1000000000);

	if (seconds)
		*seconds = now;
	return now;
}

static int read_clock(clockid_t, struct timespec *now)
{
	*now = (struct timespec){read_seconds(NULL), (long)(guest_now_ns() % 1000000000)};
	return 0;
}

static int read_time_of_day(struct timeval *now)
{
	*now = (struct timeval){read_seconds(NULL), (suseconds_t)(guest_now_ns() % 1000000000 / 1000)};
	return 0;
}

/* ---- logging ---- */

/* The guest only hands the result to log_line(), so the format serves as libqb's call site. */
static const char *log_site(const char *function, const char *file, const char *format, uint8_t priority,
			    uint32_t line)
{
	struct real_core *guest = running_guest;

	guest->state.place.function = function;
	guest->state.place.file = file;
	guest->state.place.line = line;
	if (++guest->call.log_calls > LOG_CALLS_MAX)
		guard_stop(GUARD_ENDLESS);
	return priority <= LOG_WARNING ? format : NULL;
}

static const char *log_site_with_id(const char *, const char *function, const char *file, const char *format,
				    uint8_t priority, uint32_t line)
{
	return log_site(function, file, format, priority, line);
}

static void log_line(const char *format, ...)
{
	char line[LOG_LINE_MAX];
	va_list arguments;

	if (!format)
		return;
	va_start(arguments, format);
	(void)vsnprintf(line, sizeof line, format, arguments);
	va_end(arguments);
	line[strcspn(line, "\n")] = '\0';
	strcpy(guest_output(OUTPUT_LOG, 0, 0, strlen(line) + 1), line);
}

/* Only `corosync -v` prints, and its first line is all that is wanted. */
static int print_list(const char *format, va_list arguments)
{
	if (!running_guest->call.is_version_wanted)
		return 0;
	(void)vsnprintf(running_guest->stop_reason, sizeof running_guest->stop_reason, format, arguments);
	guest_finish();
}

static int print(const char *format, ...)
{
	va_list arguments;

	va_start(arguments, format);
	(void)print_list(format, arguments);
	va_end(arguments);
	return 0;
}

static int print_checked(int, const char *format, ...)
{
	va_list arguments;

	va_start(arguments, format);
	(void)print_list(format, arguments);
	va_end(arguments);
	return 0;
}

static int print_line(const char *line)
{
	return print("%s", line);
}

/* ---- _FORTIFY_SOURCE: glibc's own functions would abort the host ---- */

static void check_fits(size_t size, size_t capacity)
{
	if (size > capacity)
		guest_fail("buffer overflow detected");
}

static int snprintf_checked(char *to, size_t size, int, size_t capacity, const char *format, ...)
{
	va_list arguments;
	int length;

	check_fits(size, capacity);
	va_start(arguments, format);
	length = guest_vsnprintf(to, size, format, arguments);
	va_end(arguments);
	return length;
}

static int sprintf_checked(char *to, int, size_t capacity, const char *format, ...)
{
	va_list arguments;
	int length;

	va_start(arguments, format);
	length = vsnprintf(to, capacity < GUEST_HEAP_BYTES ? capacity : GUEST_HEAP_BYTES, format, arguments);
	va_end(arguments);
	check_fits((size_t)length + 1, capacity);
	return length;
}

static void *memmove_checked(void *to, const void *from, size_t size, size_t capacity)
{
	check_fits(size, capacity);
	return memmove(to, from, size);
}

static void *memset_checked(void *to, int byte, size_t size, size_t capacity)
{
	check_fits(size, capacity);
	return guest_memset(to, byte, size);
}

static char *strcpy_checked(char *to, const char *from, size_t capacity)
{
	return memmove_checked(to, from, strlen(from) + 1, capacity);
}

static char *strncpy_checked(char *to, const char *from, size_t size, size_t capacity)
{
	return memcpy(memset_checked(to, 0, size, capacity), from, strnlen(from, size));
}

static char *strncat_checked(char *to, const char *from, size_t size, size_t capacity)
{
	check_fits(strlen(to) + strnlen(from, size) + 1, capacity);
	return strncat(to, from, size);
}

static char *strcat_checked(char *to, const char *from, size_t capacity)
{
	return strncat_checked(to, from, GUEST_HEAP_BYTES, capacity);
}

/* ---- libqb and libcorosync_common ---- */

/* The first map that corosync creates is its cmap. */
static struct guest_map *create_map(void)
{
	struct guest_map *map = guest_map_create();

	if (!running_guest->state.cmap)
		running_guest->state.cmap = map;
	return map;
}

static int error_of_result(int result)
{
	return result >= 0 ? VQ_OK : vq_error_from_errno(-result);
}

static const char *errno_text(void)
{
	return "system error";
}

static const char *error_text(int error)
{
	return vq_error_name(error) ? vq_error_name(error) : "UNKNOWN";
}

/* ---- the list ---- */

static void *const no_stream;
static const uint64_t stack_canary = 0x5ca1ab1e0ddba100u;

/* clang-format off */
#define AS(name, function) {name, (const void *)(function)}
/* clang-format on */
#define SAME(function) AS(#function, function)

static const struct {
	const char *name; /* with a final '*', a prefix */
	const void *address;
} imports[] = {
	/* clang-format off */
	SAME(memchr), SAME(memcmp), SAME(memcpy), SAME(memmove), AS("memset", guest_memset), AS("bcmp", memcmp),
	SAME(strcmp), SAME(strncmp), SAME(strcasecmp), SAME(strncasecmp), SAME(strlen), SAME(strnlen),
	SAME(strcpy), SAME(strncpy), SAME(stpcpy), SAME(strcat), SAME(strncat),
	SAME(strchr), SAME(strrchr), SAME(strstr), SAME(strspn), SAME(strcspn), SAME(strtok_r), SAME(strsep),
	SAME(strtol), SAME(strtoul), SAME(strtoll), SAME(strtoull), SAME(atoi), SAME(abs), SAME(qsort),
	AS("__isoc23_strtol", strtol), AS("__isoc23_strtoul", strtoul),
	AS("__isoc23_strtoll", strtoll), AS("__isoc23_strtoull", strtoull),
	AS("sscanf", guest_sscanf), AS("__isoc99_sscanf", guest_sscanf), AS("__isoc23_sscanf", guest_sscanf),
	AS("snprintf", guest_snprintf), SAME(sprintf), SAME(vsnprintf),
	SAME(__ctype_b_loc), SAME(__ctype_tolower_loc), SAME(__ctype_toupper_loc), SAME(__errno_location),

	AS("malloc", guest_malloc), AS("calloc", guest_calloc), AS("realloc", guest_realloc),
	AS("free", guest_free), AS("strdup", guest_strdup), AS("strerror", errno_text),
	AS("qb_strerror_r", errno_text),

	AS("__snprintf_chk", snprintf_checked), AS("__sprintf_chk", sprintf_checked),
	AS("__memcpy_chk", memmove_checked), AS("__memmove_chk", memmove_checked), AS("__memset_chk", memset_checked),
	AS("__strcpy_chk", strcpy_checked), AS("__strncpy_chk", strncpy_checked),
	AS("__strcat_chk", strcat_checked), AS("__strncat_chk", strncat_checked),

	AS("__libc_start_main", start_main), AS("getopt", next_option), AS("getenv", succeed), AS("signal", succeed),
	AS("exit", exit_process), AS("abort", abort_process), AS("__assert_fail", fail_assertion),
	AS("__stack_chk_fail", fail_stack_check), AS("pthread_mutex_*", succeed),
	/* arm64; without hardware capabilities, libgcc uses the atomic instructions that every processor has */
	AS("__stack_chk_guard", &stack_canary), AS("__getauxval", succeed),
	/* the runtimes of coverage builds */
	AS("__cxa_atexit", succeed), AS("getpid", succeed), AS("setenv", succeed), AS("mkdir", succeed),

	AS("fopen", open_stream), AS("fopen64", open_stream), AS("feof", is_at_end), AS("fclose", guest_finish),
	AS("fgets", read_line), AS("__fgets_chk", read_line_checked),
	AS("open", open_file), AS("open64", open_file), AS("creat", create_file), AS("creat64", create_file),
	AS("read", read_file), AS("__read_chk", read_file), AS("write", write_file),
	AS("lseek", seek_file), AS("lseek64", seek_file),
	AS("fdatasync", flush_file), AS("fsync", flush_file), AS("close", close_file), AS("umask", succeed),

	AS("time", read_seconds), AS("clock_gettime", read_clock), AS("gettimeofday", read_time_of_day),
	AS("qb_util_nano_current_get", guest_now_ns), AS("qb_util_nano_from_epoch_get", guest_now_ns),

	AS("printf", print), AS("__printf_chk", print_checked), AS("puts", print_line),
	AS("fprintf", succeed), AS("__fprintf_chk", succeed), AS("syslog", succeed), AS("__syslog_chk", succeed),
	AS("fputs", succeed), AS("fwrite", succeed), AS("fflush", succeed), AS("perror", succeed),
	AS("stdout", &no_stream), AS("stderr", &no_stream),
	AS("qb_log_callsite_get", log_site), AS("qb_log_callsite_get2", log_site_with_id),
	AS("qb_log_real_", log_line), AS("qb_log_*", succeed),

	AS("qb_trie_create", create_map), AS("qb_skiplist_create", create_map),
	AS("qb_map_get", guest_map_get), AS("qb_map_put", guest_map_put), AS("qb_map_rm", guest_map_remove),
	AS("qb_map_iter_create", guest_map_iterate), AS("qb_map_pref_iter_create", guest_map_iterate_prefix),
	AS("qb_map_iter_next", guest_map_next), AS("qb_map_iter_free", guest_map_iterator_free),
	AS("qb_map_notify_add", guest_map_track), AS("qb_map_notify_del_2", guest_map_untrack),
	AS("qb_ipcs_create", any_object), AS("qb_ipcs_*", succeed), AS("qb_map_destroy", succeed),
	AS("qb_hdb_create", succeed),
	AS("qb_to_cs_error", error_of_result), AS("cs_strerror", error_text),
	/* clang-format on */
};

void *guest_import(const char *name)
{
	for (size_t i = 0; i < countof(imports); i++) {
		const size_t length = strcspn(imports[i].name, "*");

		if (strncmp(name, imports[i].name, length) == 0 && (imports[i].name[length] || !name[length]))
			return (void *)(uintptr_t)imports[i].address;
	}
	return NULL;
}
