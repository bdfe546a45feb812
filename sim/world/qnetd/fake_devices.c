#include "sim/world/qnetd/fake_devices.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"

#define TIMER_MS 250u /* a quarter of the heartbeat, in all cases that wait */

/* ---- from the server ---- */

static void record_reply(struct fake_devices *devices, const struct qnetd_saying *reply)
{
	char letter = "?anwl=xy"[reply->answer];
	char *replies = devices->replies[reply->node];

	if (reply->vote)
		letter = reply->answer == QNETD_ACK ? 'A' : 'N';
	ALWAYS(strlen(replies) < sizeof devices->replies[0] - 1);
	replies[strlen(replies)] = letter;
	if (reply->answer != QNETD_NO_CHANGE)
		devices->casts[reply->node] = reply->answer;
}

/* Devices acknowledge each vote, which may cause further ones. */
static void receive_all(struct fake_devices *devices)
{
	uint32_t count;

	for (uint32_t i = 0; qnetd_said(devices->server, &count), i < count; i++) {
		struct qnetd_saying reply = qnetd_said(devices->server, &count)[i];

		record_reply(devices, &reply);
		if (reply.vote && devices->mute[reply.node])
			devices->vote[reply.node] = reply.vote;
		else if (reply.vote)
			qnetd_hear_receipt(devices->server, reply.node, reply.vote);
	}
	qnetd_said_all(devices->server);
	for (uint32_t node = 0; node < devices->node_count; node++) {
		if (devices->timer[node] != qnetd_timer(devices->server, node))
			devices->due_ms[node] = devices->now_ms + TIMER_MS;
		devices->timer[node] = qnetd_timer(devices->server, node);
	}
}

/* ---- to the server ---- */

static void send_ring(struct fake_devices *devices, uint32_t node)
{
	struct qnetd_ring ring = {.id = devices->ring[node]};
	uint32_t members[FAKE_DEVICES];

	for (uint32_t i = 0; i < devices->node_count; i++)
		if (devices->ring[i] == devices->ring[node])
			members[ring.count++] = i;
	ring.members = members;
	devices->casts[node] = QNETD_WAIT;
	qnetd_hear_ring(devices->server, node, &ring, devices->result[node]);
}

static void send_nodelist(struct fake_devices *devices, uint32_t node)
{
	uint32_t nodes[FAKE_DEVICES], count = 0;

	for (uint32_t i = 0; i < devices->node_count; i++)
		if (devices->list[node] >> i & 1)
			nodes[count++] = i;
	qnetd_hear_nodelist(devices->server, node, nodes, count);
}

static void report(struct fake_devices *devices, uint32_t node)
{
	if (!qnetd_is_connected(devices->server, node))
		return;
	send_ring(devices, node);
	receive_all(devices);
}

static void join(struct fake_devices *devices, uint32_t node)
{
	devices->vote[node] = 0;
	qnetd_accept(devices->server, node, devices->ring[node], qnetd_rules(devices->server));
	send_nodelist(devices, node);
	send_ring(devices, node);
	qnetd_hear_quorum(devices->server, node);
}

static void wait_for(struct fake_devices *devices, uint32_t ms)
{
	uint32_t until_ms = devices->now_ms + ms;

	for (;;) {
		uint32_t next = FAKE_DEVICES;

		for (uint32_t node = 0; node < devices->node_count; node++)
			if (devices->timer[node] && devices->due_ms[node] <= until_ms &&
			    (next == FAKE_DEVICES || devices->due_ms[node] < devices->due_ms[next]))
				next = node;
		if (next == FAKE_DEVICES)
			break;
		devices->now_ms = devices->due_ms[next];
		qnetd_timer_fired(devices->server, next);
		receive_all(devices);
	}
	devices->now_ms = until_ms;
}

/* ---- steps ---- */

static void form_rings(struct fake_devices *devices, const char *rings, bool reported)
{
	devices->rings++;
	for (const char *at = rings; *at; at++)
		if (*at == '|')
			devices->rings++;
		else if (*at != ' ')
			devices->ring[*at - '1'] = devices->rings;
	for (const char *at = rings; *at && reported; at++)
		if (*at != '|' && *at != ' ')
			report(devices, (uint32_t)(*at - '1'));
}

/* "1 2 3" */
static void read_list(struct fake_devices *devices, uint32_t node, const char *nodes)
{
	devices->list[node] = 0;
	for (; *nodes; nodes++)
		if (*nodes != ' ')
			devices->list[node] |= 1u << (*nodes - '1');
	if (qnetd_is_connected(devices->server, node))
		send_nodelist(devices, node);
}

static void acknowledge(struct fake_devices *devices, uint32_t node)
{
	if (devices->vote[node] && qnetd_is_connected(devices->server, node))
		qnetd_hear_receipt(devices->server, node, devices->vote[node]);
	devices->vote[node] = 0;
}

