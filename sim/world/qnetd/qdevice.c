/*
 * corosync-qdevice on each node: a client of votequorum that casts the vote which the server gives it. What it does
 * when was recorded of 3.0.3.
 */
#include "sim/world/qnetd/qdevice.h"

#include <string.h>

#include "sim/base/ensure.h"
#include "sim/world/core_ops.h"
#include "sim/world/clock_drift.h"
#include "sim/world/time_windows.h"

#define NAME "Qdevice"

static uint32_t client_of_node(const struct world *world, uint32_t node)
{
	return devices(world)->clients[node];
}

void observe_deed(struct world *world, struct observation deed, const char *why)
{
	static const char *const words[DEVICE_DEED_COUNT] = {
		[DEVICE_STARTS] = "starts",
		[DEVICE_ENDS] = "ends",
		[DEVICE_FINDS_SERVER] = "is connected to qnetd",
		[DEVICE_LOSES_SERVER] = "has lost qnetd",
		[DEVICE_IS_DROPPED] = "is dropped by qnetd: it was silent for too long",
		[DEVICE_GETS_VOTE] = "is given the vote",
		[DEVICE_GETS_NO_VOTE] = "is refused the vote",
		[DEVICE_CASTS_VOTE] = "casts the vote",
		[DEVICE_CASTS_NO_VOTE] = "casts no vote",
		[SERVER_STARTS] = "qnetd starts",
		[SERVER_ENDS] = "qnetd ends",
		[SERVER_PAUSES] = "qnetd is paused",
		[SERVER_RESUMES] = "qnetd goes on",
		[DEVICE_IS_HEARD] = "is heard by qnetd",
	};

	char text[CONF_WORDS_MAX + 32];

	if (why)
		(void)snprintf(text, sizeof text, "%s: %s", words[deed.number], why);
	deed.kind = OBSERVE_DEVICE;
	deed.client = NONE;
	deed.text = why ? text : words[deed.number];
	observe(world, &deed);
}

void observe_device(struct world *world, uint32_t node, enum device_deed deed, const char *why)
{
	observe_deed(world, (struct observation){.node = node, .number = deed}, why);
}

/* ---- timers ---- */

static void stop_timer(struct world *world, uint32_t node, enum device_timer timer)
{
	struct device_state *device = device_of(world, node);

	device->due_ns[timer] = NEVER_NS;
	device->generation[timer]++;
	device->late &= (uint8_t) ~(1u << timer);
}

void device_timer_start(struct world *world, uint32_t node, enum device_timer timer, uint64_t after_ns)
{
	struct device_state *device = device_of(world, node);

	stop_timer(world, node, timer);
	device->due_ns[timer] = state_of(world)->now_ns + drifted(world, node, after_ns);
	device_expect(world, device->due_ns[timer], DEVICE_TIMER, node, timer, device->generation[timer]);
}

bool device_timer_runs(const struct world *world, uint32_t node, enum device_timer timer)
{
	return device_of(world, node)->due_ns[timer] != NEVER_NS;
}

/* A device that sleeps is dead to everything; one whose daemon is paused waits for that. */
static bool is_frozen(const struct world *world, uint32_t node)
{
	return device_hangs(world, node) || device_timer_runs(world, node, DEVICE_AWAKE);
}

/* ---- systemd ---- */

void remark_device_ends(struct world *world, uint32_t node, const char *why)
{
	char words[CONF_WORDS_MAX + 64];

	(void)snprintf(words, sizeof words, "corosync-qdevice of node %u ends: %s",
		       world->scenario->nodes[node].nodeid, why);
	observe_node(world, OBSERVE_REMARK, node, 0, words);
}

/* It has ended by itself. */
static void begin_again(struct world *world, uint32_t node, const char *why)
{
	uint64_t next_ns = state_of(world)->now_ns + DEVICE_RESTART_NS;

	if (device_starts_try_restart(&device_of(world, node)->starts, next_ns))
		device_timer_start(world, node, DEVICE_BEGIN, DEVICE_RESTART_NS);
	else
		remark_device_ends(world, node, why);
}

