/* Fuzzing votesim record: whatever the bytes of a log, one message, or a scenario that holds. */
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/admin/logs/log.h"
#include "sim/admin/logs/proof.h"
#include "sim/stage/run.h"

/* Rings may form again and again for days: a few thousand times show as much, and sanitizers take a hundred times as long. */
#define EVENTS_MOST 100000u

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

struct input {
	struct log_record record;
	const uint8_t *data;
	size_t size;
	struct skeleton skeleton;
	FILE *to;
};

static void work(void *context)
{
	struct input *input = context;
	struct members members;
	struct lives_story story;
	char *text = take(&input->record.reading, input->size + 1, 1);

	if (input->size)
		memcpy(text, input->data, input->size);
	log_parse(&input->record, "fuzz.log", 0, text, input->size);
	members_make(&members, &input->record, NULL, 0);
	members_live(&members);
	story_tell(&story, &members);
	proof_write(&input->skeleton, &story, &members, input->to);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static const struct run_options options;
	struct input input = {.data = data, .size = size, .skeleton = {.name = "fuzz", .events_most = EVENTS_MOST}};
	struct run_result result;
	struct scenario_set set;
	char message[2048] = "", *text = NULL;
	size_t text_size = 0;
	bool made;

	input.record.reading.path = "the logs";
	input.record.reading.variant = "";
	input.record.reading.message = message;
	input.record.reading.message_size = sizeof message;
	input.to = open_memstream(&text, &text_size);
	ALWAYS_GETS(input.to != NULL);
	made = attempt(&input.record.reading, work, &input);
	ALWAYS_GETS(fclose(input.to) == 0);
	ALWAYS(made != (message[0] != 0));
	if (made) {
		ALWAYS_GETS(scenario_parse(text, text_size, "made.yaml", &set, message, sizeof message) == 0);
		if (!input.skeleton.unplayed) {
			run_scenario(set.scenarios, &options, &result);
			ALWAYS(result.failures == 0);
			run_result_free(&result);
		}
		scenario_free(&set);
	}
	free(text);
	arena_free(input.record.reading.arena.blocks);
	return 0;
}
