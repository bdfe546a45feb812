#include "sim/programs/pacemaker/agent_requests.h"

#include <errno.h>
#include <stdcountof.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include "sim/base/ensure.h"
#include "sim/programs/agent/agent_protocol.h"
#include "sim/scenario/node_name.h"

#define SBD_LOOP_NS 1000000000ull /* sbd reads its slot on the disk this often */
#define FIELDS_MAX 8u
#define NO_NODE UINT32_MAX

struct agent_connection {
	int fd;
	uint32_t size; /* bytes in `line` so far */
	char line[AGENT_LINE_MAX];
};

struct pending_fencing { /* takes effect even if the requester dies */
	uint64_t due_ns;
	uint32_t node;
	enum power power;
	bool is_disk;       /* a message that the node's sbd has yet to read */
	bool is_fabric;     /* cuts storage, not power */
	uint32_t by;        /* the requesting node */
	bool boots_if_down; /* a reboot also starts a crashed node */
	int fd;             /* -1: the requester is gone */
};

struct health_waiter { /* a pending health request */
	int fd;
	uint32_t node;
	bool wants_healthy;
	uint64_t due_ns; /* UINT64_MAX: never */
};

struct storage_user { /* a resource that needs shared storage */
	char *name;
	bool *is_using; /* per node */
};

struct agent_requests {
	struct requests_plan plan;
	bool *lacks_storage; /* per node */
	struct storage_user *storage_users;
	uint32_t storage_user_count;
	int fd;
	struct agent_connection **connections;
	uint32_t connection_count, connection_capacity;
	struct pending_fencing *fencings;
	uint32_t fencing_count, fencing_capacity;
	struct health_waiter *waiters;
	uint32_t waiter_count, waiter_capacity;
	uint64_t now_ns;
};

struct request_fields {
	uint32_t count;
	char *field[FIELDS_MAX];
};

static void respond(int fd, const char *text)
{
	char line[AGENT_LINE_MAX];
	int size = snprintf(line, sizeof line, "%s\n", text);

	if (fd >= 0)
		(void)!send(fd, line, (size_t)size, MSG_NOSIGNAL | MSG_DONTWAIT);
}

static uint32_t find_node(const struct agent_requests *requests, const char *name)
{
	const struct scenario *scenario = requests->plan.scenario;
	char buffer[NODE_NAME_SIZE];

	for (uint32_t node = 0; node < scenario->node_count; node++)
		if (strcmp(name_of_node(scenario, node, buffer), name) == 0)
			return node;
	return NO_NODE;
}

/* ---- resources ---- */

/* The change to report when an action begins and ends. RESOURCE_FAILS under `begins` means none. */
static const struct {
	const char *action;
	enum resource_deed begins, ends;
} transitions[] = {
	{"start", RESOURCE_STARTS, RESOURCE_RUNS},
	{"migrate_from", RESOURCE_RUNS, RESOURCE_RUNS}, /* a VM keeps serving during live migration */
	{"stop", RESOURCE_FAILS, RESOURCE_STOPPED},
	{"migrate_to", RESOURCE_FAILS, RESOURCE_STOPPED},
	{"promote", RESOURCE_PROMOTES, RESOURCE_PROMOTED},
	{"demote", RESOURCE_FAILS, RESOURCE_DEMOTED},
};

static void emit_resource(const struct agent_requests *requests, uint32_t node, enum resource_deed change,
			  uint32_t instances, const char *text)
{
	requests->plan.emit(requests->plan.ctx, &(struct incoming){.kind = IN_RESOURCE,
								   .node = node,
								   .instances_max = instances,
								   .resource_event = change,
								   .data = text,
								   .size = strlen(text)});
}

/* RESOURCE ACTION begins|ends STATUS */
static void handle_log(const struct agent_requests *requests, uint32_t node, uint32_t instances, char *const *field)
{
	const char *resource = field[0], *action = field[1];
	bool begins = strcmp(field[2], "begins") == 0;
	char failure[AGENT_LINE_MAX];

	if (strcmp(action, "monitor") == 0) {
		emit_resource(requests, node, RESOURCE_STOPPED, instances, resource);
		return;
	}
	if (!begins && strcmp(field[3], "0") != 0) {
		snprintf(failure, sizeof failure, "%s %s", resource, action);
		if (strcmp(action, "migrate_from") == 0)
			emit_resource(requests, node, RESOURCE_STOPPED, instances, resource);
		emit_resource(requests, node, RESOURCE_FAILS, instances, failure);
		return;
	}
	for (size_t i = 0; i < countof(transitions); i++)
		if (strcmp(transitions[i].action, action) == 0 &&
		    (!begins || transitions[i].begins != RESOURCE_FAILS))
			emit_resource(requests, node, begins ? transitions[i].begins : transitions[i].ends, instances,
				      resource);
}

