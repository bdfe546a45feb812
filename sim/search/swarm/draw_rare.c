/*
 * The parts of votequorum that faults alone do not reach: libquorum, refused reloads, a full queue, devices that clients
 * play on every node, extra information, unusual files, and calls while a node joins.
 *
 * They have random numbers of their own, so a run keeps its faults when one of them is added here.
 */
#include <stdcountof.h>
#include <stdio.h>
#include <string.h>

#include "sim/search/swarm/draw_parts.h"

enum rare_trait {
	RARE_LIBQUORUM,
	RARE_REFUSED_RELOAD,
	RARE_FULL_QUEUE,
	RARE_DEVICES,
	RARE_FILE,
	RARE_MASTER_WINS,
	RARE_COUNT
};

#define PICK(draw, list) (list)[draw_below(draw, countof(list))]

static bool has_trait(const struct draw *draw, enum rare_trait trait)
{
	return draw->rare_traits >> trait & 1;
}

/* These traits come from the run's seed, so that the runs without them are those that stored findings name. */
static bool has_join_calls(const struct draw *draw)
{
	return !draw->options->real && !draw->options->no_administrator && (draw->drawn.seed >> 2) % 8 == 0;
}

/* A master's vote matters only to a minority of two or more. */
static bool is_about_masters(const struct draw *draw)
{
	return draw->drawn.scenario.node_count > 2 && (draw->drawn.seed >> 7) % 6 == 0;
}

static bool is_about_device_votes(const struct draw *draw)
{
	return draw->drawn.scenario.node_count > 2 && (draw->drawn.seed >> 7) % 12 == 1;
}

static bool has_device_splits(const struct draw *draw)
{
	return has_trait(draw, RARE_DEVICES) &&
	       ((draw->drawn.seed >> 5) % 4 != 0 || is_about_masters(draw) || is_about_device_votes(draw));
}

static void with_own_numbers(struct draw *draw, void (*part)(struct draw *draw))
{
	const uint64_t random = draw->random;

	draw->random = draw->rare_random;
	part(draw);
	draw->rare_random = draw->random;
	draw->random = random;
}

/* ---- the cluster ---- */

static struct vq_config *copy_config(struct draw *draw, const struct vq_config *config)
{
	return memcpy(draw_take(draw, 1, sizeof *config), config, sizeof *config);
}

static void set_key(struct vq_config *config, uint32_t key, uint32_t *field, uint32_t value)
{
	config->given |= key;
	*field = value;
}

static void give_to_all(struct draw *draw, const struct vq_config *config)
{
	for (uint32_t i = 0; i < draw->drawn.scenario.node_count; i++)
		draw->nodes[i].config = config;
}

static void draw_device_files(struct draw *draw)
{
	const struct vq_config *before = draw->nodes[0].config;
	struct vq_config *config = copy_config(draw, &(struct vq_config){.given = VQ_KEY_DEVICE_MODEL,
									 .device_model = "net",
									 .node_count = before->node_count,
									 .nodes = before->nodes});

	if (draw_one_in(draw, 4))
		set_key(config, VQ_KEY_WAIT_FOR_ALL, &config->wait_for_all, 1);
	/* With its default votes a device that wins outvotes a majority of the nodes; with one, only master_wins helps it. */
	if (!has_trait(draw, RARE_MASTER_WINS))
		set_key(config, VQ_KEY_DEVICE_VOTES, &config->device_votes, 1 + draw_below(draw, config->node_count));
	else if (is_about_masters(draw) && !draw_one_in(draw, 4))
		set_key(config, VQ_KEY_DEVICE_VOTES, &config->device_votes, 1);
	if (draw_one_in(draw, 2))
		set_key(config, VQ_KEY_DEVICE_TIMEOUT, &config->device_timeout_ms, 500u << draw_below(draw, 10));
	if (!draw_one_in(draw, 4))
		set_key(config, VQ_KEY_DEVICE_SYNC_TIMEOUT, &config->device_sync_timeout_ms,
			500 + 500 * draw_below(draw, 8));
	give_to_all(draw, config);
	if (!draw_one_in(draw, 3))
		return;
	config = copy_config(draw, config);
	set_key(config, VQ_KEY_DEVICE_VOTES, &config->device_votes, draw_below(draw, config->node_count + 2));
	draw->nodes[draw_below(draw, config->node_count)].config = config;
}

