/*
 * A cpg client that follows a script, checks the bytes of each message, and prints what it sends and receives.
 *
 * usage: traffic_client ACTION...
 *
 *   members:N      dispatch until the group has N members
 *   signal         dispatch until SIGUSR1 arrives
 *   change         dispatch until the next confchg
 *   serve:MS       dispatch for so long
 *   sleep:MS       read nothing for so long
 *   send:N:SIZE    multicast N messages, and retry those that are refused
 *   flood:SIZE     multicast until a message is refused
 *   echo:N:BATCH   multicast N small messages, and wait for them after each batch
 *   sndbuf:BYTES   resize the buffer of its socket
 *   finalize       call cpg_finalize()
 *   exit           exit at once
 *
 * After the last action it dispatches for ever. Each node has one client, which numbers its messages from 1. A line
 * "got NODE FIRST LAST" stands for consecutive deliveries.
 */
#include <corosync/cpg.h>
#include <poll.h>
#include <signal.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/signalfd.h>
#include <sys/socket.h>
#include <time.h>
#include <unistd.h>

#define RETRY_MS 20

struct traffic_header {
	uint32_t node, number, size;
	uint32_t ends_action;
};

static cpg_handle_t handle;
static struct pollfd inputs[2]; /* corosync, SIGUSR1 */
static uint32_t own_node, sent, echoed, member_count, changes, signals;
static struct {
	uint32_t node, first, last;
} unprinted;

static uint32_t now_ms(void)
{
	struct timespec now;

	clock_gettime(CLOCK_MONOTONIC, &now);
	return (uint32_t)(now.tv_sec * 1000 + now.tv_nsec / 1000000);
}

static void print_deliveries(void)
{
	if (unprinted.first)
		printf("got %u %u %u\n", unprinted.node, unprinted.first, unprinted.last);
	unprinted.first = 0;
}

static void require_ok(cs_error_t error)
{
	if (error == CS_OK)
		return;
	print_deliveries();
	printf("error %d\n", error);
	exit(error != CS_ERR_LIBRARY);
}

static unsigned char byte_at(uint32_t number, size_t offset)
{
	return (unsigned char)((number + (uint32_t)offset) * 2654435761u >> 24);
}

static void on_message(cpg_handle_t from, const struct cpg_name *group, uint32_t node, uint32_t pid, void *message,
		       size_t size)
{
	struct traffic_header header = {0};
	size_t offset = sizeof header;

	(void)from, (void)group, (void)pid;
	memcpy(&header, message, size < sizeof header ? size : sizeof header);
	while (offset < size && ((const unsigned char *)message)[offset] == byte_at(header.number, offset))
		offset++;
	if (offset != size || size != header.size || node != header.node)
		printf("corrupt %u %u\n", node, header.number);
	if (node != unprinted.node || header.number != unprinted.last + 1)
		print_deliveries();
	unprinted.node = node;
	unprinted.first = unprinted.first ? unprinted.first : header.number;
	unprinted.last = header.number;
	if (header.ends_action)
		print_deliveries();
	if (node == own_node)
		echoed = header.number;
}

static void on_change(cpg_handle_t from, const struct cpg_name *group, const struct cpg_address *members,
		      size_t count, const struct cpg_address *left, size_t left_count,
		      const struct cpg_address *joined, size_t joined_count)
{
	(void)from, (void)group, (void)members, (void)joined, (void)joined_count;
	print_deliveries();
	for (size_t i = 0; i < left_count; i++)
		printf("left %u\n", left[i].nodeid);
	printf("members %zu\n", count);
	member_count = (uint32_t)count;
	changes++;
}

static void serve(int timeout_ms)
{
	struct signalfd_siginfo info;

	if (poll(inputs, 2, timeout_ms) <= 0)
		return;
	if (inputs[0].revents)
		require_ok(cpg_dispatch(handle, CS_DISPATCH_ALL));
	if (inputs[1].revents && read(inputs[1].fd, &info, sizeof info) > 0)
		signals++;
}

