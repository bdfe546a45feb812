#include "sim/programs/program_log.h"

#include <ctype.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/machine/node/node_files.h"
#include "sim/machine/preload/log_address.h"
#include "sim/programs/log_message.h"

#define RECENT_LINES 256u

struct recent_line { /* it was passed on, and its copy may still come */
	char *text;  /* NULL: the copy has come */
	uint64_t time_ns;
	bool is_message;
};

struct program_log {
	int fd;
	struct sockaddr_un address;
	process_line_fn *on_line;
	void *ctx;
	bool is_used;
	uint64_t now_ns, tolerance_ns;
	struct recent_line recent[RECENT_LINES]; /* a ring */
	uint32_t recent_count;
};

/* ---- sockets ---- */

static int bind_log_socket(const struct sockaddr_un *address, size_t name_size)
{
	const socklen_t size = (socklen_t)(offsetof(struct sockaddr_un, sun_path) + name_size);
	const int fd = socket(AF_UNIX, SOCK_DGRAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);

	ALWAYS_GETS(fd >= 0);
	if (setsockopt(fd, SOL_SOCKET, SO_PASSCRED, &(int){1}, sizeof(int)) != 0 ||
	    bind(fd, (const struct sockaddr *)address, size) != 0) {
		close(fd);
		return -1;
	}
	process_watch_output(fd);
	return fd;
}

/* Negative: there is none. Empty datagrams have no report, and are skipped. */
static ssize_t next_message_size(int fd)
{
	ssize_t size;

	while ((size = recv(fd, NULL, 0, MSG_PEEK | MSG_TRUNC)) == 0)
		ALWAYS(recv(fd, NULL, 0, 0) == 0);
	return size;
}

/* Returns its text, or NULL. The credentials fill the control buffer, so no descriptor is received. */
static char *receive_log_message(int fd, pid_t *sender)
{
	const ssize_t size = next_message_size(fd);
	_Alignas(struct cmsghdr) char control[CMSG_SPACE(sizeof(struct ucred))] = {0};
	struct iovec data = {.iov_len = (size_t)size};
	struct msghdr message = {
		.msg_iov = &data, .msg_iovlen = 1, .msg_control = control, .msg_controllen = sizeof control};
	struct ucred credentials;
	char *text;

	if (size < 0)
		return NULL;
	data.iov_base = allocate(1, data.iov_len + 1);
	ALWAYS(recvmsg(fd, &message, 0) == size);
	memcpy(&credentials, control + CMSG_LEN(0), sizeof credentials);
	*sender = credentials.pid;
	text = log_message_text(data.iov_base, data.iov_len);
	free(data.iov_base);
	return text;
}

struct program_log *program_log_open(const struct machine *machine, uint32_t program, process_line_fn *on_line,
				     void *ctx)
{
	struct program_log *log = allocate(1, sizeof *log);

	log->on_line = on_line;
	log->ctx = ctx;
	log->address.sun_family = AF_UNIX;
	(void)snprintf(log->address.sun_path + 1, sizeof log->address.sun_path - 1, "%s" LOG_SOCKET_NAME "%u",
		       nodes_socket_prefix(), program);
	machine_network_enter(machine);
	log->fd = bind_log_socket(&log->address, 1 + strlen(program_log_name(log)));
	machine_network_leave();
	if (log->fd >= 0)
		return log;
	free(log);
	return NULL;
}

void program_log_close(struct program_log *log)
{
	if (!log)
		return;
	close(log->fd);
	for (uint32_t i = 0; i < RECENT_LINES; i++)
		free(log->recent[i].text);
	free(log);
}

const char *program_log_name(const struct program_log *log)
{
	return log->address.sun_path + 1;
}

bool program_log_is_used(const struct program_log *log)
{
	return log->is_used;
}

/* ---- lines that come twice ---- */

/* On standard error, a logger may put its tag, the time or the priority before the message. */
bool line_is_copy_of_message(const char *line, const char *message)
{
	const size_t length = strlen(line), prefix = length - strlen(message);

	return prefix <= length && strcmp(line + prefix, message) == 0 &&
	       (!prefix || !isalnum((unsigned char)line[prefix - 1]));
}

/* Takes over `text`. */
static void remember_line(struct program_log *log, char *text, bool is_message)
{
	struct recent_line *oldest = &log->recent[log->recent_count++ % RECENT_LINES];

	free(oldest->text);
	oldest->text = text;
	oldest->time_ns = log->now_ns;
	oldest->is_message = is_message;
}

/* True: the other channel has had this line. Each line excuses one copy. */
static bool consume_recent(struct program_log *log, const char *text, bool is_message)
{
	for (uint32_t age = 1; log->is_used && age <= RECENT_LINES; age++) {
		struct recent_line *recent = &log->recent[(log->recent_count - age) % RECENT_LINES];

		if (log->now_ns - recent->time_ns > log->tolerance_ns)
			break;
		if (!recent->text || recent->is_message == is_message ||
		    !(is_message ? line_is_copy_of_message(recent->text, text)
				 : line_is_copy_of_message(text, recent->text)))
			continue;
		free(recent->text);
		recent->text = NULL;
		return true;
	}
	return false;
}

bool program_log_has_had(struct program_log *log, const char *line, bool is_message, uint64_t now_ns,
			 uint64_t tolerance_ns)
{
	log->now_ns = now_ns;
	log->tolerance_ns = tolerance_ns;
	if (consume_recent(log, line, is_message))
		return true;
	remember_line(log, text_copy(line), is_message);
	return false;
}

/* ---- messages ---- */

static void pass_on_message(struct program_log *log, char *text)
{
	char *rest;

	log->is_used = true;
	for (const char *line = strtok_r(text, "\n", &rest); line; line = strtok_r(NULL, "\n", &rest))
		log->on_line(log->ctx, STREAM_OF_MESSAGES, line, strlen(line));
}

bool program_log_receive(struct program_log *log)
{
	pid_t sender;
	char *text = receive_log_message(log->fd, &sender);

	if (!text)
		return false;
	pass_on_message(log, text);
	free(text);
	return true;
}

/* ---- the node's /dev/log ---- */

int dev_log_listen(uint32_t node)
{
	static const struct sockaddr_un address = {AF_UNIX, SYSLOG_PATH};
	int fd;

	ALWAYS(!nodes_isolation_warning()); /* the path would be the host's */
	node_memory_enter(node);
	(void)unlink(SYSLOG_PATH);
	fd = bind_log_socket(&address, sizeof SYSLOG_PATH);
	(void)chmod(SYSLOG_PATH, 0666);
	node_memory_leave();
	return fd;
}

bool dev_log_distribute(int fd, struct program_log *(*log_of)(void *ctx, pid_t sender), void *ctx)
{
	bool has_received = false;
	pid_t sender;

	for (char *text; (text = receive_log_message(fd, &sender)); free(text)) {
		struct program_log *log = log_of(ctx, sender);

		if (log)
			pass_on_message(log, text);
		has_received = true;
	}
	return has_received;
}
