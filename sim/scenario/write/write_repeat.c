/* Writes a list of steps. Identical rounds of a repeat are folded back into one `repeat` step. */
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/scenario/write/write_expect.h"
#include "sim/scenario/write/writer.h"

/* Returns the repeat in `list` that contains the step, or NULL. */
static const struct repeated *repeat_of(const struct step *step, const struct round *list)
{
	const struct round *round = step->round;

	if (step->closes != NULL && round == list)
		return step->closes;
	while (round != NULL && round->of->outer != list)
		round = round->of->outer;
	return round != NULL ? round->of : NULL;
}

static const struct round *round_of(const struct step *step, const struct repeated *repeat)
{
	const struct round *round = step->round;

	while (round != NULL && round->of != repeat)
		round = round->of->outer;
	return round;
}

static uint32_t end_of_round(const struct scenario_writer *writer, uint32_t from, uint32_t to,
			     const struct repeated *repeat)
{
	const struct round *round = round_of(&writer->scenario->steps[from], repeat);

	while (from < to && round_of(&writer->scenario->steps[from], repeat) == round)
		from++;
	return from;
}

static char *round_text(const struct scenario_writer *writer, uint32_t from, uint32_t to,
			const struct repeated *repeat)
{
	struct scenario_writer buffered = *writer;
	struct text_stream text;

	buffered.yaml.to = text_open(&text);
	buffered.indent += 6;
	write_steps(&buffered, from, to, round_of(&writer->scenario->steps[from], repeat));
	return text_close(&text);
}

/*
 * Writes steps [from, to) as one `repeat`. Returns false, having written nothing, if the rounds differ or there is
 * only one.
 */
static bool write_repeat(struct scenario_writer *writer, uint32_t from, uint32_t to, const struct repeated *repeat)
{
	uint32_t end = end_of_round(writer, from, to, repeat), next = end, times = 1;
	char *first = round_text(writer, from, end, repeat);
	bool identical = writer->scenario->steps[from].closes != repeat;

	while (identical && next < to && writer->scenario->steps[next].closes != repeat) {
		uint32_t start = next;
		char *text;

		next = end_of_round(writer, start, to, repeat);
		text = round_text(writer, start, next, repeat);
		identical = strcmp(text, first) == 0;
		free(text);
		times++;
	}
	/* `always` on a repeat covers all its steps, so even a single round stays a repeat */
	identical = identical && (times > 1 || (next < to && writer->scenario->steps[next].expect.always));
	if (identical)
		fprintf(writer->yaml.to, "%*s- repeat:\n%*stimes: %u\n%*ssteps:\n%s", (int)writer->indent, "",
			(int)writer->indent + 4, "", times, (int)writer->indent + 4, "", first);
	free(first);
	if (identical && repeat->name != NULL) {
		fprintf(writer->yaml.to, "%*sname: ", (int)writer->indent + 2, "");
		yaml_put_text(repeat->name, writer->yaml.to);
		fputc('\n', writer->yaml.to);
	}
	if (identical && next < to && writer->scenario->steps[next].expect.at.line) {
		fprintf(writer->yaml.to, "%*s", (int)writer->indent + 2, "");
		writer->yaml.comma = false;
		write_expect(&writer->yaml, writer->scenario, &writer->scenario->steps[next].expect);
		fputc('\n', writer->yaml.to);
	}
	return identical;
}

void write_steps(struct scenario_writer *writer, uint32_t from, uint32_t to, const struct round *list)
{
	while (from < to) {
		const struct repeated *repeat = repeat_of(&writer->scenario->steps[from], list);
		uint32_t end = from + 1;

		while (repeat != NULL && end < to && repeat_of(&writer->scenario->steps[end], list) == repeat)
			end++;
		if (repeat == NULL || !write_repeat(writer, from, end, repeat))
			for (uint32_t i = from; i < end; i++)
				write_step(writer, &writer->scenario->steps[i]);
		from = end;
	}
}
