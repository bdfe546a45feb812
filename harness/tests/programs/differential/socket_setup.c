/* socket, socketpair, bind, listen, accept, connect, their names, options and ioctls. */
#include "socket_frame.h"

CASE(socket)
{
	int pair[2];

	SHOW(socket(0, SOCK_STREAM, 0));
	SHOW(socket(-1, SOCK_STREAM, 0));
	FOR_IP(family)
	{
		SHOW(socket(family, 75, 0));
		SHOW(socket(family, 12, 0));
		SHOW(socket(family, 0, 0));
		SHOW(socket(family, SOCK_RDM, 0));
		SHOW(socket(family, SOCK_RAW, 0));
		SHOW(socket(family, SOCK_STREAM, IPPROTO_UDP));
		SHOW(socket(family, SOCK_STREAM, IPPROTO_ICMP));
		SHOW(socket(family, SOCK_DGRAM, IPPROTO_TCP));
		SHOW(socket(family, SOCK_STREAM, -1));
		SHOW(fcntl(socket(family, SOCK_STREAM | SOCK_CLOEXEC, IPPROTO_TCP), F_GETFD));
		SHOW(fcntl(socket(family, SOCK_DGRAM | SOCK_NONBLOCK, IPPROTO_UDP), F_GETFL));
		SHOW(socketpair(family, SOCK_STREAM, 0, pair));
	}
	SHOW(socketpair(AF_UNIX, SOCK_STREAM, 0, bad));
	closefrom(3);
	setrlimit(RLIMIT_NOFILE, &(struct rlimit){4, 4});
	SHOW(socket(AF_INET, SOCK_STREAM, 0));
	SHOW(socket(AF_INET, SOCK_STREAM, 0));
}

CASE(not_a_socket)
{
	const int fds[] = {-1, CLOSED_FD, open("/dev/null", O_RDWR), open(".", O_PATH)};
	struct socket_name name = unused_name(AF_INET);

	for (size_t i = 0; i < sizeof fds / sizeof *fds; i++) {
		SHOW(bind(fds[i], NAME(name)));
		SHOW(listen(fds[i], 1));
		SHOW(accept(fds[i], NULL, NULL));
		SHOW(connect(fds[i], NAME(name)));
		SHOW(getsockname(fds[i], &name.any, &name.size));
		SHOW(getpeername(fds[i], &name.any, &name.size));
		SHOW(get_int(fds[i], SOL_SOCKET, SO_TYPE));
		SHOW(set_int(fds[i], SOL_SOCKET, SO_RCVTIMEO, 1));
		SHOW(shutdown(fds[i], SHUT_RD));
		SHOW(send(fds[i], BYTES("x"), 0));
		SHOW(recv(fds[i], buffer, 1, 0));
		SHOW(sendmsg(fds[i], bad, 0));
		SHOW(recvmmsg(fds[i], bad, 1, 0, NULL));
	}
}

CASE(bind)
{
	FOR_ALL(family)
	for (int type = SOCK_STREAM; type <= SOCK_DGRAM; type++) {
		struct socket_name name = unused_name(family), wrong = name, taken = name_of(bound(family, type));
		int fd = socket(family, type, 0);

		wrong.any.sa_family = AF_APPLETALK;
		SHOW(bind(fd, bad, name.size));
		SHOW(bind(fd, &name.any, 1));
		SHOW(bind(fd, &name.any, 129));
		SHOW(bind(fd, &name.any, -1));
		SHOW(bind(fd, NAME(wrong)));
		SHOW(bind(fd, NAME(taken)));
		SHOW(bind(fd, NAME(name)));
		name = unused_name(family);
		SHOW(bind(fd, NAME(name)));
	}
	FOR_IP(family)
	{
		struct socket_name foreign = ip_name(family == AF_INET ? "203.0.113.77" : "2001:db8::77", 0);
		int fd = socket(family, SOCK_STREAM, 0);

		SHOW(bind(fd, NAME(foreign)));
		show_name("unbound", name_of(fd));
		SHOW(set_int(fd, IPPROTO_IP, IP_FREEBIND, 1));
		SHOW(bind(fd, NAME(foreign)));
		show_name("bound", name_of(fd));
	}
}

