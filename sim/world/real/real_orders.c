/*
 * What an administrator does to real daemons, and what they log of it. corosync-cfgtool -R comes back when the file has been
 * read, and some nodes read theirs a moment later: a step that expects something of them lasts until then.
 */
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/world/real/real_daemons.h"

#define OBEYED_NS (1 * SCENARIO_MS) /* by then all that the node does at once is done */
#define AT_MOST_NS (1000 * SCENARIO_MS)

struct orders_state {
	uint64_t until_ns;  /* nothing is under way any more */
	uint32_t under_way; /* commands that have not come back */
	uint32_t unread;    /* nodes that have not read their file */
};

struct orders_room {
	size_t orders_at, unread_at; /* a byte for each node: it has not read its file */
};

static const struct orders_room *orders_places(const struct world *world)
{
	return participant_own(world, &real_orders);
}

static struct orders_state *orders_of(const struct world *world)
{
	return (struct orders_state *)(void *)(world->block + orders_places(world)->orders_at);
}

static uint8_t *nodes_unread(const struct world *world)
{
	return (uint8_t *)world->block + orders_places(world)->unread_at;
}

static size_t orders_join(struct world *world, size_t at, void **own)
{
	struct orders_room *places;

	if (!daemons_are_real(world))
		return at;
	places = allocate(1, sizeof *places);
	places->orders_at = at;
	places->unread_at = at + sizeof(struct orders_state);
	*own = places;
	return (places->unread_at + world->node_count + 63) & ~(size_t)63;
}

static void orders_hash(const struct world *world, XXH3_state_t *hash)
{
	XXH3_128bits_update(hash, orders_of(world), sizeof(struct orders_state) + world->node_count);
}

/* ---- commands ---- */

static void wait_for_orders(struct world *world, uint64_t ns)
{
	orders_of(world)->until_ns = state_of(world)->now_ns + ns;
	world_reserve(world, 1, 0);
	participant_event(world, &real_orders, orders_of(world)->until_ns, true, (struct event){0});
}

static void look_at_orders(struct world *world)
{
	if (!orders_of(world)->under_way && !orders_of(world)->unread)
		wait_for_orders(world, OBEYED_NS);
}

static void has_read_file(struct world *world, uint32_t node)
{
	if (!nodes_unread(world)[node])
		return;
	nodes_unread(world)[node] = 0;
	orders_of(world)->unread--;
	look_at_orders(world);
}

static void begin_order(struct world *world, uint32_t by, bool reloads)
{
	orders_of(world)->under_way++;
	for (uint32_t node = 0; node < world->node_count && reloads; node++) {
		if (nodes_unread(world)[node] || !nodes_reach(world, by, node))
			continue;
		nodes_unread(world)[node] = 1;
		orders_of(world)->unread++;
	}
	wait_for_orders(world, AT_MOST_NS);
}

/* Nobody reads a file when the daemon has refused to. */
static void end_order(struct world *world, bool is_refused)
{
	if (orders_of(world)->under_way)
		orders_of(world)->under_way--;
	for (uint32_t node = 0; node < world->node_count && is_refused; node++)
		has_read_file(world, node);
	look_at_orders(world);
}

bool real_orders_are_done(const struct world *world)
{
	return state_of(world)->now_ns >= orders_of(world)->until_ns;
}

/* "obeys reload", "reloaded ERROR", "obeys cancel_wait_for_all", "cancelled ERROR" */
static void hear_order(struct world *world, uint32_t node, const char *line)
{
	if (next_word_is(&line, "obeys"))
		begin_order(world, node, next_word_is(&line, "reload"));
	else if (next_word_is(&line, "reloaded") || next_word_is(&line, "cancelled"))
		end_order(world, next_number(&line) != VQ_OK);
}

/* ---- their log ---- */

/* The daemon breaks its lines at other places, and forgets a blank there. */
static bool begins_with(const char *message, const char *line)
{
	while (*line) {
		message += strspn(message, " ");
		line += strspn(line, " ");
		if (*line && *line++ != *message++)
			return false;
	}
	return true;
}

/* Of a long notice it makes several lines: the first of them stands for all. */
static enum vq_notice notice_in(const char *line)
{
	const char *text = strstr(line, "[VOTEQ ] ");

	if (!text)
		return (enum vq_notice)0;
	text += sizeof "[VOTEQ ] " - 1;
	for (uint32_t notice = 1; *text && notice < VQ_NOTICE_COUNT; notice++) {
		const char *message = vq_notice_message((enum vq_notice)notice);

		if (message && begins_with(message, text))
			return (enum vq_notice)notice;
	}
	return (enum vq_notice)0;
}

static void hear_log(struct world *world, uint32_t node, const char *line)
{
	enum vq_notice notice = notice_in(line);

	if (notice)
		observe_node(world, OBSERVE_NOTICE, node, notice, vq_notice_message(notice));
	if (strstr(line, "Config reload requested"))
		has_read_file(world, node);
}

static void orders_input(struct world *world, const struct incoming *input)
{
	char *text;
	bool is_log = input->kind == IN_LOG, is_word = input->kind == IN_CLIENT_MESSAGE && input->program == NONE;

	if (input->node >= world->node_count || !(is_log || is_word))
		return;
	text = allocate(input->size + 1, 1);
	if (input->size)
		memcpy(text, input->data, input->size);
	if (is_log)
		hear_log(world, input->node, text);
	else
		hear_order(world, input->node, text);
	free(text);
}

static void orders_hear(struct world *world, enum node_news news, uint32_t node)
{
	if (news == NODE_DIES || news == NODE_LOSES_POWER || news == NODE_PAUSES)
		has_read_file(world, node);
}

/* It is there to be the next: a step may end now. */
static void orders_event(struct world *world, struct event event)
{
	(void)world;
	(void)event;
}

static bool owns_nobody(const struct world *world, uint32_t client)
{
	(void)world;
	(void)client;
	return false;
}

const struct participant real_orders = {
	.place = PLACE_REAL_ORDERS,
	.join = orders_join,
	.free = free,
	.hash = orders_hash,
	.hear = orders_hear,
	.event = orders_event,
	.owns = owns_nobody,
	.input = orders_input,
};
