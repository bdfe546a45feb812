/*
 * Lines are put together by hand into one buffer: printf would cost more than the
 * run itself, and this way no locale can reach them.
 */
#include "sim/stage/trace.h"

#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/xxhash.h"
#include "sim/world/outside.h"
#include "sim/world/real/totem_event.h"

#define PENDING_ROOM 65536u
/* Of a line without its lists: three texts or extra information, each byte escaped, and a client's name. */
#define LINE_ROOM (6 * VQ_EXTRA_INFO_MAX + 8192u)

struct trace_line {
	char *at;
	char *label, *label_end; /* the part that is not hashed */
};

/* ---- a line's parts ---- */

static inline void put_text(struct trace_line *line, const char *text)
{
	size_t size = strlen(text);

	memcpy(line->at, text, size);
	line->at += size;
}

static void put_number(struct trace_line *line, uint64_t number)
{
	char digits[20];
	size_t n = 0;

	if (number < 10) {
		*line->at++ = (char)('0' + number);
		return;
	}

	do
		digits[n++] = (char)('0' + number % 10);
	while (number /= 10);
	while (n)
		*line->at++ = digits[--n];
}

static void put_escaped(struct trace_line *line, unsigned char c)
{
	static const char hex[] = "0123456789abcdef";

	if (c == '"' || c == '\\') {
		*line->at++ = '\\';
		*line->at++ = (char)c;
	} else if (c < 0x20 || c >= 0x7f) { /* device names are bytes: kept as U+0000 .. U+00FF */
		put_text(line, "\\u00");
		*line->at++ = hex[c >> 4];
		*line->at++ = hex[c & 15];
	} else {
		*line->at++ = (char)c;
	}
}

static bool is_plain(char c)
{
	return c >= 0x20 && c < 0x7f && c != '"' && c != '\\';
}

static void put_string(struct trace_line *line, const char *text)
{
	char *at = line->at;
	size_t i = 0;

	*at++ = '"';
	for (; is_plain(text[i]) && i < TRACE_TEXT_MAX; i++) /* nearly every text to its end */
		*at++ = text[i];
	line->at = at;
	for (; text[i] && i < TRACE_TEXT_MAX; i++)
		put_escaped(line, (unsigned char)text[i]);
	*line->at++ = '"';
}

/* Inline: the keys are constants, and so are their lengths. */
static inline void put_key(struct trace_line *line, const char *key)
{
	*line->at++ = ',';
	*line->at++ = '"';
	put_text(line, key);
	*line->at++ = '"';
	*line->at++ = ':';
}

static inline void put_field(struct trace_line *line, const char *key, uint64_t number)
{
	put_key(line, key);
	put_number(line, number);
}

static inline void put_string_field(struct trace_line *line, const char *key, const char *text)
{
	put_key(line, key);
	put_string(line, text);
}

static void put_ring(struct trace_line *line, struct vq_ring_id ring)
{
	put_key(line, "ring");
	*line->at++ = '[';
	put_number(line, ring.nodeid);
	*line->at++ = ',';
	put_number(line, ring.seq);
	*line->at++ = ']';
}

static void put_ids(struct trace_line *line, const char *key, const uint32_t *ids, uint32_t count)
{
	put_key(line, key);
	*line->at++ = '[';
	for (uint32_t i = 0; i < count; i++) {
		if (i)
			*line->at++ = ',';
		put_number(line, ids[i]);
	}
	*line->at++ = ']';
}

/* Those whose state has one of the bits `with`, if that is not 0, and none of `without`. */
static void put_some(struct trace_line *line, const char *key, const struct vq_notification *notification,
		     uint32_t with, uint32_t without)
{
	const char *start;

	put_key(line, key);
	*line->at++ = '[';
	start = line->at;
	for (uint32_t i = 0; i < notification->count; i++) {
		const struct vq_entry *entry = &notification->entries[i];

		if (!entry_is_listed(entry, with, without))
			continue;
		if (line->at != start)
			*line->at++ = ',';
		put_number(line, entry->nodeid);
	}
	*line->at++ = ']';
}

