/* The calls that send and receive, and how connections end. */
#include "socket_frame.h"

#include <linux/errqueue.h>
#include <netinet/udp.h>
#include <sys/sendfile.h>

#define MESSAGE(...) (&(struct msghdr){.msg_iov = &(struct iovec){buffer, 4}, .msg_iovlen = 1, __VA_ARGS__})

CASE(bad_arguments)
{
	FOR_ALL(family)
	for (int type = SOCK_STREAM; type <= SOCK_DGRAM; type++) {
		struct socket_pair pair = connected(family, type);
		struct socket_name name = name_of(pair.server);
		int fd = pair.client;

		SHOW(send(fd, bad, 4, 0));
		SHOW(sendto(fd, buffer, 4, 0, bad, name.size));
		SHOW(sendto(fd, buffer, 4, 0, &name.any, -1));
		SHOW(sendmsg(fd, bad, 0));
		SHOW(sendmsg(fd, &(struct msghdr){.msg_iov = bad, .msg_iovlen = 1}, 0));
		SHOW(sendmsg(fd, &(struct msghdr){.msg_iov = (void *)buffer, .msg_iovlen = 1025}, 0));
		SHOW(sendmsg(fd, &(struct msghdr){.msg_iov = &(struct iovec){buffer, -1}, .msg_iovlen = 1}, 0));
		SHOW(sendmsg(fd, MESSAGE(.msg_name = &name, .msg_namelen = -1), 0));
		SHOW(sendmsg(fd, MESSAGE(.msg_control = bad, .msg_controllen = 32), 0));
		SHOW(sendmmsg(fd, bad, 1, 0));
		SHOW(RAW(writev, fd, bad, 1));
		SHOW(RAW(writev, fd, buffer, -1));
		SHOW(RAW(readv, fd, bad, 1));
		SHOW(read(fd, buffer, 0));
		SHOW(recvmsg(fd, bad, 0));
		SHOW(recvmsg(fd, &(struct msghdr){.msg_iov = (void *)buffer, .msg_iovlen = 1025}, 0));
		SHOW(recvmmsg(fd, bad, 1, 0, NULL));
		SHOW(recvmmsg(fd, (void *)buffer, 1, 0, bad));
		SHOW(recvmmsg(fd, (void *)buffer, 1, 0, TIME(-1, 0)));
		SHOW(recvmmsg(fd, (void *)buffer, 1, 0, TIME(0, 1000 * MS)));
		SHOW(recv(fd, buffer, 4, MSG_DONTWAIT));
		if (family != AF_UNIX)
			SHOW(recv(fd, buffer, 4, MSG_ERRQUEUE));
		for (int i = 0; i < 3; i++)
			send(pair.server, buffer, 4, 0);
		SHOW(recv(fd, bad, 4, 0));
		SHOW(recvfrom(fd, buffer, 4, 0, &name.any, &(socklen_t){-1}));
		SHOW(recvfrom(fd, buffer, 4, 0, &name.any, bad));
		SHOW(shutdown(fd, 3));
	}
}

CASE(unconnected)
{
	catch_signal(SIGPIPE, 0);
	FOR_ALL(family)
	for (int type = SOCK_STREAM; type <= SOCK_DGRAM; type++) {
		int fd = socket(family, type, 0);

		SHOW(events_of(fd, 0));
		SHOW(send(fd, buffer, 1, MSG_NOSIGNAL));
		SHOW(write(fd, buffer, 1));
		SHOW(caught);
		SHOW(recv(fd, buffer, 1, MSG_DONTWAIT));
		SHOW(shutdown(fd, SHUT_WR));
	}
}