/* A port that is free on one address of the host may be in use on another, if only by a connection in TIME_WAIT. */
static in_port_t port_free_on_all_addresses(int type)
{
	struct socket_name name = ip_name(getenv("DIFFERENTIAL_NO_IPV6") ? "0.0.0.0" : "::", 0);
	int fd = socket(name.any.sa_family, type, 0);

	set_int(fd, IPPROTO_IPV6, IPV6_V6ONLY, 0);
	if (bind(fd, NAME(name)) != 0)
		abort();
	name = name_of(fd);
	close(fd);
	return name.in4.sin_port;
}

static void show_conflict(int type, int option, const char *first, const char *second, bool is_v6_only)
{
	struct socket_name one = ip_name(first, 0), other = ip_name(second, 0);
	int fds[] = {socket(one.any.sa_family, type, 0), socket(other.any.sa_family, type, 0)};

	for (int i = 0; i < 2; i++) {
		set_int(fds[i], SOL_SOCKET, option, 1);
		set_int(fds[i], IPPROTO_IPV6, IPV6_V6ONLY, is_v6_only);
	}
	one.in4.sin_port = other.in4.sin_port = port_free_on_all_addresses(type);
	(void)bind(fds[0], NAME(one));
	printf("type %d, option %d, v6only %d, %s then %s: bind %d", type, option, is_v6_only, first, second,
	       bind(fds[1], NAME(other)));
	printf(", listen %d", listen(fds[0], 1));
	printf(" %d\n", listen(fds[1], 1));
	close(fds[0]);
	close(fds[1]);
}

CASE(port_conflicts)
{
	static const char *const addresses[] = {"0.0.0.0", "127.0.0.1", "127.0.0.2", "::", "::1"};
	static const int options[] = {SO_KEEPALIVE, SO_REUSEADDR, SO_REUSEPORT};
	const int count = getenv("DIFFERENTIAL_NO_IPV6") ? 3 : 5;

	for (int type = SOCK_STREAM; type <= SOCK_DGRAM; type++)
		for (int option = 0; option < 3; option++)
			for (int pair = 0; pair < count * count; pair++)
				for (int is_v6_only = 0; is_v6_only <= (pair / count > 2 || pair % count > 2);
				     is_v6_only++)
					show_conflict(type, options[option], addresses[pair / count],
						      addresses[pair % count], is_v6_only);
}

CASE(time_wait)
{
	for (int reuses = 0; reuses < 2; reuses++) {
		int listener = bound(AF_INET, SOCK_STREAM), client = socket(AF_INET, SOCK_STREAM, 0), again;
		struct socket_name name = name_of(listener);

		set_int(listener, SOL_SOCKET, SO_REUSEADDR, reuses);
		listen(listener, 1);
		connect_to(client, listener);
		close(accept(listener, NULL, NULL));
		SHOW(read(client, buffer, 1));
		close(client);
		close(listener);
		again = socket(AF_INET, SOCK_STREAM, 0);
		set_int(again, SOL_SOCKET, SO_REUSEADDR, 1);
		SHOW(bind(again, NAME(name)));
	}
}

CASE(a_port_is_free_after_exit)
{
	struct socket_name *name = shared_page();

	for (int type = SOCK_STREAM; type <= SOCK_DGRAM; type++) {
		reap(CHILD(*name = name_of(bound(AF_INET, type))));
		SHOW(bind(socket(AF_INET, type, 0), NAME(*name)));
	}
}