/* What a node may refuse, ignore, or warn of. */
static void add_oddity(struct draw *draw, struct vq_config *config)
{
	static const char *const tie_breakers[] = {"x", "1 x", "7 2 1", "3", "0", "highest", "lowest"};

	switch (draw_below(draw, 7)) {
	case 0:
		set_key(config, VQ_KEY_AUTO_TIE_BREAKER, &config->auto_tie_breaker, !draw_one_in(draw, 8));
		config->given |= VQ_KEY_AUTO_TIE_BREAKER_NODE;
		config->auto_tie_breaker_node = PICK(draw, tie_breakers);
		break;
	case 1:
	case 2:
		config->given |= VQ_KEY_DEVICE_MODEL;
		config->device_model = "net";
		if (draw_one_in(draw, 2))
			set_key(config, VQ_KEY_DEVICE_VOTES, &config->device_votes, draw_below(draw, 4));
		break;
	case 3:
		set_key(config, VQ_KEY_EXPECTED_VOTES, &config->expected_votes,
			1 + draw_below(draw, 2 * draw->drawn.scenario.node_count));
		break;
	case 4:
		set_key(config, VQ_KEY_TWO_NODE, &config->two_node, 1);
		break;
	case 5:
		set_key(config, VQ_KEY_ALLOW_DOWNSCALE, &config->allow_downscale, 1);
		break;
	default:
		set_key(config, VQ_KEY_VOTES, &config->votes, 1 + draw_below(draw, 2));
	}
}

static void draw_unusual_file(struct draw *draw)
{
	struct scenario *scenario = &draw->drawn.scenario;
	struct vq_config *config = copy_config(draw, draw->nodes[0].config);

	if (draw_one_in(draw, 4)) {
		config->node_count = scenario->nodelist_count = 0;
		config->nodes = NULL;
		set_key(config, VQ_KEY_EXPECTED_VOTES, &config->expected_votes,
			scenario->node_count + draw_below(draw, 2));
	}
	add_oddity(draw, config);
	give_to_all(draw, config);
	if (!config->expected_votes_tracking && !config->allow_downscale)
		return;
	draw->nodes[0].stored_expected_votes = scenario->node_count + draw_below(draw, 3);
	for (uint32_t i = 1; i < scenario->node_count; i++)
		draw->nodes[i].stored_expected_votes = draw->nodes[0].stored_expected_votes;
}

static void draw_cluster_traits(struct draw *draw)
{
	static const uint32_t one_in[RARE_COUNT] = {[RARE_LIBQUORUM] = 5,   [RARE_REFUSED_RELOAD] = 12,
						    [RARE_FULL_QUEUE] = 10, [RARE_DEVICES] = 8,
						    [RARE_FILE] = 10,       [RARE_MASTER_WINS] = 2};
	struct scenario *scenario = &draw->drawn.scenario;

	for (uint32_t trait = 0; trait < RARE_COUNT; trait++)
		draw->rare_traits |= (uint32_t)draw_one_in(draw, one_in[trait]) << trait;
	if (is_about_masters(draw))
		draw->rare_traits |= 1u << RARE_DEVICES | 1u << RARE_MASTER_WINS;
	if (is_about_device_votes(draw))
		draw->rare_traits = (draw->rare_traits | 1u << RARE_DEVICES) & ~(1u << RARE_MASTER_WINS);
	if (draw->options->no_administrator)
		draw->rare_traits &= ~(1u << RARE_REFUSED_RELOAD);
	if (draw->options->base || scenario->device)
		draw->rare_traits &= ~(1u << RARE_DEVICES | 1u << RARE_FILE);
	if (!has_trait(draw, RARE_DEVICES))
		draw->rare_traits &= ~(1u << RARE_MASTER_WINS);
	if (has_trait(draw, RARE_DEVICES))
		draw_device_files(draw);
	else if (has_trait(draw, RARE_FILE))
		draw_unusual_file(draw);
	if (has_trait(draw, RARE_DEVICES) && draw_one_in(draw, 2) && draw->options->has_extra_info)
		scenario->version = VQ_VERSION_NEXT;
}

void draw_rare_cluster(struct draw *draw)
{
	draw->rare_traits = 0;
	draw->rare_random = rng_stream(draw->drawn.seed, 0);
	if (!draw->options->real)
		with_own_numbers(draw, draw_cluster_traits);
}

