/*
 * corosync-qnetd in the world: its connections and its clocks. What it answers is sim/world/qnetd's.
 */
#include <string.h>

#include "sim/world/conf_files.h"
#include "sim/world/qnetd/qnetd_rules.h"
#include "sim/world/qnetd/qdevice.h"
#include "sim/world/time_windows.h"

static struct server_client *client_at(const struct world *world, uint32_t node)
{
	return &server_of(world)->clients[node];
}

uint64_t server_silence_ns(const struct world *world, uint32_t node)
{
	return device_settings(world, node)->times.heartbeat_ns * 3 / 2;
}

static void tell_qdevice(struct world *world, uint32_t node, enum parcel_kind kind, uint32_t connection)
{
	const struct server_parcel parcel = {.kind = kind, .connection = connection};

	path_send(world, node, FROM_SERVER, &parcel, NULL);
}

/* Timers that lms has started for the node run from now on. */
static void watch_wait(struct world *world, uint32_t node)
{
	uint32_t wait = qnetd_timer(qnetd_of(world), node);

	if (wait == client_at(world, node)->wait)
		return;
	client_at(world, node)->wait = wait;
	if (!wait)
		return;
	device_expect(world, state_of(world)->now_ns + device_settings(world, node)->times.heartbeat_ns / 4,
		      DEVICE_SERVER_WAITS, node, wait, 0);
}

/* Devices are told again and again; what is seen is what is new to them. */
static void tell_vote(struct world *world, const struct qnetd_saying *saying)
{
	struct server_client *client = client_at(world, saying->node);
	bool gets = saying->answer == QNETD_ACK;

	if ((!gets && saying->answer != QNETD_NACK) ||
	    (client->answer == saying->answer && client->answer_ring == saying->ring))
		return;
	client->answer = saying->answer;
	client->answer_ring = saying->ring;
	observe_deed(world,
		     (struct observation){
			     .node = saying->node,
			     .number = gets ? DEVICE_GETS_VOTE : DEVICE_GETS_NO_VOTE,
			     .ring = {.nodeid = (uint32_t)saying->ring, .seq = saying->ring >> 32},
		     },
		     qnetd_reason_words(saying->reason));
}

static void note_for_observers(struct world *world, uint32_t node, const struct server_parcel *parcel,
			       enum device_says says)
{
	static const char *const words[] = {
		[SAYS_RING] = "its ring",
		[SAYS_NODELIST] = "its nodelist",
		[SAYS_HEURISTICS] = "its heuristics",
		[SAYS_GOODBYE] = "it goes",
	};

	observe_deed(world,
		     (struct observation){
			     .node = node, .number = DEVICE_IS_HEARD, .context = says, .count = parcel->result},
		     words[says]);
}

/* All that it has to say goes out. */
static void speak(struct world *world, uint32_t node)
{
	uint32_t count;

	for (uint32_t i = 0; qnetd_said(qnetd_of(world), &count), i < count; i++) {
		const struct qnetd_saying saying = qnetd_said(qnetd_of(world), &count)[i];
		const struct server_parcel parcel = {
			.kind = PARCEL_SAYING,
			.connection = client_at(world, saying.node)->connection,
			.vote = saying.vote,
			.answer = saying.answer,
			.ring = saying.ring,
		};

		tell_vote(world, &saying);
		path_send(world, saying.node, FROM_SERVER, &parcel, NULL);
	}
	qnetd_said_all(qnetd_of(world));
	watch_wait(world, node);
}

/* ---- clients ---- */

/* Those that the device's file asks for. */
static struct qnetd_rules rules_asked(const struct world *world, uint32_t node, uint32_t file)
{
	const struct conf_device *device = conf_file_of(world, node, file).device;

	return device == scenario_device(world->scenario) ? devices(world)->rules
							  : qnetd_rules_of(world->scenario, device);
}

bool server_takes(const struct world *world, uint32_t node)
{
	const struct qnetd_rules rules = rules_asked(world, node, device_of(world, node)->file);

	return qnetd_takes(qnetd_of(world), &rules);
}

static uint32_t count_clients(const struct world *world)
{
	uint32_t count = 0;

	for (uint32_t node = 0; node < world->node_count; node++)
		count += client_at(world, node)->connection != 0;
	return count;
}

