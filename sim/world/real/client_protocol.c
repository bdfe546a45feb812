/* The text form of messages: a keyword, then fields separated by spaces. Recordings store it, so it must not change. */
#include "sim/world/real/client_protocol.h"

#include <inttypes.h>
#include <stdcountof.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum wire_type {
	WIRE_END,
	WIRE_U32,
	WIRE_U64,
	WIRE_ERROR,
	WIRE_CALL,   /* "s 12 getinfo": origin, step, verb */
	WIRE_INFO,   /* if has_info(): nine numbers, then the device's name in hex and "-" */
	WIRE_EXTRA,  /* if has_extra(): the bytes in hex and "-" */
	WIRE_NODES,  /* a count, then that many node ids */
	WIRE_STATES, /* a count, then that many pairs of node id and state */
	WIRE_TEXT,   /* the rest of the line */
	WIRE_WORD,   /* the same after a number */
};

struct wire_field {
	enum wire_type type;
	size_t offset; /* of a number in struct real_message */
};

/* clang-format off */
#define U32(member) {WIRE_U32, offsetof(struct real_message, member)}
#define U64(member) {WIRE_U64, offsetof(struct real_message, member)}
#define FIELD(type) {WIRE_##type, 0}
/* clang-format on */

static const struct {
	const char *keyword;
	struct wire_field fields[7];
} formats[REAL_MSG_KIND_COUNT] = {
	[REAL_MSG_NODELIST] = {"nodelist", {U64(context), U32(ring.nodeid), U64(ring.seq), FIELD(NODES)}},
	[REAL_MSG_QUORUM] = {"quorum", {U64(context), U32(quorate), FIELD(STATES)}},
	[REAL_MSG_EXPECTED_VOTES] = {"expected_votes", {U64(context), U32(expected_votes)}},
	[REAL_MSG_NO_LIBRARY] = {"without", {FIELD(TEXT)}},
	[REAL_MSG_EXTRA_INFO] = {"extra_info", {U64(context), U32(nodeid), FIELD(EXTRA)}},
	[REAL_MSG_LIBQUORUM_NODELIST] = {"libquorum nodelist", {U32(ring.nodeid), U64(ring.seq), FIELD(STATES)}},
	[REAL_MSG_LIBQUORUM_QUORUM] = {"libquorum quorum",
				       {U32(quorate), U32(ring.nodeid), U64(ring.seq), FIELD(STATES)}},
	[REAL_MSG_CALL] = {"call", {FIELD(CALL)}},
	[REAL_MSG_REPLY] = {"reply",
			    {FIELD(CALL), FIELD(ERROR), U64(context), U32(dispatched), FIELD(INFO), FIELD(EXTRA)}},
	[REAL_MSG_EXITED] = {"exited", {U32(value)}},
	[REAL_MSG_CONNECTED] = {.keyword = "here"},
	[REAL_MSG_GROUP] = {"group", {FIELD(NODES)}},
	[REAL_MSG_NODE_INFO] = {"info", {U32(nodeid), FIELD(ERROR), FIELD(INFO)}},
	[REAL_MSG_QUERY_DONE] = {"asked", {U32(round)}},
	[REAL_MSG_RELOAD_BEGIN] = {.keyword = "obeys reload"},
	[REAL_MSG_RELOAD_END] = {"reloaded", {FIELD(ERROR)}},
	[REAL_MSG_CANCEL_BEGIN] = {.keyword = "obeys cancel_wait_for_all"},
	[REAL_MSG_CANCEL_END] = {"cancelled", {FIELD(ERROR)}},
	[REAL_MSG_KILL_END] = {"killed", {U32(nodeid), FIELD(ERROR)}},
	[REAL_MSG_SHUTDOWN_END] = {"shutdown", {U32(value), FIELD(ERROR)}},
	[REAL_MSG_SETTING] = {"setting", {U32(value), FIELD(WORD)}},
	[REAL_MSG_SPIN] = {"spin", {U32(value), U32(has_input)}},
	[REAL_MSG_EXIT_SPINS] = {"exit spins", {U32(value)}},
	[REAL_MSG_EXIT_HANGS] = {"exit hangs", {U32(value)}},
	[REAL_MSG_PACKET_FAULT] = {"fault", {U32(value)}},
	[REAL_MSG_ADDRESSES] = {"addresses", {U32(value)}},
	[REAL_MSG_RUNAWAY] = {.keyword = "runaway"},
	[REAL_MSG_STORM] = {"storm", {U32(packets), U32(packet_limit)}},
	[REAL_MSG_GATHER] = {"gather", {U32(value), FIELD(WORD)}},
	[REAL_MSG_RECOVERY] = {"recovery", {U32(ring.nodeid), U64(ring.seq), FIELD(NODES)}},
	[REAL_MSG_OPERATIONAL] = {"operational", {U32(ring.nodeid), U64(ring.seq), FIELD(NODES)}},
	[REAL_MSG_LEAVE] = {.keyword = "leave"},
	[REAL_MSG_TOKEN_START] = {"token start", {U32(ring.nodeid), U64(ring.seq), U32(value)}},
	[REAL_MSG_DELIVERED] = {.keyword = "delivered"},
	[REAL_MSG_UNDECODED] = {.keyword = "undecoded"},
	[REAL_MSG_DEVICE_CONNECTED] = {.keyword = "device connected"},
	[REAL_MSG_DEVICE_DISCONNECTED] = {.keyword = "device alone"},
	[REAL_MSG_DEVICE_GOT_ACK] = {"device answer ack", {U32(ring.nodeid), U64(ring.seq)}},
	[REAL_MSG_DEVICE_GOT_NACK] = {"device answer nack", {U32(ring.nodeid), U64(ring.seq)}},
	[REAL_MSG_DEVICE_CASTS_ACK] = {.keyword = "device casts ack"},
	[REAL_MSG_DEVICE_CASTS_NACK] = {.keyword = "device casts nack"},
	[REAL_MSG_DEVICE_CASTS_NOTHING] = {.keyword = "device casts nothing"},
	[REAL_MSG_DEVICE_EXITED] = {"device ended", {FIELD(TEXT)}},
};

