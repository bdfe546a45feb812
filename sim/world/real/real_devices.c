/*
 * Quorum devices of real daemons: a real corosync-qdevice on each node, and a real corosync-qnetd on a machine behind the
 * nodes (sim/programs/corosync/devices.c). Here they are begun and ended, and here is their way to the server.
 */
#include "sim/world/real/real_devices.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/world/qnetd/qdevice.h"

struct server_machine {
	uint8_t has_begun; /* it is there before the first step */
	uint8_t up;
	uint8_t paused;
	uint8_t reserved[5];
};

struct node_device {
	struct device_starts starts;
	uint64_t restless_ns; /* until then something may come that nobody announces */
	uint32_t generation;  /* of what is under way to start it */
	uint8_t is_wanted;    /* no step has stopped it */
	uint8_t is_connected;
	uint8_t casts; /* enum qnetd_answer */
	uint8_t paused;
};

struct device_room {
	size_t server_at, devices_at;
};

static const struct device_room *device_places(const struct world *world)
{
	return participant_own(world, &real_devices);
}

static struct server_machine *server(const struct world *world)
{
	return (struct server_machine *)(void *)(world->block + device_places(world)->server_at);
}

static struct node_device *device_at(const struct world *world, uint32_t node)
{
	return (struct node_device *)(void *)(world->block + device_places(world)->devices_at) + node;
}

static size_t devices_join(struct world *world, size_t at, void **own)
{
	struct device_room *places;

	if (!daemons_are_real(world) || !scenario_is_served(world->scenario))
		return at;
	places = allocate(1, sizeof *places);
	places->server_at = at;
	places->devices_at = at + sizeof(struct server_machine);
	*own = places;
	return (places->devices_at + world->node_count * sizeof(struct node_device) + 63) & ~(size_t)63;
}

static void devices_hash(const struct world *world, XXH3_state_t *hash)
{
	XXH3_128bits_update(hash, world->block + device_places(world)->server_at,
			    sizeof(struct server_machine) + world->node_count * sizeof(struct node_device));
	XXH3_128bits_update(hash, server_links_of(world), world->node_count * sizeof(struct server_links));
}

/* ---- the server ---- */

static void tell_server(struct world *world, enum node_news news)
{
	world_put(world, &(struct outgoing){.kind = OUT_NODE,
					    .node = world->node_count,
					    .program = NONE,
					    .connection = NONE,
					    .node_event = news});
}

static void start_server(struct world *world)
{
	if (server(world)->up)
		return;
	server(world)->up = 1;
	server(world)->paused = 0;
	tell_server(world, NODE_BOOTS);
	observe_device(world, NONE, SERVER_STARTS, NULL);
}

static void end_server(struct world *world, enum node_news how)
{
	tell_server(world, how);
	if (!server(world)->up)
		return;
	server(world)->up = server(world)->paused = 0;
	observe_device(world, NONE, SERVER_ENDS, NULL);
}

static void pause_server(struct world *world, bool pause)
{
	if (!server(world)->up || server(world)->paused == pause)
		return;
	server(world)->paused = pause;
	tell_server(world, pause ? NODE_PAUSES : NODE_RESUMES);
	observe_device(world, NONE, pause ? SERVER_PAUSES : SERVER_RESUMES, NULL);
}

static void step_on_server(struct world *world, const struct step *step)
{
	switch (step->verb) {
	case VERB_START:
		start_server(world);
		break;
	case VERB_STOP:
		end_server(world, NODE_STOPS);
		break;
	case VERB_CRASH:
		end_server(world, step->process ? NODE_DIES : NODE_LOSES_POWER);
		break;
	case VERB_PAUSE:
	case VERB_RESUME:
		pause_server(world, step->verb == VERB_PAUSE);
		break;
	default: /* the network does it */
		break;
	}
}

/* ---- devices ---- */

static void tell_device(struct world *world, uint32_t node, const char *words)
{
	world_put(world, &(struct outgoing){.kind = OUT_COMMAND,
					    .node = node,
					    .program = NONE,
					    .connection = NONE,
					    .data = words,
					    .size = strlen(words)});
}

static void start_later(struct world *world, uint32_t node, uint64_t after_ns)
{
	world_reserve(world, 1, 0);
	participant_event(world, &real_devices, state_of(world)->now_ns + after_ns, false,
			  (struct event){.a = node, .b = ++device_at(world, node)->generation});
}