/* ---- clients ---- */

static uint32_t add_client(struct draw *draw, const char *name, uint32_t node)
{
	struct scenario *scenario = &draw->drawn.scenario;

	draw->clients[scenario->client_count] =
		(struct scenario_client){.name = name, .node = node, .callbacks = scenario_callbacks(scenario)};
	return scenario->client_count++;
}

/* Names of any length, because compilers copy short and long ones differently. */
static const char *draw_name(struct draw *draw, char letter)
{
	const uint32_t length = draw_one_in(draw, 8) ? VQ_NAME_MAX - 1 : 1 + draw_below(draw, 16);

	return memset(draw_take(draw, 1, length + 1), letter, length);
}

/* Mostly with the name that it has registered. */
static struct step *call_device(struct draw *draw, uint32_t client, enum verb verb)
{
	struct step *step = draw_call_of(draw, client, verb);
	char *const names[] = {step->request.name, step->request.new_name};

	for (size_t i = 0; i < 2; i++)
		if (*names[i])
			(void)strncpy(names[i], draw->device_names[strcmp(names[i], "device") != 0], VQ_NAME_MAX - 1);
	return step;
}

void draw_extra_info(struct draw *draw, uint32_t client, enum verb verb)
{
	static const char largest[VQ_EXTRA_INFO_MAX] = "large", *const texts[] = {"", "a", "exactly 16 bytes",
										  "something longer than that"};
	struct step *step = draw_call_of(draw, client, verb);
	const char *text = PICK(draw, texts);

	if (verb == VERB_GET_EXTRA_INFO)
		step->request.nodeid = draw_below(draw, draw->drawn.scenario.node_count + 2);
	else if (draw_one_in(draw, 8))
		step->extra = (struct vq_extra_info){.size = sizeof largest, .bytes = largest};
	else
		step->extra = (struct vq_extra_info){.size = (uint32_t)strlen(text), .bytes = text};
}

static void add_devices(struct draw *draw)
{
	draw->device_names[0] = draw_name(draw, 'd');
	draw->device_names[1] = draw_name(draw, 'e');
	for (uint32_t node = 0; node < draw->drawn.scenario.node_count; node++) {
		char *name = draw_take(draw, 1, sizeof "device4294967295");
		uint32_t client;

		(void)sprintf(name, "device%u", node + 1);
		client = add_client(draw, name, node);
		call_device(draw, client, VERB_QDEVICE_REGISTER);
		if (has_trait(draw, RARE_MASTER_WINS))
			call_device(draw, client, VERB_QDEVICE_MASTER_WINS)->request.allow = !draw_one_in(draw, 6);
		if (draw->drawn.scenario.version == VQ_VERSION_NEXT && draw_one_in(draw, 2))
			draw_extra_info(draw, client, VERB_SET_EXTRA_INFO);
		if (!draw_one_in(draw, 4))
			call_device(draw, client, VERB_QDEVICE_POLL);
	}
}

static void call_libquorum(struct draw *draw, uint32_t client, enum verb verb)
{
	draw_call_of(draw, client, verb)->request.context = 0; /* it has none */
}

static void add_libquorum_client(struct draw *draw, const char *name)
{
	const uint32_t number = add_client(draw, name, draw_below(draw, draw->drawn.scenario.node_count));
	struct scenario_client *client = &draw->clients[number];

	client->library = LIBRARY_QUORUM;
	client->model = draw_below(draw, 2);
	client->manual = draw_one_in(draw, 8);
	call_libquorum(draw, number, VERB_TRACKSTART);
}

static void draw_client_traits(struct draw *draw)
{
	static const char *const joiners[JOIN_CLIENTS] = {"j", "k", "l", "m"};

	for (uint32_t i = 0; i < JOIN_CLIENTS && has_join_calls(draw); i++)
		add_client(draw, joiners[i], 0);
	draw->first_device = draw->drawn.scenario.client_count;
	if (has_trait(draw, RARE_DEVICES))
		add_devices(draw);
	draw->first_libquorum = draw->drawn.scenario.client_count;
	if (!has_trait(draw, RARE_LIBQUORUM))
		return;
	add_libquorum_client(draw, "q");
	if (draw_one_in(draw, 2))
		add_libquorum_client(draw, "r");
}

void draw_rare_clients(struct draw *draw)
{
	with_own_numbers(draw, draw_client_traits);
}

