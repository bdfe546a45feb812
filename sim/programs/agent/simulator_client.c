/* The client side of agent_protocol.h. */
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdarg.h>
#include <stdcountof.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <time.h>
#include <unistd.h>

#include "sim/programs/agent/agent_protocol.h"
#include "sim/programs/agent/stub_agent.h"

const char *node_name(void)
{
	static char name[256];

	if (name[0] == '\0' && gethostname(name, sizeof(name) - 1) != 0)
		(void)snprintf(name, sizeof(name), "unknown");
	return name;
}

const char *path_next_to_program(char path[PATH_MAX], const char *name)
{
	ssize_t size = readlink("/proc/self/exe", path, PATH_MAX - NAME_MAX);

	path[size < 0 ? 0 : size] = '\0';
	(void)strcpy(strrchr(path, '/') == NULL ? path : strrchr(path, '/') + 1, name);
	return path;
}

static int connection(void)
{
	static int socket_fd = -1;
	struct sockaddr_un address = {.sun_family = AF_UNIX};
	char default_path[PATH_MAX];
	const char *path = getenv(AGENT_SOCKET);

	if (path == NULL)
		path = path_next_to_program(default_path, AGENT_SOCKET_NAME);
	if (socket_fd >= 0 || strlen(path) >= sizeof(address.sun_path))
		return socket_fd;
	(void)strcpy(address.sun_path, path);
	socket_fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
	if (socket_fd >= 0 && connect(socket_fd, (const struct sockaddr *)&address, sizeof(address)) != 0) {
		(void)close(socket_fd);
		socket_fd = -1;
	}
	return socket_fd;
}

static bool send_all(int to, const char *text, size_t size)
{
	while (size > 0) {
		ssize_t sent = send(to, text, size, MSG_NOSIGNAL);

		if (sent < 0 && errno == EINTR)
			continue;
		if (sent <= 0)
			return false;
		text += sent;
		size -= (size_t)sent;
	}
	return true;
}

static bool receive_line(int from, char *line)
{
	for (size_t size = 0; size < AGENT_LINE_MAX - 1;) {
		ssize_t got = recv(from, line + size, AGENT_LINE_MAX - 1 - size, 0);

		if (got < 0 && errno == EINTR)
			continue;
		if (got <= 0)
			return false;
		size += (size_t)got;
		line[size] = '\0';
		if (line[size - 1] == '\n') {
			line[size - 1] = '\0';
			return true;
		}
	}
	return false;
}

bool simulator_request(char *response, const char *format, ...)
{
	char request[AGENT_LINE_MAX];
	va_list arguments;
	int size, to = connection();

	response[0] = '\0';
	va_start(arguments, format);
	size = vsnprintf(request, sizeof(request) - 1, format, arguments);
	va_end(arguments);
	if (to < 0 || size < 0 || (size_t)size >= sizeof(request) - 1)
		return false;
	request[size++] = '\n';
	return send_all(to, request, (size_t)size) && receive_line(to, response);
}

/* On how many nodes the resource may run, or for "promote" be promoted. */
static int instances_max(const char *action)
{
	static const char *const promoted[] = {"OCF_RESKEY_CRM_meta_promoted_max", "OCF_RESKEY_CRM_meta_master_max"};
	const char *limit = getenv("OCF_RESKEY_CRM_meta_clone_max");

	for (size_t i = 0; strcmp(action, "promote") == 0 && i < countof(promoted); i++)
		if (getenv(promoted[i]) != NULL)
			limit = getenv(promoted[i]);
	return limit != NULL && atoi(limit) > 0 ? atoi(limit) : 1;
}

void log_action(const char *resource, const char *action, const char *phase, int status)
{
	char line[AGENT_LINE_MAX], response[AGENT_LINE_MAX];
	const char *path = getenv(AGENT_LOG);
	struct timespec now;
	int size, file;

	(void)clock_gettime(CLOCK_REALTIME, &now);
	size = snprintf(line, sizeof(line), "%lld.%06ld %d %s %s %s %s %d\n", (long long)now.tv_sec,
			now.tv_nsec / 1000, instances_max(action), node_name(), resource, action, phase, status);
	if (size < 0 || (size_t)size >= sizeof(line))
		return;
	if (connection() >= 0) {
		(void)simulator_request(response, "log %.*s", size - 1, line);
		return;
	}
	file = path == NULL ? -1 : open(path, O_WRONLY | O_APPEND | O_CREAT | O_CLOEXEC, 0644);
	if (file < 0)
		return;
	if (write(file, line, (size_t)size) != size)
		(void)fprintf(stderr, "votesim-agent: cannot write to %s: %s\n", path, strerror(errno));
	(void)close(file);
}
