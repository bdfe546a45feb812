/*
 * Things that daemons do besides their work. The macro HABIT names one. None of them changes what the client learns or does.
 * Link with --wrap=main and --wrap=votequorum_initialize.
 */
#include <corosync/cmap.h>
#include <corosync/cpg.h>
#include <corosync/quorum.h>
#include <corosync/votequorum.h>
#include <fcntl.h>
#include <pthread.h>
#include <signal.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#ifndef HABIT
#define HABIT "none"
#endif
#define IS(name) (strcmp(HABIT, name) == 0)

int __real_main(int count, char **words);
cs_error_t __real_votequorum_initialize(votequorum_handle_t *handle, votequorum_callbacks_t *callbacks);

/* Asks so many times on one connection, with this pause after each answer. */
static void read_votes(unsigned times, unsigned pause_s)
{
	votequorum_handle_t handle;

	if (__real_votequorum_initialize(&handle, NULL) != CS_OK)
		return;
	while (times-- && votequorum_getinfo(handle, 0, &(struct votequorum_info){0}) == CS_OK)
		sleep(pause_s);
	votequorum_finalize(handle);
}

static void read_name(void)
{
	cmap_handle_t map;

	if (cmap_initialize(&map) != CS_OK)
		return;
	(void)cmap_get_uint32(map, "runtime.votequorum.this_node_id", &(uint32_t){0});
	cmap_finalize(map);
}

static void watch_quorum(cs_dispatch_flags_t how_long)
{
	quorum_handle_t handle;

	if (quorum_initialize(&handle, &(quorum_callbacks_t){0}, &(uint32_t){0}) != CS_OK)
		return;
	if (quorum_trackstart(handle, CS_TRACK_CHANGES) == CS_OK)
		quorum_dispatch(handle, how_long);
	quorum_finalize(handle);
}

static void watch_votes(void)
{
	votequorum_handle_t handle;

	if (__real_votequorum_initialize(&handle, &(votequorum_callbacks_t){0}) != CS_OK)
		return;
	if (votequorum_trackstart(handle, 0, CS_TRACK_CHANGES) == CS_OK)
		votequorum_dispatch(handle, CS_DISPATCH_BLOCKING);
	votequorum_finalize(handle);
}

static void *work_in_background(void *unused)
{
	for (;; sleep(IS("watcher") ? 1 : 4))
		if (IS("watcher"))
			watch_votes();
		else
			read_votes(IS("metrics") ? ~0u : 1, IS("metrics") ? 4 : 0);
	return unused;
}

static void sample_in_child(void)
{
	const pid_t child = fork();

	if (!child) {
		watch_quorum(CS_DISPATCH_BLOCKING);
		_exit(0);
	}
	sleep(2);
	kill(child, SIGKILL);
	waitpid(child, NULL, 0);
}

static void announce_in_child(void)
{
	cpg_handle_t handle;

	if (fork()) {
		wait(NULL);
		return;
	}
	if (cpg_initialize(&handle, &(cpg_callbacks_t){0}) == CS_OK)
		(void)cpg_join(handle, &(struct cpg_name){5, "hello"});
	_exit(0);
}

/* A process beside the daemon starts a worker again and again, which asks three times and exits. */
static void renew_workers(void)
{
	if (fork())
		return;
	for (;; wait(NULL), sleep(7))
		if (!fork()) {
			read_votes(3, 1);
			_exit(0);
		}
}

int __wrap_main(int count, char **words)
{
	if (IS("banner") || IS("late"))
		read_votes(1, 0);
	if (IS("late"))
		sleep(20);
	if (IS("awaits"))
		watch_quorum(CS_DISPATCH_ONE);
	if (IS("sample"))
		sample_in_child();
	if (IS("announces"))
		announce_in_child();
	if (IS("workers"))
		renew_workers();
	if (IS("metrics") || IS("scrapes") || IS("watcher")) {
		pthread_create(&(pthread_t){0}, NULL, work_in_background, NULL);
		usleep(1000); /* so it calls first */
	}
	return __real_main(count, words);
}

static votequorum_quorum_notification_fn_t clients_callback;

static void before_callback(votequorum_handle_t handle, uint64_t context, uint32_t quorate, uint32_t count,
			    votequorum_node_t *nodes)
{
	static unsigned files;

	if (IS("asks"))
		(void)votequorum_getinfo(handle, 0, &(struct votequorum_info){0});
	if (IS("files") && files < 3)
		files += open("/dev/null", O_RDONLY | O_CLOEXEC) >= 0;
	clients_callback(handle, context, quorate, count, nodes);
}

cs_error_t __wrap_votequorum_initialize(votequorum_handle_t *handle, votequorum_callbacks_t *callbacks)
{
	clients_callback = callbacks->votequorum_quorum_notify_fn;
	if (IS("cmap"))
		read_name();
	return __real_votequorum_initialize(handle, &(votequorum_callbacks_t){before_callback});
}
