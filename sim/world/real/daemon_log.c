#include "sim/world/real/daemon_log.h"

#include <stdcountof.h>
#include <stdlib.h>
#include <string.h>

static const struct {
	enum daemon_log_kind kind;
	const char *text, *later_text;
} messages[] = {
	{DAEMON_LOG_STARTING, "Corosync Cluster Engine", " starting up"},
	{DAEMON_LOG_NEW_RING, "A new membership (", ""},
	{DAEMON_LOG_SYNC_COMPLETED, "Completed service synchronization", ""},
	{DAEMON_LOG_TOKEN_LOST, "A processor failed", ""},
	{DAEMON_LOG_PROCESS_PAUSE, "Process pause detected", ""},
	{DAEMON_LOG_RELOAD, "Config reload requested", ""},
	{DAEMON_LOG_LINK_UP, "[KNET  ] rx: host: ", " is up"},
	{DAEMON_LOG_LINK_DOWN, "[KNET  ] link: host: ", " is down"},
	{DAEMON_LOG_NO_ACTIVE_LINKS, "[KNET  ] host: host: ", " has no active links"},
	{DAEMON_LOG_UNDECRYPTED, "[KNET  ] rx: Unable to decrypt", ""},
	{DAEMON_LOG_VOTEQUORUM_UNLOADED, "Service engine unloaded: corosync vote quorum", ""},
	{DAEMON_LOG_OLD_FILE, "Received config version (", ""},
	{DAEMON_LOG_SHUTDOWN, "[CFG   ] Node ", " was shut down by sysadmin"},
	{DAEMON_LOG_SIGNALLED, "Node was shut down by a signal", ""},
	{DAEMON_LOG_KILLED, "[CFG   ] Killed by node ", ""},
	{DAEMON_LOG_FIXED_KEY, "[CFG   ] Modified entry '", " cannot be changed at run-time"},
	{DAEMON_LOG_OUTSIDER, "[CPG   ] ", " can't mcast to group "},
	{DAEMON_LOG_PROTOCOL_ERROR, " error   ", "[TOTEM ] "},
	{DAEMON_LOG_PROTOCOL_ERROR, " error   ", "[CPG   ] "},
	{DAEMON_LOG_PROTOCOL_ERROR, " error   ", "[SYNC  ] "},
	{DAEMON_LOG_PROTOCOL_ERROR, " error   ", "[CFG   ] "},
};

static uint32_t read_number(const char **at, int base)
{
	char *end;
	const uint32_t number = (uint32_t)strtoul(*at, &end, base);

	*at = end;
	return number;
}

static const char *text_after(const char *line, const char *label)
{
	const char *at = strstr(line, label);

	return at ? at + strlen(label) : NULL;
}

/* "1.2a) was formed. Members joined: 2 3 left: 2" */
static void parse_ring(struct daemon_log_line *parsed, const char *at)
{
	parsed->joined = text_after(at, " joined:");
	parsed->left = text_after(at, " left:");
	parsed->ring.nodeid = read_number(&at, 16);
	if (*at++ != '.')
		return;
	parsed->ring.seq = read_number(&at, 16);
	parsed->has_ring_id = *at == ')';
}

static void parse_version(struct daemon_log_line *parsed, const char *at)
{
	for (uint32_t i = 0; i < 4 && *at == (i ? '.' : ' '); i++) {
		at++;
		parsed->version[i] = read_number(&at, 10);
	}
}

struct daemon_log_line daemon_log_parse(const char *line)
{
	struct daemon_log_line parsed = {.kind = DAEMON_LOG_OTHER, .is_from_totem = strstr(line, "[TOTEM ] ")};
	const char *rest = NULL;

	for (size_t i = 0; i < countof(messages) && parsed.kind == DAEMON_LOG_OTHER; i++) {
		rest = text_after(line, messages[i].text);
		if (rest && strstr(rest, messages[i].later_text))
			parsed.kind = messages[i].kind;
	}
	parsed.error = text_after(line, " error   ");
	if (parsed.kind == DAEMON_LOG_STARTING)
		parse_version(&parsed, rest);
	else if (parsed.kind == DAEMON_LOG_NEW_RING)
		parse_ring(&parsed, rest);
	else if (parsed.kind == DAEMON_LOG_NO_ACTIVE_LINKS || parsed.kind == DAEMON_LOG_LINK_DOWN ||
		 parsed.kind == DAEMON_LOG_SHUTDOWN || parsed.kind == DAEMON_LOG_KILLED)
		parsed.peer = read_number(&rest, 10);
	else if (parsed.kind == DAEMON_LOG_FIXED_KEY || parsed.kind == DAEMON_LOG_PROTOCOL_ERROR)
		parsed.detail = rest;
	return parsed;
}

bool daemon_log_announces_stop(const struct daemon_log_line *line, uint32_t nodeid)
{
	return line->kind == DAEMON_LOG_OLD_FILE || line->kind == DAEMON_LOG_SIGNALLED ||
	       (line->kind == DAEMON_LOG_SHUTDOWN && line->peer == nodeid);
}

bool daemon_log_next_id(const char **list, uint32_t *nodeid)
{
	const char *at = *list;

	if (!at || at[0] != ' ' || at[1] < '0' || at[1] > '9')
		return false;
	*nodeid = read_number(list, 10);
	return true;
}