/* ---- its calls ---- */

static int call_votequorum(struct world *world, uint32_t node, struct step *step)
{
	uint32_t client = client_of_node(world, node);

	step->client = client;
	step->request.op = step->verb >= VERB_GETINFO ? (uint32_t)step->verb - VERB_GETINFO + VQ_OP_GETINFO : 0;
	if (step->verb >= VERB_QDEVICE_REGISTER)
		memcpy(step->request.name, NAME, sizeof NAME);
	return application_call(world, client, step, device_of(world, node)->asked);
}

static void cast(struct world *world, uint32_t node)
{
	struct device_state *device = device_of(world, node);
	struct step *poll = devices(world)->poll;
	bool is_new = device->said != device->holds;

	if (device->checks == CHECKS_RING) /* it waits for what heuristics say of the new ring */
		return;
	poll->verb = VERB_QDEVICE_POLL;
	poll->ring_given = true;
	poll->request.cast_vote = device->holds == QNETD_ACK;
	poll->request.ring = device->ring;
	device->said = device->holds;
	if (is_new) {
		windows_note_effect(world);
		observe_device(world, node, poll->request.cast_vote ? DEVICE_CASTS_VOTE : DEVICE_CASTS_NO_VOTE, NULL);
	}
	switch (call_votequorum(world, node, poll)) {
	case VQ_ERR_NOT_EXIST: /* a message of the node's own has undone the registration */
		device_end(world, node, DEVICE_DIES);
		begin_again(world, node, "corosync does not know it any more");
		break;
	case VQ_ERR_ACCESS:
		device_of(world, node)->barred = 1;
		break;
	default:
		device_of(world, node)->barred = 0;
	}
}

/* ---- what it casts ---- */

static void hold_answer(struct world *world, uint32_t node, enum qnetd_answer answer)
{
	if (answer == QNETD_NO_CHANGE)
		return;
	if (answer != QNETD_ACK && answer != QNETD_NACK) {
		device_of(world, node)->holds = QNETD_NONE;
		stop_timer(world, node, DEVICE_CAST);
		return;
	}
	device_of(world, node)->holds = (uint8_t)answer;
	cast(world, node);
	if (device_of(world, node)->phase == DEVICE_RUNS && !device_timer_runs(world, node, DEVICE_CAST))
		device_timer_start(world, node, DEVICE_CAST, device_settings(world, node)->times.cast_ns);
}

static bool is_algorithm(const struct world *world, uint32_t node, enum qnetd_algorithm algorithm)
{
	return device_of(world, node)->algorithm == algorithm;
}

/* lms with wait_for_all goes on without the server as long as its node is quorate. */
bool device_goes_on_alone(const struct world *world, uint32_t node)
{
	return is_algorithm(world, node, QNETD_LMS) && device_settings(world, node)->waits_for_all &&
	       device_of(world, node)->quorate;
}

/* Does it cast no vote once it is without the server? Else it does as before. */
bool device_gives_up_vote(const struct world *world, uint32_t node)
{
	return is_algorithm(world, node, QNETD_FFSPLIT) ||
	       (is_algorithm(world, node, QNETD_LMS) && !device_goes_on_alone(world, node));
}

/* Something has changed, and there is no server to ask. */
static void withdraw(struct world *world, uint32_t node)
{
	if (device_of(world, node)->holds == QNETD_ACK)
		hold_answer(world, node, QNETD_NACK);
}

/* ---- the server ---- */

static bool is_connected(const struct world *world, uint32_t node)
{
	return device_of(world, node)->way >= WAY_OPEN;
}

static uint64_t ring_number(struct vq_ring_id ring)
{
	return ring.seq << 32 | ring.nodeid;
}