static void put_nodes(struct trace_line *line, const struct vq_notification *notification)
{
	put_key(line, "nodes");
	*line->at++ = '[';
	for (uint32_t i = 0; i < notification->count; i++) {
		if (i)
			*line->at++ = ',';
		*line->at++ = '[';
		put_number(line, notification->entries[i].nodeid);
		*line->at++ = ',';
		put_number(line, notification->entries[i].state);
		*line->at++ = ']';
	}
	*line->at++ = ']';
}

/* ---- lines that bear on clients ---- */

static void put_libquorum(struct trace_line *line, const struct vq_notification *notification)
{
	if (notification->kind == VQ_QUORUM)
		put_field(line, "quorate", notification->quorate);
	if (notification->ring.nodeid)
		put_ring(line, notification->ring);
	else
		put_field(line, "ring_seq", notification->ring.seq);
	put_some(line, "members", notification, 0, ENTRY_GONE);
	if (notification->kind == VQ_QUORUM)
		return;
	put_some(line, "joined", notification, ENTRY_JOINED, 0);
	put_some(line, "left", notification, ENTRY_LEFT, 0);
}

static void put_extra_info(struct trace_line *line, const unsigned char *bytes, size_t size)
{
	put_field(line, "size", size);
	put_key(line, "info");
	*line->at++ = '"';
	for (size_t i = 0; i < size; i++)
		put_escaped(line, bytes[i]);
	*line->at++ = '"';
}

static void put_notification(struct trace_line *line, const char *key, const struct trace *trace,
			     const struct observation *observation)
{
	const struct vq_notification *notification = observation->notification;
	static const char *const names[] = {
		[VQ_NODELIST] = "nodelist",
		[VQ_QUORUM] = "quorum",
		[VQ_EXPECTED_VOTES] = "expected_votes",
		[VQ_EXTRA_INFO] = "extra_info",
	};

	put_string_field(line, key, names[notification->kind]);
	if (client_links_libquorum(trace->scenario, observation->client)) {
		put_libquorum(line, notification);
		return;
	}
	put_field(line, "context", notification->context);
	if (notification->kind == VQ_NODELIST) {
		put_ring(line, notification->ring);
		put_some(line, "members", notification, 0, 0);
	} else if (notification->kind == VQ_QUORUM) {
		put_field(line, "quorate", notification->quorate);
		put_nodes(line, notification);
	} else if (notification->kind == VQ_EXTRA_INFO) {
		const struct vq_extra_info info = vq_notification_extra_info(notification);

		put_field(line, "of", info.nodeid);
		put_extra_info(line, info.bytes, info.size);
	} else {
		put_field(line, "expected_votes", notification->expected_votes);
	}
}

static void put_info(struct trace_line *line, const struct vq_info *info)
{
	const uint32_t values[] = {
		info->node_id,          info->node_state,  info->node_votes, info->node_expected_votes,
		info->highest_expected, info->total_votes, info->quorum,     info->flags,
		info->qdevice_votes,
	};

	for (uint32_t i = 0; i < INFO_QDEVICE_NAME; i++)
		put_field(line, info_field_name((enum info_field)i), values[i]);
	put_string_field(line, info_field_name(INFO_QDEVICE_NAME), info->qdevice_name);
}

static void put_reply(struct trace_line *line, const struct observation *observation)
{
	put_string_field(line, "reply", verb_name(observation->verb));
	put_field(line, "error", observation->number);
	if (observation->number != VQ_OK)
		return;
	if (observation->verb == VERB_GETQUORATE)
		put_field(line, "quorate", (observation->reply->info.flags & VQ_INFO_QUORATE) != 0);
	else if (observation->reply)
		put_info(line, &observation->reply->info);
	if (observation->verb == VERB_GET_EXTRA_INFO)
		put_extra_info(line, observation->data, observation->size);
	if (observation->verb == VERB_CONTEXT_GET)
		put_field(line, "context", observation->context);
}