static bool run_node_step(struct fake_devices *devices, const char *verb, uint32_t node, const char *value)
{
	enum qnetd_heuristics result = strncmp(value, "pass", 4) == 0 ? QNETD_PASS : QNETD_FAIL;
	bool is_known = true;

	if (strcmp(verb, "connect") == 0)
		join(devices, node);
	else if (strcmp(verb, "close") == 0)
		qnetd_lose(devices->server, node);
	else if (strcmp(verb, "report") == 0)
		report(devices, node);
	else if (strcmp(verb, "quorum") == 0)
		qnetd_hear_quorum(devices->server, node);
	else if (strcmp(verb, "nodelist") == 0)
		read_list(devices, node, value);
	else if (strcmp(verb, "mute") == 0)
		devices->mute[node] = true;
	else if (strcmp(verb, "receipt") == 0)
		acknowledge(devices, node);
	else if (strcmp(verb, "heuristics_at_ring") == 0 || strcmp(verb, "heuristics") == 0)
		devices->result[node] = result;
	else
		is_known = false;
	if (strcmp(verb, "heuristics") == 0 && qnetd_is_connected(devices->server, node))
		qnetd_hear_heuristics(devices->server, node, result);
	receive_all(devices);
	return is_known;
}

bool fake_devices_step(struct fake_devices *devices, const char *step)
{
	bool many =
		strncmp(step, "connect", 7) == 0 || strncmp(step, "close", 5) == 0 || strncmp(step, "mute", 4) == 0;
	char verb[24];
	int size;

	memset(devices->replies, 0, sizeof devices->replies);
	if (sscanf(step, "%23s%n", verb, &size) != 1)
		return false;
	step += size;
	if (strcmp(verb, "wait") == 0) {
		wait_for(devices, (uint32_t)atoi(step));
		return true;
	}
	if (strncmp(verb, "ring", 4) == 0) {
		form_rings(devices, step, strcmp(verb, "ring") == 0);
		return true;
	}
	do {
		if (step[0] != ' ' || step[1] < '1' || (uint32_t)(step[1] - '1') >= devices->node_count ||
		    !run_node_step(devices, verb, (uint32_t)(step[1] - '1'), step[2] ? step + 3 : ""))
			return false;
		step += 2;
	} while (many && *step);
	return true;
}

/* ---- results ---- */

void fake_devices_casts(const struct fake_devices *devices, char casts[FAKE_TEXT_MAX])
{
	char *end = casts;

	*casts = '\0';
	for (uint32_t node = 0; node < devices->node_count; node++)
		if (qnetd_is_connected(devices->server, node))
			end += sprintf(end, "%s%u%c", end == casts ? "" : " ", node + 1,
				       devices->casts[node] == QNETD_ACK    ? '+'
				       : devices->casts[node] == QNETD_NACK ? '-'
									    : '?');
}

void fake_devices_replies(const struct fake_devices *devices, char replies[FAKE_TEXT_MAX])
{
	char *end = replies;

	*replies = '\0';
	for (uint32_t node = 0; node < devices->node_count; node++)
		if (*devices->replies[node])
			end += sprintf(end, "%s%u%s", end == replies ? "" : " ", node + 1, devices->replies[node]);
}

void fake_devices_end(struct fake_devices *devices)
{
	free(devices->server);
	memset(devices, 0, sizeof *devices);
}

bool fake_devices_begin(struct fake_devices *devices, const char *line)
{
	char algorithm[16], tie[16], keep[4];
	struct qnetd_rules rules = {.tie = QNETD_NODE};
	uint32_t ids[FAKE_DEVICES], first = 1;

	fake_devices_end(devices);
	if (sscanf(line, "case %*s %15s %15s %3s %u %u", algorithm, tie, keep, &devices->node_count, &first) < 4 ||
	    devices->node_count > FAKE_DEVICES || qnetd_algorithm(algorithm) < 0)
		return false;
	for (uint32_t node = 0; node < devices->node_count; node++)
		ids[node] = first + node;
	rules.algorithm = (enum qnetd_algorithm)qnetd_algorithm(algorithm);
	rules.keep = strcmp(keep, "on") == 0;
	qnetd_rules_ids(&rules, ids, devices->node_count);
	if (strcmp(tie, "lowest") == 0)
		rules.tie = QNETD_LOWEST;
	else if (strcmp(tie, "highest") == 0)
		rules.tie = QNETD_HIGHEST;
	else
		rules.tie_node = (uint32_t)strtoul(tie, NULL, 10) - first;
	devices->server = calloc(1, qnetd_size(devices->node_count));
	ALWAYS_GETS(devices->server);
	qnetd_init(devices->server, &rules, devices->node_count);
	for (uint32_t node = 0; node < devices->node_count; node++) {
		devices->ring[node] = ++devices->rings; /* alone */
		devices->list[node] = (1u << devices->node_count) - 1;
	}
	return true;
}