static void send_to_server(struct world *world, uint32_t node, enum parcel_kind kind)
{
	struct device_state *device = device_of(world, node);
	const struct server_parcel parcel = {
		.kind = kind,
		.connection = device->connection,
		.ring = ring_number(device->ring),
		.result = device->found,
		.file = kind == PARCEL_HELLO ? device->file : 0,
	};

	if (kind == PARCEL_RING || kind == PARCEL_LISTS)
		device->told_ring = parcel.ring;
	path_send(world, node, TO_SERVER, &parcel, device_members(world, node));
}

static void connect_to_server(struct world *world, uint32_t node)
{
	struct device_state *device = device_of(world, node);

	if (device->phase != DEVICE_RUNS) /* it has just ended */
		return;
	device->way = WAY_OPENS;
	device->connection++;
	path_abandon(world, node);
	device_timer_start(world, node, DEVICE_CONNECT, device_settings(world, node)->times.connect_ns);
	send_to_server(world, node, PARCEL_HELLO);
}

static void fall_asleep(struct world *world, uint32_t node)
{
	uint64_t most_ms = device_settings(world, node)->times.sleep_most_ns / SCENARIO_MS;
	uint32_t number = device_of(world, node)->sleeps++;

	if (device_of(world, node)->phase != DEVICE_RUNS)
		return;
	stop_timer(world, node, DEVICE_CONNECT);
	device_timer_start(world, node, DEVICE_AWAKE, device_random(number) % most_ms * SCENARIO_MS);
}

/* There is no connection, or none came about. */
static void lose_server(struct world *world, uint32_t node)
{
	bool was_connected = is_connected(world, node);

	device_of(world, node)->way = WAY_NONE;
	device_of(world, node)->unanswered = 0;
	stop_timer(world, node, DEVICE_ECHO);
	if (was_connected)
		observe_device(world, node, DEVICE_LOSES_SERVER, NULL);
	if (device_gives_up_vote(world, node))
		hold_answer(world, node, QNETD_NACK);
}

static void echo(struct world *world, uint32_t node)
{
	struct device_state *device = device_of(world, node);

	if (device->unanswered && device_goes_on_alone(world, node)) { /* it asks no more, but looks each time */
		device->way = WAY_IDLE;
		device_timer_start(world, node, DEVICE_ECHO, device_settings(world, node)->times.heartbeat_ns);
		return;
	}
	if (device->unanswered) {
		send_to_server(world, node, PARCEL_CLOSE);
		lose_server(world, node);
		fall_asleep(world, node);
		return;
	}
	device->unanswered = 1;
	device_timer_start(world, node, DEVICE_ECHO, device_settings(world, node)->times.heartbeat_ns);
	send_to_server(world, node, PARCEL_ECHO);
}

/* The time for an attempt is over: there was none, or nobody answered. */
static void connect_again(struct world *world, uint32_t node)
{
	if (device_of(world, node)->way == WAY_OPENS) {
		lose_server(world, node);
		if (path_is_accepted(world, node)) {
			fall_asleep(world, node);
			return;
		}
	}
	connect_to_server(world, node);
}

/* ---- heuristics ---- */

enum qnetd_heuristics device_run_heuristics(const struct world *world, uint32_t node)
{
	const struct device_state *device = device_of(world, node);

	if (device_settings(world, node)->heuristics == HEURISTICS_OFF)
		return QNETD_UNKNOWN;
	return device->fails || device->takes_ns > device_settings(world, node)->times.check_ns ? QNETD_FAIL
												: QNETD_PASS;
}

static uint64_t time_to_check_ns(const struct world *world, uint32_t node, enum device_check what)
{
	return what == CHECKS_AGAIN ? device_settings(world, node)->times.check_ns
				    : device_settings(world, node)->times.sync_check_ns;
}

static void checked(struct world *world, uint32_t node);

/* They begin, in place of those that run. */
static void check(struct world *world, uint32_t node, enum device_check what)
{
	uint64_t most_ns = time_to_check_ns(world, node, what), takes_ns = device_of(world, node)->takes_ns;

	if (device_of(world, node)->checks == CHECKS_FOR_SERVER && what == CHECKS_RING)
		what = CHECKS_FOR_SERVER; /* which then hears of the ring, too */
	device_of(world, node)->checks = (uint8_t)what;
	if (takes_ns && device_settings(world, node)->heuristics != HEURISTICS_OFF)
		device_timer_start(world, node, DEVICE_CHECKED, takes_ns < most_ns ? takes_ns : most_ns);
	else
		checked(world, node);
}

