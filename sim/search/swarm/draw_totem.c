/* The totem settings, network and workload of a run with real daemons. */
#include <stdcountof.h>

#include "sim/conf/conf.h"
#include "sim/conf/totem_options.h"
#include "sim/scenario/write_conf.h"
#include "sim/search/swarm/draw_parts.h"
#include "sim/world/real/workload_mix.h"
#include "sim/world/real/workload_protocol.h"

#define JITTER_NS 200000u /* equal delays would keep the daemons in step */
#define IDLE_ROTATIONS_BEFORE_HOLD 5u
#define MANY_CALLS 8u
#define HEAVY_LOSS_PPM 20000u
#define SMALL_MESSAGE_BYTES 1000u

/* Options that a reload may set, change and remove. A list of values ends at a 0 that is not the first. */
static const struct {
	enum totem_option option;
	uint32_t values[4];
} tunables[] = {
	{TOTEM_WINDOW_SIZE, {5, 20, 300}},        {TOTEM_MAX_MESSAGES, {1, 3, 50}},
	{TOTEM_MISS_COUNT, {1, 2, 20}},           {TOTEM_FAIL_RECV, {50, 200}},
	{TOTEM_SEQNO_UNCHANGED, {3, 10, 50}},     {TOTEM_SEND_JOIN, {5, 20}},
	{TOTEM_DOWNCHECK, {500, 2000}},           {TOTEM_TOKEN_WARNING, {0, 25, 90}},
	{TOTEM_MAX_NETWORK_DELAY, {30, 100}},     {TOTEM_CANCEL_HOLD, {1}},
	{TOTEM_COMPRESSION_THRESHOLD, {1, 1000}}, {TOTEM_COMPRESSION_LEVEL, {1, 5}},
	{TOTEM_PMTUD_INTERVAL, {5, 60}},          {TOTEM_KNET_MTU, {1000, 1500, 9000}},
	{TOTEM_PING_PRECISION, {16, 512}},        {TOTEM_PONG_COUNT, {1, 3}},
};

static uint32_t draw_listed(struct draw *draw, const uint32_t values[4])
{
	uint32_t count = 1;

	while (count < 4 && values[count])
		count++;
	return values[draw_below(draw, count)];
}

/* Short timeouts save CPU time. Each combination is one that corosync accepts and corosync.conf(5) allows. */
static void draw_timeouts(struct draw *draw, struct totem *totem)
{
	const uint32_t nodes = draw->drawn.scenario.node_count + 1; /* a reload may add one */
	const struct totem usual = TOTEM_DEFAULTS;

	totem->token_ms =
		draw_one_in(draw, 10) ? usual.token_ms : draw_listed(draw, (uint32_t[4]){600, 1000, 1000, 1500});
	totem->token_coefficient_ms = draw_one_in(draw, 4) ? usual.token_coefficient_ms : 100 * draw_below(draw, 2);
	totem->join_ms = draw_one_in(draw, 5) ? draw_listed(draw, (uint32_t[4]){30, 100}) : usual.join_ms;
	totem->merge_ms = draw_one_in(draw, 5) ? draw_listed(draw, (uint32_t[4]){100, 400}) : usual.merge_ms;
	totem->retransmits = draw_one_in(draw, 5) ? draw_listed(draw, (uint32_t[4]){6, 10}) : 0;
	totem->consensus_ms = totem->token_retransmit_ms = totem->hold_ms = 0;
	if (draw_one_in(draw, 5))
		totem->consensus_ms = (uint32_t)totem_times(totem, nodes).token_ms * (13 + draw_below(draw, 8)) / 10;
	if (draw_one_in(draw, 10))
		totem->token_retransmit_ms = totem->token_ms / 5;
	if (draw_one_in(draw, 10))
		totem->hold_ms = totem->token_ms / 20;
}

static void draw_compression(struct draw *draw, struct totem *totem)
{
	uint32_t features = draw->options->real->daemon_features;

	if (features & DAEMON_HAS_LZ4 && draw_one_in(draw, 2))
		totem_set_word(totem, TOTEM_COMPRESSION_MODEL, "lz4");
	else if (features & DAEMON_HAS_ZLIB)
		totem_set_word(totem, TOTEM_COMPRESSION_MODEL, "zlib");
}