/* The same as verb_name(), which the client program does not link. */
static const char *const function_names[] = {
	[VERB_INITIALIZE] = "initialize",
	[VERB_FINALIZE] = "finalize",
	[VERB_DISPATCH] = "dispatch",
	[VERB_FD_GET] = "fd_get",
	[VERB_CONTEXT_GET] = "context_get",
	[VERB_CONTEXT_SET] = "context_set",
	[VERB_GETINFO] = "getinfo",
	[VERB_SETEXPECTED] = "setexpected",
	[VERB_SETVOTES] = "setvotes",
	[VERB_TRACKSTART] = "trackstart",
	[VERB_TRACKSTOP] = "trackstop",
	[VERB_QDEVICE_REGISTER] = "qdevice_register",
	[VERB_QDEVICE_UNREGISTER] = "qdevice_unregister",
	[VERB_QDEVICE_UPDATE] = "qdevice_update",
	[VERB_QDEVICE_POLL] = "qdevice_poll",
	[VERB_QDEVICE_MASTER_WINS] = "qdevice_master_wins",
	[VERB_SET_EXTRA_INFO] = "set_extra_info",
	[VERB_GET_EXTRA_INFO] = "get_extra_info",
	[VERB_GETQUORATE] = "getquorate",
};

static bool has_info(const struct real_message *message)
{
	return message->error == VQ_OK && (message->kind == REAL_MSG_NODE_INFO || message->verb == VERB_GETINFO ||
					   message->verb == VERB_GETQUORATE);
}

static bool has_extra(const struct real_message *message)
{
	return message->kind == REAL_MSG_EXTRA_INFO ||
	       (message->error == VQ_OK && message->verb == VERB_GET_EXTRA_INFO);
}

/* ---- parsing: each function advances *at ---- */

static uint64_t parse_number(char **at)
{
	return strtoull(*at, at, 10);
}

static bool parse_keyword(char **at, const char *keyword)
{
	size_t size = strlen(keyword);

	if (strncmp(*at, keyword, size) != 0 || ((*at)[size] != ' ' && (*at)[size] != '\0'))
		return false;
	*at += size + ((*at)[size] == ' ');
	return true;
}

static bool parse_call(char **at, struct real_message *message)
{
	if (!**at)
		return false;
	message->origin = (enum call_origin)(*at)[0];
	++*at;
	message->step = (uint32_t)parse_number(at);
	*at += **at == ' ';
	for (message->verb = VERB_INITIALIZE; message->verb <= VERB_GETQUORATE; message->verb++)
		if (parse_keyword(at, function_names[message->verb]))
			return true;
	return false;
}

/* Returns the number of bytes. */
static uint32_t parse_hex(char **at, void *bytes, size_t capacity)
{
	size_t size;

	*at += **at == ' ';
	size = strspn(*at, "0123456789abcdef") / 2;
	size = size < capacity ? size : capacity;
	for (size_t i = 0; i < size; i++, *at += 2)
		((unsigned char *)bytes)[i] =
			(unsigned char)strtoul((const char[]){(*at)[0], (*at)[1], '\0'}, NULL, 16);
	return (uint32_t)size;
}

static void parse_info(char **at, struct vq_info *info)
{
	uint32_t *const numbers[] = {
		&info->node_id,          &info->node_state,  &info->node_votes, &info->node_expected_votes,
		&info->highest_expected, &info->total_votes, &info->quorum,     &info->flags,
		&info->qdevice_votes,
	};

	for (size_t i = 0; i < countof(numbers); i++)
		*numbers[i] = (uint32_t)parse_number(at);
	(void)parse_hex(at, info->qdevice_name, sizeof info->qdevice_name - 1);
}