static void run_at_interval(struct world *world, uint32_t node)
{
	device_timer_start(world, node, DEVICE_INTERVAL, device_settings(world, node)->times.interval_ns);
	if (device_of(world, node)->checks == CHECKS_NOTHING)
		check(world, node, CHECKS_AGAIN);
}

void device_heuristics(struct world *world, uint32_t node, bool fail, uint64_t takes_ns)
{
	device_of(world, node)->fails = fail;
	device_of(world, node)->takes_ns = takes_ns;
}

/* ---- what corosync tells it ---- */

void device_told(struct world *world, uint32_t node, const struct vq_notification *notification)
{
	struct device_state *device = device_of(world, node);
	uint64_t *members = device_members(world, node);

	if (notification->kind == VQ_EXPECTED_VOTES) {
		device->news |= NEWS_VOTES;
		return;
	}
	if (notification->kind == VQ_QUORUM) {
		device->news |= NEWS_QUORUM;
		device->quorate = notification->quorate != 0;
		return;
	}
	device->news |= NEWS_RING;
	device->ring = notification->ring;
	memset(members, 0, member_bytes(world));
	for (uint32_t i = 0; i < notification->count; i++) {
		int index = scenario_node_index(world->scenario, notification->entries[i].nodeid);

		if (index >= 0)
			members[index / 64] |= UINT64_C(1) << (index % 64);
	}
}

static void tell_ring(struct world *world, uint32_t node)
{
	struct device_state *device = device_of(world, node);

	if (!device->knows_ring) {
		device->knows_ring = 1;
		connect_to_server(world, node);
	} else if (is_connected(world, node)) {
		send_to_server(world, node, PARCEL_RING);
		hold_answer(world, node, QNETD_WAIT);
	} else {
		withdraw(world, node);
	}
}

static void tell_lists(struct world *world, uint32_t node)
{
	hold_answer(world, node, QNETD_WAIT);
	send_to_server(world, node, PARCEL_LISTS);
}

/* Heuristics have ended: what they were run for goes on. */
static void checked(struct world *world, uint32_t node)
{
	struct device_state *device = device_of(world, node);
	enum device_check what = (enum device_check)device->checks;
	enum qnetd_heuristics before = (enum qnetd_heuristics)device->found;
	bool is_late = device->takes_ns > time_to_check_ns(world, node, what);

	device->checks = CHECKS_NOTHING;
	device->found = QNETD_UNKNOWN;
	if (device_settings(world, node)->heuristics != HEURISTICS_OFF)
		device->found = device->fails || is_late ? QNETD_FAIL : QNETD_PASS;
	if (what == CHECKS_RING)
		tell_ring(world, node);
	else if (what == CHECKS_FOR_SERVER && is_connected(world, node))
		tell_lists(world, node);
	else if (what == CHECKS_FOR_SERVER)
		withdraw(world, node);
	else if (what == CHECKS_AGAIN && device->found != before && is_connected(world, node))
		send_to_server(world, node, PARCEL_HEURISTICS);
}

static void take_ring(struct world *world, uint32_t node)
{
	if (device_timer_runs(world, node, DEVICE_INTERVAL)) /* it begins anew */
		device_timer_start(world, node, DEVICE_INTERVAL, device_settings(world, node)->times.interval_ns);
	if (device_of(world, node)->knows_ring && !is_connected(world, node))
		withdraw(world, node);
	check(world, node, CHECKS_RING);
}

static void take_quorum(struct world *world, uint32_t node)
{
	if (is_connected(world, node))
		send_to_server(world, node, PARCEL_QUORUM);
	else
		withdraw(world, node);
}

/* ---- its end ---- */

