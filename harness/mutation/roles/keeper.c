/*
 * The lowest member of a quorate partition leads, after a hold-off of three seconds. Each argument adds a habit or a
 * defect, which variants.tsv describes. `stop=MS`, `hold=MS` and `poll=MS` set its times. With `once` it never leads
 * again after it has stepped down, and with `nervous` it steps down at each ring.
 *
 * With `watchdog` it opens /dev/watchdog, but only that of a virtual node, which is a regular file.
 */
#include <corosync/cpg.h>
#include <corosync/votequorum.h>
#include <fcntl.h>
#include <linux/watchdog.h>
#include <poll.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#define TICK_MS 50
#define NEVER (-1L)

static char **arguments;
static votequorum_handle_t quorum;
static cpg_handle_t group;
static unsigned own_id, peers, bad_answers;
static bool is_connected, is_quorate, is_lowest, is_lowest_peer, leads, has_led;
static long claim_ms = NEVER, release_ms = NEVER, poll_ms, tick_ms;

static long setting(const char *name, long otherwise)
{
	for (char **each = arguments; *each; each++)
		if (strncmp(*each, name, strlen(name)) == 0 && strchr("=", (*each)[strlen(name)]))
			return (*each)[strlen(name)] ? atol(*each + strlen(name) + 1) : 1;
	return otherwise;
}

static bool has(const char *name)
{
	return setting(name, 0) != 0;
}

static long now_ms(bool is_time_of_day)
{
	struct timespec now;

	clock_gettime(is_time_of_day ? CLOCK_REALTIME : CLOCK_MONOTONIC, &now);
	return now.tv_sec * 1000 + now.tv_nsec / 1000000;
}

static bool should_lead(void)
{
	if (has("once") && has_led && !leads)
		return false;
	return is_connected && is_quorate && (has("peers") ? peers > 1 && is_lowest_peer : is_lowest);
}

static long stop_ms(void)
{
	if (has("slow-yield") && is_connected && is_quorate)
		return 5000;
	return has("waits-for-corosync") && !is_connected ? 10000 : setting("stop", 0);
}

static bool keeps_claim(void)
{
	if (!is_connected)
		return has("claim-survives-outage");
	return (!is_quorate || peers == 1) &&
	       (has("keeps-claim") || has("rechecks") || (has("debounces") && bad_answers < 5));
}

static void decide(void)
{
	if (should_lead()) {
		release_ms = NEVER;
		if (!leads && claim_ms == NEVER)
			claim_ms = now_ms(false) + (has("hurried-return") && has_led ? 0 : setting("hold", 3000));
		return;
	}
	if (!keeps_claim() && !(has("relapses") && has_led && !leads))
		claim_ms = NEVER;
	if (leads && release_ms == NEVER)
		release_ms = now_ms(has("wall-lease")) + stop_ms();
}

static void ask(void)
{
	struct votequorum_info info;
	const cs_error_t error = votequorum_getinfo(quorum, 0, &info);

	is_quorate = error == CS_OK && info.flags & VOTEQUORUM_INFO_QUORATE;
	is_connected &= error == CS_OK || error == CS_ERR_TRY_AGAIN;
	bad_answers = is_quorate ? 0 : bad_answers + 1;
	/* Only a callback lists the members. It follows the nodelist callback. */
	if (is_quorate && has("poll") && votequorum_trackstart(quorum, 0, CS_TRACK_CURRENT) == CS_OK)
		for (int i = 0; i < 2; i++)
			is_connected &= votequorum_dispatch(quorum, CS_DISPATCH_ONE) == CS_OK;
}

static void run_timers(void);

static void on_quorum(votequorum_handle_t handle, uint64_t context, uint32_t quorate, uint32_t count,
		      votequorum_node_t nodes[])
{
	(void)handle, (void)context;
	if (has("nervous")) {
		is_quorate = false;
		decide();
		run_timers();
	}
	is_quorate = quorate;
	is_lowest = true;
	for (uint32_t i = 0; i < count; i++)
		is_lowest &= nodes[i].state != VOTEQUORUM_NODESTATE_MEMBER || !nodes[i].nodeid ||
			     nodes[i].nodeid >= own_id;
	decide();
}