CASE(stream_flags)
{
	FOR_ALL(family)
	{
		struct socket_pair pair = connected(family, SOCK_STREAM);
		struct iovec parts[100];
		struct msghdr many = {.msg_iov = parts, .msg_iovlen = 100};
		pid_t child;

		for (int i = 0; i < 100; i++)
			parts[i] = (struct iovec){buffer + 3 * i, 3};
		SHOW(send(pair.client, BYTES("abcdef"), 0));
		SHOW(recv(pair.server, buffer, 4, MSG_PEEK));
		SHOW(ioctl_int(pair.server, FIONREAD));
		SHOW(recv(pair.server, buffer, 2, MSG_TRUNC));
		SHOW(recv(pair.server, buffer, 9, 0) + buffer[0]);
		SHOW(sendmsg(pair.client, &many, 0));
		SHOW(recv(pair.server, buffer, 2, 0));
		child = WHEN_BLOCKED(send(pair.client, BYTES("12345"), 0));
		SHOW(recvmsg(pair.server, &many, MSG_WAITALL) + buffer[299]);
		reap(child);
		child = WHEN_BLOCKED(shutdown(pair.client, SHUT_WR));
		SHOW(recv(pair.server, buffer, 9, MSG_WAITALL));
		reap(child);
	}
}

/* On a host without CONFIG_AF_UNIX_OOB, a node leaves the urgent byte in the stream, as SO_OOBINLINE does. */
static void show_urgent_data_inline(struct socket_pair pair)
{
	set_int(pair.server, SOL_SOCKET, SO_OOBINLINE, 1);
	SHOW(send(pair.client, BYTES("ab!"), MSG_OOB));
	for (int i = 0; i < 3; i++)
		SHOW(recv(pair.server, buffer, 1, 0) + buffer[0]);
}

CASE(urgent_data)
{
	struct socket_pair pair = connected(AF_INET, SOCK_STREAM);

	if (getenv("DIFFERENTIAL_URGENT_INLINE")) {
		show_urgent_data_inline(pair);
		return;
	}
	SHOW(recv(pair.server, buffer, 1, MSG_OOB));
	SHOW(send(pair.client, BYTES("ab!"), MSG_OOB));
	SHOW(events_of(pair.server, POLLPRI));
	SHOW(ioctl_int(pair.server, SIOCATMARK));
	SHOW(recv(pair.server, buffer, 9, 0));
	SHOW(ioctl_int(pair.server, SIOCATMARK));
	SHOW(recv(pair.server, buffer, 9, MSG_OOB) + buffer[0]);
}

CASE(more_to_come)
{
	for (int type = SOCK_STREAM; type <= SOCK_DGRAM; type++) {
		struct socket_pair pair = connected(AF_INET, type);

		SHOW(send(pair.client, BYTES("abc"), MSG_MORE));
		if (type == SOCK_DGRAM) /* TCP waits only for 200 ms */
			SHOW(recv(pair.server, buffer, 9, MSG_DONTWAIT));
		SHOW(send(pair.client, BYTES("d"), 0));
		SHOW(recv(pair.server, buffer, 4, MSG_WAITALL));
	}
}

CASE(half_close)
{
	FOR_ALL(family)
	{
		struct socket_pair pair = connected(family, SOCK_STREAM);

		SHOW(events_of(pair.client, 0));
		SHOW(send(pair.client, BYTES("abc"), 0));
		SHOW(shutdown(pair.client, SHUT_WR));
		SHOW(send(pair.client, BYTES("abc"), MSG_NOSIGNAL));
		SHOW(events_of(pair.server, POLLRDHUP));
		SHOW(read(pair.server, buffer, 9));
		SHOW(read(pair.server, buffer, 9));
		SHOW(write(pair.server, BYTES("back")));
		SHOW(events_of(pair.client, POLLIN));
		SHOW(shutdown(pair.server, SHUT_WR));
		SHOW(events_of(pair.client, POLLRDHUP));
		SHOW(read(pair.client, buffer, 9));
		SHOW(read(pair.client, buffer, 9));
		pair = connected(family, SOCK_STREAM);
		SHOW(shutdown(pair.client, SHUT_RD));
		SHOW(read(pair.client, buffer, 9));
		SHOW(write(pair.client, BYTES("x")));
	}
}