static void serve_for(uint32_t duration_ms)
{
	for (uint32_t from_ms = now_ms(), passed_ms = 0; passed_ms < duration_ms; passed_ms = now_ms() - from_ms)
		serve((int)(duration_ms - passed_ms));
}

/* False: it was refused. */
static bool multicast(uint32_t size, bool ends_action, bool retries)
{
	const struct traffic_header header = {own_node, sent + 1, size, ends_action};
	unsigned char *message = malloc(sizeof header + size);
	cs_error_t error;
	bool is_refused;

	if (!message)
		abort();
	memcpy(message, &header, sizeof header);
	for (size_t offset = sizeof header; offset < size; offset++)
		message[offset] = byte_at(header.number, offset);
	for (;; serve_for(RETRY_MS)) {
		error = cpg_mcast_joined(handle, CPG_TYPE_AGREED, &(struct iovec){message, size}, 1);
		is_refused = error == CS_ERR_TRY_AGAIN || error == CS_ERR_INTERRUPT;
		if (!is_refused || !retries)
			break;
	}
	free(message);
	require_ok(is_refused ? CS_OK : error);
	sent += !is_refused;
	return !is_refused;
}

static void send_messages(uint32_t count, uint32_t size, uint32_t batch)
{
	for (uint32_t i = 1; i <= count; i++) {
		multicast(size, i == count, true);
		while (batch && i % batch == 0 && echoed < sent)
			serve(-1);
	}
	printf("sent %u\n", sent);
}

static uint32_t next_number(char **fields)
{
	return *fields ? (uint32_t)strtoul(strsep(fields, ":"), NULL, 10) : 0;
}

static void await_count(const uint32_t *count, uint32_t least)
{
	while (*count < least)
		serve(-1);
}

static void act(char *fields)
{
	const char *name = strsep(&fields, ":");
	const uint32_t first = next_number(&fields), second = next_number(&fields);

	if (strcmp(name, "members") == 0) {
		await_count(&member_count, first);
	} else if (strcmp(name, "signal") == 0) {
		await_count(&signals, 1);
		signals--;
	} else if (strcmp(name, "change") == 0) {
		await_count(&changes, changes + 1);
	} else if (strcmp(name, "serve") == 0) {
		serve_for(first);
	} else if (strcmp(name, "sleep") == 0) {
		poll(NULL, 0, (int)first);
	} else if (strcmp(name, "finalize") == 0) {
		require_ok(cpg_finalize(handle));
	} else if (strcmp(name, "send") == 0) {
		send_messages(first, second, 0);
	} else if (strcmp(name, "echo") == 0) {
		send_messages(first, sizeof(struct traffic_header), second);
	} else if (strcmp(name, "flood") == 0) {
		while (multicast(first, false, false))
			;
		printf("sent %u\n", sent);
	} else if (strcmp(name, "sndbuf") == 0) {
		setsockopt(inputs[0].fd, SOL_SOCKET, SO_SNDBUF, &first, sizeof first);
	} else {
		print_deliveries();
		puts(name);
		exit(strcmp(name, "exit") != 0);
	}
}

int main(int argc, char **argv)
{
	cs_error_t error;
	sigset_t usr1;

	setlinebuf(stdout);
	sigemptyset(&usr1);
	sigaddset(&usr1, SIGUSR1);
	sigprocmask(SIG_BLOCK, &usr1, NULL);
	inputs[1].fd = signalfd(-1, &usr1, 0);
	inputs[0].events = inputs[1].events = POLLIN;
	while ((error = cpg_initialize(&handle, &(cpg_callbacks_t){on_message, on_change})) == CS_ERR_TRY_AGAIN)
		poll(NULL, 0, RETRY_MS);
	require_ok(error);
	require_ok(cpg_fd_get(handle, &inputs[0].fd));
	require_ok(cpg_local_get(handle, &own_node));
	while ((error = cpg_join(handle, &(struct cpg_name){7, "traffic"})) == CS_ERR_TRY_AGAIN)
		poll(NULL, 0, RETRY_MS);
	require_ok(error);
	for (int i = 1; i < argc; i++)
		act(argv[i]);
	puts("done");
	for (;;)
		serve(-1);
}
