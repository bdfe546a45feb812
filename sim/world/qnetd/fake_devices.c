#include "sim/world/qnetd/fake_devices.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"

#define TIMER_MS 250u /* a quarter of the heartbeat, in all cases that wait */

/* ---- what they hear ---- */

static void note(struct fake_devices *play, const struct qnetd_saying *saying)
{
	char letter = "?anwl=xy"[saying->answer];
	char *told = play->told[saying->node];

	if (saying->vote)
		letter = saying->answer == QNETD_ACK ? 'A' : 'N';
	ALWAYS(strlen(told) < sizeof play->told[0] - 1);
	told[strlen(told)] = letter;
	if (saying->answer != QNETD_NO_CHANGE)
		play->holds[saying->node] = saying->answer;
}

/* Devices receipt the votes that they are sent; that may bring others. */
static void listen(struct fake_devices *play)
{
	uint32_t count;

	for (uint32_t i = 0; qnetd_said(play->server, &count), i < count; i++) {
		struct qnetd_saying saying = qnetd_said(play->server, &count)[i];

		note(play, &saying);
		if (saying.vote && play->mute[saying.node])
			play->vote[saying.node] = saying.vote;
		else if (saying.vote)
			qnetd_hear_receipt(play->server, saying.node, saying.vote);
	}
	qnetd_said_all(play->server);
	for (uint32_t node = 0; node < play->node_count; node++) {
		if (play->timer[node] != qnetd_timer(play->server, node))
			play->due_ms[node] = play->now_ms + TIMER_MS;
		play->timer[node] = qnetd_timer(play->server, node);
	}
}

/* ---- what they tell ---- */

static void tell_ring(struct fake_devices *play, uint32_t node)
{
	struct qnetd_ring ring = {.id = play->ring[node]};
	uint32_t members[FAKE_DEVICES];

	for (uint32_t i = 0; i < play->node_count; i++)
		if (play->ring[i] == play->ring[node])
			members[ring.count++] = i;
	ring.members = members;
	play->holds[node] = QNETD_WAIT;
	qnetd_hear_ring(play->server, node, &ring, play->result[node]);
}

static void tell_list(struct fake_devices *play, uint32_t node)
{
	uint32_t nodes[FAKE_DEVICES], count = 0;

	for (uint32_t i = 0; i < play->node_count; i++)
		if (play->list[node] >> i & 1)
			nodes[count++] = i;
	qnetd_hear_nodelist(play->server, node, nodes, count);
}

static void report(struct fake_devices *play, uint32_t node)
{
	if (!qnetd_is_connected(play->server, node))
		return;
	tell_ring(play, node);
	listen(play);
}

static void join(struct fake_devices *play, uint32_t node)
{
	play->vote[node] = 0;
	qnetd_accept(play->server, node, play->ring[node], qnetd_rules(play->server));
	tell_list(play, node);
	tell_ring(play, node);
	qnetd_hear_quorum(play->server, node);
}

static void wait_for(struct fake_devices *play, uint32_t ms)
{
	uint32_t until_ms = play->now_ms + ms;

	for (;;) {
		uint32_t next = FAKE_DEVICES;

		for (uint32_t node = 0; node < play->node_count; node++)
			if (play->timer[node] && play->due_ms[node] <= until_ms &&
			    (next == FAKE_DEVICES || play->due_ms[node] < play->due_ms[next]))
				next = node;
		if (next == FAKE_DEVICES)
			break;
		play->now_ms = play->due_ms[next];
		qnetd_timer_fired(play->server, next);
		listen(play);
	}
	play->now_ms = until_ms;
}

/* ---- steps ---- */

static void form_rings(struct fake_devices *play, const char *rings, bool reported)
{
	play->rings++;
	for (const char *at = rings; *at; at++)
		if (*at == '|')
			play->rings++;
		else if (*at != ' ')
			play->ring[*at - '1'] = play->rings;
	for (const char *at = rings; *at && reported; at++)
		if (*at != '|' && *at != ' ')
			report(play, (uint32_t)(*at - '1'));
}

/* "1 2 3" */
static void read_list(struct fake_devices *play, uint32_t node, const char *nodes)
{
	play->list[node] = 0;
	for (; *nodes; nodes++)
		if (*nodes != ' ')
			play->list[node] |= 1u << (*nodes - '1');
	if (qnetd_is_connected(play->server, node))
		tell_list(play, node);
}

static void receipt(struct fake_devices *play, uint32_t node)
{
	if (play->vote[node] && qnetd_is_connected(play->server, node))
		qnetd_hear_receipt(play->server, node, play->vote[node]);
	play->vote[node] = 0;
}