/* ---- storage ---- */

static struct storage_user *find_storage_user(struct agent_requests *requests, const char *name)
{
	for (uint32_t i = 0; i < requests->storage_user_count; i++)
		if (strcmp(requests->storage_users[i].name, name) == 0)
			return &requests->storage_users[i];
	requests->storage_users =
		doubled(requests->storage_users, requests->storage_user_count, sizeof *requests->storage_users);
	requests->storage_users[requests->storage_user_count] =
		(struct storage_user){text_copy(name), allocate(requests->plan.scenario->node_count, sizeof(bool))};
	return &requests->storage_users[requests->storage_user_count++];
}

static void handle_storage(struct agent_requests *requests, int fd, uint32_t node, const char *resource)
{
	find_storage_user(requests, resource)->is_using[node] = !requests->lacks_storage[node];
	respond(fd, requests->lacks_storage[node] ? "no" : "yes");
}

/* Resources that need the storage die now; agents notice later. In a fencing race, the first node wins. */
static void fence_storage(struct agent_requests *requests, const struct pending_fencing *fencing)
{
	if (fencing->by != fencing->node && requests->lacks_storage[fencing->by]) {
		respond(fencing->fd, "failed this node has been cut off the storage itself");
		return;
	}
	requests->lacks_storage[fencing->node] = fencing->power != POWER_ON;
	for (uint32_t i = 0; fencing->power != POWER_ON && i < requests->storage_user_count; i++) {
		if (requests->storage_users[i].is_using[fencing->node])
			emit_resource(requests, fencing->node, RESOURCE_STOPPED, 1, requests->storage_users[i].name);
		requests->storage_users[i].is_using[fencing->node] = false;
	}
	respond(fencing->fd, "ok");
}

static const char *data_state(const struct facts *facts, const char *resource, uint32_t node)
{
	uint32_t primary = facts_last_primary(facts, resource);

	if (facts_has_stale_data(facts, resource, node))
		return "older";
	return primary == NO_NODE ? "unused" : primary == node ? "primary" : "newest";
}

/* ---- fencing ---- */

static void handle_nodes(const struct agent_requests *requests, int fd)
{
	const struct scenario *scenario = requests->plan.scenario;
	char text[AGENT_LINE_MAX] = "", buffer[NODE_NAME_SIZE];
	size_t size = 0;

	for (uint32_t node = 0; node < scenario->node_count && size < sizeof text; node++)
		size += (size_t)snprintf(text + size, sizeof text - size, "%s%s", node ? " " : "",
					 name_of_node(scenario, node, buffer));
	respond(fd, text);
}

static void schedule_fencing(struct agent_requests *requests, struct pending_fencing fencing)
{
	fencing.due_ns = requests->now_ns + FENCING_DELAY_NS + (fencing.is_disk ? SBD_LOOP_NS : 0);
	requests->fencings = grown_memory(requests->fencings, requests->fencing_count, &requests->fencing_capacity,
					  sizeof *requests->fencings);
	requests->fencings[requests->fencing_count++] = fencing;
}

/* AGENT POWER ACTION VICTIM */
static void handle_fence(struct agent_requests *requests, int fd, uint32_t node, char *const *field)
{
	const char *action = field[2];
	uint32_t victim = find_node(requests, field[3]);
	bool is_on = victim != NO_NODE && requests->plan.has_power(requests->plan.ctx, victim);
	bool has_mains = victim != NO_NODE && facts_has_mains(requests->plan.facts, victim);

	bool is_fabric = strcmp(field[1], "fabric") == 0;

	if (strcmp(action, "monitor") == 0)
		respond(fd, "ok");
	else if (victim == NO_NODE)
		respond(fd, "failed there is no such node");
	else if (strcmp(field[1], "node") == 0 && !has_mains)
		respond(fd, "failed the device has no power");
	else if (strcmp(action, "status") == 0)
		respond(fd, is_fabric ? requests->lacks_storage[victim] ? "off" : "on" : is_on ? "on" : "off");
	else if (is_fabric && victim != node && requests->lacks_storage[node])
		respond(fd, "failed this node has been cut off the storage itself");
	else
		schedule_fencing(requests, (struct pending_fencing){
						   .node = victim,
						   .by = node,
						   .power = strcmp(action, "on") == 0    ? POWER_ON
							    : strcmp(action, "off") == 0 ? POWER_OFF
											 : POWER_CYCLE,
						   .is_disk = strcmp(field[1], "disk") == 0,
						   .is_fabric = is_fabric,
						   .boots_if_down = has_mains &&
								    requests->plan.scenario->pacemaker->stub_agents,
						   .fd = fd});
}

