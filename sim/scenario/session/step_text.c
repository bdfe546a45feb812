#include "sim/scenario/session/step_text.h"

#include "sim/base/text.h"
#include "sim/base/yaml_text.h"
#include "sim/scenario/tree_text.h"

struct yaml_input {
	struct reading *reading;
	const char *text;
	struct tree_stream *stream;
	struct tree *tree;
};

static void read_only_document(void *context)
{
	struct yaml_input *document = context;
	const struct tree *second;

	document->stream = tree_open(document->reading, document->text, strlen(document->text));
	document->tree = tree_next(document->stream);
	if (!document->tree)
		mistake(document->reading, (struct position){1, 1}, "the text is empty");
	if ((second = tree_next(document->stream)))
		mistake(document->reading, second->at, "a second YAML document: pass one at a time");
}

struct tree *step_text_parse(struct reading *reading, const char *text)
{
	struct yaml_input document = {reading, text, NULL, NULL};

	(void)attempt(reading, read_only_document, &document);
	if (document.stream)
		tree_close(document.stream);
	return reading->failed ? NULL : document.tree;
}

struct reading step_text_reading(const char *path, char error[OPEN_ERROR_MAX])
{
	return (struct reading){.path = path, .variant = "", .message = error, .message_size = OPEN_ERROR_MAX};
}

static void write_duration(FILE *to, const char *prefix, const char *key, uint64_t ns)
{
	fputs(prefix, to);
	yaml_duration(&(struct yaml){.to = to}, key, ns);
	fputc('\n', to);
}

void step_text_write_timing(FILE *to, const struct step_timing *timing)
{
	const bool has_time = timing->has_at || timing->has_after;

	if (has_time)
		write_duration(to, "    ", timing->has_at ? "at" : "after", timing->time_ns);
	if (timing->settle == has_time)
		fprintf(to, "    settle: %s\n", timing->settle ? "true" : "false");
}

static void write_step(FILE *to, const struct tree *step, const struct step_timing *timing)
{
	static const char *const timing_keys[] = {"at", "after", "settle", NULL}, *const no_keys[] = {NULL};

	if (timing && timing->has_wait)
		write_duration(to, "  - ", "wait", timing->wait_ns);
	if (step->kind == TREE_MAP && step->count) {
		tree_write_keys(to, step, "  - ", "    ", timing ? timing_keys : no_keys);
	} else {
		fputs("  - ", to);
		tree_write(to, step);
		fputs(timing ? ":\n" : "\n", to); /* a valid step: `heal` */
	}
	if (timing)
		step_text_write_timing(to, timing);
}

char *step_text_format(const struct tree *steps, const struct step_timing *timing)
{
	const bool is_list = steps->kind == TREE_LIST && steps->count;
	struct text_stream stream;
	FILE *to = text_open(&stream);

	for (uint32_t i = 0; i < (is_list ? steps->count : 1); i++)
		write_step(to, is_list ? steps->items[i] : steps, i ? NULL : timing);
	return text_close(&stream);
}