static void end_qdevice(struct world *world, uint32_t node, enum device_end how, const char *why)
{
	struct device_state *device = device_of(world, node);

	stop_timer(world, node, DEVICE_BEGIN);
	if (device->phase == DEVICE_OFF)
		return;
	if (device->way == WAY_OPENS)
		path_abandon(world, node);
	if (how == DEVICE_LOSES_POWER)
		path_forget(world, node, TO_SERVER);
	else if (device->way != WAY_NONE)
		send_to_server(world, node, PARCEL_CLOSE);
	for (uint32_t timer = 0; timer < DEVICE_TIMER_COUNT; timer++)
		stop_timer(world, node, (enum device_timer)timer);
	device = device_of(world, node);
	device->phase = DEVICE_OFF;
	device->way = WAY_NONE;
	device->holds = device->said = QNETD_NONE;
	device->news = device->quorate = device->knows_ring = device->asked = device->unanswered = device->barred = 0;
	device->found = QNETD_UNKNOWN;
	device->paused = 0;
	device->checks = CHECKS_NOTHING;
	device->sleeps = 0;
	observe_device(world, node, DEVICE_ENDS, why);
	application_die(world, client_of_node(world, node));
}

void device_end(struct world *world, uint32_t node, enum device_end how)
{
	end_qdevice(world, node, how, NULL);
}

/* And its server first; it casts what it casts without one. */
static void leave_corosync(struct world *world, uint32_t node)
{
	struct step step = {.verb = VERB_QDEVICE_UNREGISTER};
	bool answers = device_of(world, node)->phase == DEVICE_RUNS && !device_hangs(world, node);

	if (answers && is_connected(world, node)) {
		send_to_server(world, node, PARCEL_CLOSE);
		lose_server(world, node);
	}
	if (answers && device_of(world, node)->phase == DEVICE_RUNS)
		(void)call_votequorum(world, node, &step);
}

void device_stop(struct world *world, uint32_t node)
{
	leave_corosync(world, node);
	device_end(world, node, DEVICE_DIES);
}

/* ---- why it does not run ---- */

/* ffsplit wants one vote of everybody, and of the device. */
static const char *find_votes_refusal(const struct world *world, uint32_t node, char words[CONF_WORDS_MAX])
{
	struct vq_info info;

	if (!is_algorithm(world, node, QNETD_FFSPLIT))
		return NULL;
	for (uint32_t i = 0; i < world->node_count; i++) {
		uint32_t nodeid = world->scenario->nodes[i].nodeid;

		if (world->core_ops->info(world, node, nodeid, &info) != VQ_OK ||
		    (info.node_votes == 1 && info.qdevice_votes == 1))
			continue;
		(void)snprintf(words, CONF_WORDS_MAX,
			       "50:50 split algorithm works only if %s exactly 1 vote. Node %u has %u votes!",
			       info.node_votes != 1 ? "all nodes have" : "qdevice has", nodeid,
			       info.node_votes != 1 ? info.node_votes : info.qdevice_votes);
		return words;
	}
	return NULL;
}

/* One that ran unregisters first; one that was refused as it started does not, and stays registered. */
static void refuse_qdevice(struct world *world, uint32_t node, const char *why)
{
	if (device_of(world, node)->phase == DEVICE_RUNS)
		leave_corosync(world, node);
	end_qdevice(world, node, DEVICE_DIES, why);
	begin_again(world, node, why);
}

static bool is_refused(struct world *world, uint32_t node)
{
	char words[CONF_WORDS_MAX];
	const struct corosync_conf file = device_file(world, node);
	const char *why = file.device->refusal;

	if (!why && device_of(world, node)->phase != DEVICE_RUNS && !file.config->device_model)
		why = "Can't read quorum.device.model cmap key."; /* a reload has taken it away */
	if (!why)
		why = find_votes_refusal(world, node, words);
	if (why)
		refuse_qdevice(world, node, why);
	return why != NULL;
}

