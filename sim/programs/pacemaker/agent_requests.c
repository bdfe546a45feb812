#include "sim/programs/pacemaker/agent_requests.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/programs/agent/agent_protocol.h"
#include "sim/machine/node/node_name.h"

#define CUT_NS 2000000000ull /* from a fencing agent's request until the power is gone */
#define WORDS_MAX 8u
#define NOBODY UINT32_MAX

struct agent_asking { /* one connection */
	int fd;
	uint32_t size; /* of what has come of its next line */
	char line[AGENT_LINE_MAX];
};

struct power_cut { /* asked for, and on its way whatever becomes of who asked */
	uint64_t due_ns;
	uint32_t node;
	enum power power;
	bool of_storage; /* and not of power */
	uint32_t by;     /* node */
	bool wakes;      /* a node that has crashed, too */
	int fd;          /* -1: nobody waits for the answer */
};

struct waiter { /* for a node that may go on, or may not */
	int fd;
	uint32_t node;
	bool wants;
	uint64_t due_ns; /* UINT64_MAX: never */
};

struct stored { /* a resource that keeps its data on storage that all nodes reach */
	char *name;
	bool *has_it; /* by node: it asked for its storage there */
};

struct requests {
	struct requests_plan plan;
	bool *lacks_storage; /* by node */
	struct stored *stored;
	uint32_t stored_count;
	int fd;
	struct agent_asking **askers;
	uint32_t asker_count, asker_room;
	struct power_cut *cuts;
	uint32_t cut_count, cut_room;
	struct waiter *waiters;
	uint32_t waiter_count, waiter_room;
	uint64_t now_ns;
};

struct request_words {
	uint32_t count;
	char *word[WORDS_MAX];
};

static void answer_agent(int fd, const char *text)
{
	char line[AGENT_LINE_MAX];
	int size = snprintf(line, sizeof line, "%s\n", text);

	if (fd >= 0)
		(void)!send(fd, line, (size_t)size, MSG_NOSIGNAL | MSG_DONTWAIT);
}

static uint32_t find_node(const struct requests *requests, const char *name)
{
	const struct scenario *scenario = requests->plan.scenario;
	char room[NODE_NAME_SIZE];

	for (uint32_t node = 0; node < scenario->node_count; node++)
		if (strcmp(name_of_node(scenario, node, room), name) == 0)
			return node;
	return NOBODY;
}

/* ---- resources ---- */

static const struct {
	const char *action;
	enum resource_deed begins, ends;
} deeds[] = {
	{"start", RESOURCE_STARTS, RESOURCE_RUNS},
	{"migrate_from", RESOURCE_RUNS, RESOURCE_RUNS}, /* it serves on the way */
	{"stop", RESOURCE_FAILS, RESOURCE_STOPPED},
	{"migrate_to", RESOURCE_FAILS, RESOURCE_STOPPED},
	{"promote", RESOURCE_PROMOTES, RESOURCE_PROMOTED},
	{"demote", RESOURCE_FAILS, RESOURCE_DEMOTED},
};

static void tell_deed(const struct requests *requests, uint32_t node, enum resource_deed deed, uint32_t copies,
		      const char *text)
{
	requests->plan.tell(requests->plan.ctx, &(struct incoming){.kind = IN_RESOURCE,
								   .node = node,
								   .instances_max = copies,
								   .resource_event = deed,
								   .data = text,
								   .size = strlen(text)});
}

/* RESOURCE ACTION begins|ends STATUS */
static void take_log(const struct requests *requests, uint32_t node, uint32_t copies, char *const *word)
{
	const char *resource = word[0], *action = word[1];
	bool begins = strcmp(word[2], "begins") == 0;
	char failure[AGENT_LINE_MAX];

	if (strcmp(action, "monitor") == 0) {
		tell_deed(requests, node, RESOURCE_STOPPED, copies, resource);
		return;
	}
	if (!begins && strcmp(word[3], "0") != 0) {
		snprintf(failure, sizeof failure, "%s %s", resource, action);
		if (strcmp(action, "migrate_from") == 0)
			tell_deed(requests, node, RESOURCE_STOPPED, copies, resource);
		tell_deed(requests, node, RESOURCE_FAILS, copies, failure);
		return;
	}
	for (size_t i = 0; i < sizeof deeds / sizeof *deeds; i++)
		if (strcmp(deeds[i].action, action) == 0 && (!begins || deeds[i].begins != RESOURCE_FAILS))
			tell_deed(requests, node, begins ? deeds[i].begins : deeds[i].ends, copies, resource);
}

