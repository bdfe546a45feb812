/*
 * A client on node 3 writes a rising number through the primary on node 1 to the backup on node 2. When the primary is
 * silent, it reads from the backup. With -DFAULTY the primary acknowledges a write 5 ms before it replicates it.
 */
#include <fcntl.h>

#include "udp.h"

#define READ (-1)

static void backup(void)
{
	int fd = open_port(7000), file = open("/var/lib/value", O_RDWR | O_CREAT | O_SYNC, 0600);
	struct sockaddr_in from = {0};
	long value = 0, number;

	fsync(open("/var/lib", O_RDONLY));
	(void)!pread(file, &value, sizeof value, 0);
	for (;;) {
		if (!receive_number(fd, -1, &number, &from))
			continue;
		if (number > value && pwrite(file, &number, sizeof number, 0) == sizeof number)
			value = number;
		send_number(fd, from, number == READ ? value : number);
	}
}

/* Sends the number until it comes back, at most `tries` times. */
static int is_confirmed(int node, long number, int tries)
{
	int fd = open_port(0), has_answer = 0;
	struct sockaddr_in from = {0};

	while (!has_answer && tries--) {
		send_number(fd, address_of(node, 7000), number);
		has_answer = receive_number(fd, 1000, &number, &from);
	}
	close(fd);
	return has_answer;
}

static void primary(void)
{
	int fd = open_port(7000);
	struct sockaddr_in client = {0};
	long number;

	for (;;) {
		if (!receive_number(fd, -1, &number, &client))
			continue;
#ifdef FAULTY
		printf("acknowledged %ld\n", number);
		send_number(fd, client, number);
		usleep(5000);
		is_confirmed(2, number, -1);
#else
		is_confirmed(2, number, -1);
		printf("acknowledged %ld\n", number);
		send_number(fd, client, number);
#endif
	}
}

static void client(void)
{
	struct sockaddr_in from = {0};

	for (long acknowledged = 0, value;; sleep(1)) {
		int fd;

		if (is_confirmed(1, acknowledged + 1, 2)) {
			acknowledged++;
			continue;
		}
		fd = open_port(0);
		send_number(fd, address_of(2, 7000), READ);
		if (receive_number(fd, 1000, &value, &from))
			printf("%s: read %ld after %ld\n", value < acknowledged ? "LOST" : "failed over", value,
			       acknowledged);
		close(fd);
	}
}

int main(int count, char **arguments)
{
	if (count != 2)
		return 2;
	(strcmp(arguments[1], "primary") == 0 ? primary : strcmp(arguments[1], "backup") == 0 ? backup : client)();
}