const char *trace_program_name(const struct scenario *scenario, uint32_t program)
{
	const char *name = scenario->programs[program].name;

	return name ? name : "command";
}

static void put_program(struct trace_line *line, const struct trace *trace, const struct observation *observation)
{
	put_string_field(line, "program", trace_program_name(trace->scenario, (uint32_t)observation->context));
	if (observation->kind == OBSERVE_PROGRAM_STARTED)
		put_string_field(line, "state", "started");
	else if (observation->kind == OBSERVE_PROGRAM_ENDED)
		put_field(line, "exit", observation->number);
	else
		put_string_field(line, observation->number == 2 ? "error_line" : "line", observation->text);
}

static void put_sent_command(struct trace_line *line, const struct observation *observation)
{
	const struct sender_event event = sender_event_decode(observation->number);
	char word[16];

	put_string_field(line, "command", sent_kind_name(event.kind));
	put_field(line, "number", observation->context);
	(void)snprintf(word, sizeof word, WORD_FORMAT, (uint32_t)observation->context);
	if (sent_is_request(event.kind))
		put_string_field(line, "word", word);
	if (event.action == SENDER_ENDS_COMMAND)
		put_field(line, "status", event.status);
	if (*observation->text)
		put_string_field(line, "text", observation->text);
}

static bool put_visible(struct trace_line *line, const struct trace *trace, const struct observation *observation)
{
	switch (observation->kind) {
	case OBSERVE_PROGRAM_STARTED:
	case OBSERVE_PROGRAM_LINE:
	case OBSERVE_PROGRAM_ENDED:
		put_program(line, trace, observation);
		return true;
	case OBSERVE_SENDER:
		put_sent_command(line, observation);
		return true;
	case OBSERVE_RESOURCE:
		put_string_field(line, "resource", observation->text);
		put_string_field(line, "state", resource_deed_name((enum resource_deed)observation->number));
		put_field(line, "copies", observation->context);
		return true;
	case OBSERVE_FENCED:
		put_string_field(line, "fenced", power_name((enum power)observation->number));
		return true;
	case OBSERVE_CALLBACK:
		put_notification(line, "callback", trace, observation);
		return true;
	case OBSERVE_REPLY:
		put_reply(line, observation);
		return true;
	case OBSERVE_NODE_REFUSED:
		put_string_field(line, "refused", observation->text);
		return true;
	default:
		return false;
	}
}

/* ---- all other lines ---- */

static const char *const event_names[OBSERVE_KIND_COUNT] = {
	[OBSERVE_STEP_BEGIN] = "step_begin",
	[OBSERVE_STEP_END] = "step_end",
	[OBSERVE_RUN_END] = "run_end",
	[OBSERVE_NODE_UP] = "node_up",
	[OBSERVE_NODE_DOWN] = "node_down",
	[OBSERVE_NODE_PAUSED] = "node_paused",
	[OBSERVE_NODE_RESUMED] = "node_resumed",
	[OBSERVE_REACH] = "reach",
	[OBSERVE_RELOADED] = "reloaded",
	[OBSERVE_CANCEL_WFA] = "cancel_wait_for_all",
	[OBSERVE_RING] = "ring",
	[OBSERVE_ACTIVATED] = "activated",
	[OBSERVE_HELD] = "held",
	[OBSERVE_PRIMARY] = "primary",
	[OBSERVE_NOTICE] = "notice",
	[OBSERVE_STORED] = "stored",
	[OBSERVE_CALL] = "call",
	[OBSERVE_FAULT] = "fault",
	[OBSERVE_QUEUED] = "queued",
	[OBSERVE_CONSUMED] = "consumed",
	[OBSERVE_CLIENT_DIED] = "client_died",
	[OBSERVE_SENT] = "sent",
	[OBSERVE_DELIVERED] = "delivered",
	[OBSERVE_TIMER] = "timer",
	[OBSERVE_REMARK] = "remark",
	[OBSERVE_DEVICE] = "device",
	[OBSERVE_POWER_LOST] = "power_lost",
	[OBSERVE_LOG] = "log",
	[OBSERVE_GROUP] = "group",
	[OBSERVE_STORM] = "storm",
	[OBSERVE_WORKLOAD] = "workload",
	[OBSERVE_SETTING] = "setting",
	[OBSERVE_PACKET_FAULT] = "packet_fault",
	[OBSERVE_SPIN] = "spin",
	[OBSERVE_ADMIN_CALL] = "admin_call",
	[OBSERVE_TOTEM] = "totem",
};