static bool complete_next_fencing(struct agent_requests *requests)
{
	for (uint32_t i = 0; i < requests->fencing_count; i++) {
		struct pending_fencing fencing = requests->fencings[i];

		if (fencing.due_ns > requests->now_ns)
			continue;
		memmove(&requests->fencings[i], &requests->fencings[i + 1],
			(--requests->fencing_count - i) * sizeof *requests->fencings);
		if (fencing.is_fabric) {
			fence_storage(requests, &fencing);
			return true;
		}
		requests->plan.emit(requests->plan.ctx,
				    &(struct incoming){.kind = IN_POWER,
						       .node = fencing.node,
						       .reboot_mode = fencing.boots_if_down ? REBOOT_ALWAYS : 0,
						       .requester_plus_one = 1 + fencing.by,
						       .power = fencing.power});
		respond(fencing.fd, "ok");
		return true;
	}
	return false;
}

uint64_t requests_deadline_ns(const struct agent_requests *requests)
{
	uint64_t due_ns = UINT64_MAX;

	for (uint32_t i = 0; i < requests->fencing_count; i++)
		if (requests->fencings[i].due_ns < due_ns)
			due_ns = requests->fencings[i].due_ns;
	for (uint32_t i = 0; i < requests->waiter_count; i++)
		if (requests->waiters[i].due_ns < due_ns)
			due_ns = requests->waiters[i].due_ns;
	return due_ns;
}

/* ---- health, for sbd ---- */

/* yes|no SECONDS */
static void handle_health(struct agent_requests *requests, int fd, uint32_t node, char *const *field)
{
	uint64_t wait_ns = strtoull(field[1], NULL, 10) * 1000000000u;

	requests->waiters = grown_memory(requests->waiters, requests->waiter_count, &requests->waiter_capacity,
					 sizeof *requests->waiters);
	requests->waiters[requests->waiter_count++] = (struct health_waiter){
		fd, node, strcmp(field[0], "yes") == 0, wait_ns ? requests->now_ns + wait_ns : UINT64_MAX};
}

static bool release_next_waiter(struct agent_requests *requests)
{
	for (uint32_t i = 0; i < requests->waiter_count; i++) {
		struct health_waiter waiter = requests->waiters[i];
		bool is_healthy = facts_is_healthy(requests->plan.facts, waiter.node);
		bool is_known = is_healthy || facts_is_unhealthy(requests->plan.facts, waiter.node);

		if ((!is_known || is_healthy != waiter.wants_healthy) && waiter.due_ns > requests->now_ns)
			continue;
		requests->waiters[i] = requests->waiters[--requests->waiter_count];
		respond(waiter.fd, is_healthy || !is_known ? "yes" : "no");
		return true;
	}
	return false;
}

/* ---- dispatch ---- */

static const struct {
	const char *name;
	uint32_t fields; /* including the name */
} kinds[] = {{"log", 8}, {"nodes", 2}, {"fence", 6}, {"reset", 2}, {"data", 3}, {"health", 4}, {"storage", 3}};

static bool is_request(const struct request_fields *fields, const char *name)
{
	for (size_t i = 0; i < countof(kinds); i++)
		if (strcmp(kinds[i].name, name) == 0)
			return fields->count == kinds[i].fields && strcmp(fields->field[0], name) == 0;
	return false;
}

