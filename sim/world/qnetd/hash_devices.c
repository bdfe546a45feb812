/* Rings and connections are known by their numbers here, so that two states that could be one may be two. */
#include "sim/world/qnetd/qnetd_answers.h"
#include "sim/world/qnetd/qdevice.h"

static uint64_t from_now(const struct world *world, uint64_t time_ns)
{
	return time_ns == NEVER_NS ? NEVER_NS : time_ns - state_of(world)->now_ns;
}

static void add_parcels(const struct world *world, XXH3_state_t *hash, const struct parcels *parcels)
{
	for (uint32_t reference = parcels->first; reference; reference = parcel_at(world, reference)->next) {
		struct server_parcel parcel = *parcel_at(world, reference);

		parcel.next = 0;
		parcel.arrival_ns = from_now(world, parcel.arrival_ns);
		parcel.sent_ns = from_now(world, parcel.sent_ns);
		XXH3_128bits_update(hash, &parcel, sizeof parcel);
		XXH3_128bits_update(hash, parcel_at(world, reference) + 1, member_bytes(world));
	}
}

static void add_device(const struct world *world, XXH3_state_t *hash, uint32_t node)
{
	struct device_state device = *device_of(world, node);
	struct server_client client = server_of(world)->clients[node];

	add_parcels(world, hash, &device.to_server);
	add_parcels(world, hash, &device.from_server);
	device.to_server = (struct parcels){.moves = device.to_server.moves != 0};
	device.from_server = (struct parcels){.moves = device.from_server.moves != 0};
	for (uint32_t timer = 0; timer < DEVICE_TIMER_COUNT; timer++) {
		device.due_ns[timer] = from_now(world, device.due_ns[timer]);
		device.generation[timer] = 0;
	}
	if (state_of(world)->now_ns > device.starts.first_ns + DEVICE_STARTS_NS)
		device.starts = (struct device_starts){0};
	device.starts.first_ns = device.starts.count ? from_now(world, device.starts.first_ns) : 0;
	client.heard_ns = client.connection ? from_now(world, client.heard_ns) : 0;
	client.spoke_ns = 0; /* it only bounds a time window */
	XXH3_128bits_update(hash, &device, sizeof device);
	XXH3_128bits_update(hash, &client, sizeof client);
}

void hash_devices(const struct world *world, XXH3_state_t *hash)
{
	for (uint32_t node = 0; node < world->node_count; node++)
		add_device(world, hash, node);
	XXH3_128bits_update(hash, device_members(world, 0), world->node_count * member_bytes(world));
	XXH3_128bits_update(hash, server_of(world), sizeof(struct server_state));
	XXH3_128bits_update(hash, server_links_of(world), world->node_count * sizeof(struct server_links));
	XXH3_128bits_update(hash, qnetd_of(world), qnetd_size(world->node_count));
}

void hash_devices_settled(const struct world *world, XXH3_state_t *hash)
{
	const struct server_state *server = server_of(world);
	const uint64_t seen[] = {server->up, server->paused, server->no_machine, qnetd_hash(qnetd_of(world))};

	XXH3_128bits_update(hash, seen, sizeof seen);
	for (uint32_t node = 0; node < world->node_count; node++) {
		const struct device_state *device = device_of(world, node);
		const uint8_t known[] = {device->phase, device->way,    device->holds, device->quorate,
					 device->fails, device->barred, device->paused};

		XXH3_128bits_update(hash, known, sizeof known);
		XXH3_128bits_update(hash, &device->takes_ns, sizeof device->takes_ns);
		XXH3_128bits_update(hash, &device->file, sizeof device->file);
	}
	XXH3_128bits_update(hash, server_links_of(world), world->node_count * sizeof(struct server_links));
}

bool device_event_is_stale(const struct world *world, struct event event)
{
	const struct server_client *client = &server_of(world)->clients[event.a];

	switch ((enum device_event)(uint8_t)event.detail) {
	case DEVICE_PARCEL:
		return (event.b == TO_SERVER ? device_of(world, event.a)->to_server.moves
					     : device_of(world, event.a)->from_server.moves) != event.c;
	case DEVICE_TIMER:
		return device_of(world, event.a)->generation[event.b] != event.c ||
		       device_of(world, event.a)->due_ns[event.b] == NEVER_NS;
	case DEVICE_SERVER_DROPS:
		return client->connection != event.b;
	case DEVICE_SERVER_WAITS:
		return client->wait != event.b;
	default:
		return false;
	}
}