static void accept_qdevice(struct world *world, uint32_t node, const struct server_parcel *hello)
{
	struct server_client *client = client_at(world, node);
	const struct qnetd_rules rules = rules_asked(world, node, hello->file);

	if (client->connection || !qnetd_takes(qnetd_of(world), &rules)) {
		tell_qdevice(world, node, PARCEL_REFUSED, hello->connection);
		return;
	}
	*client = (struct server_client){
		.heard_ns = state_of(world)->now_ns, .connection = hello->connection, .place = count_clients(world)};
	qnetd_accept(qnetd_of(world), node, hello->ring, &rules);
	device_expect(world, state_of(world)->now_ns + server_silence_ns(world, node), DEVICE_SERVER_DROPS, node,
		      hello->connection, 0);
	tell_qdevice(world, node, PARCEL_WELCOME, hello->connection);
}

static void lose_qdevice(struct world *world, uint32_t node)
{
	for (uint32_t other = 0; other < world->node_count; other++)
		client_at(world, other)->place -= client_at(world, other)->place > client_at(world, node)->place;
	memset(client_at(world, node), 0, sizeof(struct server_client));
	qnetd_lose(qnetd_of(world), node);
	speak(world, node);
}

void server_drop(struct world *world, uint32_t node, uint32_t connection)
{
	const struct server_client *client = client_at(world, node);
	uint64_t due_ns = client->heard_ns + server_silence_ns(world, node);

	if (client->connection != connection || server_of(world)->paused)
		return;
	if (due_ns > state_of(world)->now_ns) {
		device_expect(world, due_ns, DEVICE_SERVER_DROPS, node, connection, 0);
		return;
	}
	windows_note_effect(world);
	observe_device(world, node, DEVICE_IS_DROPPED, NULL);
	tell_qdevice(world, node, PARCEL_CLOSE, connection);
	lose_qdevice(world, node);
}

void server_wait_over(struct world *world, uint32_t node, uint32_t timer)
{
	if (client_at(world, node)->wait != timer || server_of(world)->paused)
		return;
	windows_meet_decision(world);
	qnetd_timer_fired(qnetd_of(world), node);
	speak(world, node);
}

/* ---- messages ---- */

static uint32_t list_members(const struct world *world, const uint64_t *members)
{
	uint32_t count = 0;

	for (uint32_t node = 0; node < world->node_count; node++)
		if (members[node / 64] >> (node % 64) & 1)
			world->list[count++] = node;
	return count;
}

static void hear_nodelist(struct world *world, uint32_t node)
{
	const struct vq_config *config = daemon_config(world, node);
	uint32_t count = 0;

	for (uint32_t i = 0; i < config->node_count; i++) {
		int index = scenario_node_index(world->scenario, config->nodes[i].nodeid);

		if (index >= 0)
			world->list[count++] = (uint32_t)index;
	}
	qnetd_hear_nodelist(qnetd_of(world), node, world->list, count);
}

static void hear_ring(struct world *world, uint32_t node, const struct server_parcel *parcel, const uint64_t *members)
{
	const struct qnetd_ring ring = {parcel->ring, list_members(world, members), world->list};

	qnetd_hear_ring(qnetd_of(world), node, &ring, (enum qnetd_heuristics)parcel->result);
}

static void hear_qdevice(struct world *world, uint32_t node, const struct server_parcel *parcel,
			 const uint64_t *members)
{
	switch ((enum parcel_kind)parcel->kind) {
	case PARCEL_LISTS:
		note_for_observers(world, node, parcel, SAYS_RING);
		hear_nodelist(world, node);
		hear_ring(world, node, parcel, members);
		qnetd_hear_quorum(qnetd_of(world), node);
		break;
	case PARCEL_NODELIST:
		note_for_observers(world, node, parcel, SAYS_NODELIST);
		hear_nodelist(world, node);
		break;
	case PARCEL_RING:
		note_for_observers(world, node, parcel, SAYS_RING);
		hear_ring(world, node, parcel, members);
		break;
	case PARCEL_QUORUM:
		qnetd_hear_quorum(qnetd_of(world), node);
		break;
	case PARCEL_HEURISTICS:
		note_for_observers(world, node, parcel, SAYS_HEURISTICS);
		qnetd_hear_heuristics(qnetd_of(world), node, (enum qnetd_heuristics)parcel->result);
		break;
	case PARCEL_RECEIPT:
		qnetd_hear_receipt(qnetd_of(world), node, parcel->vote);
		break;
	case PARCEL_ECHO: /* it says nothing of its own */
		tell_qdevice(world, node, PARCEL_ECHO, parcel->connection);
		return;
	default:
		break;
	}
	speak(world, node);
}