static void act_on_news(struct world *world, uint32_t node)
{
	uint8_t news = device_of(world, node)->news;

	device_of(world, node)->news = 0;
	if (news & NEWS_VOTES && is_refused(world, node))
		return;
	if (news & NEWS_RING)
		take_ring(world, node);
	if (news & NEWS_QUORUM && device_of(world, node)->knows_ring)
		take_quorum(world, node);
}

/* ---- its life ---- */

static int register_itself(struct world *world, uint32_t node)
{
	struct step step = {.verb = VERB_INITIALIZE};
	int error;

	if (device_of(world, node)->phase == DEVICE_BEGINS) {
		error = call_votequorum(world, node, &step);
		if (error != VQ_OK)
			return error;
		device_of(world, node)->phase = DEVICE_REGISTERS;
	}
	step.verb = VERB_QDEVICE_REGISTER;
	error = call_votequorum(world, node, &step);
	device_of(world, node)->asked = error == VQ_PENDING;
	return error;
}

static void begin_qdevice(struct world *world, uint32_t node)
{
	struct step track = {.verb = VERB_TRACKSTART}, master = {.verb = VERB_QDEVICE_MASTER_WINS};
	int error = register_itself(world, node);

	if (error == VQ_PENDING)
		return;
	if (error != VQ_OK) {
		char words[CONF_WORDS_MAX];

		(void)snprintf(words, sizeof words, "Can't register votequorum device. Error CS_ERR_%s",
			       vq_error_name(error));
		refuse_qdevice(world, node, words);
		return;
	}
	if (is_refused(world, node))
		return;
	track.request.flags = VQ_TRACK_CURRENT | VQ_TRACK_CHANGES;
	(void)call_votequorum(world, node, &track);
	(void)call_votequorum(world, node, &master);
	device_of(world, node)->phase = DEVICE_RUNS;
	if (device_settings(world, node)->heuristics == HEURISTICS_ON)
		device_timer_start(world, node, DEVICE_INTERVAL, device_settings(world, node)->times.interval_ns);
}

void device_wake(struct world *world, uint32_t node)
{
	const struct node_state *state = node_of(world, node);

	if (device_of(world, node)->phase == DEVICE_OFF || !state->up || !state->serves || is_frozen(world, node))
		return;
	if (device_of(world, node)->phase == DEVICE_RUNS)
		application_read(world, client_of_node(world, node));
	else
		begin_qdevice(world, node);
	if (device_of(world, node)->phase == DEVICE_RUNS)
		act_on_news(world, node);
}

/* The scenario has one server, where the files that all nodes have at first say. */
static void look_for_server(struct world *world, uint32_t node)
{
	static const char *const keys[] = {"net.host", "net.port"};
	const struct conf_device *own = device_file(world, node).device, *usual = scenario_device(world->scenario);
	char words[CONF_WORDS_MAX];

	device_of(world, node)->elsewhere = 0;
	for (uint32_t i = 0; own != usual && i < sizeof keys / sizeof *keys; i++) {
		const char *given = conf_device_setting(own, keys[i]), *there = conf_device_setting(usual, keys[i]);

		if (!given || (there && strcmp(given, there) == 0))
			continue;
		device_of(world, node)->elsewhere = 1;
		(void)snprintf(
			words, sizeof words,
			"corosync-qdevice of node %u asks another server (%s: %s): the scenario has none there",
			world->scenario->nodes[node].nodeid, keys[i], given);
		observe_node(world, OBSERVE_REMARK, node, 0, words);
		return;
	}
}

static void load_settings(struct world *world, uint32_t node)
{
	struct device_state *device = device_of(world, node);
	int algorithm;

	device->phase = DEVICE_BEGINS;
	device->file = node_of(world, node)->running_config;
	algorithm = qnetd_algorithm(device_file(world, node).device->algorithm);
	device->algorithm = (uint8_t)(algorithm < 0 ? QNETD_FFSPLIT : algorithm);
	look_for_server(world, node);
	observe_device(world, node, DEVICE_STARTS, NULL);
	application_rouse(world, client_of_node(world, node));
}

