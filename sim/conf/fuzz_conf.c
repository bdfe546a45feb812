/* Fuzzing the reader of corosync.conf: whatever the bytes, nodes that can be told apart, or one message. */
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/scenario/read/keys/read_quorum.h"

struct input {
	struct reading reading;
	const char *text;
	size_t size;
	struct conf conf;
};

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void ask(void *context)
{
	struct input *input = context;
	const struct conf asked = input->conf;

	conf_ask_text(&input->reading, input->text, input->size, &input->conf);
	if (conf_accept(&input->reading, &input->conf, &asked))
		ALWAYS(conf_is_usable(&input->conf));
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	char message[256] = "";
	struct input input = {0};

	input.reading.path = "fuzz.conf";
	input.reading.variant = "";
	input.reading.message = message;
	input.reading.message_size = sizeof(message);
	input.conf.capacity = VQ_PROCESSORS_MAX;
	input.conf.totem = TOTEM_DEFAULTS;
	/* A file of corosync 2 is read as such only if no version is named. */
	input.conf.versions = size % 2 ? 0 : (1u << COROSYNC_COUNT) - 1;
	input.conf.allows_paste = true;
	input.conf.path = input.reading.path;
	input.text = (const char *)data;
	input.size = size;
	if (attempt(&input.reading, ask, &input)) {
		ALWAYS(message[0] == '\0');
		ALWAYS(input.conf.node_count <= VQ_PROCESSORS_MAX);
		ALWAYS(input.conf.refusal_count <= COROSYNC_COUNT);
		for (uint32_t i = 0; i < input.conf.refusal_count; i++)
			ALWAYS(input.conf.refusals[i].words != NULL && input.conf.refusals[i].versions != 0);
		for (uint32_t i = 0; i < input.conf.node_count; i++) {
			ALWAYS(input.conf.nodes[i].nodeid != 0);
			for (uint32_t k = 0; k < i; k++)
				ALWAYS(input.conf.nodes[i].nodeid != input.conf.nodes[k].nodeid);
		}
	} else {
		ALWAYS(strncmp(message, "fuzz.conf:", 10) == 0);
	}
	arena_free(input.reading.arena.blocks);
	return 0;
}
