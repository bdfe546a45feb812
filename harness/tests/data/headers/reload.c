/*
 * A host that counts notices in an array as long as its header says, and a reload that a check refuses. Compiled with each
 * released header and linked with today's library by harness/tests/simulator/test_headers.py.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include "core/votequorum.h"

static struct {
	unsigned count[VQ_NOTICE_COUNT];
	unsigned beyond[64];
} notices;

static bool multicast(void *ctx, const void *message, size_t size)
{
	(void)ctx, (void)message, (void)size;
	return true;
}
static void timer_start(void *ctx, enum vq_timer timer, uint32_t ms)
{
	(void)ctx, (void)timer, (void)ms;
}
static void timer_cancel(void *ctx, enum vq_timer timer)
{
	(void)ctx, (void)timer;
}
static void processed(void *ctx)
{
	(void)ctx;
}
static void primary(void *ctx, bool quorate)
{
	(void)ctx, (void)quorate;
}
static bool store(void *ctx, uint32_t votes)
{
	(void)ctx, (void)votes;
	return true;
}
static void notice(void *ctx, enum vq_notice what)
{
	unsigned *count = notices.count;

	(void)ctx;
	count[what]++;
	printf("%s\n", vq_notice_message(what));
}

int main(void)
{
	struct vq_entry scratch[4];
	const struct vq_host host = {.multicast = multicast,
				     .timer_start = timer_start,
				     .timer_cancel = timer_cancel,
				     .sync_processed = processed,
				     .primary = primary,
				     .store_barrier = store,
				     .notice = notice,
				     .scratch = scratch};
	const struct vq_limits limits = {.nodes = 3, .connections = 1};
	const struct vq_config_node nodes[] = {{1, 1}, {2, 1}, {3, 1}};
	struct vq_config config = {.node_count = 3, .nodes = nodes};
	struct vq *vq = malloc(vq_size(&limits));
	unsigned beyond = 0;

	if (vq_start(vq, &limits, 1, &config, 0, &host, NULL) != VQ_ACCEPTED)
		return 1;
	config.given = VQ_KEY_TWO_NODE | VQ_KEY_DEVICE_MODEL | VQ_KEY_DEVICE_VOTES;
	config.two_node = 1;
	config.device_model = "net";
	config.device_votes = 1;
	vq_reload(vq, &host, NULL, &config);
	for (size_t i = 0; i < sizeof notices.beyond / sizeof *notices.beyond; i++)
		beyond += notices.beyond[i];
	free(vq);
	return beyond ? 2 : 0;
}