/* ---- events ---- */

static void draw_libquorum_call(struct draw *draw)
{
	static const enum verb verbs[] = {VERB_TRACKSTART, VERB_TRACKSTART, VERB_TRACKSTOP,
					  VERB_GETQUORATE, VERB_GETQUORATE, VERB_DISPATCH,
					  VERB_FINALIZE,   VERB_INITIALIZE, VERB_KILL};
	const uint32_t first = draw->first_libquorum;
	const uint32_t client = first + draw_below(draw, draw->drawn.scenario.client_count - first);

	call_libquorum(draw, client, PICK(draw, verbs));
}

/* What it leaves behind shows when votequorum reads its keys again. */
static void draw_refused_reload(struct draw *draw)
{
	const struct scenario *scenario = &draw->drawn.scenario;
	struct step *step = draw_step(draw, VERB_RELOAD);

	draw_new_files(draw, step, draw_reloaded(draw, scenario->nodes[0].config));
	step->refused = draw_one_in(draw, 2) ? RELOAD_REFUSED_PARSE : RELOAD_REFUSED_TOTEM;
	draw->reloaded = true;
	if (draw_one_in(draw, 3))
		draw_one_node(draw, draw_step(draw, VERB_CANCEL_WAIT_FOR_ALL),
			      draw_below(draw, scenario->node_count));
}

static uint32_t any_device(struct draw *draw)
{
	return draw->first_device + draw_below(draw, draw->first_libquorum - draw->first_device);
}

/* A call that sends a message, while totem takes none. */
static void draw_full_queue(struct draw *draw)
{
	static const enum verb of_devices[] = {VERB_QDEVICE_REGISTER, VERB_QDEVICE_UNREGISTER, VERB_QDEVICE_UPDATE,
					       VERB_QDEVICE_POLL};
	const bool is_device = has_trait(draw, RARE_DEVICES);
	struct step *fault, *call;

	if (!is_device && (!draw->callers || draw->options->no_administrator))
		return;
	fault = draw_step(draw, VERB_FAULT);
	if (is_device) {
		const uint32_t client = any_device(draw);

		call = call_device(draw, client, PICK(draw, of_devices));
	} else if (!(call = draw_votes_call(draw))) {
		call = draw_call_of(draw, 0, VERB_SETEXPECTED);
	}
	fault->client = call->client;
	fault->fault_call = call->verb;
	fault->fault_error = VQ_ERR_NO_RESOURCES;
}

static void draw_device_call(struct draw *draw)
{
	static const enum verb verbs[] = {VERB_QDEVICE_POLL,       VERB_QDEVICE_POLL,   VERB_QDEVICE_REGISTER,
					  VERB_QDEVICE_UNREGISTER, VERB_QDEVICE_UPDATE, VERB_GETINFO,
					  VERB_TRACKSTART};
	const uint32_t client = any_device(draw);

	if (draw_one_in(draw, 4))
		for (uint32_t each = draw->first_device; each < draw->first_libquorum; each++)
			call_device(draw, each, VERB_QDEVICE_POLL);
	else if (draw->drawn.scenario.version == VQ_VERSION_NEXT && draw_one_in(draw, 2))
		draw_extra_info(draw, client, draw_one_in(draw, 2) ? VERB_SET_EXTRA_INFO : VERB_GET_EXTRA_INFO);
	else
		call_device(draw, client, PICK(draw, verbs));
}

static void draw_master_wins(struct draw *draw)
{
	const uint32_t client = any_device(draw);

	call_device(draw, client, draw_one_in(draw, 2) ? VERB_QDEVICE_MASTER_WINS : VERB_QDEVICE_POLL);
}

static void draw_event_of_trait(struct draw *draw)
{
	static void (*const events[RARE_COUNT])(struct draw *) = {[RARE_LIBQUORUM] = draw_libquorum_call,
								  [RARE_REFUSED_RELOAD] = draw_refused_reload,
								  [RARE_FULL_QUEUE] = draw_full_queue,
								  [RARE_DEVICES] = draw_device_call,
								  [RARE_MASTER_WINS] = draw_master_wins};
	uint32_t trait = draw_below(draw, RARE_COUNT);

	while (!has_trait(draw, trait))
		trait = (trait + 1) % RARE_COUNT;
	if (events[trait] && (trait == RARE_DEVICES || draw_one_in(draw, 2)))
		events[trait](draw);
}