/* ---- storage ---- */

static struct stored *find_stored(struct requests *requests, const char *name)
{
	for (uint32_t i = 0; i < requests->stored_count; i++)
		if (strcmp(requests->stored[i].name, name) == 0)
			return &requests->stored[i];
	requests->stored = doubled(requests->stored, requests->stored_count, sizeof *requests->stored);
	requests->stored[requests->stored_count] =
		(struct stored){text_copy(name), allocate(requests->plan.scenario->node_count, sizeof(bool))};
	return &requests->stored[requests->stored_count++];
}

static void answer_storage(struct requests *requests, int fd, uint32_t node, const char *resource)
{
	find_stored(requests, resource)->has_it[node] = !requests->lacks_storage[node];
	answer_agent(fd, requests->lacks_storage[node] ? "no" : "yes");
}

/* What needs it dies with it: its agent notices later. Of two nodes that cut each other off the first one wins. */
static void cut_storage(struct requests *requests, const struct power_cut *cut)
{
	if (cut->by != cut->node && requests->lacks_storage[cut->by]) {
		answer_agent(cut->fd, "failed this node has been cut off the storage itself");
		return;
	}
	requests->lacks_storage[cut->node] = cut->power != POWER_ON;
	for (uint32_t i = 0; cut->power != POWER_ON && i < requests->stored_count; i++) {
		if (requests->stored[i].has_it[cut->node])
			tell_deed(requests, cut->node, RESOURCE_STOPPED, 1, requests->stored[i].name);
		requests->stored[i].has_it[cut->node] = false;
	}
	answer_agent(cut->fd, "ok");
}

static const char *data_of(const struct facts *facts, const char *resource, uint32_t node)
{
	uint32_t primary = facts_last_primary(facts, resource);

	if (facts_is_older(facts, resource, node))
		return "older";
	return primary == NOBODY ? "unused" : primary == node ? "primary" : "newest";
}

/* ---- power ---- */

static void list_nodes(const struct requests *requests, int fd)
{
	const struct scenario *scenario = requests->plan.scenario;
	char text[AGENT_LINE_MAX] = "", room[NODE_NAME_SIZE];
	size_t size = 0;

	for (uint32_t node = 0; node < scenario->node_count && size < sizeof text; node++)
		size += (size_t)snprintf(text + size, sizeof text - size, "%s%s", node ? " " : "",
					 name_of_node(scenario, node, room));
	answer_agent(fd, text);
}

static void plan_cut(struct requests *requests, struct power_cut cut)
{
	cut.due_ns = requests->now_ns + CUT_NS;
	requests->cuts =
		grown_memory(requests->cuts, requests->cut_count, &requests->cut_room, sizeof *requests->cuts);
	requests->cuts[requests->cut_count++] = cut;
}

/* AGENT POWER ACTION VICTIM */
static void fence_as_asked(struct requests *requests, int fd, uint32_t node, char *const *word)
{
	const char *action = word[2];
	uint32_t victim = find_node(requests, word[3]);
	bool is_on = victim != NOBODY && requests->plan.has_power(requests->plan.ctx, victim);
	bool has_mains = victim != NOBODY && facts_has_mains(requests->plan.facts, victim);

	bool is_fabric = strcmp(word[1], "fabric") == 0;

	if (strcmp(action, "monitor") == 0)
		answer_agent(fd, "ok");
	else if (victim == NOBODY)
		answer_agent(fd, "failed there is no such node");
	else if (strcmp(word[1], "node") == 0 && !has_mains)
		answer_agent(fd, "failed the device has no power");
	else if (strcmp(action, "status") == 0)
		answer_agent(fd, is_fabric ? requests->lacks_storage[victim] ? "off" : "on" : is_on ? "on" : "off");
	else if (is_fabric && victim != node && requests->lacks_storage[node])
		answer_agent(fd, "failed this node has been cut off the storage itself");
	else
		plan_cut(requests,
			 (struct power_cut){.node = victim,
					    .by = node,
					    .power = strcmp(action, "on") == 0    ? POWER_ON
						     : strcmp(action, "off") == 0 ? POWER_OFF
										  : POWER_CYCLE,
					    .of_storage = is_fabric,
					    .wakes = has_mains && requests->plan.scenario->pacemaker->stub_agents,
					    .fd = fd});
}

