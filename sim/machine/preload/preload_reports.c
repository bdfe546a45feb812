#include "sim/machine/preload/preload_reports.h"

#include <errno.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <unistd.h>

#include "sim/machine/preload/preload_syslog.h"
#include "sim/machine/preload/preload_thread.h"
#include "sim/world/library_call.h"

static bool is_reporting(void)
{
	return page && my_program < SHARED_CLIENTS;
}

static void push_own_report(struct process_report *report)
{
	report->program = my_program;
	report->pid = (uint32_t)getpid();
	report_ring_push(&page->reports, report);
}

/* The exit is reported after all destructors, when another library's fstat(), such as libfaketime's, may crash. */
static uint32_t pipe_inode(int fd)
{
	struct stat file;

	return REAL(syscall)(SYS_fstat, fd, &file) == 0 && S_ISFIFO(file.st_mode) ? (uint32_t)file.st_ino : 0;
}

/* False: it has no unread bytes, or is no pipe. */
static bool measure_pipe(int fd, struct process_report *report)
{
	*report = (struct process_report){.action = ACTION_WRITES, .output = pipe_inode(fd)};
	return report->output && ioctl(fd, FIONREAD, &report->value) == 0 && report->value;
}

/* Some functions of glibc write without passing this library. What is in another pipe now precedes this call. */
static void report_other_pipes(uint32_t inode)
{
	struct process_report report;

	for (int fd = STDOUT_FILENO; fd <= STDERR_FILENO; fd++)
		if (measure_pipe(fd, &report) && report.output != inode) {
			report.action = ACTION_FINDS_OUTPUT;
			push_own_report(&report);
		}
}

bool is_log_socket(int fd)
{
	const int error = errno;
	struct sockaddr_un peer = {0};

	if (saved_log_socket())
		(void)getpeername(fd, (struct sockaddr *)&peer, &(socklen_t){sizeof peer - 1});
	errno = error;
	return peer.sun_family == AF_UNIX && strcmp(peer.sun_path + 1, saved_log_socket()) == 0;
}

/* Without turns, votesim reads the pipes at any moment, so their levels mean nothing. */
void report_message(void)
{
	const int error = errno;

	if (!is_reporting() || !page->has_turns)
		return;
	report_other_pipes(0);
	push_own_report(&(struct process_report){.action = ACTION_LOGS});
	errno = error;
}

void report_spooled(void)
{
	const int error = errno;

	if (!is_reporting())
		return;
	if (page->has_turns)
		report_other_pipes(0);
	push_own_report(&(struct process_report){.action = ACTION_SPOOLS});
	errno = error;
}

void report_write(int fd)
{
	const int error = errno;
	struct process_report report;

	if (!is_reporting() || !page->has_turns)
		return;
	if (measure_pipe(fd, &report)) {
		report_other_pipes(report.output);
		push_own_report(&report);
	} else if (!report.output && is_log_socket(fd)) {
		report_message();
	}
	errno = error;
}

void report_process(enum process_action action, uint32_t value)
{
	struct process_report report = {.action = action, .value = value};
	const int error = errno;

	if (!is_reporting())
		return;
	if ((action >= ACTION_CRASHES || action == ACTION_HANDLES) && page->has_turns)
		report_other_pipes(0);
	if (action <= ACTION_EXECUTES)
		report.host_pid = atomic_load(&my_slot()->pid);
	if (action == ACTION_EXECUTES || action == ACTION_ENDS) {
		report.input = pipe_inode(STDIN_FILENO);
		report.output = pipe_inode(STDOUT_FILENO);
	}
	prctl(PR_GET_NAME, report.name);
	push_own_report(&report);
	errno = error;
}

static const char *file_of_code(const void *code)
{
	Dl_info info;

	return dladdr(code, &info) && info.dli_fname ? info.dli_fname : "";
}

/* RTLD_NEXT misses a libqb that ctypes has loaded. The open handle keeps it loaded. */
static void *libqb_function(const char *name, const void *caller)
{
	const void *next = dlsym(RTLD_NEXT, name);

	return dlsym(dlopen(file_of_code(next ? next : caller), RTLD_LAZY | RTLD_NOLOAD), name);
}

#define WRAPPED_LIBQB(name)                                                                          \
	__extension__({                                                                              \
		static __typeof__(&name) real;                                                       \
		if (!real)                                                                           \
			real = (__typeof__(real))libqb_function(#name, __builtin_return_address(0)); \
		real;                                                                                \
	})

/* Flow control fails a multicast inside the library, so corosync does not learn of it. */
EXPORT ssize_t qb_ipcc_sendv(void *handle, const struct iovec *parts, size_t count)
{
	const ssize_t sent = WRAPPED_LIBQB(qb_ipcc_sendv)(handle, parts, count);

	if (sent == -EAGAIN && is_reporting() && strstr(file_of_code(__builtin_return_address(0)), "libcpg.so"))
		page->clients[my_program].has_failed_multicast = 1;
	return sent;
}

static void report_failed_call(const void *caller, uint32_t id, int error)
{
	const char *library = file_of_code(caller);
	const struct library_call call = {strstr(library, "/libquorum.so") != NULL, id, (uint32_t)error};

	if ((call.is_of_libquorum || strstr(library, "/libvotequorum.so")) && library_call_error_is_new(call))
		report_process(ACTION_FAILS_CALL, library_call_encode(call));
}

EXPORT void *qb_ipcc_connect(const char *name, size_t size_max)
{
	void *handle = WRAPPED_LIBQB(qb_ipcc_connect)(name, size_max);

	if (!handle)
		report_failed_call(__builtin_return_address(0), LIBRARY_CONNECT, errno);
	return handle;
}

EXPORT ssize_t qb_ipcc_sendv_recv(void *handle, const struct iovec *parts, uint32_t count, void *response,
				  size_t size_max, int32_t timeout_ms)
{
	const ssize_t size = WRAPPED_LIBQB(qb_ipcc_sendv_recv)(handle, parts, count, response, size_max, timeout_ms);

	if (size < 0 && count)
		report_failed_call(__builtin_return_address(0), *(const uint32_t *)parts->iov_base, (int)-size);
	return size;
}

EXPORT ssize_t qb_ipcc_event_recv(void *handle, void *event, size_t size_max, int32_t timeout_ms)
{
	const ssize_t size = WRAPPED_LIBQB(qb_ipcc_event_recv)(handle, event, size_max, timeout_ms);

	if (size == -ENOTCONN)
		report_failed_call(__builtin_return_address(0), LIBRARY_DISPATCH, ENOTCONN);
	return size;
}
