/*
 * A fake of the next corosync's libvotequorum.so.8, for one connection in a process. It wraps the library at the path
 * INSTALLED, and carries extra information over a process group. A connection joins that group when it registers a
 * device or tracks with a context; the others then publish again, unless FORGETS is defined. With CRASHES, a get
 * for an unknown node crashes the caller.
 */
#include <dlfcn.h>
#include <poll.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/uio.h>

#ifndef INSTALLED
#define INSTALLED "/usr/lib/x86_64-linux-gnu/libvotequorum.so.8"
#endif
#define INFO_MAX 4096u
#define NODES_MAX 8u
#if __STDC_VERSION__ > 201710L /* In C23, an empty list means that there are no parameters. */
#define ANY_PARAMETERS ...
#else
#define ANY_PARAMETERS
#endif
#define CALL(file, name, ...) ((int (*)(ANY_PARAMETERS))dlsym(dlopen(file, RTLD_NOW), name))(__VA_ARGS__)
#define VOTEQUORUM(name, ...) CALL(INSTALLED, "votequorum_" name, __VA_ARGS__)
#define CPG(name, ...) CALL("libcpg.so.4", "cpg_" name, __VA_ARGS__)

enum { OK = 1, INVALID_PARAM = 7, NOT_EXIST = 12 };
enum { TRACKS_CHANGES = 6 };
enum { DISPATCH_ONE = 1, DISPATCH_ONE_NONBLOCKING = 4 };

struct fake_model {
	int number;
	void *callbacks[3];
	void (*extra_info)(uint64_t handle, uint64_t context, uint32_t nodeid, uint32_t size, void *bytes);
};

static struct fake_model model;
static uint64_t connection, group, tracked_context;
static int both_fd, group_fd = -1;
static bool is_registered, has_notified;
static struct {
	uint32_t size;
	char bytes[INFO_MAX];
} published[NODES_MAX], own;

/* A message is one byte, so that none is empty, and then the information. */
static void deliver(uint64_t from, const void *name, uint32_t nodeid, uint32_t pid, char *message, size_t size)
{
	(void)from, (void)name, (void)pid;
	published[nodeid].size = (uint32_t)size - 1;
	memcpy(published[nodeid].bytes, message + 1, size - 1);
	has_notified = tracked_context != 0;
	if (has_notified && model.extra_info)
		model.extra_info(connection, tracked_context, nodeid, published[nodeid].size,
				 published[nodeid].bytes);
}

static int publish(uint32_t size, const void *bytes)
{
	memcpy(own.bytes, bytes, own.size = size);
	return CPG("mcast_joined", group, 2, (struct iovec[]){{"", 1}, {(void *)bytes, size}}, 2);
}

static void publish_again(void)
{
#ifndef FORGETS
	if (own.size)
		CPG("mcast_joined", group, 2, (struct iovec[]){{"", 1}, {own.bytes, own.size}}, 2);
#endif
}

static void join_group(void)
{
	static const struct {
		uint32_t length;
		char value[128];
	} name = {5, "extra"};
	void *callbacks[2] = {deliver, publish_again};

	if (group_fd >= 0)
		return;
	CPG("initialize", &group, callbacks);
	CPG("join", group, &name);
	CPG("fd_get", group, &group_fd);
	epoll_ctl(both_fd, EPOLL_CTL_ADD, group_fd, &(struct epoll_event){.events = EPOLLIN});
}

int votequorum_model_initialize(uint64_t *handle, const struct fake_model *given)
{
	int error, fd;

	model = *given;
	error = VOTEQUORUM("initialize", handle, model.callbacks);
	if (error != OK)
		return error;
	connection = *handle;
	group_fd = -1; /* its daemon may be a new one */
	tracked_context = 0;
	both_fd = epoll_create1(0);
	VOTEQUORUM("fd_get", connection, &fd);
	epoll_ctl(both_fd, EPOLL_CTL_ADD, fd, &(struct epoll_event){.events = EPOLLIN});
	return OK;
}

int votequorum_initialize(uint64_t *handle, void *const *callbacks)
{
	return votequorum_model_initialize(handle,
					   &(struct fake_model){1, {callbacks[0], callbacks[1], callbacks[2]}, NULL});
}

int votequorum_fd_get(uint64_t handle, int *fd)
{
	(void)handle;
	*fd = both_fd;
	return OK;
}

/* Extra information comes before the other notifications. A dispatch that blocks does not wait for it. */
int votequorum_dispatch(uint64_t handle, int type)
{
	has_notified = false;
	while (poll(&(struct pollfd){group_fd, POLLIN, 0}, 1, 0) == 1 && CPG("dispatch", group, DISPATCH_ONE) == OK)
		if (has_notified && (type == DISPATCH_ONE || type == DISPATCH_ONE_NONBLOCKING))
			return OK;
	return VOTEQUORUM("dispatch", handle, type);
}

int votequorum_trackstart(uint64_t handle, uint64_t context, unsigned flags)
{
	if (flags & TRACKS_CHANGES)
		tracked_context = context;
	if (context)
		join_group();
	return VOTEQUORUM("trackstart", handle, context, flags);
}

int votequorum_qdevice_register(uint64_t handle, const char *name)
{
	const int error = VOTEQUORUM("qdevice_register", handle, name);

	join_group();
	is_registered |= error == OK;
	return error;
}

int votequorum_qdevice_unregister(uint64_t handle, const char *name)
{
	if (is_registered)
		publish(0, "");
	is_registered = false;
	return VOTEQUORUM("qdevice_unregister", handle, name);
}

int votequorum_set_qdevice_extra_info(uint64_t handle, uint32_t size, const void *bytes)
{
	(void)handle;
	if (size > INFO_MAX)
		return INVALID_PARAM;
	return is_registered ? publish(size, bytes) : NOT_EXIST;
}

int votequorum_get_qdevice_extra_info(uint64_t handle, unsigned nodeid, uint32_t *size, void *bytes)
{
	(void)handle;
#ifdef CRASHES
	if (nodeid >= NODES_MAX)
		__builtin_memset(bytes, 0, *(volatile uint32_t *)size - 1);
#endif
	if (nodeid >= NODES_MAX)
		return NOT_EXIST;
	*size = published[nodeid].size;
	memcpy(bytes, published[nodeid].bytes, *size);
	return OK;
}

/* All arguments are passed in at most five registers. */
#define FORWARD(name)                                                                     \
	int votequorum_##name(uint64_t a, uint64_t b, uint64_t c, uint64_t d, uint64_t e) \
	{                                                                                 \
		return VOTEQUORUM(#name, a, b, c, d, e);                                  \
	}

FORWARD(finalize)
FORWARD(context_get)
FORWARD(context_set)
FORWARD(getinfo)
FORWARD(setexpected)
FORWARD(setvotes)
FORWARD(trackstop)
FORWARD(qdevice_update)
FORWARD(qdevice_poll)
FORWARD(qdevice_master_wins)