static bool cut_next(struct requests *requests)
{
	for (uint32_t i = 0; i < requests->cut_count; i++) {
		struct power_cut cut = requests->cuts[i];

		if (cut.due_ns > requests->now_ns)
			continue;
		memmove(&requests->cuts[i], &requests->cuts[i + 1],
			(--requests->cut_count - i) * sizeof *requests->cuts);
		if (cut.of_storage) {
			cut_storage(requests, &cut);
			return true;
		}
		requests->plan.tell(requests->plan.ctx,
				    &(struct incoming){.kind = IN_POWER,
						       .node = cut.node,
						       .reboot_mode = cut.wakes ? REBOOT_ALWAYS : 0,
						       .requester_plus_one = 1 + cut.by,
						       .power = cut.power});
		answer_agent(cut.fd, "ok");
		return true;
	}
	return false;
}

uint64_t requests_due_ns(const struct requests *requests)
{
	uint64_t due_ns = UINT64_MAX;

	for (uint32_t i = 0; i < requests->cut_count; i++)
		if (requests->cuts[i].due_ns < due_ns)
			due_ns = requests->cuts[i].due_ns;
	for (uint32_t i = 0; i < requests->waiter_count; i++)
		if (requests->waiters[i].due_ns < due_ns)
			due_ns = requests->waiters[i].due_ns;
	return due_ns;
}

/* ---- may a node go on? ---- */

/* yes|no SECONDS */
static void wait_for_health(struct requests *requests, int fd, uint32_t node, char *const *word)
{
	uint64_t wait_ns = strtoull(word[1], NULL, 10) * 1000000000u;

	requests->waiters = grown_memory(requests->waiters, requests->waiter_count, &requests->waiter_room,
					 sizeof *requests->waiters);
	requests->waiters[requests->waiter_count++] = (struct waiter){
		fd, node, strcmp(word[0], "yes") == 0, wait_ns ? requests->now_ns + wait_ns : UINT64_MAX};
}

static bool answer_waiter(struct requests *requests)
{
	for (uint32_t i = 0; i < requests->waiter_count; i++) {
		struct waiter waiter = requests->waiters[i];
		bool is_sound = facts_is_sound(requests->plan.facts, waiter.node);
		bool is_known = is_sound || facts_is_unsound(requests->plan.facts, waiter.node);

		if ((!is_known || is_sound != waiter.wants) && waiter.due_ns > requests->now_ns)
			continue;
		requests->waiters[i] = requests->waiters[--requests->waiter_count];
		answer_agent(waiter.fd, is_sound || !is_known ? "yes" : "no");
		return true;
	}
	return false;
}

/* ---- lines ---- */

static const struct {
	const char *name;
	uint32_t words; /* with the name */
} kinds[] = {{"log", 8},   {"nodes", 2}, {"fence", 6},  {"reset", 2},
	     {"reach", 3}, {"data", 3},  {"health", 4}, {"storage", 3}};

static bool is_request(const struct request_words *words, const char *name)
{
	for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++)
		if (strcmp(kinds[i].name, name) == 0)
			return words->count == kinds[i].words && strcmp(words->word[0], name) == 0;
	return false;
}

static void take_line(struct requests *requests, int fd, char *line)
{
	struct request_words words = {0};
	uint32_t node;

	for (char *rest = line, *word; words.count < WORDS_MAX && (word = strtok_r(rest, " ", &rest));)
		words.word[words.count++] = word;
	node = words.count > 1 ? find_node(requests, words.word[is_request(&words, "log") ? 3 : 1]) : NOBODY;
	if (node == NOBODY) {
		answer_agent(fd, "failed there is no such node");
	} else if (is_request(&words, "log")) {
		take_log(requests, node, (uint32_t)strtoul(words.word[2], NULL, 10), words.word + 4);
		answer_agent(fd, "ok");
	} else if (is_request(&words, "nodes")) {
		list_nodes(requests, fd);
	} else if (is_request(&words, "fence")) {
		fence_as_asked(requests, fd, node, words.word + 2);
	} else if (is_request(&words, "reset")) {
		requests->plan.tell(requests->plan.ctx, &(struct incoming){.kind = IN_POWER,
									   .node = node,
									   .reboot_mode = REBOOT_ALWAYS,
									   .power = POWER_CYCLE});
		answer_agent(fd, "ok");
	} else if (is_request(&words, "reach")) {
		answer_agent(fd, "yes");
	} else if (is_request(&words, "data")) {
		answer_agent(fd, data_of(requests->plan.facts, words.word[2], node));
	} else if (is_request(&words, "storage")) {
		answer_storage(requests, fd, node, words.word[2]);
	} else if (is_request(&words, "health")) {
		wait_for_health(requests, fd, node, words.word + 2);
	} else {
		answer_agent(fd, "failed there is no such request");
	}
}