static void start_qdevice(struct world *world, uint32_t node)
{
	if (node_of(world, node)->up && device_of(world, node)->phase == DEVICE_OFF)
		load_settings(world, node);
}

void device_start(struct world *world, uint32_t node)
{
	if (device_of(world, node)->phase != DEVICE_OFF)
		return;
	stop_timer(world, node, DEVICE_BEGIN);
	device_starts_reset(&device_of(world, node)->starts, state_of(world)->now_ns);
	start_qdevice(world, node);
}

void device_boot(struct world *world, uint32_t node)
{
	device_starts_reset(&device_of(world, node)->starts, state_of(world)->now_ns + DEVICE_BOOT_NS);
	device_timer_start(world, node, DEVICE_BEGIN, DEVICE_BOOT_NS);
}

static void fire(struct world *world, uint32_t node, enum device_timer timer)
{
	device_of(world, node)->due_ns[timer] = NEVER_NS;
	switch (timer) {
	case DEVICE_CAST:
		device_timer_start(world, node, DEVICE_CAST, device_settings(world, node)->times.cast_ns);
		cast(world, node);
		break;
	case DEVICE_ECHO:
		echo(world, node);
		break;
	case DEVICE_CONNECT:
		if (!is_connected(world, node))
			connect_again(world, node);
		break;
	case DEVICE_INTERVAL:
		run_at_interval(world, node);
		break;
	case DEVICE_BEGIN:
		start_qdevice(world, node);
		break;
	case DEVICE_CHECKED:
		checked(world, node);
		break;
	default:
		break;
	}
}

/* What ran out or was told meanwhile comes now. */
static void thaw(struct world *world, uint32_t node)
{
	uint8_t late = device_of(world, node)->late;

	device_of(world, node)->late = 0;
	for (uint32_t timer = 0; timer < DEVICE_TIMER_COUNT; timer++) {
		if (!(late >> timer & 1) || !device_timer_runs(world, node, (enum device_timer)timer))
			continue;
		if (is_frozen(world, node)) /* again: one before it has brought that */
			device_of(world, node)->late |= (uint8_t)(1u << timer);
		else
			fire(world, node, (enum device_timer)timer);
	}
	application_rouse(world, client_of_node(world, node));
}

void device_timer_fired(struct world *world, uint32_t node, uint32_t timer, uint32_t generation)
{
	struct device_state *device = device_of(world, node);

	if (device->generation[timer] != generation || device->due_ns[timer] == NEVER_NS)
		return;
	if (device_hangs(world, node) || (timer != DEVICE_AWAKE && is_frozen(world, node))) {
		device->late |= (uint8_t)(1u << timer);
		return;
	}
	if (timer != DEVICE_AWAKE) {
		fire(world, node, (enum device_timer)timer);
		return;
	}
	device->due_ns[timer] = NEVER_NS;
	connect_to_server(world, node);
	thaw(world, node);
}

void device_resume(struct world *world, uint32_t node)
{
	struct device_state *device = device_of(world, node);

	if (device_hangs(world, node))
		return;
	if (device->late >> DEVICE_AWAKE & 1) {
		device->late &= (uint8_t) ~(1u << DEVICE_AWAKE);
		device->due_ns[DEVICE_AWAKE] = NEVER_NS;
		connect_to_server(world, node);
	}
	paths_go_on(world);
	if (!is_frozen(world, node))
		thaw(world, node);
}

/* It looks at its heuristics alone. An interval under way goes on, and the next one is the new one. */
void device_reload(struct world *world, uint32_t node)
{
	const struct conf_device *heuristics = device_heuristics_of(world, node);

	if (device_of(world, node)->phase != DEVICE_RUNS)
		return;
	if (heuristics->bad_heuristics)
		refuse_qdevice(world, node, heuristics->refusal);
	else if (device_settings(world, node)->heuristics != HEURISTICS_ON)
		stop_timer(world, node, DEVICE_INTERVAL);
	else if (!device_timer_runs(world, node, DEVICE_INTERVAL))
		device_timer_start(world, node, DEVICE_INTERVAL, device_settings(world, node)->times.interval_ns);
}

