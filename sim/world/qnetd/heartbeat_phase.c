/*
 * A device sends qnetd an echo request in each heartbeat interval. When the two lose each other silently, the phase of that
 * cycle decides when each gives the other up: qnetd after half an interval to one and a half, the device after one to two.
 * A device that qnetd has refused tries again at intervals, so it finds a server that has started at any time of one.
 */
#include "sim/world/qnetd/qdevice.h"
#include "sim/world/time_windows.h"

static bool server_is_silent(const struct world *world)
{
	return server_of(world)->paused || server_of(world)->no_machine;
}

/* Does qnetd wait for a device that it no longer hears? One whose process dies closes its connection. */
static bool misses_device(const struct world *world, uint32_t node)
{
	const struct device_state *device = device_of(world, node);

	return server_of(world)->clients[node].connection && !server_is_silent(world) &&
	       (device_hangs(world, node) || !path_carries(world, node, TO_SERVER) ||
		(device->way == WAY_NONE && !device->to_server.first));
}

static bool misses_server(const struct world *world, uint32_t node)
{
	const struct device_state *device = device_of(world, node);

	return device->way == WAY_OPEN && !device->unanswered && device_timer_runs(world, node, DEVICE_ECHO) &&
	       !device_hangs(world, node) && (server_is_silent(world) || !path_is_whole(world, node));
}

/* The next echo request would be sent at the time that this returns. */
static uint64_t choose_echo_ns(struct world *world, uint32_t node, struct window_choice choice)
{
	const uint64_t now_ns = state_of(world)->now_ns,
		       interval_ns = device_settings(world, node)->times.heartbeat_ns;

	return window_time_ns(choice, (struct window_times){now_ns + 1, now_ns + 1, now_ns + interval_ns});
}

static void time_drop(struct world *world, uint32_t node, struct window_choice choice)
{
	const uint64_t now_ns = state_of(world)->now_ns,
		       interval_ns = device_settings(world, node)->times.heartbeat_ns;
	const uint64_t silence_ns = server_silence_ns(world, node);
	struct server_client *client = &server_of(world)->clients[node];
	const uint64_t earliest_ns = later_of(now_ns + silence_ns - interval_ns, client->spoke_ns + silence_ns);
	uint64_t drop_ns = client->heard_ns + silence_ns;

	if (choice.answer != WINDOW_USUAL) {
		drop_ns = later_of(earliest_ns, choose_echo_ns(world, node, choice) + silence_ns - interval_ns);
		client->heard_ns = drop_ns - silence_ns;
		device_expect(world, drop_ns, DEVICE_SERVER_DROPS, node, client->connection, 0);
		/* A device that hangs is in the same phase: if it resumes in time, its overdue request prevents the drop. */
		if (device_hangs(world, node) && device_timer_runs(world, node, DEVICE_ECHO))
			device_timer_start(world, node, DEVICE_ECHO, drop_ns - (silence_ns - interval_ns) - now_ns);
	}
	window_open(world, choice, sooner(earliest_ns, later_of(drop_ns, now_ns)), later_of(drop_ns, now_ns),
		    now_ns + silence_ns);
	/* TCP doubles its intervals, so an echo request can be twice as late as the outage is long. */
	if (!path_carries(world, node, TO_SERVER))
		window_expose(world, choice.number, now_ns + (earliest_ns - now_ns) / 3);
}

static void time_echo(struct world *world, uint32_t node, struct window_choice choice)
{
	const uint64_t now_ns = state_of(world)->now_ns,
		       interval_ns = device_settings(world, node)->times.heartbeat_ns;

	if (choice.answer != WINDOW_USUAL)
		device_timer_start(world, node, DEVICE_ECHO, choose_echo_ns(world, node, choice) - now_ns);
	window_open(world, choice, now_ns + interval_ns,
		    later_of(device_of(world, node)->due_ns[DEVICE_ECHO], now_ns) + interval_ns,
		    later_of(device_of(world, node)->due_ns[DEVICE_ECHO], now_ns + interval_ns) + interval_ns);
	/* A server that is back by the next echo request resets the connection then. */
	window_expose(world, choice.number, now_ns);
}

void devices_choose_phase(struct world *world)
{
	struct window_choice choice = {0};

	for (uint32_t node = 0; devices(world) && windows_are_chosen(world) && node < world->node_count; node++) {
		const bool is_missed = misses_device(world, node), misses = misses_server(world, node);
		const bool was_silent = device_of(world, node)->is_silent;

		device_of(world, node)->is_silent = is_missed || misses;
		if (was_silent || !(is_missed || misses))
			continue;
		if (!choice.number)
			choice = window_choose(world, is_missed ? WINDOW_DEVICE_LOST : WINDOW_SERVER_LOST);
		if (is_missed)
			time_drop(world, node, choice);
		if (misses)
			time_echo(world, node, choice);
	}
}

void devices_choose_reconnection(struct world *world)
{
	const uint64_t now_ns = state_of(world)->now_ns;
	struct window_choice choice = {0};

	for (uint32_t node = 0; devices(world) && windows_are_chosen(world) && node < world->node_count; node++) {
		const struct device_state *device = device_of(world, node);
		struct window_times times = {now_ns + 1, later_of(device->due_ns[DEVICE_CONNECT], now_ns + 1),
					     now_ns + device_settings(world, node)->times.connect_ns};

		if (device->way != WAY_NONE || !device_timer_runs(world, node, DEVICE_CONNECT) ||
		    device_hangs(world, node))
			continue;
		if (!choice.number)
			choice = window_choose(world, WINDOW_RECONNECTION);
		times.latest_ns = later_of(times.latest_ns, times.usual_ns);
		if (choice.answer != WINDOW_USUAL)
			device_timer_start(world, node, DEVICE_CONNECT, window_time_ns(choice, times) - now_ns);
		window_open(world, choice, times.earliest_ns, window_time_ns(choice, times), times.latest_ns);
	}
}
