/*
 * Fuzzes corosync's services. The input chooses what clients on three nodes send, while the nodes crash, partition
 * and recover.
 *
 * Whatever they send, the world must keep running, no client may get more responses than it sent requests, and every
 * output must have the size in its header. Restoring a snapshot from mid-run must reproduce the same outputs.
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

static const char scenario_text[] = "scenario: fuzz\n"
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

struct programs { /* copied along with a snapshot */
	const uint8_t *bytes;
	size_t size;
	struct world *world;
	bool is_open[CONNECTIONS], is_stopping[3];
	uint32_t nodes[CONNECTIONS];
	uint32_t pending[CONNECTIONS];
	unsigned char request[REQUEST_MAX];
	uint64_t digest; /* of all outputs */
};

static uint8_t next_byte(struct programs *programs)
{
	if (!programs->size)
		return 0;
	programs->size--;
	return *programs->bytes++;
}

/* Mostly small, now and then extreme. */
static uint32_t next_number(struct programs *programs)
{
	uint8_t byte = next_byte(programs);

	if (byte < 192)
		return byte & 15;
	return byte < 224 ? UINT32_MAX - (byte & 15) : (uint32_t)next_byte(programs) << 8 | next_byte(programs);
}

/* ---- inputs ---- */

static void fill_request(struct programs *programs, struct incoming *input)
{
	uint32_t writes = next_byte(programs) % 6u;

	memset(programs->request, 0, sizeof programs->request);
	wire_set_u32(programs->request, 0, next_byte(programs) % 18u);
	for (uint32_t i = 0; i < writes; i++) {
		size_t at = 16 + 4 * (next_byte(programs) % ((REQUEST_MAX - 16) / 4));

		wire_set_u32(programs->request, at, next_number(programs));
	}
	input->size = next_byte(programs) % 4u ? REQUEST_MAX : next_byte(programs);
	wire_set_u32(programs->request, 8, (uint32_t)input->size);
	input->data = programs->request;
}

static bool stopped(struct programs *programs, struct incoming *input)
{
	for (uint32_t node = 0; node < 3; node++) {
		if (!programs->is_stopping[node])
			continue;
		programs->is_stopping[node] = false;
		*input = (struct incoming){.kind = IN_STOPPED, .node = node};
		return true;
	}
	return false;
}

static void connect(struct programs *programs, struct incoming *input)
{
	static const enum corosync_service services[] = {SERVICE_CPG, SERVICE_CPG,        SERVICE_QUORUM,
							 SERVICE_CFG, SERVICE_VOTEQUORUM, SERVICE_CMAP};
	uint8_t choice = next_byte(programs);

	input->kind = IN_CONNECT;
	input->node = choice % 3u;
	input->service = services[choice / 3u % 6u];
	programs->is_open[input->connection] = true;
	programs->nodes[input->connection] = input->node;
	programs->pending[input->connection] = 0;
}

static bool next(void *ctx, uint64_t, uint64_t, struct incoming *input)
{
	struct programs *programs = ctx;
	uint8_t choice;

	if (!stopped(programs, input)) {
		choice = next_byte(programs);
		if (choice % 4 == 0)
			return false;
		*input = (struct incoming){.connection = choice / 4u % CONNECTIONS};
		if (!programs->is_open[input->connection]) {
			connect(programs, input);
		} else if (choice >= 250) {
			input->kind = IN_CLOSE;
			programs->is_open[input->connection] = false;
		} else {
			input->kind = IN_REQUEST;
			fill_request(programs, input);
			programs->pending[input->connection]++;
		}
	}
	input->time_ns = world_now_ns(programs->world);
	return true;
}

/* ---- outputs ---- */

static void on_node_event(struct programs *programs, const struct outgoing *output)
{
	if (output->node_event != NODE_DIES && output->node_event != NODE_LOSES_POWER)
		return;
	for (uint32_t i = 0; i < CONNECTIONS; i++)
		if (programs->nodes[i] == output->node)
			programs->is_open[i] = false;
}

static void check_output(void *ctx, const struct outgoing *output)
{
	struct programs *programs = ctx;
	uint32_t fields[] = {output->kind, output->node, output->connection, output->number};

	programs->digest = XXH3_64bits_withSeed(fields, sizeof fields, programs->digest);
	if (output->kind == OUT_STOP)
		programs->is_stopping[output->node] = true;
	else if (output->kind == OUT_NODE)
		on_node_event(programs, output);
	else if (output->kind == OUT_ACCEPT && output->error)
		programs->is_open[output->connection] = false;
	if (output->kind != OUT_REPLY && output->kind != OUT_EVENT)
		return;
	ALWAYS(programs->is_open[output->connection]);
	ALWAYS(output->size >= WIRE_RESPONSE_SIZE && wire_u32(output->data, 8) == output->size);
	ALWAYS(output->kind == OUT_EVENT || programs->pending[output->connection]-- > 0);
	programs->digest = XXH3_64bits_withSeed(output->data, output->size, programs->digest);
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
	struct programs programs = {.bytes = data, .size = size}, saved;
	uint64_t digest;

	if (!set.count)
		ALWAYS_GETS(scenario_parse(scenario_text, strlen(scenario_text), "fuzz.yaml", &set, message,
					   sizeof message) == 0);
	stage_open(&stage, &(struct stage_plan){.scenario = &set.scenarios[0], .choice = choice_plain});
	programs.world = stage.world;
	world_open(stage.world, (struct outside){.ctx = &programs, .next = next, .send = check_output});
	while (programs.size > size / 2 && stage_advance(&stage))
		;
	stage_save(&stage, &copy);
	saved = programs;
	run(&stage);
	digest = programs.digest;
	stage_restore(&stage, &copy);
	programs = saved;
	run(&stage);
	ALWAYS(programs.digest == digest);
	stage_copy_free(&copy);
	stage_close(&stage);
	return 0;
}