static bool event_is_old(const struct world *world, struct event event)
{
	return event.b != device_at(world, event.a)->generation || !node_of(world, event.a)->up;
}

static void devices_event(struct world *world, struct event event)
{
	if (event_is_old(world, event))
		return;
	tell_device(world, event.a, "device start");
	observe_device(world, event.a, DEVICE_STARTS, NULL);
}

static void forget_server(struct world *world, uint32_t node)
{
	device_at(world, node)->is_connected = 0;
	device_at(world, node)->paused = 0;
	device_at(world, node)->casts = QNETD_NONE;
}

/* Its last vote counts until votequorum has waited for the next. */
static void end_device(struct world *world, uint32_t node, const char *words)
{
	device_at(world, node)->generation++;
	device_at(world, node)->is_wanted = 0;
	device_at(world, node)->restless_ns = state_of(world)->now_ns + 3 * device_times(world, node).cast_ns;
	forget_server(world, node);
	tell_device(world, node, words);
}

/* Its vote runs out, and the server gives it up; when it goes on it finds out. */
static void pause_device(struct world *world, uint32_t node, bool pause)
{
	struct device_times times = device_times(world, node);

	device_at(world, node)->paused = pause;
	device_at(world, node)->restless_ns =
		state_of(world)->now_ns + 2 * times.heartbeat_ns + (pause ? 0 : times.sleep_most_ns);
	tell_device(world, node, pause ? "device pause" : "device resume");
}

static void set_heuristics(struct world *world, const struct step *step, uint32_t node)
{
	uint64_t takes_ns = step_takes_ns(step, node), interval_ns = 2 * device_times(world, node).interval_ns;
	const char *says = index_list_has(&step->fails, node) ? "fail" : "pass";
	char words[64];

	device_at(world, node)->restless_ns =
		state_of(world)->now_ns + (device_heuristics_mode(world, node) == HEURISTICS_ON ? interval_ns : 0);
	if (takes_ns)
		(void)snprintf(words, sizeof words, "device %s %llu.%09llu", says,
			       (unsigned long long)(takes_ns / 1000000000),
			       (unsigned long long)(takes_ns % 1000000000));
	else
		(void)snprintf(words, sizeof words, "device %s", says);
	tell_device(world, node, words);
}

static void step_on_device(struct world *world, const struct step *step, uint32_t node)
{
	if (step->verb == VERB_QDEVICE_START && !device_at(world, node)->is_wanted) {
		device_at(world, node)->is_wanted = 1;
		device_starts_anew(&device_at(world, node)->starts, state_of(world)->now_ns);
		start_later(world, node, 0);
	} else if (step->verb == VERB_QDEVICE_STOP) {
		end_device(world, node, "device stop");
	} else if (step->verb == VERB_QDEVICE_KILL) {
		end_device(world, node, "device kill");
	} else if (step->verb == VERB_QDEVICE_PAUSE || step->verb == VERB_QDEVICE_RESUME) {
		pause_device(world, node, step->verb == VERB_QDEVICE_PAUSE);
	} else if (step->verb == VERB_HEURISTICS) {
		set_heuristics(world, step, node);
	}
}

static void devices_step(struct world *world, const struct step *step)
{
	if (!server(world)->has_begun)
		start_server(world);
	server(world)->has_begun = 1;
	if (step->server)
		step_on_server(world, step);
	if (step->verb >= VERB_QDEVICE_START && step->verb <= VERB_HEURISTICS)
		for (uint32_t i = 0; i < step->nodes.count; i++)
			step_on_device(world, step, step->nodes.index[i]);
}

static void real_devices_hear(struct world *world, enum node_news news, uint32_t node)
{
	if (news == NODE_DIES || news == NODE_LOSES_POWER)
		forget_server(world, node);
	if (news != NODE_BOOTS)
		return;
	forget_server(world, node);
	device_at(world, node)->is_wanted = 1;
	device_starts_anew(&device_at(world, node)->starts, state_of(world)->now_ns + DEVICE_BOOT_NS);
	start_later(world, node, DEVICE_BOOT_NS);
}