static void parse_list(char **at, enum wire_type type, struct real_message *message)
{
	uint64_t count = parse_number(at);

	for (; message->count < count && message->count <= REAL_NODES_MAX && **at; message->count++) {
		message->entries[message->count].nodeid = (uint32_t)parse_number(at);
		if (type != WIRE_NODES)
			message->entries[message->count].state = (uint32_t)parse_number(at);
	}
}

static bool parse_field(char **at, const struct wire_field *field, struct real_message *message)
{
	void *number = (char *)message + field->offset;

	if (field->type == WIRE_CALL)
		return parse_call(at, message);
	if (field->type == WIRE_U32)
		*(uint32_t *)number = (uint32_t)parse_number(at);
	else if (field->type == WIRE_U64)
		*(uint64_t *)number = parse_number(at);
	else if (field->type == WIRE_ERROR)
		message->error = (int32_t)parse_number(at);
	else if (field->type == WIRE_TEXT || field->type == WIRE_WORD)
		(void)snprintf(message->text, sizeof message->text, "%s", *at + (field->type == WIRE_WORD && **at));
	else if (field->type == WIRE_EXTRA)
		message->count = has_extra(message) ? parse_hex(at, message->extra, sizeof message->extra) : 0;
	else if (field->type != WIRE_INFO)
		parse_list(at, field->type, message);
	else if (has_info(message))
		parse_info(at, &message->info);
	return true;
}

void real_message_parse(struct real_message *message, const void *line, size_t size)
{
	char text[REAL_LINE_MAX], *at = text;

	memset(message, 0, sizeof *message);
	if (!size || size >= sizeof text)
		return;
	memcpy(text, line, size);
	text[size] = '\0';
	for (uint32_t kind = REAL_MSG_UNKNOWN + 1; kind < REAL_MSG_KIND_COUNT && !message->kind; kind++)
		if (parse_keyword(&at, formats[kind].keyword))
			message->kind = (enum real_message_kind)kind;
	for (const struct wire_field *field = formats[message->kind].fields; field->type != WIRE_END; field++)
		if (!parse_field(&at, field, message))
			message->kind = REAL_MSG_UNKNOWN;
}

/* ---- formatting: each function returns the new end of the line, for which REAL_LINE_MAX is always enough ---- */

static char *format_hex(char *end, const void *bytes, size_t size)
{
	*end++ = ' ';
	for (size_t i = 0; i < size; i++)
		end += sprintf(end, "%02x", ((const unsigned char *)bytes)[i]);
	return stpcpy(end, "-");
}

static char *format_info(char *end, const struct vq_info *info)
{
	end += sprintf(end, " %u %u %u %u %u %u %u %u %u", info->node_id, info->node_state, info->node_votes,
		       info->node_expected_votes, info->highest_expected, info->total_votes, info->quorum,
		       info->flags, info->qdevice_votes);
	return format_hex(end, info->qdevice_name, strnlen(info->qdevice_name, sizeof info->qdevice_name));
}

static char *format_list(char *end, enum wire_type type, const struct real_message *message)
{
	end += sprintf(end, " %u", message->count);
	for (uint32_t i = 0; i < message->count; i++) {
		end += sprintf(end, " %u", message->entries[i].nodeid);
		if (type != WIRE_NODES)
			end += sprintf(end, " %u", message->entries[i].state);
	}
	return end;
}

static char *format_field(char *end, const struct wire_field *field, const struct real_message *message)
{
	const void *number = (const char *)message + field->offset;

	switch (field->type) {
	case WIRE_U32:
		return end + sprintf(end, " %u", *(const uint32_t *)number);
	case WIRE_U64:
		return end + sprintf(end, " %" PRIu64, *(const uint64_t *)number);
	case WIRE_ERROR:
		return end + sprintf(end, " %d", message->error);
	case WIRE_CALL:
		return end + sprintf(end, " %c %u %s", message->origin, message->step, function_names[message->verb]);
	case WIRE_INFO:
		return has_info(message) ? format_info(end, &message->info) : end;
	case WIRE_EXTRA:
		return has_extra(message) ? format_hex(end, message->extra, message->count) : end;
	case WIRE_TEXT:
	case WIRE_WORD:
		return stpcpy(stpcpy(end, " "), message->text);
	default:
		return format_list(end, field->type, message);
	}
}

size_t real_message_format(const struct real_message *message, char line[REAL_LINE_MAX])
{
	char *end = stpcpy(line, formats[message->kind].keyword);

	for (const struct wire_field *field = formats[message->kind].fields; field->type != WIRE_END; field++)
		end = format_field(end, field, message);
	return (size_t)(end - line);
}
