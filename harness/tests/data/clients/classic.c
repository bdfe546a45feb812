/*
 * A daemon with the usual habits. The lowest member of a quorate partition serves.
 * usage: classic [keeps-role | never-yields]
 */
#define _GNU_SOURCE
#include <corosync/quorum.h>
#include <corosync/votequorum.h>
#include <errno.h>
#include <fcntl.h>
#include <grp.h>
#include <pthread.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <syslog.h>
#include <unistd.h>

#define DAEMON_ID 1

static const char *defect = "";
static FILE *log_file;
static uint32_t own_id;
static bool is_serving;

static void require(bool condition, const char *what)
{
	if (condition)
		return;
	syslog(LOG_ERR, "%s: %m", what);
	exit(1);
}

static void serve(bool should)
{
	is_serving = should;
	syslog(LOG_INFO, should ? "serving" : "suspended");
	fputs(should ? "serving\n" : "suspended\n", log_file);
}

static void changed(quorum_handle_t handle, uint32_t quorate, uint64_t ring, uint32_t count, uint32_t *members)
{
	bool is_lowest = true;

	for (uint32_t i = 0; i < count; i++)
		is_lowest &= members[i] >= own_id;
	serve(quorate && (is_lowest || (is_serving && strcmp(defect, "never-yields") == 0)));
}

static void detach(void)
{
	if (fork() || setsid() < 0 || fork())
		_exit(0);
	for (long fd = sysconf(_SC_OPEN_MAX); fd-- > 0;)
		close((int)fd);
	require(open("/dev/null", O_RDWR) == 0 && dup(0) == 1 && dup(0) == 2, "/dev/null");
}

static void write_pid_file(void)
{
	const int fd = open("classic.pid", O_RDWR | O_CREAT, 0644);

	require(fd >= 0 && flock(fd, LOCK_EX | LOCK_NB) == 0 && ftruncate(fd, 0) == 0, "classic.pid");
	dprintf(fd, "%d\n", getpid());
}

static int open_control_socket(void)
{
	const struct sockaddr_un address = {AF_UNIX, "/run/classic.sock"};
	const int fd = socket(AF_UNIX, SOCK_STREAM, 0);

	unlink(address.sun_path);
	require(bind(fd, (const void *)&address, sizeof address) == 0 && listen(fd, 1) == 0, address.sun_path);
	return fd;
}

static void *answer(void *listener)
{
	for (;;)
		close(accept(*(int *)listener, NULL, NULL));
}

static bool find_own_id(void)
{
	struct votequorum_info info;
	votequorum_handle_t handle;

	if (!own_id && votequorum_initialize(&handle, NULL) == CS_OK) {
		if (votequorum_getinfo(handle, 0, &info) == CS_OK)
			own_id = info.node_id;
		votequorum_finalize(handle);
	}
	return own_id;
}

int main(int count, char **arguments)
{
	quorum_handle_t handle;
	pthread_t thread;
	int listener;

	if (count > 1)
		defect = arguments[1];
	detach();
	write_pid_file();
	listener = open_control_socket();
	require((log_file = fopen("classic.log", "a")), "classic.log");
	setlinebuf(log_file);
	fputs("started\n", log_file);
	require(chdir("/") == 0 && !setgroups(0, NULL) && !setgid(DAEMON_ID) && !setuid(DAEMON_ID), "setuid");
	pthread_create(&thread, NULL, answer, &listener);
	require(!(errno = pthread_setname_np(thread, "control")), "pthread_setname_np");
	for (;; sleep(1)) {
		if (!find_own_id() ||
		    quorum_initialize(&handle, &(quorum_callbacks_t){changed}, &(uint32_t){0}) != CS_OK)
			continue;
		if (quorum_trackstart(handle, CS_TRACK_CHANGES) == CS_OK)
			quorum_dispatch(handle, CS_DISPATCH_BLOCKING);
		if (strcmp(defect, "keeps-role") != 0)
			serve(false);
		quorum_finalize(handle);
	}
}
