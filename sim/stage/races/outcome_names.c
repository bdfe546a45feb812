#include "sim/stage/races/outcome_names.h"

#include <ctype.h>

#include "sim/base/ensure.h"
#include "sim/base/text.h"
#include "sim/scenario/vocabulary.h"

#define PREFIX " [outcome "
#define DEFAULT_NAME "default"
#define DIGITS_MAX 9U

bool choice_is_of_race(uint32_t kind)
{
	return kind == CHOOSE_CALLER || kind == CHOOSE_ONE_WAY || kind == CHOOSE_OUTAGE || kind == CHOOSE_PING ||
	       kind == CHOOSE_WINDOW;
}

struct mark_list outcome_default_marks(const struct scenario *scenario)
{
	struct mark_list list = {0, allocate(scenario->choice_count + 1, sizeof *list.marks)};

	for (uint32_t i = 0; scenario->has_choices && i < scenario->choice_count; i++)
		if (!choice_is_of_race(scenario->choices[i].kind))
			list.marks[list.count++] = scenario->choices[i];
	return list;
}

/* ---- writing ---- */

static bool has_mark(const struct scenario *scenario, const struct choice_made *mark)
{
	for (uint32_t i = 0; scenario->has_choices && i < scenario->choice_count; i++)
		if (memcmp(&scenario->choices[i], mark, sizeof *mark) == 0)
			return true;
	return false;
}

char *outcome_name(const struct scenario *scenario, struct mark_list marks)
{
	struct text_stream stream;
	FILE *to = text_open(&stream);
	bool is_default = true;

	for (const struct choice_made *mark = marks.marks; mark < marks.marks + marks.count; mark++) {
		if (!choice_is_of_race(mark->kind) && has_mark(scenario, mark))
			continue;
		(void)fprintf(to, "%s%s", is_default ? "" : ",", words_choices.words[mark->kind].name);
		if (mark->number != CHOICE_ALL)
			(void)fprintf(to, ".%u", mark->number);
		(void)fprintf(to, "=%u", mark->picked);
		is_default = false;
	}
	(void)fputs(is_default ? DEFAULT_NAME : "", to);
	return text_close(&stream);
}

const char *outcome_name_of_boot(enum boot_order order)
{
	ALWAYS(order != BOOT_ORDER_CHOSEN);
	return order == BOOT_ORDER_LATE ? "late-boot" : "early-boot";
}

char *outcome_pattern(const char *run, const char *name)
{
	return name ? text_format("%s" PREFIX "%s]", run, name) : text_copy(run);
}

/* ---- reading ---- */

static enum boot_order boot_order_named(const char *name)
{
	if (strcmp(name, outcome_name_of_boot(BOOT_ORDER_LATE)) == 0)
		return BOOT_ORDER_LATE;
	return strcmp(name, outcome_name_of_boot(BOOT_ORDER_EARLY)) == 0 ? BOOT_ORDER_EARLY : BOOT_ORDER_CHOSEN;
}

static bool parse_number(const char **text, char before, uint32_t *number)
{
	const char *digits = *text + 1;

	if (**text != before)
		return false;
	for (*number = 0, *text = digits; isdigit((unsigned char)**text) && *text < digits + DIGITS_MAX; ++*text)
		*number = 10 * *number + (uint32_t)(**text - '0');
	return *text > digits;
}

static bool parse_mark(const char **text, struct choice_made *mark)
{
	const size_t length = strcspn(*text, ".=");

	for (mark->kind = 0; mark->kind < CHOOSE_KIND_COUNT; mark->kind++) {
		const char *word = words_choices.words[mark->kind].name;

		if (mark->kind != CHOOSE_JITTER && mark->kind != CHOOSE_LOSS && strlen(word) == length &&
		    strncmp(*text, word, length) == 0)
			break;
	}
	*text += length;
	mark->number = CHOICE_ALL;
	return mark->kind < CHOOSE_KIND_COUNT && (**text != '.' || parse_number(text, '.', &mark->number)) &&
	       parse_number(text, '=', &mark->picked);
}

/* Adds the marks of the name to the list. False: it is no name of an outcome of races. */
static bool parse_marks(const char *name, struct mark_list *list)
{
	if (strcmp(name, DEFAULT_NAME) == 0)
		return true;
	for (struct choice_made mark; parse_mark(&name, &mark); name++) {
		const struct mark_list longer = mark_list_copy(list->marks, list->count, &mark);

		free(list->marks);
		*list = longer;
		if (*name != ',')
			return !*name;
	}
	return false;
}

const char *outcome_split(const char *pattern, struct arena *arena, const char **name)
{
	const char *bracket = strrchr(pattern, '[');
	struct mark_list marks = {0};
	char *run, *found;

	*name = NULL;
	if (!bracket || bracket == pattern || strncmp(bracket - 1, PREFIX, strlen(PREFIX)) != 0 ||
	    pattern[strlen(pattern) - 1] != ']')
		return pattern;
	run = arena_text(arena, pattern);
	found = run + (bracket - 1 - pattern) + strlen(PREFIX);
	run[strlen(run) - 1] = '\0';
	run[bracket - 1 - pattern] = '\0';
	if (boot_order_named(found) != BOOT_ORDER_CHOSEN || parse_marks(found, &marks))
		*name = found;
	free(marks.marks);
	return *name ? run : pattern;
}

void outcome_select(struct scenario *scenario, const char *name, struct arena *arena)
{
	struct mark_list marks;

	scenario->outcome = name;
	if (boot_order_named(name) != BOOT_ORDER_CHOSEN) { /* A seed still draws all other choices. */
		scenario->boot_order = boot_order_named(name);
		return;
	}
	marks = outcome_default_marks(scenario);
	ALWAYS_GETS(parse_marks(name, &marks));
	scenario->has_choices = true;
	scenario->choice_count = marks.count;
	scenario->choices = memcpy(arena_take(arena, marks.count, sizeof *marks.marks), marks.marks,
				   marks.count * sizeof *marks.marks);
	free(marks.marks);
}
