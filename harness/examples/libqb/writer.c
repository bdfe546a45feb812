#include "writer.h"

#include <poll.h>
#include <stdlib.h>

#include <corosync/cmap.h>

static void on_quorum(quorum_handle_t handle, uint32_t quorate, uint64_t ring, uint32_t count, uint32_t *members)
{
	struct writer *writer;

	(void)ring, (void)count, (void)members;
	quorum_context_get(handle, (const void **)&writer);
	writer->is_quorate = quorate;
}

static void disconnect(struct writer *writer)
{
	quorum_finalize(writer->handle);
	writer->handle = 0;
	writer->is_quorate = false;
}

static int32_t on_readable(int32_t fd, int32_t events, void *data)
{
	struct writer *writer = data;

	(void)events;
	if (quorum_dispatch(writer->handle, CS_DISPATCH_ALL) != CS_OK) {
		qb_loop_poll_del(writer->loop, fd);
		disconnect(writer);
	}
	return 0;
}

static bool read_cluster_name(struct writer *writer)
{
	cmap_handle_t cmap;
	cs_error_t error = cmap_initialize(&cmap);

	if (error != CS_OK)
		return false;
	error = cmap_get_string(cmap, "totem.cluster_name", &writer->cluster_name);
	cmap_finalize(cmap);
	return error == CS_OK;
}

static void try_to_connect(struct writer *writer)
{
	quorum_callbacks_t callbacks = {.quorum_notify_fn = on_quorum};
	uint32_t type;

	if (!writer->cluster_name && !read_cluster_name(writer))
		return;
	if (quorum_initialize(&writer->handle, &callbacks, &type) != CS_OK)
		return;
	if (quorum_context_set(writer->handle, writer) != CS_OK ||
	    quorum_fd_get(writer->handle, &writer->fd) != CS_OK ||
	    quorum_trackstart(writer->handle, CS_TRACK_CHANGES) != CS_OK) {
		disconnect(writer);
		return;
	}
	qb_loop_poll_add(writer->loop, QB_LOOP_HIGH, writer->fd, POLLIN, writer, on_readable);
	writer->connections++;
}

static void on_second(void *data)
{
	struct writer *writer = data;

	if (!writer->handle)
		try_to_connect(writer);
	if (writer->is_quorate)
		writer->writes++;
	qb_loop_timer_add(writer->loop, QB_LOOP_MED, QB_TIME_NS_IN_SEC, writer, on_second, NULL);
}

void writer_start(struct writer *writer, qb_loop_t *loop)
{
	*writer = (struct writer){.loop = loop};
	on_second(writer);
}

void writer_stop(struct writer *writer)
{
	if (writer->handle)
		disconnect(writer);
	free(writer->cluster_name);
}