static void on_group(cpg_handle_t handle, const struct cpg_name *name, const struct cpg_address *members,
		     size_t count, const struct cpg_address *left, size_t left_count,
		     const struct cpg_address *joined, size_t joined_count)
{
	(void)handle, (void)name, (void)left, (void)left_count, (void)joined, (void)joined_count;
	peers = (unsigned)count;
	is_lowest_peer = true;
	for (size_t i = 0; i < count; i++)
		is_lowest_peer &= members[i].nodeid >= own_id;
	decide();
}

static bool has_lease_ended(void)
{
	const long now = now_ms(has("wall-lease"));

	if (release_ms == NEVER)
		return false;
	return has("exact-second") ? now / 1000 == release_ms / 1000 + 1 || now < release_ms - 60000
				   : now >= release_ms;
}

static void run_timers(void)
{
	if (has("poll") && is_connected && now_ms(has("wall-poll")) >= poll_ms) {
		poll_ms = now_ms(has("wall-poll")) + setting("poll", 0);
		ask();
		decide();
	}
	if (claim_ms != NEVER && now_ms(false) >= claim_ms) {
		claim_ms = NEVER;
		if (has("rechecks"))
			ask();
		leads = !has("rechecks") || should_lead();
		has_led |= leads;
		if (leads)
			fputs("leading\n", stderr);
		decide();
	}
	if (leads && has_lease_ended()) {
		leads = false;
		release_ms = NEVER;
		fputs("standby\n", stderr);
		if (has("relapses") && !is_quorate && bad_answers++ == 0)
			claim_ms = now_ms(false) + 500;
	}
}

static void run_each_second(void)
{
	static int watchdog = -1;
	struct votequorum_info info;
	struct stat device;

	if (leads && has("repeats"))
		fputs("leading\n", stderr);
	if (!has("watchdog") || votequorum_getinfo(quorum, 0, &info) != CS_OK ||
	    !(has("needs-all") ? info.total_votes == info.highest_expected : info.flags & VOTEQUORUM_INFO_QUORATE))
		return;
	if (watchdog < 0) {
		if (stat("/dev/watchdog", &device) != 0 || !S_ISREG(device.st_mode))
			abort();
		watchdog = open("/dev/watchdog", O_WRONLY);
		ioctl(watchdog, WDIOC_SETTIMEOUT, &(int){15});
	}
	ioctl(watchdog, WDIOC_KEEPALIVE, 0);
}

static bool connect_all(struct pollfd events[2])
{
	struct votequorum_info info;

	if (votequorum_initialize(&quorum, &(votequorum_callbacks_t){.votequorum_quorum_notify_fn = on_quorum}) !=
		    CS_OK ||
	    votequorum_getinfo(quorum, 0, &info) != CS_OK)
		return false;
	own_id = info.node_id;
	if (!has("poll") && (votequorum_trackstart(quorum, 0, CS_TRACK_CHANGES) != CS_OK ||
			     votequorum_fd_get(quorum, &events[0].fd) != CS_OK))
		return false;
	return !has("peers") || (cpg_initialize(&group, &(cpg_callbacks_t){.cpg_confchg_fn = on_group}) == CS_OK &&
				 cpg_join(group, &(struct cpg_name){6, "keeper"}) == CS_OK &&
				 cpg_fd_get(group, &events[1].fd) == CS_OK);
}

static int timeout_ms(void)
{
	if (claim_ms != NEVER || release_ms != NEVER)
		return TICK_MS;
	return has("poll") || has("repeats") || has("watchdog") ? 1000 : -1;
}

int main(int argc, char **argv)
{
	struct pollfd events[2] = {{-1, POLLIN, 0}, {-1, POLLIN, 0}};

	arguments = argv + (argc > 0);
	is_connected = connect_all(events);
	while (is_connected || leads || claim_ms != NEVER) {
		if (is_connected && ((events[0].fd >= 0 && votequorum_dispatch(quorum, CS_DISPATCH_ALL) != CS_OK) ||
				     (events[1].fd >= 0 && cpg_dispatch(group, CS_DISPATCH_ALL) != CS_OK))) {
			is_connected = false;
			decide();
		}
		if (has("blind") && claim_ms > now_ms(false))
			poll(NULL, 0, (int)(claim_ms - now_ms(false)));
		run_timers();
		if (now_ms(false) >= tick_ms) {
			tick_ms = now_ms(false) + 1000;
			run_each_second();
		}
		if (is_connected || leads || claim_ms != NEVER)
			poll(events, is_connected ? 2 : 0, timeout_ms());
	}
	return 1;
}