/* By itself: systemd starts it again, until it has failed too often. */
static void has_failed(struct world *world, uint32_t node, const char *words)
{
	struct node_device *own = device_at(world, node);

	forget_server(world, node);
	observe_device(world, node, DEVICE_ENDS, *words ? words : NULL);
	if (!own->is_wanted || !node_of(world, node)->up || node_of(world, node)->leaving)
		return;
	if (device_starts_once_more(&own->starts, state_of(world)->now_ns + DEVICE_RESTART_NS)) {
		start_later(world, node, DEVICE_RESTART_NS);
		return;
	}
	own->is_wanted = 0;
	remark_device_ends(world, node, words);
}

/* ---- what they say ---- */

/* "ack", "nack", "nothing" */
static void device_casts(struct world *world, uint32_t node, const char *what)
{
	enum qnetd_answer answer = next_word_is(&what, "ack")    ? QNETD_ACK
				   : next_word_is(&what, "nack") ? QNETD_NACK
								 : QNETD_NONE;

	if (device_at(world, node)->casts == answer)
		return;
	device_at(world, node)->casts = (uint8_t)answer;
	if (answer != QNETD_NONE)
		observe_device(world, node, answer == QNETD_ACK ? DEVICE_CASTS_VOTE : DEVICE_CASTS_NO_VOTE, NULL);
}

static void is_connected(struct world *world, uint32_t node, bool is_connected)
{
	if (device_at(world, node)->is_connected == is_connected)
		return;
	device_at(world, node)->is_connected = is_connected;
	observe_device(world, node, is_connected ? DEVICE_FINDS_SERVER : DEVICE_LOSES_SERVER, NULL);
}

/* "ack NODEID SEQ": for which ring */
static void is_answered(struct world *world, uint32_t node, const char *what)
{
	struct observation deed = {.node = node, .number = DEVICE_GETS_NO_VOTE};

	if (next_word_is(&what, "ack"))
		deed.number = DEVICE_GETS_VOTE;
	else if (!next_word_is(&what, "nack"))
		return;
	deed.ring.nodeid = (uint32_t)next_number(&what);
	deed.ring.seq = next_number(&what);
	observe_deed(world, deed, NULL);
}

bool real_device_says(struct world *world, uint32_t node, const char *line)
{
	if (!next_word_is(&line, "device"))
		return false;
	if (next_word_is(&line, "ended"))
		has_failed(world, node, line);
	else if (next_word_is(&line, "casts"))
		device_casts(world, node, line);
	else if (next_word_is(&line, "answer"))
		is_answered(world, node, line);
	else
		is_connected(world, node, next_word_is(&line, "connected"));
	real_daemons_stir(world);
	return true;
}

/* ---- do they rest? ---- */

/* Who is connected has a vote to cast, and who is not will be, or has noticed that nobody is there. */
static bool device_rests(const struct world *world, uint32_t node)
{
	const struct node_device *own = device_at(world, node);
	bool answers = server(world)->up && !server(world)->paused &&
		       server_link_now(world, node, TO_SERVER).is_open &&
		       server_link_now(world, node, FROM_SERVER).is_open;

	if (state_of(world)->now_ns < own->restless_ns)
		return false;
	if (!node_of(world, node)->up || node_of(world, node)->paused || !own->is_wanted || own->paused)
		return true;
	return own->is_connected == answers && own->casts != QNETD_NONE && !real_daemon_is_in_sync(world, node);
}

bool real_devices_rest(const struct world *world)
{
	for (uint32_t node = 0; device_places(world) && node < world->node_count; node++)
		if (!device_rests(world, node))
			return false;
	return true;
}

uint64_t real_devices_slowest_ns(const struct world *world)
{
	uint64_t slowest_ns = 0;

	for (uint32_t node = 0; device_places(world) && node < world->node_count; node++) {
		struct device_times times = device_times(world, node);
		uint64_t ns = 2 * times.heartbeat_ns + times.sleep_most_ns;

		if (device_heuristics_mode(world, node) == HEURISTICS_ON && times.interval_ns > ns)
			ns = times.interval_ns;
		if (ns > slowest_ns)
			slowest_ns = ns;
	}
	return slowest_ns;
}

static bool devices_own(const struct world *world, uint32_t client)
{
	return world->scenario->clients[client].qdevice;
}

const struct participant real_devices = {
	.place = PLACE_REAL_DEVICES,
	.join = devices_join,
	.free = free,
	.hash = devices_hash,
	.hear = real_devices_hear,
	.step = devices_step,
	.event = devices_event,
	.is_stale = event_is_old,
	.owns = devices_own,
};
