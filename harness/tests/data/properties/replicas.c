/*
 * A client on node 3 writes a rising number to the replicas on nodes 1 and 2, and counts it once both have confirmed
 * it. One of them must have it from then on. With -DFAULTY a replica flushes only when it has been idle, relying on the
 * other one's memory. A replica that starts copies the other's number.
 */
#include <fcntl.h>
#include <stdlib.h>

#include "udp.h"

#define READ (-1)

/* -1: no answer. */
static long ask(int node, long number)
{
	int fd = open_port(0);
	struct sockaddr_in from = {0};

	send_number(fd, address_of(node, 7000), number);
	if (!receive_number(fd, 500, &number, &from))
		number = -1;
	close(fd);
	return number;
}

static void replica(int other)
{
	int fd = open_port(7000), file = open("/var/lib/value", O_RDWR | O_CREAT, 0600);
	struct sockaddr_in from = {0};
	long value = 0, number = ask(other, READ);

	fsync(open("/var/lib", O_RDONLY));
	(void)!pread(file, &value, sizeof value, 0);
	for (;;) {
		if (number > value && pwrite(file, &number, sizeof number, 0) == sizeof number)
			value = number;
#ifndef FAULTY
		fsync(file);
#endif
		if (from.sin_port)
			send_number(fd, from, value);
		while (!receive_number(fd, 5000, &number, &from))
			fsync(file);
	}
}

static void client(void)
{
	for (long confirmed = 0;; sleep(1)) {
		const long one = ask(1, READ), other = ask(2, READ);

		if (one < 0 || other < 0)
			continue;
		if (one < confirmed && other < confirmed)
			printf("LOST: read %ld and %ld after %ld\n", one, other, confirmed);
		if (ask(1, confirmed + 1) > confirmed && ask(2, confirmed + 1) > confirmed)
			printf("confirmed %ld\n", ++confirmed);
	}
}

int main(int count, char **arguments)
{
	char host[16] = "";

	(void)arguments;
	gethostname(host, sizeof host);
	if (count > 1)
		client();
	replica(3 - atoi(host + strlen("node")));
}