CASE(resets)
{
	catch_signal(SIGPIPE, 0);
	FOR_IP(family)
	{
		struct socket_pair pair = connected(family, SOCK_STREAM);

		close(pair.server);
		SHOW(events_of(pair.client, POLLIN));
		SHOW(write(pair.client, BYTES("x")));
		SHOW(events_of(pair.client, POLLHUP));
		SHOW(read(pair.client, buffer, 1));
		SHOW(write(pair.client, BYTES("x")));
		SHOW(caught);
		pair = connected(family, SOCK_STREAM);
		SHOW(write(pair.client, BYTES("unread")));
		events_of(pair.server, POLLIN);
		close(pair.server);
		SHOW(events_of(pair.client, POLLIN));
		SHOW(write(pair.client, BYTES("x")));
		SHOW(events_of(pair.client, 0));
		SHOW(read(pair.client, buffer, 1));
		SHOW(shutdown(pair.client, SHUT_RDWR));
		SHOW(caught);
		pair = connected(family, SOCK_STREAM);
		SHOW(write(pair.server, BYTES("last")));
		reset(pair.server);
		events_of(pair.client, POLLHUP);
		SHOW(read(pair.client, buffer, 9));
		SHOW(read(pair.client, buffer, 9));
		SHOW(read(pair.client, buffer, 9));
		SHOW(getpeername(pair.client, (void *)buffer, &(socklen_t){99}));
	}
}

CASE(much_data)
{
	FOR_ALL(family)
	{
		struct socket_pair pair = connected(family, SOCK_STREAM);
		const size_t size = 12 << 20;
		unsigned char *data = malloc(size);
		pid_t child;

		for (size_t i = 0; i < size; i++)
			data[i] = (unsigned char)(i % 251);
		child = CHILD(_exit(write(pair.client, data, size) != (ssize_t)size));
		close(pair.client);
		await_state(child, 'S');
		memset(data, 0, size);
		SHOW(recv(pair.server, data, size, MSG_WAITALL));
		for (size_t i = 0; i < size; i++)
			if (data[i] != i % 251)
				_exit(1);
		SHOW(reap(child));
		SHOW(read(pair.server, buffer, 1));
		free(data);
	}
}

CASE(a_full_buffer)
{
	FOR_ALL(family)
	{
		struct socket_pair pair = connected(family, SOCK_STREAM);
		int epoll = epoll_create1(0);
		struct epoll_event event = {.events = EPOLLOUT | EPOLLET};
		pid_t child;

		while (send(pair.client, buffer, sizeof buffer, MSG_DONTWAIT) > 0)
			;
		SHOW(errno);
		epoll_ctl(epoll, EPOLL_CTL_ADD, pair.client, &event);
		child = WHEN_BLOCKED(while (read(pair.server, buffer, sizeof buffer) > 0));
		SHOW(epoll_wait(epoll, &event, 1, LONG_MS));
		shutdown(pair.client, SHUT_WR);
		SHOW(reap(child));
	}
}

CASE(timeouts_and_signals)
{
	catch_signal(SIGUSR1, SA_RESTART);
	FOR_ALL(family)
	for (int type = SOCK_STREAM; type <= SOCK_DGRAM; type++) {
		struct socket_pair pair = connected(family, type);
		pid_t child = WHEN_BLOCKED(kill(getppid(), SIGUSR1); await_state(getppid(), 'S');
					   send(pair.client, BYTES("x"), 0));

		SHOW(recv(pair.server, buffer, 9, 0));
		reap(child);
		setsockopt(dup(pair.server), SOL_SOCKET, SO_RCVTIMEO, &(struct timeval){10, 0},
			   sizeof(struct timeval));
		child = WHEN_BLOCKED(kill(getppid(), SIGUSR1));
		SHOW(recv(pair.server, buffer, 9, 0));
		reap(child);
		setsockopt(pair.server, SOL_SOCKET, SO_RCVTIMEO, &(struct timeval){0, 9000}, sizeof(struct timeval));
		SHOW(read(pair.server, buffer, 9));
	}
}

