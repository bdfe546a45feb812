/*
 * Raft's election among three nodes, without a log. A candidate repeats its request until it times out, and a leader
 * steps down when no follower answers. With -DFAULTY a candidate counts votes instead of voters.
 */
#include <fcntl.h>
#include <stdlib.h>

#include "udp.h"

#define NODES 3
#define PORT 7000
#define TICK_MS 500
#define TIMEOUT_MS 2000

enum { ASK, VOTE, HEARTBEAT, ANSWER, KINDS };
enum { FOLLOWER, CANDIDATE, LEADER };

static struct {
	long term, voted_for;
} stored;
static int fd, disk, me, role, votes[NODES + 1];
static long timeout_ms;

static void store(long term, long voted_for)
{
	stored.term = term;
	stored.voted_for = voted_for;
	if (pwrite(disk, &stored, sizeof stored, 0) != sizeof stored || fsync(disk) != 0)
		exit(1);
}

static void restart_timer(void)
{
	timeout_ms = now_ms() + TIMEOUT_MS + rand() % TIMEOUT_MS;
}

static void send_to(int node, int kind)
{
	send_number(fd, address_of(node, PORT), stored.term * KINDS + kind);
}

static void count_vote(int voter)
{
	int sum = 0;

#ifdef FAULTY
	votes[voter]++;
#else
	votes[voter] = 1;
#endif
	for (int node = 1; node <= NODES; node++)
		sum += votes[node];
	if (role != CANDIDATE || 2 * sum <= NODES)
		return;
	role = LEADER;
	printf("leader of term %ld\n", stored.term);
}

static void receive(int sender, int kind, long term)
{
	if (term > stored.term) {
		role = FOLLOWER;
		store(term, 0);
	}
	if (term < stored.term) {
		send_to(sender, ANSWER);
	} else if (kind == ASK && (!stored.voted_for || stored.voted_for == sender)) {
		store(term, sender);
		send_to(sender, VOTE);
		if (sender != me)
			restart_timer();
	} else if (kind == VOTE) {
		count_vote(sender);
	} else if (kind == HEARTBEAT && sender != me) {
		role = FOLLOWER;
		send_to(sender, ANSWER);
		restart_timer();
	} else if (kind == ANSWER && role == LEADER) {
		restart_timer();
	}
}

static void tick(void)
{
	if (now_ms() > timeout_ms) {
		role = CANDIDATE;
		memset(votes, 0, sizeof votes);
		store(stored.term + 1, me);
		restart_timer();
	}
	for (int node = 1; node <= NODES && role != FOLLOWER; node++)
		send_to(node, role == LEADER ? HEARTBEAT : ASK);
}

int main(void)
{
	char host[32];
	struct sockaddr_in from;
	long message;

	fd = open_port(PORT);
	disk = open("/var/lib/term", O_RDWR | O_CREAT, 0600);
	if (gethostname(host, sizeof host) != 0 || sscanf(host, "node%d", &me) != 1 ||
	    read(disk, &stored, sizeof stored) < 0)
		return 1;
	sync(); /* the file's name */
	srand(me);
	restart_timer();
	for (long tick_ms = 0;;) {
		const long left_ms = tick_ms - now_ms();

		if (left_ms <= 0) {
			tick();
			tick_ms = now_ms() + TICK_MS;
		} else if (receive_number(fd, left_ms, &message, &from)) {
			receive(ntohl(from.sin_addr.s_addr) & 0xff, message % KINDS, message / KINDS);
		}
	}
}
