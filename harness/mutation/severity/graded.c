/*
 * A daemon with one defect for each rule of probe, in several grades, and its client.
 *
 *   ./graded alone DEFECT GRADE     It tracks quorum, and serves while it has it.
 *   ./graded cluster DEFECT GRADE   It also replicates a set of words over cpg, and the lowest member serves.
 *   ./graded put WORD | list        The client.
 *
 * With the grade `rare`, the defect begins when a lone daemon has lost a connection, or when a peer has left the cluster.
 * With `always`, it begins at the start. With a node's id, it begins at the start on that node only.
 */
#define _GNU_SOURCE
#include <corosync/cpg.h>
#include <corosync/votequorum.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#define WORD_BYTES 7
#define WAITING_MAX 1024
#define OUTBOX_MAX 4096

static const struct sockaddr_un address = {AF_UNIX, "/run/graded.sock"};
static const char *defect, *grade;
static bool is_cluster, has_met_fault, is_quorate;
static uint32_t own_id, lowest_id, member_count;
static char words[1 << 16], *waiting[WAITING_MAX], *outbox[OUTBOX_MAX]; /* waiting: by descriptor */
static unsigned sent, queued;

static bool has(const char *name)
{
	if (strcmp(defect, name) != 0)
		return false;
	if (strcmp(grade, "rare") == 0)
		return has_met_fault;
	return strcmp(grade, "always") == 0 || strtoul(grade, NULL, 10) == own_id;
}

static void announce(void)
{
	static int announced = -1;
	const bool leads = !is_cluster || (member_count && (lowest_id == own_id || has("two-holders")));
	const int serves = (is_quorate || has("needs-quorum")) && leads && !has("no-resume") && !has("no-holder");

	if (serves != announced)
		puts(serves ? "serving" : "standby");
	announced = serves;
}

/* ---- the replicated set ---- */

static void answer(int fd, const char *status, const char *text)
{
	dprintf(fd, "%s\n%s", status, text);
	close(fd);
	free(waiting[fd]);
	waiting[fd] = NULL;
}

static void on_message(cpg_handle_t handle, const struct cpg_name *group, uint32_t node, uint32_t pid, void *data,
		       size_t size)
{
	char *rest = strndupa(data, size);

	for (const char *word; (word = strsep(&rest, "\n")) && *word;) {
		word += strlen(word) > WORD_BYTES ? WORD_BYTES : 0; /* a peer may have it twice */
		if (!strstr(words, word) && !has("lost-write"))
			(void)snprintf(words + strlen(words), sizeof words - strlen(words), "%s%s\n", word,
				       has("applied-twice") ? word : "");
		for (int fd = 0; fd < WAITING_MAX; fd++)
			if (waiting[fd] && strcmp(waiting[fd], word) == 0)
				answer(fd, "ok", "");
	}
}

static void on_group(cpg_handle_t handle, const struct cpg_name *group, const struct cpg_address *members,
		     size_t count, const struct cpg_address *left, size_t left_count,
		     const struct cpg_address *joined, size_t joined_count)
{
	has_met_fault |= left_count > 0;
	member_count = count;
	lowest_id = UINT32_MAX;
	for (size_t i = 0; i < count; i++)
		lowest_id = members[i].nodeid < lowest_id ? members[i].nodeid : lowest_id;
	printf("view: %u from %u\n", member_count, has("disagree") ? own_id : lowest_id);
	outbox[queued++ % OUTBOX_MAX] = strdup(words);
}

static void serve(int fd)
{
	char word[100] = "";

	if (read(fd, word, sizeof word - 1) <= 1) {
		answer(fd, "ok", words);
	} else if (!is_quorate || has("request-fails")) {
		answer(fd, "refused", "");
	} else if (!has("request-hangs")) {
		outbox[queued++ % OUTBOX_MAX] = strdup(word);
		waiting[fd] = strndup(word, strlen(word) - 1);
	}
}

static int ask(const char *word)
{
	const int fd = socket(AF_UNIX, SOCK_STREAM, 0);
	FILE *from = fdopen(fd, "r");
	char line[100];

	if (connect(fd, (const void *)&address, sizeof address) != 0 || dprintf(fd, "%s\n", word) < 0 ||
	    !fgets(line, sizeof line, from) || strcmp(line, "ok\n") != 0)
		return 1;
	while (fgets(line, sizeof line, from))
		fputs(line, stdout);
	return 0;
}

/* ---- corosync ---- */

static void on_quorum(votequorum_handle_t handle, uint64_t context, uint32_t quorate, uint32_t count,
		      votequorum_node_t *nodes)
{
	is_quorate = quorate;
	for (uint32_t i = 0; i < count && quorate && has("early-exit"); i++)
		if (nodes[i].state == VOTEQUORUM_NODESTATE_DEAD || nodes[i].state == VOTEQUORUM_NODESTATE_LEAVING)
			exit(0);
	if (has("leak"))
		(void)open("/dev/null", O_RDONLY);
}

