#include "sim/advice/advice_text.h"

#include <ctype.h>
#include <stdlib.h>

#include "sim/base/json_text.h"
#include "sim/base/shell_word.h"
#include "sim/base/text.h"

struct advice advice_on_proxmox(struct advice advice)
{
	if (advice_table[advice.id].on_proxmox)
		advice.id = advice_table[advice.id].on_proxmox;
	return advice;
}

uint32_t advice_step_count(enum advice_id id)
{
	const struct advice_step *steps = advice_table[id].steps;
	uint32_t count = 0;

	while (count < ADVICE_STEPS_MAX && (steps[count].text || steps[count].command))
		count++;
	return count;
}

bool advice_skips_step(enum advice_id id, uint32_t step, enum advice_tools tools)
{
	const char *crmsh = advice_table[id].steps[step].crmsh;

	return tools == ADVICE_CRMSH && crmsh && !*crmsh;
}

static const char *find_value(const struct advice *advice, const char *name, size_t size)
{
	for (const char *const *pair = advice->arguments; *pair; pair += 2)
		if (strlen(*pair) == size && memcmp(*pair, name, size) == 0)
			return pair[1];
	return NULL;
}

/* One pass, so that braces in a value stay text. */
static char *fill(const struct advice *advice, const char *text, bool is_command)
{
	struct text_stream stream;
	FILE *to;

	if (!text)
		return NULL;
	to = text_open(&stream);
	for (const char *open; (open = strchr(text, '{')) != NULL;) {
		const char *name = open + 1;
		const size_t size = strcspn(name, "=}"), whole = strcspn(name, "}");
		const char *value = find_value(advice, name, size);
		const bool is_word = isupper((unsigned char)*name);

		fwrite(text, 1, (size_t)(open - text), to);
		if (value && is_word && is_command)
			put_shell_word(to, value);
		else if (value)
			fputs(value, to);
		else if (is_word)
			fwrite(name, 1, size, to);
		else if (whole > size)
			fwrite(name + size + 1, 1, whole - size - 1, to);
		text = name + whole + 1;
	}
	fputs(text, to);
	return text_close(&stream);
}

char *advice_precondition(const struct advice *advice)
{
	return fill(advice, advice_table[advice->id].precondition, false);
}

char *advice_step_text(const struct advice *advice, uint32_t step)
{
	return fill(advice, advice_table[advice->id].steps[step].text, false);
}

char *advice_step_command(const struct advice *advice, uint32_t step, enum advice_tools tools)
{
	const struct advice_step *row = &advice_table[advice->id].steps[step];

	return fill(advice, tools == ADVICE_CRMSH && row->crmsh ? row->crmsh : row->command, true);
}

char *advice_caveat(const struct advice *advice)
{
	const bool is_tested = advice_table[advice->id].is_tested;
	char *versions = fill(advice, advice_table[advice->id].versions, false), *text;

	if (!versions)
		return is_tested ? NULL : text_format("Not tested.");
	text = text_format("Applies to %s.%s", versions, is_tested ? "" : " Not tested.");
	free(versions);
	return text;
}

char *advice_commands(const struct advice *advice, enum advice_tools tools)
{
	struct text_stream stream;
	FILE *to = text_open(&stream);
	uint32_t count = 0;

	for (uint32_t step = 0; step < advice_step_count(advice->id); step++) {
		char *command = advice_step_command(advice, step, tools);

		if (command && *command)
			fprintf(to, "%s%s", count++ ? " && " : "", command);
		free(command);
	}
	return text_close(&stream);
}

static void write_step(const struct advice *advice, uint32_t step, enum advice_tools tools, FILE *to)
{
	char *text = advice_step_text(advice, step), *command = advice_step_command(advice, step, tools);
	char *crmsh = advice_step_command(advice, step, ADVICE_CRMSH);

	fputs(text ? text : step ? "Then run" : "Run", to);
	if (command)
		fprintf(to, "%s `%s`", text ? ":" : "", command);
	if (command && tools == ADVICE_PCS_OR_CRMSH && strcmp(command, crmsh) != 0)
		fprintf(to, *crmsh ? " or `%s`" : " (not with crmsh)", crmsh);
	fputc('.', to);
	free(text);
	free(command);
	free(crmsh);
}

char *advice_paragraph(const struct advice *advice, enum advice_tools tools)
{
	char *precondition = advice_precondition(advice), *caveat = advice_caveat(advice);
	struct text_stream stream;
	FILE *to = text_open(&stream);

	fputs(precondition ? precondition : "", to);
	for (uint32_t step = 0; step < advice_step_count(advice->id); step++) {
		if (advice_skips_step(advice->id, step, tools))
			continue;
		fputs(step || precondition ? " " : "", to);
		write_step(advice, step, tools, to);
	}
	if (caveat)
		fprintf(to, " %s", caveat);
	free(precondition);
	free(caveat);
	return text_close(&stream);
}

static void write_and_free(struct json *json, const char *key, char *text)
{
	json_text(json, key, text);
	free(text);
}

void advice_write_json(struct json *json, const char *key, const struct advice *advice)
{
	const struct advice_row *row = &advice_table[advice->id];

	if (advice->id == ADVICE_NONE) {
		json_text(json, key, NULL);
		return;
	}
	json_open(json, key, '{');
	json_text(json, "id", row->name);
	write_and_free(json, "precondition", advice_precondition(advice));
	json_open(json, "steps", '[');
	for (uint32_t step = 0; step < advice_step_count(advice->id); step++) {
		json_open(json, NULL, '{');
		write_and_free(json, "text", advice_step_text(advice, step));
		write_and_free(json, "command", advice_step_command(advice, step, ADVICE_PCS));
		write_and_free(json, "crmsh", advice_step_command(advice, step, ADVICE_CRMSH));
		json_close(json, '}');
	}
	json_close(json, ']');
	write_and_free(json, "versions", fill(advice, row->versions, false));
	json_bool(json, "tested", row->is_tested);
	json_close(json, '}');
}
