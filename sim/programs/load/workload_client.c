#include "sim/programs/load/workload_client.h"

#include <poll.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "sim/world/rng.h"

#define CONNECTIONS_WATCHED 8u
#define SECOND_NS 1000000000ull
#define NO_DEADLINE UINT64_MAX
#define FIRST_RETRY_NS (400 * MICROSECOND_NS)
#define RETRY_DOUBLINGS 9u /* up to 205 ms, well within an audit */

struct workload_process self;

static struct client_connection *watched[CONNECTIONS_WATCHED];
static uint32_t watched_count;

/* ---- random numbers ---- */

uint32_t draw(uint32_t count)
{
	return (uint32_t)rng_below(&self.random, count);
}

uint32_t draw_between(uint32_t least, uint32_t most)
{
	return rng_between(&self.random, least, most);
}

bool chance(uint32_t percent)
{
	return draw(100) < percent;
}

uint64_t draw_delay_ns(uint64_t most_ns)
{
	const uint64_t shortest_ns = 20 * MICROSECOND_NS;
	uint32_t doublings = 1;
	uint64_t least_ns;

	while (shortest_ns << (doublings + 1) <= most_ns)
		doublings++;
	least_ns = shortest_ns << draw(doublings);
	return least_ns + rng_below(&self.random, least_ns);
}

/* ---- reports ---- */

struct workload_report *new_report(enum workload_report_kind kind)
{
	static struct workload_report report;

	memset(&report, 0, offsetof(struct workload_report, members));
	report.members.count = report.left.count = report.joined.count = 0;
	report.kind = kind;
	report.slot = self.slot;
	report.pid = self.pid;
	return &report;
}

void send_report(const struct workload_report *report)
{
	char line[WORKLOAD_LINE_MAX];
	size_t size = workload_report_format(report, line);

	line[size] = '\n';
	if (write(STDOUT_FILENO, line, size + 1) < 0)
		_exit(1);
}

void list_nodes(struct workload_list *list, const uint32_t *nodeids, uint32_t count)
{
	for (list->count = 0; list->count < count && list->count < WORKLOAD_LIST_MAX; list->count++)
		list->entries[list->count] = (struct workload_address){.nodeid = nodeids[list->count]};
}

static struct workload_report *report_about_call(enum workload_report_kind kind)
{
	struct workload_report *report = new_report(kind);

	memcpy(report->call, self.board->slots[self.slot].call, sizeof report->call);
	return report;
}

_Noreturn void report_wrong(const char *promise, const char *format, ...)
{
	struct workload_report *report = report_about_call(WORKLOAD_WRONG);
	int used = snprintf(report->text, sizeof report->text, "%.120s" WORKLOAD_GOT, promise);
	va_list arguments;

	va_start(arguments, format);
	(void)vsnprintf(report->text + used, sizeof report->text - (size_t)used, format, arguments);
	va_end(arguments);
	for (char *at = report->text; *at; at++)
		if (*at < ' ' || *at > '~')
			*at = '?';
	send_report(report);
	_exit(0);
}

/* ---- connections and waiting ---- */

static uint64_t now_ns(void)
{
	struct timespec now;

	clock_gettime(CLOCK_MONOTONIC, &now);
	return (uint64_t)now.tv_sec * SECOND_NS + (uint64_t)now.tv_nsec;
}

static struct timespec as_timespec(uint64_t duration_ns)
{
	return (struct timespec){(time_t)(duration_ns / SECOND_NS), (long)(duration_ns % SECOND_NS)};
}

void sleep_for(uint64_t duration_ns)
{
	const struct timespec duration = as_timespec(duration_ns);

	nanosleep(&duration, NULL);
}

void watch_connection(struct client_connection *connection, const char *dispatch_name,
		      int (*dispatch)(library_handle, int), int (*fd_get)(library_handle, int *))
{
	if (!connection->dispatch)
		watched[watched_count++] = connection;
	connection->dispatch_name = dispatch_name;
	connection->dispatch = dispatch;
	connection->is_open = true;
	connection->due_ns = 0;
	expect_result(fd_get(connection->handle, &connection->fd), VQ_OK);
}

