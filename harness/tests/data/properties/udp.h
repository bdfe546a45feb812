/* Datagrams of one number between the test programs. Node N has the address 10.0.0.N. */
#include <arpa/inet.h>
#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

static struct sockaddr_in address_of(int node, int port)
{
	return (struct sockaddr_in){AF_INET, htons(port), {node ? htonl(0x0a000000 + node) : 0}};
}

static int open_port(int port)
{
	struct sockaddr_in address = address_of(0, port);
	int fd = socket(AF_INET, SOCK_DGRAM, 0);

	setvbuf(stdout, NULL, _IOLBF, 0);
	if (bind(fd, (struct sockaddr *)&address, sizeof address) != 0)
		_exit(1);
	return fd;
}

static void send_number(int fd, struct sockaddr_in to, long number)
{
	sendto(fd, &number, sizeof number, 0, (struct sockaddr *)&to, sizeof to);
}

/* 0: nothing came in time. */
static int receive_number(int fd, int timeout_ms, long *number, struct sockaddr_in *from)
{
	return poll(&(struct pollfd){fd, POLLIN, 0}, 1, timeout_ms) == 1 &&
	       recvfrom(fd, number, sizeof *number, 0, (struct sockaddr *)from, &(socklen_t){sizeof *from}) > 0;
}

static long clock_ms(clockid_t clock)
{
	struct timespec now;

	clock_gettime(clock, &now);
	return now.tv_sec * 1000 + now.tv_nsec / 1000000;
}

static long now_ms(void)
{
	return clock_ms(CLOCK_MONOTONIC);
}