static bool succeeds(cs_error_t error)
{
	if (error == CS_ERR_TRY_AGAIN && has("gives-up"))
		exit(1);
	if (error != CS_OK && error != CS_ERR_TRY_AGAIN && has("exit-zero"))
		exit(0);
	return error == CS_OK;
}

/* It damages its file at a boot that is not its first. The rare defect also needs a boot without quorum. */
static void check_file(votequorum_handle_t votes)
{
	const bool has_rebooted = access("/var/lib/graded.used", F_OK) == 0 && access("/run/graded.used", F_OK) != 0;
	struct votequorum_info info;

	close(creat("/var/lib/graded.used", 0600));
	close(creat("/run/graded.used", 0600));
	if (has_rebooted) {
		sleep(10);
		has_met_fault =
			votequorum_getinfo(votes, 0, &info) == CS_OK && !(info.flags & VOTEQUORUM_INFO_QUORATE);
		if (has("no-restart"))
			close(creat("/var/lib/graded.damaged", 0600));
	}
	if (access("/var/lib/graded.damaged", F_OK) == 0)
		exit(1);
}

static void misbehave(void)
{
	if (has("crash"))
		abort();
	if (has("early-exit") && !has_met_fault)
		exit(0);
	signal(SIGTERM, has("stuck") ? SIG_IGN : SIG_DFL);
	while (has("spin"))
		(void)poll(NULL, 0, 0);
}

static bool send_outbox(cpg_handle_t group)
{
	for (; sent < queued; free(outbox[sent++ % OUTBOX_MAX])) {
		char *text = outbox[sent % OUTBOX_MAX];
		const cs_error_t error =
			cpg_mcast_joined(group, CPG_TYPE_AGREED, &(struct iovec){text, strlen(text) + 1}, 1);

		if (error != CS_OK)
			return error == CS_ERR_TRY_AGAIN;
	}
	return true;
}

/* Returns when a call has failed. */
static void follow(votequorum_handle_t votes, cpg_handle_t group, int listener)
{
	struct pollfd fds[] = {{-1, POLLIN, 0}, {-1, POLLIN, 0}, {listener, POLLIN, 0}};
	struct votequorum_info info;

	if (!succeeds(votequorum_getinfo(votes, 0, &info)) ||
	    (!has("deaf") && !succeeds(votequorum_trackstart(votes, 0, CS_TRACK_CHANGES))))
		return;
	own_id = info.node_id;
	is_quorate = info.flags & VOTEQUORUM_INFO_QUORATE;
	if (strcmp(defect, "no-restart") == 0)
		check_file(votes);
	if (is_cluster &&
	    (!succeeds(cpg_join(group, &(struct cpg_name){3, "set"})) || !succeeds(cpg_fd_get(group, &fds[1].fd))))
		return;
	if (!has("unread") && !succeeds(votequorum_fd_get(votes, &fds[0].fd)))
		return;
	announce();
	misbehave();
	while (poll(fds, 3, sent < queued ? 100 : -1) >= 0) {
		if ((fds[0].revents && !succeeds(votequorum_dispatch(votes, CS_DISPATCH_ALL))) ||
		    (fds[1].revents && !succeeds(cpg_dispatch(group, CS_DISPATCH_ALL))))
			return;
		announce();
		if (fds[2].revents)
			serve(accept(listener, NULL, NULL));
		if (!send_outbox(group))
			return;
	}
}

static int open_listener(void)
{
	const int fd = socket(AF_UNIX, SOCK_STREAM, 0);

	unlink(address.sun_path);
	if (bind(fd, (const void *)&address, sizeof address) != 0 || listen(fd, 64) != 0)
		exit(1);
	return fd;
}

int main(int argc, char **argv)
{
	int listener;

	if (argc < 4)
		return ask(argc == 3 ? argv[2] : "");
	is_cluster = strcmp(argv[1], "cluster") == 0;
	defect = argv[2];
	grade = argv[3];
	listener = is_cluster ? open_listener() : -1;
	setlinebuf(stdout);
	signal(SIGPIPE, SIG_IGN);
	for (;; sleep(!has("hot-retry"))) {
		votequorum_handle_t votes = 0;
		cpg_handle_t group = 0;

		if (succeeds(votequorum_initialize(
			    &votes, &(votequorum_callbacks_t){.votequorum_quorum_notify_fn = on_quorum}))) {
			if (!is_cluster ||
			    succeeds(cpg_initialize(&group, &(cpg_callbacks_t){on_message, on_group}))) {
				follow(votes, group, listener);
				(void)cpg_finalize(group);
			}
			has_met_fault |= own_id && !is_cluster;
			(void)votequorum_finalize(votes);
		}
		is_quorate = member_count = 0;
		announce();
	}
}
