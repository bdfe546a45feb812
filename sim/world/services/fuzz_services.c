/*
 * Fuzzes corosync's services: bytes choose what programs on three nodes do to them while these crash, part and come back.
 *
 * Whatever they send, the world goes on, no program is told more answers than it asked for, and each thing that it is
 * told is as long as it says. From a snapshot in the midst of it the same inputs bring the same again.
 */
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/world/services/wire.h"
#include "sim/stage/stage.h"
#include "sim/world/participant.h"
#include "sim/base/xxhash.h"

#define CONNECTIONS 12u
#define REQUEST_MAX 400u
#define EVENTS_MAX 20000u

static const char story[] = "scenario: fuzz\n"
			    "cluster: {nodes: 3, quorum: {device: {votes: 1}}}\n"
			    "programs:\n"
			    "  a: {node: 1, run: [x]}\n"
			    "  b: {node: 2, run: [x]}\n"
			    "  c: {node: 3, run: [x]}\n"
			    "steps:\n"
			    "  - start: all\n"
			    "  - crash: 3\n"
			    "  - start: 3\n"
			    "  - partition: [[1, 2], [3]]\n"
			    "  - heal: all\n"
			    "  - pause: 2\n"
			    "  - resume: 2\n"
			    "  - stop: 1\n"
			    "  - start: 1\n"
			    "  - wait: 1s\n";

struct programs { /* a copy of it goes with a snapshot */
	const uint8_t *bytes;
	size_t size;
	struct world *world;
	bool is_open[CONNECTIONS], stops[3];
	uint32_t nodes[CONNECTIONS];
	uint32_t asked[CONNECTIONS];
	unsigned char request[REQUEST_MAX];
	uint64_t told; /* digest of all of it */
};

static uint8_t take8(struct programs *programs)
{
	if (!programs->size)
		return 0;
	programs->size--;
	return *programs->bytes++;
}

/* Mostly small, now and then extreme. */
static uint32_t take_number(struct programs *programs)
{
	uint8_t byte = take8(programs);

	if (byte < 192)
		return byte & 15;
	return byte < 224 ? UINT32_MAX - (byte & 15) : (uint32_t)take8(programs) << 8 | take8(programs);
}

/* ---- what they do ---- */

static void fill_request(struct programs *programs, struct incoming *input)
{
	uint32_t writes = take8(programs) % 6u;

	memset(programs->request, 0, sizeof programs->request);
	wire_set_u32(programs->request, 0, take8(programs) % 18u);
	for (uint32_t i = 0; i < writes; i++) {
		size_t at = 16 + 4 * (take8(programs) % ((REQUEST_MAX - 16) / 4));

		wire_set_u32(programs->request, at, take_number(programs));
	}
	input->size = take8(programs) % 4u ? REQUEST_MAX : take8(programs);
	wire_set_u32(programs->request, 8, (uint32_t)input->size);
	input->data = programs->request;
}

static bool stopped(struct programs *programs, struct incoming *input)
{
	for (uint32_t node = 0; node < 3; node++) {
		if (!programs->stops[node])
			continue;
		programs->stops[node] = false;
		*input = (struct incoming){.kind = IN_STOPPED, .node = node};
		return true;
	}
	return false;
}

static void connect(struct programs *programs, struct incoming *input)
{
	static const enum corosync_service services[] = {SERVICE_CPG, SERVICE_CPG,        SERVICE_QUORUM,
							 SERVICE_CFG, SERVICE_VOTEQUORUM, SERVICE_CMAP};
	uint8_t what = take8(programs);

	input->kind = IN_CONNECT;
	input->node = what % 3u;
	input->service = services[what / 3u % 6u];
	programs->is_open[input->connection] = true;
	programs->nodes[input->connection] = input->node;
	programs->asked[input->connection] = 0;
}

static bool next(void *ctx, uint64_t question, uint64_t until_ns, struct incoming *input)
{
	struct programs *programs = ctx;
	uint8_t what;

	(void)question;
	(void)until_ns;
	if (!stopped(programs, input)) {
		what = take8(programs);
		if (what % 4 == 0)
			return false;
		*input = (struct incoming){.connection = what / 4u % CONNECTIONS};
		if (!programs->is_open[input->connection]) {
			connect(programs, input);
		} else if (what >= 250) {
			input->kind = IN_CLOSE;
			programs->is_open[input->connection] = false;
		} else {
			input->kind = IN_REQUEST;
			fill_request(programs, input);
			programs->asked[input->connection]++;
		}
	}
	input->time_ns = world_now_ns(programs->world);
	return true;
}

/* ---- what they are told ---- */

static void hear_of_node(struct programs *programs, const struct outgoing *output)
{
	if (output->node_event != NODE_DIES && output->node_event != NODE_LOSES_POWER)
		return;
	for (uint32_t i = 0; i < CONNECTIONS; i++)
		if (programs->nodes[i] == output->node)
			programs->is_open[i] = false;
}

static void put(void *ctx, const struct outgoing *output)
{
	struct programs *programs = ctx;
	uint32_t head[] = {output->kind, output->node, output->connection, output->number};

	programs->told = XXH3_64bits_withSeed(head, sizeof head, programs->told);
	if (output->kind == OUT_STOP)
		programs->stops[output->node] = true;
	else if (output->kind == OUT_NODE)
		hear_of_node(programs, output);
	else if (output->kind == OUT_ACCEPT && output->error)
		programs->is_open[output->connection] = false;
	if (output->kind != OUT_REPLY && output->kind != OUT_EVENT)
		return;
	ALWAYS(programs->is_open[output->connection]);
	ALWAYS(output->size >= WIRE_ANSWER_SIZE && wire_u32(output->data, 8) == output->size);
	ALWAYS(output->kind == OUT_EVENT || programs->asked[output->connection]-- > 0);
	programs->told = XXH3_64bits_withSeed(output->data, output->size, programs->told);
}

/* ---- the run ---- */

static void run(struct stage *stage)
{
	for (uint32_t i = 0; i < EVENTS_MAX && stage_advance(stage); i++)
		;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static struct scenario_set set;
	char message[512] = "";
	struct stage stage = {0};
	struct stage_copy copy = {0};
	struct programs programs = {.bytes = data, .size = size}, kept;
	uint64_t told;

	if (!set.count)
		ALWAYS_GETS(scenario_parse(story, strlen(story), "fuzz.yaml", &set, message, sizeof message) == 0);
	stage_open(&stage, &(struct stage_plan){.scenario = &set.scenarios[0], .choice = choice_plain});
	programs.world = stage.world;
	world_open(stage.world, (struct outside){.ctx = &programs, .next = next, .send = put});
	while (programs.size > size / 2 && stage_advance(&stage))
		;
	stage_save(&stage, &copy);
	kept = programs;
	run(&stage);
	told = programs.told;
	stage_restore(&stage, &copy);
	programs = kept;
	run(&stage);
	ALWAYS(programs.told == told);
	stage_copy_free(&copy);
	stage_close(&stage);
	return 0;
}