CASE(listen_and_accept)
{
	FOR_ALL(family)
	{
		int listener = listening(family, 8), client = socket(family, SOCK_STREAM, 0), fd;
		struct socket_name name = {.size = 4};

		SHOW(listen(bound(family, SOCK_DGRAM), 1));
		SHOW(accept(bound(family, SOCK_DGRAM), NULL, NULL));
		SHOW(accept(client, NULL, NULL));
		SHOW(accept4(listener, NULL, NULL, 1));
		SHOW(events_of(listener, 0));
		SHOW(recv(listener, buffer, 1, MSG_DONTWAIT));
		SHOW(ioctl_int(listener, FIONREAD));
		SHOW(connect_to(client, listener));
		SHOW(listen(client, 1));
		SHOW(events_of(listener, POLLIN));
		fd = TRY(accept4(listener, &name.any, &name.size, SOCK_CLOEXEC | SOCK_NONBLOCK));
		SHOW(name.size);
		SHOW(fcntl(fd, F_GETFL) + fcntl(fd, F_GETFD));
		SHOW(events_of(listener, 0));
		connect_to(socket(family, SOCK_STREAM, 0), listener);
		SHOW(accept(listener, bad, &name.size));
		connect_to(socket(family, SOCK_STREAM, 0), listener);
		SHOW(accept(listener, &name.any, &(socklen_t){-1}));
		connect_to(socket(family, SOCK_STREAM, 0), listener);
		SHOW(accept(listener, &name.any, bad));
		fcntl(listener, F_SETFL, O_NONBLOCK);
		SHOW(accept(listener, NULL, NULL));
	}
	FOR_IP(family)
	{
		int listener = listening(family, 8), client = socket(family, SOCK_STREAM, 0);

		connect_to(client, listener);
		SHOW(shutdown(listener, SHUT_RD));
		SHOW(accept(listener, NULL, NULL));
		SHOW(read(client, buffer, 1));
		SHOW(listen(listener, 1));
		SHOW(connect_to(socket(family, SOCK_STREAM, 0), listener));
		TRY(accept(listener, NULL, NULL));
	}
}

CASE(backlog)
{
	FOR_ALL(family)
	{
		int listener = listening(family, 1);

		for (int i = 0; i < 3; i++) {
			int fd = socket(family, SOCK_STREAM, 0);

			setsockopt(fd, SOL_SOCKET, SO_SNDTIMEO, &(struct timeval){i < 2 ? 10 : 0, 20000},
				   sizeof(struct timeval));
			SHOW(connect_to(fd, listener));
			if (i == 2)
				SHOW(connect_to(fd, listener));
		}
	}
}

CASE(connect)
{
	FOR_ALL(family)
	{
		int listener = listening(family, 8), closed = bound(family, SOCK_STREAM),
		    fd = socket(family, SOCK_STREAM, 0);
		struct socket_name name = name_of(listener), wrong = name;

		wrong.any.sa_family = AF_APPLETALK;
		SHOW(connect(fd, bad, name.size));
		SHOW(connect(fd, &name.any, 1));
		SHOW(connect(fd, &name.any, 129));
		SHOW(connect(fd, NAME(wrong)));
		SHOW(connect_to(fd, closed));
		SHOW(recv(fd, buffer, 1, 0));
		SHOW(connect_to(fd, listener));
		SHOW(connect_to(fd, listener));
		SHOW(write(fd, BYTES("x")));
		SHOW(read(accept(listener, NULL, NULL), buffer, 9));
	}
}

CASE(connect_without_blocking)
{
	FOR_IP(family)
	{
		int listener = listening(family, 8), closed = bound(family, SOCK_STREAM);
		int fd = socket(family, SOCK_STREAM | SOCK_NONBLOCK, 0);
		const struct sockaddr nobody = {.sa_family = AF_UNSPEC};

		SHOW(connect_to(fd, listener));
		SHOW(events_of(fd, POLLOUT));
		SHOW(get_int(fd, SOL_SOCKET, SO_ERROR));
		SHOW(connect_to(fd, listener));
		SHOW(connect_to(fd, listener));
		SHOW(connect(fd, &nobody, sizeof nobody));
		SHOW(read(accept(listener, NULL, NULL), buffer, 1));
		SHOW(connect_to(fd, closed));
		SHOW(events_of(fd, POLLOUT));
		SHOW(connect_to(fd, closed));
		SHOW(connect_to(fd, closed));
		SHOW(events_of(fd, POLLOUT));
		SHOW(get_int(fd, SOL_SOCKET, SO_ERROR));
		SHOW(get_int(fd, SOL_SOCKET, SO_ERROR));
		SHOW(events_of(fd, 0));
		SHOW(getpeername(fd, (void *)buffer, &(socklen_t){99}));
		SHOW(read(fd, buffer, 1));
		SHOW(connect_to(fd, closed));
	}
}

