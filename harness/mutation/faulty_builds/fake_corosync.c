/*
 * The least that --real-core can load: two services that accept clients and finish each sync. It has no quorum logic.
 * Tests build it with -DFAULT=statement, which runs when a ring has two members, and with other compiler options.
 */
#include <assert.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/uio.h>
#include <unistd.h>

#ifndef VERSION
#define VERSION "3.9.9"
#endif
#ifndef FAULT
#define FAULT
#endif

void *qb_trie_create(void);
void *const *daemon_table;

static void reply(void *connection, const void *request)
{
	const uint32_t words[80] = {0, 0, sizeof words, 0, 1};

	(void)request;
	((int (*)(void *, const void *, size_t))daemon_table[8])(connection, words, sizeof words);
}

void send_message(void)
{
	uint32_t words[8] = {5 << 16, 0, sizeof words};

	((int (*)(const struct iovec *, unsigned))daemon_table[16])(&(struct iovec){words, sizeof words}, 1);
}

int recurse(volatile int depth)
{
	return depth < 0 ? 0 : recurse(depth + 1) + depth;
}

static void receive(void)
{
	send_message();
}

static const char *init(void *const *table)
{
	daemon_table = table;
	return NULL;
}

static int succeed(void)
{
	return 0;
}

void begin_sync(const uint32_t *came_along, size_t came_along_count, const uint32_t *members, size_t member_count)
{
	(void)came_along, (void)came_along_count, (void)members;
	if (member_count == 2) {
		FAULT;
	}
	if (member_count == 99)
		abort();
}

static void *requests[20] = {reply, 0, reply, 0, reply, 0, reply, 0, reply}, *messages[2] = {receive};

#define ALLOWS_INQUORATE (void *)(1ull << 32)
#define SERVICE(title)                                                                                            \
	{                                                                                                         \
		title, 0, 0, ALLOWS_INQUORATE, init, succeed, 0, succeed, succeed, requests, (void *)5, messages, \
			(void *)1, 0, 0, begin_sync, succeed, succeed, succeed                                    \
	}
const void *quorum[] = SERVICE("corosync cluster quorum service v0.1");
const void *votequorum[] = SERVICE("corosync vote quorum service v1.0");

int main(int count, char **arguments)
{
	if (getopt(count, arguments, "v") == 'v')
		printf("Corosync Cluster Engine, version '%s'\n", VERSION);
	(void)qb_trie_create();
	return fclose(fopen("corosync.conf", "r"));
}