/* One that names a node. */
static bool act(struct fake_devices *play, const char *verb, uint32_t node, const char *value)
{
	enum qnetd_heuristics result = strncmp(value, "pass", 4) == 0 ? QNETD_PASS : QNETD_FAIL;
	bool is_known = true;

	if (strcmp(verb, "connect") == 0)
		join(play, node);
	else if (strcmp(verb, "close") == 0)
		qnetd_lose(play->server, node);
	else if (strcmp(verb, "report") == 0)
		report(play, node);
	else if (strcmp(verb, "quorum") == 0)
		qnetd_hear_quorum(play->server, node);
	else if (strcmp(verb, "nodelist") == 0)
		read_list(play, node, value);
	else if (strcmp(verb, "mute") == 0)
		play->mute[node] = true;
	else if (strcmp(verb, "receipt") == 0)
		receipt(play, node);
	else if (strcmp(verb, "heuristics_at_ring") == 0 || strcmp(verb, "heuristics") == 0)
		play->result[node] = result;
	else
		is_known = false;
	if (strcmp(verb, "heuristics") == 0 && qnetd_is_connected(play->server, node))
		qnetd_hear_heuristics(play->server, node, result);
	listen(play);
	return is_known;
}

bool fake_devices_step(struct fake_devices *play, const char *step)
{
	bool many =
		strncmp(step, "connect", 7) == 0 || strncmp(step, "close", 5) == 0 || strncmp(step, "mute", 4) == 0;
	char verb[24];
	int size;

	memset(play->told, 0, sizeof play->told);
	if (sscanf(step, "%23s%n", verb, &size) != 1)
		return false;
	step += size;
	if (strcmp(verb, "wait") == 0) {
		wait_for(play, (uint32_t)atoi(step));
		return true;
	}
	if (strncmp(verb, "ring", 4) == 0) {
		form_rings(play, step, strcmp(verb, "ring") == 0);
		return true;
	}
	do {
		if (step[0] != ' ' || step[1] < '1' || (uint32_t)(step[1] - '1') >= play->node_count ||
		    !act(play, verb, (uint32_t)(step[1] - '1'), step[2] ? step + 3 : ""))
			return false;
		step += 2;
	} while (many && *step);
	return true;
}

/* ---- what came of it ---- */

void fake_devices_casts(const struct fake_devices *play, char casts[FAKE_TOLD_MAX])
{
	char *end = casts;

	*casts = '\0';
	for (uint32_t node = 0; node < play->node_count; node++)
		if (qnetd_is_connected(play->server, node))
			end += sprintf(end, "%s%u%c", end == casts ? "" : " ", node + 1,
				       play->holds[node] == QNETD_ACK    ? '+'
				       : play->holds[node] == QNETD_NACK ? '-'
									 : '?');
}

void fake_devices_told(const struct fake_devices *play, char told[FAKE_TOLD_MAX])
{
	char *end = told;

	*told = '\0';
	for (uint32_t node = 0; node < play->node_count; node++)
		if (*play->told[node])
			end += sprintf(end, "%s%u%s", end == told ? "" : " ", node + 1, play->told[node]);
}

void fake_devices_end(struct fake_devices *play)
{
	free(play->server);
	memset(play, 0, sizeof *play);
}

bool fake_devices_begin(struct fake_devices *play, const char *line)
{
	char algorithm[16], tie[16], keep[4];
	struct qnetd_rules rules = {.tie = QNETD_NODE};
	uint32_t ids[FAKE_DEVICES], first = 1;

	fake_devices_end(play);
	if (sscanf(line, "case %*s %15s %15s %3s %u %u", algorithm, tie, keep, &play->node_count, &first) < 4 ||
	    play->node_count > FAKE_DEVICES || qnetd_algorithm(algorithm) < 0)
		return false;
	for (uint32_t node = 0; node < play->node_count; node++)
		ids[node] = first + node;
	rules.algorithm = (enum qnetd_algorithm)qnetd_algorithm(algorithm);
	rules.keep = strcmp(keep, "on") == 0;
	qnetd_rules_ids(&rules, ids, play->node_count);
	if (strcmp(tie, "lowest") == 0)
		rules.tie = QNETD_LOWEST;
	else if (strcmp(tie, "highest") == 0)
		rules.tie = QNETD_HIGHEST;
	else
		rules.tie_node = (uint32_t)strtoul(tie, NULL, 10) - first;
	play->server = calloc(1, qnetd_size(play->node_count));
	ALWAYS_GETS(play->server);
	qnetd_init(play->server, &rules, play->node_count);
	for (uint32_t node = 0; node < play->node_count; node++) {
		play->ring[node] = ++play->rings; /* alone */
		play->list[node] = (1u << play->node_count) - 1;
	}
	return true;
}