CASE(connecting_is_an_edge)
{
	int listener = listening(AF_INET, 1), fd = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0),
	    epoll = epoll_create1(0);
	struct epoll_event event = {.events = EPOLLIN | EPOLLOUT | EPOLLET};

	epoll_ctl(epoll, EPOLL_CTL_ADD, fd, &event);
	SHOW(epoll_wait(epoll, &event, 1, 0) ? event.events : 0);
	SHOW(connect_to(fd, listener));
	SHOW(epoll_wait(epoll, &event, 1, LONG_MS) ? event.events : 0);
	SHOW(epoll_wait(epoll, &event, 1, 0));
	SHOW(write(accept(listener, NULL, NULL), BYTES("x")));
	SHOW(epoll_wait(epoll, &event, 1, LONG_MS) ? event.events : 0);
}

CASE(names)
{
	FOR_ALL(family)
	{
		struct socket_pair pair = connected(family, SOCK_STREAM);
		struct socket_name name = {.size = sizeof name.storage};

		SHOW(getsockname(pair.client, bad, &name.size));
		SHOW(getsockname(pair.client, &name.any, bad));
		SHOW(getsockname(pair.client, &name.any, NULL));
		SHOW(getpeername(pair.client, &name.any, &(socklen_t){-1}));
		SHOW(getpeername(pair.client, NULL, &(socklen_t){0}));
		SHOW(getpeername(socket(family, SOCK_STREAM, 0), &name.any, &name.size));
		SHOW(getpeername(socket(family, SOCK_DGRAM, 0), &name.any, &name.size));
	}
	FOR_IP(family)
	{
		int listener = socket(family, SOCK_STREAM, 0), client = socket(AF_INET, SOCK_STREAM, 0), fd;
		struct socket_name name;

		set_int(listener, IPPROTO_IPV6, IPV6_V6ONLY, 0);
		listen(listener, 1);
		show_name("listener", name_of(listener));
		name = ip_name("127.0.0.3", name_of(listener).in4.sin_port);
		SHOW(connect(client, NAME(name)));
		name.size = sizeof name.storage;
		fd = accept(listener, &name.any, &name.size);
		show_name("peer", name);
		show_name("server", name_of(fd));
		show_name("client", name_of(client));
	}
}

