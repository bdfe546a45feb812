/* Steps as a list; the rounds of a repeat as one step, as long as they are alike. */
#include <stdlib.h>
#include <string.h>

#include "sim/base/ensure.h"
#include "sim/scenario/write_expect.h"
#include "sim/scenario/writer.h"

/* The repeat among the steps of `list` that a step belongs to; NULL: none. */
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

static uint32_t end_of_round(const struct scenario_writer *writing, uint32_t from, uint32_t to,
			     const struct repeated *repeat)
{
	const struct round *round = round_of(&writing->scenario->steps[from], repeat);

	while (from < to && round_of(&writing->scenario->steps[from], repeat) == round)
		from++;
	return from;
}

static char *round_text(const struct scenario_writer *writing, uint32_t from, uint32_t to,
			const struct repeated *repeat)
{
	struct scenario_writer apart = *writing;
	char *text = NULL;
	size_t size = 0;

	apart.yaml.to = open_memstream(&text, &size);
	ALWAYS_GETS(apart.yaml.to != NULL);
	apart.indent += 6;
	write_steps(&apart, from, to, round_of(&writing->scenario->steps[from], repeat));
	ALWAYS_GETS(fclose(apart.yaml.to) == 0);
	return text;
}

/* As one step, when all rounds that are left are alike; false: they are not, or there is one alone. */
static bool write_repeat(struct scenario_writer *writing, uint32_t from, uint32_t to, const struct repeated *repeat)
{
	uint32_t end = end_of_round(writing, from, to, repeat), next = end, times = 1;
	char *first = round_text(writing, from, end, repeat);
	bool alike = writing->scenario->steps[from].closes != repeat;

	while (alike && next < to && writing->scenario->steps[next].closes != repeat) {
		uint32_t begin = next;
		char *text;

		next = end_of_round(writing, begin, to, repeat);
		text = round_text(writing, begin, next, repeat);
		alike = strcmp(text, first) == 0;
		free(text);
		times++;
	}
	/* `always` beside a repeat covers all its steps, so even a single round stays a repeat */
	alike = alike && (times > 1 || (next < to && writing->scenario->steps[next].expect.always));
	if (alike)
		fprintf(writing->yaml.to, "%*s- repeat:\n%*stimes: %u\n%*ssteps:\n%s", (int)writing->indent, "",
			(int)writing->indent + 4, "", times, (int)writing->indent + 4, "", first);
	free(first);
	if (alike && repeat->name != NULL) {
		fprintf(writing->yaml.to, "%*sname: ", (int)writing->indent + 2, "");
		yaml_put_text(repeat->name, writing->yaml.to);
		fputc('\n', writing->yaml.to);
	}
	if (alike && next < to && writing->scenario->steps[next].expect.at.line) {
		fprintf(writing->yaml.to, "%*s", (int)writing->indent + 2, "");
		writing->yaml.comma = false;
		write_expect(&writing->yaml, writing->scenario, &writing->scenario->steps[next].expect);
		fputc('\n', writing->yaml.to);
	}
	return alike;
}

void write_steps(struct scenario_writer *writing, uint32_t from, uint32_t to, const struct round *list)
{
	while (from < to) {
		const struct repeated *repeat = repeat_of(&writing->scenario->steps[from], list);
		uint32_t end = from + 1;

		while (repeat != NULL && end < to && repeat_of(&writing->scenario->steps[end], list) == repeat)
			end++;
		if (repeat == NULL || !write_repeat(writing, from, end, repeat))
			for (uint32_t i = from; i < end; i++)
				write_step(writing, &writing->scenario->steps[i]);
		from = end;
	}
}