CASE(datagrams)
{
	FOR_ALL(family)
	{
		int server = bound(family, SOCK_DGRAM), client = bound(family, SOCK_DGRAM);
		struct socket_name name = name_of(server), from = {0}, own = name_of(client);
		struct msghdr *message = MESSAGE(.msg_name = &from, .msg_namelen = sizeof from.storage);
		struct mmsghdr batch[3] = {{*MESSAGE(.msg_name = &name, .msg_namelen = name.size), 0}};
		pid_t child;

		SHOW(sendto(client, BYTES("abcdefgh"), 0, NAME(name)));
		SHOW(sendto(client, buffer, 0, 0, NAME(name)));
		SHOW(recv(server, buffer, 2, MSG_PEEK | MSG_TRUNC));
		SHOW(ioctl_int(server, FIONREAD));
		SHOW(recvmsg(server, message, 0));
		SHOW(message->msg_flags);
		SHOW(message->msg_namelen == own.size && memcmp(&from, &own, own.size) == 0);
		SHOW(recv(server, buffer, 9, 0));
		batch[2] = batch[1] = batch[0];
		SHOW(sendmmsg(client, batch, 2, 0) + batch[1].msg_len);
		batch[0].msg_hdr = batch[1].msg_hdr = batch[2].msg_hdr = *MESSAGE();
		SHOW(recvmmsg(server, batch, 1, 0, TIME(0, 0)));
		SHOW(recvmmsg(server, batch, 3, MSG_WAITFORONE, NULL));
		sendto(client, BYTES("1"), 0, NAME(name));
		child = WHEN_BLOCKED(sendto(client, BYTES("22"), 0, NAME(name)));
		SHOW(recvmmsg(server, batch, 2, 0, NULL) + 10 * batch[1].msg_len);
		reap(child);
		child = WHEN_BLOCKED(shutdown(server, SHUT_RD));
		SHOW(recv(server, buffer, 9, 0));
		reap(child);
	}
}

CASE(udp_errors)
{
	FOR_IP(family)
	{
		struct socket_pair pair = connected(family, SOCK_DGRAM);
		struct socket_name name = name_of(pair.server), no_port = unused_name(family);
		_Alignas(8) char control[128];
		struct msghdr *message = MESSAGE(.msg_control = control, .msg_controllen = sizeof control);
		int fd = socket(family, SOCK_DGRAM, 0);

		SHOW(sendto(fd, buffer, 1, 0, NAME(no_port)));
		SHOW(sendto(fd, buffer, 1, 0, &name.any, 8));
		SHOW(sendto(fd, buffer, 65528, 0, NAME(name)));
		SHOW(sendto(fd, buffer, 70000, 0, NAME(name)));
		SHOW(sendto(fd, buffer, 1, MSG_OOB, NAME(name)));
		show_name("after sending", name_of(fd));
		SHOW(recv(pair.server, buffer, 1, MSG_DONTWAIT)); /* it is connected to another socket */
		connect_to(pair.server, fd);                      /* keeps the port, but refuses the client */
		for (int i = 0; i < 3; i++) {
			SHOW(send(pair.client, buffer, 1, 0));
			SHOW(events_of(pair.client, POLLERR));
			SHOW(i == 0   ? recv(pair.client, buffer, 1, 0)
			     : i == 1 ? send(pair.client, buffer, 1, 0)
				      : get_int(pair.client, SOL_SOCKET, SO_ERROR));
			SHOW(events_of(pair.client, 0));
		}
		set_int(pair.client, family == AF_INET ? IPPROTO_IP : IPPROTO_IPV6,
			family == AF_INET ? IP_RECVERR : IPV6_RECVERR, 1);
		send(pair.client, BYTES("abc"), 0);
		SHOW(events_of(pair.client, POLLERR));
		setsockopt(pair.client, SOL_SOCKET, SO_RCVTIMEO, &(struct timeval){0, 10000}, sizeof(struct timeval));
		for (int i = 0; i < 3; i++) { /* the queued error outlasts the pending one */
			SHOW(recv(pair.client, buffer, 1, i < 2 ? MSG_DONTWAIT : 0));
			SHOW(events_of(pair.client, 0));
		}
		SHOW(recvmsg(pair.client, message, MSG_ERRQUEUE));
		SHOW(message->msg_controllen + message->msg_flags);
		SHOW(((struct sock_extended_err *)CMSG_DATA(CMSG_FIRSTHDR(message)))->ee_errno);
		SHOW(events_of(pair.client, 0));
		SHOW(connect(pair.client, &(struct sockaddr){.sa_family = AF_UNSPEC}, sizeof(struct sockaddr)));
		show_name("disconnected", name_of(pair.client));
	}
}

