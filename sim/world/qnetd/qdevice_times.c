/* How long a quorum device does what: all hangs on quorum.device.timeout, but for how long it sleeps. */
#include "sim/world/conf_files.h"
#include "sim/world/qnetd/qdevice.h"
#include "sim/world/daemon_ops.h"

#define LEAST_MS 4u /* of a timeout: below that there would be no time between two votes */

struct corosync_conf device_file(const struct world *world, uint32_t node)
{
	return conf_file_of(world, node, world->daemon_ops->device_file(world, node));
}

bool device_is_configured(const struct world *world, uint32_t node)
{
	return conf_file_of(world, node, node_of(world, node)->file_config).config->device_model != NULL;
}

const struct conf_device *device_heuristics_of(const struct world *world, uint32_t node)
{
	return conf_file_of(world, node, node_of(world, node)->running_config).device;
}

enum heuristics_mode device_heuristics_mode(const struct world *world, uint32_t node)
{
	const struct corosync_conf file = conf_file_of(world, node, node_of(world, node)->running_config);

	return file.config->device_model ? file.device->mode : HEURISTICS_OFF;
}

static uint64_t timeout_ms(const struct vq_config *config)
{
	uint64_t given_ms = config->given & VQ_KEY_DEVICE_TIMEOUT ? config->device_timeout_ms : VQ_DEVICE_TIMEOUT_MS;

	return given_ms > LEAST_MS ? given_ms : LEAST_MS;
}

static uint64_t within(uint64_t value, uint64_t least, uint64_t most)
{
	return value < least ? least : value > most ? most : value;
}

static uint64_t sync_timeout_ms(const struct vq_config *config)
{
	return config->given & VQ_KEY_DEVICE_SYNC_TIMEOUT ? config->device_sync_timeout_ms
							  : VQ_DEVICE_SYNC_TIMEOUT_MS;
}

struct device_times device_times(const struct world *world, uint32_t node)
{
	const struct corosync_conf file = device_file(world, node);
	const struct conf_device *conf = file.device, *heuristics = device_heuristics_of(world, node);
	uint64_t silent_ms = timeout_ms(file.config), heartbeat_ms = within(silent_ms * 4 / 5, 1000, 120000);

	return (struct device_times){
		.cast_ns = silent_ms * SCENARIO_MS / 2,
		.sync_ns = sync_timeout_ms(file.config) * SCENARIO_MS,
		.heartbeat_ns = heartbeat_ms * SCENARIO_MS,
		.connect_ns = (conf->connect_timeout_ms ? conf->connect_timeout_ms : heartbeat_ms) * SCENARIO_MS,
		.sleep_most_ns = silent_ms * 9 / 20 * SCENARIO_MS,
		.check_ns = (heuristics->heuristics_timeout_ms ? heuristics->heuristics_timeout_ms : silent_ms / 2) *
			    SCENARIO_MS,
		.sync_check_ns = (heuristics->heuristics_sync_timeout_ms ? heuristics->heuristics_sync_timeout_ms
									 : sync_timeout_ms(file.config) / 2) *
				 SCENARIO_MS,
		.interval_ns =
			(heuristics->heuristics_interval_ms ? heuristics->heuristics_interval_ms : 3 * silent_ms) *
			SCENARIO_MS,
	};
}

void device_read_settings(const struct world *world, uint32_t node, struct device_settings *settings)
{
	*settings = (struct device_settings){
		.is_known = true,
		.file = device_of(world, node)->file,
		.running_config = node_of(world, node)->running_config,
		.heuristics = device_heuristics_mode(world, node),
		.waits_for_all = device_file(world, node).config->wait_for_all != 0,
		.times = device_times(world, node),
	};
}

#define RANDOM_WORDS 64u /* kept: 31 would do */
#define RANDOM_SEEDED 34u
#define RANDOM_FIRST 344u /* what comes before is not handed out */
#define RANDOM_USED 6u    /* before the first sleep */

/* As the C library makes it. */
uint32_t device_random(uint32_t number)
{
	uint32_t words[RANDOM_WORDS] = {1}, last = 0;

	for (uint32_t i = 1; i < 31; i++)
		words[i] = (uint32_t)(16807ull * words[i - 1] % 2147483647u);
	for (uint32_t i = 31; i < RANDOM_SEEDED; i++)
		words[i] = words[i - 31];
	for (uint32_t i = RANDOM_SEEDED; i <= RANDOM_FIRST + RANDOM_USED + number; i++) {
		last = words[(i - 31) % RANDOM_WORDS] + words[(i - 3) % RANDOM_WORDS];
		words[i % RANDOM_WORDS] = last;
	}
	return last >> 1;
}
