#include "sim/machine/boots.h"
#include "sim/machine/syscalls/node_clock.h"

#define BOOT_NS 10000000000ull         /* the uptime at which a rebooted node starts programs */
#define UPTIME_SPREAD_NS 500000000u    /* at most this is added */
#define CLOCK_SPREAD_MICROSECONDS 997u /* a prime, so that any stride gives each node its own microsecond */
_Static_assert(SHARED_NODES <= CLOCK_SPREAD_MICROSECONDS, "two nodes would read the same time");

enum boot_draw { DRAW_CLOCK, DRAW_STRIDE, DRAW_UPTIME, DRAW_ID_LOW, DRAW_ID_HIGH };

static uint64_t draw(const struct shared *shared, uint32_t node, enum boot_draw what)
{
	const uint64_t index = (uint64_t)shared->boots[node].count << 32 | node << 8 | what;

	return splitmix64(splitmix64(shared->seed ^ 0x626f6f74u) + 0x9e3779b97f4a7c15ull * (index + 1));
}

static void begin_boot(struct shared *shared, uint32_t node, uint64_t uptime_ns)
{
	struct shared_boot *boot = &shared->boots[node];

	boot->count++;
	uptime_ns += draw(shared, node, DRAW_UPTIME) % UPTIME_SPREAD_NS;
	boot->monotonic_ns = (int64_t)uptime_ns - (int64_t)node_time_ns(boot, atomic_load(&shared->now_ns));
	boot->id[0] = draw(shared, node, DRAW_ID_LOW);
	boot->id[1] = draw(shared, node, DRAW_ID_HIGH);
}

/* Clocks are less than a millisecond apart, as with NTP in one data centre. */
void boots_init(struct shared *shared)
{
	const uint64_t stride = 1 + draw(shared, 0, DRAW_STRIDE) % (CLOCK_SPREAD_MICROSECONDS - 1);
	const uint64_t first = draw(shared, 0, DRAW_CLOCK) % CLOCK_SPREAD_MICROSECONDS;

	for (uint32_t node = 0; node < SHARED_NODES; node++) {
		const uint64_t offset_ns = (first + node * stride) % CLOCK_SPREAD_MICROSECONDS * 1000 +
					   draw(shared, node, DRAW_CLOCK) % 1000;

		shared->boots[node].realtime_ns = (int64_t)(shared->epoch_ns + offset_ns);
		begin_boot(shared, node, VIRTUAL_UPTIME_NS);
	}
}

void boots_set_power(struct shared *shared, uint32_t node, bool has_power)
{
	if (has_power && shared->boots[node].is_off)
		begin_boot(shared, node, BOOT_NS);
	shared->boots[node].is_off = !has_power;
}

void boots_set_rate(struct shared *shared, uint32_t node, uint32_t rate_ppm)
{
	struct shared_boot *boot = &shared->boots[node];
	const struct shared_boot old = *boot;
	uint64_t *watchdog_ns = &shared->power.nodes[node].watchdog_ns;

	boot->rate_since_ns = atomic_load(&shared->now_ns);
	boot->rate_since_node_ns = node_time_ns(&old, boot->rate_since_ns);
	boot->rate_ppm = rate_ppm;
	if (*watchdog_ns > boot->rate_since_ns)
		*watchdog_ns = virtual_time_ns(boot, node_time_ns(&old, *watchdog_ns));
	recheck_deadlines(shared, node);
}
