/* Whatever is pasted, diagnose gives one error message or a report. */
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/admin/diagnose/diagnosis_report.h"
#include "sim/admin/logs/log.h"
#include "sim/admin/logs/pasted_conf.h"

#define LINES_KEPT 2000u

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

struct pasted_input {
	const uint8_t *data;
	size_t size;
	struct log_record record;
	struct pasted_conf pasted;
	struct scenario_set conf;
	struct diagnosis diagnosis;
	FILE *to;
};

static const struct scenario *parse_conf(struct pasted_input *input)
{
	char message[256];

	return pasted_conf_is_whole(&input->pasted) && scenario_parse_conf(input->pasted.text, "fuzz.log",
									   &input->conf, message, sizeof message) == 0
		       ? input->conf.scenarios
		       : NULL;
}

static void diagnose(void *context)
{
	struct pasted_input *input = context;
	const struct incident_notes remarks = {0};
	char *text = take(&input->record.reading, input->size + 1, 1);
	struct doc_node *doc;

	if (input->size)
		memcpy(text, input->data, input->size);
	log_parse(&input->record, "fuzz.log", 0, text, input->size);
	diagnosis_make(&input->diagnosis, &input->record, parse_conf(input));
	for (const struct incident *incident = input->diagnosis.first; incident; incident = incident->next)
		ALWAYS(incident_text(incident).summary && incident->evidence_count);
	diagnosis_write_json(&input->diagnosis, &remarks, input->to);
	doc = diagnosis_document(&input->diagnosis, &remarks, true);
	doc_write_text(doc, false, input->to);
	diagnosis_write_html(doc, input->to);
	doc_free(doc);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	char message[2048] = "";
	struct text_stream stream;
	struct pasted_input input = {.data = data,
				     .size = size,
				     .record = {.reading = {.path = "the logs",
							    .variant = "",
							    .message = message,
							    .message_size = sizeof message},
						.is_lenient = true,
						.lines_per_file = LINES_KEPT,
						.pasted_conf = &input.pasted},
				     .to = text_open(&stream)};
	const bool is_reported = attempt(&input.record.reading, diagnose, &input);
	char *output = text_close(&stream);

	ALWAYS(is_reported != (message[0] != 0));
	ALWAYS(!strstr(output, "(null)") || memmem(data, size, "(null)", 6));
	free(output);
	scenario_free(&input.conf);
	arena_free(input.record.reading.arena.blocks);
	return 0;
}