static struct step *call_after(struct draw *draw, uint32_t client, uint32_t node, enum verb verb, uint64_t after_ns)
{
	struct step *step = draw_call_of(draw, client, verb);

	draw->clients[client].node = node;
	step->settle = false;
	step->has_after = true;
	step->after_ns = after_ns;
	return step;
}

/*
 * A starting node forms a ring alone, and meets the others one merge timeout later. A call at the start of their sync
 * overtakes the caller's nodeinfo, so the starting node gets a message from a node that it does not know. The sync then
 * overwrites most effects, which only a tracker has seen.
 */
static void draw_join_call(struct draw *draw)
{
	const struct scenario *scenario = &draw->drawn.scenario;
	const uint32_t count = scenario->node_count, node = draw_below(draw, count);
	const uint64_t tracks_ns = (scenario->totem.join_ms + scenario->totem.merge_ms / 2) * SCENARIO_MS;
	const uint64_t with_knet_ns = draw_meeting_ns(draw, true);
	const uint64_t meets_ns =
		with_knet_ns ? with_knet_ns : (scenario->totem.join_ms + scenario->totem.merge_ms) * SCENARIO_MS;
	const uint64_t late_ns =
		scenario->network.latency_ns * (1 + draw_below(draw, draw_one_in(draw, 4) ? 64 : 8)) / 8;
	uint32_t client = draw->first_device - JOIN_CLIENTS;
	struct step *call;

	while (client < draw->first_device && draw->used_client[client])
		client++;
	if (client == draw->first_device || draw->paused[node] || draw_one_in(draw, 4))
		return;
	if (draw->up[node])
		draw_one_node(draw, draw_step(draw, draw_one_in(draw, 2) ? VERB_STOP : VERB_CRASH), node);
	draw_one_node(draw, draw_step(draw, VERB_START), node);
	draw->up[node] = true;
	call_after(draw, client, node, VERB_TRACKSTART, tracks_ns);
	call = call_after(draw, client + 1, draw_below(draw, count),
			  draw_one_in(draw, 2) ? VERB_SETVOTES : VERB_SETEXPECTED, meets_ns - tracks_ns + late_ns);
	call->request.nodeid = call->verb == VERB_SETVOTES ? scenario->nodes[node].nodeid : 0;
	call->request.votes = call->verb == VERB_SETVOTES ? draw_below(draw, 4) : count + draw_below(draw, 2);
}

/* Only in a split does it matter which nodes let a master win. */
static void draw_master_split(struct draw *draw)
{
	draw_partition(draw, false);
	for (uint32_t each = draw->first_device; each < draw->first_libquorum; each++) {
		call_device(draw, each, VERB_QDEVICE_MASTER_WINS);
		call_device(draw, each, VERB_QDEVICE_POLL);
	}
}

/* Members share their device's votes, so these differ only if one side of a split reloads: mostly the side that lost. */
static void draw_votes_split(struct draw *draw)
{
	struct vq_config *config = copy_config(draw, draw->nodes[0].config);
	const struct step *split = &draw->steps[draw->drawn.scenario.step_count];
	struct index_list side;
	struct step *reload;

	draw_partition(draw, false);
	side = split->groups[split->group_count > 1 && split->groups[1].count < split->groups[0].count];
	for (uint32_t each = draw->first_device; each < draw->first_libquorum; each++)
		call_device(draw, each, VERB_QDEVICE_POLL)->request.cast_vote =
			index_list_has(&side, draw->clients[each].node) == draw_one_in(draw, 6);
	set_key(config, VQ_KEY_DEVICE_VOTES, &config->device_votes, 1 + draw_below(draw, config->node_count + 1));
	reload = draw_step(draw, VERB_RELOAD);
	draw_new_files(draw, reload, config);
	reload->nodes = side;
	draw->reloaded = true;
	draw_recovery(draw);
}

void draw_rare_event(struct draw *draw)
{
	if (has_join_calls(draw))
		with_own_numbers(draw, draw_join_call);
	if (has_device_splits(draw) && has_trait(draw, RARE_MASTER_WINS))
		with_own_numbers(draw, draw_master_split);
	else if (has_device_splits(draw) && !draw->options->no_administrator)
		with_own_numbers(draw, draw_votes_split);
	if (draw->rare_traits)
		with_own_numbers(draw, draw_event_of_trait);
}
