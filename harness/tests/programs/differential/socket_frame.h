/* Helpers of the differential tests of sockets. They use only loopback, and ports that the kernel has assigned. */
#ifndef HARNESS_TESTS_PROGRAMS_DIFFERENTIAL_SOCKET_FRAME_H
#define HARNESS_TESTS_PROGRAMS_DIFFERENTIAL_SOCKET_FRAME_H

#include "frame.h"

#include <arpa/inet.h>
#include <linux/sockios.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/epoll.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <sys/un.h>

struct socket_name {
	union {
		struct sockaddr any;
		struct sockaddr_in in4;
		struct sockaddr_in6 in6;
		struct sockaddr_un local;
		struct sockaddr_storage storage;
	};
	socklen_t size;
};

struct socket_pair {
	int client, server;
};

#define NAME(name) &(name).any, (name).size
#define BYTES(text) text, sizeof text - 1
#define FOR_IP(family) for (int family = first_family(false); family; family = next_family(family))
#define FOR_ALL(family) for (int family = first_family(true); family; family = next_family(family))

static char buffer[70000];

static inline int first_family(bool with_unix)
{
	printf("-- %s\n", with_unix ? "AF_UNIX" : "AF_INET");
	return with_unix ? AF_UNIX : AF_INET;
}

/* A container may have no ::1. The test then sets this variable, for the node too. */
static inline int next_family(int family)
{
	if (family == AF_INET6 || (family == AF_INET && getenv("DIFFERENTIAL_NO_IPV6")))
		return 0;
	printf("-- %s\n", family == AF_UNIX ? "AF_INET" : "AF_INET6");
	return family == AF_UNIX ? AF_INET : AF_INET6;
}

static inline struct socket_name ip_name(const char *address, in_port_t network_port)
{
	struct socket_name name = {.in4 = {.sin_family = AF_INET, .sin_port = network_port}, .size = sizeof name.in4};

	if (inet_pton(AF_INET, address, &name.in4.sin_addr) == 1)
		return name;
	name.in6 = (struct sockaddr_in6){.sin6_family = AF_INET6, .sin6_port = network_port};
	name.size = sizeof name.in6;
	inet_pton(AF_INET6, address, &name.in6.sin6_addr);
	return name;
}

/* Loopback with port 0, or a new path. */
static inline struct socket_name unused_name(int family)
{
	static int count;
	struct socket_name name = {.local = {.sun_family = AF_UNIX}, .size = sizeof name.local};

	snprintf(name.local.sun_path, sizeof name.local.sun_path, "socket%d", ++count);
	return family == AF_UNIX ? name : ip_name(family == AF_INET ? "127.0.0.1" : "::1", 0);
}

static inline struct socket_name name_of(int fd)
{
	struct socket_name name = {.size = sizeof name.storage};

	getsockname(fd, &name.any, &name.size);
	return name;
}

static inline void show_name(const char *what, struct socket_name name)
{
	char text[INET6_ADDRSTRLEN] = "";

	inet_ntop(name.any.sa_family,
		  name.any.sa_family == AF_INET ? (void *)&name.in4.sin_addr : &name.in6.sin6_addr, text,
		  sizeof text);
	printf("%s: family %d, size %u, %s, %s\n", what, name.any.sa_family, name.size, text,
	       name.in4.sin_port ? "a port" : "no port");
}

static inline int bound(int family, int type)
{
	struct socket_name name = unused_name(family);
	int fd = socket(family, type, 0);

	(void)bind(fd, NAME(name));
	return fd;
}

static inline int listening(int family, int backlog)
{
	int fd = bound(family, SOCK_STREAM);

	listen(fd, backlog);
	return fd;
}

static inline int connect_to(int fd, int other)
{
	struct socket_name name = name_of(other);

	return connect(fd, NAME(name));
}

static inline struct socket_pair connected(int family, int type)
{
	struct socket_pair pair = {bound(family, type),
				   type == SOCK_STREAM ? listening(family, 1) : bound(family, type)};
	int listener = pair.server;

	connect_to(pair.client, pair.server);
	if (type != SOCK_STREAM) {
		connect_to(pair.server, pair.client);
		return pair;
	}
	pair.server = accept(listener, NULL, NULL);
	close(listener);
	return pair;
}

static inline int set_int(int fd, int level, int name, int value)
{
	return setsockopt(fd, level, name, &value, sizeof value);
}

static inline int get_int(int fd, int level, int name)
{
	int value = 0;

	return getsockopt(fd, level, name, &value, &(socklen_t){sizeof value}) == 0 ? value : -1;
}

static inline int ioctl_int(int fd, unsigned long request)
{
	int value = 0;

	return ioctl(fd, request, &value) == 0 ? value : -1;
}

/* Waits for the events, then returns all that are pending. */
static inline int events_of(int fd, short awaited)
{
	struct pollfd single = {fd, awaited, 0};

	poll(&single, 1, awaited ? LONG_MS : 0);
	single.events = POLLIN | POLLOUT | POLLRDHUP | POLLPRI;
	poll(&single, 1, 0);
	return single.revents;
}

static inline void reset(int fd)
{
	setsockopt(fd, SOL_SOCKET, SO_LINGER, &(struct linger){1, 0}, sizeof(struct linger));
	close(fd);
}

#endif