void server_hear(struct world *world, uint32_t node, const struct server_parcel *parcel, const uint64_t *members)
{
	const struct server_state *server = server_of(world);

	if (server->no_machine)
		return;
	if (parcel->kind == PARCEL_HELLO || parcel->kind == PARCEL_RING)
		windows_meet_decision(world);
	if (server->up && parcel->kind == PARCEL_HELLO) {
		accept_qdevice(world, node, parcel);
	} else if (!server->up || client_at(world, node)->connection != parcel->connection) {
		if (parcel->kind != PARCEL_CLOSE) /* nobody knows that connection */
			tell_qdevice(world, node, PARCEL_CLOSE, parcel->connection);
	} else if (parcel->kind == PARCEL_CLOSE) {
		note_for_observers(world, node, parcel, SAYS_GOODBYE);
		lose_qdevice(world, node);
	} else {
		client_at(world, node)->heard_ns = state_of(world)->now_ns;
		if (parcel->kind != PARCEL_ECHO)
			client_at(world, node)->spoke_ns = state_of(world)->now_ns;
		hear_qdevice(world, node, parcel, members);
	}
}

/* ---- its life ---- */

void server_start(struct world *world)
{
	struct server_state *server = server_of(world);

	if (server->up)
		return;
	server->up = 1;
	server->paused = 0;
	server->no_machine = 0;
	observe_device(world, NONE, SERVER_STARTS, NULL);
	paths_go_on(world);
}

void server_end(struct world *world, bool loses_power)
{
	if (!server_of(world)->up) {
		server_of(world)->no_machine |= loses_power;
		return;
	}
	for (uint32_t node = 0; node < world->node_count; node++) {
		uint32_t connection = client_at(world, node)->connection;

		if (loses_power)
			path_forget(world, node, FROM_SERVER);
		else if (connection)
			tell_qdevice(world, node, PARCEL_CLOSE, connection);
		memset(client_at(world, node), 0, sizeof(struct server_client));
	}
	server_of(world)->up = 0;
	server_of(world)->paused = 0;
	server_of(world)->no_machine = loses_power;
	memset(qnetd_of(world), 0, qnetd_size(world->node_count));
	qnetd_init(qnetd_of(world), &devices(world)->rules, world->node_count);
	observe_device(world, NONE, SERVER_ENDS, NULL);
	paths_go_on(world);
}

/* What came meanwhile is read first, then who was silent is dropped. */
void server_pause(struct world *world, bool pause)
{
	struct server_state *server = server_of(world);

	if (!server->up || server->paused == pause)
		return;
	server->paused = pause;
	observe_device(world, NONE, pause ? SERVER_PAUSES : SERVER_RESUMES, NULL);
	paths_go_on(world);
	for (uint32_t node = 0; node < world->node_count && !pause; node++) {
		const struct server_client client = *client_at(world, node);

		if (client.connection)
			device_expect(world, state_of(world)->now_ns + SCENARIO_MS, DEVICE_SERVER_DROPS, node,
				      client.connection, 0);
		if (client.wait)
			device_expect(world, state_of(world)->now_ns + SCENARIO_MS, DEVICE_SERVER_WAITS, node,
				      client.wait, 0);
	}
}

bool server_rests(const struct world *world, uint32_t node)
{
	const struct server_client *client = client_at(world, node);
	const struct device_state *device = device_of(world, node);

	if (server_of(world)->paused || !client->connection)
		return true;
	return !client->wait && device->way == WAY_OPEN && device->connection == client->connection &&
	       !device_hangs(world, node) && path_carries(world, node, TO_SERVER);
}