static void draw_tunables(struct draw *draw, struct totem *totem, uint32_t one_in)
{
	bool has_knet = draw->drawn.scenario.totem.transport == TRANSPORT_KNET;

	for (size_t i = 0; i < countof(tunables); i++)
		if (draw_one_in(draw, one_in) && (has_knet || !totem_option_keys[tunables[i].option].needs_knet))
			totem_set_option(totem, tunables[i].option, draw_listed(draw, tunables[i].values));
	if (has_knet && draw_one_in(draw, one_in))
		draw_compression(draw, totem);
	if (has_knet && draw_one_in(draw, one_in)) { /* a pair, says corosync.conf(5) */
		totem_set_option(totem, TOTEM_PING_INTERVAL, 100 + 100 * draw_below(draw, 2));
		totem_set_option(totem, TOTEM_PING_TIMEOUT, 500 + 500 * draw_below(draw, 2));
	}
}

static void draw_hash(struct draw *draw, struct totem *totem)
{
	static const char *const hashes[] = {"sha1", "sha256", "sha512"};

	totem_set_word(totem, TOTEM_CRYPTO_HASH, hashes[draw_below(draw, 3)]);
}

static void draw_cipher(struct draw *draw, struct totem *totem)
{
	static const char *const ciphers[] = {"aes128", "aes192", "aes256"};

	totem_set_word(totem, TOTEM_CRYPTO_CIPHER, ciphers[draw_below(draw, 3)]);
	draw_hash(draw, totem);
}

static void draw_knet(struct draw *draw, struct scenario *scenario)
{
	if (draw_one_in(draw, 4) || draw->focus == FOCUS_CIPHER) {
		draw_cipher(draw, &scenario->totem);
		if (scenario->daemon_features & DAEMON_HAS_OPENSSL && draw_one_in(draw, 2))
			totem_set_word(&scenario->totem, TOTEM_CRYPTO_MODEL, "openssl");
	}
	if (draw_one_in(draw, 5) || draw->focus == FOCUS_LINK) {
		scenario->link_count = 2;
		if (draw_one_in(draw, 2))
			totem_set_word(&scenario->totem, TOTEM_LINK_MODE, draw_one_in(draw, 2) ? "active" : "rr");
	}
}

void draw_totem(struct draw *draw)
{
	struct scenario *scenario = &draw->drawn.scenario;
	bool has_udpu = !(scenario->daemon_features & (DAEMON_WITHOUT_UDPU | DAEMON_ENFORCES_ENCRYPTION));
	bool uses_udpu = draw_one_in(draw, 3) && has_udpu && draw->focus != FOCUS_CIPHER && draw->focus != FOCUS_LINK;

	totem_set_transport(&scenario->totem, uses_udpu ? TRANSPORT_UDPU : TRANSPORT_KNET);
	draw_timeouts(draw, &scenario->totem);
	if (draw_peek_below(draw, 4)) /* by default, over half of all tokens circle an idle ring until it is held */
		totem_set_option(&scenario->totem, TOTEM_SEQNO_UNCHANGED, IDLE_ROTATIONS_BEFORE_HOLD);
	if (draw_one_in(draw, 2))
		draw_tunables(draw, &scenario->totem, 5);
	if (draw_one_in(draw, 4))
		totem_set_option(&scenario->totem, TOTEM_FAIL_RECV, 50);
	if (draw_one_in(draw, 6))
		totem_set_option(&scenario->totem, TOTEM_NETMTU, draw_listed(draw, (uint32_t[4]){1200, 1400, 8982}));
	if (draw_one_in(draw, 6))
		totem_set_option(&scenario->totem, TOTEM_CONFIG_VERSION, 1);
	if (!uses_udpu)
		draw_knet(draw, scenario);
	if (draw_one_in(draw, 3)) /* a slow network also saves CPU time: the token makes fewer rounds */
		scenario->network.latency_ns = 500000ull << draw_below(draw, 4);
}

static struct totem *reloaded_copy(struct draw *draw, const struct totem *before)
{
	struct totem *totem = draw_take(draw, 1, sizeof *totem);