static void handle_request(struct agent_requests *requests, int fd, char *line)
{
	struct request_fields fields = {0};
	uint32_t node;

	for (char *rest = line, *field; fields.count < FIELDS_MAX && (field = strtok_r(rest, " ", &rest));)
		fields.field[fields.count++] = field;
	node = fields.count > 1 ? find_node(requests, fields.field[is_request(&fields, "log") ? 3 : 1]) : NO_NODE;
	if (node == NO_NODE) {
		respond(fd, "failed there is no such node");
	} else if (is_request(&fields, "log")) {
		handle_log(requests, node, (uint32_t)strtoul(fields.field[2], NULL, 10), fields.field + 4);
		respond(fd, "ok");
	} else if (is_request(&fields, "nodes")) {
		handle_nodes(requests, fd);
	} else if (is_request(&fields, "fence")) {
		handle_fence(requests, fd, node, fields.field + 2);
	} else if (is_request(&fields, "reset")) {
		requests->plan.emit(requests->plan.ctx, &(struct incoming){.kind = IN_POWER,
									   .node = node,
									   .reboot_mode = REBOOT_ALWAYS,
									   .power = POWER_CYCLE});
		respond(fd, "ok");
	} else if (is_request(&fields, "data")) {
		respond(fd, data_state(requests->plan.facts, fields.field[2], node));
	} else if (is_request(&fields, "storage")) {
		handle_storage(requests, fd, node, fields.field[2]);
	} else if (is_request(&fields, "health")) {
		handle_health(requests, fd, node, fields.field + 2);
	} else {
		respond(fd, "failed there is no such request");
	}
}

/* ---- connections ---- */

static bool accept_connections(struct agent_requests *requests)
{
	bool progress = false;
	int fd;

	while ((fd = accept4(requests->fd, NULL, NULL, SOCK_CLOEXEC | SOCK_NONBLOCK)) >= 0) {
		struct agent_connection *connection = allocate(1, sizeof *connection);

		connection->fd = fd;
		requests->connections =
			grown_memory(requests->connections, requests->connection_count,
				     &requests->connection_capacity, sizeof(struct agent_connection *));
		requests->connections[requests->connection_count++] = connection;
		progress = true;
	}
	return progress;
}

static void close_connection(struct agent_requests *requests, uint32_t number)
{
	struct agent_connection *connection = requests->connections[number];

	for (uint32_t i = 0; i < requests->fencing_count; i++)
		if (requests->fencings[i].fd == connection->fd)
			requests->fencings[i].fd = -1;
	for (uint32_t i = requests->waiter_count; i-- > 0;)
		if (requests->waiters[i].fd == connection->fd)
			requests->waiters[i] = requests->waiters[--requests->waiter_count];
	close(connection->fd);
	free(connection);
	memmove(&requests->connections[number], &requests->connections[number + 1],
		(--requests->connection_count - number) * sizeof(struct agent_connection *));
}

/* Returns false if the connection must be closed. */
static bool read_connection(struct agent_requests *requests, struct agent_connection *connection, bool *progress)
{
	ssize_t got;

	while ((got = recv(connection->fd, connection->line + connection->size,
			   sizeof connection->line - 1 - connection->size, 0)) > 0) {
		char *end;

		*progress = true;
		connection->size += (uint32_t)got;
		connection->line[connection->size] = '\0';
		while ((end = strchr(connection->line, '\n'))) {
			*end = '\0';
			handle_request(requests, connection->fd, connection->line);
			connection->size -= (uint32_t)(end + 1 - connection->line);
			memmove(connection->line, end + 1, connection->size + 1);
		}
		if (connection->size == sizeof connection->line - 1)
			return false;
	}
	return got < 0 && (errno == EAGAIN || errno == EINTR);
}

bool requests_serve(struct agent_requests *requests, uint64_t now_ns)
{
	bool progress;

	requests->now_ns = now_ns;
	progress = complete_next_fencing(requests);
	progress |= release_next_waiter(requests);
	progress |= accept_connections(requests);
	for (uint32_t i = 0; i < requests->connection_count;) {
		if (read_connection(requests, requests->connections[i], &progress))
			i++;
		else
			close_connection(requests, i);
	}
	return progress;
}

struct agent_requests *requests_open(const struct requests_plan *plan)
{
	struct sockaddr_un address = {.sun_family = AF_UNIX};
	struct agent_requests *requests;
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

void requests_close(struct agent_requests *requests)
{
	if (!requests)
		return;
	while (requests->connection_count)
		close_connection(requests, requests->connection_count - 1);
	close(requests->fd);
	for (uint32_t i = 0; i < requests->storage_user_count; i++) {
		free(requests->storage_users[i].name);
		free(requests->storage_users[i].is_using);
	}
	free(requests->storage_users);
	free(requests->lacks_storage);
	free(requests->connections);
	free(requests->fencings);
	free(requests->waiters);
	free(requests);
}