CASE(packet_info)
{
	struct socket_pair pair = connected(AF_INET, SOCK_DGRAM);
	_Alignas(8) char control[128];
	struct msghdr *message = MESSAGE(.msg_control = control, .msg_controllen = sizeof control);

	set_int(pair.server, IPPROTO_IP, IP_PKTINFO, 1);
	send(pair.client, BYTES("x"), 0);
	SHOW(recvmsg(pair.server, message, 0));
	SHOW(((struct in_pktinfo *)CMSG_DATA(CMSG_FIRSTHDR(message)))->ipi_addr.s_addr);
	set_int(pair.server, SOL_SOCKET, SO_TIMESTAMP, 1);
	set_int(pair.client, IPPROTO_UDP, UDP_CORK, 1);
	send(pair.client, BYTES("x"), 0);
	send(pair.client, BYTES("y"), 0);
	set_int(pair.client, IPPROTO_UDP, UDP_CORK, 0);
	message->msg_controllen = sizeof control;
	SHOW(recvmsg(pair.server, message, 0));
	SHOW(labs(((struct timeval *)CMSG_DATA(CMSG_FIRSTHDR(message)))->tv_sec - time(NULL)) < 10);
}

CASE(a_passed_socket_keeps_its_state)
{
	struct socket_pair pair = connected(AF_INET, SOCK_STREAM), channel = connected(AF_UNIX, SOCK_STREAM);
	_Alignas(8) char control[CMSG_SPACE(sizeof(int))];
	struct msghdr *message = MESSAGE(.msg_control = control, .msg_controllen = sizeof control);
	struct cmsghdr *part = CMSG_FIRSTHDR(message);
	int *fd = (int *)CMSG_DATA(part);

	*part = (struct cmsghdr){CMSG_LEN(sizeof(int)), SOL_SOCKET, SCM_RIGHTS};
	*fd = pair.server;
	set_int(pair.server, IPPROTO_TCP, TCP_NODELAY, 1);
	SHOW(sendmsg(channel.client, message, 0));
	close(pair.server);
	SHOW(events_of(pair.client, 0));
	SHOW(recvmsg(channel.server, message, MSG_CMSG_CLOEXEC));
	SHOW(get_int(*fd, IPPROTO_TCP, TCP_NODELAY));
	show_name("passed", name_of(*fd));
	SHOW(write(*fd, BYTES("abc")));
	close(*fd);
	SHOW(recv(pair.client, buffer, 9, MSG_WAITALL));
}

CASE(sendfile)
{
	struct socket_pair pair = connected(AF_INET, SOCK_STREAM);
	int file = open("data", O_RDWR | O_CREAT, 0600);

	SHOW(pwrite(file, BYTES("contents"), 0));
	SHOW(sendfile(pair.client, file, NULL, 8));
	SHOW(recv(pair.server, buffer, 99, 0));
}

CASE(a_socket_becomes_writable_again_after_sendfile)
{
	struct socket_pair pair = connected(AF_INET, SOCK_STREAM);
	int file = open("data", O_RDWR | O_CREAT, 0600);
	const off_t size = 8 << 20;
	off_t sent = 0;

	ftruncate(file, size);
	CHILD(while (read(pair.server, buffer, sizeof buffer) > 0));
	fcntl(pair.client, F_SETFL, O_NONBLOCK);
	while (sent < size && events_of(pair.client, POLLOUT) & POLLOUT)
		sendfile(pair.client, file, &sent, (size_t)size);
	SHOW(sent);
}

static void show_control(int fd, size_t size)
{
	_Alignas(8) char control[128] = "";
	struct msghdr *message = MESSAGE(.msg_control = control, .msg_controllen = size);

	SHOW(recvmsg(fd, message, 0));
	printf("flags %d, %zu bytes\n", message->msg_flags, message->msg_controllen);
	for (struct cmsghdr *part = CMSG_FIRSTHDR(message); part; part = CMSG_NXTHDR(message, part))
		printf("type %d, %zu bytes, %d\n", part->cmsg_type, part->cmsg_len, *CMSG_DATA(part));
}