static void put_totem(struct trace_line *line, const struct observation *observation)
{
	static const char *const names[] = {
		[SRP_GATHER] = "gather",   [SRP_RECOVERY] = "recovery",       [SRP_OPERATIONAL] = "operational",
		[SRP_LEAVE] = "leave",     [SRP_TOKEN_START] = "token_start", [SRP_DELIVERED] = "delivered",
		[SRP_TIMEOUT] = "timeout", [SRP_UNDECODED] = "undecoded",
	};

	put_string_field(line, "totem", names[observation->number]);
	if (observation->ring.seq)
		put_ring(line, observation->ring);
	if (observation->count)
		put_ids(line, "members", observation->nodes, observation->count);
	if (observation->text)
		put_string_field(line, "text", observation->text);
}

static void put_event(struct trace_line *line, const struct trace *trace, const struct observation *observation)
{
	put_string_field(line, "event", event_names[observation->kind]);
	switch (observation->kind) {
	case OBSERVE_STEP_BEGIN:
	case OBSERVE_STEP_END:
	case OBSERVE_RUN_END:
		put_field(line, "settled", observation->number);
		break;
	case OBSERVE_RING:
		put_ring(line, observation->ring);
		put_ids(line, "members", observation->nodes, observation->count);
		break;
	case OBSERVE_ACTIVATED:
		put_ring(line, observation->ring);
		break;
	case OBSERVE_TOTEM:
		put_totem(line, observation);
		break;
	case OBSERVE_GROUP:
		put_ids(line, "members", observation->nodes, observation->count);
		break;
	case OBSERVE_CALL:
	case OBSERVE_FAULT:
		put_string_field(line, "function", verb_name(observation->verb));
		if (observation->kind == OBSERVE_FAULT)
			put_string_field(line, "error", vq_error_name((int)observation->number));
		break;
	case OBSERVE_QUEUED:
	case OBSERVE_CONSUMED:
		put_notification(line, "notification", trace, observation);
		break;
	case OBSERVE_SENT:
		put_field(line, "size", observation->size);
		break;
	case OBSERVE_DELIVERED:
		put_field(line, "sender", observation->number);
		put_field(line, "size", observation->size);
		break;
	case OBSERVE_NODE_UP:
	case OBSERVE_NODE_PAUSED:
	case OBSERVE_NODE_RESUMED:
	case OBSERVE_REACH:
	case OBSERVE_RELOADED:
	case OBSERVE_CANCEL_WFA:
	case OBSERVE_CLIENT_DIED:
		break;
	default:
		if (observation->kind != OBSERVE_REMARK && observation->kind != OBSERVE_WORKLOAD)
			put_field(line, "value", observation->number);
		if (observation->text)
			put_string_field(line, "text", observation->text);
	}
}

/* ---- the buffer ---- */

static void *resized(void *memory, size_t size)
{
	memory = realloc(memory, size);
	ALWAYS_GETS(memory != NULL);
	return memory;
}

static void hash_pending(struct trace *trace)
{
	XXH3_128bits_update(trace->hash_state, trace->pending, trace->pending_size);
	trace->pending_size = 0;
}

/* A line of at most `room` bytes; visible ones are hashed. */
static char *begin_line(struct trace *trace, size_t room)
{
	if (trace->keep) {
		if (trace->size + room > trace->room) {
			trace->room = 2 * trace->room + room;
			trace->text = resized(trace->text, trace->room);
		}
		return trace->text + trace->size;
	}
	if (trace->pending_size + room > PENDING_ROOM)
		hash_pending(trace);
	if (room > PENDING_ROOM)
		trace->pending = resized(trace->pending, room);
	return trace->pending + trace->pending_size;
}