void device_new_nodelist(struct world *world, uint32_t node)
{
	if (device_of(world, node)->phase != DEVICE_RUNS || !device_of(world, node)->knows_ring ||
	    is_refused(world, node))
		return;
	if (is_connected(world, node))
		send_to_server(world, node, PARCEL_NODELIST);
	else
		withdraw(world, node);
}

/* ---- what the server tells it ---- */

static void welcome_qdevice(struct world *world, uint32_t node)
{
	device_of(world, node)->way = WAY_OPEN;
	observe_deed(world,
		     (struct observation){.node = node,
					  .number = DEVICE_FINDS_SERVER,
					  .context = device_of(world, node)->algorithm},
		     NULL);
	stop_timer(world, node, DEVICE_CONNECT);
	device_timer_start(world, node, DEVICE_ECHO, device_settings(world, node)->times.heartbeat_ns);
	check(world, node, CHECKS_FOR_SERVER);
}

static void obey_server(struct world *world, uint32_t node, const struct server_parcel *saying)
{
	if (saying->vote) {
		struct server_parcel receipt = {
			.kind = PARCEL_RECEIPT, .connection = saying->connection, .vote = saying->vote};

		path_send(world, node, TO_SERVER, &receipt, NULL);
	}
	if (saying->answer == QNETD_UNSUPPORTED)
		refuse_qdevice(world, node, "the server does not take this nodelist for 2nodelms");
	else if (saying->answer == QNETD_NOT_LISTED)
		refuse_qdevice(world, node, "the server refuses a nodelist that does not have this node");
	else if (saying->ring == device_of(world, node)->told_ring)
		hold_answer(world, node, (enum qnetd_answer)saying->answer);
}

/* The server, or its machine, has ended the connection. */
static void take_close(struct world *world, uint32_t node)
{
	bool was_accepted = is_connected(world, node);

	lose_server(world, node);
	if (was_accepted)
		fall_asleep(world, node); /* one that was refused at once is tried again when its time is over */
}

void device_hear(struct world *world, uint32_t node, const struct server_parcel *parcel)
{
	const struct device_state *device = device_of(world, node);

	if (device->way == WAY_NONE || device->connection != parcel->connection) {
		const struct server_parcel close = {.kind = PARCEL_CLOSE, .connection = parcel->connection};

		if (parcel->kind != PARCEL_CLOSE &&
		    node_of(world, node)->up) /* a machine without power says nothing */
			path_send(world, node, TO_SERVER, &close, NULL);
		return;
	}
	switch ((enum parcel_kind)parcel->kind) {
	case PARCEL_WELCOME:
		welcome_qdevice(world, node);
		break;
	case PARCEL_REFUSED:
		lose_server(world, node);
		fall_asleep(world, node);
		break;
	case PARCEL_SAYING:
		obey_server(world, node, parcel);
		break;
	case PARCEL_ECHO:
		device_of(world, node)->unanswered = device->way == WAY_IDLE;
		break;
	case PARCEL_CLOSE:
		take_close(world, node);
		break;
	default:
		break;
	}
}

/* One that hung reads what corosync and the server have said meanwhile before it looks at its clocks. */
void device_pause(struct world *world, uint32_t node, bool pause)
{
	struct device_state *device = device_of(world, node);

	if (device->phase == DEVICE_OFF || device->paused == pause)
		return;
	device->paused = pause;
	if (pause)
		return;
	device_wake(world, node);
	for (uint32_t timer = 0; timer < DEVICE_TIMER_COUNT; timer++)
		if (timer != DEVICE_AWAKE && device_of(world, node)->late >> timer & 1 && !is_frozen(world, node) &&
		    device_timer_runs(world, node, (enum device_timer)timer))
			device_timer_start(world, node, (enum device_timer)timer, 1);
	device_resume(world, node);
}