CASE(hop_limit_and_traffic_class)
{
	FOR_IP(family)
	{
		const bool is_v4 = family == AF_INET;
		const int level = is_v4 ? IPPROTO_IP : IPPROTO_IPV6, class = is_v4 ? IP_TOS : IPV6_TCLASS;
		struct socket_pair pair = connected(family, SOCK_DGRAM);
		_Alignas(8) char control[CMSG_SPACE(sizeof(int))];
		struct msghdr *message = MESSAGE(.msg_control = control, .msg_controllen = sizeof control);
		struct cmsghdr *part = CMSG_FIRSTHDR(message);

		set_int(pair.server, level, is_v4 ? IP_RECVTTL : IPV6_RECVHOPLIMIT, 1);
		set_int(pair.server, level, is_v4 ? IP_RECVTOS : IPV6_RECVTCLASS, 1);
		set_int(pair.client, level, is_v4 ? IP_TTL : IPV6_UNICAST_HOPS, 9);
		set_int(pair.client, level, class, 32);
		for (size_t size = 0; size <= 48; size += 6) {
			send(pair.client, BYTES("x"), 0);
			show_control(pair.server, size);
		}
		for (int i = 0; i < 4; i++) {
			*part = (struct cmsghdr){CMSG_LEN(sizeof(int)), level,
						 i % 2   ? class
						 : is_v4 ? IP_TTL
							 : IPV6_HOPLIMIT};
			*(int *)CMSG_DATA(part) = i < 2 ? 20 : 256;
			if (SHOW(sendmsg(pair.client, message, 0)) > 0)
				show_control(pair.server, 128);
		}
	}
}

CASE(splicing_reports_the_state_of_a_connection)
{
	struct socket_pair pair = connected(AF_INET, SOCK_STREAM);
	int file = open("data", O_RDWR | O_CREAT, 0600), fresh = socket(AF_INET, SOCK_STREAM, 0), ends[2];

	catch_signal(SIGPIPE, 0);
	ftruncate(file, 99);
	pipe(ends);
	write(ends[1], BYTES("x"));
	SHOW(splice(ends[0], NULL, fresh, NULL, 1, 0));
	SHOW(splice(fresh, NULL, ends[1], NULL, 1, 0));
	SHOW(splice(fresh, NULL, ends[0], NULL, 1, 0));
	SHOW(splice(file, NULL, fresh, NULL, 1, 0));
	SHOW(splice(listening(AF_INET, 1), NULL, ends[1], NULL, 1, 0));
	shutdown(pair.client, SHUT_WR);
	SHOW(sendfile(pair.client, file, NULL, 3));
	pair = connected(AF_INET, SOCK_STREAM);
	reset(pair.server);
	events_of(pair.client, POLLERR);
	SHOW(sendfile(pair.client, file, NULL, 3));
	SHOW(sendfile(pair.client, file, NULL, 3));
	SHOW(caught);
}

CASE(sigio_ends_a_sleep)
{
	const int types[] = {SOCK_STREAM, SOCK_DGRAM};

	catch_signal(SIGIO, 0);
	for (int i = 0; i < 2; i++) {
		struct socket_pair pair = connected(AF_INET, types[i]);

		fcntl(pair.server, F_SETOWN, getpid());
		fcntl(pair.server, F_SETFL, O_ASYNC);
		SHOW_BLOCKED(nanosleep(TIME(5, 0), NULL), send(pair.client, BYTES("x"), 0));
	}
}

CASE(receiver_of_a_blocked_sender_closes)
{
	const struct sockaddr_un name = {AF_UNIX, "receiver"};
	int receiver = socket(AF_UNIX, SOCK_DGRAM, 0), sender = socket(AF_UNIX, SOCK_DGRAM, 0);
	pid_t child;

	SHOW(bind(receiver, (const void *)&name, sizeof name));
	SHOW(connect(sender, (const void *)&name, sizeof name));
	child = WHEN_BLOCKED(close(receiver); pause());
	close(receiver);
	while (send(sender, "x", 1, 0) == 1)
		continue;
	puts(strerrorname_np(errno));
	kill(child, SIGKILL);
}