	*totem = *before;
	totem_unset_option(totem, TOTEM_CONFIG_VERSION); /* so that the reload raises it */
	return totem;
}

const struct totem *draw_reloaded_totem(struct draw *draw, const struct totem *before)
{
	struct totem *totem = reloaded_copy(draw, before);
	const struct totem usual = TOTEM_DEFAULTS;

	if (draw_one_in(draw, 2))
		draw_timeouts(draw, totem);
	if (draw_one_in(draw, 6)) {
		totem->token_ms = usual.token_ms;
		totem->consensus_ms = totem->token_retransmit_ms = totem->hold_ms = 0;
	}
	if (draw_one_in(draw, 2)) {
		for (size_t i = 0; i < countof(tunables); i++)
			totem_unset_option(totem, tunables[i].option);
		totem_unset_option(totem, TOTEM_COMPRESSION_MODEL);
		totem_unset_option(totem, TOTEM_PING_INTERVAL);
		totem_unset_option(totem, TOTEM_PING_TIMEOUT);
	}
	if (draw_one_in(draw, 2))
		draw_tunables(draw, totem, 4);
	return totem;
}

const struct totem *draw_other_cipher(struct draw *draw, const struct totem *before)
{
	struct totem *totem = reloaded_copy(draw, before);

	draw_cipher(draw, totem);
	/* With the old hash, a packet would be decrypted with the wrong cipher, to bytes that depend on the host. */
	while (totem->options[TOTEM_CRYPTO_HASH] == before->options[TOTEM_CRYPTO_HASH])
		draw_hash(draw, totem);
	return totem;
}

const struct totem *draw_newer_version(struct draw *draw, const struct totem *before)
{
	struct totem *totem = reloaded_copy(draw, before);

	/* Above every earlier version: the first is 1, and each later one needs a step. */
	totem_set_option(totem, TOTEM_CONFIG_VERSION, draw->drawn.scenario.step_count + 2);
	return totem;
}

static bool has_all_ways_to_send(const struct scenario_workload *workload)
{
	const struct workload_mix mix = workload_mix_of(workload);

	return mix.huge_cue && mix.zero_copy && mix.scatter;
}

static bool suits_focus(const struct scenario_workload *workload, enum run_focus focus)
{
	if (focus == FOCUS_CALLS)
		return workload->calls >= MANY_CALLS;
	return focus != FOCUS_MESSAGES ||
	       (workload->messages && workload->max_size > WORKLOAD_ATOMIC_BYTES && has_all_ways_to_send(workload));
}

void draw_real_traits(struct draw *draw)
{
	struct scenario *scenario = &draw->drawn.scenario;

	scenario->has_seed = true;
	scenario->seed = draw->drawn.seed % 1000000;
	/* Without `choices` the seed also schedules the threads, and disturbs one packet in 500. */
	scenario->has_choices = !draw_one_in(draw, 4);
	if (!scenario->network.jitter_ns && !draw_one_in(draw, 4))
		scenario->network.jitter_ns = JITTER_NS;
	do
		scenario->workload = draw_workload(rng_next(&draw->random));
	while (!suits_focus(&scenario->workload, draw->focus));
	/* A frame of many fragments hardly ever survives, so the run would consist of retransmissions. */
	if (scenario->network.loss_ppm > HEAVY_LOSS_PPM && scenario->workload.is_on)
		scenario->workload.max_size = SMALL_MESSAGE_BYTES;
}

struct scenario_workload draw_workload(uint64_t random)
{
	static const uint32_t sizes[] = {SMALL_MESSAGE_BYTES, 20000, 200000, 2500000, 2500000},
			      intensities[] = {0, 1, 1, 2, 3, 3, 5, MANY_CALLS};
	struct scenario_workload workload = {.is_on = true, .has_seed = true};

	if (rng_below(&random, 4) == 0)
		return (struct scenario_workload){0};
	workload.seed = rng_below(&random, 1000000);
	workload.messages = intensities[rng_below(&random, 8)];
	workload.clients = intensities[rng_below(&random, 8)];
	workload.calls = intensities[rng_below(&random, 8)];
	workload.max_size = sizes[rng_below(&random, 5)];
	if (!workload.messages && !workload.clients && !workload.calls)
		workload.messages = 1;
	return workload;
}