/* ---- connections ---- */

static bool take_askers(struct requests *requests)
{
	bool is_any = false;
	int fd;

	while ((fd = accept4(requests->fd, NULL, NULL, SOCK_CLOEXEC | SOCK_NONBLOCK)) >= 0) {
		struct agent_asking *asker = allocate(1, sizeof *asker);

		asker->fd = fd;
		requests->askers = grown_memory(requests->askers, requests->asker_count, &requests->asker_room,
						sizeof(struct agent_asking *));
		requests->askers[requests->asker_count++] = asker;
		is_any = true;
	}
	return is_any;
}

static void forget_request(struct requests *requests, uint32_t number)
{
	struct agent_asking *asker = requests->askers[number];

	for (uint32_t i = 0; i < requests->cut_count; i++)
		if (requests->cuts[i].fd == asker->fd)
			requests->cuts[i].fd = -1;
	for (uint32_t i = requests->waiter_count; i-- > 0;)
		if (requests->waiters[i].fd == asker->fd)
			requests->waiters[i] = requests->waiters[--requests->waiter_count];
	close(asker->fd);
	free(asker);
	memmove(&requests->askers[number], &requests->askers[number + 1],
		(--requests->asker_count - number) * sizeof(struct agent_asking *));
}

/* False: it has gone. */
static bool read_asker(struct requests *requests, struct agent_asking *asker, bool *is_any)
{
	ssize_t got;

	while ((got = recv(asker->fd, asker->line + asker->size, sizeof asker->line - 1 - asker->size, 0)) > 0) {
		char *end;

		*is_any = true;
		asker->size += (uint32_t)got;
		asker->line[asker->size] = '\0';
		while ((end = strchr(asker->line, '\n'))) {
			*end = '\0';
			take_line(requests, asker->fd, asker->line);
			asker->size -= (uint32_t)(end + 1 - asker->line);
			memmove(asker->line, end + 1, asker->size + 1);
		}
		if (asker->size == sizeof asker->line - 1)
			return false;
	}
	return got < 0 && (errno == EAGAIN || errno == EINTR);
}

bool requests_answer(struct requests *requests, uint64_t now_ns)
{
	bool is_any;

	requests->now_ns = now_ns;
	is_any = cut_next(requests);
	is_any |= answer_waiter(requests);
	is_any |= take_askers(requests);
	for (uint32_t i = 0; i < requests->asker_count;) {
		if (read_asker(requests, requests->askers[i], &is_any))
			i++;
		else
			forget_request(requests, i);
	}
	return is_any;
}

struct requests *requests_open(const struct requests_plan *plan)
{
	struct sockaddr_un address = {.sun_family = AF_UNIX};
	struct requests *requests;
	int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);

	snprintf(address.sun_path, sizeof address.sun_path, "%s", plan->path);
	if (fd < 0 || bind(fd, (const struct sockaddr *)&address, sizeof address) != 0 || listen(fd, 1024) != 0) {
		if (fd >= 0)
			close(fd);
		return NULL;
	}
	requests = allocate(1, sizeof *requests);
	requests->plan = *plan;
	requests->fd = fd;
	requests->lacks_storage = allocate(plan->scenario->node_count, sizeof *requests->lacks_storage);
	return requests;
}

void requests_close(struct requests *requests)
{
	if (!requests)
		return;
	while (requests->asker_count)
		forget_request(requests, requests->asker_count - 1);
	close(requests->fd);
	for (uint32_t i = 0; i < requests->stored_count; i++) {
		free(requests->stored[i].name);
		free(requests->stored[i].has_it);
	}
	free(requests->stored);
	free(requests->lacks_storage);
	free(requests->askers);
	free(requests->cuts);
	free(requests->waiters);
	free(requests);
}