/* The call that this interrupts stays the one in progress. */
static void dispatch_as(struct client_connection *connection, int type)
{
	char interrupted[sizeof self.board->slots->call];
	int error;

	memcpy(interrupted, self.board->slots[self.slot].call, sizeof interrupted);
	begin_library_call(connection->dispatch_name);
	connection->due_ns = 0;
	error = connection->dispatch(connection->handle, type);
	if (error != VQ_ERR_TRY_AGAIN)
		expect_result(error, VQ_OK);
	begin_library_call(interrupted);
}

void dispatch_now(struct client_connection *connection)
{
	dispatch_as(connection, CS_DISPATCH_ALL);
}

static void handle_ready(struct client_connection *connection, bool is_readable, uint64_t time_ns)
{
	if (connection->due_ns && connection->due_ns <= time_ns)
		dispatch_now(connection);
	else if (is_readable && connection->slow_ns && !self.is_finishing)
		connection->due_ns = time_ns + connection->slow_ns;
	else if (is_readable)
		dispatch_as(connection, chance(10) ? CS_DISPATCH_ONE_NONBLOCKING : CS_DISPATCH_ALL);
}

/* One poll(), and the dispatches that it calls for. True: a cue can be read. */
static bool poll_once(uint64_t deadline_ns, bool wants_cue)
{
	struct pollfd ready[CONNECTIONS_WATCHED + 1] = {{wants_cue ? self.cues : -1, POLLIN, 0}};
	struct timespec timeout = {0};
	uint64_t time_ns = 0;

	for (uint32_t i = 0; i < watched_count; i++) {
		const struct client_connection *connection = watched[i];

		ready[i + 1] =
			(struct pollfd){connection->is_open && !connection->due_ns ? connection->fd : -1, POLLIN, 0};
		if (connection->is_open && connection->due_ns && connection->due_ns < deadline_ns)
			deadline_ns = connection->due_ns;
	}
	if (deadline_ns != NO_DEADLINE) {
		time_ns = now_ns();
		timeout = as_timespec(deadline_ns > time_ns ? deadline_ns - time_ns : 0);
	}
	(void)ppoll(ready, watched_count + 1, deadline_ns == NO_DEADLINE ? NULL : &timeout, NULL);
	for (uint32_t i = 0; i < watched_count; i++)
		if (watched[i]->is_open)
			handle_ready(watched[i], ready[i + 1].revents != 0, watched[i]->slow_ns ? now_ns() : 0);
	return ready[0].revents != 0;
}

void pause_for(uint64_t duration_ns)
{
	const uint64_t deadline_ns = now_ns() + duration_ns;

	while (now_ns() < deadline_ns)
		poll_once(deadline_ns, false);
}

void wait_until(const bool *stop)
{
	while (!*stop)
		poll_once(NO_DEADLINE, false);
}

/* A client that was blocked for long acts only on the latest of the cues that it has missed. */
bool wait_for_cue(struct workload_command *cue, const bool *stop)
{
	struct workload_command missed[64];
	ssize_t size;

	do {
		if (*stop)
			return false;
	} while (!poll_once(NO_DEADLINE, true));
	size = read(self.cues, missed, sizeof missed);
	if (size < (ssize_t)sizeof *cue)
		_exit(0);
	*cue = missed[(size_t)size / sizeof *cue - 1];
	self.is_finishing |= cue->cue >= CUE_FINISH;
	return true;
}

uint64_t delay_after_ns(enum workload_cue cue)
{
	switch (cue) {
	case CUE_BEFORE_STEP:
		return chance(50) ? 0 : draw_delay_ns(MILLISECOND_NS);
	case CUE_NEW_RING:
	case CUE_STEP:
		return chance(20) ? 0 : draw_delay_ns(6 * MILLISECOND_NS);
	default:
		return 0;
	}
}

/* ---- calls ---- */

void begin_library_call(const char *name)
{
	char *call = self.board->slots[self.slot].call;
	size_t length = strnlen(name, sizeof self.board->slots->call - 1);

	memcpy(call, name, length);
	call[length] = '\0';
}

bool should_retry(int error, uint32_t *attempts)
{
	if (error != VQ_ERR_TRY_AGAIN)
		return false;
	pause_for(FIRST_RETRY_NS << *attempts);
	*attempts += *attempts < RETRY_DOUBLINGS;
	return true;
}

void expect_result(int error, int expected)
{
	struct workload_report *report;

	if (error == expected)
		return;
	report = report_about_call(WORKLOAD_ERROR);
	report->error = (uint32_t)error;
	report->flags = (uint32_t)expected;
	send_report(report);
	_exit(0);
}