static void end_line(struct trace *trace, const char *start, const struct trace_line *line, bool visible)
{
	size_t size = (size_t)(line->at - start);

	trace->lines++;
	if (!trace->keep) {
		trace->pending_size += size;
		return;
	}
	trace->size += size;
	if (!visible)
		return;
	XXH3_128bits_update(trace->hash_state, start, (size_t)(line->label - start));
	XXH3_128bits_update(trace->hash_state, line->label_end, (size_t)(line->at - line->label_end));
}

static size_t room_for(const struct observation *observation)
{
	size_t entries = observation->count;

	if (observation->notification)
		entries = observation->notification->count;
	return LINE_ROOM + entries * 24;
}

static void put_head(struct trace_line *line, const struct trace *trace, const struct observation *observation)
{
	put_text(line, "{\"t\":");
	put_number(line, observation->time_ns);
	put_field(line, "step", observation->step);
	if (observation->node != UINT32_MAX)
		put_field(line, "node", trace->scenario->nodes[observation->node].nodeid);
	if (observation->client != UINT32_MAX)
		put_string_field(line, "client", trace->scenario->clients[observation->client].name);
	line->label = line->at;
	if (trace->label) {
		put_string_field(line, "scenario", trace->scenario->name);
		if (trace->scenario->variant && trace->scenario->variant[0])
			put_string_field(line, "variant", trace->scenario->variant);
	}
	line->label_end = line->at;
}

/* A client that dispatches by itself says so only when that fails. */
static bool is_visible(const struct observation *observation)
{
	if (observation->kind == OBSERVE_REPLY)
		return !observation->automatic || observation->number != VQ_OK;
	return observation->kind == OBSERVE_CALLBACK || observation->kind == OBSERVE_NODE_REFUSED ||
	       (observation->kind >= OBSERVE_PROGRAM_STARTED && observation->kind <= OBSERVE_FENCED) ||
	       is_sent_command(observation);
}

void trace_observe(void *ctx, const struct world_view *view, const struct observation *observation)
{
	struct trace *trace = ctx;
	bool visible = is_visible(observation);
	struct trace_line line;
	char *start;

	(void)view;
	if (!visible && (!trace->all || observation->automatic || trace_omits(observation)))
		return;
	start = begin_line(trace, room_for(observation));
	line.at = start;
	put_head(&line, trace, observation);
	trace->head_size = (size_t)(line.at - start);
	if (visible)
		ALWAYS(put_visible(&line, trace, observation));
	else
		put_event(&line, trace, observation);
	put_text(&line, "}\n");
	end_line(trace, start, &line, visible);
}

void trace_init(struct trace *trace, const struct scenario *scenario, bool keep, bool all, bool label)
{
	memset(trace, 0, sizeof *trace);
	trace->scenario = scenario;
	trace->keep = keep;
	trace->all = all && keep;
	trace->label = label && keep;
	trace->pending = resized(NULL, PENDING_ROOM);
	trace->hash_state = XXH3_createState();
	ALWAYS_GETS(trace->hash_state != NULL);
	XXH3_128bits_reset(trace->hash_state);
}

void trace_free(struct trace *trace)
{
	free(trace->text);
	free(trace->pending);
	XXH3_freeState(trace->hash_state);
	memset(trace, 0, sizeof *trace);
}

void trace_hash_hex(const void *state, char hex[33])
{
	XXH128_canonical_t canonical;

	XXH128_canonicalFromHash(&canonical, XXH3_128bits_digest(state));
	for (size_t i = 0; i < sizeof canonical.digest; i++) {
		hex[2 * i] = "0123456789abcdef"[canonical.digest[i] >> 4];
		hex[2 * i + 1] = "0123456789abcdef"[canonical.digest[i] & 15];
	}
	hex[32] = 0;
}

void trace_hash(struct trace *trace, char hex[33])
{
	hash_pending(trace);
	trace_hash_hex(trace->hash_state, hex);
}
