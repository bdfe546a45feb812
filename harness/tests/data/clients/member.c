/* A sound member of a process group that serves after two seconds of quorum. Each argument changes one habit. */
#include <corosync/cpg.h>
#include <corosync/votequorum.h>
#include <fcntl.h>
#include <poll.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

static const struct cpg_name group = {4, "team"};
static char **habits;
static bool is_quorate, is_serving, has_joined;
static size_t peers;
static time_t promotion;

static bool has(const char *habit)
{
	char **each = habits;

	while (*each && strcmp(*each, habit) != 0)
		each++;
	return *each != NULL;
}

static void decide(void)
{
	if (is_quorate && (peers > 1 || !has("needs-peer"))) {
		if (!is_serving && !promotion)
			promotion = time(NULL) + 2;
		return;
	}
	if (is_serving)
		puts("suspended");
	is_serving = false;
	if (!has("keeps-timer"))
		promotion = 0;
}

static void on_quorum(votequorum_handle_t handle, uint64_t context, uint32_t quorate, uint32_t count,
		      votequorum_node_t *nodes)
{
	int width = 0;

	for (uint32_t i = 0; i < count; i++) {
		width += snprintf(NULL, 0, "%u ", nodes[i].nodeid);
		if ((has("knows-no-device") && !nodes[i].nodeid) || (has("has-short-buffer") && width > 256))
			abort();
	}
	if (has("leaks"))
		open("/dev/null", O_RDONLY);
	if (!quorate && has("needs-quorum"))
		exit(1);
	is_quorate = quorate;
	decide();
}

static void on_confchg(cpg_handle_t handle, const struct cpg_name *name, const struct cpg_address *members,
		       size_t count, const struct cpg_address *left, size_t left_count,
		       const struct cpg_address *joined, size_t joined_count)
{
	if (left_count && count && has("misses-peer"))
		abort();
	if (count > 1 && has("wants-no-peer")) {
		puts("already running");
		exit(3);
	}
	printf("group: %zu\n", peers = count);
	decide();
}

static bool succeeds(cs_error_t result, const char *careless_habit)
{
	if (result == CS_ERR_TRY_AGAIN && has(careless_habit))
		abort();
	if (result == CS_ERR_TRY_AGAIN && has("gives-up"))
		exit(1);
	return result == CS_OK;
}

static bool join(cpg_handle_t *cpg, int *fd)
{
	cs_error_t result;

	if (has_joined && has("joins-once"))
		return true;
	if (cpg_initialize(cpg, &(cpg_callbacks_t){NULL, on_confchg}) != CS_OK)
		return false;
	do
		result = cpg_join(*cpg, &group);
	while (result == CS_ERR_TRY_AGAIN && has("never-pauses"));
	if (!succeeds(result, "trusts-join"))
		return false;
	has_joined = true;
	if (has("leaves"))
		return sleep(1) == 0 && cpg_leave(*cpg, &group) == CS_OK;
	return succeeds(cpg_mcast_joined(*cpg, CPG_TYPE_AGREED, &(struct iovec){"hello", 5}, 1), "trusts-send") &&
	       (has("never-reads") || cpg_fd_get(*cpg, fd) == CS_OK);
}

static bool track(votequorum_handle_t *votes, int *fd)
{
	return votequorum_initialize(votes, &(votequorum_callbacks_t){on_quorum}) == CS_OK &&
	       votequorum_trackstart(*votes, 0, CS_TRACK_CHANGES) == CS_OK && votequorum_fd_get(*votes, fd) == CS_OK;
}

static void serve(votequorum_handle_t votes, cpg_handle_t cpg, struct pollfd fds[2])
{
	while (poll(fds, 2, promotion ? 500 : -1) >= 0 &&
	       (!fds[0].revents || votequorum_dispatch(votes, CS_DISPATCH_ALL) == CS_OK) &&
	       (!fds[1].revents || cpg_dispatch(cpg, CS_DISPATCH_ALL) == CS_OK))
		if (promotion && time(NULL) >= promotion) {
			promotion = 0;
			is_serving = true;
			puts("serving");
		}
}

int main(int argc, char **argv)
{
	habits = argv + 1;
	setlinebuf(stdout);
	if (has("detaches") && daemon(1, 1) != 0)
		return 2;
	for (;; sleep(1)) {
		struct pollfd fds[2] = {{-1, POLLIN}, {-1, POLLIN}};
		votequorum_handle_t votes = 0;
		cpg_handle_t cpg = 0;

		if ((has("only-cpg") || track(&votes, &fds[0].fd)) && join(&cpg, &fds[1].fd))
			serve(votes, cpg, fds);
		if (has("exits-with-0"))
			return 0;
		is_quorate = false;
		decide();
		cpg_finalize(cpg);
		votequorum_finalize(votes);
	}
}
