/*
 * The least that --real-core can load: two services that accept clients and finish each sync. It has no quorum logic.
 * Tests build it with -DFAULT=statement, which runs when a ring has two members, and with other compiler options:
 * -DEXTRA_INFO adds a device's extra information, -DLEAK a leak in each reload, and -DLARGE 1.6 MB of static data.
 * With -DUNINITIALISED=byte, it exits unless its uninitialised variables consist of that byte.
 */
#include <assert.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/uio.h>
#include <time.h>
#include <unistd.h>

#ifndef VERSION
#define VERSION "3.9.9"
#endif
#ifndef FAULT
#define FAULT
#endif

void *qb_trie_create(void);
int qb_map_notify_add(void *map, const char *key, void (*callback)(void), int events, void *data);
void *qb_log_callsite_get2(const char *id, const char *function, const char *file, const char *format, int priority,
			   int line, int tags);
void qb_log_real_(void *site, ...);
void *const *daemon_table;
void *cmap, *last_connection;

#if __STDC_VERSION__ > 201710L /* In C23, an empty list means that there are no parameters. */
#define ANY_PARAMETERS ...
#else
#define ANY_PARAMETERS
#endif
#define CALL(slot, ...) ((long (*)(ANY_PARAMETERS))daemon_table[slot])(__VA_ARGS__)
#define WARN(text) qb_log_real_(qb_log_callsite_get2(NULL, __func__, __FILE__, text, 4, __LINE__, 0))

#ifdef LARGE
char records[400][4096];
#endif

static void check_stack(void)
{
#ifdef UNINITIALISED
	volatile unsigned char bytes[512];

	for (size_t i = 0; i < sizeof bytes; i++) {
		if (bytes[i] != UNINITIALISED)
			exit(9);
	}
#endif
}

static void reply(void *connection, const void *request)
{
	static const uint32_t words[80] = {0, 0, sizeof words, 0, 1}; /* a call of memset() would use the stack */

	(void)request;
	check_stack();
	last_connection = connection;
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

#ifdef LEAK
static void leak(void)
{
	last_connection = malloc(100);
}
#endif

static const char *init(void *const *table)
{
	check_stack();
	daemon_table = table;
#ifdef LARGE
	memset(records, 0, sizeof records);
#endif
#ifdef LEAK
	qb_map_notify_add(cmap, "config.totemconfig_reload_in_progress", leak, 2, NULL);
#endif
	return NULL;
}

static int succeed(void)
{
	return 0;
}

static int accept_client(void)
{
	check_stack();
	return 0;
}

void begin_sync(const uint32_t *came_along, size_t came_along_count, const uint32_t *members, size_t member_count)
{
	(void)came_along, (void)came_along_count, (void)members;
	check_stack();
	if (member_count == 2) {
		FAULT;
	}
	if (member_count == 99)
		abort();
}

#ifdef EXTRA_INFO
static struct {
	uint32_t size;
	char bytes[4096];
} extra_info[8];
static void *tracker;
static uint64_t context;

static void track(void *connection, const uint64_t *request)
{
	tracker = connection;
	context = request[2];
	reply(connection, request);
}

static void set_extra_info(void *connection, const uint32_t *request)
{
	uint32_t head[6] = {5 << 16 | 4, 0, 24 + request[4], 0, (uint32_t)CALL(14), request[4]};

	CALL(16, (struct iovec[]){{head, sizeof head}, {(void *)(request + 5), request[4]}}, 2);
	reply(connection, request);
}

static void get_extra_info(void *connection, const uint32_t *request)
{
	const uint32_t size = extra_info[request[4]].size;
	uint32_t words[8 + 1024] = {6, 0, 32 + size, 0, 1, 0, size};

	memcpy(words + 7, extra_info[request[4]].bytes, size);
	CALL(8, connection, words, (size_t)words[2]);
}

static void receive_extra_info(const uint32_t *message, uint32_t sender)
{
	uint32_t words[12 + 1024] = {7, 0, 48 + message[5], 0, 1, 0, (uint32_t)context, 0, message[4], 0, message[5]};

	memcpy(extra_info[sender].bytes, message + 6, extra_info[sender].size = message[5]);
	memcpy(words + 12, message + 6, message[5]);
	if (tracker)
		CALL(10, tracker, words, (size_t)words[2]);
}

static void *requests[24] = {reply, 0, reply, 0, reply, 0, reply, 0, reply};
static void *vote_requests[24] = {
	[0] = reply, [6] = track, [10] = reply, [20] = set_extra_info, [22] = get_extra_info};
static void *messages[10] = {[8] = receive_extra_info};
#define VOTE_TABLES vote_requests, (void *)12, messages, (void *)5
#else
static void *requests[20] = {reply, 0, reply, 0, reply, 0, reply, 0, reply}, *messages[2] = {receive};
#define VOTE_TABLES requests, (void *)5, messages, (void *)1
#endif

#define ALLOWS_INQUORATE (void *)(1ull << 32)
#define SERVICE(title, ...)                                                                     \
	{title,       0, 0, ALLOWS_INQUORATE, init,    succeed, 0,      accept_client, succeed, \
	 __VA_ARGS__, 0, 0, begin_sync,       succeed, succeed, succeed}
const void *quorum[] = SERVICE("corosync cluster quorum service v0.1", requests, (void *)5, messages, (void *)1);
const void *votequorum[] = SERVICE("corosync vote quorum service v1.0", VOTE_TABLES);

static void free_item(int event, const char *key, char **item)
{
	(void)event, (void)key;
	free(*item);
	free(item);
}

int main(int count, char **arguments)
{
	if (getopt(count, arguments, "v") == 'v')
		printf("Corosync Cluster Engine, version '%s'\n", VERSION);
	cmap = qb_trie_create();
	qb_map_notify_add(cmap, NULL, (void *)free_item, 16, NULL);
	return fclose(fopen("corosync.conf", "r"));
}