CASE(options)
{
	static const int values[][3] = {
		{SOL_SOCKET, SO_REUSEADDR, 5},
		{SOL_SOCKET, SO_REUSEPORT, 1},
		{SOL_SOCKET, SO_KEEPALIVE, 1},
		{SOL_SOCKET, SO_BROADCAST, 1},
		{SOL_SOCKET, SO_RCVBUF, 20000},
		{SOL_SOCKET, SO_SNDBUF, 1},
		{SOL_SOCKET, SO_OOBINLINE, 1},
		{SOL_SOCKET, SO_TYPE, 1},
		{SOL_SOCKET, SO_ERROR, 1},
		{SOL_SOCKET, SO_DOMAIN, 1},
		{SOL_SOCKET, SO_PROTOCOL, 1},
		{SOL_SOCKET, SO_ACCEPTCONN, 1},
		{SOL_SOCKET, SO_PRIORITY, 3},
		{SOL_SOCKET, -1, 1},
		{-1, 1, 1},
		{IPPROTO_IP, IP_TOS, 16},
		{IPPROTO_IP, IP_TTL, 9},
		{IPPROTO_IP, IP_TTL, 300},
		{IPPROTO_IP, IP_MTU_DISCOVER, 3},
		{IPPROTO_IP, -1, 1},
		{IPPROTO_IPV6, IPV6_V6ONLY, 1},
		{IPPROTO_IPV6, IPV6_TCLASS, 16},
		{IPPROTO_TCP, TCP_NODELAY, 7},
		{IPPROTO_TCP, TCP_KEEPIDLE, 5},
		{IPPROTO_TCP, TCP_KEEPIDLE, 0},
		{IPPROTO_TCP, TCP_KEEPCNT, 3},
		{IPPROTO_TCP, TCP_KEEPINTVL, 2},
		{IPPROTO_TCP, TCP_USER_TIMEOUT, 900},
		{IPPROTO_TCP, TCP_SYNCNT, 2},
		{IPPROTO_TCP, -1, 1},
		{IPPROTO_UDP, -1, 1},
	};

	FOR_IP(family)
	for (int type = SOCK_STREAM; type <= SOCK_DGRAM; type++) {
		int fd = socket(family, type, 0);

		for (size_t i = 0; i < sizeof values / sizeof *values; i++) {
			printf("%d %d %d: ", type, values[i][0], values[i][1]);
			SHOW(set_int(fd, values[i][0], values[i][1], values[i][2]));
			SHOW(get_int(dup(fd), values[i][0], values[i][1]));
		}
	}
	FOR_ALL(family)
	{
		int fd = socket(family, SOCK_STREAM, 0), value = 1;
		socklen_t size = sizeof value;

		SHOW(setsockopt(fd, SOL_SOCKET, SO_KEEPALIVE, bad, size));
		SHOW(setsockopt(fd, SOL_SOCKET, SO_KEEPALIVE, NULL, size));
		SHOW(setsockopt(fd, SOL_SOCKET, SO_KEEPALIVE, &value, 0));
		SHOW(setsockopt(fd, SOL_SOCKET, SO_KEEPALIVE, &value, -1));
		SHOW(setsockopt(fd, SOL_SOCKET, SO_LINGER, &value, size));
		SHOW(setsockopt(fd, SOL_SOCKET, SO_RCVTIMEO, bad, sizeof(struct timeval)));
		SHOW(setsockopt(fd, SOL_SOCKET, SO_RCVTIMEO, &(struct timeval){0, 1000000}, sizeof(struct timeval)));
		SHOW(getsockopt(fd, SOL_SOCKET, SO_KEEPALIVE, bad, &size));
		SHOW(getsockopt(fd, SOL_SOCKET, SO_KEEPALIVE, &value, NULL));
		SHOW(getsockopt(fd, SOL_SOCKET, SO_KEEPALIVE, &value, &(socklen_t){-1}));
		SHOW((size = 99, getsockopt(fd, SOL_SOCKET, SO_LINGER, buffer, &size), size));
		SHOW((size = 1, getsockopt(fd, SOL_SOCKET, SO_TYPE, buffer, &size), size));
		SHOW(ioctl(fd, FIONREAD, bad));
		SHOW(ioctl(fd, TCGETS, buffer));
	}
}

CASE(accepted_sockets_inherit_options)
{
	int listener = listening(AF_INET, 1), fd;

	set_int(listener, SOL_SOCKET, SO_KEEPALIVE, 1);
	set_int(listener, IPPROTO_TCP, TCP_NODELAY, 1);
	setsockopt(listener, SOL_SOCKET, SO_RCVTIMEO, &(struct timeval){0, 20000}, sizeof(struct timeval));
	SHOW(accept(listener, NULL, NULL));
	connect_to(socket(AF_INET, SOCK_STREAM, 0), listener);
	events_of(listener, POLLIN);
	fd = accept(listener, NULL, NULL);
	SHOW(get_int(fd, SOL_SOCKET, SO_KEEPALIVE));
	SHOW(get_int(fd, IPPROTO_TCP, TCP_NODELAY));
	SHOW(get_int(fd, IPPROTO_TCP, TCP_INFO) & 0xff);
	SHOW(get_int(listener, IPPROTO_TCP, TCP_INFO) & 0xff);
	SHOW(read(fd, buffer, 1));
}
